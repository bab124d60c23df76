/** An operator creates a partner, a station and its mapping in a real browser, and types no id. */
import { expect } from 'chai';
import type { Locator } from 'playwright-core';
import { findAccessibilityProblems } from '../support/browser/accessibility.ts';
import { type ConsoleWorld, settle, startConsoleWorld } from '../support/browser/console-world.ts';
import { openOptions } from '../support/browser/options.ts';

/** The first start on a machine may have to download a browser. */
const START_TIMEOUT_MS = 10 * 60_000;
const TEST_TIMEOUT_MS = 240_000;

describe('stations: console', () => {
  let world: ConsoleWorld;

  before(async function () {
    this.timeout(START_TIMEOUT_MS);
    world = await startConsoleWorld({ withPushes: false });
  });
  after(() => world?.stop());

  it('STN-1 STN-2 STN-3 AMT-8 a partner, a station, its company and its mapping are created without any id', async function () {
    this.timeout(TEST_TIMEOUT_MS);
    const visit = await world.visit({ locale: 'zh-CN', colorScheme: 'light' });
    const { page } = visit;
    const dialog = page.getByRole('dialog');
    const field = (label: string) => dialog.getByLabel(label, { exact: true });
    const choose = async (label: string, typed: string, option = typed) => {
      await field(label).click();
      await field(label).fill(typed);
      await openOptions(page, option).click();
    };
    const inDialog = async (
      name: string,
      fill: () => Promise<unknown>,
      within: Locator = page.locator('main'),
    ) => {
      await within.getByRole('button', { name, exact: true }).click();
      await fill();
      await dialog.getByRole('button', { name, exact: true }).click();
      await dialog.waitFor({ state: 'hidden' });
    };
    const row = (text: string) => page.getByRole('row').filter({ hasText: text });

    await visit.open('/partners');
    await inDialog('新建合作方', async () => {
      await field('名称').fill('向阳能源');
    });
    await page.getByRole('heading', { level: 1, name: '向阳能源' }).waitFor();

    await page.getByRole('navigation').getByRole('link', { name: '农户' }).click();
    await inDialog('新建电站', async () => {
      await field('我方站号').fill('WY-001');
      await field('户主姓名').fill('何秀兰');
      await choose('项目公司', '临邑新能源', '新建项目公司');
    });
    await row('WY-001').getByText('没有合作方').waitFor();
    await inDialog('更改', () => field('户主姓名').fill('何秀英'), row('WY-001'));
    await settle(page);
    expect(await findAccessibilityProblems(page)).to.deep.equal([]);

    await inDialog('新建站号对照', async () => {
      await choose('合作方', '向阳');
      await field('合作方站号').fill('XY-1');
      await choose('我方电站', 'WY-001');
      await field('生效月份').fill('2026-01');
      await field('生效月份').press('Enter');
    });
    await row('XY-1').getByText('临邑新能源').waitFor();
    await row('XY-1').getByRole('link', { name: '何秀英' }).click();
    await inDialog('更正', async () => {
      await field('付款周期').click();
      await openOptions(page, '季初支付上季度').click();
      await dialog.getByTitle('季初支付上季度').waitFor();
      await field('期初余额').fill('-120.5');
      await dialog.getByLabel('原因').fill('迁移前的余额');
    });
    await page.getByText(/季初支付上季度 · 期初余额.*120\.50/).waitFor();

    await visit.moveTo('/project-companies');
    await inDialog('更名', () => field('名称').fill('临邑瓦屿'), row('临邑新能源'));
    await row('临邑瓦屿').getByRole('link', { name: '1', exact: true }).click();
    await row('WY-001').getByRole('link', { name: '向阳能源 XY-1' }).click();
    await page.getByRole('heading', { level: 1, name: '何秀英' }).waitFor();
    await page.getByText('临邑瓦屿').waitFor();
    await visit.context.close();
  });

  it('AMT-9 the preview of proposals for a partner that is paid by rent begins with a warning', async function () {
    this.timeout(TEST_TIMEOUT_MS);
    const visit = await world.visit({ locale: 'zh-CN', colorScheme: 'light' });
    const { page } = visit;
    await visit.open('/imports/new?kind=bills');
    await page.getByRole('combobox', { name: '合作方', exact: true }).click();
    await openOptions(page).first().click();
    await page.locator('.drop button:enabled').waitFor();
    const buffer = Buffer.from('合作方站号,账期,租金,拟付租金\nXY-1,2026-01,100,0');
    await page.locator('input[type=file]').setInputFiles({ name: '账单.csv', mimeType: 'text/csv', buffer });
    await page.locator('main').getByText('将按租金付款').waitFor();
    expect(await page.locator('main').getByRole('alert').first().textContent()).to.contain('付款依据');
    await visit.context.close();
  });
});
