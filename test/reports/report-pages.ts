/** The reports' pages in the browser, for `company.system.test.ts`. `ROOFTALLY_TEST_SCREENSHOTS` saves pictures and PDFs. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect } from 'chai';
import type { Page } from 'playwright-core';
import { readSheet } from 'read-excel-file/node';
import type { CashForecastReport } from '../../src/actions/reports/read-cash-forecast.ts';
import type { LateAnswer, LateFile } from '../../src/domain/no-answer.ts';
import { ACCOUNTING_FIGURES } from '../../src/domain/reports/accounting-figures.ts';
import { findAccessibilityProblems } from '../support/browser/accessibility.ts';
import { openOptions } from '../support/browser/options.ts';
import { listPageRules, printPages } from '../support/browser/printing.ts';
import { closeContexts, getBrowser } from '../support/browser/shared-browser.ts';
import { treatAsData } from '../support/browser/watch-texts.ts';
import { type Company, EAST, ODD_NAME, PASSWORD, ROOFS, rentOf, roofOf, sum, WEST, yuan } from './company.ts';

const FOLDER = process.env.ROOFTALLY_TEST_SCREENSHOTS;

export function testReportPages(getCompany: () => Company): void {
  treatAsData(ROOFS.map(({ no }) => no));

  async function signIn(name: string, locale = 'zh-CN'): Promise<Page> {
    const options = { locale, baseURL: getCompany().url, reducedMotion: 'reduce' as const };
    const page = await (await (await getBrowser()).newContext(options)).newPage();
    await page.goto('/admin/login?next=/console/statements');
    await page.locator('[name=name]').fill(name);
    await page.locator('[name=password]').fill(PASSWORD);
    await page.keyboard.press('Enter');
    await page.waitForURL((url) => url.pathname === '/console/statements');
    return page;
  }

  /** Also checks the page's accessibility, and that it has one unnamed page rule. @returns the paper of each page */
  async function print(page: Page, name: string): Promise<string[]> {
    expect(await findAccessibilityProblems(page)).to.deep.equal([]);
    if (FOLDER) await page.screenshot({ path: join(FOLDER, `${name}.png`), fullPage: true });
    expect(await listPageRules(page)).to.deep.equal(['@page']);
    return printPages(page, name);
  }

  async function printedText(page: Page): Promise<string> {
    await page.emulateMedia({ media: 'print' });
    // Only the rendered text shows what is printed.
    return page.innerText('body').finally(() => page.emulateMedia({ media: null }));
  }

  /** Overwrites the page's amounts with those of a company with 10,000 roofs. @returns the pixels that no longer fit */
  async function widenAmounts(page: Page): Promise<number> {
    await page.locator('td.number').evaluateAll((cells) => {
      for (const cell of cells) cell.textContent = '1,234,567.89';
    });
    return page.locator('.sheet').evaluate((sheet) => sheet.scrollWidth - sheet.clientWidth);
  }

  const open = async (page: Page, tab: string, shown: string) => {
    await page.getByRole('link', { name: tab, exact: true }).click();
    // The previous report stays until the code of this one has loaded, and it may show the same words.
    await page.getByRole('heading', { name: tab, exact: true, level: 1 }).waitFor();
    await page.getByText(shown).first().waitFor();
  };

  it('RPT-10 a viewer reads the forecast and the summary under Reports, and prints them on A4', async () => {
    const page = await signIn('chen');
    await open(page, '资金预测', '1 个电站没有租金计划');
    await page.getByRole('img', { name: '现在及各月需备的租金' }).waitFor();
    const { months, total } = await getCompany().api.get<CashForecastReport>('/reports/cash-forecast');
    expect(await page.getByRole('columnheader', { name: /^\d{4}-\d\d$/ }).allTextContents()).to.deep.equal(
      months,
    );
    const totals = await page.getByRole('row', { name: /^合计/ }).getByRole('cell').allTextContents();
    expect(totals.slice(-12).map((text) => text.replaceAll(',', ''))).to.deep.equal(total.byMonth);
    expect(await print(page, 'cash-forecast')).to.deep.equal(['A4 landscape', 'A4 landscape']);
    expect(await widenAmounts(page)).to.equal(0);

    await open(page, '入账汇总', '租金入账汇总表（2026年3月）');
    const roofs = ROOFS.filter(
      ({ company, move, partner }) => company === EAST && !move && partner === 'monthly',
    );
    const row = page.getByRole('row', { name: EAST }).first();
    expect(await row.getByRole('cell').first().textContent()).to.equal(
      yuan(sum(roofs.map((roof) => rentOf(roof, 3)))),
    );
    expect(await printedText(page))
      .to.include('制表时间：2026-04-10')
      .and.include('本表数字仍可能变动')
      .and.not.include('重新生成');
    await page.getByRole('checkbox', { name: '显示金额为零的列' }).check();
    expect(await row.getByRole('cell').count()).to.equal(ACCOUNTING_FIGURES.length);
    expect(await print(page, 'accounting-summary')).to.deep.equal(['A4 landscape']);
    await closeContexts();
  });

  it('RPT-10 CON-67 a slow export of the forecast or the summary shows its progress, and gives the same file as a quick one', async () => {
    const page = await signIn('chen');
    const exportFile = async (format: string, meanwhile = async () => {}) => {
      const download = page.waitForEvent('download');
      await page.getByRole('button', { name: '导出', exact: true }).click();
      await page.getByRole('link', { name: format }).click();
      await meanwhile();
      const file = await download;
      const bytes = await readFile(await file.path());
      const rows = format === 'CSV' ? bytes.toString().split('\r\n') : await readSheet(bytes);
      return [file.suggestedFilename(), ...rows.map(String).filter((row) => !row.includes('制表时间'))];
    };
    for (const [tab, format, name] of [
      ['资金预测', 'Excel', '资金预测-2026-04.xlsx'],
      ['入账汇总', 'CSV', '入账汇总-2026-03.csv'],
    ] as const) {
      await open(page, tab, EAST);
      const quick = await exportFile(format);
      expect(quick[0]).to.equal(name);
      expect(quick.join()).to.include(EAST);
      const end = await answerLate(page, 0.4);
      const slow = await exportFile(format, async () => {
        await page.getByRole('button', { name: '正在导出 40%' }).waitFor();
        end();
      });
      await page.unrouteAll({ behavior: 'wait' });
      expect(slow).to.deep.equal(quick);
    }
    await closeContexts();
  });

  it('TRL-1 TRL-3 CON-5 an auditor pastes a transfer’s purpose into either search, and prints its trail on A4', async () => {
    const page = await signIn('chen');
    const transfer = getCompany().moved.at(-1)!;
    await open(page, '资金预测', '1 个电站没有租金计划');
    await open(page, '付款追溯', '请输入付款参考号');
    expect(await listPageRules(page)).to.deep.equal([]);
    await page.getByRole('combobox', { name: /^搜索农户/ }).fill(transfer.摘要);
    await openOptions(page, `¥${transfer.金额}`).waitFor();
    if (FOLDER) await page.screenshot({ path: join(FOLDER, 'search.png') });
    await openOptions(page, `¥${transfer.金额}`).click();
    await page.getByText(`38 块 × 35 元 ÷ 12 = ${transfer.金额}`).waitFor();
    await open(page, '付款追溯', '请输入付款参考号');
    await page.getByRole('searchbox', { name: '付款参考号或银行流水号' }).fill(transfer.摘要);
    await page.keyboard.press('Enter');
    await page.getByText(`38 块 × 35 元 ÷ 12 = ${transfer.金额}`).waitFor();
    expect(await printedText(page))
      .to.include('退票')
      .and.include('当时记录')
      .and.not.include(transfer.账号);
    await page.getByRole('row', { name: /付款单提交.* lin / }).waitFor();
    expect(await print(page, 'transfer-trail')).to.deep.equal(['A4 portrait']);
    await closeContexts();
  });

  it('REG-14 a clerk exports the tax list of the journal’s month', async () => {
    const page = await signIn('lin');
    await page.goto('/console/bank/journal?month=2026-04');
    await page.getByRole('button', { name: '导出', exact: true }).click();
    const link = page.getByRole('link', { name: '当月报税清单 · Excel' });
    await link.hover();
    if (FOLDER) await page.screenshot({ path: join(FOLDER, 'tax-list.png') });
    const [file] = await Promise.all([page.waitForEvent('download'), link.click()]);
    expect(file.suggestedFilename()).to.equal('月度报税清单-2026-04.xlsx');
    const [, ...rows] = await readSheet(await readFile(await file.path()));
    expect(rows.map((row) => [row[0], row[1], row[7]])).to.deep.equal([
      ['2026-04', WEST, -rentOf(roofOf('RETURN'), 2) / 100],
    ]);
    await closeContexts();
  });

  it('RPT-8 RPT-9 a clerk chooses one of two villages, and its list is printed only after the audit log has the print', async () => {
    const page = await signIn('lin');
    await open(page, '村发放表', '请选择一个村');
    await page.getByRole('combobox', { name: '村', exact: true }).click();
    await openOptions(page, '柳树村').click();
    await page.getByRole('button', { name: '北镇' }).click();
    await page.getByRole('cell', { name: ODD_NAME }).first().waitFor();
    expect(await printedText(page))
      .to.include('只能由财务')
      .and.not.include(ODD_NAME);

    const countPrints = async () =>
      (await getCompany().api.get<{ items: object[] }>('/operations?action=VILLAGE_LIST_PRINT')).items.length;
    const before = await countPrints();
    await page.evaluate("window.print = () => { document.body.dataset.printing = 'yes' }");
    await page.getByRole('button', { name: '打印' }).click();
    await page.locator('body[data-printing]').waitFor();
    expect(await countPrints()).to.equal(before + 1);
    expect(await printedText(page)).to.include(ODD_NAME);
    expect(await print(page, 'village-list')).to.deep.equal(['A4 portrait']);
    await page.locator('.report.unrecorded').waitFor();

    await page.getByRole('button', { name: '导出' }).click();
    const download = page.waitForEvent('download');
    await page.getByRole('link', { name: 'Excel' }).click();
    expect((await download).suggestedFilename()).to.equal('村租金发放表-北镇 柳树村-2026-01-2026-04.xlsx');

    const viewer = await signIn('chen', 'en-GB');
    await viewer.goto(page.url());
    await viewer.getByText('Export or print').waitFor();
    expect(await viewer.getByRole('button', { name: /Print|Export/ }).count()).to.equal(0);
    await closeContexts();
  });
}

/**
 * Turns the server's file into a late answer that stays at this progress. `late-export.system.test.ts` tests the server's
 * own late answer. @returns a function that ends the wait
 */
async function answerLate(page: Page, progress: number): Promise<() => void> {
  let late: LateAnswer = { id: 'slow', progress, ended: null };
  let body: LateFile;
  await page.route(/\/file\?/, async (route) => {
    const file = await route.fetch({ headers: { ...(await route.request().allHeaders()), prefer: '' } });
    const { 'content-type': type, 'content-disposition': disposition } = file.headers();
    const headers = { 'Content-Type': type!, 'Content-Disposition': disposition! };
    body = { headers, base64: (await file.body()).toString('base64') };
    await route.fulfill({ status: 202, headers: { 'Preference-Applied': 'respond-async' }, json: late });
  });
  await page.route('**/late-answers/slow', (route) => route.fulfill({ json: late }));
  return () => {
    late = { ...late, ended: { status: 200, body } };
  };
}
