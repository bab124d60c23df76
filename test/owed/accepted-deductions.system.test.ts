/** The stored side of accepted deductions, through the API. Our rent is 100 a month from July. */
import { expect } from 'chai';
import { AllowedRelease } from '../../src/store/entities/installation.ts';
import { alias, insertInto, sql } from '../../src/store/statement.ts';
import { monthOf } from '../support/worlds/household.ts';
import { HELD, type Office, openOffice, proposing } from './decisions-set-up.ts';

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
  async function besideOlderRelease<Result>(work: () => Promise<Result>): Promise<Result> {
    const { store } = office.world;
    await store.change(insertInto(AllowedRelease, { name: '0.5.0' }));
    return work().finally(() => store.change(sql`DELETE FROM ${alias(AllowedRelease)}`));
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

  it('OWE-16 RUN-56 the rule begins with a bill’s first push or verdict after release 0.5.0 has stopped', async () => {
    const [resent, verified] = await besideOlderRelease(async () => {
      const home = await payJuly();
      await home.push(DEDUCTED);
      return [home, await payJuly(30)] as const;
    });
    await resent.receive({ 8: [100, 100] });
    expect([await resent.owed(), await countAsked()]).to.deep.equal([['BLOCKED 10'], 0]);
    await resent.judge([7], 'UNQUALIFIED');
    expect(await resent.owed()).to.deep.equal(['TO_PAY 100']);
    await verified.push({ 7: [100, 70, 90] });
    expect([await verified.owed(), await countAsked()]).to.deep.equal([[''], 1]);
    await verified.judge([7]);
  });
});
