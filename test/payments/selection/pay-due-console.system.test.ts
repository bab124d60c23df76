/** A clerk pays everything that is due, and a colleague audits the orders on one page: in Chinese, in a real browser. */

import { readFile } from 'node:fs/promises';
import { expect } from 'chai';
import type { Page } from 'playwright-core';
import { BANK_PRESETS } from '../../../src/domain/payments/lists/bank-presets.ts';
import { fillForm, readForm } from '../../payees/card-form.ts';
import type { AskOrThrow } from '../../support/api/answer-types.ts';
import { confirmingBills } from '../../support/api/confirming.ts';
import { addUser } from '../../support/api/users.ts';
import { findAccessibilityProblems } from '../../support/browser/accessibility.ts';
import { settle, signIn } from '../../support/browser/console-world.ts';
import { closeContexts, getBrowser } from '../../support/browser/shared-browser.ts';
import { ProjectCompanies } from '../../support/database/tables.ts';
import { insertRow, makeMapping } from '../../support/rows/factory.ts';
import { cardNo, givePayees, givePayingAccounts, TEST_KEYS_SETTING } from '../../support/rows/payees.ts';
import {
  askControlOrThrow,
  push,
  startTestSystem,
  type TestSystem,
  until,
  untilDone,
} from '../../support/system/rooftally.ts';
import { holdOrderNumbers } from '../../support/worlds/payments.ts';

const STEP_TIMEOUT_MS = 60_000;
/** The partners, and of how many companies each has a station. */
const PARTNERS = { 晴耕: 20, 和光: 2, 季阳: 1 };
const MONTHS = ['2026-07', '2026-08'];

