/**
 * A quarterly partner with proposals, in Chinese and in a real browser, from an empty database. Our rent is 100.00 a
 * month for each of three households. The test sets the month of the cut-offs, so today's date does not matter.
 */
import { expect } from 'chai';
import type { Locator, Page } from 'playwright-core';
import { moveCutOffsTo } from '../../src/actions/ledger/jobs/move-cut-offs.ts';
import { USER_ROLES } from '../../src/domain/users/user-role.ts';
import { addUser } from '../support/api/users.ts';
import { findAccessibilityProblems } from '../support/browser/accessibility.ts';
import { collectBrowserErrors, settle, signIn } from '../support/browser/console-world.ts';
import { closeContexts, getBrowser } from '../support/browser/shared-browser.ts';
import { type MadeMapping, makeMapping } from '../support/rows/factory.ts';
import { FULL_RUN } from '../support/run/full-run.ts';
import {
  ADMIN_TOKEN,
  askControlOrThrow,
  push,
  startTestSystem,
  type TestSystem,
  until,
  untilDone,
} from '../support/system/rooftally.ts';

/** The first start on a machine may have to download a browser. */
const START_TIMEOUT_MS = 10 * 60_000;
const TEST_TIMEOUT_MS = 180_000;
const STEP_TIMEOUT_MS = 30_000;
const PARTNER_ID = '7100';
const HOUSEHOLDS = ['农户甲', '农户乙', '农户丙'];

