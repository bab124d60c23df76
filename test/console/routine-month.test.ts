/** A routine month of two partners with payment lists, in Chinese and in a real browser. The browser counts the clicks of both clerks. */
import { expect } from 'chai';
import type { Locator, Page } from 'playwright-core';
import type { UserRole } from '../../src/domain/users/user-role.ts';
import { addUser } from '../support/api/users.ts';
import { findAccessibilityProblems } from '../support/browser/accessibility.ts';
import { collectBrowserErrors, settle, signIn } from '../support/browser/console-world.ts';
import { removeNewerMethods } from '../support/browser/oldest-browser.ts';
import { closeContexts, getBrowser } from '../support/browser/shared-browser.ts';
import { makeMapping } from '../support/rows/factory.ts';
import { askControlOrThrow, startTestSystem, type TestSystem, until } from '../support/system/rooftally.ts';

const STEP_TIMEOUT_MS = 60_000;
const CLICKS_MAX = 50;
const MONTH = '2026-08';
const PARTNERS = ['晴耕', '和光'];

describe('console: a routine month', function () {
  // The first start on a machine may have to download a browser.
  this.timeout(10 * 60_000);
  let system: TestSystem;
  let page: Page;
  let auditor: Page;
  let clicks = 0;
  const browserErrors: string[][] = [];

  before(async () => {
    system = await startTestSystem();
    for (const [at, name] of PARTNERS.entries()) {
      const partnerOrgId = `720${at}`;
      await askControlOrThrow(system.url, 'POST', '/partners', {
        partnerOrgId,
        name,
        orgCode: `P${at}`,
        paymentFlow: 'ENABLED',
      });
      await makeMapping(system.store, partnerOrgId, { partner_station_no: `S-${at}` });
    }
    page = await openWindow('林会计', ['clerk']);
    auditor = await openWindow('周会计', ['clerk']);
  });
  after(async () => {
    await closeContexts();
    await system?.stop();
  });

  async function openWindow(user: string, roles: UserRole[]): Promise<Page> {
    await addUser(system.store, user, roles);
    const context = await (await getBrowser()).newContext({
      locale: 'zh-CN',
      reducedMotion: 'reduce',
      viewport: { width: 1360, height: 900 },
      baseURL: system.url,
    });
    context.setDefaultTimeout(STEP_TIMEOUT_MS);
    await removeNewerMethods(context);
    await context.exposeFunction('countClick', () => clicks++);
    await context.addInitScript(`addEventListener('mousedown', () => countClick(), true)`);
    const opened = await context.newPage();
    await opened.goto('/');
    await signIn(opened, user);
    await opened.waitForURL(/\/console\/today/);
    browserErrors.push(collectBrowserErrors(opened));
    return opened;
  }

  const get = <Path extends string>(path: Path) => askControlOrThrow(system.url, 'GET', path);
  const press = (name: string | RegExp, on: Page | Locator = page) =>
    on.getByRole('button', { name, exact: true }).click();
  const follow = (name: string | RegExp, on: Page | Locator = page) =>
    on.getByRole('link', { name, exact: true }).click();
  const sees = (text: string, on = page) => on.getByText(text).first().waitFor();
  const rowOf = (text: string) => page.getByRole('row').filter({ hasText: text });
  const waitFor = (what: string, isDone: () => Promise<boolean>) =>
    until(what, STEP_TIMEOUT_MS, async () => (await isDone()) || null);

  async function toToday(on = page) {
    await follow('今日', on);
    await on.getByText('钱在哪里').waitFor();
  }

  async function expectAccessible(on: Page) {
    await settle(on);
    expect(await findAccessibilityProblems(on), on.url()).to.deep.equal([]);
  }

  async function drop(opener: string, files: Record<string, string[]>, answer = async () => {}) {
    const [chooser] = await Promise.all([page.waitForEvent('filechooser'), press(opener)]);
    await chooser.setFiles(
      Object.entries(files).map(([name, lines]) => ({
        name: `${name}.csv`,
        mimeType: 'text/csv',
        buffer: Buffer.from(lines.join('\n')),
      })),
    );
    await answer();
    await press(`确认导入 ${Object.keys(files).length} 个文件`);
    await sees(`已导入 ${Object.keys(files).length} 个文件`);
    await press('回到今日');
  }

  const fileOfEach = (headings: string, end = '') =>
    Object.fromEntries(PARTNERS.map((name, at) => [name, [headings, `S-${at},${MONTH},132.20${end}`]]));

  it('CON-63 ORD-2 INB-1 from our own bills to the bank’s results in at most 50 clicks', async () => {
    clicks = 0;
    const ours = [
      '合作方,合作方站号,账期,租金',
      ...PARTNERS.map((name, at) => `${name},S-${at},${MONTH},132.20`),
    ];
    await drop('导入账单', { 我方: ours, ...fileOfEach('合作方站号,账期,租金') }, () =>
      page.getByRole('radiogroup', { name: '我方.csv' }).getByText('我方账单', { exact: true }).click(),
    );
    await sees('2 张账单待核对');
    await press('核对一致的账单');
    await press('全部核对');
    await follow('去付款');
    await sees('2 张付款单，2 张账单，共 ¥264.40');
    await press('全部提交');
    await waitFor('both audits', async () => (await get('/payment-orders?step=AUDIT')).items.length === 2);

    await auditor.reload();
    await sees('2 张付款单 · 待您处理', auditor);
    await expectAccessible(auditor);
    await follow('去审核', auditor);
    for (const name of PARTNERS) {
      const card = auditor.getByRole('region', { name });
      await card.getByText('没有需要特别关注的账单').waitFor();
      await press('审核通过', card);
      await card.getByText('审核通过。下一步').waitFor();
    }

    await toToday();
    await press('下载银行文件');
    await press('生成付款清单（¥264.40）');
    for (const name of PARTNERS) {
      const entry = page.getByRole('dialog').locator('.entry').filter({ hasText: name });
      await Promise.all([page.waitForEvent('download'), press('下载付款清单', entry)]);
      await entry.waitFor({ state: 'detached' });
    }
    await page
      .getByRole('dialog')
      .locator('.ant-modal-footer')
      .getByRole('button', { name: /关\s?闭/ })
      .click();
    await drop('导入结果和流水', fileOfEach('合作方站号,账期,交易金额,交易状态', ',成功'));
    await waitFor(
      'both orders to end',
      async () => (await get('/payment-orders?step=DONE&paid=ALL')).items.length === 2,
    );
    expect(clicks).to.be.within(1, CLICKS_MAX);

    await follow('付款', page.locator('nav'));
    await follow(/RIPO/, rowOf('晴耕').filter({ hasText: '完成' }));
    await sees('付款单已全部付清');
    await expectAccessible(page);
    expect(await page.locator('main').textContent()).not.to.match(/释放|占用|锁/);
    expect(browserErrors.flat()).to.deep.equal([]);
  });

  it('AUD-5 a clerk stops a station’s payments on its page, and lifts the stop in the list', async () => {
    await page.goto(`/console/stations/${(await get('/partner-bills')).items[0]!.stationId}`);
    const change = async (label: string) => {
      await press(label);
      await page.getByRole('dialog').getByLabel('原因').fill('继承纠纷');
      await press(label, page.getByRole('dialog'));
    };
    await change('止付');
    await sees('对该电站止付');
    await follow('农户');
    await rowOf('继承纠纷').waitFor();
    await expectAccessible(page);
    await change('解除止付');
    await rowOf('继承纠纷').waitFor({ state: 'detached' });
  });

  it('CON-64 AUD-4 an admin has other menu entries than a clerk, and is warned if nobody could submit', async () => {
    const admin = await openWindow('管理员', ['admin']);
    await admin.goto('/console/partners/7200');
    await press('设置审核人', admin);
    for (const name of ['林会计', '周会计']) await admin.getByRole('checkbox', { name }).check();
    await sees('没有其他财务可以提交', admin);
    await admin.getByRole('dialog').getByLabel('原因').fill('内控要求');
    await expectAccessible(admin);
    await press('设置审核人', admin.getByRole('dialog'));
    await sees('付款单须经', admin);
    await page.goto('/console/pay?partnerOrgId=7200');
    await sees('您是该合作方的指定审核人');
    const entriesOf = (on: Page) => on.locator('nav li').allInnerTexts();
    expect(await entriesOf(page))
      .to.have.length(10)
      .and.not.include('用户');
    expect(await entriesOf(admin))
      .to.include('用户')
      .and.not.include('付款');
  });
});
