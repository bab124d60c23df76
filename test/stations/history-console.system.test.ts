/** A sale and a move in a real browser. Each station has September paid, and October and November unpaid. */
import { expect } from 'chai';
import { approveSubmitted } from '../support/api/approval.ts';
import { findAccessibilityProblems } from '../support/browser/accessibility.ts';
import {
  type ConsoleWorld,
  settle,
  startConsoleWorld,
  type Visit,
} from '../support/browser/console-world.ts';
import { openOptions } from '../support/browser/options.ts';
import { givePayees } from '../support/rows/payees.ts';
import { makeRoofs, type Roofs } from '../support/rows/roofs.ts';
import { askControlOrThrow, push, until, untilDone } from '../support/system/rooftally.ts';

/** The first start on a machine may have to download a browser. */
const START_TIMEOUT_MS = 10 * 60_000;
const WAIT_MS = 60_000;
const SEPTEMBER = '2026-09';

describe('stations: changes of owner and company in the console', function () {
  this.timeout(START_TIMEOUT_MS);
  let world: ConsoleWorld;
  let roofs: Roofs;
  let visit: Visit;
  const post = <Path extends string>(path: Path, body: object = {}) =>
    askControlOrThrow(world.system.url, 'POST', path, body);
  const get = <Path extends string>(path: Path) => askControlOrThrow(world.system.url, 'GET', path);

  before(async () => {
    world = await startConsoleWorld({ withPushes: false });
    const { url, store } = world.system;
    roofs = await makeRoofs(store, { stations: 2, months: [SEPTEMBER, '2026-10', '2026-11'] });
    const { partnerOrgId, key } = roofs.partner;
    await post('/project-companies', { projectCompanyId: '9001', projectCompanyName: '旭日新能源' });
    await post('/project-companies', { projectCompanyName: '临邑瓦屿' });
    for (const { partnerStationNo, platformStationId } of roofs.stations) {
      await post('/station-mappings', { partnerOrgId, partnerStationNo, householdName: '张三' });
      await post(`/own-stations/${platformStationId}/history`, {
        subject: 'COMPANY',
        action: 'CORRECT',
        projectCompanyId: '9001',
        reason: 'Contract',
      });
    }
    await untilDone(url, key, (await push(url, key, roofs.pushOf())).body.pushId);
    await paySeptember(partnerOrgId);
    visit = await world.visit({ locale: 'zh-CN' });
  });
  after(() => world?.stop());

  async function paySeptember(partnerOrgId: string): Promise<void> {
    const { items } = await get(`/partner-bills?partnerOrgId=${partnerOrgId}`);
    await post('/verifications', {
      verifications: items.map(({ id, acceptNo }) => ({
        partnerBillId: id,
        acceptNo,
        partnerQueryStatus: 'VERIFIED',
      })),
    });
    const session = await post('/payment-sessions', { partnerOrgId, months: [SEPTEMBER] });
    await post(`/payment-sessions/${session.id}/bills`);
    const { paymentOrderId, paymentOrderVersionId } = await post(`/payment-sessions/${session.id}/submit`);
    const path = `/payment-orders/${paymentOrderId}` as const;
    await until(
      'the order to be published',
      WAIT_MS,
      async () => (await get(`/payment-sessions/${session.id}`)).status === 'PUBLISHED' || null,
    );
    await approveSubmitted(world.system, { paymentOrderId, paymentOrderVersionId });
    const results = (await get(`${path}/bills`)).items.map(({ orderBillId }) => ({
      eventId: `paid-${orderBillId}`,
      outcome: 'PAID',
      orderBillId,
      amount: '110.00',
      paidTime: '2026-10-20T08:00:00.000Z',
    }));
    await post(`${path}/payment-results`, { paymentOrderVersionId, results });
  }

  const dialog = () => visit.page.getByRole('dialog');
  const field = (label: string) => dialog().getByLabel(label, { exact: true });
  const choose = (name: string | RegExp) => dialog().getByRole('radio', { name }).check();
  const openDialog = async (station: number) => {
    await visit.open(`/own-stations/${roofs.stations[station]!.platformStationId}`);
    await visit.page.getByRole('button', { name: '划转／更正' }).click();
  };
  const enterMonth = async (month: string) => {
    await field('起始账期').fill(month);
    await field('起始账期').press('Enter');
  };
  const confirm = async (reason: string) => {
    await dialog().getByLabel('原因').fill(reason);
    await dialog().getByRole('button', { name: '确认变更' }).click();
    await dialog().waitFor({ state: 'hidden' });
  };
  /** Oldest month first. */
  const billsOf = async (station: number) =>
    (
      await get(`/partner-bills?platformStationId=${roofs.stations[station]!.platformStationId}`)
    ).items.toReversed();

  it('HIS-2 HIS-5 HIS-9 a sale is corrected to November, the unpaid October stays the seller’s, and the sale can be taken back', async () => {
    const { page } = visit;
    const payee = { holder: '王五', fromMonth: '2026-12' };
    await givePayees(world.system.store, [roofs.stations[0]!.platformStationId!], payee);
    const sale = { subject: 'OWNER', action: 'NEW', fromMonth: '2027-01', householdName: '李四' };
    await post(`/own-stations/${roofs.stations[0]!.platformStationId}/history`, { ...sale, reason: '合同' });
    await openDialog(0);
    await choose(/更正错误/);
    expect(await dialog().getByRole('button', { name: '确认变更' }).isDisabled()).to.equal(true);
    await enterMonth('2026-11');
    await dialog()
      .getByRole('row', { name: /11月.*张三 → 李四/ })
      .waitFor();
    await dialog().getByText('1 个未付账期随之变更。').waitFor();
    await dialog()
      .getByText(/王五尾号.*不属于任何户主.*重新录入/)
      .waitFor();
    await settle(page);
    expect(await findAccessibilityProblems(page)).to.deep.equal([]);
    await confirm('房屋买卖合同');
    await page.getByRole('row').filter({ hasText: '李四' }).waitFor();
    await visit.moveTo(`/bills?partnerOrgId=${roofs.partner.partnerOrgId}`);
    await page
      .getByRole('row')
      .filter({ hasText: roofs.stations[0]!.partnerStationNo })
      .filter({ hasText: /张三.*2026-10/ })
      .waitFor();
    expect((await billsOf(0)).map((bill) => bill.householdName)).to.deep.equal(['张三', '张三', '李四']);

    await visit.moveTo(`/stations/${(await billsOf(0))[0]!.stationId}`);
    await page.getByRole('button', { name: '划转／更正' }).click();
    await choose(/撤销变更/);
    await dialog().getByText('李四 → 张三').waitFor();
    await confirm('合同已解除');
    await page.getByRole('heading', { level: 1, name: '张三' }).waitFor();
    expect(visit.browserErrors).to.deep.equal([]);
  });

  it('HIS-3 HIS-4 a station moves to another company from September, whose payment stays with the old one', async () => {
    const { page } = visit;
    await openDialog(1);
    await choose('项目公司');
    await choose(/自某账期起变更/);
    await enterMonth(SEPTEMBER);
    await dialog().getByRole('combobox', { name: '项目公司' }).fill('临邑瓦屿');
    const options = openOptions(page);
    // The first list has all companies. A click on it is lost if the search's answer shortens it just then.
    await options.filter({ hasText: '临邑瓦屿' }).waitFor();
    await options.nth(1).waitFor({ state: 'hidden' });
    await options.filter({ hasText: '临邑瓦屿' }).click();
    await dialog().getByText('2 个未付账期随之变更，1 个账期保持不变。').waitFor();
    await dialog()
      .getByRole('row', { name: /9月.*已付.*仍为旭日新能源/ })
      .waitFor();
    await settle(page);
    await confirm('资产划转协议');
    await page.getByRole('row').filter({ hasText: '临邑瓦屿' }).waitFor();
    expect((await billsOf(1)).map((bill) => bill.projectCompanyName)).to.deep.equal([
      '旭日新能源',
      '临邑瓦屿',
      '临邑瓦屿',
    ]);
    const { items } = await get('/project-company-months?projectCompanyId=9001');
    expect(items.map((month) => [month.differenceCount, month.paidAmount]).reverse()).to.deep.equal([
      [2, '220.00'],
      [1, '0.00'],
      [1, '0.00'],
    ]);
    expect(visit.browserErrors).to.deep.equal([]);
  });
});
