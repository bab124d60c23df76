/** Each kind of decision, through the API to the paid order. A state is a bill's payable amount, or else its status. */
import { expect } from 'chai';
import { reconcile } from '../../src/actions/bank/reconcile.ts';
import { monthOf } from '../support/worlds/household.ts';
import { ask } from '../support/worlds/payments.ts';
import {
  BUYER,
  HELD,
  type Home,
  type Office,
  openOffice,
  proposing,
  QUARTERLY,
  resultsOf,
  SELLER,
} from './decisions-set-up.ts';

const TIMEOUT_MS = 120_000;

describe('owed: decisions', function () {
  this.timeout(TIMEOUT_MS);
  let office: Office;
  let home: Home;
  before(async () => {
    office = await openOffice();
  });
  after(() => office.world.close());
  beforeEach(async () => {
    home = await office.addHome();
  });
  afterEach(() => office.inspect());

  const payable = async (of = home) => (await of.states()).filter((state) => typeof state === 'number');
  async function expectEven(...received: number[]): Promise<void> {
    expect([await home.received(), await home.owed()]).to.deep.equal([received, received.map(() => '')]);
    expect(await payable()).to.deep.equal([]);
  }
  async function payAndThenSell(proposals = proposing(0, 0, 300)): Promise<void> {
    await home.receive(proposals);
    await home.pay();
    await home.sell(8);
    expect(await home.owed()).to.deep.equal(['GOT_FOR_OTHER_OWNER -200', 'PAID_TO_OTHER_OWNER! 200']);
    expect(await payable()).to.deep.equal([]);
  }
  async function refundsInJournal() {
    await reconcile(office.world.store);
    const { items } = await office.get('/payment-journal?limit=200');
    return items.filter((one) => one.platformStationId === home.platformStationId && one.kind === 'REFUNDED');
  }
  const BY_RENT = proposing(null, null, null);

  describe('rent that is not proposed', () => {
    it('OWE-6 a proposal for rent that was given up is held, until that is undone', async () => {
      await home.receive(proposing(0, 0, 0));
      const id = await home.decide('GIVEN_UP');
      await home.receive({ 9: [100, 300] });
      expect([await home.states(), await home.owed()]).to.deep.equal([['SETTLED', 'SETTLED', HELD], ['']]);
      expect(await office.undo(id)).to.equal('APPROVED');
      await home.pay();
      await expectEven(300);
    });

    it('OWE-6 a RENT bill for a month that was given up is not paid', async () => {
      home = await office.addHome({});
      await home.setOurRents({ 7: 100, 8: 100 });
      await home.decide('GIVEN_UP', SELLER, { month: monthOf(7) });
      await home.receive(proposing(null, null));
      await home.pay();
      await expectEven(100);
    });

    it('OWE-6 "pay it" pays the seller once, also if the partner then proposes the month', async () => {
      await home.sell(8);
      await home.receive(proposing(0, 0, 200));
      expect(await home.owed()).to.deep.equal(['NOT_PROPOSED! 100', 'TO_PAY 200']);
      expect(await home.options()).to.deep.equal(['PAY 100.00', 'GIVEN_UP 100.00', 'WAIT 100.00']);
      const id = await home.decide('PAY');
      const order = await home.order(7, 9);
      expect(await office.undo(id)).to.equal('ORDER_RELIES');
      await home.confirm(order);
      expect(await office.undo(id)).to.equal('ORDER_RELIES');
      await home.receive({ 7: [100, 100] });
      await expectEven(100, 200);
    });

    it('OWE-6 an unpaid raise shrinks to the rent that is still not proposed', async () => {
      await home.receive(proposing(0, 0, 0));
      await home.decide('PAY');
      expect(await home.states()).to.deep.equal(['SETTLED', 'SETTLED', 300]);
      await home.receive({ 10: [100, 120] });
      await office.drain();
      expect(await home.states()).to.deep.equal(['SETTLED', 'SETTLED', 180, 120]);
      await home.pay();
      expect([await home.received(), await home.owed()]).to.deep.equal([[300], ['NOT_PROPOSED 100']]);
    });

    it('OWE-6 an approval is refused if the partner has proposed the rent meanwhile', async () => {
      await home.receive(proposing(0, 0, 0));
      const { decision } = await home.request('PAY');
      await home.receive({ 9: [100, 300] });
      expect(await office.judge('approve', [decision.id])).to.deep.equal(['NOTHING_TO_DECIDE']);
      expect(await office.judge('reject', [decision.id], 'Lin')).to.deep.equal(['REJECTED']);
      await home.pay();
      await expectEven(300);
    });

    it('OWE-6 each of many accounts is decided or refused by itself', async () => {
      const homes = [home, await office.addHome(), await office.addHome()];
      for (const [at, one] of homes.entries()) await one.receive(proposing(0, 0, [0, 300, 250][at]!));
      const accounts = await Promise.all(homes.map((one) => one.accountOf(SELLER)));
      const answer = await office.post('Lin', '/owner-decisions', { kind: 'PAY', accounts });
      expect(resultsOf(answer)).to.deep.equal(['PENDING', 'NOTHING_TO_DECIDE', 'PENDING']);
      const ids = (await office.get('/owner-decisions?status=PENDING')).items.map(({ id }) => id);
      expect(await office.judge('approve', ids)).to.deep.equal(['APPROVED', 'APPROVED']);
      const { items } = await office.get(`/owner-decisions?platformStationId=${homes[2]!.platformStationId}`);
      expect(items.map(({ effects }) => effects.at(-1))).to.deep.equal(['Bill of 2025-09: 250.00 → 300.00']);
      for (home of homes) {
        await home.pay();
        await expectEven(300);
      }
    });
  });

  describe('a proposal that asks for too much', () => {
    it('OWE-6 "cut it" pays what is owed, and leaves the partner’s figure', async () => {
      await home.receive(proposing(0, 0, 340));
      expect(await home.options()).to.deep.equal(['CUT 40.00']);
      expect(await office.undo(await home.decide('CUT'))).to.equal('APPROVED');
      expect((await home.states())[2]).to.equal(HELD);
      await home.decide('CUT');
      await home.pay();
      await expectEven(300);
      expect((await home.bill(9)).preRent).to.equal('340.00');
    });

    for (const when of ['before', 'after'])
      it(`OWE-6 "divide it" pays each owner once, if the partner proposes the months apart ${when} the payment`, async () => {
        await home.sell(8);
        await home.receive(proposing(0, 0, 300));
        expect(await home.states()).to.deep.equal(['SETTLED', 'SETTLED', HELD]);
        expect(await home.options(BUYER)).to.deep.equal(['CUT 100.00', 'DIVIDE 100.00']);
        await home.decide('DIVIDE', BUYER);
        expect(await home.states()).to.deep.equal([100, 'SETTLED', 200]);
        if (when === 'after') await home.pay();
        await home.receive(proposing(100, 0, 200));
        if (when === 'before') await home.pay();
        await expectEven(100, 200);
      });
  });

  describe('a sale that is recorded after the payment', () => {
    it('OWE-4 the buyer gets a later correction of his month, and "settled" evens both accounts', async () => {
      await payAndThenSell();
      await home.receive({ 8: [150, 0], 9: [100, 350] });
      expect(await payable()).to.deep.equal([50]);
      await home.pay();
      expect(await home.options(BUYER)).to.deep.equal([
        'SETTLED 200.00',
        'PAY_RIGHT_OWNER 200.00',
        'WAIT 200.00',
      ]);
      await home.decide('SETTLED', BUYER);
      await expectEven(300, 50);
    });

    for (const [basis, terms, bills] of [
      ['RENT', {}, BY_RENT],
      ['PROPOSAL', QUARTERLY, proposing(0, 0, 300)],
    ] as const)
      it(`OWE-4 OWE-6 with ${basis}, "pay the right owner" pays the buyer, and the seller’s refund makes nothing payable`, async () => {
        home = await office.addHome(terms);
        await payAndThenSell(bills);
        const id = await home.decide('PAY_RIGHT_OWNER', BUYER);
        expect(await home.owed()).to.deep.equal(['PAID_TOO_MUCH! -200', 'TO_PAY 200']);
        await home.pay();
        expect(await home.received()).to.deep.equal([300, 200]);
        await home.decide('REFUNDED');
        expect(await office.undo(id)).to.equal('ORDER_RELIES');
        await expectEven(100, 200);
      });

    it('OWE-4 OWE-6 if the seller refunds first, the buyer’s rent is open work, and can be paid', async () => {
      home = await office.addHome({});
      await home.changeMapping({ householdName: '卖方' });
      await payAndThenSell(BY_RENT);
      await home.decide('REFUNDED');
      expect((await refundsInJournal())[0]).to.include({ holder: '卖方', amount: '-200.00' });
      expect(await payable()).to.deep.equal([]);
      expect(await home.options(BUYER)).to.include('PAY 200.00');
      await home.decide('PAY', BUYER);
      await home.pay();
      await expectEven(100, 200);
    });

    it('OWE-4 OWE-6 undoing "pay the right owner" makes the buyer’s rent unpayable again', async () => {
      await payAndThenSell();
      expect(await office.undo(await home.decide('PAY_RIGHT_OWNER', BUYER))).to.equal('APPROVED');
      expect(await home.owed()).to.deep.equal(['GOT_FOR_OTHER_OWNER -200', 'PAID_TO_OTHER_OWNER! 200']);
      expect(await payable()).to.deep.equal([]);
    });

    it('OWE-4 the buyer’s rent is not payable while the seller’s order is at the bank', async () => {
      home = await office.addHome({ ...QUARTERLY, paymentCycle: 'QUARTER_AHEAD' });
      await home.receive(proposing(300, 0, 0));
      const order = await home.order(7);
      await home.sell(8);
      await home.receive({ 8: [100, 200] });
      expect([await payable(), await home.owed()]).to.deep.equal([
        [],
        ['IN_ORDER 100', 'PAID_TO_OTHER_OWNER 200'],
      ]);
      expect((await home.request('PAY_RIGHT_OWNER', BUYER)).refusal.code).to.equal('NOTHING_TO_DECIDE');
      await home.confirm(order);
      await home.decide('PAY_RIGHT_OWNER', BUYER);
      await home.pay();
      await home.decide('WRITTEN_OFF');
      await expectEven(300, 200);
    });

    it('OWE-6 the seller’s advance holds the buyer’s deduction, and is open work until it is refunded', async () => {
      home = await office.addHome({});
      await home.receive({ 7: [100, 80] });
      await home.sell(8);
      await home.receive({ 8: [100, null, 80] });
      expect((await home.states())[1]).to.equal(HELD);
      expect((await home.owed())[SELLER]).to.include('ADVANCE! -80');
      await home.decide('REFUNDED', SELLER, { partReason: 'ADVANCE' });
      await home.receive({ 8: [100, null] });
      await home.pay();
      await expectEven(20, 100);
    });
  });

  describe('money that no overpaid bill explains', () => {
    beforeEach(async () => {
      await home.receive(proposing(0, 0, 300));
      await home.pay();
      await home.changeMapping({ activeToMonth: monthOf(9) });
      await home.receive({ 7: [56.97, 0] });
      expect(await home.owed()).to.deep.equal(['PAID_TOO_MUCH! -43.03']);
    });

    it('OWE-6 a refund and a write-off change only the account', async () => {
      await home.decide('REFUNDED', SELLER, { amount: '40.00' });
      await home.decide('WRITTEN_OFF');
      await expectEven(260);
      expect((await home.bill(9)).paidAmount).to.equal('300.00');
    });

    it('OWE-6 ROF-2 JRN-1 JRN-2 a refund is a transfer and a line of the journal, until it is undone', async () => {
      const journal = async () => (await refundsInJournal()).map((one) => one.amount);
      const totals = async () => {
        const { accountRefunds, inStatements, difference } = await office.get('/payment-journal/totals');
        return [Number(accountRefunds), inStatements, difference] as const;
      };
      const { decision } = await home.request('REFUNDED');
      expect(await journal()).to.deep.equal([]);
      const before = await totals();
      await office.judge('approve', [decision.id]);
      expect([await journal(), await home.received()]).to.deep.equal([['-43.03'], [256.97]]);
      // It is the refund of a payment, so the statement has it too (STM-9).
      expect(await totals()).to.deep.equal(before.with(1, (Number(before[1]) - 43.03).toFixed(2)));
      await office.undo(decision.id);
      expect([await journal(), await home.received()]).to.deep.equal([['-43.03', '43.03'], [300]]);
      expect(await totals()).to.deep.equal(before);
    });

    it('OWE-6 an offset sets it against rent that the next partner has not proposed', async () => {
      const next = await office.addHome(QUARTERLY, home);
      await next.changeMapping({ activeFromMonth: monthOf(10) });
      await next.receive({ 10: [100, 0] });
      await home.decide('OFFSET');
      await next.beginMonth(12);
      expect(await home.owed()).to.deep.equal(['NOT_PROPOSED 56.97']);
      expect(await home.received()).to.deep.equal([300]);
    });
  });

  describe('a second partner', () => {
    async function handOver(opening: object = {}): Promise<Home> {
      await home.receive(proposing(0, 0));
      await home.changeMapping({ activeToMonth: monthOf(8) });
      const next = await office.addHome(QUARTERLY, home);
      await next.changeMapping({ activeFromMonth: monthOf(9), ...opening });
      return next;
    }

    it('OWE-6 the months that the old partner has not proposed are open work, and can be paid', async () => {
      await handOver();
      expect(await home.owed()).to.deep.equal(['NOT_PROPOSED! 200']);
      await home.decide('PAY');
      await home.pay();
      await expectEven(200);
    });

    for (const first of ['old', 'new'])
      it(`PAY-8 months that both partners propose are paid once, if the ${first} one is paid first`, async () => {
        const next = await handOver({ openingBalance: '200.00' });
        await home.receive({ 8: [100, 200] });
        await next.receive({ 9: [100, 300] });
        await (first === 'old' ? home : next).pay();
        expect([await payable(), await payable(next)]).to.deep.equal([[], []]);
        if (first === 'old') {
          await home.decide('CUT');
          await next.pay();
        }
        await expectEven(300);
      });

    it('PAY-8 a RENT bill for a month that another partner’s quarter has paid is held back', async () => {
      await home.receive(proposing(0, 0, 300));
      await home.pay();
      const other = await office.addHome({}, home);
      await other.receive({ 8: [100, null] });
      await office.drain();
      const { partnerOrgId } = other;
      const session = await ask(office.world, '/payment-sessions', { partnerOrgId, months: [monthOf(8)] });
      await other.drain();
      const { items } = await office.get(`/payment-sessions/${session.id}/candidates`);
      expect(items.map(({ obstacles }) => obstacles[0])).to.deep.equal(['MONTH_PAID_TO_OTHER_PARTNER']);
      expect([await home.received(), await home.owed()]).to.deep.equal([[300], ['']]);
    });
  });
});
