/**
 * Shows payment orders, voids them and hands them over (PAY-1, PAY-7). Each submit makes a new version of the order; the
 * published version is the valid one.
 */

import { z } from 'zod';
import { handOverOrder } from '../../../actions/payments/orders/hand-over-order.ts';
import { voidOrder } from '../../../actions/payments/orders/void-order.ts';
import { noSuchOrder } from '../../../actions/payments/refusals.ts';
import { BEFORE_FIRST_ID } from '../../../domain/ids.ts';
import { basisOfMonth } from '../../../domain/ledger/payment-terms.ts';
import { ACCOUNT_NOTICE_WORDS } from '../../../domain/payments/account-gaps.ts';
import {
  isCurrentVersion,
  ORDER_STATES,
  ORDER_STATUSES,
  orderStateOf,
  VERSION_STATUSES,
} from '../../../domain/payments/orders/payment-submit.ts';
import { PAYMENT_RESULT_WORDS } from '../../../domain/payments/payment-words.ts';
import { PAYMENT_OUTCOMES } from '../../../domain/payments/results/payment-result.ts';
import { errorTextIn } from '../../../domain/tasks/task-error.ts';
import type { Language } from '../../../domain/text.ts';
import { findLastOperation } from '../../../store/audit/operation-audit.ts';
import type { Db } from '../../../store/db.ts';
import { instantOrNull, isoInstant, isoTimes } from '../../../store/instant.ts';
import { withComparedAmounts } from '../../../store/ledger/differing-verifications.ts';
import { readOrderDifferences } from '../../../store/payments/differing-bills.ts';
import { countAccountNotices } from '../../../store/payments/orders/kept-accounts.ts';
import { readOrderApprovals, sumOrderApprovals } from '../../../store/payments/orders/order-approvals.ts';
import { type ListedOrderBill, listOrderBills } from '../../../store/payments/orders/order-bill-lists.ts';
import { withCompanyNames } from '../../../store/payments/orders/order-companies.ts';
import { readOrderFigures } from '../../../store/payments/orders/order-figures.ts';
import { findOrder, listSubmitters, listVersions } from '../../../store/payments/orders/payment-orders.ts';
import {
  findListedOrder,
  type ListedOrder,
  listOrders,
  listOrderVersions,
} from '../../../store/payments/session-and-order-lists.ts';
import * as fields from '../../body-fields.ts';
import {
  billsAndAmount,
  count,
  id,
  instant,
  money,
  month,
  namedSchema,
  partnerName,
  stationFields,
  text,
  times,
} from '../../fields.ts';
import { filter } from '../../filters.ts';
import { amountColumn, column, STATION } from '../../headings.ts';
import { VERIFIED_DESPITE_COLUMNS, verifiedDespite } from '../../ledger/bill-details.ts';
import { lockStatus, PROPOSAL_APPROVAL_COLUMNS, verdictMarks } from '../../ledger/fields.ts';
import { pageOf, readIdCursor } from '../../list-parameters.ts';
import { reasonBody } from '../../reason-body.ts';
import { type Answer, command, list, show } from '../../route.ts';
import {
  CREATOR_USER_ID_COLUMN,
  LOCK_STATUS_COLUMN,
  PAID_TIME_COLUMN,
  RELEASE_REASON_COLUMN,
} from '../columns.ts';
import { PAYMENT_LIST_ROUTES, paymentList, showPaymentList } from '../lists/payment-list.ts';
import { auditResultRoute, payeeHoldsRoute, paymentResultsRoute } from '../results/order-results.ts';
import { auditorAccountChanges, showAuditorAccountChanges } from './auditor-account.ts';
import {
  accountNotice,
  KEPT_ACCOUNT_COLUMNS,
  keptAccountFields,
  readKeptAccountFields,
} from './kept-accounts.ts';

const orderFields = {
  id,
  orderNo: text,
  partnerOrgId: id,
  partnerName,
  creatorUserId: text,
  /** The number of the published version. Null: none is published yet. */
  currentPublishVersion: id.nullable(),
  orderStatus: z.enum(ORDER_STATUSES),
  orderState: z.enum(ORDER_STATES).meta({
    description: 'Includes the result of the submit if no version has been published.',
  }),
  auditStatus: text.nullable(),
  billCount: count.nullable().meta({
    description:
      'The number of bills in the published version. Null until the submit has prepared its audit.',
  }),
  amount: money.nullable(),
  submittedAmount: money.nullable().meta({ description: 'The same as `amount`: all bills of the version.' }),
  approvedBillCount: count.nullable(),
  approvedAmount: money.nullable().meta({
    description: 'Without the bills that the audit has excluded. Null unless the order is approved.',
  }),
  sentToBank: z.boolean().meta({ description: 'The order has a payment list that was not withdrawn.' }),
  ...times,
};

