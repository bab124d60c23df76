/** Changing who pays a partner's households. Our rent is 100 a month, and numbered months are those of 2025. */
import { expect } from 'chai';
import { isBeforeTakeover } from '../../src/domain/partners/takeover.ts';
import { type Home, inMonths, type Office, openOffice, proposing } from '../owed/decisions-set-up.ts';
import { monthOf, paid } from '../support/worlds/household.ts';
import { ask, type OpenSubmit } from '../support/worlds/payments.ts';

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
    await home.settle();
    await office.settle();
  }
  const preview = ({ partnerOrgId }: Home) => office.get(`/partners/${partnerOrgId}/flow-change`);
  const sums = async ({ partnerOrgId }: Home) => {
    await office.settle();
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

  it('FLW-1 a takeover shows the earlier months, until their payments are imported', async () => {
    const home = await selfPaying();
    await home.push({ ...QUARTER, [NOW]: [100, null] });
    expect(await sums(home)).to.deep.equal({});
    const months = [7, 8, 9].map((month) => ({ month: monthOf(month), amount: '100.00' }));
    expect(await preview(home)).to.deep.equal({ stations: 1, amount: '300.00', months });
    await home.payEarlier(7, '100.00');
    expect((await preview(home)).months).to.deep.equal(months.slice(1));
    await setFlow(home, 'ENABLED');
    expect(await sums(home)).to.deep.equal({ TO_CHECK: '300.00' });
  });

  it('FLW-3 the approver is warned of the months before a takeover, and an API client need not name that', async () => {
    const home = await selfPaying();
    await home.push({ ...QUARTER, [NOW]: [100, null] });
    await setFlow(home, null);
    await setFlow(home, 'ENABLED');
    await home.judge([7, 8, 9, NOW]);
    const order = await home.order(7, 8, 9, NOW);
    expect(await warned(order)).to.deep.equal([7, 8, 9].map(monthOf));
    const { concerns } = await office.get(`/payment-orders/${order.orderId}`);
    expect(concerns!.reasons).to.deep.equal([{ reason: 'BEFORE_TAKEOVER', bills: 3, amount: '300.00' }]);
    await ask(office.world, `/payment-orders/${order.orderId}/audit-results`, {
      paymentOrderVersionId: order.versionId,
      eventId: `takeover-${order.orderId}`,
      result: 'APPROVED',
      confirmed: { factCount: concerns!.factCount, reasons: [] },
    });
  });

  it('FLW-3 a later proposal is flagged if it may claim the rent from before the takeover', async () => {
    for (const [proposal, months] of [
      [400, [inMonths(0)]],
      [100, []],
    ] as const) {
      const home = await selfPaying({ paymentBasis: 'PROPOSAL' });
      await setFlow(home, 'ENABLED');
      await home.beginMonth(NOW);
      await home.receive({ [NOW]: [100, proposal] });
      expect(await warned(await home.order(NOW))).to.deep.equal(months);
    }
  });

  it('FLW-3 a month is before the takeover if it is over, or was due in advance', () => {
    const cases = [
      [null, '2026-10', true],
      [null, '2026-11', false],
      ['LAST_QUARTER', '2026-10', true],
      ['LAST_BILL', '2026-11', false],
      ['QUARTER_AHEAD', '2026-12', true],
      ['QUARTER_AHEAD', '2027-01', false],
    ] as const;
    for (const [cycle, month, isBefore] of cases)
      expect(isBeforeTakeover(cycle, month, '2026-11'), `${cycle} ${month}`).to.equal(isBefore);
  });

  it('FLW-1 FLW-2 after a change to the partner, a transfer stays listed at the bank, and after its failure until it is paid', async () => {
    const home = await office.addHome({});
    await home.receive(QUARTER);
    const [july, august] = [await home.order(7), await home.order(8)];
    expect(await warned(july)).to.deep.equal([]);
    expect((await preview(home)).months).to.deep.equal([{ month: monthOf(9), amount: '100.00' }]);
    await setFlow(home, 'DISABLED');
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
});
