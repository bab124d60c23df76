/**
 * Reads bill locks (DEC-4). A bill lock reserves one month of a station for a payment order. It is live while it is
 * RESERVED (during the submit) or ACTIVE (after publishing), and ends as RELEASED.
 */

import { LIVE_LOCK_STATUSES } from '../../../domain/payments/locks/lock-status.ts';
import type { Db } from '../../db.ts';
import { BillLock, PaymentOrderTable } from '../../entities/payment.ts';
import { AS, alias, type Columns, is, type Statement, sql } from '../../statement.ts';

const locks = alias(BillLock, 'live');
const order = alias(PaymentOrderTable, 'holding_order');

/** The SQL condition that a lock holds its month. */
export function isLive(lock: Columns<'lockStatus'>): Statement {
  return is(lock.lockStatus, LIVE_LOCK_STATUSES);
}

/** A subquery for the number of the order that has locked this month, for any partner. Null if none has. */
export function lockingOrderNo({ station, month }: Record<'station' | 'month', Statement>): Statement {
  return sql`(SELECT MIN(COALESCE(${order.orderNo}, ${locks.paymentOrderId}))
     FROM ${locks.by('idx_bill_lock_station')} LEFT JOIN ${order} ON ${order.id} = ${locks.paymentOrderId}
    WHERE ${locks.platformStationId} = ${station} AND ${locks.billYearMonth} = ${month} AND ${isLive(locks)})`;
}

export interface StationMonth {
  readonly platformStationId: string;
  readonly month: string;
}

export interface StationMonthLock extends StationMonth {
  readonly locked: boolean;
}

/**
 * Tells for each station and month whether a live lock (RESERVED or ACTIVE) holds it. The answer has a row for each of
 * them, so that a missing row is never taken for "free" (ING-4).
 */
export async function listLocksOf(
  db: Db,
  stationMonths: readonly StationMonth[],
): Promise<StationMonthLock[]> {
  if (stationMonths.length === 0) return [];
  const json = JSON.stringify(stationMonths.map((one) => [one.platformStationId, one.month]));
  const rows = await db.many(
    sql`SELECT asked.platformStationId ${AS.text('platformStationId')}, asked.billYearMonth ${AS.text('month')},
            EXISTS (SELECT 1 FROM ${locks.by('idx_bill_lock_station')}
                     WHERE ${locks.platformStationId} = asked.platformStationId
                       AND ${locks.billYearMonth} = asked.billYearMonth
                       AND ${isLive(locks)}) ${AS.number('locked')}
       FROM JSON_TABLE(${json}, '$[*]' COLUMNS (
              platformStationId BIGINT UNSIGNED PATH '$[0]',
              billYearMonth CHAR(7) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin PATH '$[1]')) asked`,
  );
  return rows.map((row) => ({ ...row, locked: Number(row.locked) === 1 }));
}
