/** A partner's basis and cycle, and their changes (AMT-1 to AMT-3). A bill is [rent, proposal, deduction]. */
import { expect } from 'chai';
import { moveCutOffs } from '../../src/actions/ledger/jobs/move-cut-offs.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import { payEarlier } from '../support/worlds/earlier-payments.ts';
import { listOperations, makeHousehold, monthOf, paid } from '../support/worlds/household.ts';
import { ask, locksOf, openPayments, openSession, type Payments } from '../support/worlds/payments.ts';

const PROPOSAL = { paymentBasis: 'PROPOSAL' };

describe('the terms of payment', () => {
  let world: Payments;
  before(async () => {
    world = await openPayments({ combineStages: true });
  });
  after(async () => {
    await assertNoFindings(world.store).finally(() => world.close());
  });
  const get = async <Path extends string>(path: Path) => (await world.plane.ask('GET', path)).body;

  it('AMT-1 with PROPOSAL only the rent is compared, and Today and the statement count the proposal', async () => {
    const home = await makeHousehold(world, PROPOSAL);
    await home.receive({ 1: [100, 0], 2: [100, 170, 30] });
    expect((await home.bill(2)).comparison).to.include({ status: 'MATCHED', diffPreRent: '170.00' });
    expect(await home.states()).to.deep.equal(['SETTLED', 170]);
    const { parts } = await get(`/today?month=${monthOf(2)}`);
    expect(parts.map(({ code, amount }) => [code, amount])).to.deep.equal([['PAYABLE', '170.00']]);
    const { items } = await get(`/statement-lines?partnerOrgId=${home.partnerOrgId}`);
    const figures = Object.fromEntries(items.map(({ figure, amount }) => [figure, amount]));
    expect(figures).to.include({ rent: '170.00', deductions: '0.00', closing: '170.00' });
  });

  it('AMT-1 a payment above the proposal is an overpayment, but not one for a bill without a proposal', async () => {
    const home = await makeHousehold(world, PROPOSAL);
    await home.receive({ 3: [100, 80], 4: [100, null] });
    const months = [3, 4].map((month) => ({
      ...home.mapping,
      platformStationId: home.mapping.platformStationId!,
      billYearMonth: monthOf(month),
    }));
    await payEarlier(world, home.partnerOrgId, months, '90.00');
    const overpaid = async () =>
      (await get(`/overpayments?partnerOrgId=${home.partnerOrgId}`)).items.map((one) => one.overpaid);
    expect([await home.states(), await overpaid()]).to.deep.equal([['PAID', 'PAID'], ['10.00']]);
    await home.receive({ 3: [100, 90] });
    expect(await overpaid()).to.deep.equal([]);
  });

  it('AMT-1 the limit of the automatic verification applies to the proposal', async () => {
    const home = await makeHousehold(world, { ...PROPOSAL, autoVerifyUpTo: '150' });
    await home.setOurRents({ 6: 200, 7: 100 });
    await home.push({ 6: [200, 100], 7: [100, 200] });
    expect(await home.states()).to.deep.equal([100, 'NOT_VERIFIED']);
  });

  it('AMT-2 a new basis begins after the last paid month, and earlier bills keep theirs even if they come later', async () => {
    const home = await makeHousehold(world, {});
    await home.receive({ 6: [100, 40], 7: [100, 40] });
    await home.report(await home.order(6), paid('100.00'));
    const tooEarly = await home.changeTerms({ ...PROPOSAL, paymentBasisFrom: monthOf(6) });
    expect([tooEarly.status, tooEarly.body.code]).to.deep.equal([409, 'BASIS_TOO_EARLY']);

    expect((await home.changeTerms(PROPOSAL)).body).to.include({ ...PROPOSAL, paymentBasisFrom: monthOf(7) });
    await home.settle();
    await home.receive({ 5: [100, 40], 8: [100, 40] });
    expect(await home.states()).to.deep.equal([100, 'PAID', 40, 40]);
    expect([(await home.bill(6)).comparison!.status, (await home.bill(7)).comparison!.status]).to.deep.equal([
      'MISMATCHED',
      'MATCHED',
    ]);
    const [change] = await listOperations(world, 'PARTNER_CHANGE', home.partnerOrgId);
    expect(change).to.deep.nested.include({
      'before.paymentBasis': 'RENT',
      'after.paymentBasis': 'PROPOSAL',
      reason: 'Contract',
    });
    // Sending the same basis again is no change.
    await home.order(8);
    expect((await home.changeTerms(PROPOSAL)).body).to.include({ paymentBasisFrom: monthOf(7) });
  });

  it('AMT-2 an order under the wrong basis is voided, and the basis can then be corrected for its month', async () => {
    const home = await makeHousehold(world, {});
    await home.receive({ 7: [100, 0] });
    const { orderId } = await home.order(7);
    const earliest = async () => (await get(`/partners/${home.partnerOrgId}/basis-change`)).earliestMonth;
    expect(await earliest()).to.equal(monthOf(8));
    await ask(world, `/payment-orders/${orderId}/void`, { reason: 'Wrong basis' });
    await home.settle();
    expect(await earliest()).to.equal(null);
    await home.changeTerms(PROPOSAL);
    await home.settle();
    expect(await home.states()).to.deep.equal(['SETTLED']);
  });

  it('AMT-2 a bill that still has its old basis is not reserved', async () => {
    const home = await makeHousehold(world, {});
    await home.receive({ 7: [100, 40] });
    const { id } = await openSession(world, { partnerOrgId: home.partnerOrgId, months: [monthOf(7)] });
    await ask(world, `/payment-sessions/${id}/bills`, {});
    await home.changeTerms(PROPOSAL);
    const { paymentOrderId } = await ask(world, `/payment-sessions/${id}/submit`, {});
    await world.turn('payment-submit', home.partnerOrgId);
    expect(await locksOf(world.store, paymentOrderId)).to.deep.equal([]);
    await home.settle();
    expect(await home.states()).to.deep.equal([40]);
  });

  it('AMT-2 the change to RENT first shows the withheld rent, and ends a verification that saw only the rent', async () => {
    const home = await makeHousehold(world, PROPOSAL);
    await home.receive({ 6: [100, 30], 7: [100, 0, 10], 8: [100, 100] });
    const preview = await get(`/partners/${home.partnerOrgId}/basis-change?fromMonth=${monthOf(8)}`);
    expect(preview.withheld).to.deep.equal({ stations: 1, amount: '160.00' });
    expect(preview.largest[0]).to.include({
      partnerStationNo: home.mapping.partnerStationNo,
      amount: '160.00',
    });
    const change = { paymentBasis: 'RENT', paymentBasisFrom: monthOf(8) };
    expect((await home.changeTerms({ ...change, withheldRent: '100' })).body.code).to.equal('WITHHELD_RENT');
    expect((await home.changeTerms({ ...change, withheldRent: '160' })).status).to.equal(200);
    await home.settle();
    expect(await home.states()).to.deep.equal([30, 'SETTLED', 'NOT_VERIFIED']);
    expect(await home.bill(8)).to.include({ lostVerification: 'BASIS_CHANGED' });
  });

  it('AMT-3 a RENT bill after the cut-off says when it is due, and the scheduler catches up with the calendar', async () => {
    const home = await makeHousehold(world, { paymentCycle: 'LAST_QUARTER' });
    await home.receive({ 6: [100, null], 9: [100, null], 10: [100, null] });
    expect(await home.states()).to.deep.equal([100, 'NOT_DUE', 'NOT_DUE']);
    expect((await home.bill(9)).proposalCheck).to.include({ dueMonth: monthOf(10) });
    const { attention, parts } = await get(`/today?month=${monthOf(9)}`);
    expect(parts.map(({ code }) => code)).to.deep.equal(['NOT_DUE']);
    expect(attention.filter(({ link }) => link.list === 'partner-bills')).to.deep.equal([]);
    await home.beginMonth(10);
    expect(await home.states()).to.deep.equal([100, 100, 'NOT_DUE']);
    await moveCutOffs().runOnce(world.engine);
    await home.settle();
    expect(await home.states()).to.deep.equal([100, 100, 100]);
  });
});
