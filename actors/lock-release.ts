/**
 * Lock-release stage: releases bill locks that are not needed any more, for example because a submit has failed or a
 * bill was paid, and no others (LCK rules). It works in steps, each in its own transaction. After a failed submit,
 * each step checks again that the order's version was not published meanwhile (the publish boundary).
 *
 * The identity of a release is its version, its reason and perhaps a list of bills. All releases of a version share one
 * row of `selection_submit_batch` (`batch`). It shows their progress, and only the task that owns it may release locks.
 *
 * Reads: version, order, session.
 * Writes: bill locks, batch, progress; after an invalid revision also version and session.
 * Next: the account stage, at stations with proposals or a change of company; the clean-up of invalid sessions.
 * Protected by: slot, task row, version row.
 */

import { acceptSessionCleanup } from '../src/actions/payments/selection/accept-session-cleanup.ts';
import {
  type LockReleaseIdentity,
  readIdentity,
  releasedStatuses,
} from '../src/domain/payments/locks/lock-release.ts';
import type { StageName } from '../src/domain/tasks/stage.ts';
import { taskError } from '../src/domain/tasks/task-error.ts';
import type {
  ClaimedTask,
  StageHandler,
  StatusChange,
  TaskResult,
  TaskResults,
} from '../src/engine/stage-handler.ts';
import { type Failure, TaskFailure } from '../src/errors/errors.ts';
import type { SubmitBatch } from '../src/store/entities/payment.ts';
import { countLocks } from '../src/store/payments/locks/lock-releases.ts';
import { advancePaidSum } from '../src/store/payments/orders/order-figures.ts';
import { findVersion, lockOrderIfFree } from '../src/store/payments/orders/payment-orders.ts';
import { lockBatch } from '../src/store/payments/orders/submit-batches.ts';
import { lockClaimedTask, recordProgressIfRunning } from '../src/store/tasks/running-tasks.ts';
import type { TaskRow } from '../src/store/tasks/tasks.ts';
import type { Transaction } from '../src/store/transaction.ts';
import { closeOut, refuseActiveLocks } from './lock-release/closeout.ts';
import { lockContext, type ReleaseContext } from './lock-release/context.ts';
import { progressOf, type ReleaseProgress, resetCursor } from './lock-release/progress.ts';
import { isBeyondBoundary, refuseAtBoundary } from './lock-release/publish-boundary.ts';
import {
  becomeBatchOwner,
  isBatchOwnedByOther,
  lockFreeBatch,
  releaseNextBatch,
} from './lock-release/release-batch.ts';

/** How long a release waits while another release of the same version is running. */
const OTHER_RELEASE_WAIT_MS = 500;
const LOCKS_LEFT = 'LOCKS_LEFT';

export function lockReleaseActor(): StageHandler {
  return {
    stage: 'lock-release' satisfies StageName,
    work,
    onFailure,
    onStatusChange,
  };
}

async function work(tx: Transaction, tasks: readonly ClaimedTask[]): Promise<TaskResults> {
  const results = new Map<string, TaskResult>();
  for (const task of tasks) results.set(task.id, await workStep(tx, task));
  return results;
}

/** One transaction: releases the next locks, or ends the task if no lock is left. */
async function workStep(tx: Transaction, claimed: ClaimedTask): Promise<TaskResult> {
  // 1. Read from the task which locks to release, and lock the rows of the order's version.
  const task = await lockClaimedTask(tx, claimed);
  const identity = requireIdentity(task);
  if (identity.lockReleaseReason === 'REVIEW_REJECTED') return cancelHistoricalRejection(identity);
  const context = await lockContext(tx, identity);
  const progress = progressOf(task);

  // Rare: the version was published after all and needs its locks, or another of its releases is running.
  if (isBeyondBoundary(context)) return refuseAtBoundary(tx, context, progress);
  if (await isBatchOwnedByOther(tx, task, context.batch))
    return { kind: 'postponed', dueInMs: OTHER_RELEASE_WAIT_MS, busy: true };
  // Rare: the session was not allowed to revise its order. The step throws if its version has ACTIVE locks.
  const isInvalidRevision = identity.lockReleaseReason === 'INVALID_REVISE_SESSION';
  const isFirstStep = progress.batchCount === 0;
  if (isInvalidRevision && isFirstStep) await refuseActiveLocks(tx, context);

  // 2. Release the next group of locks. If more may follow, the engine calls this function again. A bank's file
  //    requests many small releases: each ends in one transaction, so that none waits for the batch row of another.
  const outcome = await releaseNextBatch(tx, task, context, progress);
  if (outcome.kind === 'released' && !outcome.isLast) return { kind: 'continues' };
  if (outcome.kind === 'published') return refuseAtBoundary(tx, context, progress);

  // 3. No lock is left: end the release. An invalid revision also has its version and session closed.
  const reached = outcome.kind === 'released' ? outcome.progress : progress;
  await finishBatch(tx, task, context, reached);
  // The parts of a file leave this to the last of their releases (ORD-1).
  if (await lockOrderIfFree(tx, context.order.id)) await advancePaidSum(tx, context.order.id);
  if (isInvalidRevision) {
    await closeOut(tx, context);
    await acceptSessionCleanup(tx, { ...context.session, partnerOrgId: task.partnerOrgId });
  }
  return succeeded(context, reached);
}

