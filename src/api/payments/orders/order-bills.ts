/** Lists the bills of a version of a payment order. */

import { z } from 'zod';
import { noSuchOrder } from '../../../actions/payments/refusals.ts';
import { BEFORE_FIRST_ID } from '../../../domain/ids.ts';
import { basisOfMonth } from '../../../domain/ledger/payment-terms.ts';
import { readObstacles } from '../../../domain/obstacles/obstacles.ts';
import { ACCOUNT_NOTICE_WORDS } from '../../../domain/payments/account-gaps.ts';
import { CONCERN_REASONS } from '../../../domain/payments/audit/concern.ts';
import { isCurrentVersion } from '../../../domain/payments/orders/payment-submit.ts';
import { PAYMENT_RESULT_WORDS } from '../../../domain/payments/payment-words.ts';
import { PAYMENT_OUTCOMES } from '../../../domain/payments/results/payment-result.ts';
import { instantOrNull } from '../../../store/instant.ts';
import { withComparedAmounts } from '../../../store/ledger/differing-verifications.ts';
import { listAudits } from '../../../store/payments/audit/audits.ts';
import { readOrderDifferences } from '../../../store/payments/differing-bills.ts';
import { readOrderApprovals } from '../../../store/payments/orders/order-approvals.ts';
import { type ListedOrderBill, listOrderBills } from '../../../store/payments/orders/order-bill-lists.ts';
import { findOrder, listVersions } from '../../../store/payments/orders/payment-orders.ts';
import { id, instant, money, month, namedSchema, stationFields, text } from '../../fields.ts';
import { filter } from '../../filters.ts';
import { column, STATION } from '../../headings.ts';
import { VERIFIED_DESPITE_COLUMNS, verifiedDespite } from '../../ledger/bill-details.ts';
import { lockStatus, PROPOSAL_APPROVAL_COLUMNS, verdictMarks } from '../../ledger/fields.ts';
import { obstacle } from '../../ledger/state-fields.ts';
import { pageOf, readIdCursor } from '../../list-parameters.ts';
import { type Answer, list } from '../../route.ts';
import { LOCK_STATUS_COLUMN, PAID_TIME_COLUMN, RELEASE_REASON_COLUMN } from '../columns.ts';
import { KEPT_ACCOUNT_COLUMNS, keptAccountFields, readKeptAccountFields } from './kept-accounts.ts';
import { auditorOf, concernFields, readConcernFields } from './order-audit.ts';

const BILL_IDS_MAX = 100;

const orderBill = namedSchema(
  'PaymentOrderBill',
  z.strictObject({
    orderBillId: id,
    partnerBillId: id,
    ...stationFields,
    householdName: text
      .nullable()
      .meta({ description: 'The household’s name when the order version was submitted.' }),
    partnerHouseholdName: text
      .nullable()
      .meta({ description: 'The name that the partner had pushed then, if it differs.' }),
    projectCompanyName: text.nullable(),
    ...keptAccountFields,
    ...concernFields,
    reference: text.nullable().meta({ description: 'Null: the bill is on no payment list.' }),
    billYearMonth: month,
    amount: money,
    /** True: the bill was already in the version that this one revises. */
    kept: z.boolean(),
    /** As it was when the version was built. */
    verifiedDespite,
    proposalApproval: verdictMarks.proposalApproval,
    lockStatus: lockStatus.nullable(),
    releaseReason: text.nullable(),
    paymentResult: z
      .enum(PAYMENT_OUTCOMES)
      .nullable()
      .meta({ description: 'PAID includes bills that were paid in part. Null: no result was recorded.' }),
    paidTime: instant.nullable(),
    failureReason: text.nullable().meta({
      description: 'Why the bank could not pay the bill, if its payment failed and a reason was given.',
    }),
    paidAmount: money,
    obstacles: z
      .array(obstacle)
      .meta({ description: 'The obstacles that have arisen since the bill entered this order.' }),
  }),
);

