/**
 * Shows payment orders, voids them and hands them over (PAY-1, PAY-7). Each submit makes a new version of the order; the
 * published version is the valid one.
 */

import { z } from 'zod';
import { handOverOrder } from '../../../actions/payments/orders/hand-over-order.ts';
import { findNextErrand } from '../../../actions/payments/orders/next-errand.ts';
import { voidOrder } from '../../../actions/payments/orders/void-order.ts';
import { noSuchOrder } from '../../../actions/payments/refusals.ts';
import { ORDER_STEP_WORDS, ORDER_STEPS, PAID_SHARES } from '../../../domain/payments/orders/order-step.ts';
import {
  ORDER_STATES,
  ORDER_STATUSES,
  orderStateOf,
  VERSION_STATUSES,
} from '../../../domain/payments/orders/payment-submit.ts';
import { errorTextIn } from '../../../domain/tasks/task-error.ts';
import type { Language } from '../../../domain/text.ts';
import { instantOrNull, isoInstant, isoTimes } from '../../../store/instant.ts';
import { countAccountNotices } from '../../../store/payments/orders/kept-accounts.ts';
import { sumOrderApprovals } from '../../../store/payments/orders/order-approvals.ts';
import { readCompanySums, withCompanyNames } from '../../../store/payments/orders/order-companies.ts';
import { readOrderFigures } from '../../../store/payments/orders/order-figures.ts';
import {
  findListedOrder,
  type ListedOrder,
  listOrders,
  listOrderVersions,
} from '../../../store/payments/session-and-order-lists.ts';
import type { Store } from '../../../store/store.ts';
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
  text,
  times,
} from '../../fields.ts';
import { filter } from '../../filters.ts';
import { amountColumn, column } from '../../headings.ts';
import { readIdCursor } from '../../list-parameters.ts';
import { reasonBody } from '../../reason-body.ts';
import { command, list, show } from '../../route.ts';
import { CREATOR_USER_ID_COLUMN } from '../columns.ts';
import { PAYMENT_LIST_ROUTES, paymentList, showPaymentList } from '../lists/payment-list.ts';
import { auditResultRoute, payeeHoldsRoute, paymentResultsRoute } from '../results/order-results.ts';
import { accountNotice } from './kept-accounts.ts';
import { auditFields, nextErrand, showAudit } from './order-audit.ts';
import { orderBillsRoute } from './order-bills.ts';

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
      'The number of bills in the published version. Null until the submit has prepared the version for approval.',
  }),
  amount: money.nullable().meta({ description: 'The sum of all bills of the version, as submitted.' }),
  approvedBillCount: count.nullable(),
  approvedAmount: money.nullable().meta({
    description:
      'The order’s amount without the bills that the approver excluded. Null unless the order is approved.',
  }),
  sentToBank: z.boolean().meta({ description: 'The order has a payment list that was not withdrawn.' }),
  downloaded: z.enum(PAID_SHARES).meta({
    description:
      'How many of the order’s batches have been downloaded. For an order without batches, the project companies of its payment list are counted.',
  }),
  step: namedSchema('OrderStep', z.enum(ORDER_STEPS)),
  months: z.array(month).meta({ description: 'The bill months of the published version.' }),
  paidAmount: money,
  ...times,
};

