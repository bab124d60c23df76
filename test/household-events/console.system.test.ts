/** Two clerks record a sale in a real browser. September to November are paid to the seller, with 110.00 each. */

import { expect } from 'chai';
import { calculateAccounts } from '../../src/domain/owed/accounts.ts';
import { readRoofs } from '../../src/store/owed/roofs.ts';
import { approveSubmitted } from '../support/api/approval.ts';
import { findAccessibilityProblems } from '../support/browser/accessibility.ts';
import { type ConsoleWorld, settle, startConsoleWorld } from '../support/browser/console-world.ts';
import { cardNo, givePayees, TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import { makeRoofs, type Roofs } from '../support/rows/roofs.ts';
import { askControlOrThrow, push, until, untilDone } from '../support/system/rooftally.ts';

/** The first start on a machine may have to download a browser. */
const START_TIMEOUT_MS = 10 * 60_000;
const WAIT_MS = 60_000;
const MONTHS = ['2026-09', '2026-10', '2026-11'];

describe('household events: in the console', function () {
  this.timeout(START_TIMEOUT_MS);
  let world: ConsoleWorld;
  let roofs: Roofs;
  let stationId: string;
  const post = <Path extends string>(path: Path, body: object = {}) =>
    askControlOrThrow(world.system.url, 'POST', path, body);
  const get = <Path extends string>(path: Path) => askControlOrThrow(world.system.url, 'GET', path);

  before(async () => {
    world = await startConsoleWorld({
      withPushes: false,
      environment: { ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING },
    });
    const { url, store } = world.system;
    roofs = await makeRoofs(store, { stations: 1, months: MONTHS });
    const { partnerOrgId, key } = roofs.partner;
    const { partnerStationNo, platformStationId } = roofs.stations[0]!;
    stationId = platformStationId!;
    await post('/station-mappings', { partnerOrgId, partnerStationNo, householdName: '张三' });
    await givePayees(store, [stationId], { holder: '张三' });
    await untilDone(url, key, (await push(url, key, roofs.pushOf())).body.pushId);
    await payAll(partnerOrgId);
  });
  after(() => world?.stop());

  async function payAll(partnerOrgId: string): Promise<void> {
    const { items } = await get(`/partner-bills?partnerOrgId=${partnerOrgId}`);
    await post('/verifications', {
      verifications: items.map(({ id, acceptNo }) => ({
        partnerBillId: id,
        acceptNo,
        partnerQueryStatus: 'VERIFIED',
      })),
    });
    const session = await post('/payment-sessions', { partnerOrgId, months: MONTHS });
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
      paidTime: '2026-12-20T08:00:00.000Z',
    }));
    await post(`${path}/payment-results`, { paymentOrderVersionId, results });
  }

  it('HAP-1 HAP-3 HAP-4 HAP-8 one clerk reports a late sale with the buyer’s card, and another approves it from the inbox', async () => {
    const filer = await world.visit({ locale: 'zh-CN' });
    await filer.open(`/own-stations/${stationId}`);
    await filer.page.getByRole('button', { name: '过户／去世／换卡' }).click();
    const form = filer.page.getByRole('dialog');
    const field = (label: string) => form.getByLabel(label, { exact: true });
    await form.getByRole('radio', { name: '房屋已出售' }).check();
    await field('买方的起始账期').fill('2026-10');
    await field('买方的起始账期').press('Enter');
    await field('买方姓名').fill('李四');
    await form.getByText('买方的租金中有 ¥220.00 已付给卖方').waitFor();
    await form.getByRole('radio', { name: '双方已自行结清' }).check();
    await form.getByRole('checkbox', { name: '同时录入买方的银行卡' }).check();
    await field('账号').fill(cardNo(1));
    await field('开户行').fill('农业银行');
    await field('原因').fill('房屋买卖合同');
    await settle(filer.page);
    expect(await findAccessibilityProblems(filer.page)).to.deep.equal([]);
    await form.getByRole('button', { name: '止付并提交批准' }).click();
    await filer.page.getByText('须由其他财务人员处理').waitFor();

    const approver = await world.visit({ locale: 'en-GB', roles: ['clerk'] });
    const { page } = approver;
    await approver.open('/');
    await page.getByRole('link', { name: /Household event to approve/ }).click();
    await page.getByRole('button', { name: 'Approve' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('checkbox').check();
    await dialog
      .getByRole('group', { name: /The seller was paid .*220.00/ })
      .getByText('They have settled it')
      .waitFor();
    await settle(page);
    expect(await findAccessibilityProblems(page)).to.deep.equal([]);
    await dialog.getByRole('button', { name: 'Approve' }).click();
    await page.getByRole('heading', { level: 1, name: '李四' }).waitFor();
    const { owners } = await get(`/own-stations/${stationId}/payees`);
    expect(owners[0]!.versions[0]).to.include({ holder: '李四', status: 'APPROVED' });
    expect((await get('/payment-stops')).items).to.deep.equal([]);
    const books = (await readRoofs(world.system.store, [stationId])).get(stationId)!;
    expect(calculateAccounts(books).accounts.map(({ balance }) => balance)).to.deep.equal(['0.00', '0.00']);
    expect([...filer.browserErrors, ...approver.browserErrors]).to.deep.equal([]);
  });

  it('HAP-9 the dialog that ends a mapping says whether rent stays unpaid', async () => {
    const { page, open } = await world.visit({ locale: 'zh-CN' });
    await open(`/own-stations/${roofs.stations[0]!.platformStationId}`);
    await page.getByRole('button', { name: '终止' }).click();
    await page.getByLabel('最后账期').fill('2026-11');
    await page.getByLabel('最后账期').press('Enter');
    await page.getByText('截至该账期的租金均已付清。').waitFor();
  });
});
