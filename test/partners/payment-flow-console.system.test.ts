/** An admin changes who pays, and a clerk follows an undecided difference: in Chinese, in a real browser. */
import { expect } from 'chai';
import type { Page } from 'playwright-core';
import { type Home, type Office, openOffice } from '../owed/decisions-set-up.ts';
import { addUser } from '../support/api/users.ts';
import { findAccessibilityProblems } from '../support/browser/accessibility.ts';
import { settle, signIn } from '../support/browser/console-world.ts';
import { closeContexts, getBrowser } from '../support/browser/shared-browser.ts';
import { startTestSystem, type TestSystem, until } from '../support/system/rooftally.ts';
import { ask, type OpenSubmit } from '../support/worlds/payments.ts';

describe('console: who pays, and undecided differences', function () {
  this.timeout(5 * 60_000);
  let office: Office;
  let system: TestSystem;
  let page: Page;
  let ordered: Home;
  let order: OpenSubmit;
  let changed: Home;
  let handedOver: Home;

  before(async () => {
    office = await openOffice();
    [ordered, changed] = [await office.addHome({}), await office.addHome({})];
    await ordered.receive({ 7: [100, null], 8: [100, null] });
    order = await ordered.order(7);
    await changed.receive({ 7: [100, null] });
    await changed.pay();
    await changed.setOurRents({ 7: 110.42 });
    handedOver = await office.addHome({});
    await handedOver.receive({ 7: [100, null] });
    await handedOver.report(await handedOver.order(7), { outcome: 'FAILED' });
    await handedOver.changeTerms({ paymentFlow: 'DISABLED' });
    await office.drain();
    system = await startTestSystem({ database: office.world.stages.testStore });
    await addUser(system.store, 'Zhao', ['clerk', 'admin']);
    const options = { locale: 'zh-CN', reducedMotion: 'reduce', baseURL: system.url } as const;
    const context = await (await getBrowser()).newContext(options);
    context.setDefaultTimeout(30_000);
    page = await context.newPage();
    await page.goto('/');
    await signIn(page, 'Zhao');
    await page.waitForURL(/\/console\/today/);
  });
  after(async () => {
    await closeContexts();
    await system?.stop();
    await office?.world.close();
  });

  it('FLW-1 the dialog waits for an open order, shows the affected rent, and a takeover leads to the import', async () => {
    const dialog = page.getByRole('dialog');
    const confirm = dialog.getByRole('button', { name: '更改付款方' });
    async function choose(flow: string): Promise<void> {
      await page.getByRole('button', { name: '更改付款方' }).click();
      await dialog.getByRole('radio', { name: flow }).check();
      await dialog.getByRole('checkbox').check();
      await dialog.getByLabel('原因').fill('补充协议');
    }
    await page.goto(`/console/partners/${ordered.partnerOrgId}`);
    await choose('由合作方付款');
    await dialog.getByText('还有未完成的付款单').waitFor();
    await dialog.getByText('未付租金 ¥100.00 将不再由我方支付').waitFor();
    await settle(page);
    expect([await confirm.isDisabled(), await findAccessibilityProblems(page)]).to.deep.equal([true, []]);
    await ask(office.world, `/payment-orders/${order.orderId}/void`);
    await dialog.getByText('未付租金 ¥200.00 将不再由我方支付').waitFor();
    expect(await confirm.isDisabled(), 'the new sum is not confirmed').to.equal(true);
    await dialog.getByRole('checkbox').check();
    await confirm.click();
    await dialog.waitFor({ state: 'hidden' });

    await page.reload();
    await choose('由我方付款');
    await dialog.getByRole('row', { name: /2025年8月.*100\.00/ }).waitFor();
    await confirm.click();
    await page.waitForURL(`**/imports/new?kind=earlier-payments&partner=${ordered.partnerOrgId}`);
  });

  it('FLW-2 the household’s page does not call a failed month completed after the partner has taken over', async () => {
    await page.goto(`/console/stations/${(await handedOver.bill(7)).stationId}#2025-07`);
    const july = page.getByRole('article', { name: '2025年7月' });
    await july.getByText('自行付款').first().waitFor();
    expect(await july.locator('.bill-state').first().getAttribute('class')).to.include('BLOCKED');
  });

  it('VER-22 What we owe and the household’s page show the difference, and lead to its bill', async () => {
    await page.goto('/console/owner-balances');
    await page.getByRole('group', { name: '不计入应付合计' }).getByRole('link', { name: '10.42' }).click();
    await page.getByRole('row', { name: /已付款，之后金额有变/ }).waitFor();
    await page.goto(`/console/stations/${(await changed.bill(7)).stationId}#2025-07`);
    const july = page.getByRole('article', { name: '2025年7月' });
    await july.getByText('是否补付 ¥10.42').waitFor();
    expect(await july.locator('.bill-state').first().textContent()).to.equal('差异待定');
    await july.getByRole('link', { name: '去核对' }).click();
    await page.getByRole('row', { name: /已付款，之后金额有变/ }).waitFor();
  });

  it('FLW-1 FLW-2 the dialog asks to settle an undecided difference first, and the month still reads as paid by us', async () => {
    const dialog = page.getByRole('dialog');
    const confirm = dialog.getByRole('button', { name: '更改付款方' });
    await page.goto(`/console/partners/${changed.partnerOrgId}`);
    await page.getByRole('button', { name: '更改付款方' }).click();
    await dialog.getByRole('radio', { name: '由合作方付款' }).check();
    await dialog.getByLabel('原因').fill('补充协议');
    await dialog.getByRole('row', { name: /可能应补付.*10\.42/ }).waitFor();
    await settle(page);
    expect([await confirm.isDisabled(), await findAccessibilityProblems(page)]).to.deep.equal([true, []]);
    await dialog.getByRole('checkbox').check();
    await confirm.click();
    await dialog.waitFor({ state: 'hidden' });
    await until(
      'the bill to follow the change',
      60_000,
      async () => (await changed.states())[0] === 'NOT_APPLICABLE' || null,
    );
    await page.goto(`/console/stations/${(await changed.bill(7)).stationId}#2025-07`);
    const july = page.getByRole('article', { name: '2025年7月' });
    await july.getByText('只有由我方付款时才能核对').waitFor();
    expect(await july.locator('.words').textContent())
      .to.include('¥100.00')
      .and.not.include('自行付款');
  });
});
