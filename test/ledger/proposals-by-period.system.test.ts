/**
 * Proposals and offsets after a change of owner or project company (AMT-10). A bill is [rent, proposal], and a state is
 * its payable amount or its status. Today is in September. The rules themselves have their cases in
 * `domain/books-by-period.test.ts`.
 */

import { expect } from 'chai';
import { confirmingBalance } from '../support/api/confirming.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import { type Household, makeHousehold, monthOf, paid } from '../support/worlds/household.ts';
import { ask, openPayments, type Payments } from '../support/worlds/payments.ts';

const HELD = 'PRE_RENT_FAILED';

describe('proposals by period', () => {
  let world: Payments;
  let home: Household;

  before(async () => {
    world = await openPayments({ combineStages: true });
  });
  after(() => world.close());
  beforeEach(async () => {
    home = await makeHousehold(world, { paymentBasis: 'PROPOSAL' });
  });
  afterEach(() => assertNoFindings(world.store, ['OVERPAID']));

  async function change(what: 'OWNER' | 'COMPANY', month: number) {
    const name = `新${home.partnerOrgId}`;
    const value =
      what === 'OWNER'
        ? { householdName: name }
        : {
            projectCompanyId: (await ask(world, '/project-companies', { projectCompanyName: name }))
              .projectCompanyId,
          };
    await ask(world, `/own-stations/${home.mapping.platformStationId}/history`, {
      subject: what,
      action: 'NEW',
      fromMonth: monthOf(month),
      ...value,
      reason: 'Contract',
    });
    await home.drain();
  }
  const withheld = async () =>
    (await world.plane.ask('GET', `/household-accounts?partnerOrgId=${home.partnerOrgId}`)).body.items.map(
      (one) => one.withheld,
    );
  const setOpening = (openingBalance: string) =>
    confirmingBalance(
      {
        partnerOrgId: home.partnerOrgId,
        partnerStationNo: home.mapping.partnerStationNo,
        openingBalance,
        reason: 'Old rent',
      },
      (sent) => ask(world, '/station-mappings', sent),
    );

  for (const what of ['OWNER', 'COMPANY'] as const)
    it(`AMT-10 a quarter's proposal across a change of ${what.toLowerCase()} is held until the months are proposed apart`, async () => {
      await home.receive({ 7: [100, 0], 8: [100, 0], 9: [100, 300] });
      await change(what, 8);
      expect(await home.states()).to.deep.equal(['SETTLED', 'SETTLED', HELD]);
      const check = { crossesPeriods: true, excess: '100.00', ourRent: '200.00', fromMonth: monthOf(8) };
      expect((await home.bill(9)).proposalCheck).to.include(check);
      expect((await home.approve(9)).leftOut[0]).to.include({ code: 'PROPOSAL_CROSSES_PERIODS' });
      expect(await withheld()).to.deep.equal(['200.00', '100.00']);
      await home.receive({ 7: [100, 100], 9: [100, 200] });
      expect(await home.states()).to.deep.equal([100, 'SETTLED', 200]);
    });

  for (const what of ['OWNER', 'COMPANY'] as const)
    it(`AMT-10 a paid quarter that is proposed apart after a late change of ${what.toLowerCase()} is not paid again`, async () => {
      await home.receive({ 7: [100, 0], 8: [100, 0], 9: [100, 300] });
      await home.report(await home.order(9), paid('300.00'));
      await change(what, 9);
      await home.receive({ 8: [100, 200], 9: [100, 100] });
      expect(await home.states()).to.deep.equal(['SETTLED', HELD, 'PAID']);
    });

  for (const [proposal, saleMonth, isSplit] of [
    [300, 8, true],
    [300, 9, false],
  ] as const)
    it(`AMT-10 the accounts say whether they split ${proposal} paid for August after a sale from month ${saleMonth}`, async () => {
      await home.receive({ 6: [100, 0], 7: [100, 0], 8: [100, proposal] });
      await home.report(await home.order(8), paid(`${proposal}.00`));
      await change('OWNER', saleMonth);
      const { body } = await world.plane.ask('GET', `/household-accounts?partnerOrgId=${home.partnerOrgId}`);
      expect(body.items.map((one) => one.isPaidSplit)).to.deep.equal([isSplit, isSplit]);
    });

  it('AMT-10 a part payment to the seller pays the months of the seller first', async () => {
    await home.receive({ 7: [100, 0], 8: [100, 0], 9: [100, 300] });
    await home.report(await home.order(9), paid('150.00'));
    await change('OWNER', 9);
    expect(await withheld()).to.deep.equal(['100.00', '50.00']);
    await home.receive({ 8: [100, 50], 9: [100, 250] });
    expect(await home.states()).to.deep.equal(['SETTLED', 50, 100]);
  });

  it('AMT-5 AMT-10 an approval ends when its kept excess turns out to be the rent of the seller', async () => {
    await home.setOurRents({ 9: 100 });
    await home.push({ 9: [100, 300] });
    await home.judge([9]);
    await change('OWNER', 9);
    await home.approve(9, { keepsExcess: true });
    expect(await home.states()).to.deep.equal([300]);
    await home.setOurRents({ 7: 100, 8: 100 });
    expect((await home.bill(9)).proposalCheck).to.include({ result: 'HELD', crossesPeriods: true });
  });

  it('AMT-5 AMT-10 the kept excess of the buyer does not pass to the seller when its approval ends', async () => {
    await home.receive({ 7: [100, 100], 8: [100, 600] });
    await change('OWNER', 8);
    await home.approve(8, { keepsExcess: true });
    await home.report(await home.order(8), paid('600.00'));
    await home.receive({ 7: [100, 600], 8: [100, 601] });
    expect(await home.states()).to.deep.equal([HELD, HELD]);
    expect(await withheld()).to.deep.equal(['0.00', '100.00']);
  });

  it('AMT-10 months that were paid in advance, or are in an order, are not paid again', async () => {
    home = await makeHousehold(world, { paymentBasis: 'PROPOSAL', paymentCycle: 'QUARTER_AHEAD' });
    await home.receive({ 7: [100, 300], 8: [100, 0], 9: [100, 0] });
    const order = await home.order(7);
    await change('OWNER', 9);
    await home.receive({ 9: [100, 100] });
    expect((await home.states())[2]).to.equal(HELD);
    await home.report(order, paid('300.00'));
    expect(await home.states()).to.deep.equal(['PAID', 'SETTLED', HELD]);
    await home.receive({ 7: [100, 200] });
    expect(await home.states()).to.deep.equal(['PAID', 'SETTLED', HELD]);
  });

  it('AMT-10 the opening balance belongs to the seller, and an excess to the owner who got it', async () => {
    await home.receive({ 7: [100, 150], 8: [100, 130] });
    await setOpening('50.00');
    await change('OWNER', 8);
    expect(await home.states()).to.deep.equal([150, HELD]);
    await home.approve(8);
    await home.report(await home.order(8), paid('130.00'));
    await home.receive({ 9: [100, 100] });
    expect(await home.states()).to.deep.equal([150, 'PAID', HELD]);
    await home.approve(9, { keepsExcess: true });
    expect(await withheld()).to.deep.equal(['100.00', '150.00']);
  });

  it('AMT-10 OVP-3 an overpayment of the seller neither holds a bill of the buyer nor is offset against it', async () => {
    await home.receive({ 7: [100, 100], 8: [100, 100], 9: [100, 100] });
    await home.report(await home.order(7), paid('100.00'));
    await change('OWNER', 9);
    await home.receive({ 7: [70, 70] });
    expect(await home.states()).to.deep.equal(['PAID', HELD, 100]);
    const { id: partnerBillId } = await home.bill(7);
    const offset = (month: number) =>
      world.plane.ask('POST', '/overpayment-settlements', {
        partnerBillId,
        kind: 'OFFSET',
        amount: '30.00',
        offsetMonth: monthOf(month),
        reason: 'Corrected',
      });
    expect((await offset(9)).body).to.include({ code: 'OTHER_OWNER' });
    expect((await offset(8)).status).to.equal(201);
  });
});
