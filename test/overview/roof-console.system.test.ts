/**
 * A roof's page in a real browser. 张三 has sold the house to 李四 from January 2026. Each was paid one month. Until
 * October 2025, another partner had the station.
 */
import { expect } from 'chai';
import { OwnerChange } from '../../src/store/entities/station-history.ts';
import { savePlaces } from '../../src/store/register/registers.ts';
import { insertInto } from '../../src/store/statement.ts';
import { approveSubmitted } from '../support/api/approval.ts';
import { findAccessibilityProblems } from '../support/browser/accessibility.ts';
import {
  type ConsoleWorld,
  DEFAULT_USER,
  settle,
  startConsoleWorld,
  type Visit,
} from '../support/browser/console-world.ts';
import { listPageRules, printPages } from '../support/browser/printing.ts';
import { Mappings } from '../support/database/tables.ts';
import { changeRow, makeMapping, makePartner } from '../support/rows/factory.ts';
import { makeRoofs } from '../support/rows/roofs.ts';
import { askControlOrThrow, push, until, untilDone } from '../support/system/rooftally.ts';
import { locksOf } from '../support/worlds/payments.ts';

/** The first start on a machine may have to download a browser. */
const START_TIMEOUT_MS = 10 * 60_000;
const STEP_TIMEOUT_MS = 60_000;
const MONTHS = ['2025-12', '2026-01'];

