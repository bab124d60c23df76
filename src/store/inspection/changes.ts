/**
 * Finds what may have changed since an earlier inspection: stations, as ids of their mappings, and pushes.
 *
 * Each transaction that writes about a station locks its guard (ENG-16). The guard row says when this last happened,
 * and from which bill month on, and these months of the station are inspected (INV-2). Pushed rows are inspected if
 * their push is still being processed, or was completed since then. Bill locks are released, and can lose their submit,
 * without a guard. So they are also inspected if something has happened to their payment order. Other changes, such as
 * rows that were removed, are found by the round (INV-3).
 */

import { NO_PUSH } from '../../domain/ids.ts';
import { inSteps } from '../../domain/in-steps.ts';
import { earlierMonth } from '../../domain/month.ts';
import { TaskStatus } from '../../domain/tasks/task-status.ts';
import type { Db } from '../db.ts';
import { StationGuard, Task } from '../entities/engine.ts';
import { PartnerTable, StationMappingTable } from '../entities/partner.ts';
import {
  BillLock,
  PaymentOrderTable,
  PaymentOrderVersionTable,
  SubmitBatchTable,
} from '../entities/payment.ts';
import { OpenPush, PushCompletion, PushMonth } from '../entities/push.ts';
import { AS, alias, pick, type Statement, sql } from '../statement.ts';
import { ALL_MONTHS, kindOf, NO_MONTH, periodOf } from '../tasks/guards.ts';
import { isUnfinished } from '../tasks/task-conditions.ts';
import { memberText } from '../text-in-sql.ts';
import type { Changes, PushSpan } from './found.ts';
import { KEYS_AT_ONCE } from './key-ranges.ts';

const completions = alias(PushCompletion);
const guard = alias(StationGuard, 'g');
const lock = alias(BillLock, 'l');
const mapping = alias(StationMappingTable, 'm');
const opened = alias(OpenPush);
const partner = alias(PartnerTable);
const pushMonth = alias(PushMonth, 'pm');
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
    SELECT ${order.id} orderId FROM ${order.by('idx_payment_order_time')} WHERE ${order.updateTime} >= ${time}
     UNION
    SELECT ${version.paymentOrderId} FROM ${version.by('idx_order_version_time')}
     WHERE ${version.updateTime} >= ${time}
     UNION
    SELECT ${version.paymentOrderId} FROM ${batch.by('idx_submit_batch_time')}
      STRAIGHT_JOIN ${version.by('PRIMARY')} ON ${version.id} = ${batch.paymentOrderVersionId}
     WHERE ${batch.updateTime} >= ${time}
     UNION
    SELECT ${version.paymentOrderId} FROM ${task.by('idx_task_push')}
      STRAIGHT_JOIN ${version} ON ${version.id} = CAST(${memberText(task.taskData, 'paymentOrderVersionId')} AS UNSIGNED)
     WHERE ${task.pushId} = ${NO_PUSH} AND ${task.stage} IN ('lock-release', 'payment-submit')
       AND ${task.status} IN (${TaskStatus.FAILED}, ${TaskStatus.CANCELLED})
       AND ${task.updateTime} >= ${time}`;

const JOIN_MAPPINGS = sql`STRAIGHT_JOIN ${mapping.by('idx_mapping_platform')}`;

/** A guard stores the time of its last lock only roughly, as the number of a five-minute period. */
const isLockedSince = (time: Statement) => sql`${guard.lastPeriod} >= ${periodOf(time)}`;
const monthChangedSince = (time: Statement) =>
  sql`IF(${guard.earlierPeriod} >= ${periodOf(time)}, ${ALL_MONTHS}, ${guard.fromMonth})`;

const pushesChangedSince = (time: Statement) => sql`SELECT ${opened.pushId.as('id')} FROM ${opened}
  UNION SELECT ${completions.pushId} FROM ${completions.by('idx_completion_time')}
  WHERE ${completions.completedAt} >= ${time}`;

/** @param since when the previous inspection began, in the format of the database */
export async function readChanges(db: Db, since: string): Promise<Changes> {
  const time = sql`${since} - ${LONGEST_TRANSACTION}`;
  const stations = await db.many(
    sql`SELECT ${pick(mapping, 'id')}, ${monthChangedSince(time)} ${AS.text('fromMonth')}
       FROM ${guard.by('idx_guard_period')}
       ${JOIN_MAPPINGS} ON ${mapping.platformStationId} = ${guard.platformStationId}
      WHERE ${isLockedSince(time)} AND ${guard.kind} = ${kindOf('PLATFORM_STATION')}
      UNION
     SELECT ${mapping.id}, ${monthChangedSince(time)} FROM ${guard.by('idx_guard_period')}
       STRAIGHT_JOIN ${mapping.by('uk_mapping_partner_station')}
         ON ${mapping.partnerOrgId} = ${guard.partnerOrgId} AND ${mapping.partnerStationNo} = ${guard.partnerStationNo}
      WHERE ${isLockedSince(time)} AND ${guard.kind} = ${kindOf('PARTNER_STATION')}`,
  );
  const stationsOfOrders = await db.many(
    sql`SELECT ${pick(mapping, 'id')}, MIN(${lock.billYearMonth}) ${AS.text('fromMonth')}
       FROM (${ordersChangedSince(time)}) changed_order
       STRAIGHT_JOIN ${lock.by('idx_bill_lock_submit')}
         ON ${lock.paymentOrderId} = changed_order.orderId
       ${JOIN_MAPPINGS} ON ${mapping.platformStationId} = ${lock.platformStationId}
      GROUP BY ${mapping.id}`,
  );
  const versions = await db.many(
    sql`SELECT ${pick(version, 'id')} FROM (${ordersChangedSince(time)}) changed_order
       STRAIGHT_JOIN ${version.by('uk_order_version')} ON ${version.paymentOrderId} = changed_order.orderId`,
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
    sql`SELECT MIN(${monthChangedSince(time)}) ${AS.textOrNull('month')} FROM ${guard.by('idx_guard_period')}
         WHERE ${isLockedSince(time)}
         UNION
        SELECT MIN(${pushMonth.billYearMonth}) FROM (${pushesChangedSince(time)}) changed_push
          STRAIGHT_JOIN ${pushMonth.by('PRIMARY')} ON ${pushMonth.pushId} = changed_push.id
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
  for (const ids of inSteps(pushIds, KEYS_AT_ONCE)) {
    const found = await db.maybeOne(
      sql`SELECT ${task.id} FROM ${task.by('idx_task_push')}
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
    sql`SELECT ${task.id} FROM ${task.by('idx_task_push')}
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
