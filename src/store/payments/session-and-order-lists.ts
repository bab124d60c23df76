/**
 * Lists of selection sessions, payment orders and their versions, for the operators' API. Sessions and
 * orders are read in two steps: `findIdPage` finds the ids of a page, newest first, and `loadRows` reads their details.
 * An order names its published version by number: `currentPublishVersion` equals the version's `targetDataVersion`.
 *
 * With a filter by stations, the search begins with the subquery `of_stations`, which has the ids that concern them.
 * `outerAlias` (a table of a LEFT JOIN) and `narrowed` (a more exact type) only inform the compiler.
 */
import type { VersionStatus } from '../../domain/payments/orders/payment-submit.ts';
import type { Db } from '../db.ts';
import {
  AuditPlanTable,
  OrderBill,
  PaymentOrderTable,
  PaymentOrderVersionTable,
} from '../entities/payment.ts';
import { PaymentList, PaymentListWithdrawal } from '../entities/payment-list.ts';
import { PaymentEvent } from '../entities/payment-result.ts';
import { SelectionSessionTable } from '../entities/selection.ts';
import { findIdPage, type IdPageRequest } from '../lists/id-page.ts';
import { loadRows } from '../lists/load-rows.ts';
import { itsCycleMonth, joinPartner, partnerName } from '../lists/names.ts';
import { OF_STATIONS, ordersOfStations, sessionsOfStations } from '../lists/of-stations.ts';
import { AS, alias, narrowed, outerAlias, pick, type Statement, sql } from '../statement.ts';

/** Null: any. */
export interface PaymentFilter {
  readonly partnerOrgId: string | null;
  readonly status: string | null;
  /** The id of a list of stations that the user has pasted. */
  readonly stationSelection: string | null;
}

import { hasCompany } from './orders/order-companies.ts';

const session = alias(SelectionSessionTable, 's');
const order = alias(PaymentOrderTable, 'o');
const targetOrder = outerAlias(PaymentOrderTable, 'target_order');
const publishedVersion = outerAlias(PaymentOrderVersionTable, 'v');
/** Has the number of bills and the amount of a published version. */
const auditPlan = outerAlias(AuditPlanTable, 'plan');

export type ListedSession = Awaited<ReturnType<typeof loadSessions>>[number];
export type ListedOrder = Awaited<ReturnType<typeof loadOrders>>[number];

export async function listSessions(db: Db, filter: PaymentFilter, page: IdPageRequest) {
  const { partnerOrgId, status, stationSelection } = filter;
  const filters = [
    partnerOrgId === null ? null : sql`${session.partnerOrgId} = ${partnerOrgId}`,
    status === null ? null : sql`${session.status} = ${status}`,
  ];
  // `idx_session_invalidated` begins with the status.
  const index =
    status === null ? chooseIndex(partnerOrgId, sql`idx_session_partner`) : sql`idx_session_invalidated`;
  const from =
    stationSelection === null
      ? sql`${session} FORCE INDEX (${index})`
      : sql`(${sessionsOfStations(stationSelection)}) of_stations
            STRAIGHT_JOIN ${session}
                ON ${session.id} = ${OF_STATIONS.id} AND ${session.partnerOrgId} = ${OF_STATIONS.partnerOrgId}`;
  const { ids, nextCursor } = await findIdPage(db, { from, id: session.id }, filters, page);
  return { items: await loadSessions(db, ids), nextCursor };
}

