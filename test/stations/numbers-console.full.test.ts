/** An operator renumbers a station, and hands it over and back, in a real browser. */
import { expect } from 'chai';
import { findAccessibilityProblems } from '../support/browser/accessibility.ts';
import {
  type ConsoleWorld,
  settle,
  startConsoleWorld,
  type Visit,
} from '../support/browser/console-world.ts';
import { openOptions } from '../support/browser/options.ts';
import { makeMapping } from '../support/rows/factory.ts';
import { until } from '../support/system/rooftally.ts';
import { listPushedBills } from '../support/worlds/payments.ts';
import { acceptPush, bill, makeStagedPartner, placesByRow } from '../support/worlds/stages.ts';

/** The first start on a machine may have to download a browser. */
const START_TIMEOUT_MS = 10 * 60_000;
const TEST_TIMEOUT_MS = 240_000;
const PUSH_DEADLINE_MS = 60_000;

describe('stations: numbers and returns in the console', function () {
  this.timeout(TEST_TIMEOUT_MS);
  let world: ConsoleWorld;
  let visit: Visit;

  before(async function () {
    this.timeout(START_TIMEOUT_MS);
    world = await startConsoleWorld({ withPushes: false });
    visit = await world.visit({ locale: 'zh-CN', colorScheme: 'light' });
  });
  after(() => world?.stop());

  const dialog = () => visit.page.getByRole('dialog');
  const field = (label: string) => dialog().getByLabel(label, { exact: true });
  const button = (name: string) => dialog().getByRole('button', { name, exact: true });
  const row = (text: string) => visit.page.getByRole('row').filter({ hasText: text });
  const fillMonth = async (label: string, month: string) => {
    await field(label).fill(month);
    await field(label).press('Enter');
  };
  const confirm = async (name: string) => {
    await dialog().getByLabel('原因').last().fill('合作方来函');
    await button(name).click();
    await dialog().waitFor({ state: 'hidden' });
  };

  it('NUM-1 NUM-2 NUM-8 a renumbering shows its unpaid months, is found by the search, and is taken back', async () => {
    const { store } = world.system;
    const { page } = visit;
    const { partnerOrgId } = await makeStagedPartner(store);
    const mapping = await makeMapping(store, partnerOrgId, {
      partner_station_no: 'LY-0017',
      household_name: '何秀兰',
      active_from_month: '2025-01',
    });
    const bills = ['2025-10', '2025-11', '2025-12'].map((month) => bill(month));
    const { pushId } = await acceptPush(store, partnerOrgId, [{ mapping, bills }]);
    await until('the bills to be processed', PUSH_DEADLINE_MS, async () =>
      (await placesByRow(store, pushId)).some((place) => place.endsWith('_PENDING')) ? null : true,
    );

    await visit.open(`/households?partnerOrgId=${partnerOrgId}`);
    await page.getByRole('link', { name: /LY-0017/ }).click();
    await page.getByRole('button', { name: '更改站号' }).click();
    await dialog().getByText('自某月起变更').click();
    await field('新站号').fill('SD-88017');
    await fillMonth('变更起始账期', '2025-11');
    await dialog().getByText('以下未付账期将使用站号 SD-88017：2025年11月、2025年12月。').waitFor();
    await settle(page);
    expect(await findAccessibilityProblems(page)).to.deep.equal([]);
    await confirm('更改站号');
    await row('SD-88017').first().waitFor();
    const stored = await listPushedBills(store, partnerOrgId);
    expect(stored.map((one) => one.partnerStationNo)).to.deep.equal(bills.map(() => 'SD-88017'));

    const search = page.getByRole('combobox', { name: /^搜索/ });
    await search.fill('LY-0017');
    await page.getByText('曾用站号 LY-0017 · SD-88017').waitFor();
    await search.fill('');

    await page.getByRole('button', { name: '更改站号' }).click();
    await dialog().getByText('撤销上次变更，恢复为 LY-0017').click();
    await dialog().getByText('上次的站号变更将被撤销。').waitFor();
    await confirm('更改站号');
    await row('SD-88017').waitFor({ state: 'detached' });
    await row('LY-0017').waitFor();
  });

  it('NUM-6 the dialog that hands a station over also returns it to its earlier partner', async () => {
    const { store } = world.system;
    const { page } = visit;
    const [earlier, later] = [await makeStagedPartner(store), await makeStagedPartner(store)];
    const { platformStationId } = await makeMapping(store, earlier.partnerOrgId, {
      partner_station_no: 'LY-0018',
      active_from_month: '2025-01',
      active_to_month: '2025-03',
    });
    await makeMapping(store, later.partnerOrgId, {
      platform_station_id: platformStationId,
      active_from_month: '2025-04',
    });

    await visit.open(`/households?partnerOrgId=${earlier.partnerOrgId}`);
    await page.getByRole('button', { name: '新建站号对照' }).click();
    await field('合作方站号').fill('LY-0018');
    await fillMonth('生效月份', '2025-07');
    await dialog().getByText('将自2025年7月起回归').waitFor();
    await button('新建站号对照').click();
    await dialog().getByText('的站号对照终止于 2025年6月').click();
    await confirm('新建站号对照');
    await row('LY-0018').getByText('2025年1月至2025年3月；2025年7月起').waitFor();

    await page.getByRole('link', { name: /LY-0018/ }).click();
    await page.getByRole('button', { name: '更正', exact: true }).click();
    await field('不属于该合作方的账期').click();
    await openOptions(page, '2025年7月').click();
    await field('不属于该合作方的账期').blur();
    await confirm('更正');
    await row('LY-0018').getByText('2025年8月起').waitFor();
  });
});