describe('a roof in the console', function () {
  this.timeout(240_000);
  let world: ConsoleWorld;
  let visit: Visit;
  let platformStationId: string;

  before(async function () {
    this.timeout(START_TIMEOUT_MS);
    world = await startConsoleWorld({ withPushes: false });
    const { store, url } = world.system;
    const roofs = await makeRoofs(store, { stations: 1, months: MONTHS, partner: { name: '晴耕阳光' } });
    const { partnerOrgId, key } = roofs.partner;
    platformStationId = roofs.stations[0]!.platformStationId!;
    await changeRow(
      store,
      Mappings,
      { partner_org_id: partnerOrgId },
      { household_name: '李四', active_from_month: '2025-11' },
    );
    await store.change(
      insertInto(OwnerChange, { platformStationId, fromMonth: '2026-01', formerName: '张三' }),
    );
    await makeMapping(store, (await makePartner(store, { name: '禾光能源' })).partnerOrgId, {
      platform_station_id: platformStationId,
      household_name: '李四',
      active_from_month: '2025-01',
      active_to_month: '2025-10',
    });
    const stations = roofs.pushOf().map((station) => ({ ...station, householdName: '李四' }));
    await untilDone(url, key, (await push(url, key, stations)).body.pushId, STEP_TIMEOUT_MS);
    await payAll(partnerOrgId);
    visit = await world.visit({ locale: 'zh-CN' });
  });
  after(() => world?.stop());

  async function payAll(partnerOrgId: string): Promise<void> {
    const { store, url } = world.system;
    const { items } = await askControlOrThrow(url, 'GET', `/partner-bills?partnerOrgId=${partnerOrgId}`);
    await askControlOrThrow(url, 'POST', '/verifications', {
      verifications: items.map(({ id, acceptNo }) => ({
        partnerBillId: id,
        acceptNo,
        partnerQueryStatus: 'VERIFIED',
      })),
    });
    const selection = { partnerOrgId, months: MONTHS, creatorUserId: DEFAULT_USER };
    const { id } = await askControlOrThrow(url, 'POST', '/payment-sessions', selection);
    await askControlOrThrow(url, 'POST', `/payment-sessions/${id}/bills`, {});
    const order = await askControlOrThrow(url, 'POST', `/payment-sessions/${id}/submit`, {});
    const locks = await until('the bills to be locked', STEP_TIMEOUT_MS, async () => {
      const active = (await locksOf(store, order.paymentOrderId)).filter(
        (one) => one.lockStatus === 'ACTIVE',
      );
      return active.length === MONTHS.length ? active : null;
    });
    const paid = { outcome: 'PAID', amount: '110.00', paidTime: '2026-02-10T02:00:00.000Z' };
    await approveSubmitted(world.system, order);
    await askControlOrThrow(url, 'POST', `/payment-orders/${order.paymentOrderId}/payment-results`, {
      paymentOrderVersionId: order.paymentOrderVersionId,
      results: locks.map(({ orderBillId }) => ({ ...paid, eventId: `paid-${orderBillId}`, orderBillId })),
    });
  }

  async function expectAccessible(): Promise<void> {
    await settle(visit.page);
    expect(await findAccessibilityProblems(visit.page)).to.deep.equal([]);
    expect(visit.browserErrors).to.deep.equal([]);
  }

  it('REG-10 REG-13 the households are filtered by village, and the ledger is exported with that filter', async () => {
    const { page, open } = visit;
    await savePlaces(world.system.store, [
      { platformStationId, county: null, township: '杏花镇', village: '东村', contractNo: null },
    ]);
    await open('/households');
    await page.getByRole('combobox', { name: '村', exact: true }).click();
    await page.getByTitle('东村').click();
    await page.waitForURL(/village=/);
    await page.getByRole('row', { name: /杏花镇 东村/ }).waitFor();
    await expectAccessible();
    await page.getByRole('button', { name: '导出' }).click();
    const link = page.getByRole('link', { name: '脱敏台账 · Excel' });
    expect(decodeURI((await link.getAttribute('href'))!)).to.contain('village=东村&masked=true');
    const [download] = await Promise.all([page.waitForEvent('download'), link.click()]);
    expect(await download.failure()).to.equal(null);
  });

  it('ROF-1 our stations lead to one page with the periods, and with the months of both partners', async () => {
    const { page, open } = visit;
    await open('/households');
    await page.getByLabel('姓名/站号/电话/身份证/卡号').fill(`P${platformStationId}`);
    await page.keyboard.press('Enter');
    await page
      .getByRole('row')
      .filter({ hasText: `P${platformStationId}` })
      .getByRole('link')
      .first()
      .click();
    await page.getByRole('row', { name: /2026年1月起.*李四.*晴耕阳光/ }).waitFor();
    await page.getByRole('row', { name: /2025年1月至2025年10月.*张三.*禾光能源/ }).waitFor();
    await page
      .getByRole('article', { name: '2025年12月' })
      .getByText('2026年2月10日已付款 ¥110.00')
      .waitFor();
    await page.getByRole('article', { name: '2025年12月' }).getByText('张三 · 晴耕阳光').waitFor();
    for (const name of ['划转／更正', '更改站号']) await page.getByRole('button', { name }).waitFor();
    await page.getByRole('tab', { name: '收款账户' }).waitFor();
    await page.getByRole('article', { name: '2025年10月' }).getByText('等待禾光能源').waitFor();
    await expectAccessible();
  });

  it('ROF-3 the seller’s sheet is printed without the buyer, also in its title', async () => {
    const { page, open } = visit;
    await open(`/own-stations/${platformStationId}`);
    await page.getByRole('tab', { name: '银行转账' }).click();
    await page
      .getByRole('row', { name: /^2026年 张三/ })
      .getByRole('link')
      .click();
    await page.getByRole('heading', { name: '张三 2026年租金转账明细' }).waitFor();
    await expectAccessible();
    await page.emulateMedia({ media: 'print' });
    await page.evaluate("dispatchEvent(new Event('beforeprint'))");
    // Only the rendered text is printed.
    const printed = `${await page.title()} ${await page.locator('body').innerText()}`;
    await page.evaluate("dispatchEvent(new Event('afterprint'))");
    await page.emulateMedia({ media: null });
    expect(printed).to.match(/2026年2月10日\s+2025年12月\s+付款\s+张三.*2026年实收合计\s+¥110\.00/s);
    expect(printed).to.not.match(/李四|2026年1月|¥220/);
    expect(await page.title()).to.contain('李四');
    expect(await listPageRules(page)).to.deep.equal(['@page']);
    expect(await printPages(page, 'owner-sheet')).to.deep.equal(['A4 portrait']);
  });

  it('ROF-1 a station without a mapping says so', async () => {
    const station = { platformStationNo: 'ALONE', householdName: '王五' };
    const created = await askControlOrThrow(world.system.url, 'POST', '/own-stations', station);
    await visit.open(`/own-stations/${created.platformStationId}`);
    await visit.page.getByRole('heading', { name: '王五' }).waitFor();
    await visit.page.getByText('该电站还没有站号对照').waitFor();
    await expectAccessible();
  });
});
