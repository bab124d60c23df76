/**
 * Finds what may have changed since an earlier inspection, and where it is in the large tables.
 *
 * Each transaction that writes about a station locks its guard (ENG-16), and the guard row says when this last
 * happened. So the guards show which stations may have changed, and all rows of these stations are inspected. Pushed
 * rows are inspected if their push is still being processed, or was completed since then. Bill locks are released, and
 * can lose their submit, without a guard. So they are also inspected if something has happened to their payment order.
 * Other changes, such as rows that were removed, are found at night, when everything is inspected.
 *
 * `readChanges` collects the stations (as ids of their mappings) and the pushes. `listChangedRanges` translates them
 * for one `ScanKey`: a table with the key by which the inspection reads it in parts.
 */

import { NO_PUSH } from '../../domain/ids.ts';
import { TaskStatus } from '../../domain/tasks/task-status.ts';
import type { Db } from '../db.ts';
import { BillSnapshot, IncomeDifference } from '../entities/difference.ts';
import { StationGuard, Task } from '../entities/engine.ts';
import { PartnerAccount, PartnerBill, PlatformAccount, PlatformBill } from '../entities/income.ts';
import { StationMappingTable } from '../entities/partner.ts';
import {
  BillLock,
  PaymentOrderTable,
  PaymentOrderVersionTable,
  SubmitBatchTable,
} from '../entities/payment.ts';
import { OpenPush, PushCompletion } from '../entities/push.ts';
import { alias, pick, type SqlValue, type Statement, sql } from '../statement.ts';
import { kindOf, periodOf } from '../tasks/guards.ts';
import { memberText } from '../text-in-sql.ts';
import type { Changes, PushSpan, Reader } from './found.ts';
import { type KeyRange, type KeySpan, rangesOf, type ScanKey } from './key-ranges.ts';
import {
  BILL_LOCKS,
  DIFFERENCES,
  EARLIER_PAYMENTS_BY_STATION,
  ORDER_BILLS_BY_STATION,
  PAID_BILLS,
  PARTNER_ACCOUNTS,
  PARTNER_BILLS,
  PLACES,
  PLATFORM_ACCOUNTS,
  PLATFORM_BILLS,
  PUSHED_ROWS,
  PUSHES_BY_ROWS,
  SETTLEMENT_ENTRIES_BY_STATION,
  SNAPSHOTS,
  STATION_MAPPINGS,
  TASKS_BY_PUSH,
} from './scan-keys.ts';

const partnerAccount = alias(PartnerAccount, 'a');
const ownAccount = alias(PlatformAccount, 'own_account');
const partnerBill = alias(PartnerBill, 'b');
const ownBill = alias(PlatformBill, 'own_bill');
const completions = alias(PushCompletion);
const difference = alias(IncomeDifference, 'd');
const guard = alias(StationGuard, 'g');
const lock = alias(BillLock, 'l');
const mapping = alias(StationMappingTable, 'm');
const opened = alias(OpenPush);
const snapshot = alias(BillSnapshot, 's');
const task = alias(Task, 't');

/** A transaction may commit this long after it has locked its guards. */
const LONGEST_TRANSACTION = sql`INTERVAL 5 MINUTE`;

const batch = alias(SubmitBatchTable, 'batch');
const order = alias(PaymentOrderTable, 'o');
const version = alias(PaymentOrderVersionTable, 'v');

/**
 * Payment orders with a change of the order itself, of a version or of a submit batch, or with a lock release that has
 * failed or was cancelled.
 */
const ordersChangedSince = (time: Statement) => sql`
    SELECT ${order.id} orderId FROM ${order} WHERE ${order.updateTime} >= ${time}
     UNION
    SELECT ${version.paymentOrderId} FROM ${version} WHERE ${version.updateTime} >= ${time}
     UNION
    SELECT ${version.paymentOrderId} FROM ${batch} JOIN ${version} ON ${version.id} = ${batch.paymentOrderVersionId}
     WHERE ${batch.updateTime} >= ${time}
     UNION
    SELECT ${version.paymentOrderId} FROM ${task} FORCE INDEX (idx_task_push)
      JOIN ${version} ON ${version.id} = CAST(${memberText(task.taskData, 'paymentOrderVersionId')} AS UNSIGNED)
     WHERE ${task.pushId} = ${NO_PUSH} AND ${task.stage} = 'lock-release'
       AND ${task.status} IN (${TaskStatus.FAILED}, ${TaskStatus.CANCELLED})
       AND ${task.updateTime} >= ${time}`;

const JOIN_MAPPINGS = sql`STRAIGHT_JOIN ${mapping} FORCE INDEX (idx_mapping_platform)`;

