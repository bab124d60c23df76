/** A clerk pays everything that is due, and a colleague audits the orders on one page: in Chinese, in a real browser. */
import { expect } from 'chai';
import type { Page } from 'playwright-core';
import type { AskOrThrow } from '../../support/api/answer-types.ts';
import { addUser } from '../../support/api/users.ts';
import { findAccessibilityProblems } from '../../support/browser/accessibility.ts';
import { settle, signIn } from '../../support/browser/console-world.ts';
import { closeContexts, getBrowser } from '../../support/browser/shared-browser.ts';
import { ProjectCompanies } from '../../support/database/tables.ts';
import { insertRow, makeMapping } from '../../support/rows/factory.ts';
import { givePayees, givePayingAccounts, TEST_KEYS_SETTING } from '../../support/rows/payees.ts';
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
    await ask('POST', '/verifications', { verifications });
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

  it('PAY-22 PAY-23 CON-67 one click submits an order for each partner; one whose bills have changed is shown again', async () => {
    await clerk.goto('/console/pay');
    const card = (name: string) => clerk.getByRole('region', { name });
    const submit = clerk.getByRole('button', { name: '全部提交' });
    await clerk.getByText('3 张付款单，44 张账单，共 ¥4,400.00').waitFor();
    expect(await card('晴耕').getByText(/\*{4}/).count()).to.equal(19);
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
    await expectAccessible(auditor);
    for (const name of ['季阳', '晴耕']) {
      const approve = card(name).getByRole('button', { name: '审核通过' });
      expect(await approve.isDisabled()).to.equal(true);
      for (const box of await card(name).getByRole('checkbox').all()) await box.check();
      await approve.dblclick();
      await card(name).getByText('审核通过。下一步').waitFor();
    }
    await card('和光').getByRole('button', { name: '审核不通过' }).click();
    await auditor.getByRole('dialog').getByLabel('原因').fill('金额待查');
    await auditor.getByRole('dialog').getByRole('button', { name: '审核不通过' }).press('Enter');
    await card('和光').getByText('审核未通过').waitFor();
    await auditor.getByText('没有待审核的付款单').waitFor();
    await expectAccessible(auditor);
  });

  it('PAY-22 the former list of selections leads to the orders', async () => {
    await clerk.goto('/console/payment-sessions?status=SUBMIT_FAILED');
    await clerk.waitForURL(/payment-orders\?step=SUBMIT/);
  });
});
