/**
 * Statements on the results of a payment order (DEC-13, DEC-26). There are three kinds of rows:
 * - A payment (`PaymentFact`) of an order bill. It is never changed: a reversal is another row, with a negative amount.
 * - A failed payment (`PaymentFailure`).
 * - An event (`PaymentEvent`): the report of a payment or audit result, with the answer that it got.
 */

import type { Db } from '../../db.ts';
import { hitsUniqueKey } from '../../duplicate-key.ts';
import { IncomeDifference } from '../../entities/difference.ts';
import { BillLock, OrderBill } from '../../entities/payment.ts';
import { PaymentEvent, PaymentFact, PaymentFailure } from '../../entities/payment-result.ts';
import {
  AS,
  alias,
  type Columns,
  insertInto,
  type Picked,
  pick,
  type RowOf,
  type Statement,
  sql,
} from '../../statement.ts';
import { jsonOrNull } from '../../text-in-sql.ts';
import { isLive } from '../locks/bill-locks.ts';
import type { VersionRow } from '../orders/payment-orders.ts';
import { LIVE_LOCK_KEY, ofSubmit } from '../orders/reservations.ts';

const difference = alias(IncomeDifference, 'd');
const paymentEvent = alias(PaymentEvent, 'e');
const payment = alias(PaymentFact, 'f');
const named = alias(PaymentFact, 'named');
const paymentFact = alias(PaymentFact);
const paymentFailure = alias(PaymentFailure);
const lock = alias(BillLock, 'l');
const orderBill = alias(OrderBill, 'o');

export type BillOfOrder = RowOf<ReturnType<typeof selectBills>>;

const selectBills = (orderId: string, ids: readonly string[]) => sql`SELECT ${orderBill.id.as('orderBillId')},
                           ${pick(orderBill, 'partnerBillId', 'platformStationId', 'billYearMonth', 'amount')},
                           ${pick(orderBill, 'paymentOrderVersionId')}
  FROM ${orderBill} FORCE INDEX (PRIMARY) WHERE ${orderBill.paymentOrderId} = ${orderId} AND ${orderBill.id} IN (${ids})
    ORDER BY ${orderBill.id}`;

/** Bills of this order, from any of its versions. */
export async function listBillsOfOrder(
  db: Db,
  orderId: string,
  ids: readonly string[],
): Promise<BillOfOrder[]> {
  return ids.length === 0 ? [] : db.many(selectBills(orderId, ids));
}

/** Locks the order bills, so that results for the same bill are processed one after the other (DEC-13). */
export async function lockBillsOfOrder(
  db: Db,
  orderId: string,
  ids: readonly string[],
): Promise<BillOfOrder[]> {
  return ids.length === 0 ? [] : db.many(sql`${selectBills(orderId, ids)} FOR UPDATE`);
}

/** Returns those of these order bills that have a live lock of this version (DEC-26). */
export async function listLockedOrderBills(
  db: Db,
  version: VersionRow,
  ids: readonly string[],
): Promise<Set<string>> {
  if (ids.length === 0) return new Set();
  // `LIVE_LOCK_KEY` builds the lock's key from the order bill. `ofSubmit` requires that the version's submit owns the
  // lock.
  const rows = await db.many<{ orderBillId: string }>(
    sql`SELECT ${pick(lock, 'orderBillId')}
       FROM ${orderBill} FORCE INDEX (PRIMARY)
       STRAIGHT_JOIN ${lock} FORCE INDEX (uk_bill_lock_key)
         ON ${lock.lockKey} = ${LIVE_LOCK_KEY} AND ${lock.orderBillId} = ${orderBill.id}
        AND ${isLive(lock)} AND ${ofSubmit(version)}
      WHERE ${orderBill.id} IN (${ids}) AND ${orderBill.paymentOrderVersionId} = ${version.id}`,
  );
  return new Set(rows.map((row) => row.orderBillId));
}

/**
 * Returns those of these order bills that the audit has excluded. The stored answer of its event lists them (DEC-14).
 */
