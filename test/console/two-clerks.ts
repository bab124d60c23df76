/**
 * Two clerks at a new company, in Chinese, in a real browser. The browser counts their clicks. A choice of files is one, so
 * is a field that is typed in, and a sign-in none.
 */

import { readFile } from 'node:fs/promises';
import { CFB } from '@e965/xlsx';
import { expect } from 'chai';
import type { Locator, Page } from 'playwright-core';
import { type Moved, statementFile, withBalances } from '../bank/statement-files.ts';
import type { TestRows } from '../files/write-files.ts';
import { resultFile, today, transfersOf } from '../payments/lists/transfers-set-up.ts';
import { PASSWORD } from '../support/api/users.ts';
import { findAccessibilityProblems } from '../support/browser/accessibility.ts';
import { applyAnswers } from '../support/browser/apply-answers.ts';
import { approveCard } from '../support/browser/approve-order.ts';
import { collectBrowserErrors, settle, signIn } from '../support/browser/console-world.ts';
import { closeContexts, getBrowser } from '../support/browser/shared-browser.ts';
import { type StartOptions, startAsCompany } from '../support/system/started-rooftally.ts';
import { type ChosenFile, csv, workbook } from './chosen-files.ts';

/** The first start on a machine may have to download a browser. */
export const START_TIMEOUT_MS = 10 * 60_000;
const STEP_TIMEOUT_MS = 60_000;
const FILE_TIMEOUT_MS = 2_000;

export const button = (on: Page | Locator, name: string) => on.getByRole('button', { name, exact: true });
export const link = (on: Page | Locator, name: string) => on.getByRole('link', { name, exact: true });
export const sees = (on: Page | Locator, text: string | RegExp) => on.getByText(text).first().waitFor();
export const stepOf = (page: Page, name: string) =>
  page.getByRole('list', { name: '每月步骤' }).getByRole('listitem', { name, exact: true });

export async function type(field: Locator, text: string): Promise<void> {
  await field.click();
  await field.fill(text);
}

export async function choose(opener: Locator, files: readonly ChosenFile[]): Promise<void> {
  const [chooser] = await Promise.all([opener.page().waitForEvent('filechooser'), opener.click()]);
  await chooser.setFiles(files);
}

export async function untilGuide(page: Page, step: string): Promise<Locator> {
  const guide = page.getByRole('region', { name: '开始使用' });
  await guide.getByRole('heading', { name: `下一步：${step}` }).waitFor();
  return guide.locator('.next');
}

export type Office = Awaited<ReturnType<typeof openOffice>>;
export type TwoClerks = Awaited<ReturnType<typeof openTwoClerks>>;

/** The first clerk has made her account, and nothing else exists. */
export async function openOffice(checksAccessibility: boolean, options: StartOptions = {}) {
  const browserErrors: string[][] = [];
  const counted = { clicks: 0 };
  const rooftally = await startAsCompany(options);
  const clerk = await openWindow(rooftally.firstAccountLink!);
  await clerk.locator('#name').fill('林会计');
  await clerk.locator('#password').fill(PASSWORD);
  await clerk.locator('#passwordAgain').fill(PASSWORD);
  await clerk.locator('#passwordAgain').press('Enter');

  async function openWindow(url: string): Promise<Page> {
    const context = await (await getBrowser()).newContext({
      locale: 'zh-CN',
      reducedMotion: 'reduce',
      viewport: { width: 1360, height: 900 },
    });
    context.setDefaultTimeout(STEP_TIMEOUT_MS);
    await context.exposeFunction('countClick', () => counted.clicks++);
    await context.addInitScript(
      `if (location.pathname.startsWith('/console')) addEventListener('mousedown', () => countClick(), true)`,
    );
    const page = await context.newPage();
    browserErrors.push(collectBrowserErrors(page));
    await page.goto(url);
    return page;
  }

  async function expectAccessible(page: Page): Promise<void> {
    if (!checksAccessibility) return;
    await settle(page);
    expect(await findAccessibilityProblems(page), page.url()).to.deep.equal([]);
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
    await sees(clerk, `已导入 ${rows.toLocaleString('en')} 行`);
    await clerk.locator('a.brand').click();
  }

  const addSecondClerk = async () =>
    inDialog(button(await untilGuide(clerk, '添加第二位财务'), '添加用户'), '添加用户', async (dialog) => {
      await type(dialog.getByLabel('用户名'), '周会计');
      await type(dialog.getByLabel('密码', { exact: true }), PASSWORD);
    });

  const get = <Answer>(path: string) =>
    clerk.evaluate<Answer>(`fetch('/admin/api/v1${path}').then((response) => response.json())`);

  async function close(): Promise<void> {
    await closeContexts();
    await rooftally.stop();
  }

  const steps = { openWindow, inDialog, expectAccessible, addSecondClerk, upload, confirmImport };
  return { rooftally, clerk, counted, browserErrors, get, close, ...steps };
}

