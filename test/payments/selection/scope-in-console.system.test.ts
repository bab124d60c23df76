/**
 * A clerk begins a selection in a real browser, and looks at the households' accounts. The partner is paid by proposal
 * and has three stations, each of which earns 110.00 in July and in August. The last one belongs to another company.
 */
import { expect } from 'chai';
import type { Page } from 'playwright-core';
import { shanghaiMonth } from '../../../src/domain/month.ts';
import { readMonthTimeMs } from '../../../src/store/clock.ts';
import type { AskOrThrow } from '../../support/api/answer-types.ts';
import { findAccessibilityProblems } from '../../support/browser/accessibility.ts';
import { type ConsoleWorld, settle, startConsoleWorld } from '../../support/browser/console-world.ts';
import { Mappings, ProjectCompanies } from '../../support/database/tables.ts';
import { changeRow, insertRow } from '../../support/rows/factory.ts';
import { makeRoofs } from '../../support/rows/roofs.ts';
import { askControlOrThrow, push, until, untilDone } from '../../support/system/rooftally.ts';
import { listPushedBills } from '../../support/worlds/payments.ts';

/** The first start on a machine may have to download a browser. */
const START_TIMEOUT_MS = 10 * 60_000;
const TEST_TIMEOUT_MS = 240_000;
const MONTHS = ['2026-07', '2026-08'];
/** For each station, of July and August. */
const PROPOSALS = [
  ['0.00', '220.00'],
  ['100.00', '500.00'],
  ['110.00', '110.00'],
];
const COMPANY = { id: '71', name: '东岭项目公司' };

