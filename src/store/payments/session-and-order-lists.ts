/**
 * Lists of selection sessions, payment orders and their versions, for the operators' API. Sessions and
 * orders are read in two steps: `findIdPage` finds the ids of a page, newest first, and `loadRows` reads their details.
 * An order names its published version by number: `currentPublishVersion` equals the version's `targetDataVersion`.
 *
 * With a filter by stations, the search begins with the subquery `of_stations`, which has the ids that concern them.
 * `outerAlias` (a table of a LEFT JOIN) and `narrowed` (a more exact type) only inform the compiler.
 */
import type {
  AuditStatus,
  OrderStatus,
  SessionStatus,
  VersionStatus,
} from '../../domain/payments/orders/payment-submit.ts';
import type { Db } from '../db.ts';
import {
  AuditPlanTable,
  OrderBill,
  PaymentOrderTable,
  PaymentOrderVersionTable,
} from '../entities/payment.ts';
import { PaymentBatch } from '../entities/payment-batch.ts';
import { PaymentList, PaymentListCompany, PaymentListWithdrawal } from '../entities/payment-list.ts';
import { PaymentEvent } from '../entities/payment-result.ts';
import { SelectionSessionTable } from '../entities/selection.ts';
import { findIdPage, type IdPageRequest } from '../lists/id-page.ts';
import { loadRows } from '../lists/load-rows.ts';
import { itsCycleMonth, joinPartner, partnerName } from '../lists/names.ts';
import { OF_STATIONS, ordersOfStations, sessionsOfStations } from '../lists/of-stations.ts';
import { AS, alias, is, narrowed, outerAlias, pick, type Statement, sql } from '../statement.ts';

/** Null: any. */
export interface PaymentFilter<Status> {
  readonly partnerOrgId: string | null;
  readonly status: Status | null;
  /** The id of a list of stations that the user has pasted. */
  readonly stationSelection: string | null;
}

import type { OrderStep, PaidShare } from '../../domain/payments/orders/order-step.ts';
import { OrderPaidSum, OrderVersionFigures } from '../entities/order-figures.ts';
import { BillLock } from '../entities/payment.ts';
import { PaymentFact } from '../entities/payment-result.ts';
import { hasCompany } from './orders/order-companies.ts';

const session = alias(SelectionSessionTable, 's');
const order = alias(PaymentOrderTable, 'o');
const targetOrder = outerAlias(PaymentOrderTable, 'target_order');
const publishedVersion = outerAlias(PaymentOrderVersionTable, 'v');
/** Has the number of bills and the amount of a published version. */
const auditPlan = outerAlias(AuditPlanTable, 'plan');

export type ListedSession = Awaited<ReturnType<typeof loadSessions>>[number];
export type ListedOrder = Awaited<ReturnType<typeof loadOrders>>[number];

export async function listSessions(db: Db, filter: PaymentFilter<SessionStatus>, page: IdPageRequest) {
  const { partnerOrgId, status, stationSelection } = filter;
  const filters = [
    partnerOrgId === null ? null : sql`${session.partnerOrgId} = ${partnerOrgId}`,
    status === null ? null : is(session.status, status),
  ];
  // `idx_session_invalidated` begins with the status.
  const index =
    status === null ? (partnerOrgId === null ? 'PRIMARY' : 'idx_session_partner') : 'idx_session_invalidated';
  const from =
    stationSelection === null
      ? session.by(index)
      : sql`(${sessionsOfStations(stationSelection)}) of_stations
            STRAIGHT_JOIN ${session}
                ON ${session.id} = ${OF_STATIONS.id} AND ${session.partnerOrgId} = ${OF_STATIONS.partnerOrgId}`;
  const { ids, nextCursor } = await findIdPage(db, { from, id: session.id }, filters, page);
  return { items: await loadSessions(db, ids), nextCursor };
}

