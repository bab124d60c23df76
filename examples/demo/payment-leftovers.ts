/**
 * Cancels the payment sessions and orders that an interrupted run of the demo left behind. Otherwise their locks would
 * refuse bills that this run pushes.
 */
import { ApiError } from '../../src/cli/client/api-client.ts';
import type { DemoContext } from './demo-context.ts';
import {
  ADMIN_API,
  CLERKS,
  listAll,
  listBills,
  type OrderBill,
  type OrderView,
  type SessionView,
  STAGE_PAUSED_FOR_REVISION,
  showOrder,
  waitFor,
} from './payment-api.ts';

/** Statuses in which a session can still be cancelled. A cancelled or published session needs no cleaning up. */
const OPEN_STATUSES = ['SELECTING', 'SUBMITTING', 'SUBMIT_FAILED', 'PUBLISHING'];

/** Only cleans up after the demo's own clerks. If the last run was complete, there is nothing to clean up. */
export async function clearLeftovers(context: DemoContext): Promise<void> {
  const { world, say } = context;
  // The revision scene pauses this stage, and an interrupted run may not have resumed it.
  await world.admin.post(`${ADMIN_API}/stages/${STAGE_PAUSED_FOR_REVISION}/resume`);
  const query = `partnerOrgId=${world.example.partners[0]!.partnerOrgId}`;
  for (const session of await listAll<SessionView>(world.admin, `payment-sessions?${query}`)) {
    if (!CLERKS.includes(session.creatorUserId) || !OPEN_STATUSES.includes(session.status)) continue;
    const ended = await isAccepted(world.admin.post(`${ADMIN_API}/payment-sessions/${session.id}/cancel`));
    if (ended)
      say({
        en: `Cancelled session ${session.id}, which an interrupted run had left open.`,
        zh: `放弃中断运行留下的会话 ${session.id}。`,
      });
  }
  for (const order of await listAll<OrderView>(world.admin, `payment-orders?${query}&status=OPEN`))
    if (CLERKS.includes(order.creatorUserId)) await clearOrder(context, order.id);
}

/**
 * Checks every version, because the locks of a failed or cancelled version may still be in the middle of their release.
 */
async function clearOrder(context: DemoContext, orderId: string): Promise<void> {
  const { world } = context;
  const { versions } = await showOrder(world.admin, orderId);
  for (const { paymentOrderVersionId: versionId, versionBuildStatus } of versions) {
    const readBills = () => listBills(world.admin, { orderId, versionId });
    const held = (await readBills()).filter(isLocked);
    if (held.length === 0) continue;
    if (versionBuildStatus === 'PUBLISHED') await releaseBills(context, orderId, versionId, held);
    await waitFor(
      'the locks of an interrupted run to be released',
      readBills,
      (bills) => !bills.some(isLocked),
    );
  }
}

/**
 * Voids the order. If a part of it was paid, it cannot be voided; then the other bills are reported as failed payments.
 */
async function releaseBills(
  { world, say }: DemoContext,
  orderId: string,
  paymentOrderVersionId: string,
  held: readonly OrderBill[],
): Promise<void> {
  const path = `${ADMIN_API}/payment-orders/${orderId}`;
  say({
    en: `Releasing ${held.length} bill(s) of order ${orderId}, which an interrupted run had left open.`,
    zh: `中断运行留下的付款单 ${orderId} 释放其 ${held.length} 张账单。`,
  });
  if (await isAccepted(world.admin.post(`${path}/void`, { reason: 'of an interrupted demo' }))) return;
  for (const { orderBillId } of held) {
    const eventId = `demo-${paymentOrderVersionId}-${orderBillId}-back`;
    const results = [{ eventId, outcome: 'FAILED', orderBillId }];
    // This is refused for a bill that was paid or excluded. Such a bill is being released already.
    await isAccepted(world.admin.post(`${path}/payment-results`, { paymentOrderVersionId, results }));
  }
}

function isLocked({ lockStatus }: OrderBill): boolean {
  return lockStatus === 'RESERVED' || lockStatus === 'ACTIVE';
}

/** Returns false if the server refused the request because the session or order has already left the required state. */
async function isAccepted(request: Promise<unknown>): Promise<boolean> {
  try {
    await request;
    return true;
  } catch (error) {
    if (error instanceof ApiError && error.status === 409) return false;
    throw error;
  }
}
