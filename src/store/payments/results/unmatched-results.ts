/**
 * Keeps and decides payment results that did not fit the books (RES-1, RES-4). Every write needs the row of the result's
 * payment order locked, and the guard of its platform station.
 */
import type { ReportedResult } from '../../../domain/payments/results/result-history.ts';
import type { Mismatch } from '../../../domain/payments/results/unmatched-result.ts';
import type { Db } from '../../db.ts';
import { BillLock, PaymentOrderTable } from '../../entities/payment.ts';
import { UnmatchedResult } from '../../entities/unmatched-result.ts';
import { instantOrNull, isoInstant } from '../../instant.ts';
import { AS, alias, insertInto, joined, pick, type Statement, sql } from '../../statement.ts';
import { toDatetime } from '../../text-in-sql.ts';
import { isLive } from '../locks/bill-locks.ts';
import type { BillOfOrder } from '../orders/order-bills.ts';

const lock = alias(BillLock, 'l');
const order = alias(PaymentOrderTable, 'o');
const unmatched = alias(UnmatchedResult, 'u');

export type StoredResult = Awaited<ReturnType<typeof read>>[number];

async function read(db: Db, index: Statement, condition: Statement) {
  const rows = await db.many(
    sql`SELECT ${pick(unmatched, 'id', 'paymentOrderId', 'orderBillId', 'platformStationId', 'billYearMonth')},
               ${pick(unmatched, 'outcome', 'amount', 'resultTime', 'bankReason', 'status', 'createTime')},
               ${pick(unmatched, 'eventId', 'contentDigest', 'reversedEventId', 'namedAs')}
          FROM ${unmatched} FORCE INDEX (${index}) WHERE ${condition} ORDER BY ${unmatched.id}`,
  );
  return rows.map(({ resultTime, createTime, ...row }) => ({
    ...row,
    time: instantOrNull(resultTime),
    createTime: isoInstant(createTime),
  }));
}

export async function listKeptResults(db: Db, ids: readonly string[]): Promise<StoredResult[]> {
  return ids.length === 0 ? [] : read(db, sql`PRIMARY`, sql`${unmatched.id} IN (${ids})`);
}

export function listKeptOfBills(db: Db, orderBillIds: readonly string[]): Promise<StoredResult[]> {
  return read(db, sql`idx_unmatched_order_bill`, sql`${unmatched.orderBillId} IN (${orderBillIds})`);
}

/** The order's results that have one of these event ids, or that reverse one of these events. */
export async function listKeptOfEvents(
  db: Db,
  orderId: string,
  role: 'eventId' | 'reversedEventId',
  eventIds: readonly string[],
): Promise<StoredResult[]> {
  if (eventIds.length === 0) return [];
  return read(
    db,
    role === 'eventId' ? sql`idx_unmatched_event` : sql`idx_unmatched_reversed`,
    sql`${unmatched[role]} IN (${eventIds}) AND ${unmatched.paymentOrderId} = ${orderId}`,
  );
}

/** The order's payments of unknown bills that have one of these names. */
export async function listKeptOfNames(
  db: Db,
  orderId: string,
  names: readonly string[],
): Promise<StoredResult[]> {
  if (names.length === 0) return [];
  return read(
    db,
    sql`idx_unmatched_named`,
    sql`${unmatched.namedAs} IN (${names}) AND ${unmatched.paymentOrderId} = ${orderId}`,
  );
}

export interface NewUnmatchedResult extends ReportedResult {
  /** Only for a payment of an unknown bill. */
  readonly namedAs?: string | null;
  readonly partnerReason?: string | undefined;
  readonly bill: BillOfOrder | null;
  readonly eventId: string | null;
  readonly contentDigest: string | null;
  readonly mismatch: Mismatch;
}

