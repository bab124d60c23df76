/** A company with one ledger and no bills of its own pays two quarters, in Chinese and in a real browser. */
import { expect } from 'chai';
import type { Locator, Page } from 'playwright-core';
import { addMonths } from '../../src/domain/month.ts';
import { USER_ROLES } from '../../src/domain/users/user-role.ts';
import { readCurrentMonth } from '../../src/store/clock.ts';
import { type TestRows, xlsxOf } from '../files/write-files.ts';
import { addUser } from '../support/api/users.ts';
import { findAccessibilityProblems } from '../support/browser/accessibility.ts';
import { applyAnswers } from '../support/browser/apply-answers.ts';
import { approveOrder } from '../support/browser/approve-order.ts';
import { collectBrowserErrors, settle, signIn } from '../support/browser/console-world.ts';
import { openOptions } from '../support/browser/options.ts';
import { closeContexts, getBrowser } from '../support/browser/shared-browser.ts';
import { unfold } from '../support/browser/unfold.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import { askControlOrThrow, startTestSystem, type TestSystem, until } from '../support/system/rooftally.ts';

/** The first start on a machine may have to download a browser. */
const START_TIMEOUT_MS = 10 * 60_000;
const TEST_TIMEOUT_MS = 180_000;
const STEP_TIMEOUT_MS = 30_000;
const partnerOrgId = '7300';

/** The second roof has its step in the ledger. The first gets one on its page, from 16 May. */
const LEDGER = [
  ['屋顶租赁台账'],
  ['电站编号', '户主姓名', '项目公司', '起租日期', '租期', '组件块数', '单价', '年租金'],
  ['WY-1', '农户甲', '潍坊屋顶光伏有限公司', '2019年3月15日', '20年', 62, 35, 2170],
  ['WY-2', '农户乙', '潍坊屋顶光伏有限公司', '2020/4/1', '5年', 30, 40, 1200],
  ['WY-2', '农户乙', '潍坊屋顶光伏有限公司', '2025/4/1', '15年', 30, 44, 1320],
];

