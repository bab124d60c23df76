/**
 * Cancels a selection session (PAY-7). If its submit is running, the version first gets its final status, while its row
 * is locked. Then its bill locks are released (`SUBMIT_CANCEL`). If a build is still running, it finds that the version
 * is not BUILDING any more, and writes nothing.
 */
import { INVALID_REVISE, isUnpublished } from '../../../domain/payments/orders/payment-submit.ts';
import { SESSION_STATUS_WORDS } from '../../../domain/payments/payment-words.ts';
import { taskError } from '../../../domain/tasks/task-error.ts';
import { BusyError } from '../../../errors/errors.ts';
import { recordOperation } from '../../../store/audit/operation-audit.ts';
import { PaymentOrderVersion } from '../../../store/entities/payment.ts';
import { SelectionSession } from '../../../store/entities/selection.ts';
import { lockOrder } from '../../../store/payments/orders/payment-orders.ts';
import { cancelOpenPhases } from '../../../store/payments/orders/submit-batches.ts';
import { findSession } from '../../../store/payments/selection/sessions.ts';
import type { Store } from '../../../store/store.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { acceptLockRelease } from '../locks/accept-lock-release.ts';
import { noSuchSession, refuse } from '../refusals.ts';

interface CancelCommand {
  readonly actor: string;
  readonly reason: string | null;
}

/** @throws RefusedError `SESSION_ENDED`, `ALREADY_PUBLISHED`, `SESSION_INVALIDATED` */
export async function cancelPaymentSession(
  store: Store,
  sessionId: string,
  command: CancelCommand,
): Promise<void> {
  await store.transaction('cancel session', async (tx) => {
    const { session, version } = await lockForCancel(tx, sessionId);
    requireCancellable(session, version);
    const before = { status: session.status };
    if (version !== null && isUnpublished(version.versionBuildStatus))
      await giveUpVersion(tx, version, command);
    // The transaction writes the changes of locked entities automatically.
    session.cancel();
    await recordOperation(tx, {
      actor: command.actor,
      action: 'PAYMENT_SESSION_CANCEL',
      target: sessionId,
      before,
      after: { status: 'CANCELLED' },
      reason: command.reason,
    });
  });
}

/**
 * Locks version, order and session (ENG-17). The session names the version (`activeSubmitId`), so it is first read
 * without a lock. The version is null if the session has no submit.
 */
async function lockForCancel(
  tx: Transaction,
  sessionId: string,
): Promise<{ session: SelectionSession; version: PaymentOrderVersion | null }> {
  const beforeLock = await findSession(tx, sessionId);
  if (beforeLock === null) throw noSuchSession(sessionId);
  const version =
    beforeLock.activeSubmitId === null ? null : await tx.lock(PaymentOrderVersion, beforeLock.activeSubmitId);
  if (version !== null) await lockOrder(tx, version.paymentOrderId);
  const session = await tx.lock(SelectionSession, sessionId);
  if (session === null) throw noSuchSession(sessionId);
  if (session.activeSubmitId !== beforeLock.activeSubmitId)
    throw new BusyError(`session ${sessionId}, which was just submitted`);
  return { session, version };
}

function requireCancellable(session: SelectionSession, version: PaymentOrderVersion | null): void {
  const { status } = session;
  if (status === 'CANCELLED')
    throw refuse('SESSION_ENDED', {
      en: 'This selection is already cancelled.',
      zh: '这次选单已撤销。',
    });
  if (status === 'PUBLISHED' || status === 'PUBLISHED_LOCK_SYNCING')
    throw refuse('ALREADY_PUBLISHED', {
      en: `This selection can no longer be cancelled: its status is ${status}. Revise or void its order instead.`,
      zh: `这次选单的状态为“${SESSION_STATUS_WORDS[status].zh}”，不能撤销。请修改或作废付款单。`,
    });
  // This session ends by itself: the lock release closes it, and the clean-up cancels it (LCK-19, SES-1).
  if (session.invalidatedFlag === 1 || version?.failureCode === INVALID_REVISE)
    throw refuse('SESSION_INVALIDATED', {
      en: 'This selection is invalid and will be cleaned up automatically.',
      zh: '这次选单已失效，将自动清理。',
    });
}

async function giveUpVersion(
  tx: Transaction,
  version: PaymentOrderVersion,
  { actor, reason }: CancelCommand,
): Promise<void> {
  const phase = version.versionBuildStatus;
  version.giveUp('CANCELLED', phase, taskError('SUBMIT_CANCEL', { actor }));
  await cancelOpenPhases(tx, version.id);
  await acceptLockRelease(tx, {
    paymentOrderVersionId: version.id,
    lockReleaseReason: 'SUBMIT_CANCEL',
    actor,
    ...(reason === null ? {} : { note: reason }),
  });
}
