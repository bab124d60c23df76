/**
 * Statements on tasks that no worker is running: run manually, stop, resume, cancel (ENG-4, ENG-14).
 *
 * Such a task is PENDING or FAILED. Whether it is stopped is a separate column, `activation`. The functions named
 * `…If…` return whether the task was in the required state and was changed.
 */
import type { StageName } from '../../domain/tasks/stage.ts';
import type { TaskError } from '../../domain/tasks/task-error.ts';
import { Activation, TaskStatus } from '../../domain/tasks/task-status.ts';
import type { Db } from '../db.ts';
import { Task } from '../entities/engine.ts';
import { alias, assign, is, joined, pick, sql } from '../statement.ts';
import { isPendingOrFailed, isUnfinished } from './task-conditions.ts';
import { setError, TASK_COLUMNS, type TaskRow } from './tasks.ts';

const t = alias(Task);

/** Locks those of these tasks that can be run manually: not ended, not running and not stopped (ENG-4). */
export async function lockTasksToRun(db: Db, ids: readonly string[]): Promise<TaskRow[]> {
  if (ids.length === 0) return [];
  return db.many<TaskRow>(
    sql`SELECT ${TASK_COLUMNS} FROM ${t}
      WHERE ${t.id} IN (${ids}) AND ${isPendingOrFailed(t)} AND ${t.activation} = ${Activation.ACTIVE}
      ORDER BY ${t.id} FOR UPDATE`,
  );
}

/** Makes tasks that this transaction has locked due now, whatever their due time and retry limit (ENG-4). */
export async function markManuallyDue(db: Db, ids: readonly string[]): Promise<void> {
  if (ids.length === 0) return;
  await db.changeExactly(
    ids.length,
    'marking tasks manually due',
    sql`UPDATE ${t} SET ${t.manuallyDue} = 1, ${t.nextExecuteTime} = NOW(3), ${t.updateTime} = NOW(3)
      WHERE ${t.id} IN (${ids})`,
  );
}

/** Stops a task that is not running. For a running task use `requestStop` (ENG-14). */
export async function stopIfWaiting(db: Db, id: string): Promise<boolean> {
  const matched = await db.change(
    sql`UPDATE ${t} SET ${t.activation} = ${Activation.STOPPED}, ${t.updateTime} = NOW(3)
      WHERE ${t.id} = ${id} AND ${isPendingOrFailed(t)}`,
  );
  return matched === 1;
}

export async function resumeIfStopped(db: Db, id: string): Promise<boolean> {
  const matched = await db.change(
    sql`UPDATE ${t} SET ${t.activation} = ${Activation.ACTIVE}, ${t.nextExecuteTime} = NOW(3),
            ${t.updateTime} = NOW(3)
      WHERE ${t.id} = ${id} AND ${t.activation} = ${Activation.STOPPED} AND ${isPendingOrFailed(t)}`,
  );
  return matched === 1;
}

/** Only for a task that a person has cancelled: it starts again, with all its attempts. */
export async function reopenIfCancelled(db: Db, id: string): Promise<boolean> {
  const matched = await db.change(
    sql`UPDATE ${t}
        SET ${assign(t, { status: TaskStatus.PENDING, activation: Activation.ACTIVE, retryCount: 0 })},
            ${t.crashCount} = 0, ${t.errorCode} = NULL, ${t.errorMessage} = NULL, ${t.finishedTime} = NULL,
            ${t.nextExecuteTime} = NOW(3), ${t.updateTime} = NOW(3)
      WHERE ${t.id} = ${id} AND ${is(t.status, TaskStatus.CANCELLED)} AND ${is(t.errorCode, 'CANCELLED')}`,
  );
  return matched === 1;
}

/** Cancels a task that is not running (ENG-14). */
export async function cancelIfWaiting(db: Db, id: string, reason: TaskError): Promise<boolean> {
  const matched = await db.change(
    sql`UPDATE ${t}
        SET ${assign(t, { status: TaskStatus.CANCELLED, retryCount: t.maxRetryCount })},
            ${setError(reason)},
            ${t.finishedTime} = NOW(3), ${t.updateTime} = NOW(3)
      WHERE ${t.id} = ${id} AND ${isPendingOrFailed(t)}`,
  );
  return matched === 1;
}

