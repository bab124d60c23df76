/** A partner's basis and cycle, and their changes (AMT-1 to AMT-3). A bill is [rent, proposal, deduction]. */

import { expect } from 'chai';
import { askPreRentChecks } from '../../src/actions/ledger/jobs/ask-pre-rent-checks.ts';
import { moveCutOffs } from '../../src/actions/ledger/jobs/move-cut-offs.ts';
import { OwnerChange } from '../../src/store/entities/station-history.ts';
import { insertInto } from '../../src/store/statement.ts';
import { readSurpluses } from '../support/api/overpaid.ts';
import { describeStates, withAllDetails } from '../support/checks/today.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import { listTasks } from '../support/engine/tasks.ts';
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

  it('AMT-1 a proposal is not compared, and Today and the statement count it', async () => {
    const home = await makeHousehold(world, PROPOSAL);
    await home.setOurRents({ 1: 100, 2: 100 }, { 2: 30 });
    await home.push({ 1: [100, 0], 2: [100, 170, 30] });
    await home.judge([1, 2]);
    expect((await home.bill(2)).comparison).to.include({ status: 'MATCHED', diffPreRent: '170.00' });
    expect(await home.states()).to.deep.equal(['SETTLED', 170]);
    const today = await get(`/today?month=${monthOf(2)}`);
    expect([describeStates(today), today.deducted]).to.deep.equal([['TO_PAY 1 170.00'], '0.00']);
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
    const billIds = [(await home.bill(3)).id, (await home.bill(4)).id];
    const overpaid = async () => [...(await readSurpluses(world.store, billIds)).values()];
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

  it('DIF-7 VER-13 with PROPOSAL a deduction or a frozen amount that only one side has is a difference', async () => {
    const home = await makeHousehold(world, { ...PROPOSAL, autoVerifyUpTo: '500' });
    await home.setOurRents({ 5: 100, 6: 100, 7: 100, 8: 100 }, { 6: 10, 7: 10 });
    const { partnerOrgId, mapping } = home;
    const frozen = {
      platformStationId: mapping.platformStationId,
      billYearMonth: monthOf(4),
      rent: '100',
      freezeAmount: '5',
    };
    await ask(world, '/platform-bills', { partnerOrgId, bills: [frozen] });
    await home.push({ 4: [100, 0], 5: [100, 10, 90], 6: [100, 90], 7: [100, 90, 10], 8: [100, 100, 0] });
    expect(await home.states()).to.deep.equal(['NOT_VERIFIED', 'NOT_VERIFIED', 'NOT_VERIFIED', 90, 100]);
    await home.judge([5]);
    expect((await home.bill(5)).verifiedDespite).to.include({ diffDeduction: '90.00', diffPreRent: '0.00' });
  });

  it('DIF-7 VER-12 a proposal of an earlier release is compared by its rent until a push changes it', async () => {
    const home = await makeHousehold(world, { ...PROPOSAL, keepsVerdicts: true, autoVerifyUpTo: '500' });
    await home.push({ 7: [100, 70, 30] });
    await home.overwrite(7, { comparesDeductions: 0 });
    const expectCompared = async (comparesDeductions: boolean, status: string, state: string | number) => {
      const { items } = await get(`/differences?partnerOrgId=${home.partnerOrgId}`);
      expect(items[0]).to.include({ comparesDeductions, status });
      expect(await home.bill(7)).to.include({ comparesDeductions });
      expect(await home.states()).to.deep.equal([state]);
      await assertNoFindings(world.store);
    };
    await home.setOurRents({ 7: 100 });
    await expectCompared(false, 'MATCHED', 70);
    await home.changeTerms({ paymentCycle: 'LAST_MONTH' });
    await home.push({ 7: [100, 70, 30] });
    await expectCompared(false, 'MATCHED', 70);
    await home.push({ 7: [100, 60, 30] });
    await expectCompared(true, 'MISMATCHED', 'NOT_VERIFIED');
  });

  it('DIF-7 without the term, a program that sends only our rent gets all proposals verified', async () => {
    const home = await makeHousehold(world, {
      ...PROPOSAL,
      comparesDeductions: false,
      autoVerifyUpTo: '500',
    });
    await home.setOurRents({ 6: 200, 7: 200 });
    await home.push({ 6: [200, 200], 7: [200, 170, 30] });
    expect(await home.states()).to.deep.equal([200, 170]);
    await home.changeTerms({ comparesDeductions: true });
    expect(await home.states()).to.deep.equal([200, 170]);
    await home.push({ 7: [200, 170, 30] });
    expect(await home.states()).to.deep.equal([200, 'NOT_VERIFIED']);
  });

  it('AMT-11 the rounding allowance is at most 10.00, and a change is audited and refreshes the partner', async () => {
    const home = await makeHousehold(world, {});
    const { partnerOrgId } = home;
    const countRefreshes = async () =>
      (await listTasks(world.store, { partnerOrgId, stage: 'account-full' })).length;
    expect(await get(`/partners/${partnerOrgId}`)).to.include({ roundingAllowance: '0.00' });
    for (const roundingAllowance of ['10.01', '-1', '0.001', null])
      expect((await home.changeTerms({ roundingAllowance })).status, String(roundingAllowance)).to.equal(400);
    for (const roundingAllowance of [10, '10.00']) {
      expect((await home.changeTerms({ roundingAllowance })).body).to.include({ roundingAllowance: '10.00' });
      await home.drain();
      expect(await countRefreshes()).to.equal(1);
    }
    const changes = JSON.stringify(await listOperations(world, 'PARTNER_CHANGE', partnerOrgId));
    expect(changes).to.include('"roundingAllowance":"0.00"').and.include('"roundingAllowance":"10.00"');
    const created = await ask(world, '/partners', {
      orgCode: 'ROUNDS',
      name: 'Rounds',
      roundingAllowance: '1',
    });
    expect(created).to.include({ roundingAllowance: '1.00' });
  });

  it('VER-15 the seller’s advance covers no deduction of the buyer, and each change of the sale repeats the check', async () => {
    const home = await makeHousehold(world, {});
    const change = async (edit: object, ...states: (string | number)[]) => {
      const path = `/own-stations/${home.mapping.platformStationId}/history`;
      await ask(world, path, { subject: 'OWNER', reason: 'Deed', ...edit });
      await home.drain();
      expect(await home.states()).to.deep.equal(states);
      await assertNoFindings(world.store);
    };
    await home.receive({ 6: [100, 80], 7: [100, null, 80] });
    await change({ action: 'NEW', fromMonth: monthOf(7), householdName: '买主' }, 100, 'PRE_RENT_FAILED');
    const check = await get(`/partner-bills/${(await home.bill(7)).id}/pre-rent-check`);
    expect(check).to.include({ totalDeduction: '80.00', totalPreRent: '0.00', excess: '80.00' });
    await change({ action: 'CORRECT', period: monthOf(7), fromMonth: monthOf(6) }, 100, 20);
    await change({ action: 'CORRECT', period: monthOf(6), fromMonth: monthOf(7) }, 100, 'PRE_RENT_FAILED');
    await home.receive({ 8: [100, 80] });
    expect(await home.states()).to.deep.equal([100, 20, 100]);
    // The station's totals still pass, but the buyer's do not.
    await home.receive({ 8: [100, 10] });
    expect(await home.states()).to.deep.equal([100, 'PRE_RENT_FAILED', 100]);
    await change({ action: 'TAKE_BACK', period: monthOf(7) }, 100, 20, 100);
  });

  it('VER-15 the inspection and the scheduler find a check that has summed up two owners', async () => {
    const home = await makeHousehold(world, {});
    await home.receive({ 7: [100, 80], 8: [100, null, 80] });
    const sale = {
      platformStationId: home.mapping.platformStationId!,
      fromMonth: monthOf(8),
      formerName: '卖主',
    };
    await world.store.transaction('record a sale', (tx) => tx.change(insertInto(OwnerChange, sale)));
    expect(String(await assertNoFindings(world.store).catch((error) => error))).to.include(
      'PRE_RENT_NOT_CHECKED',
    );
    await askPreRentChecks().runOnce(world.engine);
    await home.drain();
    expect(await home.states()).to.deep.equal([100, 'PRE_RENT_FAILED']);
  });

  it('AMT-2 a new basis begins after the last paid month, and earlier bills keep theirs even if they come later', async () => {
    const home = await makeHousehold(world, {});
    await home.receive({ 6: [100, 40], 7: [100, 40] });
    await home.report(await home.order(6), paid('100.00'));
    const tooEarly = await home.changeTerms({ ...PROPOSAL, paymentBasisFrom: monthOf(6) });
    expect([tooEarly.status, tooEarly.body.code]).to.deep.equal([409, 'BASIS_TOO_EARLY']);

    expect((await home.changeTerms(PROPOSAL)).body).to.include({ ...PROPOSAL, paymentBasisFrom: monthOf(7) });
    await home.drain();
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
    await home.drain();
    expect(await earliest()).to.equal(null);
    await home.changeTerms(PROPOSAL);
    await home.drain();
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
    await home.drain();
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
    await home.drain();
    expect(await home.states()).to.deep.equal([30, 'SETTLED', 'NOT_VERIFIED']);
    expect(await home.bill(8)).to.include({ lostVerification: 'BASIS_CHANGED' });
  });

  it('AMT-3 a RENT bill after the cut-off says when it is due, and the scheduler catches up with the calendar', async () => {
    const home = await makeHousehold(world, { paymentCycle: 'LAST_QUARTER' });
    await home.receive({ 6: [100, null], 9: [100, null], 10: [100, null] });
    expect(await home.states()).to.deep.equal([100, 'NOT_DUE', 'NOT_DUE']);
    expect((await home.bill(9)).proposalCheck).to.include({ dueMonth: monthOf(10) });
    const { inbox, states } = await get(`/today?month=${monthOf(9)}`);
    const received = states.filter(({ state, bills }) => state !== 'NO_BILL' && bills > 0);
    expect(received.map(({ state }) => state)).to.deep.equal(['NOT_DUE']);
    expect(
      withAllDetails(inbox).filter(({ month, page }) => month === monthOf(9) && page.startsWith('/bills')),
    ).to.deep.equal([]);
    await home.beginMonth(10);
    expect(await home.states()).to.deep.equal([100, 100, 'NOT_DUE']);
    await moveCutOffs().runOnce(world.engine);
    await home.drain();
    expect(await home.states()).to.deep.equal([100, 100, 100]);
  });
});
