/** The monthly statement in the browser. Each bill has a rent of 120.00 and a deduction of 10.00. */
import { expect } from 'chai';
import { findAccessibilityProblems } from '../support/browser/accessibility.ts';
import { type ConsoleWorld, settle, startConsoleWorld } from '../support/browser/console-world.ts';
import { offerExport, openFromMenu } from '../support/browser/menu.ts';
import { makeRoofs } from '../support/rows/roofs.ts';
import { askControlOrThrow, push, until, untilDone } from '../support/system/rooftally.ts';

/** The first start on a machine may have to download a browser. */
const START_TIMEOUT_MS = 10 * 60_000;

describe('console: the monthly statement', function () {
  this.timeout(START_TIMEOUT_MS);
  let world: ConsoleWorld;
  before(async () => {
    world = await startConsoleWorld({ withPushes: false });
  });
  after(() => world?.stop());

  it('STM-1 CON-68 a clerk goes from the menu to a partner’s statement, to the bills of an amount, and to Excel', async () => {
    const { url, store } = world.system;
    const { partner, pushOf } = await makeRoofs(store, { stations: 3, months: ['2026-09'] });
    await untilDone(url, partner.key, (await push(url, partner.key, pushOf())).body.pushId);
    const { items } = await askControlOrThrow(
      url,
      'GET',
      `/partner-bills?partnerOrgId=${partner.partnerOrgId}`,
    );
    const verifications = items
      .slice(1)
      .map(({ id, acceptNo }) => ({ partnerBillId: id, acceptNo, partnerQueryStatus: 'VERIFIED' }));
    await askControlOrThrow(url, 'POST', '/verifications', { verifications });
    await until('the bills to be booked', 60_000, async () => {
      const statements = await askControlOrThrow(url, 'GET', '/statements');
      return statements.items[0]!.closing === '220.00' || null;
    });

    const { page, open, browserErrors } = await world.visit({ locale: 'zh-CN' });
    await openFromMenu(page, '报表', '应付月报');
    await page.getByRole('link', { name: items[0]!.partnerName! }).waitFor();
    await settle(page);
    expect(await findAccessibilityProblems(page)).to.deep.equal([]);
    await page.getByRole('link', { name: items[0]!.partnerName! }).click();
    await page.getByText(`· ${items[0]!.partnerName}`).waitFor();
    // The second sum is that of the owners' balances (STM-10). It follows the calculation of the accounts.
    expect(await page.locator('.statement .closing').first().textContent()).to.match(/期末应付\s*¥220\.00/);
    expect(await page.locator('.statement .returned').count()).to.equal(0);
    await page.getByRole('checkbox', { name: '显示金额为零的行' }).check();
    await page.locator('.statement .returned').getByText('¥0.00').waitFor();
    const download = page.waitForEvent('download');
    await (await offerExport(page)).click();
    expect((await download).suggestedFilename()).to.match(/^应付月报-\d{4}-\d\d\.xlsx$/);

    await page.locator('.statement .unverified a').click();
    await page.getByText('“未计入：未核对”合计 ¥120.00').waitFor();
    await page.getByText('共 1 条').waitFor();
    expect(await page.locator('tbody').textContent())
      .to.include(items[0]!.partnerStationNo)
      .and.include('¥120.00');

    await open('/statements?month=2020-01');
    await page.getByText('没有应付月报').waitFor();
    expect(browserErrors).to.deep.equal([]);
  });
});
