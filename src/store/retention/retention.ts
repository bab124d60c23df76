/**
 * Statements that remove old rows (RET-1). `findKeepReason` alone decides which pushes may be removed. Each removal has
 * a limit, finds its rows with an index and deletes them by primary key.
 *
 * A push is removed in this order, some time after its idempotency key (its identity) has expired: `listExpiredPushes`,
 * `findKeepReason`, `retirePush`, each of `PUSH_REMOVALS` until nothing is left, `endPushRemoval`. Its own row stays.
 * `now` is always the database's time, which the caller has compared with its own clock.
 *
 * The end of the file removes rows that belong to no push, by their age: `removeAged` and `removeAgedTasks`.
 */

import { routeOf } from '../../../queues/route.ts';
import { compareIds, NO_PUSH } from '../../domain/ids.ts';
import {
  type KeepReason,
  PLACES_THAT_EXPLAIN,
  PLACES_THAT_MAY_GO_ON,
} from '../../domain/retention/retention.ts';
import { PART_MARK } from '../../domain/tasks/parts.ts';
import { TaskStatus } from '../../domain/tasks/task-status.ts';
import type { Db } from '../db.ts';
import { OperationAudit, Task, TaskStopRequest } from '../entities/engine.ts';
import { PartnerAccount, PartnerAccountLog, PartnerBill } from '../entities/income.ts';
import {
  AccountOutcome,
  DiffHandover,
  OpenPush,
  Push,
  PushedRow,
  PushedRowPlace,
  PushIdentity,
} from '../entities/push.ts';
import { NO_REQUEST } from '../ledger/diff-handovers.ts';
import { countStationTasks, readPlaces } from '../pushes/coverage.ts';
import { placesNamed } from '../pushes/place-lists.ts';
import { wroteBill } from '../pushes/station-units.ts';
import { AS, alias, type Column, is, type Picked, pick, type Statement, sql } from '../statement.ts';
import { presentNoOf } from '../stations/number-changes.ts';
import { isFinished, isUnfinished } from '../tasks/task-conditions.ts';

// An alias without an SQL name writes its columns without a prefix. It is for statements on a single table.
const account = alias(PartnerAccount, 'a');
const bill = alias(PartnerBill, 'b');
const handover = alias(DiffHandover, 'h');
const handovers = alias(DiffHandover);
const identity = alias(PushIdentity, 'i');
const identities = alias(PushIdentity);
const openPushes = alias(OpenPush);
const outcomesTable = alias(AccountOutcome);
const storedPush = alias(Push, 'p');
const placesTable = alias(PushedRowPlace);
const pushes = alias(Push);
const pushedRow = alias(PushedRow, 'r');
const pushedRows = alias(PushedRow);
const stopRequests = alias(TaskStopRequest);
const tasks = alias(Task);
const rowPlace = alias(PushedRowPlace, 'w');

/** A push whose identity expired long enough ago, and whose rows still exist. */
export interface ExpiredPush
  extends Picked<typeof pushes, 'pushId' | 'partnerOrgId' | 'idempotencyKey' | 'expiresAt'> {
  /** The removal of its rows has begun. */
  readonly retired: boolean;
}

export type Position = Pick<ExpiredPush, 'expiresAt' | 'pushId'>;

/** Pushes in the order in which they expired, after the given position. */
export async function listExpiredPushes(
  db: Db,
  where: {
    readonly now: string;
    readonly graceDays: number;
    readonly after: Position;
    readonly limit: number;
  },
): Promise<ExpiredPush[]> {
  const { expiresAt, pushId } = where.after;
  const rows = await db.many(
    sql`SELECT ${pick(pushes, 'pushId', 'partnerOrgId', 'idempotencyKey', 'expiresAt')},
            ${pushes.retiredAt} IS NOT NULL ${AS.numeric('retired')}
       FROM ${pushes.by('idx_push_retention')}
      WHERE ${pushes.rowsRemovedAt} IS NULL AND ${pushes.expiresAt} >= ${expiresAt}
        AND ${pushes.expiresAt} <= CAST(${where.now} AS DATETIME(3)) - INTERVAL ${where.graceDays} DAY
        AND (${pushes.expiresAt} > ${expiresAt} OR ${pushes.pushId} > ${pushId})
      ORDER BY ${pushes.expiresAt}, ${pushes.pushId} LIMIT ${where.limit}`,
  );
  return rows.map((row) => ({ ...row, retired: Number(row.retired) === 1 }));
}

