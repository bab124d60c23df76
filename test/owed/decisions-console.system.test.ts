/** Two clerks pay our amount, divide a quarter after a sale and pay forgotten rent, in Chinese and in a real browser. */
import { expect } from 'chai';
import type { Locator, Page } from 'playwright-core';
import { addUser } from '../support/api/users.ts';
import { findAccessibilityProblems } from '../support/browser/accessibility.ts';
import { collectBrowserErrors, settle, signIn } from '../support/browser/console-world.ts';
import { closeContexts, getBrowser } from '../support/browser/shared-browser.ts';
import { startTestSystem, type TestSystem } from '../support/system/rooftally.ts';
import { type Office, openOffice, proposing } from './decisions-set-up.ts';

/** The first start on a machine may have to download a browser. */
const TIMEOUT_MS = 10 * 60_000;
const STEP_TIMEOUT_MS = 30_000;

describe('console: decisions about owners’ accounts', function () {
  this.timeout(TIMEOUT_MS);
  let office: Office;
  let system: TestSystem | undefined;
  before(async () => {
    office = await openOffice();
  });
  after(async () => {
    await closeContexts();
    await system?.stop();
    await office.world.close();
  });

  async function openWindow({ store, url }: TestSystem, user: string): Promise<Page> {
    await addUser(store, user, ['clerk']);
    const viewport = { width: 1360, height: 900 };
    const options = { locale: 'zh-CN', reducedMotion: 'reduce', viewport, baseURL: url } as const;
    const context = await (await getBrowser()).newContext(options);
    context.setDefaultTimeout(STEP_TIMEOUT_MS);
    const page = await context.newPage();
    await page.goto('/');
    await signIn(page, user);
    await page.waitForURL(/\/console\/today/);
    return page;
  }
  const press = (within: Page | Locator, name: string) =>
    within.getByRole('button', { name, exact: true }).click();
  async function confirm(page: Page, label: string, choice?: RegExp, amount?: string): Promise<void> {
    const dialog = page.getByRole('dialog');
    if (choice !== undefined) await dialog.getByRole('radio', { name: choice }).check();
    if (amount !== undefined) await dialog.getByLabel('金额', { exact: true }).fill(amount);
    await dialog.getByLabel('原因').fill('已电话确认');
    await settle(page);
    expect(await findAccessibilityProblems(page)).to.deep.equal([]);
    await press(dialog, label);
  }

  it('OWE-6 OWE-18 OWE-19 VER-20 VER-30 VER-31 VER-32 one clerk pays our amount, asks from the bills and the household’s page, and another approves both at once', async () => {
    const [sold, forgotten] = [await office.addHome(), await office.addHome()];
    await sold.sell(8);
    await sold.receive(proposing(0, 0, 300));
    await forgotten.receive(proposing(0, 0, 0, 0));
    const differing = await office.addHome({});
    await differing.setOurRents({ 6: 10, 7: 100 });
    await differing.push({ 7: [110, null] });
    const underbilled = await office.addHome({});
    await underbilled.setOurRents({ 7: 100, 8: 100 });
    await underbilled.push({ 7: [90, null], 8: [105, null] });
    const repaying = await office.addHome({});
    await repaying.receive({ 7: [100, null], 8: [100, null] });
    await repaying.pay();
    const corrected = await office.addHome({});
    await corrected.setOurRents({ 7: 100, 8: 100 });
    await corrected.push({ 8: [200, null] });
    await corrected.judge([8]);
    system = await startTestSystem({
      database: office.world.stages.testStore,
      skippedJobs: ['move-cut-offs'],
    });
    const [lin, wang] = [await openWindow(system, '林会计'), await openWindow(system, '王会计')];
    const browserErrors = [lin, wang].map(collectBrowserErrors);

    await lin.goto(`/console/bills?platformStationId=${differing.platformStationId}`);
    await press(lin, '核对');
    await lin.getByRole('dialog').getByText('2025-06 还有 ¥10.00 租金未付').waitFor();
    await lin.getByRole('dialog').getByText('账单租金比我方多 ¥10.00。').waitFor();
    expect(await lin.getByRole('dialog').textContent()).to.not.contain('¥0.00');
    await confirm(lin, '保存结论', /按我方金额付款/);
    await lin.getByRole('row', { name: /待付款.*按我方租金 ¥100\.00.*¥100\.00/ }).waitFor();

    await lin.goto('/console/missing?hideNotDue=true');
    await lin.getByRole('link', { name: /7.?月：\d+ 张/ }).click();
    await lin.getByText(/还没有.*7.?月账单的电站/).waitFor();

    await lin.goto('/console/bills?comparison=MISMATCHED');
    await press(lin, '全部按我方金额…');
    await lin.getByRole('heading', { name: '核对这 1 张账单' }).waitFor();
    await lin.getByLabel('原因').fill('按合同');
    await lin.getByRole('checkbox', { name: '我方金额更高' }).click();
    await lin.getByRole('heading', { name: '核对这 2 张账单' }).waitFor();
    expect(await lin.getByLabel('原因').inputValue()).to.equal('按合同');
    await press(lin, '全部核对');
    await lin.getByRole('link', { name: '告知合作方' }).click();
    const letter = lin.getByText('2025-07：贵方租金 ¥90.00，我方 ¥100.00。');
    expect(await letter.textContent())
      .to.contain('¥105.00')
      .and.contain('合计：贵方租金 ¥195.00，我方 ¥200.00。')
      .and.contain('拆分到各月')
      .and.not.contain('¥110.00');
    await settle(lin);
    expect(await findAccessibilityProblems(lin)).to.deep.equal([]);

    await lin.goto(`/console/bills?platformStationId=${sold.platformStationId}`);
    await press(lin, '调减或分开支付…');
    await confirm(
      lin,
      '提交批准',
      /^分开支付.*2025-09 账单：300\.00 → 200\.00.*2025-07 账单：0\.00 → 100\.00/,
    );
    await lin.getByText('已提交，合计 ¥100.00').waitFor();
    await lin.goto(`/console/own-stations/${forgotten.platformStationId}`);
    const accounts = lin.getByRole('region', { name: '户主账目', exact: true });
    await press(accounts, '处理…');
    await confirm(lin, '提交批准', /^补付/, '300');
    await accounts.getByRole('row', { name: /补付.*300\.00.*待批准/ }).waitFor();

    await wang.goto(`/console/owner-balances?platformStationId=${forgotten.platformStationId}`);
    await wang.getByRole('row', { name: /处理待批准/ }).waitFor();
    await wang.goto('/console/owner-decisions');
    await wang.getByRole('row', { name: /分开支付/ }).waitFor();
    await wang.getByRole('checkbox').first().check();
    await press(wang, '批准所选 2 项…');
    await confirm(wang, '批准');
    const approved = wang.getByRole('row', { name: /补付.*已批准/ });
    await press(approved, '撤销处理');
    expect(await sold.states()).to.deep.equal([100, 'SETTLED', 200]);
    await confirm(wang, '提交批准');
    await wang.getByRole('row', { name: /撤销.*补付.*待批准/ }).waitFor();

    await wang.getByText(/生效金额 ¥400\.00待批准 [-−]¥300\.00/).waitFor();
    expect(await approved.getByRole('button').count()).to.equal(0);

    await lin.reload();
    await accounts.getByText('处理待批准').waitFor();
    expect(await accounts.getByRole('button', { name: /^(处理…|撤销处理)$/ }).count()).to.equal(0);
    await press(accounts, '批准');
    await confirm(lin, '批准');
    await accounts.getByText('生效金额 ¥0.00').waitFor();
    await accounts.getByRole('button', { name: '处理…' }).waitFor();

    await lin.goto(`/console/own-stations/${repaying.platformStationId}`);
    await press(accounts, '登记户主退回的款项…');
    await lin.getByRole('dialog').getByLabel('账期').fill('2025-07');
    await lin.keyboard.press('Enter');
    await confirm(lin, '提交批准', undefined, '40');
    await accounts.getByRole('row', { name: /已退回.*2025-07.*40\.00.*待批准/ }).waitFor();

    const warning = '2025-08 已核对通过的金额比我方多 ¥100.00';
    await lin.goto(`/console/own-stations/${corrected.platformStationId}`);
    await press(accounts, '处理…');
    await lin.getByRole('radio', { name: /^补付/ }).check();
    await lin.getByRole('dialog').getByText(warning).waitFor();
    await lin.getByRole('dialog').getByRole('combobox', { name: '金额' }).waitFor();
    await confirm(lin, '提交批准');
    await accounts.getByRole('row', { name: /补付.*待批准/ }).waitFor();
    await wang.reload();
    await press(wang.getByRole('row', { name: warning }), '批准');
    await wang.getByRole('dialog').getByText(warning).waitFor();
    expect(browserErrors.flat()).to.deep.equal([]);
  });
});
