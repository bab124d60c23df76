/**
 * Lists of selection sessions, payment orders, their versions and their bills, for the operators' API. Sessions and
 * orders are read in two steps: `findIdPage` finds the ids of a page, newest first, and `loadRows` reads their details.
 * An order names its published version by number: `currentPublishVersion` equals the version's `targetDataVersion`.
 *
 * With a filter by stations, the search begins with the subquery `of_stations`, which has the ids that concern them.
 * `outerAlias` (a table of a LEFT JOIN) and `narrowed` (a more exact type) only inform the compiler.
 */
import type { VersionStatus } from '../../domain/payment-submit.ts';
import {
  AuditPlanTable,
  BillLock,
  OrderBill,
  PaymentFact,
  PaymentFailure,
  PaymentOrderTable,
  PaymentOrderVersionTable,
  SelectionSessionTable,
} from '../entities/payment.ts';
import { wanted } from '../lists/bill-page.ts';
import { findIdPage, type IdPageRequest } from '../lists/id-page.ts';
import { loadRows } from '../lists/load-rows.ts';
import {
  joinByPlatformStation,
  joinPartner,
  partnerName,
  type StationNames,
  stationNames,
} from '../lists/names.ts';
import {
  OF_STATIONS,
  ordersOfStations,
  sessionsOfStations,
  stationsOfSelection,
} from '../lists/of-stations.ts';
import type { Sql } from '../sql.ts';
import {
  AS,
  alias,
  narrowed,
  outerAlias,
  type Picked,
  pick,
  type Statement,
  sql,
  typed,
  verbatim,
} from '../statement.ts';
import { isLive } from './bill-locks.ts';

const b = alias(OrderBill, 'b');
const f = alias(PaymentFact, 'f');
const payments = alias(PaymentFact);
const failure = alias(PaymentFailure, 'failure');
const l = alias(BillLock, 'l');

/** Null: any. */
export interface PaymentFilter {
  readonly partnerOrgId: string | null;
  readonly status: string | null;
  /** The id of a list of stations that the user has pasted. */
  readonly stationSelection: string | null;
}

const s = alias(SelectionSessionTable, 's');
const o = alias(PaymentOrderTable, 'o');
const target = outerAlias(PaymentOrderTable, 'target_order');
const v = outerAlias(PaymentOrderVersionTable, 'v');
/** Has the number of bills and the amount of a published version. */
const plan = outerAlias(AuditPlanTable, 'plan');

export type ListedSession = Awaited<ReturnType<typeof loadSessions>>[number];
export type ListedOrder = Awaited<ReturnType<typeof loadOrders>>[number];

export async function listSessions(db: Sql, filter: PaymentFilter, page: IdPageRequest) {
  const { partnerOrgId, status, stationSelection } = filter;
  const filters = [
    partnerOrgId === null ? null : sql`${s.partnerOrgId} = ${partnerOrgId}`,
    status === null ? null : sql`${s.status} = ${status}`,
  ];
  // `idx_session_invalidated` begins with the status.
  const index =
    status === null ? chooseIndex(partnerOrgId, 'idx_session_partner') : 'idx_session_invalidated';
  const from =
    stationSelection === null
      ? sql`${s} FORCE INDEX (${verbatim(index)})`
      : sql`(${sessionsOfStations(stationSelection)}) of_stations
            STRAIGHT_JOIN ${s} ON ${s.id} = ${OF_STATIONS.id} AND ${s.partnerOrgId} = ${OF_STATIONS.partnerOrgId}`;
  const { ids, nextCursor } = await findIdPage(db, { from, id: s.id }, filters, page);
  return { items: await loadSessions(db, ids), nextCursor };
}

function chooseIndex(partnerOrgId: string | null, partnerIndex: string): string {
  return partnerOrgId === null ? 'PRIMARY' : partnerIndex;
}

function loadSessions(db: Sql, ids: readonly string[]) {
  return loadRows(
    db,
    ids,
    sql`SELECT ${pick(
      s,
      'id',
      'partnerOrgId',
      'mode',
      'status',
      'creatorUserId',
      'invalidatedFlag',
      'invalidatedReason',
      'failurePhase',
      'failureReason',
      'stateVersion',
      'createTime',
      'updateTime',
    )}, ${narrowed<{ months: string[] }>(s.months.as('months'))}, ${s.targetPaymentOrderId.as('paymentOrderId')},
        ${s.activeSubmitId.as('paymentOrderVersionId')}, ${partnerName}, ${pick(target, 'orderNo')}
      FROM ${s} ${joinPartner(s.partnerOrgId)} LEFT JOIN ${target} ON ${target.id} = ${s.targetPaymentOrderId}
     WHERE ${s.id} IN (${ids})`,
  );
}