/** A reason holds if its statement finds a row; `domain/retention.ts` explains each. */
const keepReasonQueries = (pushId: string, now: string): Readonly<Record<KeepReason, Statement>> => ({
  IDENTITY_LIVE: sql`SELECT 1 FROM ${storedPush} JOIN ${identity}
      ON ${identity.partnerOrgId} = ${storedPush.partnerOrgId}
     AND ${identity.idempotencyKey} = ${storedPush.idempotencyKey}
     WHERE ${storedPush.pushId} = ${pushId} AND ${identity.pushId} = ${storedPush.pushId}
       AND ${identity.expiresAt} > ${now}`,
  OPEN: sql`SELECT 1 FROM ${openPushes} WHERE ${openPushes.pushId} = ${pushId}`,
  TASK_UNFINISHED: sql`SELECT 1 FROM ${tasks}
     WHERE ${tasks.pushId} = ${pushId} AND ${isUnfinished(tasks)}`,
  HANDOVER_OPEN: sql`SELECT 1 FROM ${storedPush} JOIN ${handover.by('idx_handover_open')}
      ON ${handover.partnerOrgId} = ${storedPush.partnerOrgId} AND ${handover.messageTaskId} = ${NO_REQUEST}
     AND ${handover.pushId} = ${storedPush.pushId}
     WHERE ${storedPush.pushId} = ${pushId}`,
  ROW_MAY_GO_ON: sql`SELECT 1 FROM ${placesTable}
     WHERE ${placesTable.pushId} = ${pushId} AND ${placesTable.place} IN (${placesNamed(PLACES_THAT_MAY_GO_ON)})`,
  // A cancelled or skipped row is the only record of why its bill is missing or was not processed. It is kept
  // while there is no bill, or while this row is the last one that wrote it.
  ROW_EXPLAINS: sql`SELECT 1 FROM ${rowPlace}
      JOIN ${pushedRow} ON ${pushedRow.pushId} = ${rowPlace.pushId} AND ${pushedRow.rowNo} = ${rowPlace.rowNo}
      JOIN ${storedPush} ON ${storedPush.pushId} = ${rowPlace.pushId}
      LEFT JOIN ${account}
        ON ${account.partnerOrgId} = ${storedPush.partnerOrgId}
       AND ${account.partnerStationNo} = ${presentNoOf(storedPush.partnerOrgId, pushedRow.partnerStationNo)}
      LEFT JOIN ${bill}
        ON ${bill.customerAccountId} = ${account.id} AND ${bill.billYearMonth} = ${pushedRow.billYearMonth}
     WHERE ${rowPlace.pushId} = ${pushId} AND ${rowPlace.place} IN (${placesNamed(PLACES_THAT_EXPLAIN)})
       AND (${bill.id} IS NULL OR ${wroteBill(rowPlace)})`,
});

/** The first reason to keep the push's rows. Null if nothing can create them again or refer to them any more. */
export async function findKeepReason(db: Db, pushId: string, now: string): Promise<KeepReason | null> {
  for (const [reason, statement] of Object.entries(keepReasonQueries(pushId, now))) {
    if ((await db.maybeOne(sql`${statement} LIMIT 1`)) !== null) return reason as KeepReason;
  }
  return null;
}

/**
 * Stores the push's final coverage (its rows and stations, counted by state) and deletes its expired identity. After
 * this, its rows may be removed.
 */
export async function retirePush(db: Db, push: ExpiredPush, now: string): Promise<void> {
  const { groups, asOf } = await readPlaces(db, push.pushId);
  const stations = await countStationTasks(db, push.pushId);
  await db.changeExactly(
    1,
    'retiring a push',
    sql`UPDATE ${pushes} SET ${pushes.keptCoverage} = ${JSON.stringify({ groups, asOf, stations })},
      ${pushes.retiredAt} = NOW(3) WHERE ${pushes.pushId} = ${push.pushId}
        AND ${pushes.retiredAt} IS NULL`,
  );
  await db.change(
    sql`DELETE FROM ${identities}
      WHERE ${identities.partnerOrgId} = ${push.partnerOrgId} AND ${identities.idempotencyKey} = ${push.idempotencyKey}
        AND ${identities.pushId} = ${push.pushId} AND ${identities.expiresAt} <= ${now}`,
  );
}