/** @param since when the previous inspection began, in the format of the database */
export async function readChanges(db: Db, since: string): Promise<Changes> {
  const time = sql`${since} - ${LONGEST_TRANSACTION}`;
  // A guard stores the time of its last lock only roughly, as the number of a five-minute period.
  const period = periodOf(time);
  const stations = await db.many(
    sql`SELECT ${pick(mapping, 'id')} FROM ${guard} FORCE INDEX (idx_guard_period)
       ${JOIN_MAPPINGS} ON ${mapping.platformStationId} = ${guard.platformStationId}
      WHERE ${guard.lastPeriod} >= ${period} AND ${guard.kind} = ${kindOf('PLATFORM_STATION')}
      UNION
     SELECT ${mapping.id} FROM ${guard} FORCE INDEX (idx_guard_period)
       STRAIGHT_JOIN ${mapping} FORCE INDEX (uk_mapping_partner_station)
         ON ${mapping.partnerOrgId} = ${guard.partnerOrgId} AND ${mapping.partnerStationNo} = ${guard.partnerStationNo}
      WHERE ${guard.lastPeriod} >= ${period} AND ${guard.kind} = ${kindOf('PARTNER_STATION')}`,
  );
  const stationsOfOrders = await db.many(
    sql`SELECT DISTINCT ${pick(mapping, 'id')} FROM (${ordersChangedSince(time)}) changed_order
       STRAIGHT_JOIN ${lock} FORCE INDEX (idx_bill_lock_submit)
         ON ${lock.paymentOrderId} = changed_order.orderId
       ${JOIN_MAPPINGS} ON ${mapping.platformStationId} = ${lock.platformStationId}`,
  );
  const pushes = await db.many(
    sql`SELECT ${opened.pushId.as('id')} FROM ${opened} UNION SELECT ${completions.pushId} FROM ${completions}
      WHERE ${completions.completedAt} >= ${time}`,
  );
  const stationIds = stations.map(({ id }) => id);
  return {
    stationIds,
    stationIdsOfLocks: [...new Set([...stationIds, ...stationsOfOrders.map(({ id }) => id)])],
    pushes: mergeIntoSpans(pushes.map(({ id }) => BigInt(id))),
  };
}

/** Pushes whose ids are this close are inspected as one range, with the few pushes between them. */
const GAP_MAX = 10n;

function mergeIntoSpans(pushIds: readonly bigint[]): PushSpan[] {
  const spans: PushSpan[] = [];
  for (const id of [...pushIds].sort((one, other) => (one < other ? -1 : 1))) {
    const last = spans.at(-1);
    if (last !== undefined && id - last.to <= GAP_MAX) spans[spans.length - 1] = { from: last.from, to: id };
    else spans.push({ from: id, to: id });
  }
  return spans;
}

// Order and indexes are forced. With the statistics of a young table, MySQL reads it whole for each group of stations.
const STATIONS = sql`${mapping} FORCE INDEX (PRIMARY)`;
const JOIN_PARTNER_ACCOUNT = sql`STRAIGHT_JOIN ${partnerAccount} FORCE INDEX (uk_partner_account)
  ON ${partnerAccount.partnerOrgId} = ${mapping.partnerOrgId}
  AND ${partnerAccount.partnerStationNo} = ${mapping.partnerStationNo}`;
const JOIN_PLATFORM_ACCOUNT = sql`STRAIGHT_JOIN ${ownAccount} FORCE INDEX (idx_platform_account)
  ON ${ownAccount.partnerOrgId} = ${mapping.partnerOrgId}
 AND ${ownAccount.smallStationId} = ${mapping.platformStationId}`;
const PARTNER_BILL_IDS = sql`SELECT ${partnerBill.id.as('keyValue')} FROM ${STATIONS} ${JOIN_PARTNER_ACCOUNT}
  STRAIGHT_JOIN ${partnerBill} FORCE INDEX (uk_partner_bill) ON ${partnerBill.customerAccountId} = ${partnerAccount.id}`;
const PLATFORM_STATION_IDS = sql`SELECT ${mapping.platformStationId.as('keyValue')} FROM ${STATIONS}`;

