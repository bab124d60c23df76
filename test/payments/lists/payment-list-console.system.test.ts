/** Two clerks take an order from its selection to the bank and back, in the console and in Chinese. */
import { readFile } from 'node:fs/promises';
import { expect } from 'chai';
import type { Page } from 'playwright-core';
import type { AskOrThrow } from '../../support/api/answer-types.ts';
import { decideOrder } from '../../support/api/approval.ts';
import { findAccessibilityProblems } from '../../support/browser/accessibility.ts';
import {
  type ConsoleWorld,
  DEFAULT_USER,
  settle,
  startConsoleWorld,
  type Visit,
} from '../../support/browser/console-world.ts';
import { askControlOrThrow, until } from '../../support/system/rooftally.ts';

/** The first start on a machine may have to download a browser. */
const START_TIMEOUT_MS = 10 * 60_000;
const STEP_TIMEOUT_MS = 60_000;
const PARTNER = '860101';
const MONTH = '2026-10';
const OF_MONTH = `billYearMonth=${MONTH}&partnerOrgId=${PARTNER}&limit=200`;

describe('console: the payment list', function () {
  this.timeout(5 * 60_000);
  let world: ConsoleWorld;
  let clerk: Visit;
  let colleague: Visit;
  let payable: string[];
  const ask: AskOrThrow = (method, path, body) => askControlOrThrow(world.system.url, method, path, body);

  before(async function () {
    this.timeout(START_TIMEOUT_MS);
    world = await startConsoleWorld();
    const { items } = await ask('GET', `/differences?${OF_MONTH}&status=MATCHED`);
    const verifications = items
      .slice(0, 30)
      .map(({ partnerBillId, acceptNo }) => ({ partnerBillId, acceptNo, partnerQueryStatus: 'VERIFIED' }));
    await ask('POST', '/verifications', { verifications });
    payable = await until('verified bills to be payable', STEP_TIMEOUT_MS, async () => {
      const snapshots = await ask('GET', `/snapshots?${OF_MONTH}&paymentStatus=PAYABLE`);
      return snapshots.items.length >= 10 ? snapshots.items.map((one) => one.partnerBillId!) : null;
    });
    clerk = await world.visit({ locale: 'zh-CN' });
    colleague = await world.visit({ locale: 'zh-CN', roles: ['clerk'] });
  });
  after(() => world?.stop());

  const select = async (count: number) => {
    const session = { partnerOrgId: PARTNER, months: [MONTH], creatorUserId: DEFAULT_USER };
    const { id } = await ask('POST', '/payment-sessions', session);
    await ask('POST', `/payment-sessions/${id}/bills`, { partnerBillIds: payable.splice(0, count) });
    return id;
  };
  /** The audit excludes the first of three bills. */
  const approveOrder = async () => {
    const { paymentOrderId: id, paymentOrderVersionId } = await ask(
      'POST',
      `/payment-sessions/${await select(3)}/submit`,
      {},
    );
    await until('the audit to open', STEP_TIMEOUT_MS, async () =>
      (await ask('GET', `/payment-orders/${id}`)).auditStatus === 'PENDING' ? true : null,
    );
    const { items } = await ask('GET', `/payment-orders/${id}/bills`);
    await decideOrder(world.system, `/payment-orders/${id}`, {
      eventId: `audit-${id}`,
      paymentOrderVersionId,
      result: 'APPROVED',
      unqualifiedBills: [{ orderBillId: items[0]!.orderBillId, reason: '合同未签' }],
    });
    return id;
  };
  const confirm = async (page: Page, label: string, reason?: string) => {
    await page.getByRole('button', { name: label, exact: true }).click();
    const dialog = page.getByRole('dialog');
    if (reason !== undefined) await dialog.getByRole('textbox').fill(reason);
    // A dialog that is still opening moves away from the mouse.
    await dialog.getByRole('button', { name: label, exact: true, disabled: false }).press('Enter');
  };
  const makeList = async (orderId: string) => {
    await clerk.open(`/payment-orders/${orderId}`);
    await confirm(clerk.page, '生成银行文件');
    await clerk.page.getByText('尚未下载', { exact: true }).waitFor();
    await settle(clerk.page);
  };

  it('LST-1 LST-6 LST-11 a clerk makes the list, downloads it, and uploads it with the results', async () => {
    const { page } = clerk;
    const orderId = await approveOrder();
    await makeList(orderId);
    // A list that is large enough for a worker would take minutes.
    const ofOrder = `**/admin/api/v1/payment-orders/${orderId}`;
    await page.route(ofOrder, async (route) => {
      const order = await ask('GET', `/payment-orders/${orderId}`);
      const begun = { status: 'UNFINISHED', isBeingMade: true, billCount: 1, amount: '50.00' };
      await route.fulfill({ json: { ...order, paymentList: { ...order.paymentList, ...begun } } });
    });
    await page.getByRole('progressbar', { name: '正在生成清单，已列入 1 张账单。' }).waitFor();
    await page.unrouteAll({ behavior: 'wait' });
    await page.getByText(/^2 笔，共 ¥/).waitFor();
    expect(await findAccessibilityProblems(page)).to.deep.equal([]);
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: '下载 CSV' }).click(),
    ]);
    expect(download.suggestedFilename()).to.match(/^付款清单-RIPO-\d+-v1\.csv$/);
    const list = await readFile(await download.path(), 'utf8');
    await page.getByText(/^RT\w+/m.exec(list)![0]).waitFor();
    await page.getByText('已送银行', { exact: true }).waitFor();
    await page.getByRole('button', { name: '下载 CSV' }).click();
    await page
      .getByRole('dialog')
      .getByText(/付款清单已由 .* 下载/)
      .waitFor();
    await page.getByRole('dialog').getByRole('button', { name: '取消' }).press('Enter');

    await page.getByRole('link', { name: '导入银行结果' }).click();
    const buffer = Buffer.from(list.replaceAll(/^(RT.*),,,/gm, '$1,成功,,'));
    await page.locator('input[type=file]').setInputFiles({ name: '结果.csv', mimeType: 'text/csv', buffer });
    await page.getByRole('button', { name: '确认导入' }).click();
    await page.getByText(/已导入 2 行/).waitFor({ timeout: STEP_TIMEOUT_MS });
    await clerk.open(`/payment-orders/${orderId}`);
    await page.getByText('付款单已全部付清。').waitFor({ timeout: STEP_TIMEOUT_MS });
  });

  it('LST-3 LST-4 a clerk voids an order at the bank after a colleague has stated that the bank has not paid', async () => {
    const orderId = await approveOrder();
    await makeList(orderId);
    for (const name of ['作废', '修改'])
      expect(await clerk.page.getByRole('button', { name, exact: true }).count(), name).to.equal(0);
    await colleague.open(`/payment-orders/${orderId}`);
    await confirm(colleague.page, '确认银行未付款', '银行退回了整个文件');
    await colleague.page.getByText('已撤销', { exact: true }).waitFor();
    await colleague.page.getByRole('dialog').waitFor({ state: 'hidden' });
    await confirm(colleague.page, '作废', '账期有误');
    await colleague.page.getByText(/由您本人确认/).waitFor();

    await clerk.open(`/payment-orders/${orderId}`);
    await clerk.page.getByText(/银行退回了整个文件/).waitFor();
    await confirm(clerk.page, '作废', '账期有误');
    await clerk.page
      .getByText('付款单已作废，其中的账单可以重新付款。')
      .waitFor({ timeout: STEP_TIMEOUT_MS });
  });

  it('LST-9 nothing is submitted if the selection has changed since the dialog was opened', async () => {
    const { page } = clerk;
    const sessionId = await select(1);
    await clerk.open(`/payment-sessions/${sessionId}`);
    await page.getByText('已选 1 张账单').waitFor();
    await ask('POST', `/payment-sessions/${sessionId}/bills`, {});
    await page.getByRole('button', { name: '提交付款' }).press('Enter');
    await page.getByText(/所选账单已变化/).waitFor();
    expect(await ask('GET', `/payment-sessions/${sessionId}`)).to.include({ status: 'SELECTING' });
  });

  it('HLD-1 while payments are on hold, the page says why the list is not given out', async () => {
    const { page } = clerk;
    const orderId = await approveOrder();
    await makeList(orderId);
    await ask('POST', '/payment-hold', { reason: '磁盘回滚到了快照' });
    try {
      await clerk.open(`/payment-orders/${orderId}`);
      await page.getByText(/已全部止付/).waitFor();
      await page.getByRole('button', { name: '下载 CSV' }).click();
      await page
        .getByRole('dialog')
        .getByText(/已全部止付/)
        .waitFor();
    } finally {
      await ask('POST', '/payment-hold/end', { reason: '已核对' });
    }
  });
});