function loadSessions(db: Db, ids: readonly string[]) {
  return loadRows(
    db,
    ids,
    sql`SELECT ${pick(
      session,
      'id',
      'partnerOrgId',
      'mode',
      'status',
      'creatorUserId',
      'projectCompanyIds',
      'invalidatedFlag',
      'invalidatedReason',
      'failurePhase',
      'failureReason',
      'stateVersion',
      'createTime',
      'updateTime',
    )}, ${narrowed<{ months: string[] }>(session.months.as('months'))},
      ${session.targetPaymentOrderId.as('paymentOrderId')},
        ${session.activeSubmitId.as('paymentOrderVersionId')}, ${partnerName}, ${pick(targetOrder, 'orderNo')}
      FROM ${session} ${joinPartner(session.partnerOrgId)}
      LEFT JOIN ${targetOrder} ON ${targetOrder.id} = ${session.targetPaymentOrderId}
     WHERE ${session.id} IN (${ids})`,
  );
}

export async function findListedSession(db: Db, id: string): Promise<ListedSession | null> {
  return (await loadSessions(db, [id]))[0] ?? null;
}

export interface OrderFilter extends PaymentFilter<OrderStatus> {
  readonly projectCompanyId?: string | null;
  readonly steps?: readonly OrderStep[] | null;
  readonly billYearMonth?: string | null;
  readonly paid?: PaidShare | null;
}

export async function listOrders(db: Db, filter: OrderFilter, page: IdPageRequest) {
  const { partnerOrgId, status, stationSelection, projectCompanyId = null } = filter;
  const filters: (Statement | null)[] = [
    partnerOrgId === null ? null : sql`${order.partnerOrgId} = ${partnerOrgId}`,
    status === null ? null : is(order.orderStatus, status),
    sql`${order.deleted} = 0`,
    projectCompanyId === null ? null : hasCompany(order, projectCompanyId),
    filter.steps ? sql`${STEP} IN (${filter.steps})` : null,
    filter.billYearMonth ? sql`JSON_CONTAINS(${MONTHS}, ${JSON.stringify(filter.billYearMonth)})` : null,
    filter.paid ? sql`${PAID_SHARE} = ${filter.paid}` : null,
  ];
  const from =
    stationSelection === null
      ? order.by(partnerOrgId === null ? 'PRIMARY' : 'idx_payment_order_partner')
      : sql`(${ordersOfStations(stationSelection)}) of_stations
        STRAIGHT_JOIN ${order} ON ${order.id} = ${OF_STATIONS.id}`;
  const { ids, nextCursor } = await findIdPage(
    db,
    { from: sql`${from} ${JOIN_PUBLISHED}`, id: order.id },
    filters,
    page,
  );
  return { items: await loadOrders(db, ids), nextCursor };
}

const newest = alias(PaymentOrderVersionTable, 'newest');
const LAST_STATUS = sql`(SELECT ${newest.versionBuildStatus} FROM ${newest} WHERE ${newest.paymentOrderId} = ${order.id}
  ORDER BY ${newest.targetDataVersion} DESC LIMIT 1)`;

const audit = alias(PaymentEvent, 'audit_result');
const excludedBill = alias(OrderBill, 'excluded_bill');
const paymentList = alias(PaymentList, 'list');
const withdrawal = alias(PaymentListWithdrawal, 'withdrawal');

/** The bills that the audit has excluded from the published version. The answer of its event lists them (DEC-14). */
const EXCLUDED_BILLS = sql`FROM ${audit.by('idx_payment_event_order')}
  JOIN JSON_TABLE(${audit.answer}, '$.unqualifiedOrderBillIds[*]' COLUMNS (id BIGINT UNSIGNED PATH '$')) excluded
  STRAIGHT_JOIN ${excludedBill.by('PRIMARY')} ON ${excludedBill.id} = excluded.id
 WHERE ${audit.paymentOrderId} = ${order.id} AND ${is(audit.kind, 'AUDIT_RESULT')}
   AND ${excludedBill.paymentOrderVersionId} = ${publishedVersion.id}`;

const APPROVED_AMOUNT = sql`${auditPlan.amount} - (SELECT COALESCE(SUM(${excludedBill.amount}), 0) ${EXCLUDED_BILLS})`;