/** @throws Failure `BAD_TASK_IDENTITY` if the task's data does not match its code. The task is retried (LCK-9). */
function requireIdentity(task: TaskRow): LockReleaseIdentity {
  const parsed = readIdentity(task);
  if ('identity' in parsed) return parsed.identity;
  throw new TaskFailure('BAD_TASK_IDENTITY.release', { taskCode: task.taskCode, fault: parsed.fault });
}

/**
 * A rejected audit releases no locks; tasks with this reason exist only in old data. They are cancelled without reading
 * their version, batch or locks (LCK-11).
 */
function cancelHistoricalRejection({ paymentOrderVersionId }: LockReleaseIdentity): TaskResult {
  return { kind: 'cancelled', ...taskError('REVIEW_REJECTED', { versionId: paymentOrderVersionId }) };
}

/**
 * Checks that no lock of this release is left, and marks the batch as DONE. The locks are counted even if the batch is
 * DONE already, because another release may have finished it (LCK-18).
 * @throws Failure `LOCKS_LEFT`
 */
async function finishBatch(
  tx: Transaction,
  task: TaskRow,
  context: ReleaseContext,
  progress: ReleaseProgress,
): Promise<void> {
  const left = await countLocks(tx, context.scope);
  if (left > 0) throw new TaskFailure(LOCKS_LEFT, { left, versionId: context.version.id });
  const batch = await lockFreeBatch(tx, task, context);
  if (batch.batchStatus === 'DONE') return;
  becomeBatchOwner(task, batch, progress);
  batch.finish(task);
}

/** The summary stays with the task (LCK-24). */
function succeeded({ identity, version }: ReleaseContext, progress: ReleaseProgress): TaskResult {
  const { releasedCount, batchCount } = progress;
  const values = { reason: identity.lockReleaseReason, versionId: version.id, releasedCount, batchCount };
  return {
    kind: 'succeeded',
    finalResult: 'FULL_SUCCESS',
    result: progress,
    summary: taskError('released', values),
  };
}

/**
 * Earlier steps stay committed (LCK-22). The failure is written to the batch row here, because the transaction that
 * failed was rolled back.
 */
async function onFailure(tx: Transaction, claimed: ClaimedTask, failure: Failure): Promise<TaskResult> {
  const task = await lockClaimedTask(tx, claimed);
  const batch = await lockBatchOf(tx, task);
  if (batch !== null && (await shouldFailBatch(tx, task, batch))) batch.fail(task, failure);
  // The task's cursor has passed locks that are still live, so the next attempt must begin with the first lock.
  if (failure.code === LOCKS_LEFT) await recordProgressIfRunning(tx, task, resetCursor(progressOf(task)));
  return { kind: 'failed', failure };
}

/**
 * Whether a failure is written to the batch row. It is not if another run is working on the batch. If the batch is
 * DONE, it was finished by an earlier release (LCK-18). Then it depends on the locks: if this release has locks left,
 * it has failed to release them, and the batch shows that. If none are left, something else has failed, for example
 * closing the revision, and the batch stays DONE.
 */
async function shouldFailBatch(tx: Transaction, task: TaskRow, batch: SubmitBatch): Promise<boolean> {
  if (await isBatchOwnedByOther(tx, task, batch)) return false;
  return batch.batchStatus !== 'DONE' || (await hasLocksLeft(tx, task));
}

/** The batch row is locked, so no other release of the version can change this number meanwhile. */
async function hasLocksLeft(tx: Transaction, task: TaskRow): Promise<boolean> {
  const parsed = readIdentity(task);
  if ('fault' in parsed) return false;
  const { paymentOrderVersionId, lockReleaseReason, orderBillIds } = parsed.identity;
  const version = await findVersion(tx, paymentOrderVersionId);
  if (version === null) return false;
  const statuses = releasedStatuses(lockReleaseReason);
  return (await countLocks(tx, { version, statuses, orderBillIds })) > 0;
}

/**
 * Called when the task was cancelled or has failed permanently. A batch that it left RUNNING is marked as failed, so
 * that another release can use it.
 */
async function onStatusChange(
  tx: Transaction,
  task: TaskRow,
  change: StatusChange,
  reason: string,
): Promise<void> {
  if (change === 'REOPENED') return;
  const batch = await lockBatchOf(tx, task);
  if (batch?.batchStatus !== 'RUNNING' || batch.ownerTaskId !== task.id) return;
  batch.fail(task, { ...taskError('releaseEnded', { change, code: reason }), code: reason });
}

async function lockBatchOf(tx: Transaction, task: TaskRow): Promise<SubmitBatch | null> {
  const parsed = readIdentity(task);
  return 'identity' in parsed ? lockBatch(tx, parsed.identity.paymentOrderVersionId, 'LOCK_RELEASE') : null;
}