describe('payment: the scope of a selection in the console', () => {
  let world: ConsoleWorld;
  let partnerOrgId: string;
  const ask: AskOrThrow = (method, path, body) => askControlOrThrow(world.system.url, method, path, body);

  before(async function () {
    this.timeout(START_TIMEOUT_MS);
    world = await startConsoleWorld({ withPushes: false });
    const { store, url } = world.system;
    const partner = {
      basis_changes: JSON.stringify([{ fromMonth: '2010-01', basis: 'PROPOSAL' }]),
      has_proposals: 1,
      cycle_month: shanghaiMonth(await readMonthTimeMs(store)),
    };
    const roofs = await makeRoofs(store, { stations: 3, months: MONTHS, partner });
    ({ partnerOrgId } = roofs.partner);
    await insertRow(store, ProjectCompanies, COMPANY);
    for (const { partnerStationNo } of roofs.stations.slice(0, 2))
      await changeRow(
        store,
        Mappings,
        { partner_org_id: partnerOrgId, partner_station_no: partnerStationNo },
        { project_company_id: COMPANY.id, project_company_name: COMPANY.name },
      );
    const stations = roofs.pushOf((station, month) => ({
      preRent: PROPOSALS[station]![MONTHS.indexOf(month)],
    }));
    const { body } = await push(url, roofs.partner.key, stations);
    await untilDone(url, roofs.partner.key, body.pushId, TEST_TIMEOUT_MS);
    const verifications = (await listPushedBills(store, partnerOrgId)).map(({ partnerBillId, acceptNo }) => ({
      partnerBillId,
      acceptNo,
      partnerQueryStatus: 'VERIFIED',
    }));
    await ask('POST', '/verifications', { verifications });
    await until('the bills to be judged', TEST_TIMEOUT_MS, async () => {
      const { items } = await ask(
        'GET',
        `/snapshots?partnerOrgId=${partnerOrgId}&paymentStatus=NOT_VERIFIED`,
      );
      return items.length === 0 ? true : null;
    });
  });
  after(() => world?.stop());

  const expectAccessible = async (page: Page) => {
    await settle(page);
    expect(await findAccessibilityProblems(page)).to.deep.equal([]);
  };

  it('PAY-19 PAY-20 PAY-21 the months are preset, a company is chosen, and a proposal of 0 has nothing due', async function () {
    this.timeout(TEST_TIMEOUT_MS);
    const { page, open, context, browserErrors } = await world.visit({ locale: 'zh-CN' });
    const allChosen = page.getByText('已选上该合作方所有有应付账单的账期。');
    await open(`/pay?partnerOrgId=${partnerOrgId}`);
    await allChosen.waitFor();

    await open(`/pay?partnerOrgId=${partnerOrgId}&billYearMonth=2026-08`);
    await page.getByText(/也有应付账单：2026.*7/).waitFor();
    await page.getByRole('combobox', { name: '项目公司' }).click();
    await page.keyboard.type('东岭');
    await page.getByTitle(COMPANY.name).click();
    await page.keyboard.press('Escape');
    await expectAccessible(page);
    await page.getByRole('button', { name: '加上这些账期' }).click();
    await allChosen.waitFor();
    await page.getByRole('button', { name: '下一步：选择账单' }).click();

    await page.getByText(`仅限 ${COMPANY.name}`).waitFor();
    await page.getByRole('button', { name: '选择全部 2 张（¥320.00）' }).waitFor();
    await page.getByRole('row', { name: /Household 0.*¥120\.00.*¥220\.00.*¥220\.00/ }).waitFor();
    await page.getByText('不能付款 1').click();
    await page.getByText('待批准：1 张，未付 ¥500.00').waitFor();
    await page.getByText('暂无应付 1').click();
    await page.getByText('无应付金额：1 张', { exact: true }).waitFor();
    await expectAccessible(page);
    expect(browserErrors).to.deep.equal([]);
    await context.close();
  });

  it('CON-74 a typed company is chosen without a click, and a part of a name stops the form', async function () {
    this.timeout(TEST_TIMEOUT_MS);
    const { page, open, context, browserErrors } = await world.visit({ locale: 'zh-CN' });
    await open(`/pay?partnerOrgId=${partnerOrgId}`);
    const company = page.getByRole('combobox', { name: '项目公司' });
    const leave = () => page.getByRole('heading', { level: 1 }).click();
    await company.fill('东岭');
    await leave();
    await page.getByText('“东岭”尚未选定').waitFor();
    expect(await company.inputValue()).to.equal('东岭');
    expect(await page.getByRole('button', { name: '下一步：选择账单' }).isDisabled()).to.equal(true);
    await company.fill(COMPANY.name);
    await leave();
    await page.waitForURL(new RegExp(`projectCompanyId=${COMPANY.id}`));
    await page.getByRole('button', { name: '下一步：选择账单', disabled: false }).waitFor();
    expect(browserErrors).to.deep.equal([]);
    await context.close();
  });

  it('BAL-8 a print has every owner and no menu, although the page has loaded only some', async function () {
    this.timeout(TEST_TIMEOUT_MS);
    const { page, open, context, browserErrors } = await world.visit({ locale: 'en-GB' });
    await page.route('**/owner-balances?*', (route) => {
      const url = new URL(route.request().url());
      if (route.request().resourceType() !== 'document') url.searchParams.set('limit', '2');
      return route.continue({ url: url.href });
    });
    await page.addInitScript(`window.print = () => dispatchEvent(new Event('beforeprint'))`);
    await open(`/owner-balances?partnerOrgId=${partnerOrgId}`);
    await page.getByRole('button', { name: 'Show more' }).waitFor();
    const sheet = page.locator('.sheet');
    await page.evaluate('print()');
    expect(await sheet.textContent())
      .to.contain('660.00')
      .and.contain('has not loaded all owners');
    await page.evaluate(`dispatchEvent(new Event('afterprint'))`);

    await page.getByRole('button', { name: 'Print' }).click();
    await sheet.waitFor({ state: 'attached' });
    await page.emulateMedia({ media: 'print' });
    const rows = await sheet.getByRole('table', { name: 'Owners' }).getByRole('row').allTextContents();
    expect(rows).to.have.length(5);
    expect(rows[1]).to.contain(COMPANY.name);
    expect(rows[4]).to.contain('660.00');
    expect(await page.getByRole('navigation').count()).to.equal(0);
    expect(browserErrors).to.deep.equal([]);
    await context.close();
  });

  it('AMT-7 BAL-2 the former list’s address leads to what we owe, and that to the household’s account', async function () {
    this.timeout(TEST_TIMEOUT_MS);
    const { page, open, context, browserErrors } = await world.visit({ locale: 'en-GB' });
    const figures = /We owe ¥220\.00/;
    await open(`/owner-balances?projectCompanyId=${COMPANY.id}`);
    const owners = page
      .getByRole('region', { name: 'Owners' })
      .getByRole('row', { name: /Household \d.*¥220\.00/ });
    await owners.nth(1).waitFor();
    expect(await owners.count()).to.equal(2);
    await expectAccessible(page);
    await page.getByRole('link', { name: 'Household 0' }).click();
    await page
      .getByRole('region', { name: 'Owners’ accounts', exact: true })
      .filter({ hasText: figures })
      .waitFor();
    await expectAccessible(page);
    expect(browserErrors).to.deep.equal([]);
    await context.close();
  });

  it('BAL-3 BAL-5 BAL-6 a figure leads to its owners, and a clerk gets the text for the partner', async function () {
    this.timeout(TEST_TIMEOUT_MS);
    const { page, open, context, browserErrors } = await world.visit({ locale: 'en-GB' });
    await open(`/statements?partnerOrgId=${partnerOrgId}`);
    await page.getByRole('checkbox', { name: 'Show lines with 0.00' }).check();
    await page.getByText('Rent due but not requested by any bill').locator('..').getByRole('link').click();
    await page.waitForURL(`**/owner-balances?partnerOrgId=${partnerOrgId}&unasked=true`);
    await page.getByText('No owner matches these filters.').waitFor();
    await page
      .getByRole('group', { name: 'Total owed' })
      .getByRole('link', { name: '¥660.00' })
      .first()
      .click();
    await page.waitForURL(`**/owner-balances?partnerOrgId=${partnerOrgId}&direction=WE_OWE`);
    await page.getByRole('checkbox', { name: 'Tick Household 2' }).check();
    await expectAccessible(page);
    await page.getByRole('button', { name: 'List for the partner' }).click();
    await page.getByText('This partner’s bills request payment of all rent that is due.').waitFor();
    expect(browserErrors).to.deep.equal([]);
    await context.close();
  });
});
