/** Lists and reverses payments that were made before Rooftally (PAY-13). They are recorded by an import. */

import { z } from 'zod';
import {
  noSuchEarlierPayment,
  reverseEarlierPayment,
} from '../../../actions/payments/results/earlier-payments.ts';
import { EARLIER_PAYMENT_STATUS_WORDS } from '../../../domain/payments/payment-words.ts';
import { EARLIER_PAYMENT_STATUSES } from '../../../domain/payments/results/earlier-payment.ts';
import { listEarlierPayments } from '../../../store/payments/results/earlier-payments.ts';
import { id, instant, money, month, namedSchema, stationFields, text } from '../../fields.ts';
import { filter } from '../../filters.ts';
import { column, STATION } from '../../headings.ts';
import { readIdCursor } from '../../list-parameters.ts';
import { reasonForAudit } from '../../reason-body.ts';
import { command, list } from '../../route.ts';
import { PAID_TIME_COLUMN } from '../columns.ts';

export const earlierPayment = namedSchema(
  'EarlierPayment',
  z
    .strictObject({
      id,
      ...stationFields,
      platformStationId: id,
      billYearMonth: month,
      amount: money,
      paidTime: instant.nullable().meta({ description: 'Null: the file did not say when.' }),
      remark: text.nullable(),
      status: z.enum(EARLIER_PAYMENT_STATUSES).meta({ description: 'Only a VALID payment counts as paid.' }),
      importId: id.meta({
        description: 'The import that recorded the payment; 0 if a person booked it from a bank result.',
      }),
      recordedBy: text,
      createTime: instant,
      reversedBy: text.nullable(),
      reversedTime: instant.nullable(),
      reversalReason: text.nullable(),
    })
    .meta({ description: 'A payment that was made before Rooftally.' }),
);

export const EARLIER_PAYMENT_ROUTES = [
  list('GET /earlier-payments', {
    id: 'listEarlierPayments',
    summary: 'List payments that were made before Rooftally',
    publicIn: 'other',
    filters: {
      partnerOrgId: filter.partnerOrgId,
      billYearMonth: filter.billYearMonth,
      status: filter.oneOf(EARLIER_PAYMENT_STATUSES, 'Only payments in this status.'),
      stationSelection: filter.stationSelection,
    },
    item: earlierPayment,
    pageName: 'EarlierPayments',
    file: {
      name: { en: 'earlier-payments', zh: '历史付款' },
      columns: [
        ...STATION,
        'billYearMonth',
        'amount',
        PAID_TIME_COLUMN,
        column('remark', 'Remark', '备注'),
        'status',
        column('recordedBy', 'Recorded by', '录入人'),
        'createTime',
        column('reversedBy', 'Reversed by', '冲销人'),
        column('reversedTime', 'Reversed at', '冲销时间'),
        column('reversalReason', 'Reversed because', '冲销原因'),
      ],
      words: { status: EARLIER_PAYMENT_STATUS_WORDS },
    },
    read: ({ store }, given, { cursor, limit }) =>
      listEarlierPayments(store, given, { beforeId: readIdCursor(cursor), limit }),
  }),

  command('POST /earlier-payments/{id}/reverse', {
    id: 'reverseEarlierPayment',
    summary: 'Reverse an earlier payment, so that its month is payable again',
    role: 'clerk',
    ids: { id: noSuchEarlierPayment },
    body: z.strictObject({ reason: reasonForAudit }),
    answer: earlierPayment,
    run: ({ store }, { reason }, { path, operator }) =>
      reverseEarlierPayment(store, path.id, { actor: operator.name, reason }),
  }),
] as const;
