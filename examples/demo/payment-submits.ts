/**
 * Scenes 1 to 3: a submit that is published, one that fails permanently and is released, and a release that is refused.
 *
 * Lin's order has `bills[1]` to `bills[4]`. Wang has selected `bills[0]` and `bills[3]` before. Each scene returns the
 * states that it has seen, which `payment-verdict.ts` checks.
 */
import { ApiError } from '../../src/cli/client/api-client.ts';
import { grouped } from '../../src/domain/decimal-text.ts';
import type { DemoContext } from './demo-context.ts';
import {
  ADMIN_API,
  LIN,
  listBills,
  locksText,
  openSession,
  type Submitted,
  showOrder,
  showSession,
  submit,
  waitFor,
} from './payment-api.ts';
import { requestFor, roofs, type Scene, showVersion } from './payment-scene.ts';

/** Scene 1 (PAY-2 to PAY-5). */
export async function publish(scene: Scene) {
  const { world, say, partnerOrgId, bills } = scene;
  const selected = bills.slice(1, 5);
  say({
    en: `\n1. Lin selects ${roofs(selected)} and submits them for payment.`,
    zh: `\n1. Lin 选择 ${roofs(selected)} 并提交。`,
  });
  const sessionId = await openSession(world.admin, {
    ...requestFor(partnerOrgId, selected),
    creatorUserId: LIN,
  });
  const order = await submit(world.admin, sessionId);
  const session = await waitFor(
    'the submit to be published',
    () => showSession(world.admin, sessionId),
    ({ status }) => status === 'PUBLISHED' || status === 'SUBMIT_FAILED',
  );
  await waitFor(
    'the audit plan',
    () => showOrder(world.admin, order.orderId),
    ({ auditStatus }) => auditStatus === 'PENDING',
  );
  const shown = await showOrder(world.admin, order.orderId);
  const held = await listBills(world.admin, order);
  for (const bill of held)
    say({
      en: `   roof ${bill.platformStationId}: ${grouped(bill.amount)} CNY, locked`,
      zh: `   屋顶 ${bill.platformStationId}：${grouped(bill.amount)} 元，已占用`,
    });
  say({
    en:
      `   Published as order ${shown.orderNo}, version ` +
      `${shown.currentPublishVersion}. The approval status is ` +
      `${shown.auditStatus}.`,
    zh: `   已发布为付款单 ${shown.orderNo}，版本 ${shown.currentPublishVersion}；审核状态 ${shown.auditStatus}。`,
  });
  return { order, seen: { session: session.status, locks: locksText(held) } };
}

/** Scene 2: one of the selected bills already belongs to another order (LCK-3). */
export async function failPermanently(scene: Scene, publishedOrder: Submitted, sessionId: string) {
  const { world, say, bills } = scene;
  say({
    en: `\n2. Wang submits. Roof ${bills[0].platformStationId} is free and is reserved, but roof ${bills[3].platformStationId} is already locked by Lin's order.`,
    zh: `\n2. Wang 现在提交：屋顶 ${bills[0].platformStationId} 可用并已预占，屋顶 ${bills[3].platformStationId} 属于 Lin 的付款单。`,
  });
  const order = await submit(world.admin, sessionId);
  const session = await waitFor(
    'the second submit to end',
    () => showSession(world.admin, sessionId),
    ({ status }) => status === 'PUBLISHED' || status === 'SUBMIT_FAILED',
  );
  const version = await showVersion(scene, order);
  say({
    en: `   Wang's submission fails permanently, ${version?.failureCode}: ${version?.failureMessage}.`,
    zh: `   最终失败，${version?.failureCode}：${version?.failureMessage}。`,
  });
  const held = await waitFor(
    'its locks to be released',
    () => listBills(world.admin, order),
    (orderBills) => orderBills.every(({ lockStatus }) => lockStatus === 'RELEASED'),
  );
  const others = locksText(await listBills(world.admin, publishedOrder));
  say({
    en: `   The bill that it had reserved is released (${locksText(held)}). Lin's order keeps its locks (${others}).`,
    zh: `   释放其预占（${locksText(held)}）。Lin 的付款单保留占用（${others}）。`,
  });
  await world.admin.post(`${ADMIN_API}/payment-sessions/${sessionId}/cancel`, { reason: 'taken by another' });
  say({ en: '   Wang cancels the session.', zh: '   Wang 放弃该会话。' });
  const seen = {
    session: session.status,
    failureCode: version?.failureCode ?? null,
    locks: locksText(held),
    others,
  };
  return { order, seen };
}

/** Scene 3: a published order cannot be released with the reason of a failed submit (LCK-3, LCK-13). */
export async function refuseRelease({ world, say }: Scene, order: Submitted) {
  say({
    en: `\n3. An operator tries to release the locks of Lin's published order, with the reason BUILD_FAILED.`,
    zh: '\n3. 有人请求将 Lin 已发布的付款单按失败释放（BUILD_FAILED）。',
  });
  const answer = await askForRelease(world.admin, order.versionId);
  const locks = locksText(await listBills(world.admin, order));
  say(
    answer.code === null
      ? { en: '   It was NOT refused.', zh: '   没有被拒绝。' }
      : { en: `   Refused, ${answer.text}`, zh: `   已拒绝，${answer.text}` },
  );
  say({ en: `   No lock was released (${locks}).`, zh: `   没有释放任何占用（${locks}）。` });
  return { code: answer.code, locks };
}

/** @returns the server's refusal; `code` is null if the request was accepted */
async function askForRelease(admin: DemoContext['world']['admin'], paymentOrderVersionId: string) {
  const body = { paymentOrderVersionId, lockReleaseReason: 'BUILD_FAILED' };
  try {
    await admin.post(`${ADMIN_API}/lock-releases`, body);
    return { code: null, text: '' };
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    return { code: error.code, text: `${error.status} ${error.problem.detail ?? error.code}` };
  }
}