const APPROVED = sql`
  IF(${is(auditPlan.status, 'APPROVED')}, ${auditPlan.billCount} - (SELECT COUNT(*) ${EXCLUDED_BILLS}), NULL)
    ${AS.numericOrNull('approvedBillCount')},
  IF(${is(auditPlan.status, 'APPROVED')}, ${APPROVED_AMOUNT}, NULL) ${AS.textOrNull('approvedAmount')}`;

const bill = alias(OrderBill, 'b');
const figures = alias(OrderVersionFigures, 'figures');
const lock = alias(BillLock, 'l');
const paidSum = alias(OrderPaidSum, 'paid_sum');
const payment = alias(PaymentFact, 'f');

const JOIN_PUBLISHED = sql`LEFT JOIN ${publishedVersion.by('uk_order_version')}
    ON ${publishedVersion.paymentOrderId} = ${order.id} AND ${publishedVersion.targetDataVersion} = ${order.currentPublishVersion}
  LEFT JOIN ${auditPlan.by('uk_audit_plan_version')} ON ${auditPlan.paymentOrderVersionId} = ${publishedVersion.id}`;

/** The table of cases of ORD-2. Each bill keeps its lock until it has a result or leaves the order. */
const STEP = sql`CASE
  WHEN ${is(order.orderStatus, 'VOID')} OR (${publishedVersion.id} IS NULL AND ${LAST_STATUS} = 'CANCELLED') THEN 'VOID'
  WHEN ${order.auditStatus} IS NULL THEN 'SUBMIT'
  WHEN (SELECT 1 FROM ${lock.by('idx_bill_lock_version')}
         WHERE ${lock.paymentOrderVersionId} = ${publishedVersion.id} AND ${is(lock.lockStatus, 'ACTIVE')} LIMIT 1) IS NULL THEN 'DONE'
  WHEN ${is(order.auditStatus, 'PENDING')} THEN 'AUDIT'
  WHEN ${is(order.auditStatus, 'APPROVED')} THEN 'BANK'
  ELSE 'SUBMIT' END`;

/** A JSON text. Months and payments are added up only for an order without stored figures (ORD-1). */
const MONTHS = sql`COALESCE(
  (SELECT CONCAT(${figures.months}) FROM ${figures} WHERE ${figures.paymentOrderVersionId} = ${publishedVersion.id}),
  (SELECT CONCAT('["', GROUP_CONCAT(DISTINCT ${bill.billYearMonth} ORDER BY ${bill.billYearMonth} SEPARATOR '","'), '"]')
     FROM ${bill.by('uk_order_bill')} WHERE ${bill.paymentOrderVersionId} = ${publishedVersion.id}), '[]')`;

const PAID = sql`COALESCE((SELECT ${paidSum.amount} FROM ${paidSum} WHERE ${paidSum.paymentOrderId} = ${order.id}),
  (SELECT SUM(${payment.amount}) FROM ${payment.by('idx_payment_order')} WHERE ${payment.paymentOrderId} = ${order.id}), 0.00)`;

const PAID_SHARE = sql`CASE WHEN ${PAID} <= 0 THEN 'NOTHING' WHEN ${PAID} < ${APPROVED_AMOUNT} THEN 'PART' ELSE 'ALL' END`;

const PROGRESS = narrowed<{
  lastVersionStatus: VersionStatus | null;
  step: OrderStep;
  months: string;
  paidAmount: string;
}>(
  sql`${LAST_STATUS} ${AS.unknown('lastVersionStatus')}, ${STEP} ${AS.unknown('step')},
      ${MONTHS} ${AS.text('months')}, ${PAID} ${AS.text('paidAmount')}`,
);

const SENT_TO_BANK = sql`(SELECT COUNT(*) FROM ${paymentList}
   WHERE ${paymentList.paymentOrderVersionId} = ${publishedVersion.id}
     AND NOT EXISTS (SELECT 1 FROM ${withdrawal} WHERE ${withdrawal.paymentOrderVersionId} = ${publishedVersion.id}))
  ${AS.numeric('sentToBank')}`;

