/**
 * Ends a submit that has failed permanently (LCK-3). The failure is written to version and session, and the release of
 * the bill locks is requested, in the transaction that ends the phase's task. A build that may still be retried keeps
 * its locks.
 */
import {
  INVALID_REVISE,
  readSubmitData,
  type SubmitPhase,
} from '../../../domain/payments/orders/payment-submit.ts';
import { type TaskError, taskError } from '../../../domain/tasks/task-error.ts';
import type { TaskResult } from '../../../engine/stage-handler.ts';
import { assert } from '../../../errors/errors.ts';
import { PaymentOrderVersion } from '../../../store/entities/payment.ts';
import { SelectionSession } from '../../../store/entities/selection.ts';
import { lockOrder } from '../../../store/payments/orders/payment-orders.ts';
import { lockBatch } from '../../../store/payments/orders/submit-batches.ts';
import type { TaskRow } from '../../../store/tasks/tasks.ts';
import { cancelIfFailed } from '../../../store/tasks/waiting-tasks.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { acceptLockRelease } from '../locks/accept-lock-release.ts';
import { STATUS_OF_PHASE, type Submit } from './submit-context.ts';

interface SubmitFailure {
  readonly phase: SubmitPhase;
  readonly error: TaskError;
  /** The reason of the lock release. */
  readonly reason: 'BUILD_FAILED' | 'INVALID_REVISE_SESSION';
  /** The code of the task that failed. */
  readonly actor: string;
}

/**
 * Called when the phase's task has failed permanently or was cancelled; `reason` is its error code. A published version
 * keeps its locks, and its task waits for a retry. No retry can continue a version that was given up, so its task ends.
 */
export async function failSubmitOf(tx: Transaction, task: TaskRow, reason: string): Promise<void> {
  const data = readSubmitData(task.taskData);
  // Without the data, the submit is not known. The inspection finds the version that waits without a task.
  if (data === null) return;
  const { phase } = data;
  const version = await tx.lock(PaymentOrderVersion, data.paymentOrderVersionId);
  if (version === null || version.versionBuildStatus === 'PUBLISHED') return;
  if (version.versionBuildStatus === STATUS_OF_PHASE[phase])
    await giveUp(tx, version, { phase, reason, actor: task.taskCode });
  await cancelIfFailed(tx, task.id);
}

async function giveUp(
  tx: Transaction,
  version: PaymentOrderVersion,
  ended: { phase: SubmitPhase; reason: string; actor: string },
): Promise<void> {
  const { phase } = ended;
  const versionId = version.id;
  // The order's row is not changed here. Each step of a submit locks version, order, session and batch in this sequence.
  await lockOrder(tx, version.paymentOrderId);
  const session = await tx.lock(SelectionSession, version.sessionId);
  assert(session !== null, `version ${versionId} has no session`);
  const batch = await lockBatch(tx, versionId, phase);
  // The phase's batch row has the text of its last error, and the first 40 characters of the code. The text is used
  // only if it belongs to this error.
  const recorded = batch?.lastErrorCode === ended.reason.slice(0, 40) ? batch.lastError() : null;
  const error = {
    ...(recorded ?? taskError('phaseEnded', { phase, code: ended.reason })),
    code: ended.reason,
  };
  await persistFailure(
    tx,
    { version, session },
    { phase, error, reason: 'BUILD_FAILED', actor: ended.actor },
  );
}

/**
 * Ends the submit of a revision that became invalid before it was published (LCK-3, LCK-29). Its task is cancelled for
 * good.
 */
export async function endInvalidRevise(
  tx: Transaction,
  phase: SubmitPhase,
  submit: Submit,
  actor: string,
): Promise<TaskResult> {
  const { session, order } = submit;
  const error = taskError(INVALID_REVISE, {
    sessionId: session.id,
    orderId: order.orderNo,
    creator: order.createUserId,
  });
  await persistFailure(tx, submit, { phase, error, reason: INVALID_REVISE, actor });
  return { kind: 'cancelled', ...error };
}

async function persistFailure(
  tx: Transaction,
  { version, session }: Pick<Submit, 'version' | 'session'>,
  failure: SubmitFailure,
): Promise<void> {
  const { phase, error, reason, actor } = failure;
  version.giveUp('BUILD_FAILED', phase, error);
  session.failSubmit(version, phase, `${error.code}: ${error.text.en}`);
  await acceptLockRelease(tx, { paymentOrderVersionId: version.id, lockReleaseReason: reason, actor });
}
