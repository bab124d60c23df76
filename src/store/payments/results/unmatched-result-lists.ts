/** The lists of bank results that the operators' API shows (RES-3). */

import type { BankResultStatus } from '../../../domain/payments/results/unmatched-result.ts';
import type { Db } from '../../db.ts';
import { OrderBill, PaymentOrderTable, PaymentOrderVersionTable } from '../../entities/payment.ts';
import { BankResultHold, UnmatchedResult } from '../../entities/unmatched-result.ts';
import { instantOrNull, isoInstant } from '../../instant.ts';
import { wanted } from '../../ledger/bill-page.ts';
import { findIdPage, type IdPageRequest } from '../../lists/id-page.ts';
import { loadRows } from '../../lists/load-rows.ts';
import { namesInOrderOf } from '../../lists/month-names.ts';
import { joinByPlatformStation } from '../../lists/names.ts';
import { byPlatformStations, stationsOfSelection } from '../../lists/of-stations.ts';
import { AS, alias, is, outerAlias, pick, type Statement, sql } from '../../statement.ts';
import { listHolds } from './bank-result-holds.ts';
import { paidFor } from './payment-facts.ts';

const itsBill = outerAlias(OrderBill, 'its_bill');
const itsOrder = outerAlias(PaymentOrderTable, 'its_order');
const order = alias(PaymentOrderTable, 'o');
const original = outerAlias(UnmatchedResult, 'original');
const version = alias(PaymentOrderVersionTable, 'v');
const ordered = alias(OrderBill, 'ordered');
const hold = alias(BankResultHold, 'h');
const unmatched = alias(UnmatchedResult, 'u');

/** A field that is null does not filter. */
export interface BankResultFilter {
  readonly statuses: readonly BankResultStatus[] | null;
  /** Only the results that belong to an order and are open, or once were. */
  readonly onlyUnmatched: boolean;
  readonly partnerOrgId: string | null;
  readonly paymentOrderId: string | null;
  readonly inMonthsOfOrder: string | null;
  readonly billYearMonth: string | null;
  readonly stationSelection: string | null;
}

/** Newest first. */
export async function listBankResults(db: Db, filter: BankResultFilter, page: IdPageRequest) {
  const {
    statuses,
    onlyUnmatched,
    partnerOrgId,
    paymentOrderId,
    inMonthsOfOrder,
    billYearMonth,
    stationSelection,
  } = filter;
  const filters = [
    statuses === null ? null : is(unmatched.status, statuses),
    onlyUnmatched ? sql`${unmatched.hasWaited} = 1` : null,
    partnerOrgId === null ? null : sql`${unmatched.partnerOrgId} = ${partnerOrgId}`,
    paymentOrderId === null ? null : sql`${unmatched.paymentOrderId} = ${paymentOrderId}`,
    inMonthsOfOrder === null ? null : isForMonthOf(inMonthsOfOrder),
    billYearMonth === null ? null : sql`${unmatched.billYearMonth} = ${billYearMonth}`,
    stationSelection === null ? null : isOfStations(unmatched, stationSelection),
  ];
  const from =
    stationSelection === null
      ? indexFor(filter)
      : byPlatformStations(
          stationSelection,
          unmatched.by('idx_unmatched_month'),
          unmatched.platformStationId,
        );
  const { ids, nextCursor } = await findIdPage(db, { from, id: unmatched.id }, filters, page);
  const rows = await loadRows(
    db,
    ids,
    sql`SELECT ${pick(unmatched, 'id', 'partnerOrgId', 'platformStationId', 'billYearMonth', 'paymentOrderId')},
               ${pick(unmatched, 'orderBillId', 'outcome', 'amount', 'resultTime', 'bankReason', 'mismatch')},
               ${pick(unmatched, 'eventId', 'reversedEventId', 'receivedFrom', 'createTime', 'status')},
               ${pick(unmatched, 'decidedBy', 'decidedTime', 'decisionReason', 'bookedEventId', 'namedAs')},
               ${pick(unmatched, 'source', 'serialNo', 'fileRow', 'holder', 'repeatOfId', 'wholeAmount', 'accountLastFour')}, ${original.bookedEventId.as('originalEventId')},
               ${pick(itsOrder, 'orderNo')}, ${namesInOrderOf(unmatched.orderBillId, unmatched.billYearMonth)}, ${itsBill.amount.as('billAmount')},
               ${paidFor(itsBill)} ${AS.text('paidAmount')}
          FROM ${unmatched.by('PRIMARY')} LEFT JOIN ${itsOrder} ON ${itsOrder.id} = ${unmatched.paymentOrderId}
          LEFT JOIN ${original} ON ${original.id} = ${unmatched.repeatOfId}
          LEFT JOIN ${itsBill} ON ${itsBill.id} = ${unmatched.orderBillId}
               ${joinByPlatformStation(unmatched.partnerOrgId, unmatched.platformStationId)}
         WHERE ${unmatched.id} IN (${ids})`,
  );
  const unknownIds = rows.flatMap(({ id, namedAs }) => (namedAs === null ? [] : id));
  const holds = Map.groupBy(await listHolds(db, unknownIds), ({ reportId }) => reportId);
  const items = rows.map((row) => ({
    ...row,
    fittingStations: (holds.get(row.id) ?? []).map(({ reportId, ...station }) => station),
    resultTime: instantOrNull(row.resultTime),
    createTime: isoInstant(row.createTime),
    decidedTime: instantOrNull(row.decidedTime),
  }));
  return { items, nextCursor };
}

