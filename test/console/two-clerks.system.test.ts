/**
 * Two clerks take a new company from an empty database to a signed month, and through the next one: in Chinese, in a real
 * browser. The browser counts their clicks. A choice of files is one, so is a field that is typed in, and a sign-in none.
 */

import { readFile } from 'node:fs/promises';
import { CFB } from '@e965/xlsx';
import { expect } from 'chai';
import type { Locator, Page } from 'playwright-core';
import { addMonths } from '../../src/domain/month.ts';
import { type Moved, statementFile, withBalances } from '../bank/statement-files.ts';
import { type TestRows, xlsxOf } from '../files/write-files.ts';
import { resultFile, today, transfersOf } from '../payments/lists/transfers-set-up.ts';
import { PASSWORD } from '../support/api/users.ts';
import { findAccessibilityProblems } from '../support/browser/accessibility.ts';
import { collectBrowserErrors, settle, signIn } from '../support/browser/console-world.ts';
import { closeContexts, getBrowser } from '../support/browser/shared-browser.ts';
import { cardNo } from '../support/rows/payees.ts';
import { noteFigure } from '../support/run/figures.ts';
import { FULL_RUN } from '../support/run/full-run.ts';
import { type StartedRooftally, startAsCompany } from '../support/system/started-rooftally.ts';

/** The first start on a machine may have to download a browser. */
const START_TIMEOUT_MS = 10 * 60_000;
const TEST_TIMEOUT_MS = 300_000;
const STEP_TIMEOUT_MS = 60_000;
const FIRST_MONTH_CLICKS_MAX = 80;
const ROUTINE_CLICKS_MAX = 25;

const PARTNERS = ['晴耕新能源', '向阳能源'];
const ROOFS = Array.from({ length: 30 }, (_, at) => ({
  at,
  ours: `WF${101 + at}`,
  theirs: `HZ${101 + at}`,
  owner: `农户${101 + at}`,
  partner: PARTNERS[at < 15 ? 0 : 1]!,
  rent: 100 + at,
}));
/** The rents of all roofs. */
const MONTH_SUM = '¥3,435.00';

const csv = (name: string, text: string) => ({ name, mimeType: 'text/csv', buffer: Buffer.from(text) });
const workbook = async (name: string, rows: TestRows) => ({
  name,
  mimeType: 'application/octet-stream',
  buffer: await xlsxOf([{ rows }]),
});
type ChosenFile = ReturnType<typeof csv> | Awaited<ReturnType<typeof workbook>>;

const billsOf = (month: string, partner?: string) =>
  [
    '合作方站号,账期,租金',
    ...ROOFS.filter((one) => one.partner === (partner ?? one.partner)).map(
      ({ theirs, rent }) => `${theirs},${month},${rent}`,
    ),
  ].join('\n');