export async function listExcludedOrderBills(
  db: Db,
  orderId: string,
  ids: readonly string[],
): Promise<string[]> {
  if (ids.length === 0) return [];
  const rows = await db.many(
    sql`SELECT excluded.id ${AS.text('orderBillId')}
       FROM ${paymentEvent} FORCE INDEX (idx_payment_event_order)
       JOIN JSON_TABLE(${paymentEvent.answer},
                       '$.unqualifiedOrderBillIds[*]' COLUMNS (id BIGINT UNSIGNED PATH '$')) excluded
      WHERE ${paymentEvent.paymentOrderId} = ${orderId} AND ${paymentEvent.kind} = 'AUDIT_RESULT'
        AND excluded.id IN (${ids})`,
  );
  return rows.map((row) => row.orderBillId);
}

export type StoredPayment = Picked<
  typeof paymentFact,
  'eventId' | 'orderBillId' | 'partnerBillId' | 'paymentOrderVersionId' | 'amount' | 'reversedEventId'
>;

/** These payments of the order, and their reversals. A reversal is of the same bill, and is found by it. */
export async function listPaymentsAndReversals(
  db: Db,
  orderId: string,
  eventIds: readonly string[],
): Promise<StoredPayment[]> {
  if (eventIds.length === 0) return [];
  return db.many(
    sql`SELECT DISTINCT ${pick(payment, 'eventId', 'orderBillId', 'partnerBillId', 'paymentOrderVersionId')},
               ${pick(payment, 'amount', 'reversedEventId')}
          FROM ${named} FORCE INDEX (uk_payment_event)
          STRAIGHT_JOIN ${payment} FORCE INDEX (idx_payment_partner_bill)
             ON ${payment.partnerBillId} = ${named.partnerBillId}
            AND ${named.eventId} IN (${payment.eventId}, ${payment.reversedEventId})
         WHERE ${named.eventId} IN (${eventIds}) AND ${named.paymentOrderId} = ${orderId}`,
  );
}

/** Finds the payments through their bills. By the order's index, each step would read all its payments so far. */
export async function sumPaidByOrderBill(
  db: Db,
  orderId: string,
  orderBillIds: readonly string[],
): Promise<Map<string, string>> {
  if (orderBillIds.length === 0) return new Map();
  const rows = await db.many(
    sql`SELECT ${orderBill.id.as('orderBillId')}, SUM(${payment.amount}) ${AS.text('paid')}
       FROM ${orderBill} FORCE INDEX (PRIMARY)
       STRAIGHT_JOIN ${payment} FORCE INDEX (idx_payment_partner_bill)
         ON ${payment.partnerBillId} = ${orderBill.partnerBillId} AND ${payment.orderBillId} = ${orderBill.id}
      WHERE ${payment.paymentOrderId} = ${orderId} AND ${orderBill.id} IN (${orderBillIds})
      GROUP BY ${orderBill.id}`,
  );
  return new Map(rows.map((row) => [row.orderBillId, row.paid]));
}

export async function hasAnyPayment(db: Db, orderId: string): Promise<boolean> {
  return (
    (await db.maybeOne(
      sql`SELECT ${paymentFact.id} FROM ${paymentFact} FORCE INDEX (idx_payment_order)
      WHERE ${paymentFact.paymentOrderId} = ${orderId} LIMIT 1`,
    )) !== null
  );
}

/** A subquery for the amount that was paid for an order bill, CNY, minus reversals. */
export function paidFor(bill: Columns<'id' | 'partnerBillId'>): Statement {
  return sql`COALESCE((SELECT SUM(${payment.amount}) FROM ${payment} FORCE INDEX (idx_payment_partner_bill)
    WHERE ${payment.partnerBillId} = ${bill.partnerBillId} AND ${payment.orderBillId} = ${bill.id}), 0.00)`;
}

export interface NewPayment
  extends Picked<
    typeof paymentFact,
    'eventId' | 'paymentOrderVersionId' | 'orderBillId' | 'partnerBillId' | 'amount' | 'reversedEventId'
  > {
  /** ISO 8601 in UTC; null: now. */
  readonly paidTime: string | null;
  /** Who has taken a payment back, and why. Null for a payment. */
  readonly detail: { readonly actor: string; readonly reason: string | null } | null;
}

export async function insertPayments(
  db: Db,
  orderId: string,
  payments: readonly NewPayment[],
): Promise<void> {
  if (payments.length === 0) return;
  await db.changeExactly(
    payments.length,
    'writing payment facts',
    insertInto(
      PaymentFact,
      payments.map((payment) => ({
        eventId: payment.eventId,
        paymentOrderId: orderId,
        paymentOrderVersionId: payment.paymentOrderVersionId,
        orderBillId: payment.orderBillId,
        partnerBillId: payment.partnerBillId,
        amount: payment.amount,
        reversedEventId: payment.reversedEventId,
        paidTime: payment.paidTime === null ? sql`NOW(3)` : toDatetime(payment.paidTime),
        detail: jsonOrNull(payment.detail),
      })),
    ),
  );
}

