/**
 * Releases the next bill locks of a payment order's version, and stores the progress in the same transaction (LCK-16,
 * LCK-17, LCK-28). The progress goes to the task, and to `batch`: the row that all releases of the version share. This
 * row also names its owner, the one run of a task that may release locks now.
 *
 * In `releaseNextBatch`, `afterBatch` and `batchSize`, a batch is instead the group of locks that one transaction
 * releases. `scope` says which locks belong to the release, and the cursor is the id of the last one that is done.
 */

import { afterRelease } from '../../src/actions/ledger/after-change.ts';
import { stopsAtPublishBoundary } from '../../src/domain/payments/locks/lock-release.ts';
import { BusyError, TaskFailure } from '../../src/errors/errors.ts';
import type { SubmitBatch } from '../../src/store/entities/payment.ts';
import { listStationsWithProposals } from '../../src/store/ledger/checked-stations.ts';
import {
  isPublished,
  isRunUnderWay,
  listNextLocks,
  releaseRange,
} from '../../src/store/payments/locks/lock-releases.ts';
import { lockBatch, type SeenBatch } from '../../src/store/payments/orders/submit-batches.ts';
import { guardFromMonth, lockGuards, NO_MONTH } from '../../src/store/tasks/guards.ts';
import { recordProgressIfRunning } from '../../src/store/tasks/running-tasks.ts';
import type { TaskRow } from '../../src/store/tasks/tasks.ts';
import type { Transaction } from '../../src/store/transaction.ts';
import type { ReleaseContext } from './context.ts';
import { afterBatch, type ReleaseProgress } from './progress.ts';

/** How many locks one transaction releases, unless the batch row has a `batchSize`. */
export const BATCH_SIZE_DEFAULT = 1_000;

export type BatchOutcome =
  /** No lock is left after the cursor. */
  | { readonly kind: 'nothing-left' }
  /** `isLast`: the release names its bills, and this group had room for all of them. */
  | { readonly kind: 'released'; readonly progress: ReleaseProgress; readonly isLast: boolean }
  /** The submit seemed to have failed, but its version is published now and must keep its locks (LCK-13). */
  | { readonly kind: 'published' };

/** The caller has locked slot, task and version. */
export async function releaseNextBatch(
  tx: Transaction,
  task: TaskRow,
  context: ReleaseContext,
  progress: ReleaseProgress,
): Promise<BatchOutcome> {
  const { identity, version, scope, batch } = context;
  // True if the reason is a failed or cancelled submit, such as BUILD_FAILED.
  const onlyIfUnpublished = stopsAtPublishBoundary(identity.lockReleaseReason);
  if (onlyIfUnpublished && (await isPublished(tx, version.id))) return { kind: 'published' };
  const locks = await listNextLocks(tx, scope, progress.cursor, batchSizeOf(batch));
  const upTo = locks.at(-1)?.id;
  if (upTo === undefined) return { kind: 'nothing-left' };
  // A bill in an order claims its rest, so its release can free other bills of a station with proposals (AMT-4).
  const withProposals = await listStationsWithProposals(tx, locks);
  const isPaid = identity.lockReleaseReason === 'PAYMENT_SUCCESS';
  // A month that was not paid goes to the company of its period (HIS-4), and is no longer in an order in its account.
  await lockStations(tx, isPaid ? withProposals : locks);
  const released = await releaseRange(
    tx,
    scope,
    { after: progress.cursor, upTo },
    { reason: identity.lockReleaseReason, onlyIfUnpublished },
  );
  await afterRelease(tx, { months: locks, withProposals, isPaid });
  const newProgress = afterBatch(progress, upTo, released);
  await recordProgressIfRunning(tx, task, newProgress);
  const locked = await lockFreeBatch(tx, task, context);
  becomeBatchOwner(task, locked, progress);
  locked.advance(task, upTo, released);
  const isLast = scope.orderBillIds !== null && scope.orderBillIds.length <= batchSizeOf(batch);
  return { kind: 'released', progress: newProgress, isLast };
}

/** The inspection finds released locks through their order, and a refresh names its own months. */
function lockStations(
  tx: Transaction,
  stations: readonly { readonly platformStationId: string }[],
): Promise<void> {
  return lockGuards(
    tx,
    stations.map(({ platformStationId }) => guardFromMonth(platformStationId, NO_MONTH)),
  );
}

/** Whether another task is working on the batch. This task then waits until that run has ended (LCK-16). */
export async function isBatchOwnedByOther(
  tx: Transaction,
  task: TaskRow,
  batch: SeenBatch,
): Promise<boolean> {
  const { batchStatus, ownerTaskId, ownerAttempt } = batch;
  if (batchStatus !== 'RUNNING' || ownerTaskId === null || ownerTaskId === task.id) return false;
  return isRunUnderWay(tx, ownerTaskId, ownerAttempt ?? 0);
}

/**
 * The batch is locked after the work, so that the many releases of a bank's file run side by side.
 * @throws BusyError if another task has begun to work on it meanwhile; the work is then rolled back
 */
export async function lockFreeBatch(
  tx: Transaction,
  task: TaskRow,
  { version }: ReleaseContext,
): Promise<SubmitBatch> {
  const batch = (await lockBatch(tx, version.id, 'LOCK_RELEASE'))!;
  if (await isBatchOwnedByOther(tx, task, batch))
    throw new BusyError(`the releases of version ${version.id}`);
  return batch;
}

/** Writes to the batch which run works on it. @throws Failure `RELEASE_BATCH_CANCELLED` */
export function becomeBatchOwner(task: TaskRow, batch: SubmitBatch, progress: ReleaseProgress): void {
  if (batch.isFinal()) throw new TaskFailure('RELEASE_BATCH_CANCELLED', { batchId: batch.id });
  if (batch.isOwnedBy(task)) return;
  batch.begin(task);
  batch.lastItemId = progress.cursor;
}

function batchSizeOf({ batchSize }: SeenBatch): number {
  return batchSize === null || batchSize <= 0 ? BATCH_SIZE_DEFAULT : batchSize;
}
