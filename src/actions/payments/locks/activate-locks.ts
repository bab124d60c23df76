/**
 * Activation phase of a submit, after its version was published (PAY-5). Step by step, its reserved locks become ACTIVE.
 *
 * Only in a revision: locks of kept bills move to the new version, and then the removed bills are released from the
 * version published before. The phase waits while a release of another version of the order is unfinished.
 *
 * Next: `planAudit` in `plan-audit.ts`.
 * Protected by: the rows of both versions. The earlier one is locked first, so that its releases cannot run during a
 * step.
 */

import { inSteps } from '../../../domain/in-steps.ts';
import { ORDER_BILL_IDS_MAX } from '../../../domain/payments/locks/lock-release.ts';
import type { SubmitTaskData } from '../../../domain/payments/orders/payment-submit.ts';
import type { ClaimedTask, TaskResult } from '../../../engine/stage-handler.ts';
import { assert, TaskFailure } from '../../../errors/errors.ts';
import { PaymentOrderVersion } from '../../../store/entities/payment.ts';
import {
  activateReserved,
  type KeptBill,
  listBillsWithLiveLocks,
  listKeptBills,
  relabelLocks,
} from '../../../store/payments/locks/lock-activation.ts';
import {
  findPublishedBefore,
  findVersion,
  type VersionRow,
} from '../../../store/payments/orders/payment-orders.ts';
import { filterMoved } from '../../../store/stations/company-moves.ts';
import { lockGuards, platformStationGuard } from '../../../store/tasks/guards.ts';
import { recordProgressIfRunning } from '../../../store/tasks/running-tasks.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { afterPayment } from '../../ledger/after-change.ts';
import type { Submit } from '../orders/submit-context.ts';
import { beginPhase } from '../orders/submit-context.ts';
import { createPhaseTask } from '../orders/submit-task.ts';
import { addLiveLocks } from '../selection/session-figures.ts';
import { acceptLockRelease } from './accept-lock-release.ts';
import { postponeWhileReleasing } from './unfinished-releases.ts';

/** About how many locks one transaction changes. The kept bills of a station stay together. */
const LOCKS_PER_STEP = 2000;

/**
 * Called before the submit's own version is locked, because versions are locked in ascending order. Returns null if no
 * version was published before.
 */
export async function lockEarlierVersion(tx: Transaction, data: SubmitTaskData): Promise<VersionRow | null> {
  const version = await findVersion(tx, data.paymentOrderVersionId);
  const earlier = version === null ? null : await findPublishedBefore(tx, version);
  return earlier === null ? null : tx.lock(PaymentOrderVersion, earlier.id);
}

/** Does one step. The engine calls it again while it returns `continues`. */
export async function activateLocks(tx: Transaction, task: ClaimedTask, submit: Submit): Promise<TaskResult> {
  const { version, progress } = submit;

  // Only in a revision: find the version published before, and wait while another version has an open release.
  const earlier = await findPublishedBefore(tx, version);
  await postponeWhileReleasing(tx, version);

  // Marks the phase as running. Throws if it has ended and must not run again.
  beginPhase(task, submit);
  const locksMax = progress.batchSize ?? LOCKS_PER_STEP;

  // 1. While locks are RESERVED, make the next ones ACTIVE. This needs no cursor, so `lastItemId` stays as it is.
  const activated = await activateReserved(tx, version, locksMax);
  if (activated > 0)
    return saveProgress(tx, task, submit, { lastItemId: progress.lastItemId, processed: activated });

  // Only in a revision: move the locks of kept bills. `lastItemId` is the last platform station that is done.
  const kept = await listKeptBills(tx, version.id, progress.lastItemId, locksMax);
  if (kept.length > 0) {
    await moveKeptLocks(tx, submit, earlier, kept);
    await addLiveLocks(tx, version.sessionId, kept.length);
    return saveProgress(tx, task, submit, {
      lastItemId: kept.at(-1)!.platformStationId,
      processed: kept.length,
    });
  }

  // 2. No lock is left: the session is PUBLISHED, and the last phase gets its task.
  return finish(tx, task, submit, earlier);
}

async function saveProgress(
  tx: Transaction,
  task: ClaimedTask,
  { progress }: Submit,
  done: { lastItemId: string; processed: number },
): Promise<TaskResult> {
  progress.advance(task, done.lastItemId, done.processed);
  await recordProgressIfRunning(tx, task, { phase: progress.batchPhase, processed: progress.processedCount });
  return { kind: 'continues' };
}

async function moveKeptLocks(
  tx: Transaction,
  { version, partnerOrgId }: Submit,
  earlier: VersionRow | null,
  kept: readonly KeptBill[],
): Promise<void> {
  assert(earlier !== null, `version ${version.id} keeps bills, but nothing was published before it`);
  const lost = kept.find(
    (bill) =>
      bill.lockOrderId !== version.paymentOrderId || bill.lockDataVersion !== earlier.targetDataVersion,
  );
  if (lost !== undefined) {
    const { orderBillId, platformStationId, billYearMonth } = lost;
    throw new TaskFailure('KEPT_LOCK_MISSING', {
      orderBillId,
      platformStationId,
      billYearMonth,
      versionId: earlier.id,
    });
  }
  // Rare: the revision has given a month the new company of its period, and the books follow (HIS-3).
  const moved = await filterMoved(
    tx,
    kept.map((bill) => ({ ...bill, partnerOrgId })),
  );
  await lockGuards(
    tx,
    moved.map(({ platformStationId }) => ({ key: platformStationGuard(platformStationId) })),
  );
  await relabelLocks(
    tx,
    version,
    earlier,
    kept.map(({ lockId, orderBillId }) => ({ lockId: lockId!, orderBillId })),
  );
  await afterPayment(tx, { freed: moved });
}

async function finish(
  tx: Transaction,
  task: ClaimedTask,
  submit: Submit,
  earlier: VersionRow | null,
): Promise<TaskResult> {
  const { version, session, progress } = submit;
  // The kept locks have moved, so the earlier version now holds only bills that the revision has removed.
  const removed = earlier === null ? [] : await listBillsWithLiveLocks(tx, earlier);
  session.move(version, 'PUBLISHED_LOCK_SYNCING', 'PUBLISHED');
  // The phase ends before the releases are requested. Until then, releases from the earlier version are refused
  // (LCK-3).
  progress.finish(task);
  for (const orderBillIds of inSteps(removed, ORDER_BILL_IDS_MAX)) {
    await acceptLockRelease(tx, {
      paymentOrderVersionId: earlier!.id,
      lockReleaseReason: 'REVISE_REMOVED',
      selection: { orderBillIds },
      actor: task.taskCode,
    });
  }
  await createPhaseTask(tx, 'AUDIT_PLAN', submit);
  return {
    kind: 'succeeded',
    finalResult: 'FULL_SUCCESS',
    result: { activated: progress.processedCount, removed: removed.length },
  };
}