describe('console: paying everything that is due', function () {
  // The first start on a machine may have to download a browser.
  this.timeout(10 * 60_000);
  let system: TestSystem;
  let clerk: Page;
  const partnerIds: string[] = [];
  const ask: AskOrThrow = (method, path, body) => askControlOrThrow(system.url, method, path, body);

  before(async () => {
    system = await startTestSystem({ environment: { ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING } });
    const { store, url } = system;
    const companyIds = Array.from({ length: 20 }, (_, at) => String(at + 1));
    for (const id of companyIds)
      await insertRow(store, ProjectCompanies, { id, name: `屋顶光伏${id}号公司` });
    await givePayingAccounts(store, companyIds);
    for (const [name, companies] of Object.entries(PARTNERS)) {
      const terms = { paysToPayees: true, paymentFlow: 'ENABLED' };
      const { partnerOrgId } = await ask('POST', '/partners', { orgCode: `P${companies}`, name, ...terms });
      partnerIds.push(partnerOrgId);
      const { key } = await ask('POST', `/partners/${partnerOrgId}/credentials`, {});
      const stations = [];
      for (const id of companyIds.slice(0, companies)) {
        const holder = `${name}农户${id}`;
        const { platformStationId, partnerStationNo, partnerStationId } = await makeMapping(
          store,
          partnerOrgId,
          {
            household_name: holder,
            project_company_id: id,
            project_company_name: `屋顶光伏${id}号公司`,
          },
        );
        // The last household of the first partner has no payee.
        if (id !== '20') await givePayees(store, [platformStationId!], { holder });
        const bills = MONTHS.map((billYearMonth) => ({ billYearMonth, rent: '100.00' }));
        stations.push({ partnerStationNo, partnerStationId, bills });
      }
      await untilDone(url, key, (await push(url, key, stations)).body.pushId, STEP_TIMEOUT_MS);
    }
    await setVerdict((await ask('GET', '/partner-bills?limit=200')).items, 'VERIFIED');
    await untilDue(partnerIds[0]!, 38);
    await untilDue(partnerIds[1]!, 4);
    await untilDue(partnerIds[2]!, 2);
    clerk = await openWindow('林会计');
  });
  after(async () => {
    await closeContexts();
    await system?.stop();
  });

  async function setVerdict(bills: readonly { id: string; acceptNo: string }[], partnerQueryStatus: string) {
    const verifications = bills.map(({ id, acceptNo }) => ({
      partnerBillId: id,
      acceptNo,
      partnerQueryStatus,
      reason: '按合同',
    }));
    await confirmingBills({ verifications }, (sent) => ask('POST', '/verifications', sent));
  }

  const untilDue = (partnerOrgId: string, bills: number) =>
    until(`${bills} bills to be due`, STEP_TIMEOUT_MS, async () =>
      (await ask('GET', `/partners/${partnerOrgId}/due-payment`)).bills === bills ? true : null,
    );

  async function openWindow(user: string): Promise<Page> {
    await addUser(system.store, user, ['clerk']);
    const context = await (await getBrowser()).newContext({
      locale: 'zh-CN',
      reducedMotion: 'reduce',
      viewport: { width: 1360, height: 900 },
      baseURL: system.url,
    });
    context.setDefaultTimeout(STEP_TIMEOUT_MS);
    const page = await context.newPage();
    await page.goto('/');
    await signIn(page, user);
    await page.waitForURL(/\/console\/today/);
    return page;
  }

  async function expectAccessible(page: Page) {
    await settle(page);
    expect(await findAccessibilityProblems(page)).to.deep.equal([]);
  }

  it('PAY-22 PAY-23 CON-67 TRF-20 one click submits an order for each partner; one whose bills have changed is shown again', async () => {
    await clerk.goto('/console/pay');
    const card = (name: string) => clerk.getByRole('region', { name });
    const submit = clerk.getByRole('button', { name: '全部提交' });
    await clerk.getByText('3 张付款单，44 张账单，共 ¥4,400.00').waitFor();
    expect(await card('晴耕').getByText(/\*{4}/).count()).to.equal(19);
    expect(await card('各付款账户合计').textContent()).to.match(
      /光伏1号公司[^¥]*6 张，¥600\.00屋顶光伏2号公司[^¥]*4 张，¥400\.00/,
    );
    await card('各付款账户合计').getByText('预计 3 个文件，3 笔转账').waitFor();
    expect(await card('和光').getByText('预计 1 个文件，1 笔转账').count()).to.equal(2);
    await card('晴耕').getByRole('link', { name: '没有收款账户' }).waitFor();
    await expectAccessible(clerk);

    const { items } = await ask('GET', `/partner-bills?partnerOrgId=${partnerIds[1]}`);
    await setVerdict(items.slice(0, 1), 'UNQUALIFIED');
    await untilDue(partnerIds[1]!, 3);
    await submit.dblclick();
    await card('和光').getByText('预览之后账单有变化').waitFor();
    await card('晴耕')
      .getByText(/已生成 · 38 张，¥3,800\.00/)
      .waitFor();
    await card('季阳').getByText('待另一位财务审核').waitFor();
    await clerk.getByText('1 张付款单，3 张账单，共 ¥300.00').waitFor();
    await expectAccessible(clerk);

    const held = await holdOrderNumbers(system.store);
    await submit.click();
    await clerk.getByRole('progressbar').waitFor();
    await held.release();
    await card('和光')
      .getByText(/已生成 · 3 张/)
      .waitFor();
    await clerk.reload();
    await clerk.getByText('下一步：由另一位财务审核付款单').waitFor();
    const orders = (await ask('GET', '/payment-orders')).items;
    expect(orders.map(({ amount }) => amount)).to.have.members(['3800.00', '300.00', '200.00']);
  });

  it('AUD-8 PAY-12 a colleague confirms the concerns of each order on one page; the submitter cannot', async () => {
    await clerk.getByRole('link', { name: '审核付款单' }).click();
    await clerk.getByText('请由其他财务人员审核').nth(2).waitFor();
    expect(await clerk.getByRole('button', { name: '审核通过' }).count()).to.equal(0);

    const auditor = await openWindow('周会计');
    await auditor.getByRole('link', { name: '去审核' }).click();
    const card = (name: string) => auditor.getByRole('region', { name });
    await auditor.getByText('还有 3 张付款单待审核').waitFor();
    await card('季阳').getByText('待您审核').waitFor();
    await expectAccessible(auditor);
    const [bills] = await Promise.all([
      auditor.context().waitForEvent('page'),
      card('晴耕').getByRole('link', { name: '查看这些账单' }).first().click(),
    ]);
    const firstBill = bills.getByRole('row', { name: /晴耕农户/ }).first();
    await until('the bills to be in the upper half of the window', STEP_TIMEOUT_MS, async () =>
      (await firstBill.boundingBox())!.y < bills.viewportSize()!.height / 2 ? true : null,
    );
    await bills.close();
    const rejected = (await ask('GET', '/payment-orders')).items.find(({ amount }) => amount === '300.00')!;
    const previews: string[] = [];
    auditor.on('request', (request) =>
      previews.push(...(request.url().match(/\d+(?=\/list-preview)/) ?? [])),
    );
    for (const name of ['季阳', '晴耕']) {
      const approve = card(name).getByRole('button', { name: '审核通过' });
      expect(await approve.isDisabled()).to.equal(true);
      for (const box of await card(name).getByRole('checkbox').all()) await box.check();
      await approve.dblclick();
      await card(name).getByText('审核通过。下一步').waitFor();
      await card(name).getByText('待出纳或财务生成银行文件').waitFor();
    }
    expect(previews, 'an approval reads no other order again').to.not.include(rejected.id).and.not.be.empty;
    await card('和光').getByRole('button', { name: '审核不通过' }).click();
    await auditor.getByRole('dialog').getByText('原因（必填）').waitFor();
    await auditor.getByRole('dialog').getByRole('textbox', { name: '原因', exact: true }).fill('金额待查');
    await auditor.getByRole('dialog').getByRole('button', { name: '审核不通过' }).press('Enter');
    await card('和光').getByText('审核未通过').waitFor();
    await auditor.getByText('没有待审核的付款单').waitFor();
    await expectAccessible(auditor);
  });

  it('TRF-20 PYE-20 PYE-22 the checklist adds up each account, and a failed transfer gets its new card', async () => {
    const button = (name: string | RegExp) => clerk.getByRole('button', { name });
    const [account] = (await ask('GET', '/bank-accounts?kind=PAYING')).items;
    await ask('PUT', `/bank-accounts/${account!.id}/template`, { ...BANK_PRESETS.CCB, isOfBank: true });
    await clerk.goto('/console/today');
    await button('下载银行文件').click();
    await clerk.getByRole('dialog').getByText('点“出纳检查单”').waitFor();
    await button('下载（¥4,000.00）').click();
    await clerk.getByRole('dialog').waitFor({ state: 'hidden' });
    await clerk.getByRole('link', { name: '出纳检查单' }).click();
    await clerk.getByText('19 个付款账户，20 个文件，20 笔转账，共 ¥4,000.00').waitFor();
    await clerk.getByRole('row', { name: /2 个文件 2 ¥400\.00/ }).waitFor();
    await expectAccessible(clerk);

    const { id } = (await ask('GET', `/payment-orders?partnerOrgId=${partnerIds[2]}`)).items[0]!;
    const { paymentOrderVersionId } = (await ask('GET', `/payment-orders/${id}`)).versions[0]!;
    const { items: bills } = await ask('GET', `/payment-orders/${id}/bills`);
    const search = clerk.getByRole('combobox', { name: /搜索/ });
    await search.fill(bills[0]!.reference!);
    await search.press('Enter');
    await clerk.waitForURL(/transfer-trail/);
    await clerk.goBack();
    await search.fill(bills[0]!.reference!);
    await clerk.getByText('季阳农户1 · ').waitFor();
    await search.press('Enter');
    await clerk.waitForURL(/transfer-trail/);
    const results = bills.map(({ orderBillId }) => ({
      orderBillId,
      eventId: `failed-${orderBillId}`,
      outcome: 'FAILED',
      reason: '卡已挂失',
      blamesAccount: true,
    }));
    await ask('POST', `/payment-orders/${id}/payment-results`, { paymentOrderVersionId, results });
    await ask('POST', `/own-stations/${bills[0]!.platformStationId}/register`, { phone: '13900000417' });
    await until('the bills to leave the order', STEP_TIMEOUT_MS, async () =>
      (await ask('GET', '/failed-transfers')).items[0]?.billCount === 2 ? true : null,
    );
    await clerk.goto('/console/failed-transfers');
    await button('显示电话').click();
    await clerk.getByRole('row', { name: /季阳农户1.*13900000417.*200\.00.*卡已挂失.*待换卡/ }).waitFor();
    await expectAccessible(clerk);
    const [download] = await Promise.all([
      clerk.waitForEvent('download'),
      clerk.getByRole('link', { name: '导出换卡表' }).click(),
    ]);
    const card = { 收款户名: '季阳农户1', 收款账号: cardNo(1), 开户行: '农业银行' };
    const buffer = fillForm(readForm(await readFile(await download.path())), card);
    const [chooser] = await Promise.all([clerk.waitForEvent('filechooser'), button('导入新卡').click()]);
    await chooser.setFiles({ name: '换卡表.xlsx', mimeType: 'application/octet-stream', buffer });
    await clerk.getByRole('textbox', { name: '原因' }).fill('农户来电换卡');
    await button(/^确认导入/).click();
    await clerk
      .getByText(/^已导入 /)
      .first()
      .waitFor();
    await clerk.goto('/console/failed-transfers');
    await clerk.getByText('新卡待批准').waitFor();
  });
});
