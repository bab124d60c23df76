/** Reads and locks given bills of a payment order, and says which of them are locked or excluded (DEC-14, DEC-26). */

import type { Db } from '../../db.ts';
import { BillLock, OrderBill } from '../../entities/payment.ts';
import { PaymentEvent } from '../../entities/payment-result.ts';
import { AS, alias, is, pick, type RowOf, sql } from '../../statement.ts';
import { isLive } from '../locks/bill-locks.ts';
import type { VersionRow } from './payment-orders.ts';
import { LIVE_LOCK_KEY, ofSubmit } from './reservations.ts';

const lock = alias(BillLock, 'l');
const orderBill = alias(OrderBill, 'o');
const paymentEvent = alias(PaymentEvent, 'e');

export type BillOfOrder = RowOf<ReturnType<typeof selectBills>>;

const selectBills = (orderId: string, ids: readonly string[]) => sql`SELECT ${orderBill.id.as('orderBillId')},
                           ${pick(orderBill, 'partnerBillId', 'platformStationId', 'billYearMonth', 'amount')},
                           ${pick(orderBill, 'paymentOrderVersionId')}
  FROM ${orderBill.by('PRIMARY')} WHERE ${orderBill.paymentOrderId} = ${orderId} AND ${orderBill.id} IN (${ids})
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
       FROM ${orderBill.by('PRIMARY')}
       STRAIGHT_JOIN ${lock.by('uk_bill_lock_key')}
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
       FROM ${paymentEvent.by('idx_payment_event_order')}
       JOIN JSON_TABLE(${paymentEvent.answer},
                       '$.unqualifiedOrderBillIds[*]' COLUMNS (id BIGINT UNSIGNED PATH '$')) excluded
      WHERE ${paymentEvent.paymentOrderId} = ${orderId} AND ${is(paymentEvent.kind, 'AUDIT_RESULT')}
        AND excluded.id IN (${ids})`,
  );
  return rows.map((row) => row.orderBillId);
}
