/** The menu with its tabs, the list of households, and a push as a clerk sees it. */
import { readFileSync } from 'node:fs';
import { expect } from 'chai';
import type { Page } from 'playwright-core';
import { findAccessibilityProblems } from '../support/browser/accessibility.ts';
import {
  type ConsoleWorld,
  settle,
  startConsoleWorld,
  type Visit,
} from '../support/browser/console-world.ts';
import { menuOf, openFromMenu, viewsOf } from '../support/browser/menu.ts';
import { givePayees } from '../support/rows/payees.ts';
import { askControlOrThrow } from '../support/system/rooftally.ts';

/** The first start on a machine may have to download a browser. */
const START_TIMEOUT_MS = 10 * 60_000;
const TEST_TIMEOUT_MS = 180_000;
const ENTRIES = ['今日', '文件', '账单', '付款', '银行', '农户', '合作方', '应付租金', '报表', '记录'];
/** Buttons, filters and links on other pages lead to these. */
const WITHOUT_TAB = [
  'differences',
  'pay',
  'payment-audit',
  'bank-checklist',
  'imports/new',
  'bank/reconciliation',
  'statements/bills',
  'account',
];

describe('console: the menu', function () {
  this.timeout(TEST_TIMEOUT_MS);
  let world: ConsoleWorld;
  let clerk: Visit;
  let page: Page;

  before(async function () {
    this.timeout(START_TIMEOUT_MS);
    world = await startConsoleWorld();
    clerk = await world.visit({ locale: 'zh-CN', roles: ['clerk'] });
    page = clerk.page;
  });
  afterEach(() => expect(clerk.browserErrors).to.deep.equal([]));
  after(() => world?.stop());

  const heading = (name: string) => page.getByRole('heading', { level: 1, name, exact: true }).waitFor();
  const marked = () => menuOf(page).locator('[aria-current]').textContent();

  it('CON-64 a clerk has ten entries, and each stays marked on the pages below it', async () => {
    await clerk.open('/today');
    await menuOf(page).getByRole('link', { name: '记录' }).waitFor();
    expect(await menuOf(page).getByRole('listitem').allInnerTexts()).to.deep.equal(ENTRIES);
    for (const [path, entry] of Object.entries({
      '/missing': '账单',
      [`/pushes/${world.pushIds.get('HEGUANG main')}`]: '账单',
      '/pay': '付款',
      '/payment-orders/1': '付款',
      '/stations/33': '农户',
      '/owner-balances': '应付租金',
    })) {
      await clerk.moveTo(path);
      expect(await marked(), path).to.equal(entry);
    }
  });

  it('CON-64 the entries and their tabs lead to every list', async () => {
    const { page: all, open, context } = await world.visit({ locale: 'en-GB' });
    await open('/today');
    await menuOf(all).getByRole('link', { name: 'Users' }).waitFor();
    const reached: string[] = [];
    for (const entry of await menuOf(all).getByRole('listitem').getByRole('link').all()) {
      await entry.click();
      await entry.and(all.locator('[aria-current]')).waitFor();
      await settle(all);
      // This company has never had an earlier payment, a decision or a callback.
      if (['Payments', 'What we owe', 'Partners', 'History'].includes((await entry.textContent())!))
        await viewsOf(all).getByRole('button', { name: 'More…' }).click();
      for (const link of [entry, ...(await viewsOf(all).getByRole('link').all())])
        reached.push(/^\/console\/([^?]*)/.exec((await link.getAttribute('href'))!)![1]!);
    }
    const routes = readFileSync('console/src/routes.tsx', 'utf8').matchAll(/path: '([^'*:]+)',\s+lazy/g);
    const lists = [...routes].map(([, path]) => path!).filter((path) => !WITHOUT_TAB.includes(path));
    expect([...new Set(reached)]).to.have.members(lists);
    await context.close();
  });

  it('CON-64 the views of Bills keep the partner and the month, and name the same states', async () => {
    await clerk.open('/missing?month=2026-10&partnerOrgId=860101');
    await page.getByRole('cell', { name: '未收到账单' }).first().waitFor();
    const filter = page.getByRole('checkbox', { name: '差异', exact: true });
    for (const [opener, list] of [
      [viewsOf(page).getByText('全部账单'), 'partner-bills'],
      [filter, 'differences'],
    ] as const) {
      const asked = new RegExp(`/${list}\\?(?=.*partnerOrgId=860101)(?=.*billYearMonth=2026-10)`);
      await Promise.all([page.waitForRequest(asked), opener.click()]);
      await page.locator('.bill-state.TO_CHECK').first().waitFor();
    }
    await heading('差异');
    expect(await viewsOf(page).locator('[aria-current]').textContent()).to.equal('全部账单');
    await filter.click();
    await heading('账单');
    expect(page.url()).to.include('partnerOrgId=860101');
  });

  it('CON-3 the one export button also works with the keyboard', async () => {
    await clerk.open('/missing');
    await page.getByRole('button', { name: '导出' }).press('Enter');
    const download = page.waitForEvent('download');
    await page.getByRole('menuitem', { name: 'CSV' }).press('Enter');
    expect((await download).suggestedFilename()).to.match(/\.csv$/);
  });

  it('CON-65 a household is found by its partner’s number, and its row shows partner, company and account', async () => {
    const { items } = await askControlOrThrow(world.system.url, 'GET', '/own-stations?partnerOrgId=860101');
    const { platformStationId, platformStationNo, mappings } = items.at(-1)!;
    const { partnerName, partnerStationNo, projectCompanyName } = mappings.at(-1)!;
    const [account] = await givePayees(world.system.store, [platformStationId], { isWaiting: true });
    await clerk.open('/today');
    await openFromMenu(page, '农户');
    await heading('农户');
    await page.getByLabel('姓名/站号/电话/身份证/卡号').fill(partnerStationNo);
    await page.keyboard.press('Enter');
    await page.getByText('共 1 条').waitFor();
    const row = await page.getByRole('row').last().textContent();
    const number = `****${account!.accountNo.slice(-4)}`;
    for (const text of [platformStationNo, partnerName, projectCompanyName, number, '待批准'])
      expect(row).to.contain(text);
    await settle(page);
    expect(await findAccessibilityProblems(page)).to.deep.equal([]);
    await viewsOf(page).getByText('待批准的账户').click();
    await page.getByRole('row').filter({ hasText: number }).waitFor();
  });

  it('CON-66 a clerk sees what a push delivered and what to do, but no stage or task', async () => {
    await clerk.open(`/pushes/${world.pushIds.get('HEGUANG main')}`);
    await page.getByRole('row').filter({ hasText: '电站未登记' }).first().waitFor();
    await page.getByRole('row').filter({ hasText: '系统未能处理' }).first().waitFor();
    await page.getByText('已接收的账单中，24 张还没有通过').waitFor();
    expect(await page.locator('.funnel .name').allInnerTexts()).to.deep.equal(['收到', '已接收']);
    expect(await page.locator('main').textContent()).not.to.match(/快照|任务|应付已更新/);
  });
});
