/**
 * Checks whether locks of an order are still being released. Call this before the order's locks are counted,
 * or the count would include locks that are about to end (PAY-5).
 */
import { BusyError } from '../errors.ts';
import { countUnfinishedReleases } from '../store/payments/order-releases.ts';
import { listVersions } from '../store/payments/payment-orders.ts';
import type { Transaction } from '../store/transaction.ts';

/**
 * @throws BusyError if a release of another version of this order has not ended. The caller's task is then postponed.
 */
export async function requireNoRelease(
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
