/**
 * Session clean-up stage: cancels a session whose revision of an order became invalid, so that the order can be revised
 * again (SES-1). This waits until nothing of the session is active any more.
 *
 * Reads: tasks, operations, versions, batches, slots, locks.
 * Writes: the session.
 * Next: nothing.
 * Protected by: slot, the session's `state_version`.
 */

import type { SessionCleanupData } from '../src/actions/payments/selection/accept-session-cleanup.ts';
import { isClosedOut } from '../src/domain/payments/orders/payment-submit.ts';
import type { StageName } from '../src/domain/tasks/stage.ts';
import { codedText, type TaskError, taskError } from '../src/domain/tasks/task-error.ts';
import type { ClaimedTask, StageHandler, TaskResult, TaskResults } from '../src/engine/stage-handler.ts';
import { SelectionSession } from '../src/store/entities/selection.ts';
import { listSessionObstacles } from '../src/store/payments/selection/session-cleanups.ts';
import { findSession } from '../src/store/payments/selection/sessions.ts';
import type { Transaction } from '../src/store/transaction.ts';

/** When a session that cannot be cancelled yet is checked again. */
const CHECK_AGAIN_MS = 30_000;

export function sessionCleanupActor(): StageHandler {
  return { stage: 'session-cleanup' satisfies StageName, work };
}

async function work(tx: Transaction, tasks: readonly ClaimedTask[]): Promise<TaskResults> {
  const results = new Map<string, TaskResult>();
  for (const task of tasks) results.set(task.id, await cleanUp(tx, sessionIdOf(task)));
  return results;
}

async function cleanUp(tx: Transaction, sessionId: string): Promise<TaskResult> {
  const session = await findSession(tx, sessionId);
  if (session === null) return { kind: 'cancelled', ...taskError('NO_SUCH_SESSION', { sessionId }) };
  if (session.status === 'CANCELLED') return done(taskError('sessionCancelledBefore', { sessionId }));
  // Closed out: the lock release has marked the session as invalid, and has detached its failed submit.
  if (!isClosedOut(session))
    return checkAgainLater(taskError('SESSION_NOT_INVALIDATED', { sessionId, status: session.status }));
  const obstacles = await listSessionObstacles(tx, session);
  if (obstacles.length > 0) {
    const left = obstacles.map(({ kind, what }) => codedText(kind, { id: what }));
    return checkAgainLater(taskError('SESSION_NOT_SAFE', { sessionId, left }));
  }
  // The checks above took no lock. An unchanged `stateVersion` proves that the session is still as it was read.
  const locked = await tx.lock(SelectionSession, sessionId);
  if (!locked?.cancelIfClosedOut(session.stateVersion))
    return checkAgainLater(taskError('SESSION_CHANGED', { sessionId }));
  return done(taskError('sessionCancelled', { sessionId }));
}

/** This is no failure. The task waits as long as necessary and shows the reason. */
function checkAgainLater(error: TaskError): TaskResult {
  return { kind: 'postponed', dueInMs: CHECK_AGAIN_MS, error };
}

function done(summary: TaskError): TaskResult {
  return { kind: 'succeeded', finalResult: 'FULL_SUCCESS', summary };
}

function sessionIdOf(task: ClaimedTask): string {
  return (task.taskData as SessionCleanupData).sessionId;
}
