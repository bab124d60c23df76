/**
 * Finds what may have changed since an earlier inspection, and where it is in the large tables.
 *
 * Each transaction that writes about a station locks its guard (ENG-16). The guard row says when this last happened,
 * and from which bill month on, and these months of the station are inspected (INV-2). Pushed rows are inspected if
 * their push is still being processed, or was completed since then. Bill locks are released, and can lose their submit,
 * without a guard. So they are also inspected if something has happened to their payment order. Other changes, such as
 * rows that were removed, are found by the round (INV-3).
 *
 * `readChanges` collects the stations (as ids of their mappings) and the pushes. `listChangedRanges` translates them
 * for one `ScanKey`: a table with the key by which the inspection reads it in parts.
 */

import { NO_PUSH } from '../../domain/ids.ts';
import { inSteps } from '../../domain/in-steps.ts';
import { earlierMonth } from '../../domain/month.ts';
import { TaskStatus } from '../../domain/tasks/task-status.ts';
import type { Db } from '../db.ts';
import { BillSnapshot, IncomeDifference, ProjectIncomeDifference } from '../entities/difference.ts';
import { StationGuard, Task } from '../entities/engine.ts';
import { PartnerAccount, PartnerBill, PlatformAccount, PlatformBill } from '../entities/income.ts';
import { PartnerTable, StationMappingTable } from '../entities/partner.ts';
import {
  BillLock,
  PaymentOrderTable,
  PaymentOrderVersionTable,
  SubmitBatchTable,
} from '../entities/payment.ts';
import { OpenPush, PushCompletion, PushMonth } from '../entities/push.ts';
import { UnmatchedResult } from '../entities/unmatched-result.ts';
import { AS, alias, type Column, joined, pick, type SqlValue, type Statement, sql } from '../statement.ts';
import { ALL_MONTHS, kindOf, NO_MONTH, periodOf } from '../tasks/guards.ts';
import { isUnfinished } from '../tasks/task-conditions.ts';
import { memberText } from '../text-in-sql.ts';
import type { Changes, PushSpan, Reader } from './found.ts';
import { type KeyRange, type KeySpan, rangesOf, type ScanKey } from './key-ranges.ts';
import {
  BILL_LOCKS,
  DIFFERENCES,
  EARLIER_PAYMENTS_BY_STATION,
  ORDER_BILLS_BY_STATION,
  ORDER_VERSIONS,
  PAID_BILLS,
  PARTNER_ACCOUNTS,
  PARTNER_BILLS,
  PLACES,
  PLATFORM_ACCOUNTS,
  PLATFORM_BILLS,
  PROJECT_COMPANIES,
  PUSHED_ROWS,
  PUSHES_BY_ROWS,
  SETTLEMENT_ENTRIES_BY_STATION,
  SNAPSHOTS,
  STATION_MAPPINGS,
  TASKS_BY_PUSH,
  UNMATCHED_RESULTS,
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
const partner = alias(PartnerTable);
const pushMonth = alias(PushMonth, 'pm');
const report = alias(UnmatchedResult, 'u');
const summary = alias(ProjectIncomeDifference);
const snapshot = alias(BillSnapshot, 's');
const task = alias(Task, 't');

/** A transaction may commit this long after it has locked its guards. */
const LONGEST_TRANSACTION = sql`INTERVAL 5 MINUTE`;

const batch = alias(SubmitBatchTable, 'batch');
const order = alias(PaymentOrderTable, 'o');
const version = alias(PaymentOrderVersionTable, 'v');

/**
 * Payment orders with a change of the order itself, of a version or of a submit batch, or with a task that has
 * failed or was cancelled.
 */
const ordersChangedSince = (time: Statement) => sql`
    SELECT ${order.id} orderId FROM ${order} FORCE INDEX (idx_payment_order_time) WHERE ${order.updateTime} >= ${time}
     UNION
    SELECT ${version.paymentOrderId} FROM ${version} FORCE INDEX (idx_order_version_time)
     WHERE ${version.updateTime} >= ${time}
     UNION
    SELECT ${version.paymentOrderId} FROM ${batch} FORCE INDEX (idx_submit_batch_time)
      STRAIGHT_JOIN ${version} FORCE INDEX (PRIMARY) ON ${version.id} = ${batch.paymentOrderVersionId}
     WHERE ${batch.updateTime} >= ${time}
     UNION
    SELECT ${version.paymentOrderId} FROM ${task} FORCE INDEX (idx_task_push)
      STRAIGHT_JOIN ${version} ON ${version.id} = CAST(${memberText(task.taskData, 'paymentOrderVersionId')} AS UNSIGNED)
     WHERE ${task.pushId} = ${NO_PUSH} AND ${task.stage} IN ('lock-release', 'payment-submit')
       AND ${task.status} IN (${TaskStatus.FAILED}, ${TaskStatus.CANCELLED})
       AND ${task.updateTime} >= ${time}`;

const JOIN_MAPPINGS = sql`STRAIGHT_JOIN ${mapping} FORCE INDEX (idx_mapping_platform)`;

/** A guard stores the time of its last lock only roughly, as the number of a five-minute period. */
const isLockedSince = (time: Statement) => sql`${guard.lastPeriod} >= ${periodOf(time)}`;
const monthChangedSince = (time: Statement) =>
  sql`IF(${guard.earlierPeriod} >= ${periodOf(time)}, ${ALL_MONTHS}, ${guard.fromMonth})`;

const pushesChangedSince = (time: Statement) => sql`SELECT ${opened.pushId.as('id')} FROM ${opened}
  UNION SELECT ${completions.pushId} FROM ${completions} FORCE INDEX (idx_completion_time)
  WHERE ${completions.completedAt} >= ${time}`;

/** @param since when the previous inspection began, in the format of the database */
export async function readChanges(db: Db, since: string): Promise<Changes> {
  const time = sql`${since} - ${LONGEST_TRANSACTION}`;
  const stations = await db.many(
    sql`SELECT ${pick(mapping, 'id')}, ${monthChangedSince(time)} ${AS.text('fromMonth')}
       FROM ${guard} FORCE INDEX (idx_guard_period)
       ${JOIN_MAPPINGS} ON ${mapping.platformStationId} = ${guard.platformStationId}
      WHERE ${isLockedSince(time)} AND ${guard.kind} = ${kindOf('PLATFORM_STATION')}
      UNION
     SELECT ${mapping.id}, ${monthChangedSince(time)} FROM ${guard} FORCE INDEX (idx_guard_period)
       STRAIGHT_JOIN ${mapping} FORCE INDEX (uk_mapping_partner_station)
         ON ${mapping.partnerOrgId} = ${guard.partnerOrgId} AND ${mapping.partnerStationNo} = ${guard.partnerStationNo}
      WHERE ${isLockedSince(time)} AND ${guard.kind} = ${kindOf('PARTNER_STATION')}`,
  );
  const stationsOfOrders = await db.many(
    sql`SELECT ${pick(mapping, 'id')}, MIN(${lock.billYearMonth}) ${AS.text('fromMonth')}
       FROM (${ordersChangedSince(time)}) changed_order
       STRAIGHT_JOIN ${lock} FORCE INDEX (idx_bill_lock_submit)
         ON ${lock.paymentOrderId} = changed_order.orderId
       ${JOIN_MAPPINGS} ON ${mapping.platformStationId} = ${lock.platformStationId}
      GROUP BY ${mapping.id}`,
  );
  const versions = await db.many(
    sql`SELECT ${pick(version, 'id')} FROM (${ordersChangedSince(time)}) changed_order
       STRAIGHT_JOIN ${version} FORCE INDEX (uk_order_version) ON ${version.paymentOrderId} = changed_order.orderId`,
  );
  const pushes = await db.many(pushesChangedSince(time));
  const fromMonths = oldestMonthsOf(stations);
  const fromMonthsOfLocks = oldestMonthsOf([...stations, ...stationsOfOrders]);
  return {
    stationIds: [...fromMonths.keys()],
    stationIdsOfLocks: [...fromMonthsOfLocks.keys()],
    fromMonths,
    fromMonthsOfLocks,
    fromMonth: [...fromMonths.values()].reduce(earlierMonth, NO_MONTH),
    versionIds: versions.map(({ id }) => id),
    pushes: mergeIntoSpans(pushes.map(({ id }) => BigInt(id))),
  };
}

function oldestMonthsOf(stations: readonly { readonly id: string; readonly fromMonth: string }[]) {
  const months = new Map<string, string>();
  for (const { id, fromMonth } of stations)
    months.set(id, earlierMonth(fromMonth, months.get(id) ?? NO_MONTH));
  return months;
}

const timeAgo = (ms: number) =>
  sql`NOW(3) - INTERVAL ${Math.ceil(ms / 1_000)} SECOND - ${LONGEST_TRANSACTION}`;

/** The oldest bill month that was written or pushed in this time. A change of a partner concerns all months. */
export async function findOldestChangedMonth(db: Db, withinMs: number): Promise<string> {
  const time = timeAgo(withinMs);
  const rows = await db.many(
    sql`SELECT MIN(${monthChangedSince(time)}) ${AS.textOrNull('month')} FROM ${guard} FORCE INDEX (idx_guard_period)
         WHERE ${isLockedSince(time)}
         UNION
        SELECT MIN(${pushMonth.billYearMonth}) FROM (${pushesChangedSince(time)}) changed_push
          STRAIGHT_JOIN ${pushMonth} FORCE INDEX (PRIMARY) ON ${pushMonth.pushId} = changed_push.id
         UNION
        SELECT ${ALL_MONTHS} FROM ${partner} WHERE ${partner.updateTime} >= ${time}`,
  );
  return rows.flatMap(({ month }) => month ?? []).reduce(earlierMonth, NO_MONTH);
}

const LEDGER_STAGES = ['income-diff', 'account-shard', 'account-full', 'bill-snapshot'];

/** Whether work on the ledger has failed or was cancelled in this time. That can leave rows wrong, and locks no guard. */
export async function hasWorkEndedUndone(db: Db, withinMs: number): Promise<boolean> {
  const time = timeAgo(withinMs);
  const pushIds = [NO_PUSH, ...(await db.many(pushesChangedSince(time))).map(({ id }) => id)];
  for (const ids of chunksOf(pushIds)) {
    const found = await db.maybeOne(
      sql`SELECT ${task.id} FROM ${task} FORCE INDEX (idx_task_push)
           WHERE ${task.pushId} IN (${ids}) AND ${task.stage} IN (${LEDGER_STAGES})
             AND ${task.status} IN (${TaskStatus.FAILED}, ${TaskStatus.CANCELLED}) AND ${task.updateTime} >= ${time}
           LIMIT 1`,
    );
    if (found !== null) return true;
  }
  return false;
}

/** Whether a full refresh was unfinished at any moment since then. Several rules leave out its partner meanwhile. */
export async function hadFullRefresh(db: Db, since: string): Promise<boolean> {
  const found = await db.maybeOne(
    sql`SELECT ${task.id} FROM ${task} FORCE INDEX (idx_task_push)
         WHERE ${task.pushId} = ${NO_PUSH} AND ${task.stage} = 'account-full'
           AND (${isUnfinished(task)} OR ${task.updateTime} >= ${since} - ${LONGEST_TRANSACTION}) LIMIT 1`,
  );
  return found !== null;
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

/** How the keys of a table are found from `mapping`. */
interface KeysOfStations {
  /** Selects the keys, or with `months` the stations or accounts that their rows belong to. */
  readonly select: Statement<{ keyValue: SqlValue }>;
  /**
   * Selects the keys of these owners. This is a second statement because in a join, MySQL would pass over all months of
   * each owner.
   */
  readonly months?: (owners: readonly SqlValue[], fromMonth: string) => Statement<{ keyValue: SqlValue }>;
}

const PARTNER_ACCOUNT_IDS = sql`SELECT ${partnerAccount.id.as('keyValue')} FROM ${STATIONS} ${JOIN_PARTNER_ACCOUNT}`;
const OWN_ACCOUNT_IDS = sql`SELECT ${ownAccount.id.as('keyValue')} FROM ${STATIONS} ${JOIN_PLATFORM_ACCOUNT}`;
const STATION_IDS = sql`SELECT ${mapping.platformStationId.as('keyValue')} FROM ${STATIONS}`;
const STATION_IDS_WITH_PARTNER = sql`SELECT ${mapping.partnerOrgId}, ${mapping.platformStationId.as('keyValue')}
  FROM ${STATIONS}`;

/** @param index begins with the `owner` columns, which `select` returns in this order, and the month */
function byMonth(
  select: KeysOfStations['select'],
  table: Statement & { readonly id: Column<string> },
  index: Statement,
  { owner, month }: { readonly owner: readonly Statement[]; readonly month: Statement },
): KeysOfStations {
  return {
    select,
    months: (
      owners,
      fromMonth,
    ) => sql`SELECT ${table.id} ${AS.text('keyValue')} FROM ${table} FORCE INDEX (${index})
      WHERE (${joined(owner, ', ')}) IN (${owners}) AND ${month} >= ${fromMonth}`,
  };
}

const PARTNER_BILL_IDS = byMonth(PARTNER_ACCOUNT_IDS, partnerBill, sql`uk_partner_bill`, {
  owner: [partnerBill.customerAccountId],
  month: partnerBill.billYearMonth,
});

const KEYS_BY_STATION = new Map<ScanKey, KeysOfStations>([
  [STATION_MAPPINGS, { select: sql`SELECT ${mapping.id.as('keyValue')} FROM ${STATIONS}` }],
  [PARTNER_ACCOUNTS, { select: PARTNER_ACCOUNT_IDS }],
  [PARTNER_BILLS, PARTNER_BILL_IDS],
  [PAID_BILLS, PARTNER_BILL_IDS],
  [PLATFORM_ACCOUNTS, { select: OWN_ACCOUNT_IDS }],
  [
    PLATFORM_BILLS,
    byMonth(OWN_ACCOUNT_IDS, ownBill, sql`uk_platform_bill`, {
      owner: [ownBill.customerAccountId],
      month: ownBill.billYearMonth,
    }),
  ],
  [
    DIFFERENCES,
    byMonth(STATION_IDS_WITH_PARTNER, difference, sql`uk_income_difference`, {
      owner: [difference.partnerOrgId, difference.stationId],
      month: difference.shareMonth,
    }),
  ],
  [
    SNAPSHOTS,
    byMonth(STATION_IDS_WITH_PARTNER, snapshot, sql`uk_bill_snapshot`, {
      owner: [snapshot.partnerOrgId, snapshot.platformStationId],
      month: snapshot.billYearMonth,
    }),
  ],
  [
    BILL_LOCKS,
    byMonth(STATION_IDS, lock, sql`idx_bill_lock_station`, {
      owner: [lock.platformStationId],
      month: lock.billYearMonth,
    }),
  ],
  [
    UNMATCHED_RESULTS,
    byMonth(STATION_IDS, report, sql`idx_unmatched_month`, {
      owner: [report.platformStationId],
      month: report.billYearMonth,
    }),
  ],
  [ORDER_BILLS_BY_STATION, { select: STATION_IDS }],
  [EARLIER_PAYMENTS_BY_STATION, { select: STATION_IDS }],
  [SETTLEMENT_ENTRIES_BY_STATION, { select: STATION_IDS }],
]);
const KEYED_BY_PUSH: readonly ScanKey[] = [PUSHED_ROWS, PLACES, PUSHES_BY_ROWS, TASKS_BY_PUSH];

/**
 * For fewer than 200 values, MySQL asks the index how many rows each has (`eq_range_index_dive_limit`). For more, it
 * trusts the table's statistics unless the key is unique, and may read a young table whole.
 */
const KEYS_AT_ONCE = 190;

function chunksOf<One>(all: readonly One[], size = KEYS_AT_ONCE): Generator<One[]> {
  return inSteps(all, size);
}

/** The ranges of this key that had findings, or may have changed. A key of a list can occur more than once. */
export async function* listChangedRanges(reader: Reader, key: ScanKey): AsyncGenerator<KeyRange> {
  const earlier = reader.earlierKeys?.[key.table.text] ?? [];
  if (KEYED_BY_PUSH.includes(key)) return yield* listRangesOfPushes(reader, key, earlier);
  for (const keys of chunksOf(earlier, key === PROJECT_COMPANIES ? 1 : KEYS_AT_ONCE)) yield { keys };
  if (key === ORDER_VERSIONS) for (const keys of chunksOf(reader.changes!.versionIds)) yield { keys };
  else if (key === PROJECT_COMPANIES) yield* listRangesOfCompanies(reader);
  else yield* listRangesOfStations(reader, key);
  if (key === UNMATCHED_RESULTS)
    for (const keys of chunksOf(await listReportsWithoutStation(reader))) yield { keys };
}

async function* listRangesOfStations(reader: Reader, key: ScanKey): AsyncGenerator<KeyRange> {
  const { stationIds, stationIdsOfLocks, fromMonths, fromMonthsOfLocks } = reader.changes!;
  const [ids, monthOf] =
    key === BILL_LOCKS ? [stationIdsOfLocks, fromMonthsOfLocks] : [stationIds, fromMonths];
  const { select, months } = KEYS_BY_STATION.get(key)!;
  const groups = Map.groupBy(ids, (id) => monthOf?.get(id) ?? ALL_MONTHS);
  // Oldest first, because a key with findings is inspected only once.
  for (const fromMonth of [...groups.keys()].sort())
    for (const some of chunksOf(groups.get(fromMonth)!)) {
      const selected = await reader.many(sql`${select} WHERE ${mapping.id} IN (${some})`);
      const owners = selected.filter(({ keyValue }) => keyValue !== null);
      if (owners.length === 0) continue;
      const rows =
        months === undefined ? owners : await reader.many(months(owners.map(Object.values), fromMonth));
      const all = [...new Set(rows.map(({ keyValue }) => keyValue))];
      for (const keys of chunksOf(all, key === PAID_BILLS ? KEYS_AT_ONCE : key.step))
        yield { keys, fromMonth };
    }
}

async function* listRangesOfPushes(
  reader: Reader,
  key: ScanKey,
  earlier: readonly string[],
): AsyncGenerator<KeyRange> {
  const { pushes } = reader.changes!;
  // Tasks that belong to no push are many. With a single key, the statement goes straight to their status.
  if (key === TASKS_BY_PUSH) yield { keys: [NO_PUSH] };
  const others = earlier
    .filter((id) => id !== NO_PUSH)
    .map(BigInt)
    .filter((id) => !pushes.some(({ from, to }) => from <= id && id <= to));
  for (const span of [...pushes, ...others.map((id) => ({ from: id, to: id }))])
    yield* rangesOf(reader, key, keysOfPushes(key, span));
}

/** A summary adds up many stations, so all companies are inspected from the oldest changed month on. */
async function* listRangesOfCompanies(reader: Reader): AsyncGenerator<KeyRange> {
  const { fromMonth } = reader.changes!;
  if (fromMonth === NO_MONTH) return;
  const companies = await reader.many(
    sql`SELECT ${pick(summary, 'projectCompanyId')} FROM ${summary} WHERE ${summary.shareMonth} >= ${fromMonth}
         UNION
        SELECT ${mapping.projectCompanyId} FROM ${mapping}`,
  );
  for (const { projectCompanyId } of companies) yield { keys: [projectCompanyId], fromMonth };
}

/** No guard shows a change of such a report. */
async function listReportsWithoutStation(reader: Reader): Promise<string[]> {
  const rows = await reader.many(
    sql`SELECT ${pick(report, 'id')} FROM ${report} FORCE INDEX (idx_unmatched_month)
         WHERE ${report.platformStationId} IS NULL`,
  );
  return rows.map(({ id }) => id);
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
