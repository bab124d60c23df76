/** Finds failed work that waits for a person: pushes with failed rows, and tasks (BLK-4). */

import type { StageName } from '../../domain/tasks/stage.ts';
import type { Db } from '../db.ts';
import { Task } from '../entities/engine.ts';
import { OpenPush, Push, PushCompletion, PushedRow } from '../entities/push.ts';
import { alias, pick, type RowOf, sql, where } from '../statement.ts';
import { mayBeAttempted } from './task-conditions.ts';
import type { TaskRow } from './tasks.ts';

const completion = alias(PushCompletion, 'c');
const openPush = alias(OpenPush, 'o');
const push = alias(Push, 'p');
const pushedRow = alias(PushedRow, 'r');
const task = alias(Task, 't');

/**
 * Pushes that may have failed rows: those in progress, and completed ones with other exceptions than the rows that were
 * refused on arrival. A retired push is left out, because its rows are being removed or are gone.
 */
const MAY_HAVE_FAILED = sql`${push.retiredAt} IS NULL AND (
  EXISTS (SELECT 1 FROM ${openPush} WHERE ${openPush.pushId} = ${push.pushId})
  OR EXISTS (SELECT 1 FROM ${completion}
               WHERE ${completion.pushId} = ${push.pushId} AND ${completion.exceptionCount} > ${push.refusedCount}))`;

/** @param partnerOrgId null for all partners */
export async function listPushesWithFailures(db: Db, partnerOrgId: string | null): Promise<string[]> {
  const index = push.by(partnerOrgId === null ? 'PRIMARY' : 'idx_push_partner');
  const ofPartner = partnerOrgId === null ? null : sql`${push.partnerOrgId} = ${partnerOrgId}`;
  const rows = await db.many(
    sql`SELECT ${pick(push, 'pushId')} FROM ${index} ${where([ofPartner, MAY_HAVE_FAILED])}
         ORDER BY ${push.pushId}`,
  );
  return rows.map((row) => row.pushId);
}

/** Like `listPushesWithFailures`, but only pushes in which the partner sent bills of this station. */
export async function listPushesOfStation(
  db: Db,
  station: { readonly partnerOrgId: string; readonly partnerStationNo: string },
): Promise<string[]> {
  const rows = await db.many(
    sql`SELECT DISTINCT ${pick(push, 'pushId')} FROM ${pushedRow.by('idx_pushed_row_station')}
          JOIN ${push} ON ${push.pushId} = ${pushedRow.pushId}
         WHERE ${pushedRow.partnerStationNo} = ${station.partnerStationNo}
           AND ${push.partnerOrgId} = ${station.partnerOrgId} AND ${MAY_HAVE_FAILED} ORDER BY ${push.pushId}`,
  );
  return rows.map((row) => row.pushId);
}

/** The columns of a task that matter for a retry. */
export type RetriableTask = Pick<TaskRow, keyof RowOf<typeof RETRIABLE>>;

const RETRIABLE = pick(
  task,
  'id',
  'taskCode',
  'partnerOrgId',
  'status',
  'activation',
  'runningAttempt',
  'manuallyDue',
  'errorCode',
  'stage',
);

export async function listTasksByCode(db: Db, codes: readonly string[]): Promise<RetriableTask[]> {
  if (codes.length === 0) return [];
  const rows = await db.many(sql`SELECT ${RETRIABLE} FROM ${task} WHERE ${task.taskCode} IN (${codes})`);
  return rows as RetriableTask[];
}

export interface FailedTaskFilter {
  readonly stages: readonly StageName[];
  /** This and the next fields do not restrict the list if they are null. */
  readonly partnerOrgId: string | null;
  readonly pushId: string | null;
  readonly errorCode: string | null;
}

/** Failed tasks that are not retried automatically, by id. */
export async function listPermanentlyFailedTasks(
  db: Db,
  filter: FailedTaskFilter,
  page: { readonly afterId: string; readonly limit: number },
): Promise<RetriableTask[]> {
  const { stages, partnerOrgId, pushId, errorCode } = filter;
  const conditions = [
    sql`${task.failed} = 1 AND ${task.stage} IN (${stages}) AND ${task.id} > ${page.afterId}`,
    sql`NOT ${mayBeAttempted(task)}`,
    partnerOrgId === null ? null : sql`${task.partnerOrgId} = ${partnerOrgId}`,
    pushId === null ? null : sql`${task.pushId} = ${pushId}`,
    errorCode === null ? null : sql`${task.errorCode} = ${errorCode}`,
  ];
  const rows = await db.many(
    sql`SELECT ${RETRIABLE} FROM ${task.by('idx_task_failed')} ${where(conditions)}
         ORDER BY ${task.id} LIMIT ${page.limit}`,
  );
  return rows as RetriableTask[];
}
