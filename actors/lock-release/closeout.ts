/**
 * Closes an invalid revision once all its reserved locks are released (LCK-19): cancels its phases and its version, and
 * detaches the submit from its session. Another task cancels the session itself (SES-1).
 *
 * A revision (a session with the mode REVISE) changes a published payment order. It becomes invalid if, for example,
 * the order is handed over to another person before the new version is published.
 */

import { INVALID_REVISE } from '../../src/domain/payments/orders/payment-submit.ts';
import { isInvalidRevise } from '../../src/domain/payments/orders/revise.ts';
import { TaskFailure } from '../../src/errors/errors.ts';
import { SelectionSession } from '../../src/store/entities/selection.ts';
import { countLocks } from '../../src/store/payments/locks/lock-releases.ts';
import { cancelOpenPhases } from '../../src/store/payments/orders/submit-batches.ts';
import type { Transaction } from '../../src/store/transaction.ts';
import type { ReleaseContext } from './context.ts';

/** Version and session store this code, to show in which phase the submit ended. */
export const CLOSEOUT_PHASE = 'AUTH_REVISE_INVARIANT_RESERVED_RELEASED';

/**
 * Locks become ACTIVE only after publishing, so an invalid revision must have none. This is checked before the first
 * lock is released, and at the end.
 * @throws Failure `ACTIVE_LOCKS_LEFT`
 */
export async function refuseActiveLocks(tx: Transaction, { scope, version }: ReleaseContext): Promise<void> {
  const active = await countLocks(tx, { ...scope, statuses: ['ACTIVE'] });
  if (active === 0) return;
  throw new TaskFailure('ACTIVE_LOCKS_LEFT', { versionId: version.id, active });
}

/**
 * The caller has locked version and order, and has found no RESERVED lock. @throws Failure `CLOSEOUT_REFUSED`
 */
export async function closeOut(tx: Transaction, context: ReleaseContext): Promise<void> {
  const { version, order } = context;
  await refuseActiveLocks(tx, context);
  const session = await tx.lock(SelectionSession, version.sessionId);
  const revise = { session, paymentOrderId: order.id, orderCreateUserId: order.createUserId };
  const values = { sessionId: version.sessionId, versionId: version.id, status: version.versionBuildStatus };
  if (!isInvalidRevise(revise)) throw new TaskFailure('CLOSEOUT_REFUSED.valid', values);
  if (version.versionBuildStatus !== 'BUILD_FAILED')
    throw new TaskFailure('CLOSEOUT_REFUSED.version', values);
  if (!session?.hasFailedSubmitOf(version)) throw new TaskFailure('CLOSEOUT_REFUSED.session', values);
  await cancelOpenPhases(tx, version.id);
  version.closeOut({ code: INVALID_REVISE, phase: CLOSEOUT_PHASE });
  session.detachSubmit(INVALID_REVISE, CLOSEOUT_PHASE);
}
