/**
 * Decides what happens to tasks whose work failed (ENG-13). The work was rolled back, so the result is written in
 * another transaction, by the same attempt. After an outage the tasks wait, and no attempt is counted. Otherwise the
 * failure says whether the task may be retried, and the task's type says when. A stage can decide differently in
 * `onFailure` (ACC-10).
 */
import { routeOf } from '../../queues/route.ts';
import { parentTraceOf } from '../domain/parent-trace.ts';
import { taskError } from '../domain/tasks/task-error.ts';
import { BusyError, causeOf, Failure, FencedOutError, toFailure } from '../errors/errors.ts';
import { lockRunningTasks } from '../store/tasks/running-tasks.ts';
import type { Transaction } from '../store/transaction.ts';
import type { Engine } from './engine.ts';
import { type InfrastructureFault, infrastructureFaultOf } from './infrastructure-fault.ts';
import { hasMetLock } from './lock-wait.ts';
import type { ClaimedTask, StageHandler, TaskResult, TaskResults } from './stage-handler.ts';
import { isUnreadableTask } from './unreadable-task.ts';

/** When work that found a lease or guard busy is due again. */
export const BUSY_DUE_IN_MS = 500;

const WAITS_FOR_LOCK: TaskResult = { kind: 'outage', isLockWait: true, ...taskError('LOCK_WAIT', {}) };

export interface FailedRun {
  /** The error of the work itself. */
  readonly thrown: unknown;
  /** The error of the transaction that tried to store `thrown` in the task's row; null before any such error. */
  readonly recordingError: unknown;
}

/** Whether the infrastructure is at fault. The latest error decides. */
export function faultOf({ thrown, recordingError }: FailedRun): InfrastructureFault | null {
  return infrastructureFaultOf(recordingError ?? thrown);
}

/** @throws FencedOutError if a task no longer belongs to this worker */
export async function resultsOfFailedRun(
  handler: StageHandler,
  tx: Transaction,
  tasks: readonly ClaimedTask[],
  failed: FailedRun,
): Promise<TaskResults> {
  const results = new Map<string, TaskResult>();
  const locked = await lockRunningTasks(tx, tasks);
  if (locked.length < tasks.length)
    throw new FencedOutError(`a task at ${handler.stage}, on recording that its work broke`);
  for (const task of tasks) results.set(task.id, await resultOf(handler, tx, task, failed));
  return results;
}

async function resultOf(
  handler: StageHandler,
  tx: Transaction,
  task: ClaimedTask,
  failed: FailedRun,
): Promise<TaskResult> {
  const { thrown, recordingError } = failed;
  if (faultOf(failed) === 'outage') {
    const { code, text, coded } = toFailure(recordingError ?? thrown);
    return { kind: 'outage', code, text, coded };
  }
  if (recordingError !== null) return postponeUnrecorded(task, recordingError);
  if (hasMetLock(thrown)) return WAITS_FOR_LOCK;
  if (thrown instanceof BusyError) return { kind: 'postponed', dueInMs: BUSY_DUE_IN_MS, busy: true };
  const failure = toFailure(thrown);
  if (handler.onFailure === undefined || isUnreadableTask(failure)) return { kind: 'failed', failure };
  return handler.onFailure(tx, task, failure);
}

/**
 * Used if the failure itself cannot be recorded, which is a bug. The task waits for the longest retry delay, with
 * the reason shown, and no attempt is counted. So it is not retried at once and does not block other tasks.
 */
function postponeUnrecorded(task: ClaimedTask, recordingError: unknown): TaskResult {
  return {
    kind: 'postponed',
    dueInMs: routeOf(task.stage).backOff(task.maxRetryCount, Math.random()),
    error: taskError('NOT_RECORDED.failure', causeOf(recordingError)),
  };
}

/**
 * Reports only unexpected errors. Expected ones, such as a locked month or a busy guard, are in the task row. An outage
 * that affects several tasks is reported once.
 */
export function reportUnexpected(engine: Engine, tasks: readonly ClaimedTask[], thrown: unknown): void {
  if (tasks.length > 1 && infrastructureFaultOf(thrown) === 'outage') {
    engine.observer.warn(`${tasks[0]!.stage}: ${tasks.length} tasks wait for the end of an outage`, thrown);
    return;
  }
  const isExpected =
    thrown instanceof BusyError ||
    hasMetLock(thrown) ||
    (thrown instanceof Failure && thrown.affects !== 'platform');
  if (isExpected) return;
  for (const { stage, taskCode, taskData } of tasks)
    engine.observer.warn(`${stage} ${taskCode}`, thrown, parentTraceOf(taskData));
}
