/** A clerk meets a large bill, and ends a lease that is paid for a year, in a real browser. Our rent is 100 a month. */
import { expect } from 'chai';
import { withFirstMonth } from '../../src/domain/ledger/payment-terms.ts';
import { addMonths } from '../../src/domain/month.ts';
import { ago, monthly, NOW } from '../rent-plans/plans-set-up.ts';
import { approveSubmitted } from '../support/api/approval.ts';
import { findAccessibilityProblems } from '../support/browser/accessibility.ts';
import { type ConsoleWorld, startConsoleWorld } from '../support/browser/console-world.ts';
import { makeRoofs } from '../support/rows/roofs.ts';
import { askControlOrThrow, push, until, untilDone } from '../support/system/rooftally.ts';

/** The first start on a machine may have to download a browser. */
const START_TIMEOUT_MS = 10 * 60_000;
const WAIT_MS = 60_000;

describe('owed: large bills and prepaid leases in the console', function () {
  this.timeout(START_TIMEOUT_MS);
  let world: ConsoleWorld;
  const post = <Path extends string>(path: Path, body: object = {}) =>
    askControlOrThrow(world.system.url, 'POST', path, body);
  const get = <Path extends string>(path: Path) => askControlOrThrow(world.system.url, 'GET', path);
  before(async () => {
    world = await startConsoleWorld({ withPushes: false });
  });
  after(() => world?.stop());

  /** @param rents the partner's bills, by month */
  async function addRoof(billFromMonth: string, rents: Record<string, number>, terms: object = {}) {
    const { url, store } = world.system;
    const { partner, stations } = await makeRoofs(store, { stations: 1, months: [] });
    const { partnerOrgId, key } = partner;
    const { partnerStationNo, partnerStationId } = stations[0]!;
    const id = stations[0]!.platformStationId!;
    await post('/station-mappings', {
      partnerOrgId,
      partnerStationNo,
      householdName: '张三',
      reason: 'Lease',
      ...terms,
    });
    await post(`/own-stations/${id}/rent-plan`, { rows: [monthly(100)], billFromMonth });
    const sent = Object.entries(rents).map(([billYearMonth, rent]) => ({
      billYearMonth,
      rent: rent.toFixed(2),
    }));
    await untilDone(
      url,
      key,
      (await push(url, key, [{ partnerStationNo, partnerStationId, bills: sent }])).body.pushId,
    );
    const bills = async () => (await get(`/partner-bills?partnerOrgId=${partnerOrgId}`)).items;
    const untilPayable = (expected: string) =>
      until(`${expected} to be payable`, WAIT_MS, async () => {
        return (await bills()).map((one) => one.currentPayable).join() === expected || null;
      });
    return { id, partnerOrgId, bills, untilPayable };
  }

  it('VER-33 the dialog asks what a large excess is, pays our amount, and requests the unbilled months', async () => {
    const roof = await addRoof(ago(4), { [ago(1)]: 400 });
    const { page, open, browserErrors } = await world.visit({ locale: 'en-GB' });
    await open(`/bills?partnerOrgId=${roof.partnerOrgId}`);
    await page.getByRole('button', { name: 'Verify', exact: true }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('Verified: pay the partner’s amount').check();
    await dialog.getByLabel('Reason').fill('Four months in one bill');
    await dialog.getByText('What is the extra amount?').waitFor();
    expect(await dialog.locator('[name=excess]:checked').count()).to.equal(0);
    const save = dialog.locator('.ant-modal-footer .ant-btn-primary');
    expect(await save.isDisabled()).to.equal(true);
    await dialog.getByLabel('It includes other months').check();
    await dialog.getByLabel('supplementary payment of ¥300.00').check();
    expect(await findAccessibilityProblems(page)).to.deep.equal([]);
    await save.click();
    await dialog.waitFor({ state: 'hidden' });
    await roof.untilPayable('100.00');
    const { items } = await get(`/owner-decisions?platformStationId=${roof.id}`);
    expect(items.map(({ kind, status, amount }) => [kind, status, amount])).to.deep.equal([
      ['PAY', 'PENDING', '300.00'],
    ]);
    expect(browserErrors).to.deep.equal([]);
  });

  it('VER-33 a bulk verification cannot start before the question is answered', async () => {
    const roof = await addRoof(ago(2), { [ago(2)]: 110, [ago(1)]: 1200 });
    const { id } = await post('/bulk-verifications', { partnerOrgId: roof.partnerOrgId, side: 'PARTNER' });
    const { page, open, browserErrors } = await world.visit({ locale: 'zh-CN' });
    await open(`/bulk-actions/${id}`);
    const start = page.locator('.ant-card .ant-btn-primary');
    await page.getByText('多出的是什么？').waitFor();
    await page.getByLabel('原因').fill('合作方按年报送');
    expect(await start.isDisabled()).to.equal(true);
    await page.getByText('其中含有其他账期的租金').click();
    await page.getByText('年初预付本年').waitFor();
    await page.getByRole('heading', { name: '210.00' }).waitFor();
    await start.click();
    await roof.untilPayable('100.00,110.00');
    expect(browserErrors).to.deep.equal([]);
  });

  it('HAP-11 ending the mapping shows the 1,100 beyond it, and leads to one verdict that makes them a debt', async () => {
    const months = Array.from({ length: 12 }, (_, at) => addMonths(NOW, at));
    const paymentCycle = withFirstMonth('YEAR_AHEAD', Number(NOW.slice(5)));
    const roof = await addRoof(NOW, Object.fromEntries(months.map((month) => [month, 100])), {
      paymentCycle,
    });
    await payAll(roof, months);

    const { page, open, browserErrors } = await world.visit({ locale: 'zh-CN' });
    await open(`/own-stations/${roof.id}`);
    const dialog = page.getByRole('dialog');
    const confirm = async () => {
      await dialog.getByLabel('原因').fill('房屋拆迁');
      await dialog.locator('.ant-modal-footer .ant-btn-primary').click();
      await dialog.waitFor({ state: 'hidden' });
    };
    await page.getByRole('button', { name: '终止' }).click();
    await page.getByLabel('最后账期').fill(NOW);
    await page.getByLabel('最后账期').press('Enter');
    await dialog.getByText('终止之后的租金已付 ¥1,100.00').waitFor();
    await confirm();
    await page.getByRole('button', { name: '终止租金计划' }).click();
    await dialog.getByText('终止之后的租金已付 ¥1,100.00').waitFor();
    await confirm();
    await page.getByRole('button', { name: '核对这些账期' }).click();
    await dialog.getByLabel('核对通过，按我方金额付款').check();
    await confirm();
    await page.getByText('终止之后的租金已付').waitFor({ state: 'hidden' });
    const { accounts } = await get(`/own-stations/${roof.id}/accounts`);
    expect([accounts[0]!.balance, browserErrors]).to.deep.equal(['-1100.00', []]);
  });

  async function payAll({ partnerOrgId, bills }: Awaited<ReturnType<typeof addRoof>>, months: string[]) {
    const verifications = (await bills()).map(({ id: partnerBillId, acceptNo }) => ({
      ...{ partnerBillId, acceptNo, partnerQueryStatus: 'VERIFIED' },
    }));
    await post('/verifications', { verifications });
    const session = await post('/payment-sessions', { partnerOrgId, months });
    // A bill can be selected once its snapshot has followed the verification.
    await until('all bills to be selected', WAIT_MS, async () => {
      const { toSubmit } = await post(`/payment-sessions/${session.id}/bills`);
      return toSubmit.billCount === months.length || null;
    });
    const { paymentOrderId, paymentOrderVersionId } = await post(`/payment-sessions/${session.id}/submit`);
    const isPublished = async () =>
      (await get(`/payment-sessions/${session.id}`)).status === 'PUBLISHED' || null;
    await until('the order to be published', WAIT_MS, isPublished);
    const path = `/payment-orders/${paymentOrderId}` as const;
    await approveSubmitted(world.system, { paymentOrderId, paymentOrderVersionId });
    const results = (await get(`${path}/bills`)).items.map(({ orderBillId, amount }) => ({
      ...{ eventId: `paid-${orderBillId}`, orderBillId, amount },
      ...{ outcome: 'PAID', paidTime: new Date().toISOString() },
    }));
    await post(`${path}/payment-results`, { paymentOrderVersionId, results });
    const isFree = async () => (await bills()).every((one) => one.heldBy === null) || null;
    await until('the bills to leave the order', WAIT_MS, isFree);
  }
});
