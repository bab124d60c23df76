/**
 * Finds the pushed rows that are still in progress, so that their stations and months must not be changed yet.
 */

import { inSteps } from '../../domain/in-steps.ts';
import { Place } from '../../domain/pushes/place.ts';
import { stationTaskCode } from '../../domain/tasks/task-codes.ts';
import type { Db } from '../db.ts';
import { Task } from '../entities/engine.ts';
import { DiffHandover, Push, PushedRow, PushedRowPlace } from '../entities/push.ts';
import { NO_REQUEST } from '../ledger/diff-handovers.ts';
import { inRanges, type RowRange } from '../row-ranges.ts';
import { alias, is, joined, pick, type Statement, sql } from '../statement.ts';
import { UNFINISHED_STATUSES } from '../tasks/task-conditions.ts';

const handover = alias(DiffHandover, 'h');
const push = alias(Push, 'p');
const pushedRow = alias(PushedRow, 'r');
const task = alias(Task, 't');
const tasks = alias(Task);
const rowPlace = alias(PushedRowPlace, 'w');

/** A row whose comparison has failed counts too: its task is unfinished and may still change the difference. */
export const IN_PROGRESS = [
  Place.STATION_PENDING,
  Place.DIFF_PENDING,
  Place.DIFF_FAILED,
  Place.ACCOUNT_PENDING,
];

/**
 * Whether a push has an unfinished task, with one look-up for each stage and status. With lists of values, a subquery
 * would use only the first column of the index, and read every task of the push.
 */
export const hasUnfinishedTask = (pushId: Statement) =>
  joined(
    ['bill-station', 'income-diff', 'account-shard'].flatMap((stage) =>
      UNFINISHED_STATUSES.map(
        (status) => sql`(SELECT 1 FROM ${task.by('idx_task_push')}
        WHERE ${task.pushId} = ${pushId} AND ${task.stage} = ${stage} AND ${is(task.status, status)} LIMIT 1)`,
      ),
    ),
    ' OR ',
  );

/**
 * The partner's pushes with an unfinished task, or with written stations that have no comparison task yet. Needs a few
 * index lookups for each push whose rows are not removed yet (RET-1).
 */
async function listUnfinishedPushes(db: Db, partnerOrgId: string): Promise<string[]> {
  const rows = await db.many(
    sql`SELECT ${pick(push, 'pushId')} FROM ${push.by('idx_push_retired')}
      WHERE ${push.partnerOrgId} = ${partnerOrgId} AND ${push.retiredAt} IS NULL AND (${hasUnfinishedTask(push.pushId)})
     UNION
     SELECT ${handover.pushId} FROM ${handover}
      WHERE ${handover.partnerOrgId} = ${partnerOrgId} AND ${handover.messageTaskId} = ${NO_REQUEST}`,
  );
  return rows.map((row) => row.pushId);
}

const CODES_PER_STATEMENT_MAX = 2000;

/** Rows of these stations and pushes that are in progress, or at the given places, as `station number/month`. */
async function listRowsInProgress(
  db: Db,
  pushIds: readonly string[],
  partnerStationNos: readonly string[],
  places: readonly Place[] = IN_PROGRESS,
): Promise<Set<string>> {
  const ranges = await listStationRanges(db, pushIds, partnerStationNos);
  if (ranges.length === 0) return new Set();
  const rows = await db.many<{ partnerStationNo: string; billYearMonth: string }>(
    sql`SELECT DISTINCT ${pick(pushedRow, 'partnerStationNo', 'billYearMonth')}
       FROM ${rowPlace}
       JOIN ${pushedRow} ON ${pushedRow.pushId} = ${rowPlace.pushId} AND ${pushedRow.rowNo} = ${rowPlace.rowNo}
      WHERE ${inRanges(rowPlace, ranges)} AND ${rowPlace.place} IN (${places})`,
  );
  return new Set(rows.map((row) => `${row.partnerStationNo}/${row.billYearMonth}`));
}

/** The task of a station says which rows of the push belong to it. */
async function listStationRanges(
  db: Db,
  pushIds: readonly string[],
  partnerStationNos: readonly string[],
): Promise<RowRange[]> {
  const codes = pushIds.flatMap((pushId) => partnerStationNos.map((no) => stationTaskCode(pushId, no)));
  const ranges: RowRange[] = [];
  for (const some of inSteps(codes, CODES_PER_STATEMENT_MAX)) {
    const rows = await db.many<{ taskData: RowRange }>(
      sql`SELECT ${pick(tasks, 'taskData')} FROM ${tasks.by('uk_task_code_business')}
        WHERE ${tasks.taskCode} IN (${some})`,
    );
    ranges.push(...rows.map((row) => row.taskData));
  }
  return ranges;
}

/** Whether the station stage may still write a bill of this push. */
export async function hasUnwrittenStations(db: Db, pushId: string): Promise<boolean> {
  const station = alias(Task, 'station');
  const found = await db.maybeOne(sql`SELECT 1 FROM ${station.by('idx_task_push')}
    WHERE ${station.pushId} = ${pushId} AND ${station.stage} = 'bill-station' AND ${is(station.status, UNFINISHED_STATUSES)} LIMIT 1`);
  return found !== null;
}

/** @param places by default, those in which a row may still change its bill's amount */
export async function readMonthsInProgress(
  db: Db,
  partnerOrgId: string,
  stationNos: readonly string[],
  places?: readonly Place[],
): Promise<ReadonlyMap<string, readonly string[]>> {
  if (stationNos.length === 0) return new Map();
  const rows = await listRowsInProgress(db, await listUnfinishedPushes(db, partnerOrgId), stationNos, places);
  const months = new Map<string, string[]>();
  for (const row of rows) {
    // A row is `<station number>/<month>`, and the station number may contain slashes itself.
    const lastSlash = row.lastIndexOf('/');
    const stationNo = row.slice(0, lastSlash);
    months.set(stationNo, [...(months.get(stationNo) ?? []), row.slice(lastSlash + 1)]);
  }
  return months;
}