/** `2026-06-01T08:00:00.000Z` becomes `2026-06-01 08:00:00.000`. */
export function toDatetime(iso: string): string {
  return iso.replace('T', ' ').replace('Z', '');
}

export interface NewFailure
  extends Picked<
    typeof paymentFailure,
    'eventId' | 'orderBillId' | 'partnerBillId' | 'billYearMonth' | 'reason' | 'returned'
  > {
  /** ISO 8601 in UTC; null: now. */
  readonly failedTime: string | null;
}

export async function insertFailures(
  db: Db,
  orderId: string,
  failures: readonly NewFailure[],
): Promise<void> {
  if (failures.length === 0) return;
  await db.changeExactly(
    failures.length,
    'writing failed payments',
    insertInto(
      PaymentFailure,
      failures.map(
        ({ eventId, orderBillId, partnerBillId, billYearMonth, reason, failedTime, returned }) => ({
          eventId,
          paymentOrderId: orderId,
          orderBillId,
          partnerBillId,
          billYearMonth,
          reason,
          returned,
          failedTime: sql`COALESCE(${failedTime === null ? null : toDatetime(failedTime)}, CURRENT_TIMESTAMP(3))`,
        }),
      ),
    ),
  );
}

export interface EventRow
  extends Picked<typeof paymentEvent, 'eventId' | 'paymentOrderId' | 'contentDigest'> {
  readonly kind: 'AUDIT_RESULT' | 'PAYMENT_RESULT';
  readonly answer: Record<string, unknown>;
}

export async function listEvents(db: Db, ids: readonly string[]): Promise<Map<string, EventRow>> {
  if (ids.length === 0) return new Map();
  const rows = await db.many<EventRow>(
    sql`SELECT ${pick(paymentEvent, 'eventId', 'kind', 'paymentOrderId', 'contentDigest', 'answer')}
       FROM ${paymentEvent} FORCE INDEX (PRIMARY) WHERE ${paymentEvent.eventId} IN (${ids})`,
  );
  return new Map(rows.map((row) => [row.eventId, row]));
}

/** Returns false if one of the events was stored for another order in the meantime. */
export async function insertEventsIfNew(db: Db, events: readonly EventRow[]): Promise<boolean> {
  if (events.length === 0) return true;
  const isDuplicate = await hitsUniqueKey(() =>
    db.change(
      insertInto(
        PaymentEvent,
        events.map((event) => ({
          eventId: event.eventId,
          kind: event.kind,
          paymentOrderId: event.paymentOrderId,
          contentDigest: event.contentDigest,
          answer: JSON.stringify(event.answer),
        })),
      ),
    ),
  );
  return !isDuplicate;
}

/** The difference of a partner's station and month, which must be refreshed after a payment. */
export interface DifferenceOfBill extends Picked<typeof difference, 'stationId' | 'shareMonth'> {
  readonly diffId: string;
}

/** The stations and months are sent as JSON, which `JSON_TABLE` turns into the table `v`. */
export async function listDifferencesOfBills(
  db: Db,
  partnerOrgId: string,
  bills: readonly Pick<BillOfOrder, 'platformStationId' | 'billYearMonth'>[],
): Promise<DifferenceOfBill[]> {
  if (bills.length === 0) return [];
  const json = JSON.stringify(bills.map((bill) => [bill.platformStationId, bill.billYearMonth]));
  return db.many(
    sql`SELECT ${difference.id.as('diffId')}, ${pick(difference, 'stationId', 'shareMonth')}
       FROM JSON_TABLE(${json}, '$[*]' COLUMNS (stationId BIGINT UNSIGNED PATH '$[0]',
              shareMonth CHAR(7) CHARACTER SET utf8mb4 PATH '$[1]')) v
       STRAIGHT_JOIN ${difference} FORCE INDEX (uk_income_difference)
         ON ${difference.partnerOrgId} = ${partnerOrgId} AND ${difference.stationId} = v.stationId
        AND ${difference.shareMonth} = v.shareMonth COLLATE utf8mb4_bin
      ORDER BY ${difference.stationId}, ${difference.id}`,
  );
}
