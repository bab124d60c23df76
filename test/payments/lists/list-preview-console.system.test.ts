/** The approver and the cashier see the sum that will really be paid: in Chinese, in a real browser. Each bill has 110.00. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { CFB } from '@e965/xlsx';
import { expect } from 'chai';
import type { Page } from 'playwright-core';
import { moneyText, sumOf } from '../../../src/domain/money.ts';
import { noticeRestoreAtStart } from '../../../src/store/installation/payment-holds.ts';
import { decideOrder } from '../../support/api/approval.ts';
import { findAccessibilityProblems } from '../../support/browser/accessibility.ts';
import { settle, signIn } from '../../support/browser/console-world.ts';
import { closeContexts, getBrowser } from '../../support/browser/shared-browser.ts';
import { pretendFailover } from '../../support/faults/data-gaps.ts';
import { ask, makePayableRoofs, submitAll } from '../../support/worlds/payments.ts';
import { openTreasury, type Treasury, transfersOf } from './transfers-set-up.ts';

function sumInZip(zip: Buffer): string {
  const entries: { name: string; content: Uint8Array }[] = CFB.read(zip, { type: 'buffer' }).FileIndex;
  const files = entries.filter(({ name }) => name.endsWith('.csv'));
  return moneyText(
    sumOf(files.flatMap(({ content }) => transfersOf(Buffer.from(content)).map((one) => one.amount))),
  );
}

describe('console: the bills that an order leaves out', function () {
  this.timeout(5 * 60_000);
  let office: Treasury;
  let page: Page;
  before(async () => {
    office = await openTreasury({ combineStages: true });
    const context = await (await getBrowser()).newContext({
      locale: 'zh-CN',
      reducedMotion: 'reduce',
      viewport: { width: 1366, height: 768 },
      baseURL: office.world.plane.url,
    });
    context.setDefaultTimeout(60_000);
    // This world has the API without workers, and does not serve the console.
    await context.route('**/console/**', (route) => {
      const file = /\/console\/(.+\.\w+)$/.exec(route.request().url())?.[1] ?? 'index.html';
      return route.fulfill({ path: join(import.meta.dirname, '../../../console/dist', file) });
    });
    page = await context.newPage();
    await page.goto('/admin/login');
    await signIn(page, 'Wang');
    await page.waitForURL((url) => !url.pathname.endsWith('/login'));
  });
  after(async () => {
    await closeContexts();
    await office.world.close();
  });

  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const stop = (stationId: string, stopped = true) =>
    office.world.plane.ask('PUT', `/own-stations/${stationId}/payment-stop`, {
      stopped,
      reason: '继承',
    });

  async function expectLeftOut(title: string): Promise<void> {
    await page.getByText(title).waitFor();
    await page
      .getByRole('row', { name: /2026-01.*110\.00.*该电站已止付/ })
      .first()
      .waitFor();
    await settle(page);
    expect(await findAccessibilityProblems(page)).to.deep.equal([]);
  }

  it('LST-12 TRF-12 the approval and the download show the left-out bills, and a ZIP with another sum needs a second click', async () => {
    const company = await office.addCompany(3);
    await company.saveTemplate({ format: 'csv' });
    const { orderId } = await submitAll(office.world, company.roofs);
    await company.drain();
    await stop(company.stations[0]!);

    await page.goto(`/console/payment-orders/${orderId}`);
    await page
      .getByRole('checkbox', { name: /2026-03/ })
      .first()
      .check();
    await page.getByText('6 张，¥660.00').waitFor();
    await page
      .getByRole('checkbox', { name: /2026-03/ })
      .last()
      .check();
    await page.getByText('5 张，¥550.00').waitFor();

    await page.goto('/console/payment-audit');
    await expectLeftOut('3 张账单（¥330.00）不会支付');
    await page.getByText('6 张，¥660.00').waitFor();
    for (const box of await page.getByRole('checkbox', { name: '已核实' }).all()) await box.check();
    await button('审核通过').click();
    await page.getByText('审核通过。下一步').waitFor();

    await page.goto('/console/today');
    await button('下载银行文件').click();
    await expectLeftOut('3 张账单（¥330.00）不会支付');
    await stop(company.stations[1]!);
    await button('下载（¥660.00）').click();
    await page.getByText('尚未下载：ZIP 的合计为 ¥330.00，而不是 ¥660.00').waitFor();
    expect((await office.get(`/payment-orders/${orderId}`)).downloaded).to.equal('NOTHING');
    await settle(page);
    const [download] = await Promise.all([page.waitForEvent('download'), button('下载（¥330.00）').click()]);
    expect(sumInZip(await readFile(await download.path()))).to.equal('330.00');
  });

  it('LST-12 TRF-12 Today says "at most" until the list exists, and other left-out bills with the same sum need a second click', async () => {
    const company = await office.addCompany(3);
    await company.saveTemplate({ format: 'csv' });
    const order = await company.approveOrder();
    await stop(company.stations[0]!);
    await page.goto('/console/today');
    await button('下载银行文件').click();
    await expectLeftOut('3 张账单（¥330.00）不会支付');
    const step = page.locator('.month-steps .head', { hasText: '下载银行文件' });
    expect(await step.textContent()).to.include('最多 ¥990.00');

    await stop(company.stations[0]!, false);
    await stop(company.stations[1]!);
    await button('下载（¥660.00）').click();
    await page.getByText(/不支付的账单与刚才显示的不同/).waitFor();
    await step.getByText('¥660.00').waitFor();
    expect(await step.textContent()).not.to.include('最多');
    expect((await office.get(`/payment-orders/${order.id}`)).downloaded).to.equal('NOTHING');
    await settle(page);
    const [download] = await Promise.all([page.waitForEvent('download'), button('下载（¥660.00）').click()]);
    expect(sumInZip(await readFile(await download.path()))).to.equal('660.00');
  });

  it('TRF-12 the button leaves out an order that has nothing to pay, and one without a template', async () => {
    const [blocked, plain, paid] = [
      await office.addCompany(1),
      await office.addCompany(1),
      await office.addCompany(2),
    ];
    for (const company of [blocked, paid]) await company.saveTemplate({ format: 'csv' });
    for (const company of [blocked, plain, paid]) await company.approveOrder();
    await stop(blocked.stations[0]!);
    await page.goto('/console/today');
    await button('下载银行文件').click();
    await page.getByText('¥330.00 没有收款账户或银行模板').waitFor();
    const [download] = await Promise.all([page.waitForEvent('download'), button('下载（¥660.00）').click()]);
    expect(sumInZip(await readFile(await download.path()))).to.equal('660.00');
    for (const text of [/没有待付款的账单/, /还没有银行模板/])
      await page.getByRole('dialog').getByText(text).waitFor();
  });

  it('PLN-11 OBS-4 the plan’s dialog says that the list will be kept back, and the download asks before it gives it out', async () => {
    const { world } = office;
    const roofs = await makePayableRoofs(world, { stations: 1 });
    const { orderId, versionId: paymentOrderVersionId } = await submitAll(world, roofs);
    await world.drain(roofs.partnerOrgId);
    const path = `/payment-orders/${orderId}` as const;
    await decideOrder(world, path, { paymentOrderVersionId, eventId: 'plan', result: 'APPROVED' });
    await ask(world, `${path}/payment-list`, { paymentOrderVersionId });

    await page.goto(`/console/own-stations/${roofs.bills[0]!.platformStationId}`);
    await page.getByRole('tab', { name: '租金计划' }).click();
    await button('录入计划').click();
    const dialog = page.getByRole('dialog');
    const row = { 起租日期: '2026-01-01', 到期日期: '2026-01-10', 金额: '35', 组件块数: '30', 原因: '退租' };
    for (const [label, value] of Object.entries(row)) await dialog.getByLabel(label).fill(value);
    await dialog.getByText(/下载时会被拦下/).waitFor();
    await dialog.getByRole('button', { name: '录入计划' }).click();
    await dialog.waitFor({ state: 'hidden' });

    await page.goto('/console/today');
    await button('下载银行文件').click();
    await dialog.getByText(/^高于租金计划/).waitFor();
    await button('下载付款清单').click();
    await button('仍要下载').waitFor();
    expect((await office.get(path)).downloaded).to.equal('NOTHING');
    await Promise.all([page.waitForEvent('download'), button('仍要下载').click()]);
    expect((await office.get(path)).downloaded).to.equal('ALL');
  });

  it('TRF-3 the order’s page names the download of the payment list that has a batch’s payments', async () => {
    const company = await office.addCompany(1);
    await company.saveTemplate({ format: 'csv' });
    const { id: orderId } = await company.approveOrder();
    await page.goto(`/console/payment-orders/${orderId}`);
    await button('生成银行文件').click();
    await page.getByRole('dialog').getByRole('button', { name: '生成银行文件' }).click();
    await page.getByRole('cell', { name: '尚未下载' }).waitFor();
    const status = await page.evaluate(
      async (path) => (await fetch(path)).status,
      `/admin/api/v1/payment-orders/${orderId}/payment-list`,
    );
    expect(status).to.equal(200);
    await page.reload();
    await page.getByText(/^Wang 于 .* 下载了含本批款项的付款清单$/).waitFor();
    expect(await page.getByText('尚未下载').count()).to.equal(0);
    await button('下载银行文件').click();
    await page.getByText(/第 1 批中的款项也在付款清单中，该文件已由 Wang 于 .* 下载。/).waitFor();
  });

  it('HLD-10 the order’s page and the download dialog show only the question about a data gap, until it is answered', async () => {
    const company = await office.addCompany(1);
    await company.saveTemplate({ format: 'csv' });
    const { id: orderId } = await company.approveOrder();
    await noticeRestoreAtStart(office.world.store);
    await pretendFailover(office.world.store);
    await page.goto(`/console/payment-orders/${orderId}`);
    await button('没有人下载过').waitFor();
    expect(await button('生成银行文件').count()).to.equal(0);

    await page.goto('/console/today');
    await button('下载银行文件').click();
    const dialog = page.getByRole('dialog').first();
    await button('没有人下载过').waitFor();
    await settle(page);
    expect(await dialog.getByText(/须先由财务人员或出纳/).count()).to.equal(0);
    expect(await dialog.getByRole('button', { name: /^下载/ }).count()).to.equal(0);
    await button('没有人下载过').click();
    await page.getByRole('dialog').last().getByRole('button', { name: '取消' }).waitFor();
    await button('没有人下载过').last().click();
    await dialog.getByRole('button', { name: /^下载（/, disabled: false }).waitFor();
  });
});
