/**
 * SQL conditions on the state of a task. Each function takes an alias of the task table. The
 * status FAILED is not final: such a task is retried while it has attempts left.
 */
import { Activation, FINAL_STATUSES, TaskStatus } from '../../domain/tasks/task-status.ts';
import { type Columns, is, type Statement, sql } from '../statement.ts';

export const UNFINISHED_STATUSES = [TaskStatus.PENDING, TaskStatus.RUNNING, TaskStatus.FAILED] as const;

/**
 * True if the task has attempts left, or a person has requested another one (ENG-4).
 * The generated column `claimable` contains this condition, so a change needs a migration.
 */
export function mayBeAttempted(task: Columns<'retryCount' | 'maxRetryCount' | 'manuallyDue'>): Statement {
  return sql`(${task.retryCount} < ${task.maxRetryCount} or ${task.manuallyDue} = 1)`;
}

/** True if the task can still run: by itself, after it is resumed, or because a person has started it. */
export function isOpen(task: Columns<'status' | 'retryCount' | 'maxRetryCount' | 'manuallyDue'>): Statement {
  return sql`(${task.status} IN (${TaskStatus.PENDING}, ${TaskStatus.RUNNING}) OR (${is(task.status, TaskStatus.FAILED)}
    AND ${mayBeAttempted(task)}))`;
}

/** Like `isOpen`, but also true for a task that has no attempts left and waits for a person. */
export function isUnfinished(task: Columns<'status'>): Statement {
  return is(task.status, UNFINISHED_STATUSES);
}

export function isFinished(task: Columns<'status'>): Statement {
  return is(task.status, FINAL_STATUSES);
}

/** True for an unfinished task that no worker holds. */
export function isPendingOrFailed(task: Columns<'status'>): Statement {
  return sql`${task.status} IN (${TaskStatus.PENDING}, ${TaskStatus.FAILED})`;
}

/** True if the task waits until a person resumes it. A task that was cancelled after its stop keeps its `activation`. */
export function isStopped(task: Columns<'status' | 'activation'>): Statement {
  return sql`(${task.activation} = ${Activation.STOPPED} AND ${isPendingOrFailed(task)})`;
}

/** True if the task is pending or running, has neither failed nor crashed, and is not stopped (STA-17, STA-18). */
export function isInFirstAttempt(
  task: Columns<'status' | 'retryCount' | 'crashCount' | 'activation'>,
): Statement {
  return sql`${task.status} IN (${TaskStatus.PENDING}, ${TaskStatus.RUNNING}) AND ${task.retryCount} = 0
    AND ${task.crashCount} = 0 AND ${task.activation} = ${Activation.ACTIVE}`;
}
