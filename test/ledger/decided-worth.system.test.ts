/** Bills that clerks have raised or cut, from the selection to the statement (AMT-1). A bill is [rent, proposal, deduction]. */

import { expect } from 'chai';
import { type Office, openOffice } from '../payments/audit/audit-set-up.ts';
import { listOverpaidAmounts } from '../support/api/overpaid.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import { type Household, makeHousehold, monthOf, paid } from '../support/worlds/household.ts';

const PROPOSAL = { paymentBasis: 'PROPOSAL' };

describe('a raised or cut bill', () => {
  let office: Office;
  before(async () => {
    office = await openOffice();
  });
  afterEach(() => assertNoFindings(office.world.store));
  after(() => office.world.close());

  /** @returns the texts of the order's concerns */
  async function pay(home: Household, month: number, amount: string): Promise<string[]> {
    await assertNoFindings(office.world.store);
    const order = await office.submit(home, [month]);
    expect((await order.bills()).map((bill) => bill.amount)).to.deep.equal([amount]);
    await order.audit();
    await order.makeList();
    expect(await order.listed()).to.deep.equal([month]);
    expect((await home.report(order, paid(amount))).status).to.equal(200);
    return order.texts();
  }

  async function statementOf({ partnerOrgId }: Household) {
    const { items } = await office.get(`/statement-lines?partnerOrgId=${partnerOrgId}`);
    return Object.fromEntries(items.map(({ figure, amount }) => [figure, amount]));
  }

  const overpaidOf = ({ partnerOrgId }: Household) =>
    listOverpaidAmounts((path) => office.get(path), partnerOrgId);

  it('AMT-1 AUD-1 a paid RENT bill is raised: the outstanding amount is paid, and is overpaid only without the raise', async () => {
    const home = await makeHousehold(office.world, {});
    await home.receive({ 1: [100, 10, 10] });
    await pay(home, 1, '90.00');
    await home.overwrite(1, { raisedTo: '290.00' });
    expect(await home.bill(1)).to.include({ rent: '100.00', raisedTo: '290.00', currentPayable: '200.00' });
    const { states } = await office.get(`/today?month=${monthOf(1)}`);
    expect(states.find(({ state }) => state === 'TO_PAY')).to.include({ amount: '200.00' });
    expect(await statementOf(home)).to.include({
      deductions: '10.00',
      corrections: '200.00',
      closing: '200.00',
    });
    expect(await pay(home, 1, '200.00')).to.include('The partner asks for 90.00; clerks have set 290.00');
    expect([await home.states(), await overpaidOf(home)]).to.deep.equal([['PAID'], []]);
    expect(await statementOf(home)).to.include({ closing: '0.00' });

    await home.overwrite(1, { raisedTo: null });
    expect(await overpaidOf(home)).to.deep.equal(['200.00']);
    await home.overwrite(1, { raisedTo: '290.00' });
  });

  for (const proposal of [0, null])
    it(`AMT-1 a proposal of ${proposal} is raised, keeps the raise when it is pushed again, and is paid`, async () => {
      const home = await makeHousehold(office.world, PROPOSAL);
      await home.receive({ 2: [100, 0], 3: [100, proposal] });
      await home.overwrite(3, { raisedTo: '200.01' });
      expect(await home.states()).to.deep.equal(['SETTLED', 'PRE_RENT_FAILED']);
      await home.overwrite(3, { raisedTo: '200.00' });
      await home.receive({ 3: [100, proposal] });
      expect(await pay(home, 3, '200.00')).to.deep.equal([
        'The partner asks for 0.00; clerks have set 200.00',
      ]);
      expect([await home.states(), await overpaidOf(home)]).to.deep.equal([['SETTLED', 'PAID'], []]);
      expect(await statementOf(home)).to.include({ rent: '200.01', corrections: '-0.01', closing: '0.00' });
    });

  it('AMT-1 VER-13 a held proposal is cut and paid; the automatic verification looks at the partner’s figure', async () => {
    const home = await makeHousehold(office.world, { ...PROPOSAL, autoVerifyUpTo: '150' });
    await home.push({ 4: [100, 300] });
    await home.overwrite(4, { cutTo: '100.00' });
    await home.setOurRents({ 4: 100 });
    expect(await home.states()).to.deep.equal(['NOT_VERIFIED']);
    await home.judge([4]);
    expect(await pay(home, 4, '100.00')).to.deep.equal([
      'The partner asks for 300.00; clerks have set 100.00',
    ]);
    expect(await home.bill(4)).to.include({ preRent: '300.00', cutTo: '100.00', paymentStatus: 'PAID' });
    expect(await statementOf(home)).to.include({ rent: '100.00', closing: '0.00' });
  });

  it('AMT-1 AUD-3 a bill that is cut after the audit stays off the payment list', async () => {
    const home = await makeHousehold(office.world, {});
    await home.receive({ 5: [100, null], 6: [100, null] });
    const order = await office.submit(home, [5, 6]);
    await order.audit();
    await home.overwrite(5, { cutTo: '60.00' });
    await order.makeList();
    expect([await order.listed(), (await home.states())[0]]).to.deep.equal([[6], 60]);
  });
});