/** For each table with data of stations, the statement that finds its rows from `mapping`. */
const KEYS_BY_STATION = new Map<ScanKey, Statement<{ keyValue: SqlValue }>>([
  [STATION_MAPPINGS, sql`SELECT ${mapping.id.as('keyValue')} FROM ${STATIONS}`],
  [
    PARTNER_ACCOUNTS,
    sql`SELECT ${partnerAccount.id.as('keyValue')} FROM ${STATIONS} ${JOIN_PARTNER_ACCOUNT}`,
  ],
  [PARTNER_BILLS, PARTNER_BILL_IDS],
  [PAID_BILLS, PARTNER_BILL_IDS],
  [PLATFORM_ACCOUNTS, sql`SELECT ${ownAccount.id.as('keyValue')} FROM ${STATIONS} ${JOIN_PLATFORM_ACCOUNT}`],
  [
    PLATFORM_BILLS,
    sql`SELECT ${ownBill.id.as('keyValue')} FROM ${STATIONS} ${JOIN_PLATFORM_ACCOUNT}
       STRAIGHT_JOIN ${ownBill} FORCE INDEX (uk_platform_bill) ON ${ownBill.customerAccountId} = ${ownAccount.id}`,
  ],
  [
    DIFFERENCES,
    sql`SELECT ${difference.id.as('keyValue')} FROM ${STATIONS}
       STRAIGHT_JOIN ${difference} FORCE INDEX (uk_income_difference)
         ON ${difference.partnerOrgId} = ${mapping.partnerOrgId}
        AND ${difference.stationId} = ${mapping.platformStationId}`,
  ],
  [
    SNAPSHOTS,
    sql`SELECT ${snapshot.id.as('keyValue')} FROM ${STATIONS}
       STRAIGHT_JOIN ${snapshot} FORCE INDEX (uk_bill_snapshot)
         ON ${snapshot.partnerOrgId} = ${mapping.partnerOrgId}
        AND ${snapshot.platformStationId} = ${mapping.platformStationId}`,
  ],
  [
    BILL_LOCKS,
    sql`SELECT ${lock.id.as('keyValue')} FROM ${STATIONS}
       STRAIGHT_JOIN ${lock} FORCE INDEX (idx_bill_lock_station)
         ON ${lock.platformStationId} = ${mapping.platformStationId}`,
  ],
  [ORDER_BILLS_BY_STATION, PLATFORM_STATION_IDS],
  [EARLIER_PAYMENTS_BY_STATION, PLATFORM_STATION_IDS],
  [SETTLEMENT_ENTRIES_BY_STATION, PLATFORM_STATION_IDS],
]);
const KEYED_BY_PUSH: readonly ScanKey[] = [PUSHED_ROWS, PLACES, PUSHES_BY_ROWS, TASKS_BY_PUSH];

/**
 * For fewer than 200 values, MySQL asks the index how many rows each has (`eq_range_index_dive_limit`). For more, it
 * trusts the table's statistics unless the key is unique, and may read a young table whole.
 */
const KEYS_AT_ONCE = 190;

/** The ranges of this key that may have changed. Tables that are not listed above are small and read completely. */
export async function* listChangedRanges(reader: Reader, key: ScanKey): AsyncGenerator<KeyRange> {
  const { stationIds, stationIdsOfLocks, pushes } = reader.changes!;
  const ids = key === BILL_LOCKS ? stationIdsOfLocks : stationIds;
  const selectKeys = KEYS_BY_STATION.get(key);
  if (selectKeys !== undefined) {
    for (let from = 0; from < ids.length; from += KEYS_AT_ONCE) {
      const rows = await reader.many(
        sql`${selectKeys} WHERE ${mapping.id} IN (${ids.slice(from, from + KEYS_AT_ONCE)})`,
      );
      const keys = [...new Set(rows.flatMap(({ keyValue }) => keyValue ?? []))];
      const atOnce = key === PAID_BILLS ? KEYS_AT_ONCE : keys.length;
      for (let at = 0; at < keys.length; at += atOnce) yield { keys: keys.slice(at, at + atOnce) };
    }
  } else if (KEYED_BY_PUSH.includes(key)) {
    // Tasks that belong to no push have the push id 0.
    const spans = key === TASKS_BY_PUSH ? [{ from: 0n, to: 0n }, ...pushes] : pushes;
    for (const span of spans) yield* rangesOf(reader, key, keysOfPushes(key, span));
  } else yield* rangesOf(reader, key);
}

/** The highest value of an INT UNSIGNED column. */
const ROW_NO_MAX = 4_294_967_295;

/** All keys of these pushes. A key is a push id, or a push id and a row number. */
function keysOfPushes({ columns }: ScanKey, { from, to }: PushSpan): KeySpan {
  // The lower limit is exclusive, so it is the last possible key of the push before.
  const after = String(from - 1n);
  return columns.length === 1
    ? { after: [after], upTo: [String(to)] }
    : { after: [after, ROW_NO_MAX], upTo: [String(to), ROW_NO_MAX] };
}
