/** A bill's pre-rent check, and its approval by a clerk (VER-15, VER-16). */
import { z } from 'zod';
import { approveDeduction, readPreRentCheck } from '../../actions/ledger/approve-deduction.ts';
import { noSuchBill } from '../../actions/ledger/refusals.ts';
import { PRE_RENT_RESULTS } from '../../domain/ledger/pre-rent-check.ts';
import * as fields from '../body-fields.ts';
import { id, money, namedSchema } from '../fields.ts';
import { command, show } from '../route.ts';
import { AMOUNT_NEEDED } from '../schema-texts.ts';

const preRentCheck = namedSchema(
  'PreRentCheck',
  z.strictObject({
    partnerBillId: id,
    result: z.enum(PRE_RENT_RESULTS).nullable().meta({
      description:
        'The result of the advance check with the current totals. A bill without a deduction passes. Null: not checked.',
    }),
    deductionAmount: money.meta({ description: 'The deduction of this bill.' }),
    totalDeduction: money.meta({
      description: 'The station’s total deduction, over all partners and all months of the bill’s owner.',
    }),
    totalPreRent: money,
    excess: money.meta({ description: 'By how much `totalDeduction` exceeds `totalPreRent`.' }),
  }),
);

export const showPreRentCheckRoute = show('GET /partner-bills/{id}/pre-rent-check', {
  id: 'showPreRentCheck',
  summary: 'Compare the deductions of a bill’s station with the station’s advances',
  ids: { id: noSuchBill },
  answer: preRentCheck,
  read: ({ store }, { path }) => readPreRentCheck(store, path.id),
});

export const approveDeductionRoute = command('POST /partner-bills/{id}/pre-rent-approval', {
  id: 'approveDeduction',
  summary: 'Approve a bill that the advance check holds',
  role: 'clerk',
  ids: { id: noSuchBill },
  body: z.strictObject({
    // A sum of bills may have more digits than an amount.
    excess: z
      .string()
      .regex(/^\d{1,28}(\.\d{1,2})?$/, AMOUNT_NEEDED)
      .meta({ description: 'The `excess` that was shown. If it has changed, the request is refused.' }),
    reason: fields.reason,
  }),
  answer: preRentCheck,
  run: ({ store }, body, { path, operator }) =>
    approveDeduction(store, { ...body, partnerBillId: path.id, actor: operator.name }),
});
