/** Lists of unmatched results for people (RES-3). */

import type { UnmatchedStatus } from '../../../domain/payments/results/unmatched-result.ts';
import type { Db } from '../../db.ts';
import { OrderBill, PaymentOrderTable, PaymentOrderVersionTable } from '../../entities/payment.ts';
import { UnmatchedResult } from '../../entities/unmatched-result.ts';
import { instantOrNull, isoInstant } from '../../instant.ts';
import { wanted } from '../../ledger/bill-page.ts';
import { findIdPage, type IdPageRequest } from '../../lists/id-page.ts';
import { loadRows } from '../../lists/load-rows.ts';
import { namesInOrderOf } from '../../lists/month-names.ts';
import { joinByPlatformStation } from '../../lists/names.ts';
import { stationsOfSelection } from '../../lists/of-stations.ts';
import { AS, alias, outerAlias, pick, type Statement, sql } from '../../statement.ts';
import { paidFor } from './payment-facts.ts';

const itsBill = outerAlias(OrderBill, 'its_bill');
const order = alias(PaymentOrderTable, 'o');
const version = alias(PaymentOrderVersionTable, 'v');
const held = alias(OrderBill, 'held');
const unmatched = alias(UnmatchedResult, 'u');

/** Null: any. */
export interface UnmatchedFilter {
  readonly status: UnmatchedStatus | null;
  readonly partnerOrgId: string | null;
  readonly paymentOrderId: string | null;
  readonly inMonthsOfOrder: string | null;
  readonly billYearMonth: string | null;
  readonly stationSelection: string | null;
}

/** Newest first. */
export async function listUnmatchedResults(db: Db, filter: UnmatchedFilter, page: IdPageRequest) {
  const { status, partnerOrgId, paymentOrderId, inMonthsOfOrder, billYearMonth, stationSelection } = filter;
  const filters = [
    status === null ? null : sql`${unmatched.status} = ${status}`,
    partnerOrgId === null ? null : sql`${unmatched.partnerOrgId} = ${partnerOrgId}`,
    paymentOrderId === null ? null : sql`${unmatched.paymentOrderId} = ${paymentOrderId}`,
    inMonthsOfOrder === null ? null : isForMonthOf(inMonthsOfOrder),
    billYearMonth === null ? null : sql`${unmatched.billYearMonth} = ${billYearMonth}`,
    stationSelection === null ? null : isOfStations(unmatched, stationSelection),
  ];
  const otherIndex = paymentOrderId === null ? sql`PRIMARY` : sql`idx_unmatched_order`;
  const from = sql`${unmatched} FORCE INDEX (${status === null ? otherIndex : sql`idx_unmatched_status`})`;
  const { ids, nextCursor } = await findIdPage(db, { from, id: unmatched.id }, filters, page);
  const rows = await loadRows(
    db,
    ids,
    sql`SELECT ${pick(unmatched, 'id', 'partnerOrgId', 'platformStationId', 'billYearMonth', 'paymentOrderId')},
               ${pick(unmatched, 'orderBillId', 'outcome', 'amount', 'resultTime', 'bankReason', 'mismatch')},
               ${pick(unmatched, 'eventId', 'reversedEventId', 'receivedFrom', 'createTime', 'status')},
               ${pick(unmatched, 'decidedBy', 'decidedTime', 'decisionReason', 'bookedEventId', 'namedAs')},
               ${pick(order, 'orderNo')}, ${namesInOrderOf(unmatched.orderBillId, unmatched.billYearMonth)}, ${itsBill.amount.as('billAmount')},
               ${paidFor(itsBill)} ${AS.text('paidAmount')}
          FROM ${unmatched} FORCE INDEX (PRIMARY) STRAIGHT_JOIN ${order} ON ${order.id} = ${unmatched.paymentOrderId}
          LEFT JOIN ${itsBill} ON ${itsBill.id} = ${unmatched.orderBillId}
               ${joinByPlatformStation(unmatched.partnerOrgId, unmatched.platformStationId)}
         WHERE ${unmatched.id} IN (${ids})`,
  );
  const items = rows.map((row) => ({
    ...row,
    resultTime: instantOrNull(row.resultTime),
    createTime: isoInstant(row.createTime),
    decidedTime: instantOrNull(row.decidedTime),
  }));
  return { items, nextCursor };
}

/** The result was reported for another order, and this order's published version has the same station and month. */
function isForMonthOf(orderId: string): Statement {
  return sql`${unmatched.paymentOrderId} <> ${orderId} AND (SELECT COUNT(*) FROM ${order}
      STRAIGHT_JOIN ${version} FORCE INDEX (uk_order_version)
         ON ${version.paymentOrderId} = ${order.id} AND ${version.targetDataVersion} = ${order.currentPublishVersion}
      STRAIGHT_JOIN ${held} FORCE INDEX (uk_order_bill) ON ${held.paymentOrderVersionId} = ${version.id}
      WHERE ${order.id} = ${orderId} AND ${held.platformStationId} = ${unmatched.platformStationId}
        AND ${held.billYearMonth} = ${unmatched.billYearMonth}) > 0`;
}

export function isOfStations(
  row: { readonly partnerOrgId: Statement; readonly platformStationId: Statement },
  stationSelection: string,
): Statement {
  return sql`(${row.partnerOrgId}, ${row.platformStationId}) IN
    (SELECT ${wanted.partnerOrgId}, ${wanted.platformStationId} FROM ${stationsOfSelection(stationSelection)})`;
}

/** The open results of these months of a platform station, of any partner. */
export function listOpenResultsOfStation(db: Db, platformStationId: string, months: readonly string[]) {
  return db.many(
    sql`SELECT ${pick(unmatched, 'id', 'billYearMonth', 'paymentOrderId')}, ${pick(order, 'orderNo')}
          FROM ${unmatched} FORCE INDEX (idx_unmatched_month)
          STRAIGHT_JOIN ${order} ON ${order.id} = ${unmatched.paymentOrderId}
         WHERE ${unmatched.platformStationId} = ${platformStationId} AND ${unmatched.billYearMonth} IN (${months})
           AND ${unmatched.status} = 'OPEN' ORDER BY ${unmatched.id}`,
  );
}
