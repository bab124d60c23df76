/** The owner's account decides what is paid, through the API. Our rent is 100 a month from July. */

import { expect } from 'chai';
import { NO_PARTNER } from '../../src/domain/ids.ts';
import { bridgeOf } from '../../src/domain/owed/bridge.ts';
import { decideOrder } from '../support/api/approval.ts';
import { confirmingBills, confirmingWarnings } from '../support/api/confirming.ts';
import { listOverpaidAmounts } from '../support/api/overpaid.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import { monthOf } from '../support/worlds/household.ts';
import { ask } from '../support/worlds/payments.ts';
import { BUYER, type Home, type Office, openOffice, proposing, SELLER } from './decisions-set-up.ts';

const MONTHLY = { paymentBasis: 'PROPOSAL' };
const MISSING = { partReason: 'NO_BILL' };
const byRent = (...months: number[]) =>
  Object.fromEntries(months.map((month) => [month, [100, null] as const]));

describe('owed: one book, in all its stories', () => {
  let office: Office;
  before(async () => {
    office = await openOffice();
  });
  after(() => office.world.close());
  afterEach(() => office.inspect());

  /** @returns the code of the refusal, or the status */
  async function chooseSide(home: Home, month: number, side: string) {
    const { id: partnerBillId, acceptNo } = await home.bill(month);
    const { status, body } = await confirmingBills(
      {
        partnerBillId,
        acceptNo,
        partnerQueryStatus: 'VERIFIED',
        side,
      },
      (sent) => office.post('Lin', '/verifications', sent),
    );
    return body.code ?? status;
  }
  async function settleBill(home: Home, month: number, request: object) {
    const { body } = await office.post('Lin', '/overpayment-settlements', {
      partnerBillId: (await home.bill(month)).id,
      ...request,
    });
    expect(
      (
        await confirmingWarnings({}, (sent) =>
          office.post('Wang', `/overpayment-settlements/${body.id}/approve`, sent),
        )
      ).status,
    ).to.equal(200);
    return body;
  }
  async function statementOf({ partnerOrgId }: Home) {
    const { items } = await office.get(`/statement-lines?partnerOrgId=${partnerOrgId}`);
    const line = (name: string) => items.find(({ figure }) => figure === name)!.amount;
    const sums = await office.get(`/owner-balance-sums?partnerOrgId=${partnerOrgId}`);
    return {
      ...Object.fromEntries(items.map(({ figure, amount }) => [figure, Number(amount)])),
      earned: Number(line('rent')) + Number(line('corrections')),
      bridge: bridgeOf(
        { closing: line('closing'), frozen: line('frozen'), overpaid: line('overpaid') },
        sums,
      ),
    };
  }

  it('AMT-6 a raise gets onto the list, although its partly paid month keeps the former company', async () => {
    const home = await office.addHome(MONTHLY);
    await home.receive(proposing(0, 0, 100, 100));
    await home.pay();
    await home.sell(10);
    await home.decide('PAY');
    const { projectCompanyId } = await ask(office.world, '/project-companies', {
      projectCompanyName: '新公司',
    });
    const change = {
      subject: 'COMPANY',
      action: 'NEW',
      fromMonth: monthOf(9),
      projectCompanyId,
      reason: 'Contract',
    };
    await ask(office.world, `/own-stations/${home.platformStationId}/history`, change);
    const order = await home.order(9);
    const [path, version] = [
      `/payment-orders/${order.orderId}` as const,
      { paymentOrderVersionId: order.versionId },
    ];
    await decideOrder(office.world, path, { ...version, eventId: 'audit', result: 'APPROVED' });
    await ask(office.world, `${path}/payment-list`, { ...version, language: 'en' });
    expect((await office.get(`${path}/bills`)).items[0]!.reference).to.not.equal(null);
    await home.confirm(order);
    expect((await home.owed())[SELLER]).to.equal('');
  });

  it('VER-20 our amount is refused without our bill, with proposals, and in an order', async () => {
    const [home, proposals] = [await office.addHome({}), await office.addHome(MONTHLY)];
    await proposals.receive(proposing(100));
    await home.receive(byRent(7, 8));
    await home.push({ 9: [110, null] });
    await home.order(7);
    const refusals = [
      await chooseSide(home, 9, 'PLATFORM'),
      await chooseSide(proposals, 7, 'PLATFORM'),
      await chooseSide(home, 7, 'PLATFORM'),
    ];
    expect(refusals).to.deep.equal(['NO_BILL_OF_OURS', 'OUR_RENT_COUNTS_ANYWAY', 'PAYMENT_LOCKED']);
    expect(await chooseSide(home, 8, 'PLATFORM')).to.equal(200);
  });

  it('VER-20 our amount takes the partner’s deduction until our bill states one, and ends with the basis', async () => {
    const home = await office.addHome({});
    await home.setOurRents({ 7: 100 });
    await home.push({ 7: [110, 30, 30] });
    await home.judge([7], 'VERIFIED', 'PLATFORM');
    expect(await home.states()).to.deep.equal([70]);
    expect(await statementOf(home)).to.include({ rent: 100, deductions: 30, closing: 70 });
    await home.setOurRents({ 7: 100 }, { 7: 0 });
    expect(await home.states()).to.deep.equal(['NOT_VERIFIED']);
    await home.judge([7]);
    expect(await home.states()).to.deep.equal([100]);

    await home.changeTerms(MONTHLY);
    await home.drain();
    expect(await home.bill(7)).to.include({ paymentBasis: 'PROPOSAL', ourAmounts: null });
  });

  it('AMT-2 VER-20 a change to RENT ends the verdict on a differing rent, which our rent had made harmless', async () => {
    const home = await office.addHome(MONTHLY);
    await home.setOurRents({ 7: 100 });
    await home.push({ 7: [130, 0] });
    await home.judge([7]);
    await home.changeTerms({ paymentBasis: 'RENT', paymentBasisFrom: monthOf(7) });
    await home.drain();
    expect(await home.bill(7)).to.include({ paymentBasis: 'RENT', lostVerification: 'BASIS_CHANGED' });
  });

  it('VER-21 OVP-1 paid months of a lowered plan are answered in bulk, and their 60 can be offset', async () => {
    const home = await office.addHome({});
    await home.receive(byRent(7, 8, 9));
    await home.pay();
    await home.setOurRents({ 7: 80, 8: 80, 9: 80 });
    expect([await home.states(), await office.countInInbox('PAID_BILLS_CHANGED')]).to.deep.equal([
      Array(3).fill('PAID'),
      3,
    ]);

    const preview = await ask(office.world, '/bulk-verifications', { askedAgain: 'true', side: 'PLATFORM' });
    await confirmingBills({}, (sent) => office.post('Lin', `/bulk-verifications/${preview.id}/start`, sent));
    await office.world.turn('bulk-action', NO_PARTNER);
    await office.drain();
    expect([await home.owed(), await office.countInInbox('PAID_BILLS_CHANGED')]).to.deep.equal([
      ['BILL_OVERPAID! -60'],
      0,
    ]);
    expect(await office.countInInbox('BILLS_OVERPAID')).to.equal(3);
    expect(await listOverpaidAmounts((path) => office.get(path), home.partnerOrgId)).to.deep.equal(
      Array(3).fill('20.00'),
    );

    await home.receive(byRent(10));
    for (const month of [7, 8, 9])
      await settleBill(home, month, { kind: 'OFFSET', amount: '20', offsetMonth: monthOf(10) });
    expect(await home.owed()).to.deep.equal(['TO_PAY 40']);
    expect((await home.accounts())[0]!.lastPayment!.amount).to.equal('80.00');
  });

  it('OWE-1 VER-21 a paid month that loses our bill is worth nothing by our amount, and keeps its earlier payment', async () => {
    const home = await office.addHome({});
    await home.receive(byRent(7));
    await home.pay();
    await home.setOurRents({ 8: 100 });
    await home.payEarlier(8, '40.00');
    const deletions = [7, 8].map((month) => ({
      platformStationId: home.platformStationId,
      billYearMonth: monthOf(month),
    }));
    await office.post('Lin', '/platform-bills', { partnerOrgId: home.partnerOrgId, deletions });
    expect([await home.owed(), (await home.bill(7)).askedAgain]).to.deep.equal([
      ['PAID_TOO_MUCH! -40'],
      true,
    ]);
    await home.judge([7], 'VERIFIED', 'PLATFORM');
    expect(await home.owed()).to.deep.equal(['BILL_OVERPAID! -100, PAID_TOO_MUCH! -40']);
    await settleBill(home, 7, { kind: 'REFUNDED', amount: '100' });
  });

  it('OWE-15 an entered bill is ours until the partner’s replaces it, and is paid once', async () => {
    const home = await office.addHome({});
    await home.setOurRents({ 7: 100 });
    const id = await home.decide('PAY', SELLER, MISSING);
    expect(await home.bill(7)).to.include({ rent: '100.00', enteredByUs: true, state: 'TO_CHECK' });
    await home.judge([7]);
    const order = await home.order(7);
    expect(await office.concernsOf(order.orderId)).to.include('OUR_AMOUNT');
    expect(await office.undo(id)).to.equal('ORDER_RELIES');
    await home.confirm(order);
    await home.push(byRent(7));
    expect(await home.bill(7)).to.include({ enteredByUs: false, paymentStatus: 'PAID' });
    expect([await home.received(), await home.owed()]).to.deep.equal([[100], ['']]);
  });

  it('OWE-15 an entered bill follows our bill whatever side a verdict names, and the partner’s lower bill asks again', async () => {
    const home = await office.addHome({});
    await home.setOurRents({ 7: 100, 8: 100 });
    await home.decide('PAY', SELLER, MISSING);
    await home.setOurRents({ 7: 80, 8: 80 });
    await home.judge([7]);
    await home.judge([8], 'VERIFIED', 'PARTNER');
    expect(await home.states()).to.deep.equal([80, 80]);
    await home.pay();
    await home.setOurRents({ 8: 50 });
    expect(await home.owed()).to.deep.equal(['BILL_OVERPAID! -30']);
    expect((await home.accounts())[0]!.parts[0]).to.include({ canBeSettled: false });
    await home.judge([8]);
    await settleBill(home, 8, { kind: 'REFUNDED', amount: '30' });

    await home.push({ 7: [70, null] });
    expect([await home.owed(), (await home.bill(7)).askedAgain]).to.deep.equal([[''], true]);
    await home.judge([7]);
  });

  it('OWE-15 an undo withdraws the entered bills that the partner has not replaced', async () => {
    const home = await office.addHome({});
    await home.setOurRents({ 7: 100, 8: 100 });
    const id = await home.decide('PAY', SELLER, MISSING);
    await home.push(byRent(8));
    expect(await office.undo(id)).to.equal('APPROVED');
    expect(await home.owed()).to.deep.equal(['NO_BILL 100, TO_CHECK 100']);
  });

  it('OWE-15 if September’s 300 are the only bill, the seller is paid 100 and the buyer 200', async () => {
    const home = await office.addHome(MONTHLY);
    await home.setOurRents({ 7: 100, 8: 100 });
    await home.receive({ 9: [100, 300] });
    await home.sell(8);
    await home.decide('CUT', BUYER);
    await home.decide('PAY', SELLER, MISSING);
    await home.judge([7]);
    await home.pay();
    expect([await home.received(), await home.owed()]).to.deep.equal([
      [100, 200],
      ['', ''],
    ]);
  });

  it('OWE-13 an earlier payment stays the seller’s when the sale is recorded, and a later one follows its name', async () => {
    const home = await office.addHome(MONTHLY);
    await home.changeMapping({ householdName: '卖方' });
    await home.receive(proposing(0, 0, 300, 100));
    await home.payEarlier(9, '300.00');
    await home.sell(8);
    expect(await home.owed()).to.deep.equal([
      'GOT_FOR_OTHER_OWNER -200',
      'PAID_TO_OTHER_OWNER! 200, TO_PAY 100',
    ]);
    await home.payEarlier(10, '100.00', '卖方');
    expect([await home.received(), (await home.owed())[BUYER]]).to.deep.equal([
      [400, 0],
      'PAID_TO_OTHER_OWNER! 300',
    ]);
  });

  it('OVP-1 a payment of 100 for a proposal of 50 is no overpayment, and its refund warns', async () => {
    const home = await office.addHome(MONTHLY);
    await home.receive(proposing(50));
    await home.payEarlier(7, '100.00');
    await office.drain();
    expect([await home.owed(), await office.countInInbox('BILLS_OVERPAID')]).to.deep.equal([[''], 0]);
    await assertNoFindings(office.world.store);
    expect((await settleBill(home, 7, { kind: 'REFUNDED', amount: '50' })).warnings).to.deep.equal([
      'OWNER_SHORT',
    ]);
    expect(await home.owed()).to.deep.equal(['NOT_PROPOSED 50']);
  });

  it('STM-9 STM-10 the seller’s refund of the buyer’s 150 is in the statement, with its correction', async () => {
    const home = await office.addHome({});
    await home.receive({ 7: [200, null], 8: [150, null] });
    await home.pay();
    await home.sell(8);
    await home.decide('PAY_RIGHT_OWNER', BUYER);
    await home.pay();
    expect((await statementOf(home)).bridge).to.include({
      closing: '0.00',
      debts: '150.00',
      balances: '-150.00',
    });
    const id = await home.decide('REFUNDED');
    expect(await statementOf(home)).to.include({ earned: 350, paid: 500, refunded: 150, closing: 0 });
    expect(await home.states()).to.deep.equal(['PAID', 'PAID']);
    await office.undo(id);
    expect(await statementOf(home)).to.include({ earned: 500, refunded: 0, closing: 0 });
  });

  it('STM-9 OWE-6 when 40 of July have come back and the partner then lowers that bill by 40, nothing is overpaid', async () => {
    const home = await office.addHome({});
    await home.receive(byRent(7, 8));
    await home.pay();
    await home.decide('REFUNDED', SELLER, { partReason: 'NOT_PROPOSED', amount: '40', month: monthOf(7) });
    expect([await home.states(), await home.owed()]).to.deep.equal([['PAID', 'PAID'], ['NOT_PROPOSED! 40']]);
    await home.receive({ 7: [60, null] });
    expect(await statementOf(home)).to.include({ earned: 160, refunded: 40, overpaid: 0, closing: 0 });
    expect(await home.owed()).to.deep.equal(['']);
  });

  it('STM-9 one refund of two payments of a month is booked under that bill', async () => {
    const home = await office.addHome({});
    await home.receive({ 7: [60, null] });
    await home.pay();
    await home.receive(byRent(7));
    await home.pay();
    await home.decide('REFUNDED', SELLER, { partReason: 'NOT_PROPOSED', amount: '100' });
    expect(await statementOf(home)).to.include({ paid: 100, refunded: 100 });
  });

  it('OVP-1 a bill’s refund warns if that money has come back under another month', async () => {
    const home = await office.addHome({});
    await home.receive(byRent(7, 8));
    await home.pay();
    await home.decide('REFUNDED', SELLER, { partReason: 'NOT_PROPOSED', amount: '40' });
    await home.receive({ 7: [60, null] });
    const { warnings } = await settleBill(home, 7, { kind: 'REFUNDED', amount: '40' });
    expect(warnings).to.deep.equal(['OWNER_SHORT']);
  });
});
