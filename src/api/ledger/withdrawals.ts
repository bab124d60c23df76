/** Withdraws a bill that was entered for the wrong month (UND-5). */

import { z } from 'zod';
import { withdrawBill } from '../../actions/ledger/take-back-bills.ts';
import { SIDES } from '../../domain/ledger/difference.ts';
import { month, namedSchema } from '../fields.ts';
import { reasonForAudit } from '../reason-body.ts';
import { command } from '../route.ts';
import { plainId } from '../stations/fields.ts';

export const withdrawBillRoute = command('POST /bill-withdrawals', {
  id: 'withdrawBill',
  summary:
    'Withdraw an unpaid bill, ours or a partner’s; a partner gets an event about its withdrawn bill and can push it again',
  role: 'clerk',
  body: z.strictObject({
    side: z.enum(SIDES),
    partnerOrgId: plainId,
    platformStationId: plainId,
    billYearMonth: month,
    reason: reasonForAudit,
  }),
  answer: namedSchema('WithdrawnBill', z.strictObject({ side: z.enum(SIDES), billYearMonth: month })),
  async run({ store }, { side, reason, ...named }, { operator }) {
    await withdrawBill(store, side, named, { actor: operator.name, reason });
    return { side, billYearMonth: named.billYearMonth };
  },
});
