/** The stored side of accepted deductions, through the API. Our rent is 100 a month from July. */
import { expect } from 'chai';
import { convertAcceptedAmounts } from '../../src/actions/ledger/jobs/convert-accepted-amounts.ts';
import { PartnerBill } from '../../src/store/entities/income.ts';
import { isConversionPending } from '../../src/store/installation/conversions.ts';
import { stopAsking } from '../../src/store/ledger/chosen-sides.ts';
import { alias, assign, sql } from '../../src/store/statement.ts';
import { requestConversion, runConversion } from '../support/engine/conversions.ts';
import { monthOf } from '../support/worlds/household.ts';
import { listPushedBills } from '../support/worlds/payments.ts';
import { HELD, type Home, type Office, openOffice, proposing } from './decisions-set-up.ts';

const MONTHLY = { paymentBasis: 'PROPOSAL', autoVerifyUpTo: '1000' };
const DEDUCTED = { 7: [100, 100, 90] } as const;

describe('owed: a partner cannot lower an owner’s rent unseen', () => {
  let office: Office;
  before(async () => {
    office = await openOffice();
  });
  after(() => office.world.close());
  afterEach(() => office.inspect());

  const countAsked = () => office.countInInbox('PAID_BILLS_CHANGED');
  async function payJuly(deduction = 0, terms: object = {}) {
    const home = await office.addHome({ ...MONTHLY, ...terms });
    await home.receive({ 7: [100, 100 - deduction, deduction] });
    await home.pay();
    return home;
  }

  it('OWE-16 INB-1 90 stay owed, and the inbox asks about July until a clerk decides', async () => {
    const home = await payJuly();
    await home.setOurRents({ 8: 100 });
    await home.push({ ...DEDUCTED, 8: [100, 10] });
    await home.pay();
    await home.push(DEDUCTED);
    expect([await home.received(), await home.owed(), await countAsked()]).to.deep.equal([
      [110],
      ['NOT_PROPOSED 90'],
      1,
    ]);
    await home.judge([7], 'UNQUALIFIED');
    await home.decide('PAY');
    await home.pay();
    expect([await home.received(), await home.owed(), await countAsked()]).to.deep.equal([[200], [''], 0]);
  });

  it('OWE-16 ACC-19 a deduction from a carried month holds the next proposal until it is rejected', async () => {
    const home = await office.addHome(MONTHLY);
    for (const month of [1, 2, 3, 4, 5, 6]) {
      await home.receive({ [month]: [100, 100] });
      await home.confirm(await home.order(month));
    }
    await home.push({ 1: [100, 100, 90] });
    await home.receive(proposing(100));
    expect([(await home.states()).at(-1), await home.owed()]).to.deep.equal([HELD, ['BLOCKED 100']]);
    await home.judge([1], 'UNQUALIFIED');
    expect((await home.states()).at(-1)).to.equal(100);
  });

  it('OWE-16 an accepted 30 outlast a change of our bill, a repeated push and a rejected correction', async () => {
    const home = await payJuly(30);
    await home.setOurRents({ 7: 110 });
    await home.push({ 7: [100, 70, 30] });
    expect([await home.owed(), await countAsked()]).to.deep.equal([['NOT_PROPOSED 10'], 0]);
    await home.judge([7], 'UNQUALIFIED');
    await home.push({ 7: [100, 70, 90] });
    expect([await home.owed(), await countAsked()]).to.deep.equal([['NOT_PROPOSED 10'], 1]);
    await home.push({ 7: [100, 70, 30] });
    expect(await countAsked()).to.equal(0);
  });

  it('OWE-16 a clerk who has accepted a deduction by mistake rejects the bill, and the former one counts again', async () => {
    const home = await payJuly(30);
    await home.push({ 7: [100, 70, 90] });
    await home.judge([7]);
    expect(await home.owed()).to.deep.equal(['PAID_TOO_MUCH -60']);
    await home.judge([7], 'UNQUALIFIED');
    expect(await home.owed()).to.deep.equal(['']);
  });

  it('OWE-16 a rejection does not bring back a higher deduction that a verification has replaced', async () => {
    const home = await payJuly();
    await home.receive(DEDUCTED);
    await home.receive({ 7: [100, 100, 80] });
    await home.judge([7], 'UNQUALIFIED');
    expect(await home.owed()).to.deep.equal(['']);
  });

  it('OWE-16 a rejection ends an accepted deduction that our corrected bill disputes', async () => {
    const home = await payJuly(30);
    await home.setOurRents({ 7: 100 }, { 7: 10 });
    await home.judge([7], 'UNQUALIFIED');
    expect(await home.owed()).to.deep.equal(['NOT_PROPOSED 20']);
  });

  it('OWE-16 a deduction that nobody has verified is asked about when an earlier payment pays its bill', async () => {
    const home = await office.addHome({ paymentBasis: 'PROPOSAL' });
    await home.setOurRents({ 7: 100 });
    await home.push({ 7: [100, 10, 90] });
    await home.payEarlier(7, '10.00');
    expect([await home.owed(), await countAsked()]).to.deep.equal([['NOT_PROPOSED 90'], 1]);
    await home.judge([7]);
    expect([await home.owed(), await countAsked()]).to.deep.equal([[''], 0]);
  });

  it('OWE-16 VER-14 the rule accepts no deduction from a month that another bill has paid', async () => {
    const home = await office.addHome({ ...MONTHLY, comparesDeductions: false });
    await home.receive(proposing(0, 0, 300));
    await home.pay();
    await home.setOurRents({ 10: 100 });
    await home.push({ 7: [100, 0, 90], 8: [100, 0], 10: [100, 5, 5] });
    expect(await home.states()).to.deep.equal(['NOT_VERIFIED', 'SETTLED', 'PAID', 5]);
    expect(await home.owed()).to.deep.equal(['TO_PAY 5, NOT_PROPOSED 90']);
  });

  it('AMT-4 their 130 is accepted and paid, the basis changes, and August’s 100 are paid too', async () => {
    const home = await office.addHome({});
    await home.setOurRents({ 7: 100 });
    await home.push({ 7: [130, null] });
    await home.judge([7], 'VERIFIED', 'PARTNER');
    await home.pay();
    await home.changeTerms({ paymentBasis: 'PROPOSAL', paymentBasisFrom: monthOf(8) });
    await home.receive({ 8: [100, 100] });
    await home.pay();
    expect([await home.received(), await home.owed()]).to.deep.equal([[230], ['']]);
  });

  /** That release stored no accepted amounts, asked about no deduction, and held August's proposal in each history. */
  async function storeAsRelease050({ partnerOrgId }: Home): Promise<void> {
    const { store } = office.world;
    const bill = alias(PartnerBill);
    const own = sql`${bill.partnerOrgId} = ${partnerOrgId}`;
    const held = assign(bill, { proposalCheck: 'HELD', paymentStatus: HELD, currentPayable: '0.00' });
    await store.change(sql`UPDATE ${bill} SET ${bill.acceptedAmounts} = NULL WHERE ${own}`);
    await store.change(
      sql`UPDATE ${bill} SET ${held} WHERE ${own} AND ${bill.billYearMonth} = ${monthOf(8)}`,
    );
    const bills = await listPushedBills(store, partnerOrgId);
    await stopAsking(
      store,
      bills.map(({ partnerBillId }) => partnerBillId),
    );
  }

  async function resendJuly(): Promise<Home> {
    const home = await payJuly();
    await home.push(DEDUCTED);
    return home;
  }

  async function rejectJuly(): Promise<Home> {
    const home = await resendJuly();
    await home.judge([7], 'UNQUALIFIED');
    return home;
  }

  async function payTheirRent(): Promise<Home> {
    const home = await office.addHome({});
    await home.setOurRents({ 7: 100 });
    await home.push({ 7: [130, null] });
    await home.judge([7], 'VERIFIED', 'PARTNER');
    await home.pay();
    await home.changeTerms({ paymentBasis: 'PROPOSAL', paymentBasisFrom: monthOf(8) });
    return home;
  }

  for (const [what, enterJuly, expected] of [
    ['a paid but unverified deduction', resendJuly, { august: HELD, owed: ['BLOCKED 100'], asked: 1 }],
    ['a rejected deduction', rejectJuly, { august: 100, owed: ['TO_PAY 100'], asked: 0 }],
    ['a paid RENT difference', payTheirRent, { august: 100, owed: ['TO_PAY 100'], asked: 0 }],
  ] as const)
    it(`OWE-16 RUN-60 ${what} of release 0.5.0 is converted to the same history entered today`, async () => {
      const { store, engine } = office.world;
      const askedBefore = await countAsked();
      const home = await enterJuly();
      await home.receive({ 8: [100, 100] });
      await home.setOurRents({ 9: 0 });
      await home.push({ 9: [5, 5] });
      const read = async () => ({
        states: await home.states(),
        accounts: await home.accounts(),
        asked: (await countAsked()) - askedBefore,
      });
      const today = await read();
      expect({ august: today.states[1], owed: await home.owed(), asked: today.asked }).to.deep.equal(
        expected,
      );
      expect(today.states[2], 'a bill without a verdict').to.equal('NOT_VERIFIED');

      await storeAsRelease050(home);
      await requestConversion(store, 'convert-accepted-amounts');
      await runConversion(engine, convertAcceptedAmounts());
      await office.drain();
      expect(await isConversionPending(store)).to.equal(false);
      expect(await read()).to.deep.equal(today);
    });
});