/** Oldest first. The exported file has the columns in which payment results can be filled in (PAY-10). */
export const orderBillsRoute = list('GET /payment-orders/{id}/bills', {
  id: 'listOrderBills',
  summary: 'List the bills of a payment order',
  duties: ['platform', 'approval', 'treasury'],
  ids: { id: noSuchOrder },
  filters: {
    paymentOrderVersionId: filter.id('The version of the order. Default: the published version.'),
    differing: filter.flag(
      'True: only bills that were verified despite a difference; false: only the others.',
    ),
    stationSelection: filter.stationSelection,
    projectCompanyId: filter.projectCompanyId,
    otherName: filter.flag('True: only bills for which the partner had pushed another household name.'),
    withAccountNotice: filter.flag('True: only the bills that `accountNotices` of the order counts.'),
    concern: filter.oneOf(CONCERN_REASONS, 'Only bills with a concern of this reason.'),
    orderBillIds: filter.ids('Only these bills of the order.', BILL_IDS_MAX),
    proposalApproved: filter.flag('True: only bills that have a `proposalApproval`.'),
  },
  item: orderBill,
  pageName: 'PaymentOrderBills',
  extra: { paymentOrderVersionId: id.optional() },
  file: {
    name: { en: 'payment-order-bills', zh: '付款单明细' },
    columns: [
      column('orderBillId', 'Order bill', '付款单明细编号'),
      'billYearMonth',
      ...STATION,
      'amount',
      column('paymentResult', 'Payment result', '付款结果'),
      PAID_TIME_COLUMN,
      column('failureReason', 'Why the payment failed', '付款失败原因'),
      'paidAmount',
      LOCK_STATUS_COLUMN,
      RELEASE_REASON_COLUMN,
      ...VERIFIED_DESPITE_COLUMNS,
      'projectCompanyName',
      ...PROPOSAL_APPROVAL_COLUMNS,
      ...KEPT_ACCOUNT_COLUMNS,
      column('concernsText', 'Concerns', '关注事项'),
    ],
    words: { paymentResult: PAYMENT_RESULT_WORDS, accountNotice: ACCOUNT_NOTICE_WORDS },
  },
  async read({ store }, given, { cursor, limit }, { path, language, operator }) {
    const { paymentOrderVersionId: requestedId, stationSelection, projectCompanyId } = given;
    const order = await findOrder(store, path.id);
    if (order === null) throw noSuchOrder(path.id);
    const versionId = (await listVersions(store, order.id)).find((one) =>
      requestedId === null ? isCurrentVersion(order, one) : one.id === requestedId,
    )?.id;
    if (versionId === undefined) return { paymentOrderVersionId: versionId, items: [], nextCursor: null };
    const auditor = auditorOf(order, await listAudits(store, versionId), operator.name);
    const page = { afterId: readIdCursor(cursor) ?? BEFORE_FIRST_ID, limit: limit + 1 };
    const rows = await listOrderBills(
      store,
      {
        versionId,
        stationSelection,
        projectCompanyId,
        differing: given.differing,
        orderBillIds: given.orderBillIds,
        concern: given.concern,
        auditor,
        otherName: given.otherName === true,
        withAccountNotice: given.withAccountNotice === true,
        proposalApproved: given.proposalApproved === true,
      },
      page,
    );
    const ids = rows.map((row) => row.orderBillId);
    const differences = await readOrderDifferences(store, versionId, ids);
    const approvals = await readOrderApprovals(store, versionId, rows[0]?.cycleMonth == null ? [] : ids);
    const accountsOf = await readKeptAccountFields(store, order.partnerOrgId, rows);
    const concernsOf = await readConcernFields(store, ids, language, auditor, given.concern);
    const despiteOf = ({ orderBillId, basisChanges, billYearMonth }: ListedOrderBill) => {
      const despite = differences.get(orderBillId);
      return despite === undefined
        ? null
        : withComparedAmounts(despite, basisOfMonth(basisChanges, billYearMonth));
    };
    return {
      paymentOrderVersionId: versionId,
      ...pageOf(
        rows,
        limit,
        (last) => last.orderBillId,
        (row) => ({
          ...orderBillView(row),
          ...accountsOf(row),
          ...concernsOf(row.orderBillId),
          verifiedDespite: despiteOf(row),
          proposalApproval: approvals.get(row.orderBillId) ?? null,
        }),
      ),
    };
  },
});

function orderBillView({
  hasFailed,
  paidTime,
  basisChanges: _changes,
  cycleMonth: _month,
  payeeId: _payee,
  payingAccountId: _payingAccount,
  ...bill
}: ListedOrderBill): Omit<
  Answer<typeof orderBill>,
  'verifiedDespite' | 'proposalApproval' | 'payee' | 'payingAccount' | keyof typeof concernFields
> {
  const isPaid = bill.paidAmount !== '0.00';
  const resultIfUnpaid = Number(hasFailed) === 1 ? 'FAILED' : null;
  return {
    ...bill,
    kept: bill.kept === 1,
    obstacles: bill.lockStatus === 'RELEASED' ? [] : readObstacles(bill.obstacles),
    paymentResult: isPaid ? 'PAID' : resultIfUnpaid,
    paidTime: isPaid ? instantOrNull(paidTime) : null,
  };
}
