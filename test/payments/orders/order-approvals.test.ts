/** The API shows proposals and their approvals to clerks and auditors. A bill is [rent, proposal]; today is in September. */
import { expect } from 'chai';
import { type Household, makeHousehold, monthOf } from '../../support/worlds/household.ts';
import { openPayments, type Payments, submitAll } from '../../support/worlds/payments.ts';

describe('proposals in an order', () => {
  let world: Payments;
  let home: Household;

  before(async () => {
    world = await openPayments({ combineStages: true });
  });
  after(() => world.close());
  beforeEach(async () => {
    home = await makeHousehold(world, { paymentBasis: 'PROPOSAL' });
  });

  const get = async <Path extends string>(path: Path) => (await world.plane.ask('GET', path)).body;
  /** The order's sum of approved bills, and their excesses. */
  async function approvalsOf(orderId: string) {
    const { proposalApprovals } = await get(`/payment-orders/${orderId}`);
    const { items } = await get(`/payment-orders/${orderId}/bills?proposalApproved=true`);
    return { ...proposalApprovals, excesses: items.map(({ proposalApproval }) => proposalApproval?.excess) };
  }

  it('AMT-5 an order and its revision show an approval, also after it has ended', async () => {
    await home.receive({ 7: [100, 0], 8: [100, 220] });
    await home.approve(8);
    const { orderId } = await home.order(7, 8);
    const shown = { bills: 1, amount: '220.00', excesses: ['20.00'] };
    expect(await approvalsOf(orderId)).to.deep.equal(shown);

    const scope = { partnerOrgId: home.partnerOrgId, months: [7, 8].map(monthOf) };
    await submitAll(world, scope, { session: { mode: 'REVISE', paymentOrderId: orderId } });
    await home.drain();
    expect((await get(`/payment-orders/${orderId}`)).currentPublishVersion).to.equal('2');
    await home.setOurRents({ 6: 10 });
    await home.push({ 6: [10, 0, 50] });
    expect((await home.bill(8)).proposalApproval).to.equal(null);
    expect(await approvalsOf(orderId)).to.deep.equal(shown);
  });

  it('AMT-5 an order shows an approval that is given while it holds the bill', async () => {
    await home.receive({ 7: [100, 0], 8: [100, 200] });
    const { orderId } = await home.order(8);
    await home.setOurRents({ 7: 70 });
    expect(await approvalsOf(orderId)).to.deep.equal({ bills: 0, amount: '0.00', excesses: [] });
    await home.approve(8);
    expect(await approvalsOf(orderId)).to.deep.equal({ bills: 1, amount: '200.00', excesses: ['30.00'] });
  });

  it('AMT-1 a clerk verifies the amount of the proposal, and accepts differences of rent and deduction', async () => {
    const ofMonth = `partnerOrgId=${home.partnerOrgId}&billYearMonth=${monthOf(8)}`;
    await home.setOurRents({ 8: 100 });
    await home.push({ 8: [110, 80, 5] });
    expect((await get(`/verification-totals?${ofMonth}`)).differing).to.deep.equal({
      bills: 1,
      amount: '80.00',
    });
    expect((await get(`/differences?${ofMonth}`)).items[0]!.paymentBasis).to.equal('PROPOSAL');
    await home.judge([8]);
    const { orderId } = await home.order(8);
    const { items } = await get(`/payment-orders/${orderId}/bills`);
    for (const { verifiedDespite } of [await home.bill(8), items[0]!])
      expect(verifiedDespite).to.include({ diffRent: '10.00', diffPreRent: '0.00', diffDeduction: '5.00' });
  });
});
