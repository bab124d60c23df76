/** Finds failed work that waits for a person: pushes with failed rows, and tasks (BLK-4). */

import type { StageName } from '../../domain/stage.ts';
import { Task } from '../entities/engine.ts';
import { OpenPush, Push, PushCompletion, PushedRow } from '../entities/push.ts';
import type { Sql } from '../sql.ts';
import { alias, pick, type RowOf, sql, verbatim, where } from '../statement.ts';
import { mayBeAttempted } from './task-conditions.ts';
import type { TaskRow } from './tasks.ts';

const c = alias(PushCompletion, 'c');
const o = alias(OpenPush, 'o');
const p = alias(Push, 'p');
const r = alias(PushedRow, 'r');
const t = alias(Task, 't');

/**
 * Pushes that may have failed rows: those in progress, and completed ones with other exceptions than the rows that were
 * refused on arrival. A retired push is left out, because its rows are being removed or are gone.
 */
const MAY_HAVE_FAILED = sql`${p.retiredAt} IS NULL AND (
  EXISTS (SELECT 1 FROM ${o} WHERE ${o.pushId} = ${p.pushId})
  OR EXISTS (SELECT 1 FROM ${c} WHERE ${c.pushId} = ${p.pushId} AND ${c.exceptionCount} > ${p.refusedCount}))`;

/** @param partnerOrgId null for all partners */
export async function listPushesWithFailures(db: Sql, partnerOrgId: string | null): Promise<string[]> {
  const index = verbatim(partnerOrgId === null ? 'PRIMARY' : 'idx_push_partner');
  const ofPartner = partnerOrgId === null ? null : sql`${p.partnerOrgId} = ${partnerOrgId}`;
  const rows = await db.many(
    sql`SELECT ${pick(p, 'pushId')} FROM ${p} FORCE INDEX (${index}) ${where([ofPartner, MAY_HAVE_FAILED])}
         ORDER BY ${p.pushId}`,
  );
  return rows.map((row) => row.pushId);
}

/** Like `listPushesWithFailures`, but only pushes in which the partner sent bills of this station. */
export async function listPushesOfStation(
  db: Sql,
  station: { readonly partnerOrgId: string; readonly partnerStationNo: string },
): Promise<string[]> {
  const rows = await db.many(
    sql`SELECT DISTINCT ${pick(p, 'pushId')} FROM ${r} FORCE INDEX (idx_pushed_row_station)
          JOIN ${p} ON ${p.pushId} = ${r.pushId}
         WHERE ${r.partnerStationNo} = ${station.partnerStationNo}
           AND ${p.partnerOrgId} = ${station.partnerOrgId}
           AND ${MAY_HAVE_FAILED} ORDER BY ${p.pushId}`,
  );
  return rows.map((row) => row.pushId);
}

/** The columns of a task that matter for a retry. */
export type RetriableTask = Pick<TaskRow, keyof RowOf<typeof RETRIABLE>>;

const RETRIABLE = pick(
  t,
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

export async function listTasksByCode(db: Sql, codes: readonly string[]): Promise<RetriableTask[]> {
  if (codes.length === 0) return [];
  const rows = await db.many(sql`SELECT ${RETRIABLE} FROM ${t} WHERE ${t.taskCode} IN (${codes})`);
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
  db: Sql,
  filter: FailedTaskFilter,
  page: { readonly afterId: string; readonly limit: number },
): Promise<RetriableTask[]> {
  const { stages, partnerOrgId, pushId, errorCode } = filter;
  const conditions = [
    sql`${t.failed} = 1 AND ${t.stage} IN (${stages}) AND ${t.id} > ${page.afterId}`,
    sql`NOT ${verbatim(mayBeAttempted(t))}`,
    partnerOrgId === null ? null : sql`${t.partnerOrgId} = ${partnerOrgId}`,
    pushId === null ? null : sql`${t.pushId} = ${pushId}`,
    errorCode === null ? null : sql`${t.errorCode} = ${errorCode}`,
  ];
  const rows = await db.many(
    sql`SELECT ${RETRIABLE} FROM ${t} FORCE INDEX (idx_task_failed) ${where(conditions)}
         ORDER BY ${t.id} LIMIT ${verbatim(page.limit)}`,
  );
  return rows as RetriableTask[];
}