export interface Removal {
  /** The number of deleted rows, by table. */
  readonly removed: Readonly<Record<string, number>>;
  /** Whether there may be more rows of this kind. */
  readonly more: boolean;
}

/** Deletes a limited part of a retired push. */
export type PushRemoval = (db: Db, pushId: string, limit: number) => Promise<Removal>;

/** In this order, a task is deleted after the rows that refer to it. */
export const PUSH_REMOVALS: readonly PushRemoval[] = [removeRows, removeTasks];

/** A row and its place are deleted together, because every row must have a place (COV-2). */
async function removeRows(db: Db, pushId: string, limit: number): Promise<Removal> {
  const last = await db.maybeOne(
    sql`SELECT ${pick(pushedRows, 'rowNo')} FROM ${pushedRows} WHERE ${pushedRows.pushId} = ${pushId}
           ORDER BY ${pushedRows.rowNo}
      LIMIT 1 OFFSET ${limit - 1}`,
  );
  // No row at this offset: fewer than `limit` are left, and all are deleted. Both tables have the column `rowNo`.
  const upTo = last === null ? sql`` : sql`AND ${placesTable.rowNo} <= ${last.rowNo}`;

  const places = await db.change(
    sql`DELETE FROM ${placesTable} WHERE ${placesTable.pushId} = ${pushId} ${upTo}`,
  );
  const rows = await db.change(sql`DELETE FROM ${pushedRows} WHERE ${pushedRows.pushId} = ${pushId} ${upTo}`);
  return { removed: { pushed_row_place: places, pushed_row: rows }, more: last !== null };
}

/**
 * Hand-overs and outcomes are deleted together with their tasks. If the tasks stayed, each step would read all of them
 * again. In the order of the stages' names, a hand-over is deleted before the comparison task that it refers to.
 */
async function removeTasks(db: Db, pushId: string, limit: number): Promise<Removal> {
  const found = await db.many(
    sql`SELECT ${pick(tasks, 'id')} FROM ${tasks.by('idx_task_push')}
         WHERE ${tasks.pushId} = ${pushId} ORDER BY ${tasks.stage} LIMIT ${limit}`,
  );
  if (found.length === 0) return { removed: {}, more: false };
  const outcomes = await removeOutcomes(db, found, limit);
  if (outcomes !== null) return outcomes;
  const handedOver = await db.change(
    sql`DELETE FROM ${handovers} WHERE ${handovers.stationTaskId} IN (${sortedIds(found)})`,
  );
  const { removed, more } = await removeEndedTasks(db, found, limit);
  return { removed: { ...removed, [handovers.text]: handedOver }, more };
}

/** Outcomes go before their tasks, which a later step deletes. Null if these tasks have no outcome any more. */
async function removeOutcomes(
  db: Db,
  ofTasks: readonly { readonly id: string }[],
  limit: number,
): Promise<Removal | null> {
  const outcomes = await db.many(
    sql`SELECT ${pick(outcomesTable, 'id')} FROM ${outcomesTable.by('idx_outcome_task')}
         WHERE ${outcomesTable.taskId} IN (${sortedIds(ofTasks)}) LIMIT ${limit}`,
  );
  if (outcomes.length === 0) return null;
  return { ...(await removeByKey(db, outcomesTable, outcomesTable.id, outcomes, limit)), more: true };
}

/** @throws RowCountError if one of the tasks has not ended; then nothing is deleted */
async function removeEndedTasks(
  db: Db,
  found: readonly { readonly id: string }[],
  limit: number,
): Promise<Removal> {
  const ids = sortedIds(found);
  if (ids.length === 0) return { removed: {}, more: false };
  const requests = await db.change(sql`DELETE FROM ${stopRequests} WHERE ${stopRequests.taskId} IN (${ids})`);
  await db.changeExactly(
    ids.length,
    'removing ended tasks',
    sql`DELETE FROM ${tasks} WHERE ${tasks.id} IN (${ids})
        AND ${isFinished(tasks)}`,
  );
  return { removed: { task_stop_request: requests, fi_async_task: ids.length }, more: ids.length === limit };
}

