/**
 * A company starts Rooftally on an empty folder and pays two months, in Chinese and in a real browser. The clerks have
 * only the printed link and their spreadsheets: no SQL, and no admin token.
 */

import { isDeepStrictEqual } from 'node:util';
import { expect } from 'chai';
import type { Browser, Page } from 'playwright-core';
import { csvOf, encode, type TestRows, xlsxOf } from '../files/write-files.ts';
import type { BodyOf } from '../support/api/answer-types.ts';
import { PASSWORD } from '../support/api/users.ts';
import { findAccessibilityProblems } from '../support/browser/accessibility.ts';
import { approveOrder } from '../support/browser/approve-order.ts';
import { collectBrowserErrors, settle, signIn } from '../support/browser/console-world.ts';
import { openOptions } from '../support/browser/options.ts';
import { closeContexts, getBrowser } from '../support/browser/shared-browser.ts';
import { unfold } from '../support/browser/unfold.ts';
import { withAllDetails } from '../support/checks/today.ts';
import { until } from '../support/system/rooftally.ts';
import { type StartedRooftally, startAsCompany } from '../support/system/started-rooftally.ts';

/** The first start on a machine may have to download a browser. */
const START_TIMEOUT_MS = 10 * 60_000;
const TEST_TIMEOUT_MS = 300_000;
const STEP_TIMEOUT_MS = 60_000;
const PARTNER = '晴耕新能源';
const AUDITOR = '周会计';

const STATIONS = Array.from({ length: 300 }, (_, at) => {
  const number = at + 1;
  const digits = String(number).padStart(4, '0');
  return { number, ours: `WF${digits}`, theirs: `QG-${digits}`, household: `农户${digits}` };
});
type Station = (typeof STATIONS)[number];

interface Month {
  readonly month: string;
  readonly written: string;
  readonly baseRent: number;
}
const AUGUST: Month = { month: '2026-08', written: '2026年8月', baseRent: 100 };
const SEPTEMBER: Month = { month: '2026-09', written: '2026年9月', baseRent: 110 };

/** Quarters are exact as floats. The rents of a month add up to 300 × `baseRent` + 11,287.50. */
const rentOf = ({ number }: Station, { baseRent }: Month) => baseRent + number / 4;
/** 300.00 in each month. */
const frozenOf = ({ number }: Station) => (number % 10 === 0 ? 10 : 0);

const PAID_AUGUST = { DONE: '40987.50', deducted: '300.00' };

interface Spreadsheet {
  readonly name: string;
  readonly buffer: Buffer;
}
const workbook = async (name: string, rows: TestRows) => ({ name, buffer: await xlsxOf([{ rows }]) });
const gbkCsv = (name: string, rows: readonly (readonly string[])[]) => ({
  name,
  buffer: encode(csvOf(rows, ',', 'minimal', ['\r\n']), 'gbk'),
});

const ourBills = (month: Month) =>
  workbook(`我方账单${month.written}.xlsx`, [
    [`${month.written}屋顶租金计算表`],
    ['电站编号', '户主', '月份', '本月租金', '冻结金额'],
    ...STATIONS.map((one) => [one.ours, one.household, month.written, rentOf(one, month), frozenOf(one)]),
  ]);

/** Rooftally does not know the last heading. */
const partnerBills = (month: Month, stations: readonly Station[], undecided?: Station) =>
  gbkCsv(`晴耕账单${month.written}.csv`, [
    ['电站编号', '农户姓名', '结算月份', '应付租金(元)', '暂缓发放'],
    ...stations.map((one) => [
      one.theirs,
      one.household,
      month.month.replace('-', ''),
      one === undecided ? '待定' : rentOf(one, month).toFixed(2),
      frozenOf(one).toFixed(2),
    ]),
  ]);

const bankRow = (one: Station, month: Month) => [
  one.theirs,
  one.household,
  month.month,
  (rentOf(one, month) - frozenOf(one)).toFixed(2),
];
const BANK_HEADINGS = ['合作方站号', '户名', '账期', '交易金额'];

