/** Releases one batch of locks and stores the progress in the same transaction (LCK-16, LCK-17, LCK-28). */
import { stopsAtPublishBoundary } from '../../src/domain/lock-release.ts';
import { Failure } from '../../src/errors.ts';
import type { SubmitBatch } from '../../src/store/entities/payment.ts';
import {
  isPublished,
  isRunUnderWay,
  listNextLockIds,
  releaseRange,
} from '../../src/store/payments/lock-releases.ts';
import { recordProgressIfRunning } from '../../src/store/tasks/running-tasks.ts';
import type { TaskRow } from '../../src/store/tasks/tasks.ts';
import type { Transaction } from '../../src/store/transaction.ts';
import type { ReleaseContext } from './context.ts';
import { afterBatch, type ReleaseProgress } from './progress.ts';

/** The number of locks in a batch whose row names no number. */
export const BATCH_SIZE_DEFAULT = 1_000;

export type BatchOutcome =
  /** No lock is left after the cursor. */
  | { readonly kind: 'nothing-left' }
  | { readonly kind: 'released'; readonly progress: ReleaseProgress }
  /** The version was published meanwhile; this is the second check of LCK-13. */
  | { readonly kind: 'published' };

/** The caller has locked slot, task, version and batch. */
export async function releaseNextBatch(
  tx: Transaction,
  task: TaskRow,
  context: ReleaseContext,
  progress: ReleaseProgress,
): Promise<BatchOutcome> {
  const { identity, version, scope, batch } = context;
  const boundary = stopsAtPublishBoundary(identity.lockReleaseReason);
  if (boundary && (await isPublished(tx, version.id))) return { kind: 'published' };
  const ids = await listNextLockIds(tx, scope, progress.cursor, batchSizeOf(batch));
  const upTo = ids.at(-1);
  if (upTo === undefined) return { kind: 'nothing-left' };
  takeBatch(task, context, progress);
  const released = await releaseRange(
    tx,
    scope,
    { after: progress.cursor, upTo },
    { reason: identity.lockReleaseReason, boundary },
  );
  const moved = afterBatch(progress, upTo, released);
  await recordProgressIfRunning(tx, task, moved);
  batch.advance(task, upTo, released);
  return { kind: 'released', progress: moved };
}

/** Whether another task is working on the batch. This task then waits until that run has ended (LCK-16). */
export async function isBatchTaken(tx: Transaction, task: TaskRow, batch: SubmitBatch): Promise<boolean> {
  const { batchStatus, ownerTaskId, ownerAttempt } = batch;
  if (batchStatus !== 'RUNNING' || ownerTaskId === null || ownerTaskId === task.id) return false;
  return isRunUnderWay(tx, ownerTaskId, ownerAttempt ?? 0);
}

/** Writes to the batch which run works on it. @throws Failure `RELEASE_BATCH_CANCELLED` */
export function takeBatch(task: TaskRow, { batch }: ReleaseContext, progress: ReleaseProgress): void {
  if (batch.isFinal())
    throw new Failure('RELEASE_BATCH_CANCELLED', `Batch ${batch.id} is cancelled and cannot run again`);
  if (batch.isOwnedBy(task)) return;
  batch.begin(task);
  batch.lastItemId = progress.cursor;
}

function batchSizeOf({ batchSize }: SubmitBatch): number {
  return batchSize === null || batchSize <= 0 ? BATCH_SIZE_DEFAULT : batchSize;
}