async function removeByKey(
  db: Db,
  table: Statement,
  key: Column<string>,
  found: readonly { readonly id: string }[],
  limit: number,
): Promise<Removal> {
  const ids = sortedIds(found);
  if (ids.length === 0) return { removed: {}, more: false };
  await db.changeExactly(
    ids.length,
    `removing rows of ${table.text}`,
    sql`DELETE FROM ${table} WHERE ${key} IN (${ids})`,
  );
  return { removed: { [table.text]: ids.length }, more: ids.length === limit };
}

function sortedIds(found: readonly { readonly id: string }[]): string[] {
  return found.map((row) => row.id).sort(compareIds);
}

export async function endPushRemoval(db: Db, pushId: string): Promise<void> {
  await db.changeExactly(
    1,
    'ending the removal of a push',
    sql`UPDATE ${pushes} SET ${pushes.rowsRemovedAt} = NOW(3) WHERE ${pushes.pushId} = ${pushId}
        AND ${pushes.retiredAt} IS NOT NULL AND ${pushes.rowsRemovedAt} IS NULL`,
  );
}

export const ACCOUNT_LOG = alias(PartnerAccountLog);
/** Tables whose rows are deleted by age alone. No other data depends on them. */
export const AGED_TABLES = [alias(OperationAudit), ACCOUNT_LOG] as const;

export interface AgeLimit {
  readonly now: string;
  readonly days: number;
}

/**
 * Deletes the oldest rows by id, up to the first one that is not old enough. Ids and times grow together, so at most
 * `limit` rows are read. A row after a younger one is young too, even if a clock that was behind wrote an older time
 * into it.
 */
export async function removeAged(
  db: Db,
  table: (typeof AGED_TABLES)[number],
  { now, days }: AgeLimit,
  limit: number,
): Promise<Removal> {
  const oldest = await listOldest(
    db,
    limit,
    sql`SELECT ${pick(table, 'id')}, ${table.createTime} < CAST(${now} AS DATETIME(3)) - INTERVAL ${days} DAY
                 ${AS.numeric('aged')} FROM ${table}
      WHERE ${table.createTime} <= ${now} ORDER BY ${table.id}`,
  );
  const firstYoung = oldest.findIndex((row) => Number(row.aged) === 0);
  return removeByKey(db, table, table.id, firstYoung === -1 ? oldest : oldest.slice(0, firstYoung), limit);
}

/**
 * Stages whose tasks are deleted by age if they came from no push. The codes of such tasks are never used again, so a
 * deleted task is not created a second time.
 */
export const AGED_STAGES = ['income-diff', 'account-shard', 'import', 'bulk-action'] as const;

/**
 * Deletes succeeded tasks that came from no push but from a verification, a payment or one of our own bills. The
 * outcomes of their accounts are deleted too. Of imports and bulk actions, only the parts are deleted (ENG-23).
 */
export async function removeAgedTasks(
  db: Db,
  stage: (typeof AGED_STAGES)[number],
  { now, days }: AgeLimit,
  limit: number,
): Promise<Removal> {
  const oldest = await listOldest(
    db,
    limit,
    sql`SELECT ${pick(tasks, 'id')},
            COALESCE(${tasks.finishedTime}, ${tasks.updateTime})
              < CAST(${now} AS DATETIME(3)) - INTERVAL ${days} DAY ${AS.numeric('aged')}
       FROM ${tasks.by('idx_task_push')}
      WHERE ${tasks.pushId} = ${NO_PUSH} AND ${tasks.stage} = ${stage} AND ${is(tasks.status, TaskStatus.SUCCESS)}
        ${routeOf(stage).hasParts ? sql`AND ${tasks.taskCode} LIKE ${`%${PART_MARK}%`}` : sql``}
      ORDER BY ${tasks.id}`,
  );
  const aged = agedOf(oldest);
  if (aged.length === 0) return { removed: {}, more: false };
  return (await removeOutcomes(db, aged, limit)) ?? removeEndedTasks(db, aged, limit);
}

function agedOf(rows: readonly { readonly id: string; readonly aged: number | string }[]) {
  return rows.filter((row) => Number(row.aged) === 1);
}

/** In most runs nothing is old enough, which the first few rows show. */
const PROBED_ROWS = 10;

async function listOldest(db: Db, limit: number, select: Statement<{ id: string; aged: number | string }>) {
  const first = await db.many(sql`${select} LIMIT ${Math.min(PROBED_ROWS, limit)}`);
  return agedOf(first).length === 0 ? [] : db.many(sql`${select} LIMIT ${limit}`);
}
