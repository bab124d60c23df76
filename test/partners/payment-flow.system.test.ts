/** Changing who pays a partner's households. Our rent is 100 a month, and numbered months are those of 2025. */
import { expect } from 'chai';
import { lastMonthBeforeTakeover } from '../../src/domain/partners/takeover.ts';
import { OperationAudit } from '../../src/store/entities/engine.ts';
import { alias, sql } from '../../src/store/statement.ts';
import { type Home, inMonths, type Office, openOffice, proposing } from '../owed/decisions-set-up.ts';
import { asApprover, decideOrder } from '../support/api/approval.ts';
import { monthOf, paid } from '../support/worlds/household.ts';
import type { OpenSubmit } from '../support/worlds/payments.ts';

const NOTHING_TO_SETTLE = { ownersOwe: '0.00', undecided: { mayOwe: '0.00', mayBeOverpaid: '0.00' } };
const QUARTER = { 7: [100, null], 8: [100, null], 9: [100, null] } as const;
/** The number of the current month, counted from January 2025. */
const NOW = (Number(inMonths(0).slice(0, 4)) - 2025) * 12 + Number(inMonths(0).slice(5));

describe('partners: who pays the households', () => {
  let office: Office;
  before(async () => {
    office = await openOffice();
  });
  afterEach(() => office.inspect());
  after(() => office.world.close());

  async function setFlow(home: Home, paymentFlow: string | null): Promise<void> {
    expect((await home.changeTerms({ paymentFlow })).status).to.equal(200);
    await home.drain();
    await office.drain();
  }
  const preview = ({ partnerOrgId }: Home) => office.get(`/partners/${partnerOrgId}/flow-change`);
  const sums = async ({ partnerOrgId }: Home) => {
    await office.drain();
    return (await office.get(`/owner-balance-sums?partnerOrgId=${partnerOrgId}`)).byReason;
  };
  const warned = async ({ orderId }: OpenSubmit) =>
    (await office.get(`/payment-orders/${orderId}/bills?concern=BEFORE_TAKEOVER`)).items
      .map(({ billYearMonth }) => billYearMonth)
      .sort();

  async function selfPaying(terms: object = {}): Promise<Home> {
    const home = await office.addHome(terms);
    await setFlow(home, 'DISABLED');
    await home.setOurRents({ 7: 100, 8: 100, 9: 100, [NOW]: 100 });
    return home;
  }

  async function takeOverLastMonth(home: Home): Promise<void> {
    await setFlow(home, 'ENABLED');
    const audit = alias(OperationAudit);
    await office.world.store.change(
      sql`UPDATE ${audit} SET ${audit.createTime} = ${`${inMonths(-1)}-15`} WHERE ${audit.target} = ${home.partnerOrgId}`,
    );
  }

  const change = ({ partnerOrgId }: Home, body: object) =>
    office.world.plane.ask('PUT', `/partners/${partnerOrgId}`, body);

  it('FLW-1 verified rent of 200 stays owed until a change to the partner confirms that sum', async () => {
    const home = await office.addHome({});
    await home.receive({ 7: [100, null], 8: [100, null] });
    for (const affectedRent of [undefined, '100.00'])
      expect((await change(home, { paymentFlow: 'DISABLED', affectedRent })).body).to.deep.include({
        code: 'FLOW_AFFECTS_MONEY',
        toConfirm: { affectedRent: '200.00' },
      });
    expect((await change(home, { paymentFlow: null })).status).to.equal(200);
    expect((await change(home, { paymentFlow: 'DISABLED' })).body.code).to.equal('FLOW_AFFECTS_MONEY');
    await office.drain();
    expect(Object.values(await sums(home))).to.deep.equal(['200.00']);
    expect((await change(home, { paymentFlow: 'DISABLED', affectedRent: 200 })).status).to.equal(200);
  });

  it('FLW-1 a takeover confirms the rent that the partner may have paid, and a change that affects nothing asks nothing', async () => {
    const home = await office.addHome({});
    expect((await change(home, { paymentFlow: 'DISABLED' })).status).to.equal(200);
    await home.setOurRents({ 7: 100, 8: 100, 9: 100 });
    expect((await change(home, { paymentFlow: 'DISABLED' })).status).to.equal(200);
    expect((await change(home, { paymentFlow: 'ENABLED' })).body).to.deep.include({
      code: 'FLOW_AFFECTS_MONEY',
      toConfirm: { affectedRent: '300.00' },
    });
  });

  it('FLW-1 a takeover shows the rent that is due, until its payments are imported', async () => {
    const home = await selfPaying();
    await home.push({ ...QUARTER, [NOW]: [100, null] });
    expect(await sums(home)).to.deep.equal({});
    const months = [7, 8, 9, NOW].map((month) => ({ month: monthOf(month), amount: '100.00' }));
    expect(await preview(home)).to.deep.equal({
      stations: 1,
      amount: '400.00',
      months,
      ...NOTHING_TO_SETTLE,
    });
    await home.payEarlier(7, '100.00');
    expect((await preview(home)).months).to.deep.equal(months.slice(1));
    await setFlow(home, 'ENABLED');
    expect(await sums(home)).to.deep.equal({ TO_CHECK: '300.00' });
  });

  it('FLW-3 the approver is warned of the months before a takeover, and an API client must confirm that too', async () => {
    const home = await selfPaying();
    await home.push(QUARTER);
    await setFlow(home, null);
    await takeOverLastMonth(home);
    await home.push({ [NOW]: [100, null] });
    await home.judge([7, 8, 9, NOW]);
    const order = await home.order(7, 8, 9, NOW);
    expect(await warned(order)).to.deep.equal([7, 8, 9].map(monthOf));
    const { concerns } = await office.get(`/payment-orders/${order.orderId}`);
    expect(concerns!.reasons).to.deep.equal([{ reason: 'BEFORE_TAKEOVER', bills: 3, amount: '300.00' }]);
    const path = `/payment-orders/${order.orderId}`;
    const approval = {
      paymentOrderVersionId: order.versionId,
      eventId: `takeover-${order.orderId}`,
      result: 'APPROVED',
    };
    const headers = await asApprover(office.world.store);
    for (const confirmed of [undefined, { factCount: concerns!.factCount, reasons: [] }]) {
      const { body } = await office.world.plane.ask(
        'POST',
        `${path}/audit-results`,
        { ...approval, confirmed },
        { headers },
      );
      expect(body.toConfirm.confirmed.reasons).to.deep.equal(['BEFORE_TAKEOVER']);
    }
    const paidByPartner = (await office.get(`/payment-orders/${order.orderId}/bills?concern=BEFORE_TAKEOVER`))
      .items;
    const unqualifiedBills = paidByPartner.map(({ orderBillId }) => ({
      orderBillId,
      reason: 'The partner has paid',
    }));
    await decideOrder(office.world, path, { ...approval, unqualifiedBills });
    await home.drain();
    expect((await office.get(`/payment-orders/${order.orderId}/list-preview`)).amount).to.equal('100.00');
  });

  it('FLW-3 a later proposal is flagged if it may claim the rent from before the takeover', async () => {
    for (const [proposal, months] of [
      [400, [inMonths(0)]],
      [100, []],
    ] as const) {
      const home = await selfPaying({ paymentBasis: 'PROPOSAL' });
      await takeOverLastMonth(home);
      await home.beginMonth(NOW);
      await home.receive({ [NOW]: [100, proposal] });
      expect(await warned(await home.order(NOW))).to.deep.equal(months);
    }
  });

  it('FLW-1 FLW-3 rent that falls due in the month of the takeover is shown and flagged', async () => {
    const home = await office.addHome({ paymentCycle: 'QUARTER_AHEAD' });
    await setFlow(home, 'DISABLED');
    await home.setOurRents({ [NOW]: 100 });
    expect((await preview(home)).amount).to.equal('100.00');
    await setFlow(home, 'ENABLED');
    await home.beginMonth(NOW);
    await home.receive({ [NOW]: [100, null] });
    expect(await warned(await home.order(NOW))).to.deep.equal([inMonths(0)]);
  });

  it('FLW-1 FLW-3 a month that was billed before the takeover is shown and flagged, whatever the cycle is by then', async () => {
    const home = await selfPaying();
    await home.push({ [NOW]: [100, null] });
    await home.changeTerms({ paymentCycle: 'LAST_MONTH' });
    expect((await preview(home)).months.at(-1)).to.deep.equal({ month: inMonths(0), amount: '100.00' });
    await setFlow(home, 'ENABLED');
    await home.beginMonth(NOW + 1);
    await home.judge([NOW]);
    expect(await warned(await home.order(NOW))).to.deep.equal([inMonths(0)]);
  });

  it('FLW-3 a month is before the takeover if it is over, or due by then', () => {
    const cases = [
      [null, '2026-11', '2026-11'],
      ['LAST_MONTH', '2026-11', '2026-10'],
      ['LAST_QUARTER', '2026-11', '2026-10'],
      ['LAST_BILL', '2026-11', '2026-11'],
      ['QUARTER_AHEAD', '2026-11', '2026-12'],
      ['QUARTER_AHEAD', '2027-01', '2027-03'],
      ['YEAR_AHEAD', '2027-01', '2027-12'],
      ['YEAR_AHEAD_07', '2027-01', '2027-06'],
    ] as const;
    for (const [cycle, takeover, last] of cases)
      expect(lastMonthBeforeTakeover(cycle, takeover), `${cycle} ${takeover}`).to.equal(last);
  });

  it('FLW-1 FLW-2 after a change to the partner, a transfer stays listed at the bank, and after its failure until it is paid', async () => {
    const home = await office.addHome({});
    await home.receive(QUARTER);
    const [july, august] = [await home.order(7), await home.order(8)];
    expect(await warned(july)).to.deep.equal([]);
    expect((await preview(home)).months).to.deep.equal([{ month: monthOf(9), amount: '100.00' }]);
    for (const paymentFlow of ['DISABLED', null])
      expect((await home.changeTerms({ paymentFlow })).body.code).to.equal('OPEN_ORDERS');
    await home.handOverDespiteOrders();
    await office.drain();
    expect(await sums(home)).to.deep.equal({ IN_ORDER: '200.00' });

    await home.report(july, paid('100.00'));
    await home.report(august, { outcome: 'FAILED' });
    const failed = async () =>
      (await office.get(`/failed-transfers?partnerOrgId=${home.partnerOrgId}`)).items.map(
        ({ amount }) => amount,
      );
    expect([await sums(home), await failed()]).to.deep.equal([{ BLOCKED: '100.00' }, ['100.00']]);
    const { stationId } = await home.bill(7);
    const { months } = await office.get(`/stations/${stationId}/months?to=${monthOf(9)}`);
    expect(months.slice(0, 2).map(({ passbook }) => passbook?.entries[0]?.kind)).to.deep.equal([
      undefined,
      'BLOCKED',
    ]);

    await home.payEarlier(8, '100.00');
    expect([await sums(home), await failed()]).to.deep.equal([{}, []]);
  });

  it('FLW-2 a quarter’s payment that comes back after the change is listed with all its months', async () => {
    const home = await office.addHome();
    await home.receive(proposing(0, 0, 300));
    const order = await home.order(9);
    await home.confirm(order);
    await setFlow(home, 'DISABLED');
    await home.report(order, { outcome: 'RETURNED', returnedTime: new Date().toISOString() });
    expect(await sums(home)).to.deep.equal({ BLOCKED: '300.00' });
  });

  /** @returns a function that gives the changes of the summary's figures for 2025 */
  async function watchSummary() {
    const read = async () => (await office.get('/reports/accounting-summary?month=2025-12')).total.yearToDate;
    const before = await read();
    return async () => {
      const now = await read();
      const changes = (['ourRent', 'differences', 'undecided', 'netRent'] as const).map(
        (name) => [name, Number(now[name]) - Number(before[name])] as const,
      );
      return Object.fromEntries(changes.filter(([, change]) => change !== 0));
    };
  }

  it('FLW-1 FLW-2 a debt from our payment is shown before the change, stays listed, and can be settled', async () => {
    const home = await office.addHome();
    await home.receive(proposing(0, 0, 300));
    await home.pay();
    await home.setOurRents({ 9: 50 });
    expect(await preview(home)).to.deep.include({ amount: '0.00', ownersOwe: '50.00' });
    await setFlow(home, 'DISABLED');
    expect(await sums(home)).to.deep.equal({ PAID_TOO_MUCH: '-50.00' });
    // Now the stored sums could stand for July and August.
    await home.setOurRents({ 9: 40 });
    expect(await sums(home)).to.deep.equal({ PAID_TOO_MUCH: '-60.00' });
    await home.decide('WRITTEN_OFF');
    expect(await sums(home)).to.deep.equal({});
  });

  it('FLW-2 OWE-9 the partner’s payment for earlier months is no debt', async () => {
    const home = await office.addHome();
    await setFlow(home, 'DISABLED');
    await home.setOurRents({ 7: 100, 8: 100 });
    await home.push(proposing(0, 0));
    await office.drain();
    await home.setOurRents({ 9: 100 });
    await home.push({ 9: [100, 300] });
    await home.payEarlier(9, '300.00');
    expect(await sums(home)).to.deep.equal({});
  });

  it('FLW-1 FLW-2 VER-22 an undecided difference is shown before the change, and stays undecided', async () => {
    const changes = await watchSummary();
    const home = await office.addHome({});
    await home.receive({ 7: [100, null], 8: [100, null] });
    await home.pay();
    await home.setOurRents({ 7: 110, 8: 70 });
    const undecided = { mayOwe: '10.00', mayBeOverpaid: '30.00' };
    expect(await preview(home)).to.deep.include({ amount: '0.00', undecided });
    await setFlow(home, 'DISABLED');
    const { partnerOrgId } = home;
    expect(await office.get(`/owner-balance-sums?partnerOrgId=${partnerOrgId}`)).to.deep.include({
      undecided,
    });
    expect(
      (await office.get(`/partner-bills?partnerOrgId=${partnerOrgId}&askedAgain=true`)).items,
    ).to.have.length(2);
    expect(await changes()).to.deep.equal({ ourRent: 180, undecided: 20, netRent: 200 });
  });

  it('FLW-2 VER-22 a paid month whose rent changes after the change is undecided too', async () => {
    const changes = await watchSummary();
    const home = await office.addHome({});
    await home.receive({ 7: [100, null] });
    await home.pay();
    await setFlow(home, 'DISABLED');
    await home.setOurRents({ 7: 60 });
    await office.drain();
    expect(await changes()).to.deep.equal({ ourRent: 60, undecided: 40, netRent: 100 });
  });

  it('FLW-1 FLW-2 RPT-5 the dialog, What we owe, the summary and the household’s page agree on the months that stay ours', async () => {
    const changes = await watchSummary();
    const home = await office.addHome({});
    await home.receive({ ...QUARTER, 10: [100, null] });
    await home.confirm(await home.order(7, 8));
    await home.report(await home.order(9), { outcome: 'FAILED' });
    await home.setOurRents({ 8: 110 });
    await home.judge([8], 'VERIFIED', 'PLATFORM');
    expect((await preview(home)).months).to.deep.equal([{ month: monthOf(10), amount: '100.00' }]);
    await setFlow(home, 'DISABLED');
    expect(await sums(home)).to.deep.equal({ BLOCKED: '110.00' });
    expect(await changes()).to.deep.equal({ ourRent: 310, netRent: 310 });
    const { months } = await office.get(
      `/stations/${(await home.bill(7)).stationId}/months?to=${monthOf(10)}`,
    );
    expect(
      months.slice(0, 4).map(({ passbook }) => passbook?.entries.map((one) => `${one.kind} ${one.amount}`)),
    ).to.deep.equal([undefined, ['BLOCKED 100.00'], ['PAID 100.00', 'BLOCKED 10.00'], ['PAID 100.00']]);
    await home.payEarlier(8, '10.00');
    const { items } = await office.get('/payment-reports?status=OPEN');
    const booking = { ids: items.map(({ id }) => id), decision: 'BOOK' };
    const { body } = await office.post('Wang', '/unmatched-results/decisions', booking);
    expect(body).to.deep.equal({ decided: 1, refused: [] });
    expect(await sums(home)).to.deep.equal({ BLOCKED: '100.00' });
  });

  it('FLW-2 RPT-5 the summary has a failed month of a station that we have never paid', async () => {
    const changes = await watchSummary();
    const home = await office.addHome({});
    await home.receive(QUARTER);
    await home.report(await home.order(7), { outcome: 'FAILED' });
    await setFlow(home, 'DISABLED');
    expect(await changes()).to.deep.equal({ ourRent: 100, netRent: 100 });
  });
});