describe('console: rent plans', () => {
  let system: TestSystem;
  let page: Page;
  let auditor: Page;
  const browserErrors: string[][] = [];

  before(async function () {
    this.timeout(START_TIMEOUT_MS);
    system = await startTestSystem();
    const terms = { paymentFlow: 'ENABLED', paymentCycle: 'LAST_QUARTER' };
    await askControlOrThrow(system.url, 'POST', '/partners', {
      partnerOrgId,
      name: '晴耕',
      orgCode: 'QG',
      ...terms,
    });
    page = await openWindow('林会计');
    auditor = await openWindow('周会计');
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
    browserErrors.push(collectBrowserErrors(opened));
    return opened;
  }

  const press = (name: string | RegExp, on: Page | Locator = page) =>
    on.getByRole('button', { name, exact: true }).click();
  const follow = (name: string) => page.getByRole('link', { name, exact: true }).click();
  const sees = (text: string | RegExp) => page.getByText(text).first().waitFor();
  const listBills = async () => (await askControlOrThrow(system.url, 'GET', '/partner-bills')).items;

  async function expectAccessible(): Promise<void> {
    await settle(page);
    expect(await findAccessibilityProblems(page), page.url()).to.deep.equal([]);
  }

  async function upload(rows: TestRows): Promise<void> {
    const [chooser] = await Promise.all([page.waitForEvent('filechooser'), press('选择文件')]);
    const buffer = await xlsxOf([{ rows }]);
    await chooser.setFiles({ name: '表.xlsx', mimeType: 'application/octet-stream', buffer });
  }

  async function confirmImport(): Promise<void> {
    await press('确认导入');
    await sees(/已导入 \d+ 行/);
  }

  const untilBills = (status: string, count: number) =>
    until(`${count} bills to be ${status}`, STEP_TIMEOUT_MS, async () => {
      const found = (await listBills()).filter(({ paymentStatus }) => paymentStatus === status);
      return found.length === count || null;
    });

  /** @param rents by month, those of both roofs */
  async function payQuarter(rents: Record<string, [string, string]>, total: string): Promise<void> {
    const bills = Object.entries(rents).flatMap(([month, both]) =>
      both.map((rent, at) => [`WY-${at + 1}`, month, rent]),
    );
    await page.goto(`/console/imports/new?kind=bills&partner=${partnerOrgId}`);
    await upload([['合作方站号', '账期', '租金'], ...bills]);
    await confirmImport();
    await untilBills('NOT_VERIFIED', 6);
    await page.goto(`/console/bills?partnerOrgId=${partnerOrgId}&state=TO_CHECK`);
    await press('核对一致的账单…');
    await sees(`核对这 6 张账单？共 ${total}`);
    await press('全部核对');
    await untilBills('PAYABLE', 6);

    await page.goto(`/console/pay?partnerOrgId=${partnerOrgId}`);
    await press('下一步：选择账单');
    await press(`选择全部 6 张（${total}）`);
    await sees(`已选 6 张账单，共 ${total}`);
    await press('提交付款');
    await follow('打开付款单');
    await sees('请由其他财务人员审核');
    await auditor.goto(page.url());
    await approveOrder(auditor);
    await page.reload();
    await follow('导入银行结果');
    await upload([['合作方站号', '账期', '交易金额', '交易状态'], ...bills.map((bill) => [...bill, '成功'])]);
    await confirmImport();
    await follow('查看付款单');
    await sees('付款单已全部付清。');
  }

  it('IMP-19 PLN-3 PLN-4 PLN-5 one ledger pays two quarters and a price step, without a file of our own bills', async function () {
    this.timeout(TEST_TIMEOUT_MS);
    await page.locator('.next').getByRole('link', { name: '导入电站' }).click();
    await upload(LEDGER);
    await sees('上传时也未选择合作方');
    await follow('上传其他文件');
    await page.getByRole('combobox', { name: '合作方', exact: true }).click();
    await openOptions(page, '晴耕').click();
    await upload(LEDGER);
    await page.getByRole('radio', { name: '读作租金计划' }).click();
    await page.getByRole('radio', { name: '元/块/年' }).click();
    // The books begin with the quarter of last month, so they have two to four months of 290.83.
    const lastMonth = addMonths(await readCurrentMonth(system.store), -1);
    const monthOfQuarter = (Number(lastMonth.slice(5)) - 1) % 3;
    if (monthOfQuarter > 0) {
      await page.getByRole('radio', { name: '整期都未付' }).click();
      await applyAnswers(page);
    }
    const added = ['581.66', '872.49', '1,163.32'][monthOfQuarter];
    await sees(`确认后将导入 3 行，我方租金增减 ¥${added}。`);
    await sees('2 行 · 租金增减 ¥290.83');
    await unfold(page, '逐行结果');
    await page.getByRole('columnheader', { name: '每块单价' }).waitFor();
    await page.getByLabel('首个出账账期').fill('2025-01');
    await page.keyboard.press('Enter');
    await sees(/2025-01 至/);
    await expectAccessible();
    expect(await page.getByText('之前已经导入过').count()).to.equal(0);
    await page.getByLabel('原因', { exact: true }).fill('首次建账');
    await confirmImport();

    const first: [string, string] = ['180.83', '100.00'];
    await payQuarter({ '2025-01': first, '2025-02': first, '2025-03': first }, '¥842.49');

    const { stationId } = (await listBills()).find((bill) => bill.partnerStationNo === 'WY-1')!;
    await page.goto(`/console/stations/${stationId}`);
    await page.getByRole('tab', { name: '租金计划' }).click();
    await sees('62 块 × 35 元/块/年');
    await press('更改计划');
    const dialog = page.getByRole('dialog');
    const field = (row: number, label: string) =>
      dialog.getByRole('group', { name: `第 ${row} 行` }).getByLabel(label);
    await field(1, '金额').fill('36');
    await sees('其中 3 个账期已付款');
    await expectAccessible();
    await field(1, '金额').fill('35');
    await field(1, '到期日期').fill('2025-05-15');
    await press('添加一行');
    await field(2, '金额').fill('42');
    await field(2, '到期日期').fill('2039-03-14');
    await dialog.getByRole('row').filter({ hasText: '2025年5月' }).getByText('¥199.50').waitFor();
    await dialog.getByLabel('原因').fill('补充协议');
    await press('更改计划', dialog);
    await sees('62 块 × 42 元/块/年');

    await payQuarter(
      { '2025-04': ['180.83', '110.00'], '2025-05': ['199.50', '110.00'], '2025-06': ['217.00', '110.00'] },
      '¥927.33',
    );
    await untilBills('PAID', 12);
    await assertNoFindings(system.store);
    expect(browserErrors.flat()).to.deep.equal([]);
  });

  it('IMP-18 the old ledger asks before it replaces the step, and its warning speaks of steps', async function () {
    this.timeout(TEST_TIMEOUT_MS);
    await page.goto(`/console/imports/new?kind=rent-plans&partner=${partnerOrgId}`);
    await upload(LEDGER);
    // A file of rent plans leaves the column 项目公司 unread (IMP-37).
    await page.getByRole('radio', { name: '照常导入' }).click();
    await applyAnswers(page);
    await page.getByRole('radio', { name: '更正：系统中原来录错了' }).click();
    await press('应用回答');
    await sees('调价请另起一行');
  });

  it('IMP-19 the first undo of a ledger says that it removes the plans, and leads to the second', async function () {
    this.timeout(TEST_TIMEOUT_MS);
    await page.goto(`/console/imports/new?kind=stations&partner=${partnerOrgId}`);
    await upload([LEDGER[1]!, ['WY-3', '农户丙', '潍坊屋顶光伏有限公司', '2040/4/1', '5年', '', '', 1200]]);
    await page.getByRole('radio', { name: '读作租金计划' }).click();
    await page.getByLabel('首个出账账期').waitFor();
    await page.getByLabel('原因', { exact: true }).fill('新增电站');
    await confirmImport();
    for (const said of ['租金计划已撤销，电站仍在。', '已撤销 1 行。']) {
      await press('撤销此次导入');
      await sees('尚未撤销。');
      await page.getByLabel('原因', { exact: true }).fill('文件有误');
      await press('确认撤销');
      await sees(said);
      await page.getByRole('cell', { name: '撤销', exact: true }).waitFor();
      await follow('查看原导入');
    }
    expect(browserErrors.flat()).to.deep.equal([]);
  });
});
