/**
 * Writes the event `order.changed` (EVT-10). An order's step is derived from its row, its versions and its bill locks,
 * so no single statement changes it. But every transaction that changes one of these locks the order. So the order's
 * state is read when it is locked, and compared just before the commit.
 *
 * The lock is held until the commit, so the events of one order get their ids in the order of its changes.
 */
import { isDeepStrictEqual } from 'node:util';
import { COMPANY_FEED } from '../../../domain/events/event.ts';
import { insertEvent } from '../../events/events.ts';
import type { Transaction } from '../../transaction.ts';
import { getOrderProgress } from '../session-and-order-lists.ts';

/** By outermost transaction. It may lock an order several times, and only the first state counts. */
const comparedOrders = new WeakMap<Transaction, Set<string>>();

/** `lockOrder` calls this. Code that locks or creates an order in another way calls it before it changes anything. */
export async function watchOrder(tx: Transaction, paymentOrderId: string): Promise<void> {
  const before = await getOrderProgress(tx, paymentOrderId);
  tx.atEnd(async (outermost) => {
    const compared = comparedOrders.getOrInsert(outermost, new Set());
    if (compared.has(paymentOrderId)) return;
    compared.add(paymentOrderId);
    const after = await getOrderProgress(outermost, paymentOrderId);
    if (isDeepStrictEqual(after, before)) return;
    const { partnerOrgId, orderNo, step, auditStatus, publishedId, lastVersionId, lastVersionStatus } = after;
    await insertEvent(outermost, COMPANY_FEED, {
      type: 'order.changed',
      data: {
        partnerOrgId,
        paymentOrderId,
        orderNo,
        step,
        auditStatus,
        paymentOrderVersionId: publishedId,
        newestVersion:
          lastVersionId === null
            ? null
            : { paymentOrderVersionId: lastVersionId, versionBuildStatus: lastVersionStatus! },
      },
    });
  });
}