const order = namedSchema(
  'PaymentOrderDetail',
  z.strictObject({
    ...orderFields,
    months: z.array(month).meta({ description: 'The bill months of the published version.' }),
    paidAmount: money,
    paymentList: paymentList.nullable(),
    otherNameCount: count.meta({ description: 'How many of its bills have a `partnerHouseholdName`.' }),
    accountNotices: z.array(z.strictObject({ accountNotice, bills: count })).meta({
      description:
        'The bills of the published version that were left off its payment list because of their accounts, or whose accounts a revision has changed.',
    }),
    locks: z
      .strictObject({ held: count, released: count })
      .meta({ description: 'Bill locks of all versions of the order.' }),
    differing: billsAndAmount.meta({
      description: 'The bills of the published version that were verified despite a difference.',
    }),
    proposalApprovals: billsAndAmount.meta({
      description:
        'The bills of the published version that a clerk has approved although they were held or not due.',
    }),
    submittedBy: z.array(text).meta({
      description: 'Who submitted the published versions. These people cannot record the audit result.',
    }),
    audited: z
      .strictObject({ actor: text, reason: text.nullable(), time: instant })
      .nullable()
      .meta({ description: 'Who recorded the audit result of the published version; null: nobody yet.' }),
    auditorAccountChanges,
    openSessionId: id
      .nullable()
      .meta({ description: 'The session that revises or submits the order now; null: none.' }),
    versions: z.array(
      z.strictObject({
        paymentOrderVersionId: id,
        sessionId: id,
        /** The number of the version within its order. */
        targetDataVersion: id,
        /** Which submit of the session built the version, from 1. */
        submitAttempt: count,
        versionBuildStatus: z.enum(VERSION_STATUSES),
        failureCode: text.nullable(),
        failurePhase: text.nullable(),
        failureMessage: text.nullable(),
        publishedTime: instant.nullable(),
        createTime: instant,
      }),
    ),
  }),
);

const orderBill = namedSchema(
  'PaymentOrderBill',
  z.strictObject({
    orderBillId: id,
    partnerBillId: id,
    ...stationFields,
    householdName: text.nullable().meta({ description: 'As it was when the version was submitted.' }),
    partnerHouseholdName: text
      .nullable()
      .meta({ description: 'The name that the partner had pushed then, if it differs.' }),
    projectCompanyName: text.nullable(),
    ...keptAccountFields,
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
      .meta({ description: 'PAID: also if it was paid in part. Null: no result was recorded.' }),
    paidTime: instant.nullable(),
    failureReason: text.nullable().meta({
      description: 'Why the bank could not pay it, if its payment failed and a reason was given.',
    }),
    paidAmount: money,
  }),
);

const listRoute = list('GET /payment-orders', {
  id: 'listOrders',
  summary: 'List payment orders',
  filters: {
    partnerOrgId: filter.partnerOrgId,
    projectCompanyId: filter.id('Only orders whose published version has bills of this project company.'),
    status: filter.oneOf(ORDER_STATUSES, 'Only orders in this status.'),
    stationSelection: filter.id('Only orders that have had bills of the stations of this selection.'),
  },
  item: namedSchema('PaymentOrder', z.strictObject({ ...orderFields, projectCompanyNames: z.array(text) })),
  pageName: 'PaymentOrders',
  file: {
    name: { en: 'payment-orders', zh: '付款单' },
    columns: [
      'orderNo',
      'partnerName',
      CREATOR_USER_ID_COLUMN,
      column('orderState', 'Status', '状态'),
      column('auditStatus', 'Audit', '审核状态'),
      'billCount',
      'amount',
      'createTime',
      amountColumn('approvedAmount', 'Approved', '审核通过金额'),
      column('sentToBank', 'Sent to the bank', '已送银行'),
      column('projectCompanyNames', 'Project companies', '项目公司'),
    ],
  },
  async read({ store }, given, { cursor, limit }) {
    const { items, nextCursor } = await listOrders(store, given, { beforeId: readIdCursor(cursor), limit });
    return { items: await withCompanyNames(store, items.map(orderView)), nextCursor };
  },
});

const showRoute = show('GET /payment-orders/{id}', {
  id: 'showOrder',
  summary: 'Show a payment order with its versions',
  ids: { id: noSuchOrder },
  answer: order,
  read: ({ store }, { path, language }) => showOrder(store, path.id, language),
});

