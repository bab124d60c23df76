import type { Db } from '../../db.ts';
import { BillLock } from '../../entities/payment.ts';
import { PaymentListLine } from '../../entities/payment-list.ts';
import { alias, pick, sql } from '../../statement.ts';
import { isLive } from '../locks/bill-locks.ts';

const lock = alias(BillLock, 'live_lock');
const line = alias(PaymentListLine, 'its_line');

/** @returns by station: the months that are on a payment list, and have no result yet */
export async function listMonthsOnLists(
  db: Db,
  stationIds: readonly string[],
): Promise<Map<string, string[]>> {
  if (stationIds.length === 0) return new Map();
  const rows = await db.many(
    sql`SELECT ${pick(lock, 'platformStationId', 'billYearMonth')} FROM ${lock.by('idx_bill_lock_station')}
          STRAIGHT_JOIN ${line.by('PRIMARY')} ON ${line.orderBillId} = ${lock.orderBillId}
         WHERE ${lock.platformStationId} IN (${stationIds}) AND ${isLive(lock)}`,
  );
  const byStation = Map.groupBy(rows, ({ platformStationId }) => platformStationId!);
  return new Map([...byStation].map(([id, own]) => [id, own.map(({ billYearMonth }) => billYearMonth)]));
}