describe('console: the first months of a new company', () => {
  let rooftally: StartedRooftally;
  let browser: Browser;
  let page: Page;
  let auditor: Page;
  const browserErrors: string[][] = [];

  before(async function () {
    this.timeout(START_TIMEOUT_MS);
    rooftally = await startAsCompany();
    browser = await getBrowser();
    page = await openWindow();
    auditor = await openWindow();
  });
  after(async function () {
    this.timeout(START_TIMEOUT_MS);
    await closeContexts();
    await rooftally?.stop();
  });

  async function openWindow(): Promise<Page> {
    const viewport = { width: 1360, height: 900 };
    const context = await browser.newContext({ locale: 'zh-CN', reducedMotion: 'reduce', viewport });
    context.setDefaultTimeout(STEP_TIMEOUT_MS);
    const opened = await context.newPage();
    browserErrors.push(collectBrowserErrors(opened));
    return opened;
  }

  const button = (name: string, on = page) => on.getByRole('button', { name, exact: true });
  const link = (name: string) => page.getByRole('main').getByRole('link', { name, exact: true });
  const menu = (name: string, on = page) =>
    on.getByRole('navigation').getByRole('link', { name, exact: true }).click();
  const sees = (text: string | RegExp) => page.getByText(text).first().waitFor();

  async function expectAccessible(): Promise<void> {
    await settle(page);
    expect(await findAccessibilityProblems(page), page.url()).to.deep.equal([]);
  }

  /** Opens the dialog of a button, and confirms it. */
  async function act(
    label: string,
    fill?: (dialog: ReturnType<Page['locator']>) => Promise<unknown>,
    on = page,
  ) {
    await button(label, on).click();
    const dialog = on.getByRole('dialog');
    await fill?.(dialog);
    await dialog.getByRole('button', { name: label, exact: true, disabled: false }).press('Enter');
    await dialog.waitFor({ state: 'hidden' });
  }

  async function choose(field: string, option: string): Promise<void> {
    await page.getByRole('combobox', { name: field, exact: true }).fill(option);
    await openOptions(page, option).click();
  }

  async function untilStep(step: string): Promise<void> {
    await page.locator('a.brand').click();
    await page.getByRole('heading', { name: `下一步：${step}` }).waitFor();
  }

  async function upload(file: Spreadsheet): Promise<void> {
    const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button('选择文件').click()]);
    await chooser.setFiles({ ...file, mimeType: 'application/octet-stream' });
    await page.waitForURL(/imports\/\d+/);
  }

  async function confirmImport(extent: string, reason?: string): Promise<void> {
    await sees(`确认后将导入 ${extent}。`);
    if (reason !== undefined) await page.getByLabel('原因', { exact: true }).fill(reason);
    await button('确认导入').click();
    await sees(`已导入 ${extent}。`);
  }

  async function beginImport(kind: string): Promise<void> {
    await menu('文件');
    await link('导入文件').click();
    await page.getByRole('radio', { name: kind, exact: true }).click();
    await choose('合作方', PARTNER);
  }

  /** The data of the start page for a month, requested by the clerk who is signed in. */
  const overviewOf = ({ month }: Month) =>
    page.evaluate<BodyOf<'GET', '/today'>>(
      `fetch('/admin/api/v1/today?month=${month}').then((response) => response.json())`,
    );

  const untilProcessed = (month: Month) =>
    until(`the bills of ${month.month} to be processed`, STEP_TIMEOUT_MS, async () => {
      const { received, states } = await overviewOf(month);
      const isBusy = states.some(({ state, bills }) => state === 'NO_BILL' && bills > 0);
      return (received.bills === STATIONS.length && !isBusy) || null;
    });

  /** The money of a month as the start page divides it, without the states that are empty. */
  async function untilMonthIs(month: Month, expected: Record<string, string>): Promise<void> {
    let seen: Record<string, string> = {};
    await until(
      `the money of ${month.month} to be ${JSON.stringify(expected)}`,
      STEP_TIMEOUT_MS,
      async () => {
        const { states, deducted } = await overviewOf(month);
        const all = [...states.map(({ state, amount }) => [state, amount]), ['deducted', deducted]];
        seen = Object.fromEntries(all.filter(([, amount]) => amount !== '0.00'));
        return isDeepStrictEqual(seen, expected) || null;
      },
      async () => JSON.stringify(seen),
    );
  }

  /** From the list of the month's bills. */
  async function verifyAll(rent: string): Promise<void> {
    await button('核对 300 张一致的账单…').click();
    await page.getByRole('heading', { name: `核对这 300 张账单？共 ${rent}` }).waitFor();
    await button('全部核对').click();
    await page.getByRole('progressbar').waitFor();
  }

  /** From the page "Pay bills" to the page of the order. */
  async function submitOrder(amount: string): Promise<void> {
    await button('下一步：选择账单').click();
    await button(`选择全部 300 张（${amount}）`).click();
    await sees(`已选 300 张账单，共 ${amount}`);
    await button('提交付款').click();
    await link('打开付款单').click();
    await sees('请由其他财务人员审核');
  }

  async function auditOrder(): Promise<void> {
    await auditor.goto(page.url());
    await approveOrder(auditor);
    await auditor.getByText('审核通过。下一步：生成银行文件').waitFor();
    await page.reload();
  }

  it('CON-13 IMP-2 IMP-3 CON-8 "We have installed it. Pay August.": the guide leads from the printed link to 300 paid households', async function () {
    this.timeout(TEST_TIMEOUT_MS);
    await page.goto(rooftally.firstAccountLink!);
    await page.locator('#name').fill('林会计');
    await page.locator('#password').fill(PASSWORD);
    await page.locator('#passwordAgain').fill(PASSWORD);
    await page.locator('#passwordAgain').press('Enter');

    await untilStep('添加第二位财务');
    await act('添加用户', async (dialog) => {
      await dialog.getByLabel('用户名').fill(AUDITOR);
      await dialog.getByLabel('密码', { exact: true }).fill(PASSWORD);
    });
    await auditor.goto(rooftally.url);
    await signIn(auditor, AUDITOR);

    await untilStep('建立合作方');
    await act('新建合作方', async (dialog) => {
      await dialog.getByLabel('名称').fill(PARTNER);
      // This company gives the bank its own lists. The set-up with accounts has a test of its own.
      await dialog.getByText('代码和其他条款').click();
      await dialog.getByRole('checkbox', { name: /收款账户/ }).uncheck();
    });

    await untilStep('导入电站');
    await link('导入电站').first().click();
    await button('选择文件').waitFor();
    await expectAccessible();
    await upload(
      await workbook('电站台账.xlsx', [
        ['电站编号', '户主姓名', '项目公司', '合作方', '合作方站号', '起始月份'],
        ...STATIONS.map((one) => [
          one.ours,
          one.household,
          '潍坊屋顶光伏有限公司',
          PARTNER,
          one.theirs,
          AUGUST.written,
        ]),
      ]),
    );
    await confirmImport('300 行', '首次建账');

    await untilStep('导入租金计划');
    await link('租金已在别处算好：导入我方账单').click();
    await upload(await ourBills(AUGUST));
    await confirmImport('300 行，共 ¥41,287.50');

    await untilStep('完成第一个月');
    await beginImport('合作方账单');
    const undecided = STATIONS[299]!;
    await upload(partnerBills(AUGUST, STATIONS, undecided));
    await page.getByRole('radiogroup', { name: '暂缓发放' }).waitFor();
    const undecidedRow = page.getByRole('row').filter({ hasText: undecided.theirs });
    await undecidedRow.getByText('待回答', { exact: true }).waitFor();
    await expectAccessible();
    await choose('“暂缓发放”读作', '冻结金额');
    await page.getByRole('columnheader', { name: '冻结金额' }).waitFor();
    await undecidedRow.getByText('拒绝', { exact: true }).waitFor();
    await confirmImport('299 行，共 ¥41,112.50');
    const [refusedRows] = await Promise.all([page.waitForEvent('download'), link('下载被拒绝的行').click()]);
    expect(refusedRows.suggestedFilename()).to.match(/^被拒绝的行.*\.xlsx$/);
    await link('上传更正后的文件').click();
    await upload(partnerBills(AUGUST, [undecided]));
    await confirmImport('1 行，共 ¥175.00');
    await untilProcessed(AUGUST);

    await page.goto(new URL(`/console/bills?billYearMonth=${AUGUST.month}`, page.url()).href);
    await verifyAll('¥41,287.50');
    await untilMonthIs(AUGUST, { TO_PAY: '40987.50', deducted: '300.00' });
    await menu('付款');
    await page.getByRole('heading', { name: '付款单', exact: true }).waitFor();
    await link('付款').click();
    await link('只付其中一部分').click();
    await submitOrder('¥40,987.50');
    await auditOrder();

    await link('导入银行结果').click();
    await upload(gbkCsv('代发成功清单.csv', [BANK_HEADINGS, ...STATIONS.map((one) => bankRow(one, AUGUST))]));
    await sees('回答上方的问题后');
    await expectAccessible();
    await page.getByRole('checkbox', { name: '文件中的付款全部成功' }).click();
    await confirmImport('300 行，其中已付 ¥40,987.50');
    await link('查看付款单').click();
    await sees('付款单已全部付清。');
    await untilMonthIs(AUGUST, PAID_AUGUST);

    await page.locator('a.brand').click();
    await page.getByRole('region', { name: '开始使用' }).waitFor({ state: 'hidden' });
    await sees('¥40,987.50');
    expect(browserErrors.flat()).to.deep.equal([]);
  });

  it('IMP-3 CON-8 "Now September.": the assigned heading is remembered, and a payment that failed is not counted', async function () {
    this.timeout(TEST_TIMEOUT_MS);
    await beginImport('我方账单');
    await upload(await ourBills(SEPTEMBER));
    await confirmImport('300 行，共 ¥44,287.50');

    await beginImport('合作方账单');
    await upload(partnerBills(SEPTEMBER, STATIONS));
    await unfold(page, '各列的含义');
    await page.getByRole('row').filter({ hasText: '暂缓发放' }).getByText('冻结金额').waitFor();
    await confirmImport('300 行，共 ¥44,287.50');
    await untilProcessed(SEPTEMBER);

    await menu('账单');
    await page.getByRole('textbox', { name: '账期' }).fill(SEPTEMBER.month);
    await page.keyboard.press('Enter');
    await page.waitForURL(/billYearMonth=2026-09/);
    await verifyAll('¥44,287.50');
    await untilMonthIs(SEPTEMBER, { TO_PAY: '43987.50', deducted: '300.00' });
    await menu('付款');
    await page.getByRole('heading', { name: '付款单', exact: true }).waitFor();
    await link('付款').click();
    await link('只付其中一部分').click();
    await submitOrder('¥43,987.50');
    await auditOrder();

    await link('导入银行结果').click();
    // The seventh household has 111.75.
    const results = STATIONS.map((one) => [
      ...bankRow(one, SEPTEMBER),
      ...(one.number === 7 ? ['失败', '账户已销户'] : ['成功', null]),
    ]);
    await upload(await workbook('代发结果.xlsx', [[...BANK_HEADINGS, '交易状态', '失败原因'], ...results]));
    await confirmImport('300 行，其中已付 ¥43,875.75');
    await page
      .getByRole('row')
      .filter({ hasText: '账户已销户' })
      .getByText('付款失败', { exact: true })
      .waitFor();
    await link('查看付款单').click();
    await sees('部分账单没有付清。');
    await untilMonthIs(SEPTEMBER, { DONE: '43875.75', TO_PAY: '111.75', deducted: '300.00' });
    const failed = withAllDetails((await overviewOf(SEPTEMBER)).inbox).find(
      ({ code }) => code === 'TRANSFERS_FAILED',
    );
    expect(failed).to.include({ count: 1, amount: '111.75' });
    await untilMonthIs(AUGUST, PAID_AUGUST);

    await menu('文件');
    await link('代发结果.xlsx').waitFor();
    await expectAccessible();
    expect(browserErrors.flat()).to.deep.equal([]);
  });
});
