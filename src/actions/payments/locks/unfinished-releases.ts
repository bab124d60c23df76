/**
 * Checks whether locks of an order are still being released. Call this before the order's locks are counted,
 * or the count would include locks that are about to end (PAY-5).
 */
import { BusyError } from '../../../errors/errors.ts';
import { countUnfinishedReleases } from '../../../store/payments/locks/order-releases.ts';
import { listVersions } from '../../../store/payments/orders/payment-orders.ts';
import type { Transaction } from '../../../store/transaction.ts';

/**
 * Returns at once if no other version of this order has an unfinished release.
 * @throws BusyError otherwise. The engine then rolls back and runs the caller's task again later; this is no failure.
 */
export async function postponeWhileReleasing(
  tx: Transaction,
  version: { readonly id: string; readonly paymentOrderId: string },
): Promise<void> {
  const others = (await listVersions(tx, version.paymentOrderId)).filter((other) => other.id !== version.id);
  const unfinished = await countUnfinishedReleases(
    tx,
    others.map((other) => other.id),
  );
  if (unfinished > 0)
    throw new BusyError(
      `${unfinished} releases of earlier versions of order ${version.paymentOrderId} have not ended`,
    );
}
