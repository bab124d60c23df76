/**
 * Pauses of stages, and requests to stop a task (ENG-14). They are rows in MySQL, so Redis cannot lose them.
 *
 * A stop request has its own table, because the row of a running task is locked by its worker.
 */
import type { StageName } from '../../domain/tasks/stage.ts';
import type { Db } from '../db.ts';
import { StageControl, StageControlTable, Task, TaskStopRequest } from '../entities/engine.ts';
import { alias, insertInto, pick, sql } from '../statement.ts';
import type { Transaction } from '../transaction.ts';
import { changeControl, type PauseChange } from './pauses.ts';
import { isFinished } from './task-conditions.ts';

const c = alias(StageControlTable);
const r = alias(TaskStopRequest, 'r');
const requests = alias(TaskStopRequest);
const t = alias(Task, 't');

/** Creates the stage's row if it is missing. @returns whether the stage was already paused */
export async function setStagePaused(
  tx: Transaction,
  stage: StageName,
  change: PauseChange,
): Promise<boolean> {
  await tx.change(
    sql`${insertInto(StageControlTable, { stage })}
     ON DUPLICATE KEY UPDATE ${c.stage} = VALUES(${c.stage})`,
  );
  return changeControl(await tx.lock(StageControl, stage), change);
}

/** A second request for the same task has no effect. */
export async function requestStop(db: Db, taskId: string, actor: string): Promise<void> {
  await db.change(
    sql`${insertInto(TaskStopRequest, { taskId, requestedBy: actor })}
     ON DUPLICATE KEY UPDATE ${requests.taskId} = ${requests.taskId}`,
  );
}

/** @returns the ids of those tasks that have a stop request */
export async function listStopRequests(db: Db, taskIds: readonly string[]): Promise<Set<string>> {
  if (taskIds.length === 0) return new Set();
  const rows = await db.many(sql`SELECT ${pick(r, 'taskId')} FROM ${r} WHERE ${r.taskId} IN (${taskIds})`);
  return new Set(rows.map((row) => row.taskId));
}

/** @returns how many there were */
export async function removeStopRequests(db: Db, taskIds: readonly string[]): Promise<number> {
  if (taskIds.length === 0) return 0;
  return db.change(sql`DELETE FROM ${requests} WHERE ${requests.taskId} IN (${taskIds})`);
}

export const HAS_STOP_REQUESTS = sql`EXISTS (SELECT 1 FROM ${r})`;

const STALE_REQUESTS_MAX = 100;

/** Removes requests that came too late, because their task had already ended. */
export async function removeStaleStopRequests(db: Db): Promise<number> {
  const stale = await db.many(
    sql`SELECT ${pick(r, 'taskId')} FROM ${r} JOIN ${t} ON ${t.id} = ${r.taskId}
      WHERE ${isFinished(t)} LIMIT ${STALE_REQUESTS_MAX}`,
  );
  return removeStopRequests(
    db,
    stale.map((row) => row.taskId),
  );
}
