/**
 * Approvals of second payments, and the bills that wait for one. An approved bill may be paid although another partner
 * was paid for the same station and month (PAY-8).
 */

import { z } from 'zod';
import {
  approveDoublePayment,
  noSuchApproval,
  withdrawDoublePaymentApproval,
} from '../../../actions/payments/selection/approve-double-payment.ts';
import { APPROVAL_STATUS_WORDS } from '../../../domain/payments/payment-words.ts';
import { APPROVAL_STATUSES } from '../../../domain/payments/selection/reservation.ts';
import { instantOrNull, isoInstant } from '../../../store/instant.ts';
import { listBillsPaidToAnother } from '../../../store/payments/selection/double-payment-lists.ts';
import { type ApprovalRow, listApprovals } from '../../../store/payments/selection/double-payments.ts';
import * as fields from '../../body-fields.ts';
import { id, instant, money, month, namedSchema, stationFields, text } from '../../fields.ts';
import { filter } from '../../filters.ts';
import { amountColumn, column, STATION } from '../../headings.ts';
import { billFilters } from '../../ledger/bill-filter.ts';
import { readIdCursor } from '../../list-parameters.ts';
import { command, list } from '../../route.ts';

const PAID_TO_OTHERS_COLUMN = amountColumn('paidToOthers', 'Paid to other partners', '已付给其他合作方');

const approvalFields = {
  id,
  partnerOrgId: id,
  platformStationId: id,
  billYearMonth: month,
  partnerBillId: id,
  amount: money,
  paidToOthers: money,
  reason: text,
  status: z.enum(APPROVAL_STATUSES),
  createdBy: text,
  createTime: instant,
  /** The order that has used the approval. Null: none has. */
  paymentOrderId: id.nullable(),
  usedTime: instant.nullable(),
  withdrawnBy: text.nullable(),
  withdrawnTime: instant.nullable(),
  withdrawalReason: text.nullable(),
};
const approval = namedSchema('DoublePaymentApproval', z.strictObject(approvalFields));

const paidToAnotherRoute = list('GET /held-back-bills', {
  id: 'listHeldBackBills',
  summary: 'List bills that are not paid because another partner was paid for the same station and month',
  filters: { partnerOrgId: filter.partnerOrgId, stationSelection: filter.stationSelection },
  item: namedSchema(
    'HeldBackBill',
    z.strictObject({
      ...stationFields,
      partnerBillId: id,
      billYearMonth: month,
      amount: money,
      paidToOthers: money.meta({
        description: 'The amount that other partners were paid for the same station and month.',
      }),
    }),
  ),
  pageName: 'HeldBackBills',
  file: {
    name: { en: 'held-back-bills', zh: '等待批准的账单' },
    columns: [...STATION, 'billYearMonth', 'amount', PAID_TO_OTHERS_COLUMN],
  },
  async read({ store }, given, { cursor, limit }) {
    // One row more than the limit shows whether there is a next page.
    const bills = await listBillsPaidToAnother(store, given, {
      beforeId: readIdCursor(cursor),
      limit: limit + 1,
    });
    const items = bills.slice(0, limit);
    return { items, nextCursor: bills.length > limit ? items.at(-1)!.partnerBillId : null };
  },
});

const listRoute = list('GET /double-payment-approvals', {
  id: 'listDoublePaymentApprovals',
  summary: 'List approvals for paying two partners for the same station and month',
  filters: {
    partnerOrgId: filter.partnerOrgId,
    platformStationId: billFilters.platformStationId,
    billYearMonth: filter.billYearMonth,
    partnerBillId: filter.id('Only approvals for this bill.'),
    status: filter.oneOf(APPROVAL_STATUSES, 'Only approvals in this status.'),
    stationSelection: filter.stationSelection,
  },
  item: namedSchema('ListedDoublePaymentApproval', z.strictObject({ ...stationFields, ...approvalFields })),
  pageName: 'DoublePaymentApprovals',
  file: {
    name: { en: 'double-payment-approvals', zh: '再次付款的批准' },
    columns: [
      ...STATION,
      'billYearMonth',
      'amount',
      PAID_TO_OTHERS_COLUMN,
      'reason',
      'status',
      column('createdBy', 'Approved by', '批准人'),
      'createTime',
      column('usedTime', 'Used at', '使用时间'),
      column('withdrawnBy', 'Withdrawn by', '撤销人'),
      column('withdrawnTime', 'Withdrawn at', '撤销时间'),
      column('withdrawalReason', 'Withdrawn because', '撤销原因'),
    ],
    words: { status: APPROVAL_STATUS_WORDS },
  },
  async read({ store }, given, { cursor, limit }) {
    const { items, nextCursor } = await listApprovals(store, given, {
      beforeId: readIdCursor(cursor),
      limit,
    });
    return { items: items.map(approvalView), nextCursor };
  },
});

const approveRoute = command('POST /double-payment-approvals', {
  id: 'approveDoublePayment',
  summary: 'Approve a bill although another partner was paid for the same station and month',
  role: 'clerk',
  status: 201,
  body: z.strictObject({ partnerBillId: fields.id, reason: fields.reason }),
  answer: approval,
  async run({ store }, requested, { operator, response }) {
    const { made, approval } = await approveDoublePayment(store, requested, operator.name);
    if (!made) response.status(200);
    return approvalView(approval);
  },
});

const withdrawRoute = command('POST /double-payment-approvals/{id}/withdraw', {
  id: 'withdrawDoublePaymentApproval',
  summary: 'Withdraw an approval that no payment order uses',
  role: 'clerk',
  ids: { id: noSuchApproval },
  body: z.strictObject({ reason: fields.reason.optional() }),
  answer: approval,
  run: async ({ store }, { reason = null }, { path, operator }) =>
    approvalView(await withdrawDoublePaymentApproval(store, path.id, { actor: operator.name, reason })),
});

export const APPROVAL_ROUTES = [paidToAnotherRoute, listRoute, approveRoute, withdrawRoute] as const;

function approvalView<Row extends ApprovalRow>(approval: Row) {
  return {
    ...approval,
    createTime: isoInstant(approval.createTime),
    usedTime: instantOrNull(approval.usedTime),
    withdrawnTime: instantOrNull(approval.withdrawnTime),
  };
}
