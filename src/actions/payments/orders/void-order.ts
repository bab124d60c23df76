/**
 * Voids an order (PAY-7, DEC-13). Nothing of it may have been paid, and no submit of it may be running. Then the locks
 * of all its versions are released. An older version may still hold locks, because their own release has failed or was
 * cancelled.
 *
 * Two kinds of locks occur here. `lockWithVersions` locks database rows for this transaction. `releaseAll` creates the
 * tasks that release bill locks.
 */

import { isCurrentVersion, isUnpublished } from '../../../domain/payments/orders/payment-submit.ts';
import { BusyError } from '../../../errors/errors.ts';
import { recordOperation } from '../../../store/audit/operation-audit.ts';
import { type PaymentOrder, PaymentOrderVersion } from '../../../store/entities/payment.ts';
import {
  findOrder,
  listVersions,
  lockOrder,
  type OrderRow,
  type VersionRow,
} from '../../../store/payments/orders/payment-orders.ts';
import { holdsLiveLocks } from '../../../store/payments/orders/reservations.ts';
import { hasAnyPayment } from '../../../store/payments/results/payment-facts.ts';
import { findSession } from '../../../store/payments/selection/sessions.ts';
import type { Store } from '../../../store/store.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { requireNotAtBank } from '../lists/sent-to-bank.ts';
import { acceptLockRelease } from '../locks/accept-lock-release.ts';
import { noSuchOrder, refuse, requireOpenOrder } from '../refusals.ts';

interface VoidCommand {
  readonly actor: string;
  readonly reason: string | null;
}

/** @throws RefusedError `ORDER_NOT_OPEN`, `ORDER_PAID`, `SENT_TO_BANK`, `SUBMIT_UNDER_WAY` */
export async function voidOrder(store: Store, orderId: string, command: VoidCommand): Promise<void> {
  await store.transaction('void order', async (tx) => {
    const { order, versions } = await lockWithVersions(tx, orderId);
    requireOpenOrder(order);
    if (await hasAnyPayment(tx, orderId))
      throw refuse('ORDER_PAID', {
        en: `Payment order ${order.orderNo} cannot be voided: a part of it was paid.`,
        zh: `付款单 ${order.orderNo} 已有付款，不能作废。`,
      });
    await requireNotAtBank(tx, order, command.actor);
    await refuseRunningSubmit(tx, order, versions);
    order.void();
    await releaseAll(tx, versions, command);
    await recordOperation(tx, {
      actor: command.actor,
      action: 'PAYMENT_ORDER_VOID',
      target: orderId,
      before: { orderStatus: 'OPEN' },
      after: { orderStatus: 'VOID' },
      reason: command.reason,
    });
  });
}

/**
 * Locks all versions in ascending order, then their order (ENG-17). Each version is locked by its key, so that no other
 * row is locked.
 */
async function lockWithVersions(
  tx: Transaction,
  orderId: string,
): Promise<{ order: PaymentOrder; versions: readonly VersionRow[] }> {
  if ((await findOrder(tx, orderId)) === null) throw noSuchOrder(orderId);
  const locked = new Set<string>();
  for (const { id } of await listVersions(tx, orderId)) {
    await tx.lock(PaymentOrderVersion, id);
    locked.add(id);
  }
  const order = await lockOrder(tx, orderId);
  if (order === null) throw noSuchOrder(orderId);
  // New versions are created while the order's row is locked, so this list is complete.
  const versions = await listVersions(tx, orderId);
  // A version that was created meanwhile is not locked. If it is still being submitted, the caller refuses anyway.
  // Otherwise the request must be repeated.
  if (versions.some(({ id, versionBuildStatus }) => !locked.has(id) && !isUnpublished(versionBuildStatus)))
    throw new BusyError(`order ${orderId}, which was just submitted`);
  return { order, versions };
}

/**
 * Refuses to void the order while a submit is running. Locks that are just being reserved, or moved to the new version,
 * would not be released.
 */
async function refuseRunningSubmit(
  tx: Transaction,
  order: OrderRow,
  versions: readonly VersionRow[],
): Promise<void> {
  // "Unpublished" means BUILDING or BUILT. Failed and cancelled versions do not count.
  const unpublished = versions.find((version) => isUnpublished(version.versionBuildStatus));
  if (unpublished !== undefined)
    throw refuse('SUBMIT_UNDER_WAY', {
      en: `Payment order ${order.orderNo} is being submitted. Cancel the submission first.`,
      zh: `付款单 ${order.orderNo} 正在提交。请先撤销提交。`,
    });
  // A submit also runs for a while after publishing, until its bill locks are active.
  const published = versions.find((version) => isCurrentVersion(order, version));
  const session = published === undefined ? null : await findSession(tx, published.sessionId);
  if (session?.status === 'PUBLISHED_LOCK_SYNCING')
    throw refuse('SUBMIT_UNDER_WAY', {
      en: `The submission of payment order ${order.orderNo} is just ending. Try again in a moment.`,
      zh: `付款单 ${order.orderNo} 正在完成提交，请稍后再试。`,
    });
}

/** The rows of all versions are locked. So no lock can be reserved, moved or released while they are counted. */
async function releaseAll(
  tx: Transaction,
  versions: readonly VersionRow[],
  { actor, reason }: VoidCommand,
): Promise<void> {
  for (const version of versions) {
    if (!(await holdsLiveLocks(tx, version))) continue;
    const release = {
      paymentOrderVersionId: version.id,
      lockReleaseReason: 'ORDER_VOID',
      actor,
      ...(reason === null ? {} : { note: reason }),
    };
    await acceptLockRelease(tx, release);
  }
}