const order = namedSchema(
  'PaymentOrderDetail',
  z.strictObject({
    ...orderFields,
    next: nextErrand
      .nullable()
      .meta({ description: 'The order’s next step. Null: the order has ended, or is being submitted.' }),
    companies: z
      .array(
        z.strictObject({
          projectCompanyId: id.nullable(),
          projectCompanyName: text.nullable(),
          bills: count,
          amount: money,
        }),
      )
      .meta({ description: 'The submitted bills of the published version, by project company.' }),
    paymentList: paymentList.nullable(),
    otherNameCount: count.meta({
      description: 'How many of the order’s bills have a `partnerHouseholdName`.',
    }),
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
    ...auditFields,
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

const listRoute = list('GET /payment-orders', {
  id: 'listOrders',
  summary: 'List payment orders',
  duties: ['platform', 'approval', 'treasury'],
  filters: {
    partnerOrgId: filter.partnerOrgId,
    projectCompanyId: filter.id('Only orders whose published version has bills of this project company.'),
    status: filter.oneOf(ORDER_STATUSES, 'Only orders in this status.'),
    step: filter.oneOf(ORDER_STEPS, 'Only orders at this step.'),
    billYearMonth: filter.month('Only orders whose published version has bills of this month.'),
    paid: filter.oneOf(PAID_SHARES, 'Only orders whose approved amount is paid to this extent.'),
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
      column('auditStatus', 'Approval', '审核状态'),
      'billCount',
      'amount',
      'createTime',
      amountColumn('approvedAmount', 'Approved', '审核通过金额'),
      column('sentToBank', 'Sent to the bank', '已送银行'),
      column('projectCompanyNames', 'Project companies', '项目公司'),
      column('step', 'Step', '环节'),
      column('months', 'Months', '账期'),
      'paidAmount',
    ],
    words: { step: ORDER_STEP_WORDS },
  },
  async read({ store }, given, { cursor, limit }) {
    const { items, nextCursor } = await listOrders(
      store,
      { ...given, steps: given.step && [given.step] },
      { beforeId: readIdCursor(cursor), limit },
    );
    return { items: await withCompanyNames(store, items.map(orderView)), nextCursor };
  },
});

const showRoute = show('GET /payment-orders/{id}', {
  id: 'showOrder',
  summary: 'Show a payment order with its versions',
  duties: ['platform', 'approval', 'treasury'],
  ids: { id: noSuchOrder },
  answer: order,
  read: ({ store }, { path, language, operator }) => showOrder(store, path.id, language, operator.name),
});

const voidRoute = command('POST /payment-orders/{id}/void', {
  id: 'voidOrder',
  summary: 'Void an unpaid payment order',
  role: 'clerk',
  duties: ['platform'],
  needsReason: true,
  ids: { id: noSuchOrder },
  body: reasonBody,
  answer: order,
  async run({ store }, { reason = null }, { path, operator, language }) {
    await voidOrder(store, path.id, { actor: operator.name, reason });
    return showOrder(store, path.id, language, operator.name);
  },
});

/** The "creator" of an order is the person who is responsible for it now. */
const handOverRoute = command('POST /payment-orders/{id}/creator', {
  id: 'handOverOrder',
  summary: 'Hand over a payment order to another person',
  role: 'clerk',
  publicIn: 'other',
  ids: { id: noSuchOrder },
  body: z.strictObject({ creatorUserId: fields.userId }),
  answer: order,
  async run({ store }, { creatorUserId }, { path, operator, language }) {
    await handOverOrder(store, path.id, creatorUserId, operator);
    return showOrder(store, path.id, language, operator.name);
  },
});

export const ORDER_ROUTES = [
  listRoute,
  showRoute,
  orderBillsRoute,
  auditResultRoute,
  ...PAYMENT_LIST_ROUTES,
  paymentResultsRoute,
  payeeHoldsRoute,
  voidRoute,
  handOverRoute,
] as const;

async function showOrder(db: Store, id: string, language: Language, reader: string) {
  const order = await findListedOrder(db, id);
  if (order === null) throw noSuchOrder(id);
  const versions = await listOrderVersions(db, id);
  const { publishedId } = order;
  return {
    ...orderView(order),
    paymentList: publishedId === null ? null : await showPaymentList(db, order.id, publishedId),
    ...(await readOrderFigures(db, id)),
    proposalApprovals: await sumOrderApprovals(db, order.cycleMonth === null ? null : publishedId),
    accountNotices: await countAccountNotices(db, publishedId),
    ...(await showAudit(db, order, reader, language)),
    next: await findNextErrand(db, order),
    companies: publishedId === null ? [] : await readCompanySums(db, publishedId),
    versions: versions.map(({ failureValues, ...version }) => ({
      ...version,
      failureMessage: errorTextIn(language, version.failureMessage, failureValues),
      publishedTime: instantOrNull(version.publishedTime),
      createTime: isoInstant(version.createTime),
    })),
  };
}

function orderView({ lastVersionStatus: last, cycleMonth: _month, publishedId: _id, ...row }: ListedOrder) {
  const { orderStatus, currentPublishVersion } = row;
  const orderState = orderStateOf({ orderStatus, isPublished: currentPublishVersion !== null, last });
  return {
    ...row,
    orderState,
    months: JSON.parse(row.months) as string[],
    approvedBillCount: row.approvedBillCount === null ? null : Number(row.approvedBillCount),
    sentToBank: Number(row.sentToBank) === 1,
    ...isoTimes(row),
  };
}