for (const companyCount of FULL_RUN ? [2, 20] : [2])
  describe(`console: two clerks and ${companyCount} companies`, function () {
    this.timeout(TEST_TIMEOUT_MS);
    const companies = Array.from({ length: companyCount }, (_, at) => ({
      name: `屋顶光伏${at + 1}号有限公司`,
      accountNo: `3700166000123${4501 + at}`,
      debits: [] as Moved[],
    }));
    const thisMonth = today().slice(0, 7);
    const browserErrors: string[][] = [];
    let rooftally: StartedRooftally;
    let clerk: Page;
    let auditor: Page;
    let clicks = 0;

    before(async function () {
      this.timeout(START_TIMEOUT_MS);
      rooftally = await startAsCompany();
      clerk = await openWindow(rooftally.firstAccountLink!);
      await clerk.locator('#name').fill('林会计');
      await clerk.locator('#password').fill(PASSWORD);
      await clerk.locator('#passwordAgain').fill(PASSWORD);
      await clerk.locator('#passwordAgain').press('Enter');
    });
    after(async function () {
      this.timeout(START_TIMEOUT_MS);
      await closeContexts();
      await rooftally?.stop();
    });

    async function openWindow(url: string): Promise<Page> {
      const context = await (await getBrowser()).newContext({
        locale: 'zh-CN',
        reducedMotion: 'reduce',
        viewport: { width: 1360, height: 900 },
      });
      context.setDefaultTimeout(STEP_TIMEOUT_MS);
      await context.exposeFunction('countClick', () => clicks++);
      await context.addInitScript(
        `if (location.pathname.startsWith('/console')) addEventListener('mousedown', () => countClick(), true)`,
      );
      const page = await context.newPage();
      browserErrors.push(collectBrowserErrors(page));
      await page.goto(url);
      return page;
    }

    const button = (on: Page | Locator, name: string) => on.getByRole('button', { name, exact: true });
    const link = (on: Page | Locator, name: string) => on.getByRole('link', { name, exact: true });
    const sees = (on: Page | Locator, text: string | RegExp) => on.getByText(text).first().waitFor();
    const stepOf = (page: Page, name: string) =>
      page.getByRole('list', { name: '每月步骤' }).getByRole('listitem', { name, exact: true });

    async function type(field: Locator, text: string): Promise<void> {
      await field.click();
      await field.fill(text);
    }

    async function choose(opener: Locator, files: readonly ChosenFile[]): Promise<void> {
      const [chooser] = await Promise.all([opener.page().waitForEvent('filechooser'), opener.click()]);
      await chooser.setFiles(files);
    }

    async function expectAccessible(page: Page): Promise<void> {
      if (companyCount > 2) return;
      await settle(page);
      expect(await findAccessibilityProblems(page), page.url()).to.deep.equal([]);
    }

    async function untilGuide(page: Page, step: string): Promise<Locator> {
      const guide = page.getByRole('region', { name: '开始使用' });
      await guide.getByRole('heading', { name: `下一步：${step}` }).waitFor();
      return guide.locator('.next');
    }

    async function inDialog(opener: Locator, confirm: string, fill?: (dialog: Locator) => Promise<unknown>) {
      await opener.click();
      const dialog = opener.page().getByRole('dialog');
      await fill?.(dialog);
      await expectAccessible(opener.page());
      await button(dialog, confirm).click();
      await dialog.waitFor({ state: 'hidden' });
    }

    async function upload(step: string, rows: TestRows): Promise<void> {
      await link(await untilGuide(clerk, step), step).click();
      await choose(button(clerk, '选择文件'), [await workbook(`${step}.xlsx`, rows)]);
    }

    async function confirmImport(rows: number): Promise<void> {
      await button(clerk, '确认导入').click();
      await sees(clerk, `已导入 ${rows} 行`);
      await clerk.locator('a.brand').click();
    }

    async function importLedger(): Promise<void> {
      await upload('导入电站', [
        '电站编号 户主姓名 项目公司 合作方 合作方站号 起租日期 租期 年租金 收款户名 银行卡号 开户行'.split(
          ' ',
        ),
        ...ROOFS.map(({ at, ours, owner, partner, theirs, rent }) => [
          ...[ours, owner, companies[at % companyCount]!.name, partner, theirs],
          ...['2025-01-01', '20年', 12 * rent],
          ...[at === 7 ? '王代收' : owner, cardNo(at + 1), '中国农业银行'],
        ]),
      ]);
      await sees(clerk, `文件中有尚未建立的合作方：${PARTNERS[1]}`);
      await expectAccessible(clerk);
      await inDialog(button(clerk, '新建这些合作方'), '新建这些合作方');
      await sees(clerk, '确认后将导入 30 行。');
      await clerk.getByRole('radio', { name: '读作租金计划' }).click();
      await sees(clerk, '确认后将导入 30 行，我方租金增减');
      await type(clerk.getByLabel('原因', { exact: true }), '首次建账');
      await confirmImport(30);
    }

    async function setUp(): Promise<void> {
      await inDialog(
        button(await untilGuide(clerk, '添加第二位财务'), '添加用户'),
        '添加用户',
        async (dialog) => {
          await type(dialog.getByLabel('用户名'), '周会计');
          await type(dialog.getByLabel('密码', { exact: true }), PASSWORD);
        },
      );
      await inDialog(button(await untilGuide(clerk, '建立合作方'), '新建合作方'), '新建合作方', (dialog) =>
        type(dialog.getByLabel('名称'), PARTNERS[0]!),
      );
      await importLedger();
      await upload('导入付款账户', [
        ['项目公司', '账号', '开户银行', '支行'],
        ...companies.map(({ name, accountNo }) => [name, accountNo, '建设银行', '高新支行']),
      ]);
      await sees(clerk, `确认后将导入 ${companyCount} 行。`);
      await confirmImport(companyCount);
      await inDialog(button(await untilGuide(clerk, '设置银行模板'), '银行模板'), '保存模板', (dialog) =>
        dialog.getByRole('button', { name: /建设银行/ }).click(),
      );
      await sees(await untilGuide(clerk, '批准账户'), '请另一位财务登录');
      await expectAccessible(clerk);

      auditor = await openWindow(rooftally.url);
      await signIn(auditor, '周会计');
      const accounts = ROOFS.length + companyCount;
      await inDialog(
        button(await untilGuide(auditor, '批准账户'), '批量批准'),
        '批量批准',
        async (dialog) => {
          await sees(dialog, `批准这 ${accounts} 个账户？`);
          await sees(
            dialog.getByRole('row').filter({ hasText: companies[0]!.name }),
            companies[0]!.accountNo,
          );
          await sees(dialog, `将批准 ${accounts - 1} 个，1 个继续等待。`);
          await dialog.getByRole('checkbox').click();
          await sees(dialog, `将批准 ${accounts} 个，0 个继续等待。`);
        },
      );
      await untilGuide(auditor, '完成第一个月');
      await expectAccessible(auditor);
    }

    async function drop(opener: Locator, files: readonly ChosenFile[], answer: () => Promise<void>) {
      await choose(opener, files);
      await answer();
      await button(clerk, `确认导入 ${files.length} 个文件`).click();
      await sees(clerk, `已导入 ${files.length} 个文件`);
      await button(clerk, '回到今日').click();
    }

    /** @returns the number of concerns that the auditor has confirmed */
    async function audit(): Promise<number> {
      await auditor.goto(rooftally.url);
      await link(stepOf(auditor, '审核'), '去审核').click();
      await sees(auditor, '还有 2 张付款单待审核');
      let concerns = 0;
      for (const name of PARTNERS) {
        const card = auditor.getByRole('region', { name });
        await button(card, '审核通过').waitFor();
        const boxes = await card.getByRole('checkbox').all();
        for (const box of boxes) await box.check();
        concerns += boxes.length;
        await button(card, '审核通过').click();
        await sees(card, '审核通过。下一步');
      }
      return concerns;
    }

    /** Plays the bank: a result file for each batch, and for each account the statement of the month so far. */
    function answerAsBank(zip: Buffer, month: string): ChosenFile[] {
      const { FullPaths, FileIndex } = CFB.read(zip, { type: 'buffer' });
      const results = (FullPaths as string[]).flatMap((path, at) => {
        if (!/\.(csv|xlsx?)$/.test(path)) return [];
        const folder = Buffer.from(path, 'latin1').toString().split('/')[1]!;
        const transfers = transfersOf(Buffer.from(FileIndex[at].content));
        const { debits } = companies.find(({ name }) => folder.includes(name))!;
        for (const { amount, holder: name, accountNo, purpose: text } of transfers)
          debits.push({ day: today(), fen: -100 * Number(amount), name, accountNo, text });
        return csv(`回盘${month}-${at}.csv`, resultFile(transfers));
      });
      const statements = companies.map(({ debits, accountNo }, at) =>
        csv(`流水${month}-${at}.csv`, statementFile('CCB', withBalances(debits), accountNo)),
      );
      return [...statements, ...results];
    }

    /** From the files of bills to the sign-off. Each step must show the month's sum before its button is pressed. */
    async function runMonth(month: string, withOurBills: boolean) {
      const kinds = Object.fromEntries(PARTNERS.map((name) => [`${name}.csv`, '合作方账单']));
      const files = PARTNERS.map((name) => csv(`${name}.csv`, billsOf(month, name)));
      if (withOurBills) {
        kinds['我方.csv'] = '我方账单';
        files.push(csv('我方.csv', billsOf(month)));
      }
      await drop(button(stepOf(clerk, '账单'), '导入账单'), files, async () => {
        for (const [name, kind] of Object.entries(kinds))
          await clerk.getByRole('radiogroup', { name }).getByText(kind, { exact: true }).click();
        // Our file replaces the bills of the rent plans.
        if (withOurBills) await type(clerk.getByLabel('原因', { exact: true }), '以计算表为准');
      });

      await sees(stepOf(clerk, '核对').locator('.head'), MONTH_SUM);
      await expectAccessible(clerk);
      await button(stepOf(clerk, '核对'), '核对一致的账单').click();
      await clerk.getByRole('heading', { name: `核对这 30 张账单？共 ${MONTH_SUM}` }).waitFor();
      await button(clerk, '全部核对').click();

      await link(clerk, '去付款').click();
      await sees(clerk, `2 张付款单，30 张账单，共 ${MONTH_SUM}`);
      await button(clerk, '全部提交').click();
      for (const name of PARTNERS) await sees(clerk.getByRole('region', { name }), '待另一位财务审核');
      const concerns = await audit();

      await link(clerk, '返回今日').click();
      await sees(stepOf(clerk, '银行').locator('.head'), MONTH_SUM);
      await button(stepOf(clerk, '银行'), '下载银行文件').click();
      const [download] = await Promise.all([
        clerk.waitForEvent('download'),
        button(clerk, `下载（${MONTH_SUM}）`).click(),
      ]);
      await clerk.getByRole('dialog').waitFor({ state: 'hidden' });

      await sees(stepOf(clerk, '付款结果').locator('.head'), MONTH_SUM);
      const answers = answerAsBank(await readFile(await download.path()), month);
      await drop(button(stepOf(clerk, '付款结果'), '导入结果和流水'), answers, async () => {
        // A statement whose lines begin on the first of the month needs no answer.
        if (companies[0]!.debits[0]!.day.endsWith('-01')) return;
        await button(clerk, '是整月的流水').click();
        await button(clerk, '是整月的流水').waitFor({ state: 'detached' });
      });
      await inDialog(button(stepOf(clerk, '银行对账'), '全部确认对账'), `确认 ${companyCount} 项`);
      await sees(stepOf(clerk, '银行对账'), '已完成');
      return concerns;
    }

    const get = <Answer>(path: string) =>
      clerk.evaluate<Answer>(`fetch('/admin/api/v1${path}').then((response) => response.json())`);

    async function expectPaidAndSigned(month: string): Promise<void> {
      const bills = await get<{ items: { state: string }[] }>(`/partner-bills?billYearMonth=${month}`);
      expect(bills.items.map(({ state }) => state)).to.deep.equal(ROOFS.map(() => 'DONE'));
      const months = await get<{ items: { state: string }[] }>('/bank-months');
      expect(months.items.map(({ state }) => state)).to.deep.equal(companies.map(() => 'SIGNED'));
      expect(browserErrors.flat()).to.deep.equal([]);
    }

    it(`CON-63 CON-13 STN-7 PYE-10 PYE-11 TRF-13 from an empty database to a signed month in at most ${FIRST_MONTH_CLICKS_MAX} clicks`, async () => {
      const month = addMonths(thisMonth, -1);
      await setUp();
      const partners = (await get<{ items: object[] }>('/partners')).items;
      expect(partners).to.have.length(2);
      for (const one of partners) expect(one).to.include({ paymentFlow: 'ENABLED', paysToPayees: true });
      await runMonth(month, false);
      noteFigure(`clicks of the first month, ${companyCount} companies`, String(clicks));
      expect(clicks).to.be.within(1, FIRST_MONTH_CLICKS_MAX);
      await expectPaidAndSigned(month);
      await clerk.getByRole('region', { name: '开始使用' }).waitFor({ state: 'detached' });
    });

    // The short run has such a month in the demo's company.
    if (FULL_RUN)
      it(`CON-63 REC-10 a routine month takes at most ${ROUTINE_CLICKS_MAX} clicks`, async () => {
        clicks = 0;
        expect(await runMonth(thisMonth, true), 'concerns').to.equal(0);
        noteFigure(`clicks of a routine month, ${companyCount} companies`, String(clicks));
        expect(clicks).to.be.within(1, ROUTINE_CLICKS_MAX);
        await expectPaidAndSigned(thisMonth);
      });
  });
