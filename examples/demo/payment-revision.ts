/**
 * Scene 4: Lin revises her order, which is handed over to Wang in the meantime. The revision becomes invalid, its locks
 * are released, and its session is cleaned up (LCK-19, LCK-29, SES-1).
 *
 * To stop the revision halfway, the scene pauses the refresh of accounts and changes the verification of the last bill.
 * The revision then waits for that bill's refresh.
 */
import { setTimeout as pause } from 'node:timers/promises';
import { runTasks } from '../../src/cli/commands/tasks.ts';
import {
  ADMIN_API,
  LIN,
  listBills,
  locksText,
  openSession,
  STAGE_PAUSED_FOR_REVISION,
  type Submitted,
  showSession,
  submit,
  WANG,
  waitFor,
} from './payment-api.ts';
import { verifyBills } from './payment-bills.ts';
import { requestFor, type Scene, showVersion } from './payment-scene.ts';

/** A pause of a stage takes effect within two seconds (ENG-14). */
const PAUSE_EFFECTIVE_MS = 2_000;

/** Hands the order over between two batches of its revision (LCK-29). */
export async function invalidateRevision(scene: Scene, order: Submitted) {
  const { world, say, bills } = scene;
  say({
    en: `\n4. Lin revises the order, to add roofs ${bills[0].platformStationId} and ${bills[5].platformStationId}.`,
    zh: `\n4. Lin 修改付款单：增加屋顶 ${bills[0].platformStationId} 和 ${bills[5].platformStationId}。`,
  });
  await world.admin.post(`${ADMIN_API}/stages/${STAGE_PAUSED_FOR_REVISION}/pause`);
  try {
    const revision = await beginRevision(scene, order);
    say({
      en: '   Meanwhile the order is handed over to Wang. From now on only Wang may revise it, so this revision becomes invalid.',
      zh: '   与此同时，付款单移交给 Wang：只有创建人可以修改，因此这次修改失效。',
    });
    await world.admin.post(`${ADMIN_API}/payment-orders/${order.orderId}/creator`, { creatorUserId: WANG });
    // Runs the waiting revision now, instead of after its retry delay, so that it notices the hand-over.
    await runTasks(world.admin, { stage: 'payment-submit', taskCodes: [revision.taskCode] });
    return await waitForCancellation(scene, order, revision);
  } finally {
    await world.admin.post(`${ADMIN_API}/stages/${STAGE_PAUSED_FOR_REVISION}/resume`);
  }
}

/** Submits a revision. It reserves one bill, then waits for another whose figures are being refreshed. */
async function beginRevision(
  { world, say, partnerOrgId, bills }: Scene,
  order: Submitted,
): Promise<Submitted> {
  const sessionId = await openSession(world.admin, {
    ...requestFor(partnerOrgId, bills),
    creatorUserId: LIN,
    paymentOrderId: order.orderId,
  });
  await pause(PAUSE_EFFECTIVE_MS);
  await verifyBills(world.admin, [bills[5]], 'UNQUALIFIED', 'marked by mistake');
  await verifyBills(world.admin, [bills[5]], 'VERIFIED');
  const revision = await submit(world.admin, sessionId);
  const task = await waitFor(
    'the revision to wait for a bill',
    () =>
      world.admin.get<{ errorCode: string | null; retryCount: number }>(
        `${ADMIN_API}/tasks/${revision.taskCode}`,
      ),
    ({ retryCount }) => retryCount > 0,
  );
  const all = await listBills(world.admin, revision);
  const reserved = all.filter(({ lockStatus }) => lockStatus === 'RESERVED').length;
  say({
    en:
      `   Roof ${bills[5].platformStationId} was rejected by mistake and then corrected. The ` +
      `revision waits until the figures of this roof are refreshed (${task.errorCode}).`,
    zh: `   屋顶 ${bills[5].platformStationId} 被误标为不合格后已更正；在其数据刷新前，修改处于等待（${task.errorCode}）。`,
  });
  say({
    en: `   So far the revision has reserved ${reserved} new bill. The other ${all.length - reserved} are already locked by the order.`,
    zh: `   目前已预占 ${reserved} 张账单，并保留付款单已占用的 ${all.length - reserved} 张。`,
  });
  return revision;
}

async function waitForCancellation(scene: Scene, order: Submitted, revision: Submitted) {
  const { world, say } = scene;
  const session = await waitFor(
    'the revision and its session to be cancelled',
    () => showSession(world.admin, revision.sessionId),
    ({ status }) => status === 'CANCELLED' || status === 'PUBLISHED',
  );
  const version = await showVersion(scene, revision);
  const lockedByRevision = (await listBills(world.admin, revision)).filter(
    ({ lockStatus }) => lockStatus !== null,
  );
  const locksOfOrder = locksText(await listBills(world.admin, order));
  say({
    en: `   The lock of the revision is released (${locksText(lockedByRevision)}). The status of its version is ${version?.versionBuildStatus}.`,
    zh: `   释放其预占（${locksText(lockedByRevision)}）；版本状态为 ${version?.versionBuildStatus}。`,
  });
  say({
    en: `   The status of Lin's session is ${session.status}. The order itself has not changed (${locksOfOrder}).`,
    zh: `   随后清理其会话：${session.status}。付款单保持原状（${locksOfOrder}）。`,
  });
  return {
    session: session.status,
    failureCode: version?.failureCode ?? null,
    version: version?.versionBuildStatus ?? null,
    locks: locksText(lockedByRevision),
    order: locksOfOrder,
  };
}