/** Ends a failed task that no retry could continue. It keeps its error. */
export async function cancelIfFailed(db: Db, id: string): Promise<boolean> {
  const matched = await db.change(
    sql`UPDATE ${t} SET ${assign(t, { status: TaskStatus.CANCELLED })}, ${t.finishedTime} = NOW(3), ${t.updateTime} = NOW(3)
      WHERE ${t.id} = ${id} AND ${is(t.status, TaskStatus.FAILED)}`,
  );
  return matched === 1;
}

/** Lists tasks that match one of the codes or one of the business keys, by id (ENG-4). */
export async function listTasksBySelectors(
  db: Db,
  selectors: { codes: readonly string[]; businessKeys: readonly string[]; stage: StageName; limit: number },
): Promise<TaskRow[]> {
  const conditions = [
    ...(selectors.codes.length > 0 ? [sql`${t.taskCode} IN (${selectors.codes})`] : []),
    ...(selectors.businessKeys.length > 0 ? [sql`${t.businessKey} IN (${selectors.businessKeys})`] : []),
  ];
  if (conditions.length === 0) return [];
  return db.many<TaskRow>(
    sql`SELECT ${TASK_COLUMNS} FROM ${t} WHERE (${joined(conditions, ' OR ')}) AND ${t.stage} = ${selectors.stage}
      ORDER BY ${t.id}
      LIMIT ${selectors.limit}`,
  );
}

/** The tasks that an automatic run would take now. For a manual run without selectors (ENG-4, LCK-5). */
export async function listDueTasks(db: Db, stage: StageName, limit: number): Promise<TaskRow[]> {
  return db.many<TaskRow>(
    sql`SELECT ${TASK_COLUMNS} FROM ${t.by('idx_task_claim')}
      WHERE ${t.claimable} = 1 AND ${t.stage} = ${stage} AND ${t.nextExecuteTime} <= NOW(3)
      ORDER BY ${t.nextExecuteTime}, ${t.retryCount}, ${t.id} LIMIT ${limit}`,
  );
}

/** Whether a full refresh of the partner waits, runs, or has failed and waits for a person (ACC-14). */
export async function hasUnfinishedRefresh(db: Db, partnerOrgId: string): Promise<boolean> {
  // A full refresh recalculates all accounts of the partner. It belongs to no push, so its `pushId` is 0.
  const task = await db.maybeOne(
    sql`SELECT ${t.id} FROM ${t.by('idx_task_push')}
      WHERE ${t.pushId} = 0 AND ${t.stage} = 'account-full' AND ${t.partnerOrgId} = ${partnerOrgId}
        AND ${isUnfinished(t)} LIMIT 1`,
  );
  return task !== null;
}

/**
 * Locks a partner's waiting tasks at a stage that belong to no push (`pushId` 0), whether they are due or not. Skips
 * those that another transaction has locked.
 */
export async function lockWaitingTasks(
  db: Db,
  where: { stage: StageName; partnerOrgId: string },
): Promise<TaskRow[]> {
  const waiting = isPendingOrFailed(t);
  const candidates = await db.many(
    sql`SELECT ${pick(t, 'id')} FROM ${t.by('idx_task_push')}
      WHERE ${t.pushId} = 0 AND ${t.stage} = ${where.stage} AND ${waiting}
        AND ${t.partnerOrgId} = ${where.partnerOrgId}`,
  );
  if (candidates.length === 0) return [];
  return db.many<TaskRow>(
    sql`SELECT ${TASK_COLUMNS} FROM ${t} WHERE ${t.id} IN (${candidates.map((task) => task.id)}) AND ${waiting}
      ORDER BY ${t.id}
        FOR UPDATE SKIP LOCKED`,
  );
}

/** Marks a task that this transaction has just created as failed, so that it waits for a person (DIF-16). */
export async function failNewTask(db: Db, id: string, failure: TaskError): Promise<void> {
  await db.changeExactly(
    1,
    'setting a task aside',
    sql`UPDATE ${t}
        SET ${assign(t, { status: TaskStatus.FAILED, retryCount: t.maxRetryCount })},
            ${setError(failure)}, ${t.updateTime} = NOW(3)
      WHERE ${t.id} = ${id} AND ${is(t.status, TaskStatus.PENDING)} AND ${t.runningAttempt} = 0`,
  );
}