function chooseIndex(partnerOrgId: string | null, partnerIndex: Statement): Statement {
  return partnerOrgId === null ? sql`PRIMARY` : partnerIndex;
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

export async function listOrders(
  db: Db,
  filter: PaymentFilter & { readonly projectCompanyId?: string | null },
  page: IdPageRequest,
) {
  const { partnerOrgId, status, stationSelection, projectCompanyId = null } = filter;
  const filters: (Statement | null)[] = [
    partnerOrgId === null ? null : sql`${order.partnerOrgId} = ${partnerOrgId}`,
    status === null ? null : sql`${order.orderStatus} = ${status}`,
    sql`${order.deleted} = 0`,
    projectCompanyId === null ? null : hasCompany(order, projectCompanyId),
  ];
  const from =
    stationSelection === null
      ? sql`${order} FORCE INDEX (${chooseIndex(partnerOrgId, sql`idx_payment_order_partner`)})`
      : sql`(${ordersOfStations(stationSelection)}) of_stations
        STRAIGHT_JOIN ${order} ON ${order.id} = ${OF_STATIONS.id}`;
  const { ids, nextCursor } = await findIdPage(db, { from, id: order.id }, filters, page);
  return { items: await loadOrders(db, ids), nextCursor };
}

const newest = alias(PaymentOrderVersionTable, 'newest');
const LAST_VERSION_STATUS = narrowed<{ lastVersionStatus: VersionStatus | null }>(
  sql`(SELECT ${newest.versionBuildStatus} FROM ${newest} WHERE ${newest.paymentOrderId} = ${order.id}
        ORDER BY ${newest.targetDataVersion} DESC LIMIT 1) ${AS.unknown('lastVersionStatus')}`,
);

const audit = alias(PaymentEvent, 'audit_result');
const excludedBill = alias(OrderBill, 'excluded_bill');
const paymentList = alias(PaymentList, 'list');
const withdrawal = alias(PaymentListWithdrawal, 'withdrawal');

/** The bills that the audit has excluded from the published version. The answer of its event lists them (DEC-14). */
const EXCLUDED_BILLS = sql`FROM ${audit} FORCE INDEX (idx_payment_event_order)
  JOIN JSON_TABLE(${audit.answer}, '$.unqualifiedOrderBillIds[*]' COLUMNS (id BIGINT UNSIGNED PATH '$')) excluded
  STRAIGHT_JOIN ${excludedBill} FORCE INDEX (PRIMARY) ON ${excludedBill.id} = excluded.id
 WHERE ${audit.paymentOrderId} = ${order.id} AND ${audit.kind} = 'AUDIT_RESULT'
   AND ${excludedBill.paymentOrderVersionId} = ${publishedVersion.id}`;

const APPROVED = sql`
  IF(${auditPlan.status} = 'APPROVED', ${auditPlan.billCount} - (SELECT COUNT(*) ${EXCLUDED_BILLS}), NULL)
    ${AS.numericOrNull('approvedBillCount')},
  IF(${auditPlan.status} = 'APPROVED',
     ${auditPlan.amount} - (SELECT COALESCE(SUM(${excludedBill.amount}), 0) ${EXCLUDED_BILLS}), NULL)
    ${AS.textOrNull('approvedAmount')}`;

const SENT_TO_BANK = sql`(SELECT COUNT(*) FROM ${paymentList}
   WHERE ${paymentList.paymentOrderVersionId} = ${publishedVersion.id}
     AND NOT EXISTS (SELECT 1 FROM ${withdrawal} WHERE ${withdrawal.paymentOrderVersionId} = ${publishedVersion.id}))
  ${AS.numeric('sentToBank')}`;

function loadOrders(db: Db, ids: readonly string[]) {
  return loadRows(
    db,
    ids,
    sql`SELECT ${pick(order, 'id', 'orderNo', 'partnerOrgId', 'currentPublishVersion', 'orderStatus', 'auditStatus')},
               ${pick(order, 'createTime', 'updateTime')}, ${order.createUserId.as('creatorUserId')}, ${partnerName}, ${itsCycleMonth},
               ${pick(auditPlan, 'billCount', 'amount')}, ${LAST_VERSION_STATUS}, ${APPROVED}, ${SENT_TO_BANK}
          FROM ${order} ${joinPartner(order.partnerOrgId)}
          LEFT JOIN ${publishedVersion} ON ${publishedVersion.paymentOrderId} = ${order.id}
           AND ${publishedVersion.targetDataVersion} = ${order.currentPublishVersion}
          LEFT JOIN ${auditPlan} ON ${auditPlan.paymentOrderVersionId} = ${publishedVersion.id}
         WHERE ${order.id} IN (${ids}) AND ${order.deleted} = 0`,
  );
}

export async function findListedOrder(db: Db, id: string): Promise<ListedOrder | null> {
  return (await loadOrders(db, [id]))[0] ?? null;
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