export async function findListedSession(db: Sql, id: string): Promise<ListedSession | null> {
  return (await loadSessions(db, [id]))[0] ?? null;
}

export async function listOrders(db: Sql, filter: PaymentFilter, page: IdPageRequest) {
  const { partnerOrgId, status, stationSelection } = filter;
  const filters: (Statement | null)[] = [
    partnerOrgId === null ? null : sql`${o.partnerOrgId} = ${partnerOrgId}`,
    status === null ? null : sql`${o.orderStatus} = ${status}`,
    sql`${o.deleted} = 0`,
  ];
  const from =
    stationSelection === null
      ? sql`${o} FORCE INDEX (${verbatim(chooseIndex(partnerOrgId, 'idx_payment_order_partner'))})`
      : sql`(${ordersOfStations(stationSelection)}) of_stations STRAIGHT_JOIN ${o} ON ${o.id} = ${OF_STATIONS.id}`;
  const { ids, nextCursor } = await findIdPage(db, { from, id: o.id }, filters, page);
  return { items: await loadOrders(db, ids), nextCursor };
}

const newest = alias(PaymentOrderVersionTable, 'newest');
const LAST_VERSION_STATUS = narrowed<{ lastVersionStatus: VersionStatus | null }>(
  sql`(SELECT ${newest.versionBuildStatus} FROM ${newest} WHERE ${newest.paymentOrderId} = ${o.id}
        ORDER BY ${newest.targetDataVersion} DESC LIMIT 1) ${AS.unknown('lastVersionStatus')}`,
);

function loadOrders(db: Sql, ids: readonly string[]) {
  return loadRows(
    db,
    ids,
    sql`SELECT ${pick(o, 'id', 'orderNo', 'partnerOrgId', 'currentPublishVersion', 'orderStatus', 'auditStatus')},
               ${pick(o, 'createTime', 'updateTime')}, ${o.createUserId.as('creatorUserId')}, ${partnerName},
               ${pick(plan, 'billCount', 'amount')}, ${LAST_VERSION_STATUS}
          FROM ${o} ${joinPartner(o.partnerOrgId)}
          LEFT JOIN ${v} ON ${v.paymentOrderId} = ${o.id}
           AND ${v.targetDataVersion} = ${o.currentPublishVersion}
          LEFT JOIN ${plan} ON ${plan.paymentOrderVersionId} = ${v.id}
         WHERE ${o.id} IN (${ids}) AND ${o.deleted} = 0`,
  );
}

export async function findListedOrder(db: Sql, id: string): Promise<ListedOrder | null> {
  return (await loadOrders(db, [id]))[0] ?? null;
}

/**
 * The paid amount and the locks of all versions of an order, the months of its published version, and the session that
 * is working on it, if any.
 */
export async function readOrderFigures(db: Sql, orderId: string) {
  const { openSessionId, ...figures } = await db.one(
    typed`SELECT COALESCE((SELECT SUM(${payments.amount}) FROM ${payments} WHERE ${payments.paymentOrderId} = ${o.id}),
                     0.00) ${AS.text('paidAmount')},
            COALESCE(SUM(${isLive(l)}), 0) ${AS.text('held')},
                   COALESCE(SUM(${l.lockStatus} = 'RELEASED'), 0) ${AS.text('released')},
            (SELECT MAX(${s.id}) FROM ${s} FORCE INDEX (idx_session_partner)
              WHERE ${s.partnerOrgId} = ${o.partnerOrgId} AND ${s.targetPaymentOrderId} = ${o.id}
                AND ${s.status} NOT IN ('PUBLISHED', 'CANCELLED') AND ${s.invalidatedFlag} = 0)
                ${AS.textOrNull('openSessionId')}
       FROM ${o}
       LEFT JOIN ${l} ON ${l.paymentOrderId} = ${o.id}
      WHERE ${o.id} = ? GROUP BY ${o.id}`,
    [orderId],
  );
  const months = await db.many(
    typed`SELECT DISTINCT ${b.billYearMonth.as('month')}
       FROM ${o}
       JOIN ${v}
         ON ${v.paymentOrderId} = ${o.id} AND ${v.targetDataVersion} = ${o.currentPublishVersion}
       JOIN ${b} ON ${b.paymentOrderVersionId} = ${v.id}
      WHERE ${o.id} = ? ORDER BY month`,
    [orderId],
  );
  return {
    months: months.map((one) => one.month),
    paidAmount: figures.paidAmount,
    locks: { held: Number(figures.held), released: Number(figures.released) },
    openSessionId,
  };
}