/** An office with the steps of a month in which all companies pay through one bank. */
export async function openTwoClerks(companyCount: number, checksAccessibility: boolean) {
  const companies = Array.from({ length: companyCount }, (_, at) => ({
    name: `屋顶光伏${at + 1}号有限公司`,
    accountNo: `3700166000123${4501 + at}`,
    debits: [] as Moved[],
  }));
  const office = await openOffice(checksAccessibility);
  const { rooftally, clerk, browserErrors, get } = office;
  const { openWindow, inDialog, expectAccessible, upload, confirmImport } = office;
  let auditor: Page;

  /** From the paying accounts to their approval. @param withConcern the cards among the payees that are not the owner's */
  async function setUpAccounts(payees: number, withConcern: number): Promise<void> {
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
    const accounts = payees + companyCount;
    await inDialog(button(await untilGuide(auditor, '批准账户'), '批量批准'), '批量批准', async (dialog) => {
      await sees(dialog, `批准这 ${accounts} 个账户？`);
      await sees(dialog.getByRole('row').filter({ hasText: companies[0]!.name }), companies[0]!.accountNo);
      await sees(dialog, `将批准 ${accounts - withConcern} 个，${withConcern} 个继续等待。`);
      if (withConcern > 0) await dialog.getByRole('checkbox').click();
      await sees(dialog, `将批准 ${accounts} 个，0 个继续等待。`);
    });
    await untilGuide(auditor, '完成第一个月');
    await expectAccessible(auditor);
  }

  async function drop(
    opener: Locator,
    files: readonly ChosenFile[],
    answer: () => Promise<void>,
    toImport = files.length,
  ) {
    await choose(opener, files);
    await answer();
    await button(clerk, `确认导入 ${toImport} 个文件`).click();
    // The files are checked and applied one after the other.
    const timeout = STEP_TIMEOUT_MS + files.length * FILE_TIMEOUT_MS;
    await clerk.getByText(`已导入 ${toImport} 个文件`).first().waitFor({ timeout });
    await button(clerk, '回到今日').click();
  }

  /** @returns the number of concerns that the auditor has confirmed */
  async function audit(partners: readonly string[]): Promise<number> {
    await auditor.goto(rooftally.url);
    await link(stepOf(auditor, '审核'), '去审核').click();
    await sees(auditor, '还有 2 张付款单待审核');
    const cards = partners.map((name) => auditor.getByRole('region', { name }));
    for (const card of cards) await button(card, '审核通过').waitFor();
    let concerns = 0;
    for (const card of cards) concerns += await approveCard(card);
    return concerns;
  }

  /** Plays the bank: a result file for each batch, and for each account the statement of the month so far. */
  function answerAsBank(zip: Buffer, month: string, failedHolder?: string): ChosenFile[] {
    const { FullPaths, FileIndex } = CFB.read(zip, { type: 'buffer' });
    const results = (FullPaths as string[]).flatMap((path, at) => {
      if (!/\.(csv|xlsx?)$/.test(path)) return [];
      const folder = Buffer.from(path, 'latin1').toString().split('/')[1]!;
      const transfers = transfersOf(Buffer.from(FileIndex[at].content)).map((one) =>
        one.holder === failedHolder ? { ...one, result: '失败' } : one,
      );
      const { debits } = companies.find(({ name }) => folder.includes(name))!;
      for (const { amount, holder: name, accountNo, purpose: text } of transfers)
        if (name !== failedHolder)
          debits.push({ day: today(), fen: -Math.round(100 * Number(amount)), name, accountNo, text });
      return csv(`回盘${month}-${at}.csv`, resultFile(transfers));
    });
    const statements = companies.map(({ debits, accountNo }, at) =>
      csv(`流水${month}-${at}.csv`, statementFile('CCB', withBalances(debits), accountNo)),
    );
    return [...statements, ...results];
  }

  /** From the download of the bank's files to the import of its answers. Each step must show the sum first. */
  async function payAtBank(month: string, sum: string, failedHolder?: string): Promise<void> {
    await link(clerk, '返回今日').click();
    await sees(stepOf(clerk, '银行').locator('.head'), sum);
    await button(stepOf(clerk, '银行'), '下载银行文件').click();
    const [download] = await Promise.all([
      clerk.waitForEvent('download'),
      button(clerk, `下载（${sum}）`).click(),
    ]);
    await clerk.getByRole('dialog').waitFor({ state: 'hidden' });

    await sees(stepOf(clerk, '银行结果').locator('.head'), sum);
    const answers = answerAsBank(await readFile(await download.path()), month, failedHolder);
    await drop(button(stepOf(clerk, '银行结果'), '导入结果和流水'), answers, async () => {
      if (failedHolder !== undefined) {
        await clerk.getByRole('radio', { name: '继续向这些账户付款' }).click();
        await clerk.getByRole('radio', { name: '继续向这些账户付款', checked: true }).waitFor();
        await applyAnswers(clerk);
      }
      // A statement whose lines begin on the first of the month needs no answer.
      if (companies.every(({ debits }) => debits[0]!.day.endsWith('-01'))) return;
      await button(clerk, '是整月的流水').click();
      await button(clerk, '是整月的流水').waitFor({ state: 'detached' });
    });
  }

  async function signOff(): Promise<void> {
    await inDialog(button(stepOf(clerk, '银行对账'), '全部确认对账'), `确认 ${companyCount} 项`);
    await sees(stepOf(clerk, '银行对账'), '已完成');
    const months = await get<{ items: { state: string }[] }>('/bank-months');
    expect(months.items.map(({ state }) => state)).to.deep.equal(companies.map(() => 'SIGNED'));
    expect(browserErrors.flat()).to.deep.equal([]);
  }

  return { ...office, companies, setUpAccounts, drop, audit, payAtBank, signOff };
}
