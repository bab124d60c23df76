/** An operator requests the release of a submit's bill locks (LCK-2, LCK-3). */
import { isLockReleaseReason, judgeIdentity } from '../../../domain/payments/locks/lock-release.ts';
import { isCurrentVersion } from '../../../domain/payments/orders/payment-submit.ts';
import { Failure, RefusedError } from '../../../errors/errors.ts';
import { AUDIT_TARGET_LENGTH_MAX, recordOperation } from '../../../store/audit/operation-audit.ts';
import { findVersion, lockOrder } from '../../../store/payments/orders/payment-orders.ts';
import type { Store } from '../../../store/store.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { requireNotAtBank } from '../lists/sent-to-bank.ts';
import {
  type AcceptedLockRelease,
  acceptLockRelease,
  BAD_RELEASE_IDENTITY,
  type LockReleaseRequest,
} from './accept-lock-release.ts';
import { requireEvidence } from './release-evidence.ts';

/**
 * Creates the task that releases the locks, or finds it if the request is repeated.
 * @throws RefusedError `BAD_RELEASE_IDENTITY`, `SENT_TO_BANK`; Failure `RELEASE_NOT_IMPLIED` if the stored data does not confirm the reason
 */
export async function releaseLocks(store: Store, release: LockReleaseRequest): Promise<AcceptedLockRelease> {
  const { paymentOrderVersionId, lockReleaseReason, selection } = release;
  try {
    return await store.transaction('request lock release', async (tx) => {
      await refuseIfAtBank(tx, release);
      const accepted = await acceptLockRelease(tx, release);
      // If the reason is a payment or audit result, each bill must have this result. Otherwise `requireEvidence` throws,
      // and the new task is rolled back. `isLockReleaseReason` only narrows the type.
      if (!accepted.reused && isLockReleaseReason(lockReleaseReason))
        await requireEvidence(tx, paymentOrderVersionId, lockReleaseReason, selection);
      await recordOperation(tx, {
        actor: release.actor,
        action: 'LOCK_RELEASE',
        target: accepted.businessKey.slice(0, AUDIT_TARGET_LENGTH_MAX),
        before: null,
        after: {
          paymentOrderVersionId,
          lockReleaseReason,
          selection: selection ?? 'WHOLE_SUBMISSION',
          taskCode: accepted.taskCode,
        },
        reason: release.note ?? null,
      });
      return accepted;
    });
  } catch (error) {
    if (error instanceof Failure && error.code === BAD_RELEASE_IDENTITY)
      throw new RefusedError('invalid', error.code, error.text);
    throw error;
  }
}

/**
 * Only a release by hand needs this check (LST-3). Every other reason needs a result, a voided order or a later version
 * (LCK-3). A request that names no valid version is refused by `acceptLockRelease`.
 */
async function refuseIfAtBank(tx: Transaction, release: LockReleaseRequest): Promise<void> {
  const judged = judgeIdentity({ ...release, selection: release.selection ?? null });
  if ('fault' in judged || judged.identity.lockReleaseReason !== 'COMPENSATION_RELEASE') return;
  const version = await findVersion(tx, judged.identity.paymentOrderVersionId);
  if (version === null) return;
  const order = await lockOrder(tx, version.paymentOrderId);
  if (order !== null && isCurrentVersion(order, version)) await requireNotAtBank(tx, order, release.actor);
}