describe('console: a quarterly partner with proposals', () => {
  let system: TestSystem;
  let page: Page;
  let browserErrors: string[];
  let key: string;
  const stations: MadeMapping[] = [];

  before(async function () {
    this.timeout(START_TIMEOUT_MS);
    system = await startTestSystem({ skippedJobs: ['move-cut-offs'] });
    page = await openWindow('林会计');
    browserErrors = collectBrowserErrors(page);
  });
  after(async function () {
    this.timeout(START_TIMEOUT_MS);
    await closeContexts();
    await system?.stop();
  });

  async function openWindow(user: string): Promise<Page> {
    await addUser(system.store, user, USER_ROLES);
    const viewport = { width: 1360, height: 900 };
    const options = { locale: 'zh-CN', reducedMotion: 'reduce', viewport, baseURL: system.url } as const;
    const context = await (await getBrowser()).newContext(options);
    context.setDefaultTimeout(STEP_TIMEOUT_MS);
    const opened = await context.newPage();
    await opened.goto('/');
    await signIn(opened, user);
    await opened.waitForURL(/\/console\/today/);
    return opened;
  }

  const button = (name: string, within: Page | Locator = page) =>
    within.getByRole('button', { name, exact: true });
  const dialog = () => page.getByRole('dialog');
  const rowOf = (household: string, month: string) =>
    page.getByRole('row').filter({ hasText: household }).filter({ hasText: month });
  const sees = (text: string, within: Page | Locator = page) =>
    within.getByText(text).filter({ visible: true }).first().waitFor();

  async function confirm(label: string, reason?: string): Promise<void> {
    if (reason !== undefined) await dialog().getByLabel('原因').fill(reason);
    await settle(page);
    expect(await findAccessibilityProblems(page)).to.deep.equal([]);
    const confirming = button(label, dialog());
    await confirming.click();
    await confirming.waitFor({ state: 'hidden' });
  }

  function writeOurBills(month: string, rent: string, of = stations) {
    const bills = of.map(({ platformStationId }) => ({
      platformStationId,
      billYearMonth: month,
      rent,
      freezeAmount: '5.00',
    }));
    return askControlOrThrow(system.url, 'POST', '/platform-bills', {
      partnerOrgId: PARTNER_ID,
      bills,
      reason: '月结',
    });
  }

  /** @param proposals one for each household */
  async function receive(month: string, proposals: readonly string[]): Promise<void> {
    await writeOurBills(month, '100.00');
    const pushed = stations.map(({ partnerStationNo, partnerStationId }, at) => ({
      partnerStationNo,
      partnerStationId,
      bills: [{ billYearMonth: month, rent: '100.00', preRent: proposals[at], freezeAmount: '5.00' }],
    }));
    const { body } = await push(system.url, key, pushed);
    await untilDone(system.url, key, body.pushId, STEP_TIMEOUT_MS);
  }

  /** Opens the list of bills once the month's bills have these statuses. */
  async function openBills(month: string, statuses: readonly string[]): Promise<void> {
    const query = `partnerOrgId=${PARTNER_ID}&billYearMonth=${month}`;
    let seen = '';
    await until(
      `the bills of ${month} to be ${statuses}`,
      STEP_TIMEOUT_MS,
      async () => {
        const { items } = await askControlOrThrow(system.url, 'GET', `/partner-bills?${query}`);
        seen = HOUSEHOLDS.map(
          (name) => items.find((bill) => bill.householdName === name)?.paymentStatus,
        ).join();
        return seen === statuses.join() || null;
      },
      async () => seen,
    );
    await page.goto(`/console/bills?${query}`);
    await settle(page);
  }

  /** Opens the details of a row, which must leave its table as wide as it was. */
  async function expectDetailsToFit(row: Locator): Promise<void> {
    // Unlike the bounding box, this is not scaled while a dialog opens.
    const widthOfRow = () => row.evaluate((one) => (one as unknown as { offsetWidth: number }).offsetWidth);
    const before = await widthOfRow();
    await row.locator('.ant-table-row-expand-icon').click();
    await row.locator('+ .ant-table-expanded-row').waitFor();
    await settle(page);
    expect(await widthOfRow()).to.be.closeTo(before, 1);
  }

  async function verifyListed(count: number): Promise<void> {
    await page.getByRole('table').getByRole('checkbox').first().check();
    await button(`核对所选的 ${count} 张…`).click();
    await dialog().getByRole('columnheader', { name: '拟付租金' }).waitFor();
    await settle(page);
    await expectDetailsToFit(dialog().locator('.ant-table-row').first());
    await confirm('保存结论');
  }

  it('AMT-1 AMT-4 AMT-5 three months arrive, a clerk approves the held proposal, and one order pays the proposals', async function () {
    this.timeout(TEST_TIMEOUT_MS);
    await page.goto('/console/partners');
    await button('新建合作方').click();
    await dialog().getByLabel('名称').fill('季阳能源');
    await dialog().getByText('代码和其他条款').click();
    await dialog().getByLabel('机构代码').fill('JIYANG');
    await dialog().getByLabel('合作方编号').fill(PARTNER_ID);
    await dialog()
      .getByRole('checkbox', { name: /收款账户/ })
      .uncheck();
    expect(await dialog().getByLabel('允许尾差').inputValue()).to.equal('1.00');
    await dialog()
      .getByRole('radio', { name: /^按拟付租金/ })
      .check();
    await dialog().getByLabel('付款周期').click();
    await page.getByRole('option', { name: '季末支付本季度' }).click();
    await sees('7 至 9 月的租金从 9 月起支付', dialog());
    await confirm('新建合作方');
    await button('更改付款依据').waitFor();
    await sees('季末支付本季度');

    await moveCutOffsTo(system.store, PARTNER_ID, '2025-09');
    ({ key } = await askControlOrThrow(system.url, 'POST', `/partners/${PARTNER_ID}/credentials`, {}));
    for (const household_name of HOUSEHOLDS)
      stations.push(await makeMapping(system.store, PARTNER_ID, { household_name }));
    await receive('2025-07', ['0.00', '0.00', '0.00']);
    await receive('2025-08', ['0.00', '0.00', '0.00']);
    await receive('2025-09', ['300.00', '320.00', '250.00']);

    await page.goto(`/console/bills?partnerOrgId=${PARTNER_ID}`);
    await button('核对', rowOf('农户乙', '2025-09')).click();
    await sees('拟付租金 ¥320.00', dialog());
    await sees('不从拟付租金中扣除', dialog());
    expect(await dialog().textContent()).to.not.contain('预付');
    await page.keyboard.press('Escape');
    await dialog().waitFor({ state: 'hidden' });
    await verifyListed(9);

    await openBills('2025-09', ['PAYABLE', 'PRE_RENT_FAILED', 'PAYABLE']);
    const held = rowOf('农户乙', '2025-09');
    await sees('超出我方账面 ¥20.00', held);
    await expectDetailsToFit(held);
    await held.getByRole('link').first().click();
    const sum = page.getByRole('article').getByRole('table');
    await sum.waitFor();
    // Opening balance, our rent, deductions, paid and claimed; their sum, the proposal and the excess.
    expect((await sum.getByRole('cell').allTextContents()).join(' ')).to.equal(
      '¥0.00 ¥300.00 ¥0.00 ¥0.00 ¥0.00 ¥300.00 ¥320.00 ¥20.00',
    );
    await button('批准付款').click();
    await confirm('批准付款', '含青苗补偿');
    await sees('已核对，¥320.00 将在下次付款中支付');
    await page
      .getByRole('article')
      .getByText(/^林会计 · .+ · 含青苗补偿$/)
      .waitFor();
    await sees('¥100.00 将在下次付款中支付（2025年9月起应付）');

    await openBills('2025-09', ['PAYABLE', 'PAYABLE', 'PAYABLE']);
    await page.goto(`/console/pay?partnerOrgId=${PARTNER_ID}&billYearMonth=2025-09`);
    await button('下一步：选择账单').click();
    await button('选择全部 3 张（¥870.00）').click();
    await sees('已选 3 张账单，共 ¥870.00');
    await button('提交付款').click();
    await page.getByRole('link', { name: '打开付款单' }).click();
    await sees('请由其他财务人员审核');
    const { items: orders } = await askControlOrThrow(system.url, 'GET', '/payment-orders');
    expect(orders.map(({ amount }) => amount)).to.deep.equal(['870.00']);

    const auditor = await openWindow('周会计');
    await auditor.goto(page.url());
    await sees('经批准后付款 · 1 张，¥320.00', auditor);
    await sees('含青苗补偿', auditor);
    const exported = await fetch(
      `${system.url}/admin/api/v1/payment-orders/${orders[0]!.id}/bills?proposalApproved=true&format=csv`,
      { headers: { authorization: `Bearer ${ADMIN_TOKEN}` } },
    );
    const [, ...lines] = (await exported.text()).trim().split('\n');
    expect(lines).to.have.length(1);
    expect(lines[0]).to.contain('林会计,20.00,含青苗补偿');
    expect(browserErrors).to.deep.equal([]);
  });

  it('AMT-3 AMT-5 bills that are not due say when they will be; of chosen rows, one that has changed is left out', async function () {
    this.timeout(TEST_TIMEOUT_MS);
    await moveCutOffsTo(system.store, PARTNER_ID, '2025-10');
    await receive('2025-10', ['100.00', '100.00', '100.00']);
    await openBills('2025-10', ['NOT_VERIFIED', 'NOT_VERIFIED', 'NOT_VERIFIED']);
    await verifyListed(3);
    await openBills('2025-10', ['NOT_DUE', 'PRE_RENT_FAILED', 'NOT_DUE']);
    await sees('2025年12月起可以付款', rowOf('农户甲', '2025-10'));

    for (const name of ['农户乙', '农户丙']) await rowOf(name, '2025-10').getByRole('checkbox').check();
    await button('批准所选的 2 张…').click();
    await dialog().getByLabel('超出的金额归农户').check();
    await writeOurBills('2025-10', '10.00', [stations[2]!]);
    await confirm('批准付款', '农户急用');
    await sees('已批准 1 张，以下 1 张未批准', dialog());
    await sees('农户丙 · 2025年10月', dialog());
    await button('知道了').click();
    await sees('超出我方账面 ¥20.00，归农户', rowOf('农户乙', '2025-10'));
    expect(browserErrors).to.deep.equal([]);
  });

  if (FULL_RUN)
    it('AMT-9 the confirmation of an import says that its total is the rent', async function () {
      this.timeout(TEST_TIMEOUT_MS);
      const file = `合作方站号,账期,租金,拟付租金\n${stations[0]!.partnerStationNo},2025-11,100,0`;
      await page.goto(`/console/imports/new?kind=bills&partner=${PARTNER_ID}`);
      const choosing = page.waitForEvent('filechooser');
      await button('选择文件').click();
      await (await choosing).setFiles({ name: 'bills.csv', mimeType: 'text/csv', buffer: Buffer.from(file) });
      await sees('导入 1 行，租金合计 ¥100.00。');
      await sees('付款按拟付租金，合计 ¥0.00');
      expect(browserErrors).to.deep.equal([]);
    });

  if (FULL_RUN)
    it('AMT-2 AMT-3 an admin changes the cycle, and the basis after confirming the withheld rent that it leaves', async function () {
      this.timeout(TEST_TIMEOUT_MS);
      await page.goto(`/console/partners/${PARTNER_ID}`);
      await button('更改付款周期').click();
      await dialog().getByRole('combobox').click();
      await page.getByRole('option', { name: '本月支付上月' }).click();
      await confirm('更改付款周期', '补充协议');
      await sees('9 月的租金从 10 月起支付');

      await button('更改付款依据').click();
      await sees('最早可从2025年10月起适用', dialog());
      await sees('1 个电站的累计未付租金 ¥50.00', dialog());
      await sees('农户丙', dialog());
      expect(await button('更改付款依据', dialog()).isDisabled()).to.equal(true);
      await dialog().getByRole('checkbox').check();
      await confirm('更改付款依据', '补充协议');
      await sees('按租金（2025年10月账期起）');
      expect(browserErrors).to.deep.equal([]);
    });

  /** Records a sale from September, and opens the station's page. */
  async function sell({ platformStationId }: MadeMapping): Promise<void> {
    await askControlOrThrow(system.url, 'POST', `/own-stations/${platformStationId}/history`, {
      subject: 'OWNER',
      action: 'NEW',
      fromMonth: '2025-09',
      householdName: '买方',
      reason: '买卖合同',
    });
    await page.goto(`/console/bills?platformStationId=${platformStationId}`);
    await page.getByRole('row').filter({ hasText: '2025-09' }).getByRole('link').first().click();
  }

  if (FULL_RUN)
    it('AMT-10 after a sale, the pages say that the seller’s rent must be paid apart', async function () {
      this.timeout(TEST_TIMEOUT_MS);
      const station = await makeMapping(system.store, PARTNER_ID, { household_name: '农户丁' });
      const { partnerStationNo, partnerStationId, platformStationId } = station;
      const bills = [
        { billYearMonth: '2025-08', rent: '100.00', preRent: '0.00', freezeAmount: '5.00' },
        { billYearMonth: '2025-09', rent: '100.00', preRent: '200.00', freezeAmount: '5.00' },
      ];
      for (const { billYearMonth, rent } of bills) await writeOurBills(billYearMonth, rent, [station]);
      const { body } = await push(system.url, key, [{ partnerStationNo, partnerStationId, bills }]);
      await untilDone(system.url, key, body.pushId, STEP_TIMEOUT_MS);
      await page.goto(`/console/bills?platformStationId=${platformStationId}`);
      await rowOf('农户丁', '2025-09').waitFor();
      await verifyListed(2);
      await until('both bills to be verified', STEP_TIMEOUT_MS, async () => {
        const path = `/partner-bills?platformStationId=${platformStationId}` as const;
        const { items } = await askControlOrThrow(system.url, 'GET', path);
        return items.every(({ paymentStatus }) => paymentStatus !== 'NOT_VERIFIED') || null;
      });
      await sell(station);
      await sees('¥95.00 尚未支付（2025年9月起应付）：合作方还没有申请支付这笔租金');
      await page.goto(`/console/bills?platformStationId=${platformStationId}`);
      await sees('待分开支付', rowOf('买方', '2025-09'));
      expect(browserErrors).to.deep.equal([]);
    });

  if (FULL_RUN)
    it('OWE-4 the accounts show the buyer’s part of an order after a late sale', async function () {
      this.timeout(TEST_TIMEOUT_MS);
      await sell(stations[0]!);
      await sees('付给了其他户主', page.getByRole('region', { name: '户主账目', exact: true }));
      expect(browserErrors).to.deep.equal([]);
    });
});