export async function insertUnmatchedResults(
  db: Db,
  { id: paymentOrderId, partnerOrgId }: { readonly id: string; readonly partnerOrgId: string },
  receivedFrom: string,
  results: readonly NewUnmatchedResult[],
): Promise<void> {
  if (results.length === 0) return;
  const rows = results.map(({ bill, time, ...result }) => ({
    partnerOrgId,
    paymentOrderId,
    orderBillId: bill?.orderBillId ?? null,
    platformStationId: bill?.platformStationId ?? null,
    billYearMonth: bill?.billYearMonth ?? null,
    namedAs: result.namedAs ?? null,
    outcome: result.outcome,
    amount: result.amount,
    resultTime: time === null ? null : toDatetime(time),
    bankReason: result.bankReason,
    partnerReason: result.partnerReason ?? null,
    eventId: result.eventId,
    contentDigest: result.contentDigest,
    reversedEventId: result.reversedEventId,
    mismatch: result.mismatch,
    receivedFrom,
  }));
  await db.changeExactly(rows.length, 'keeping unmatched results', insertInto(UnmatchedResult, rows));
}

/** For a waiting return that is sent again, with a reason for the partner. */
export async function savePartnerReason(db: Db, id: string, partnerReason: string): Promise<void> {
  await db.change(
    sql`UPDATE ${unmatched} SET ${unmatched.partnerReason} = ${partnerReason}
         WHERE ${unmatched.id} = ${id} AND ${unmatched.status} = 'OPEN'`,
  );
}

/** For a reversal that came before its payment. */
export async function attachBill(db: Db, id: string, bill: BillOfOrder, amount: string): Promise<void> {
  await db.changeExactly(
    1,
    'naming the bill of an unmatched reversal',
    sql`UPDATE ${unmatched}
           SET ${unmatched.orderBillId} = ${bill.orderBillId}, ${unmatched.amount} = ${amount},
               ${unmatched.platformStationId} = ${bill.platformStationId},
               ${unmatched.billYearMonth} = ${bill.billYearMonth}
         WHERE ${unmatched.id} = ${id} AND ${unmatched.orderBillId} IS NULL`,
  );
}

/** @param results `bookedEventId` is null for a result that is dismissed */
export async function decideIfOpen(
  db: Db,
  results: readonly { readonly id: string; readonly bookedEventId: string | null }[],
  { actor, reason }: { readonly actor: string; readonly reason: string | null },
): Promise<void> {
  if (results.length === 0) return;
  const cases = results.map(({ id, bookedEventId }) => sql`WHEN ${id} THEN ${bookedEventId}`);
  // MySQL assigns from left to right, so the status sees the new event.
  await db.changeExactly(
    results.length,
    'deciding unmatched results',
    sql`UPDATE ${unmatched} FORCE INDEX (PRIMARY)
           SET ${unmatched.bookedEventId} = CASE ${unmatched.id} ${joined(cases, ' ')} END,
               ${unmatched.status} = IF(${unmatched.bookedEventId} IS NULL, 'DISMISSED', 'BOOKED'),
               ${unmatched.decidedBy} = ${actor}, ${unmatched.decidedTime} = NOW(3),
               ${unmatched.decisionReason} = ${reason}
         WHERE ${unmatched.id} IN (${results.map(({ id }) => id)}) AND ${unmatched.status} = 'OPEN'`,
  );
}

/** The live locks on the months of these results, by the id of the result. */
export async function readHolders(db: Db, ids: readonly string[]) {
  const rows = await db.many(
    sql`SELECT ${pick(unmatched, 'id')}, ${pick(lock, 'orderBillId')}, ${pick(order, 'orderNo')}
          FROM ${unmatched} FORCE INDEX (PRIMARY)
          STRAIGHT_JOIN ${lock} FORCE INDEX (idx_bill_lock_station)
            ON ${lock.platformStationId} = ${unmatched.platformStationId}
           AND ${lock.billYearMonth} = ${unmatched.billYearMonth} AND ${isLive(lock)}
          STRAIGHT_JOIN ${order} ON ${order.id} = ${lock.paymentOrderId}
         WHERE ${unmatched.id} IN (${ids})`,
  );
  return new Map(rows.map((row) => [row.id, row]));
}

/** All open results, of any month. `amount` adds up payments and returns alike. */
export async function sumOpenResults(db: Db): Promise<{ results: number; amount: string }> {
  const { results, amount } = await db.one(
    sql`SELECT COUNT(*) ${AS.text('results')}, COALESCE(SUM(${unmatched.amount}), 0.00) ${AS.text('amount')}
          FROM ${unmatched} FORCE INDEX (idx_unmatched_status) WHERE ${unmatched.status} = 'OPEN'`,
  );
  return { results: Number(results), amount };
}
