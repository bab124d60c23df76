/**
 * Loads the rows that a release of bill locks works with. It locks the payment order's version, and then the order
 * (LCK-12, ENG-17).
 */
import { type LockReleaseIdentity, releasedStatuses } from '../../src/domain/payments/locks/lock-release.ts';
import { PAYMENT_REASONS } from '../../src/domain/payments/results/payment-result.ts';
import { type CodedText, codedText } from '../../src/domain/tasks/task-error.ts';
import { type Failure, TaskFailure } from '../../src/errors/errors.ts';
import { PaymentOrder, PaymentOrderVersion } from '../../src/store/entities/payment.ts';
import type { ReleaseScope } from '../../src/store/payments/locks/lock-releases.ts';
import { watchOrder } from '../../src/store/payments/orders/order-changes.ts';
import { findBatch, type SeenBatch } from '../../src/store/payments/orders/submit-batches.ts';
import { findSession, type SessionRow } from '../../src/store/payments/selection/sessions.ts';
import type { Transaction } from '../../src/store/transaction.ts';

export interface ReleaseContext {
  /** The request: version, reason, and the bills if only some are released. */
  readonly identity: LockReleaseIdentity;
  readonly version: PaymentOrderVersion;
  readonly order: PaymentOrder;
  /** Read without a lock. To change the session, lock it first. */
  readonly session: SessionRow;
  /** The row that shows the progress of the version's releases, and which task is working on them. Not locked. */
  readonly batch: SeenBatch;
  /** The bill locks to release. */
  readonly scope: ReleaseScope;
}

/** @throws Failure `RELEASE_CONTEXT_MISSING` if a row does not exist; none is created here */
export async function lockContext(tx: Transaction, identity: LockReleaseIdentity): Promise<ReleaseContext> {
  const { paymentOrderVersionId: versionId, orderBillIds, lockReleaseReason } = identity;
  // A release after results changes neither row, so it runs beside the parts of a large file (ENG-23).
  const way = PAYMENT_REASONS.some((one) => one === lockReleaseReason) ? 'share' : 'lock';
  const version = await tx[way](PaymentOrderVersion, versionId);
  if (version === null) throw missing(codedText('version', { id: versionId }));
  const order = await tx[way](PaymentOrder, version.paymentOrderId);
  if (order === null) throw missing(codedText('order', { id: version.paymentOrderId }));
  // Releases that share the order commit one after the other, because each locks the batch row. So the last one sees
  // that no bill lock is left, and that the order is done (EVT-10).
  await watchOrder(tx, order.id);
  const session = await findSession(tx, version.sessionId);
  if (session === null) throw missing(codedText('session', { id: version.sessionId }));
  const batch = await findBatch(tx, versionId, 'LOCK_RELEASE');
  if (batch === null) throw missing(codedText('phaseBatch', { phase: 'LOCK_RELEASE', id: versionId }));
  const scope = { version, statuses: releasedStatuses(lockReleaseReason), orderBillIds };
  return { identity, version, order, session, batch, scope };
}

function missing(row: CodedText): Failure {
  return new TaskFailure('RELEASE_CONTEXT_MISSING', { row });
}
