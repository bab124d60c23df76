/**
 * Gives bill locks to a newly published version of a payment order (PAY-5). Its own new locks change from RESERVED to
 * ACTIVE. Kept bills, which the version published before contains too, are locked already; their locks move to the new
 * version. `dataVersion` and `targetDataVersion` are the number of a version within its order.
 *
 * `LIVE_LOCK_KEY` builds the key of the live lock from an order bill's station and month.
 */

import type { Db } from '../../db.ts';
import { BillLock, OrderBill } from '../../entities/payment.ts';
import { alias, assign, is, outerAlias, pick, picked, type RowOf, sql } from '../../statement.ts';
import type { VersionRow } from '../orders/payment-orders.ts';
import { LIVE_LOCK_KEY, ofSubmit } from '../orders/reservations.ts';
import { isLive } from './bill-locks.ts';

const bills = alias(OrderBill);
const billLock = alias(BillLock, 'l');
const liveLock = outerAlias(BillLock, 'l');
const orderBill = alias(OrderBill, 'o');
/** `page` and `station` name the columns of the two subqueries in `listKeptBills`. */
const page = picked(OrderBill);
const station = picked(OrderBill, 'station');

/** Activates the next RESERVED locks of the submit. The caller has locked the version. @returns how many */
export async function activateReserved(db: Db, version: VersionRow, locksMax: number): Promise<number> {
  const rows = await db.many(
    sql`SELECT ${pick(billLock, 'id')} FROM ${billLock.by('idx_bill_lock_version')}
      WHERE ${billLock.paymentOrderVersionId} = ${version.id} AND ${is(billLock.lockStatus, 'RESERVED')}
        AND ${ofSubmit(version)}
      ORDER BY ${billLock.id} LIMIT ${locksMax}`,
  );
  if (rows.length === 0) return 0;
  await db.changeExactly(
    rows.length,
    'activating bill locks',
    sql`UPDATE ${billLock.by('PRIMARY')}
        SET ${assign(billLock, { lockStatus: 'ACTIVE' })}, ${billLock.updateTime} = NOW(3)
      WHERE ${billLock.id} IN (${rows.map((row) => row.id)}) AND ${is(billLock.lockStatus, 'RESERVED')}`,
  );
  return rows.length;
}

/** A bill that a version took over from the previously published one, with the live lock of its station and month. */
export type KeptBill = RowOf<typeof KEPT_COLUMNS>;

const KEPT_COLUMNS = sql`${orderBill.id.as('orderBillId')}, ${pick(orderBill, 'platformStationId', 'billYearMonth')},
  ${liveLock.id.as('lockId')},
  ${liveLock.paymentOrderId.as('lockOrderId')}, ${liveLock.dataVersion.as('lockDataVersion')}`;

/**
 * The next kept bills by station and month. The subquery finds the stations of the next `billsMax` bills. All kept
 * bills of these stations are returned, so there may be more than `billsMax`.
 */
export async function listKeptBills(
  db: Db,
  versionId: string,
  afterStationId: string,
  billsMax: number,
): Promise<KeptBill[]> {
  return db.many(
    sql`SELECT ${KEPT_COLUMNS}
       FROM (SELECT DISTINCT ${page.platformStationId}
               FROM (SELECT ${pick(bills, 'platformStationId')} FROM ${bills.by('uk_order_bill')}
                      WHERE ${bills.paymentOrderVersionId} = ${versionId}
                        AND ${bills.platformStationId} > ${afterStationId}
                        AND ${bills.kept} = 1
                      ORDER BY ${bills.platformStationId}, ${bills.billYearMonth}
                      LIMIT ${billsMax}) page) station
       STRAIGHT_JOIN ${orderBill.by('uk_order_bill')}
         ON ${orderBill.paymentOrderVersionId} = ${versionId}
         AND ${orderBill.platformStationId} = ${station.platformStationId}
        AND ${orderBill.kept} = 1
       LEFT JOIN ${liveLock.by('uk_bill_lock_key')} ON ${liveLock.lockKey} = ${LIVE_LOCK_KEY}
      ORDER BY ${orderBill.platformStationId}, ${orderBill.billYearMonth}`,
  );
}

/** Moves the locks of kept bills from the earlier published version to this version's submit (LCK-14). */
export async function relabelLocks(
  db: Db,
  version: VersionRow,
  earlier: VersionRow,
  locks: readonly { readonly lockId: string; readonly orderBillId: string }[],
): Promise<void> {
  if (locks.length === 0) return;
  const json = JSON.stringify(locks.map((lock) => [lock.lockId, lock.orderBillId]));
  await db.changeExactly(
    locks.length,
    'relabelling kept bill locks',
    sql`UPDATE JSON_TABLE(${json}, '$[*]' COLUMNS (id BIGINT UNSIGNED PATH '$[0]',
                                          orderBillId BIGINT UNSIGNED PATH '$[1]')) v
       STRAIGHT_JOIN ${billLock.by('PRIMARY')} ON ${billLock.id} = v.id
        SET ${billLock.paymentOrderVersionId} = ${version.id}, ${billLock.orderBillId} = v.orderBillId,
            ${billLock.sessionId} = ${version.sessionId},
            ${billLock.submitAttempt} = ${version.submitAttempt},
            ${billLock.submitToken} = ${version.submitToken}, ${billLock.dataVersion} = ${version.targetDataVersion},
            ${assign(billLock, { lockStatus: 'ACTIVE' })},
            ${billLock.updateTime} = NOW(3)
      WHERE ${isLive(billLock)} AND ${billLock.paymentOrderId} = ${earlier.paymentOrderId}
        AND ${billLock.dataVersion} = ${earlier.targetDataVersion}`,
  );
}

/** Order bills for which the submit still holds live locks. */
export async function listBillsWithLiveLocks(db: Db, version: VersionRow): Promise<string[]> {
  const rows = await db.many<{ orderBillId: string }>(
    sql`SELECT ${pick(billLock, 'orderBillId')} FROM ${billLock.by('idx_bill_lock_submit')}
      WHERE ${ofSubmit(version)} AND ${isLive(billLock)} AND ${billLock.orderBillId} IS NOT NULL
      ORDER BY ${billLock.id}`,
  );
  return rows.map((row) => row.orderBillId);
}
