/**
 * The demo's payment scenes, all through the operators' API: a submit that is published, one that fails and releases
 * its bills, a release that is refused, a revision that loses its right to the order, and the results of audit and
 * bank. At the end no bill is locked any more, so that the partner's next push is not refused.
 *
 * The scenes use six bills and two clerks. Lin's order has `bills[1]` to `bills[4]`. Wang selects `bills[0]` and
 * `bills[3]`. Lin's revision tries to add `bills[0]` and `bills[5]`.
 */

import { ApiClient } from '../../src/cli/client/api-client.ts';
import { createApproverToken } from '../errands/second-parties.ts';
import type { DemoContext } from './demo-context.ts';
import { openSession, WANG } from './payment-api.ts';
import { chooseBills, verifyBills, waitForStatuses } from './payment-bills.ts';
import { enterResults } from './payment-results.ts';
import { invalidateRevision } from './payment-revision.ts';
import { requestFor, roofs, type Scene } from './payment-scene.ts';
import { failPermanently, publish, refuseRelease } from './payment-submits.ts';
import type { PaymentScenes } from './payment-verdict.ts';

/** @returns null if earlier runs have used up the example's bills; the demo then prints this and skips the payments */
export async function runPaymentScenes(context: DemoContext): Promise<PaymentScenes | null> {
  const { world, say } = context;
  const { partnerOrgId, orgCode } = world.example.partners[0]!;
  const bills = await chooseBills(world.admin, partnerOrgId);
  say({
    en: '\nPayments. A payment first locks its bills, so that they cannot be changed or paid twice.',
    zh: '\n付款。付款前先占用账单，期间他人不能付款或更改。',
  });
  if (bills === null) {
    say({
      en: 'Earlier runs have paid all bills that this part needs. Use --fresh to start again with new data.',
      zh: '可供演示的账单在之前的运行中已全部付款；使用 --fresh 重新开始。',
    });
    return null;
  }
  const scene: Scene = { ...context, partnerOrgId, bills };
  const { published, failed } = await submitCompetingOrders(scene, orgCode);
  const refused = await refuseRelease(scene, published.order);
  const revised = await invalidateRevision(scene, published.order);
  const approver = new ApiClient(world.url, await createApproverToken(world.store));
  const results = await enterResults(scene, published.order, approver);
  return { published: published.seen, failed: failed.seen, refused, revised, results };
}

/** Scenes 1 and 2: Lin's submit is published, and Wang's fails. */
export async function submitCompetingOrders(scene: Scene, orgCode: string) {
  const { world, say, partnerOrgId, bills } = scene;
  say({
    en: `\nSix bills of ${orgCode} for ${bills[0].billYearMonth} are verified: ${roofs(bills)}.`,
    zh: `\n核对 ${orgCode} ${bills[0].billYearMonth} 账期的六张账单：${roofs(bills)}。`,
  });
  await verifyBills(world.admin, bills, 'VERIFIED');
  await waitForStatuses(
    world.admin,
    partnerOrgId,
    bills,
    bills.map(() => 'PAYABLE'),
  );
  const competingSessionId = await openCompetingSession(scene);
  const published = await publish(scene);
  const failed = await failPermanently(scene, published.order, competingSessionId);
  return { published, failed };
}

/** Wang selects bills while all of them are free. Before Wang submits, another order takes one of them. */
function openCompetingSession({ world, say, partnerOrgId, bills }: Scene): Promise<string> {
  say({
    en: `Wang selects two of them (${roofs([bills[0], bills[3]])}), but does not submit yet.`,
    zh: `Wang 选择了其中两张（${roofs([bills[0], bills[3]])}），但尚未提交。`,
  });
  return openSession(world.admin, { ...requestFor(partnerOrgId, [bills[0], bills[3]]), creatorUserId: WANG });
}