const version = alias(PaymentOrderVersionTable, 'version');
const VERSIONS_MAX = 50;

export async function listOrderVersions(db: Sql, orderId: string) {
  return db.many(
    sql`SELECT ${version.id.as('paymentOrderVersionId')},
               ${pick(version, 'sessionId', 'targetDataVersion', 'submitAttempt', 'versionBuildStatus')},
               ${pick(version, 'failureCode', 'failurePhase', 'failureMessage', 'publishedTime', 'createTime')}
          FROM ${version} WHERE ${version.paymentOrderId} = ${orderId}
         ORDER BY ${version.targetDataVersion} DESC LIMIT ${verbatim(VERSIONS_MAX)}`,
  );
}

export interface ListedOrderBill
  extends StationNames,
    Picked<
      typeof bill,
      'partnerOrgId' | 'partnerBillId' | 'platformStationId' | 'billYearMonth' | 'amount' | 'kept'
    > {
  readonly orderBillId: string;
  /** The lock of this version on the bill, live or released; null while another version holds it. */
  readonly lockStatus: string | null;
  readonly releaseReason: string | null;
  /** The bank's reason, if the payment failed. */
  readonly failureReason: string | null;
  /** 1: a failed payment was recorded. */
  readonly hasFailed: string | number;
  /** Paid for this order bill, minus reversals. */
  readonly paidAmount: string;
  /** The time of the last payment, also if it was reversed. */
  readonly paidTime: string | null;
}

const bill = alias(OrderBill, 'o');

/** Bills of one version, in ascending order of their ids. */
export async function listOrderBills(
  db: Sql,
  { versionId, stationSelection }: { readonly versionId: string; readonly stationSelection: string | null },
  page: { afterId: string; limit: number },
): Promise<ListedOrderBill[]> {
  // `stationsOfSelection` is a subquery with the stations of the selection; `wanted` names its columns.
  const ofStations =
    stationSelection === null
      ? verbatim('')
      : sql`AND (${bill.partnerOrgId}, ${bill.platformStationId}) IN
            (SELECT ${wanted.partnerOrgId}, ${wanted.platformStationId} FROM ${stationsOfSelection(stationSelection)})`;
  return db.many(
    narrowed<ListedOrderBill>(
      sql`SELECT ${bill.id.as('orderBillId')}, ${pick(bill, 'partnerOrgId')},
                 ${pick(bill, 'partnerBillId')},
            ${pick(bill, 'platformStationId', 'billYearMonth', 'amount')},
            ${pick(bill, 'kept')},
            ${pick(l, 'lockStatus', 'releaseReason')}, ${stationNames},
            (SELECT ${failure.reason} FROM ${failure}
              WHERE ${failure.partnerBillId} = ${bill.partnerBillId} AND ${failure.orderBillId} = ${bill.id}
              ORDER BY ${failure.createTime} DESC LIMIT 1) ${AS.textOrNull('failureReason')},
            EXISTS (SELECT 1 FROM ${failure}
                     WHERE ${failure.partnerBillId} = ${bill.partnerBillId}
                       AND ${failure.orderBillId} = ${bill.id}) ${AS.numeric('hasFailed')},
            (SELECT MAX(${f.paidTime}) FROM ${f}
              WHERE ${f.partnerBillId} = ${bill.partnerBillId} AND ${f.orderBillId} = ${bill.id}
                AND ${f.amount} > 0) ${AS.textOrNull('paidTime')},
            COALESCE((SELECT SUM(${f.amount}) FROM ${f}
                       WHERE ${f.partnerBillId} = ${bill.partnerBillId} AND ${f.orderBillId} = ${bill.id}),
                             0.00) ${AS.text('paidAmount')}
       FROM ${bill}
       LEFT JOIN ${l}
         ON ${l.platformStationId} = ${bill.platformStationId} AND ${l.billYearMonth} = ${bill.billYearMonth}
        AND ${l.orderBillId} = ${bill.id}
       ${joinByPlatformStation(bill.partnerOrgId, bill.platformStationId)}
      WHERE ${bill.paymentOrderVersionId} = ${versionId} AND ${bill.id} > ${page.afterId}
        ${ofStations}
      ORDER BY ${bill.id} LIMIT ${verbatim(page.limit)}`,
    ),
  );
}