/** Oldest first. The exported file has the columns in which payment results can be filled in (PAY-10). */
const billsRoute = list('GET /payment-orders/{id}/bills', {
  id: 'listOrderBills',
  summary: 'List the bills of a payment order',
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
    ],
    words: { paymentResult: PAYMENT_RESULT_WORDS, accountNotice: ACCOUNT_NOTICE_WORDS },
  },
  async read({ store }, given, { cursor, limit }, { path }) {
    const { paymentOrderVersionId: requestedId, stationSelection, projectCompanyId } = given;
    const order = await findOrder(store, path.id);
    if (order === null) throw noSuchOrder(path.id);
    const versionId = (await listVersions(store, order.id)).find((one) =>
      requestedId === null ? isCurrentVersion(order, one) : one.id === requestedId,
    )?.id;
    if (versionId === undefined) return { paymentOrderVersionId: versionId, items: [], nextCursor: null };
    const page = { afterId: readIdCursor(cursor) ?? BEFORE_FIRST_ID, limit: limit + 1 };
    const rows = await listOrderBills(
      store,
      {
        versionId,
        stationSelection,
        projectCompanyId,
        differing: given.differing,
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
          verifiedDespite: despiteOf(row),
          proposalApproval: approvals.get(row.orderBillId) ?? null,
        }),
      ),
    };
  },
});

const voidRoute = command('POST /payment-orders/{id}/void', {
  id: 'voidOrder',
  summary: 'Void an unpaid payment order',
  role: 'clerk',
  needsReason: true,
  ids: { id: noSuchOrder },
  body: reasonBody,
  answer: order,
  async run({ store }, { reason = null }, { path, operator, language }) {
    await voidOrder(store, path.id, { actor: operator.name, reason });
    return showOrder(store, path.id, language);
  },
});

/** The "creator" of an order is the person who is responsible for it now. */
const handOverRoute = command('POST /payment-orders/{id}/creator', {
  id: 'handOverOrder',
  summary: 'Hand over a payment order to another person',
  role: 'clerk',
  ids: { id: noSuchOrder },
  body: z.strictObject({ creatorUserId: fields.userId }),
  answer: order,
  async run({ store }, { creatorUserId }, { path, operator, language }) {
    await handOverOrder(store, path.id, creatorUserId, operator);
    return showOrder(store, path.id, language);
  },
});

export const ORDER_ROUTES = [
  listRoute,
  showRoute,
  billsRoute,
  auditResultRoute,
  ...PAYMENT_LIST_ROUTES,
  paymentResultsRoute,
  payeeHoldsRoute,
  voidRoute,
  handOverRoute,
] as const;

async function showOrder(db: Db, id: string, language: Language) {
  const order = await findListedOrder(db, id);
  if (order === null) throw noSuchOrder(id);
  const versions = await listOrderVersions(db, id);
  const publishedId = versions.find((one) => isCurrentVersion(order, one))?.paymentOrderVersionId;
  const submittedBy = await listSubmitters(db, id);
  const audited = await showAudited(db, order);
  return {
    ...orderView(order),
    paymentList: publishedId === undefined ? null : await showPaymentList(db, publishedId),
    ...(await readOrderFigures(db, id)),
    proposalApprovals: await sumOrderApprovals(db, order.cycleMonth === null ? null : (publishedId ?? null)),
    accountNotices: await countAccountNotices(db, publishedId ?? null),
    submittedBy,
    audited,
    auditorAccountChanges: await showAuditorAccountChanges(db, submittedBy, audited),
    versions: versions.map(({ failureValues, ...version }) => ({
      ...version,
      failureMessage: errorTextIn(language, version.failureMessage, failureValues),
      publishedTime: instantOrNull(version.publishedTime),
      createTime: isoInstant(version.createTime),
    })),
  };
}

/** Who decided the audit of the published version, and why. Null if it is not decided. */
async function showAudited(db: Db, { id, auditStatus }: ListedOrder) {
  if (auditStatus !== 'APPROVED' && auditStatus !== 'REJECTED') return null;
  const found = await findLastOperation(db, { action: 'PAYMENT_AUDIT_RESULT', target: id });
  return found === null ? null : { ...found, time: isoInstant(found.time) };
}

function orderView({ lastVersionStatus: last, cycleMonth: _month, ...row }: ListedOrder) {
  const { orderStatus, currentPublishVersion } = row;
  const orderState = orderStateOf({ orderStatus, isPublished: currentPublishVersion !== null, last });
  return {
    ...row,
    orderState,
    submittedAmount: row.amount,
    approvedBillCount: row.approvedBillCount === null ? null : Number(row.approvedBillCount),
    sentToBank: Number(row.sentToBank) === 1,
    ...isoTimes(row),
  };
}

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
  'verifiedDespite' | 'proposalApproval' | 'payee' | 'payingAccount'
> {
  const isPaid = bill.paidAmount !== '0.00';
  const resultIfUnpaid = Number(hasFailed) === 1 ? 'FAILED' : null;
  return {
    ...bill,
    kept: bill.kept === 1,
    paymentResult: isPaid ? 'PAID' : resultIfUnpaid,
    paidTime: isPaid ? instantOrNull(paidTime) : null,
  };
}
