/** `rooftally demo fail-submit`: the first two payment scenes, with Qinggeng's bills of the running month. */
import type { ApiClient } from '../../../src/cli/client/api-client.ts';
import { getPartner, PARTNERS_PATH } from '../../../src/cli/client/read-partners.ts';
import type { ClusterStatus } from '../../../src/cli/client/read-status.ts';
import { untilInterrupted } from '../../../src/cli/interruption.ts';
import { say as inLanguage, type Say } from '../../../src/cli/output/say.ts';
import { shanghaiMonth } from '../../../src/domain/month.ts';
import { Failure } from '../../../src/errors/errors.ts';
import { ADMIN_API, LIN, listAll, listBills, locksText, waitFor } from '../payment-api.ts';
import { BILLS_NEEDED, chooseBills, type SceneBills } from '../payment-bills.ts';
import type { Scene } from '../payment-scene.ts';
import { submitCompetingOrders } from '../payment-story.ts';
import { connectToDemo } from './connect.ts';

export async function failSubmit(): Promise<void> {
  const admin = connectToDemo();
  const say: Say = (line) => console.log(typeof line === 'string' ? line : inLanguage(line));
  const { partnerOrgId, orgCode, paused, paymentCycle } = await getPartner(admin, 'QINGGENG');
  if (paused)
    throw new Failure('PAUSED', {
      en: `The partner is paused. Run: rooftally resume --partner ${orgCode}`,
      zh: `合作方已暂停。请运行：rooftally resume --partner ${orgCode}`,
    });
  const bills = await prepareBills(admin, partnerOrgId);
  say({
    en: "This month's bills are not due yet, so the partner's payment cycle is lifted until this command ends.",
    zh: '本月账单尚未到期，因此在本命令运行期间临时取消该合作方的付款周期。',
  });
  // The first Ctrl-C lets the command finish, so that the cycle is restored.
  void untilInterrupted();
  try {
    await setPaymentCycle(admin, partnerOrgId, null);
    await submitAndVoid({ world: { admin }, say, partnerOrgId, bills }, orgCode);
  } finally {
    await setPaymentCycle(admin, partnerOrgId, paymentCycle);
  }
}

async function setPaymentCycle(
  admin: ApiClient,
  partnerOrgId: string,
  paymentCycle: string | null,
): Promise<void> {
  await admin.put(`${PARTNERS_PATH}/${partnerOrgId}`, { paymentCycle, reason: 'tutorial' });
  await waitFor(
    "the partner's accounts to be refreshed",
    async () => (await admin.get<Pick<ClusterStatus, 'partners'>>(`${ADMIN_API}/workload`)).partners,
    (busy) => busy.every((partner) => partner.partnerOrgId !== partnerOrgId),
  );
}

async function submitAndVoid(scene: Scene, orgCode: string): Promise<void> {
  const { admin } = scene.world;
  const { published, failed } = await submitCompetingOrders(scene, orgCode);
  for (const { order } of [published, failed])
    await admin.post(`${ADMIN_API}/payment-orders/${order.orderId}/void`, { reason: 'tutorial' });
  const released = await waitFor(
    'the locks of the voided order to be released',
    () => listBills(admin, published.order),
    (orderBills) => orderBills.every(({ lockStatus }) => lockStatus === 'RELEASED'),
  );
  scene.say({
    en: `\n3. The failed task is cancelled. Both orders are voided, so that the bills can be pushed again (${locksText(released)}).`,
    zh: `\n3. 撤销失败的任务，作废两张付款单，使这些账单可以再次报送（${locksText(released)}）。`,
  });
}

async function prepareBills(admin: ApiClient, partnerOrgId: string): Promise<SceneBills> {
  const month = shanghaiMonth(Date.now());
  const matched = await listAll(
    admin,
    `differences?partnerOrgId=${partnerOrgId}&billYearMonth=${month}&status=MATCHED`,
  );
  if (matched.length < BILLS_NEEDED)
    throw new Failure('NO_BILLS', {
      en: `Qinggeng's bills of ${month} are missing. In the demo without --cluster, run: rooftally push .stack/demo/qinggeng.csv --watch`,
      zh: `缺少晴耕 ${month} 的账单。请在不带 --cluster 的演示中运行：rooftally push .stack/demo/qinggeng.csv --watch`,
    });
  // A month gets its snapshots when its first selection session is opened.
  const session = { partnerOrgId, months: [month], creatorUserId: LIN };
  const { id } = await admin.post<{ id: string }>(`${ADMIN_API}/payment-sessions`, session);
  try {
    return (await waitFor('six unpaid bills', () => chooseBills(admin, partnerOrgId, [month]), Boolean))!;
  } finally {
    await admin.post(`${ADMIN_API}/payment-sessions/${id}/cancel`, { reason: 'tutorial' });
  }
}
