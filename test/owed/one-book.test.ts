/**
 * The main stories in which the owner's account decides what is paid. Our rent is 100 a month from July. The other
 * stories are in `one-book.system.test.ts`, and the rules in `domain/one-book.test.ts`.
 */
import { expect } from 'chai';
import { HELD, type Office, openOffice, proposing, SELLER } from './decisions-set-up.ts';

describe('owed: one book', () => {
  let office: Office;
  before(async () => {
    office = await openOffice();
  });
  after(() => office.world.close());
  afterEach(() => office.inspect());

  it('OWE-14 a rejected July that August’s raise has paid is held when it is corrected', async () => {
    const home = await office.addHome({});
    await home.receive({ 7: [100, null], 8: [100, null] });
    await home.push({ 7: [130, null] });
    await home.judge([7], 'UNQUALIFIED');
    expect(await home.options()).to.not.include('PAY 100.00');
    await home.decide('PAY');
    await home.pay();

    await home.push({ 7: [100, null] });
    await home.judge([7]);
    expect(await home.states()).to.deep.equal([HELD, 'PAID']);
    await home.decide('CUT');
    expect([await home.states(), await home.owed()]).to.deep.equal([['SETTLED', 'PAID'], ['']]);
  });

  it('OWE-4 OWE-6 undoing a settlement shows the wrong recipient again, even if it was approved before the recalculation', async () => {
    const home = await office.addHome({ paymentBasis: 'PROPOSAL' });
    await home.receive(proposing(0, 0));
    await home.sell(8);
    await home.payEarlier(7, '150.00', '买方');
    const before = await home.owed();
    expect(before[SELLER]).to.equal('PAID_TO_OTHER_OWNER! 100');

    const accounts = [await home.accountOf(SELLER)];
    const asked = await office.postAtOnce('Lin', '/owner-decisions', { kind: 'SETTLED', accounts });
    const { id } = asked.body.items[0].decision;
    expect([...(await office.judge('approve', [id])), await office.undo(id)]).to.deep.equal([
      'APPROVED',
      'APPROVED',
    ]);
    expect(await home.owed()).to.deep.equal(before);
    await home.decide('SETTLED');
  });

  it('VER-20 VER-21 our 100 are paid for a bill of 110, the auditor sees it, and the partner’s 120 are asked again', async () => {
    const home = await office.addHome({});
    await home.setOurRents({ 7: 100 });
    await home.push({ 7: [110, null] });
    await home.judge([7], 'VERIFIED', 'PLATFORM');
    const order = await home.order(7);
    expect(await office.concernsOf(order.orderId))
      .to.include('OUR_AMOUNT')
      .and.not.include('VERIFIED_DESPITE_DIFFERENCE');
    await home.confirm(order);
    await home.push({ 7: [110, null] });
    expect([await home.received(), await office.countInInbox('PAID_BILLS_CHANGED')]).to.deep.equal([
      [100],
      0,
    ]);

    await home.push({ 7: [120, null] });
    expect(await home.bill(7)).to.include({ paymentStatus: 'PAID', askedAgain: true });
    expect(await office.countInInbox('PAID_BILLS_CHANGED')).to.equal(1);
    await home.judge([7], 'VERIFIED', 'PARTNER');
    expect([await home.states(), await office.countInInbox('PAID_BILLS_CHANGED')]).to.deep.equal([[20], 0]);
  });
});