/**
 * Chooses the most selective index. Nearly all results were booked at once, so the status helps only if it is OPEN or
 * DISMISSED, or if there is no other filter.
 */
function indexFor({ statuses, onlyUnmatched, paymentOrderId }: BankResultFilter): Statement {
  if (statuses?.every((status) => status === 'OPEN' || status === 'DISMISSED'))
    return unmatched.by('idx_unmatched_status');
  if (onlyUnmatched) return unmatched.by('idx_unmatched_waited');
  if (paymentOrderId !== null) return unmatched.by('idx_unmatched_order');
  return statuses === null ? unmatched.by('PRIMARY') : unmatched.by('idx_unmatched_status');
}

/**
 * The SQL condition that a bank result does not belong to the given payment order, but is about a station and month
 * that this order's published version contains.
 */
function isForMonthOf(orderId: string): Statement {
  return sql`NOT (${unmatched.paymentOrderId} <=> ${orderId}) AND (SELECT COUNT(*) FROM ${order}
      STRAIGHT_JOIN ${version.by('uk_order_version')}
         ON ${version.paymentOrderId} = ${order.id} AND ${version.targetDataVersion} = ${order.currentPublishVersion}
      STRAIGHT_JOIN ${ordered.by('uk_order_bill')} ON ${ordered.paymentOrderVersionId} = ${version.id}
      WHERE ${order.id} = ${orderId} AND ${ordered.platformStationId} = ${unmatched.platformStationId}
        AND ${ordered.billYearMonth} = ${unmatched.billYearMonth}) > 0`;
}

function isOfStations(
  row: { readonly partnerOrgId: Statement; readonly platformStationId: Statement },
  stationSelection: string,
): Statement {
  return sql`(${row.partnerOrgId}, ${row.platformStationId}) IN
    (SELECT ${wanted.partnerOrgId}, ${wanted.platformStationId} FROM ${stationsOfSelection(stationSelection)})`;
}

/**
 * The open bank results of these months of our station, through any partner, and the open unknown payments that may
 * belong to the station.
 */
export function listOpenResultsOfStation(db: Db, platformStationId: string, months: readonly string[]) {
  const select = (from: Statement, condition: Statement) =>
    sql`SELECT ${pick(unmatched, 'id', 'billYearMonth', 'paymentOrderId')}, ${pick(itsOrder, 'orderNo')}
          FROM ${from} LEFT JOIN ${itsOrder} ON ${itsOrder.id} = ${unmatched.paymentOrderId}
         WHERE ${condition} AND ${is(unmatched.status, 'OPEN')}`;
  const ofMonths = select(
    unmatched.by('idx_unmatched_month'),
    sql`${unmatched.platformStationId} = ${platformStationId} AND ${unmatched.billYearMonth} IN (${months})`,
  );
  const unknown = select(
    sql`${hold} STRAIGHT_JOIN ${unmatched.by('PRIMARY')} ON ${unmatched.id} = ${hold.reportId}`,
    sql`${hold.platformStationId} = ${platformStationId}`,
  );
  return db.many(sql`${ofMonths} UNION ALL ${unknown} ORDER BY 1`);
}