const batch = alias(PaymentBatch, 'payment_batch');
const listPart = alias(PaymentListCompany, 'list_part');

/** The share of the order's files that were downloaded: its batches, or else the parts of its list (LST-11). */
const DOWNLOADED = narrowed<{ downloaded: PaidShare }>(sql`(CASE COALESCE(
  (SELECT AVG(${batch.downloads} > 0) FROM ${batch} WHERE ${batch.paymentOrderId} = ${order.id}
      AND ${batch.paymentOrderVersionId} = ${publishedVersion.id}),
  (SELECT AVG(${listPart.awaitsDownload} = 0) FROM ${listPart} WHERE ${listPart.paymentOrderVersionId} = ${publishedVersion.id}),
  0) WHEN 0 THEN 'NOTHING' WHEN 1 THEN 'ALL' ELSE 'PART' END) ${AS.unknown('downloaded')}`);

function loadOrders(db: Db, ids: readonly string[]) {
  return loadRows(
    db,
    ids,
    sql`SELECT ${pick(order, 'id', 'orderNo', 'partnerOrgId', 'currentPublishVersion', 'orderStatus', 'auditStatus')},
               ${pick(order, 'createTime', 'updateTime')}, ${order.createUserId.as('creatorUserId')}, ${partnerName}, ${itsCycleMonth},
               ${pick(auditPlan, 'billCount', 'amount')}, ${publishedVersion.id.as('publishedId')}, ${PROGRESS}, ${APPROVED}, ${SENT_TO_BANK}, ${DOWNLOADED}
          FROM ${order} ${joinPartner(order.partnerOrgId)} ${JOIN_PUBLISHED}
         WHERE ${order.id} IN (${ids}) AND ${order.deleted} = 0`,
  );
}

export async function findListedOrder(db: Db, id: string): Promise<ListedOrder | null> {
  return (await loadOrders(db, [id]))[0] ?? null;
}

const NEWEST_ID = sql`(SELECT ${newest.id} FROM ${newest} WHERE ${newest.paymentOrderId} = ${order.id}
  ORDER BY ${newest.targetDataVersion} DESC LIMIT 1)`;

export interface OrderProgress {
  readonly orderNo: string;
  readonly partnerOrgId: string;
  readonly step: OrderStep;
  readonly auditStatus: AuditStatus | null;
  readonly publishedId: string | null;
  readonly lastVersionId: string | null;
  readonly lastVersionStatus: VersionStatus | null;
}

/** Reads a few rows, however many bills the order has. */
export function getOrderProgress(db: Db, id: string): Promise<OrderProgress> {
  return db.one<OrderProgress>(
    sql`SELECT ${pick(order, 'orderNo', 'partnerOrgId', 'auditStatus')}, ${STEP} ${AS.unknown('step')},
               ${publishedVersion.id.as('publishedId')}, ${NEWEST_ID} ${AS.textOrNull('lastVersionId')},
               ${LAST_STATUS} ${AS.unknown('lastVersionStatus')}
          FROM ${order} ${JOIN_PUBLISHED} WHERE ${order.id} = ${id}`,
  );
}

const version = alias(PaymentOrderVersionTable, 'version');
const VERSIONS_MAX = 50;

export async function listOrderVersions(db: Db, orderId: string) {
  return db.many(
    sql`SELECT ${version.id.as('paymentOrderVersionId')},
               ${pick(version, 'sessionId', 'targetDataVersion', 'submitAttempt', 'versionBuildStatus')},
               ${pick(version, 'failureCode', 'failurePhase', 'failureMessage', 'failureValues')},
               ${pick(version, 'publishedTime', 'createTime')}
          FROM ${version} WHERE ${version.paymentOrderId} = ${orderId}
         ORDER BY ${version.targetDataVersion} DESC LIMIT ${VERSIONS_MAX}`,
  );
}
