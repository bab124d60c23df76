/** Scene 5: results of audit and bank for the published order, and the release of its locks (PAY-6, DEC-13, DEC-14). */
import type { ApiClient } from '../../src/cli/client/api-client.ts';
import { grouped } from '../../src/domain/decimal-text.ts';
import { ADMIN_API, listBills, locksText, type Submitted, waitFor } from './payment-api.ts';
import { type SceneBill, waitForStatuses } from './payment-bills.ts';
import type { Scene } from './payment-scene.ts';

/** Why a lock was released, in words. */
const REASON_WORDS: Readonly<Record<string, string>> = {
  PAYMENT_SUCCESS: 'paid in full',
  PAYMENT_FAIL: 'payment failed',
  REVIEW_APPROVED_UNQUALIFIED: 'rejected in the audit',
};

export async function enterResults(scene: Scene, order: Submitted, approver: ApiClient) {
  const { world, say, partnerOrgId, bills } = scene;
  // The order contains the four middle bills of the scene's six.
  const [firstPaid, secondPaid, unpaid, unqualified] = await orderBillsOf(scene, order, bills.slice(1, 5));
  const orderPath = `${ADMIN_API}/payment-orders/${order.orderId}`;
  const version = { paymentOrderVersionId: order.versionId };
  say({
    en:
      '\n5. The approver approves the order, except for roof ' +
      `${unqualified!.platformStationId}, whose meter was read incorrectly.`,
    zh: `\n5. 审核通过付款单，屋顶 ${unqualified!.platformStationId} 除外：电表读数有误。`,
  });
  await approver.post(`${orderPath}/audit-results`, {
    ...version,
    eventId: `demo-${order.versionId}-audit`,
    result: 'APPROVED',
    unqualifiedBills: [{ orderBillId: unqualified!.orderBillId, reason: 'meter read wrongly' }],
  });
  say({
    en: `   The bank has paid ${grouped(firstPaid!.amount)} CNY and ${grouped(secondPaid!.amount)} CNY. The payment of ${grouped(unpaid!.amount)} CNY has failed, because the account is closed.`,
    zh: `   银行已支付 ${grouped(firstPaid!.amount)} 元和 ${grouped(secondPaid!.amount)} 元；${grouped(unpaid!.amount)} 元付款失败：账户已注销。`,
  });
  const paidTime = new Date().toISOString();
  const paid = [firstPaid!, secondPaid!].map(({ orderBillId, amount }) => ({
    eventId: `demo-${order.versionId}-${orderBillId}`,
    outcome: 'PAID',
    orderBillId,
    amount,
    paidTime,
  }));
  const { orderBillId } = unpaid!;
  const failed = {
    eventId: `demo-${order.versionId}-${orderBillId}`,
    outcome: 'FAILED',
    orderBillId,
    reason: '账户已注销',
  };
  await world.admin.post(`${orderPath}/payment-results`, { ...version, results: [...paid, failed] });
  const settled = await waitFor(
    'the locks of the settled bills to be released',
    () => listBills(world.admin, order),
    (all) => all.every(({ lockStatus }) => lockStatus === 'RELEASED'),
  );
  // For all six bills. The first and the last were never in the published order.
  const statuses = ['PAYABLE', 'PAID', 'PAID', 'PAYABLE', 'UNQUALIFIED', 'PAYABLE'];
  await waitForStatuses(world.admin, partnerOrgId, bills, statuses);
  for (const bill of settled)
    say({
      en: `   roof ${bill.platformStationId}: lock released, ${REASON_WORDS[bill.releaseReason ?? '']} (${bill.releaseReason})`,
      zh: `   屋顶 ${bill.platformStationId}：已释放（${bill.releaseReason}）`,
    });
  say({
    en: '   The two paid bills now have the status PAID. The bill whose payment has failed can be selected again.',
    zh: '   已付款的两张账单状态为 PAID；付款失败的一张可以重新选择。',
  });
  return { locks: locksText(settled) };
}

async function orderBillsOf({ world }: Scene, order: Submitted, bills: readonly SceneBill[]) {
  const byPartnerBill = new Map(
    (await listBills(world.admin, order)).map((bill) => [bill.partnerBillId, bill]),
  );
  return bills.map((bill) => byPartnerBill.get(bill.partnerBillId)!);
}
