/** The reports' pages in the browser, for `company.system.test.ts`. `ROOFTALLY_TEST_SCREENSHOTS` saves pictures and PDFs. */
import { join } from 'node:path';
import { expect } from 'chai';
import type { Page } from 'playwright-core';
import type { CashForecastReport } from '../../src/actions/reports/read-cash-forecast.ts';
import { ACCOUNTING_FIGURES } from '../../src/domain/reports/accounting-figures.ts';
import { findAccessibilityProblems } from '../support/browser/accessibility.ts';
import { openOptions } from '../support/browser/options.ts';
import { closeContexts, getBrowser } from '../support/browser/shared-browser.ts';
import { treatAsData } from '../support/browser/watch-texts.ts';
import { type Company, EAST, ODD_NAME, PASSWORD, ROOFS, rentOf, sum, yuan } from './company.ts';

const FOLDER = process.env.ROOFTALLY_TEST_SCREENSHOTS;
/** In points, as Chromium rounds them. */
const A4 = { portrait: [595, 842], landscape: [842, 595] };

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

  /** Also checks the page's accessibility. @returns the size of the printed paper */
  async function print(page: Page, name: string): Promise<number[]> {
    expect(await findAccessibilityProblems(page)).to.deep.equal([]);
    if (FOLDER) await page.screenshot({ path: join(FOLDER, `${name}.png`), fullPage: true });
    const pdf = await page.pdf({
      preferCSSPageSize: true,
      ...(FOLDER && { path: join(FOLDER, `${name}.pdf`) }),
    });
    const sizes = new Set(pdf.toString('latin1').match(/(?<=\/MediaBox \[0 0 )[^\]]+/g));
    return [...sizes].flatMap((size) => size.split(' ').map((points) => Math.round(Number(points))));
  }

  async function printedText(page: Page): Promise<string> {
    await page.emulateMedia({ media: 'print' });
    // biome-ignore lint/performance/useDomNodeTextContent: only the rendered text shows what is printed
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
    expect(await print(page, 'cash-forecast')).to.deep.equal(A4.landscape);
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
    expect(await print(page, 'accounting-summary')).to.deep.equal(A4.landscape);
    await closeContexts();
  });

  it('TRL-1 TRL-3 an auditor pastes a transfer’s purpose, and prints its trail on A4', async () => {
    const page = await signIn('chen');
    const transfer = getCompany().moved.at(-1)!;
    await open(page, '付款追溯', '请输入付款参考号');
    await page.getByRole('searchbox', { name: '付款参考号或银行流水号' }).fill(transfer.摘要);
    await page.keyboard.press('Enter');
    await page.getByText(`38 块 × 35 元 ÷ 12 = ${transfer.金额}`).waitFor();
    expect(await printedText(page))
      .to.include('退票')
      .and.include('当时记录')
      .and.not.include(transfer.账号);
    await page.getByRole('row', { name: /付款单提交.* lin / }).waitFor();
    expect(await print(page, 'transfer-trail')).to.deep.equal(A4.portrait);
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
    expect(await print(page, 'village-list')).to.deep.equal(A4.portrait);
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
