/**
 * Examples of the owners' accounts. Our rent is 100 a month from July, today is in November, the cycle is LAST_QUARTER,
 * and the bills are verified. A part is its month, reason and amount, with `!` if it is open work.
 */
import { expect } from 'chai';
import { calculateAccounts } from '../../../src/domain/owed/accounts.ts';
import { carryMonths } from '../../../src/domain/owed/carry.ts';
import { listCoveredMonths } from '../../../src/domain/owed/covered-months.ts';
import { planUndoing } from '../../../src/domain/owed/plan-decision.ts';
import { applySettlements } from '../../../src/domain/owed/settled-payments.ts';
import { monthOf, numberOf } from '../../ledger/domain/memory-station.ts';
import { MemoryRoof } from './memory-roof.ts';

const SELLER = '0';
const unproposedQuarter = (mark: string) => [7, 8, 9].map((month) => `${month} NOT_PROPOSED 100${mark}`);
const paidQuarter = () => new MemoryRoof().propose([0, 0, 300]).pay(9);
const balances = (roof: MemoryRoof) => roof.accounts().map(({ balance }) => Number(balance));

function monthsPaidBy(roof: MemoryRoof, billMonth: number): number[] {
  const books = roof.books();
  const covered = listCoveredMonths(
    books,
    calculateAccounts(books),
    (source) => source.month === monthOf(billMonth),
  );
  return covered.map(({ month }) => numberOf(month));
}

describe('an owner’s account: which rent is covered', () => {
  it('OWE-1 OWE-2 a paid quarter covers each of its months, and nothing is owed', () => {
    const roof = paidQuarter();
    expect(roof.itemsOfOwner()).to.deep.equal([]);
    expect(monthsPaidBy(roof, 9)).to.deep.equal([7, 8, 9]);
  });

  it('OWE-3 OWE-5 a quarter that nobody proposes is due since October, and open work with October’s bill', () => {
    const roof = new MemoryRoof().propose([0, 0, 0]);
    expect(roof.itemsOfOwner()).to.deep.equal(unproposedQuarter(''));
    expect(roof.accounts()[0]!.openItems.map(({ dueMonth }) => numberOf(dueMonth))).to.deep.equal([
      10, 10, 10,
    ]);
    expect(roof.receive(10).itemsOfOwner()).to.deep.equal([...unproposedQuarter('!'), '10 NOT_DUE 100']);
  });

  it('OWE-2 a forgotten proposal moves forward', () => {
    expect(new MemoryRoof().propose([0, 0, 0, 300]).pay(10).itemsOfOwner()).to.deep.equal(['10 NOT_DUE 100']);
  });

  it('OWE-2 a month whose transfer has failed is payable again, although a later one is paid', () => {
    const roof = new MemoryRoof({ cycle: 'LAST_MONTH' }).propose([100, 100]);
    const july = roof.order(7);
    expect(roof.itemsOfOwner()).to.deep.equal(['7 IN_ORDER 100', '8 TO_PAY 100']);
    expect(roof.pay(8).settle(july, 0).itemsOfOwner()).to.deep.equal(['7 TO_PAY 100']);
  });

  it('OWE-2 OWE-5 proposals that are too low leave the newest months owed', () => {
    const roof = new MemoryRoof({ cycle: 'LAST_MONTH' }).propose([60, 60, 60]).pay(7).pay(8).pay(9);
    expect(roof.itemsOfOwner()).to.deep.equal(['8 NOT_PROPOSED 20!', '9 NOT_PROPOSED 100']);
  });

  it('OWE-5 without a cycle, rent is open work three bills later', () => {
    const roof = new MemoryRoof({ cycle: null }).propose([0, 0, 0]);
    expect(roof.itemsOfOwner()).to.deep.equal(unproposedQuarter(''));
    expect(roof.receive(10).itemsOfOwner()[0]).to.equal('7 NOT_PROPOSED 100!');
  });

  it('OWE-1 OWE-3 our rent counts until a RENT bill is verified, and all of it waits for the check', () => {
    const roof = new MemoryRoof({ basis: 'RENT' }).receive(7, { rent: 90 }).setOurs(7);
    expect(roof.itemsOfOwner()).to.deep.equal(['7 TO_PAY 90']);
    roof.billOf(7)!.verdict = 'NOT_VERIFIED';
    expect(roof.refresh().itemsOfOwner()).to.deep.equal(['7 TO_CHECK 100']);
  });

  it('OWE-3 a frozen amount is not "not proposed"', () => {
    const roof = new MemoryRoof().propose([0, 0]).receive(9, { freeze: 40, preRent: 260 }).pay(9);
    expect(roof.itemsOfOwner()).to.deep.equal(['9 FROZEN 40']);
  });

  it('OWE-3 OWE-5 a month without a bill is open work a month after the owner’s time has ended', () => {
    const roof = new MemoryRoof({ cycle: null }, 8).setOurs(7).endMapping(7);
    expect(roof.itemsOfOwner()).to.deep.equal(['7 NO_BILL 100']);
    roof.today = 9;
    expect(roof.itemsOfOwner()).to.deep.equal(['7 NO_BILL 100!']);
  });

  it('OWE-2 a negative opening balance covers the oldest rent', () => {
    expect(new MemoryRoof({ opening: -120 }).propose([0, 0, 180]).pay(9).itemsOfOwner()).to.deep.equal([]);
  });

  it('OWE-3 OWE-5 a correction after the last proposal leaves the owner paid too much', () => {
    const roof = paidQuarter().endMapping(9).receive(7, { rent: 56.97 });
    expect(roof.itemsOfOwner()).to.deep.equal(['9 PAID_TOO_MUCH -43.03!']);
  });

  it('OWE-7 a proposal within the allowance is payable, is no open work, and covers no further month', () => {
    const roof = new MemoryRoof({ allowance: 1 }).propose([0, 0, 542.5], { rent: 180.83 });
    expect(roof.payable()).to.deep.equal({ A9: 542.5 });
    roof.pay(9).receive(10, { rent: 180.83 }).endMapping(10);
    expect(roof.itemsOfOwner()).to.deep.equal(['9 ROUNDING -0.01', '10 NOT_DUE 180.83']);
    expect(monthsPaidBy(roof, 9)).to.deep.equal([7, 8, 9]);
  });

  it('OWE-7 the allowance is a sum for the whole account', () => {
    const roof = new MemoryRoof({ cycle: null, allowance: 1 }).propose([100.6, 100.6]);
    expect(roof.payable()).to.deep.equal({ A7: 100.6 });
    expect(roof.pay(7).payable()).to.deep.equal({});
  });
});

describe('an owner’s account: sales', () => {
  it('OWE-5 OWE-6 the seller’s month that nobody proposes is paid by a decision, and only once', () => {
    const roof = new MemoryRoof();
    roof.sell(8);
    expect(roof.propose([0, 0, 200]).pay(9).itemsOfOwner(SELLER)).to.deep.equal(['7 NOT_PROPOSED 100!']);
    roof.decide('PAY', SELLER);
    expect(roof.payable()).to.deep.equal({ A7: 100 });
    expect(roof.pay(7).receive(7, { preRent: 100 }).payable()).to.deep.equal({});
    expect(balances(roof)).to.deep.equal([0, 0]);
  });

  it('OWE-6 a quarter across a sale is held until it is divided', () => {
    const roof = new MemoryRoof();
    const buyer = roof.sell(8);
    expect(roof.propose([0, 0, 300]).payable()).to.deep.equal({});
    roof.decide('DIVIDE', buyer);
    expect(roof.payable()).to.deep.equal({ A7: 100, A9: 200 });
    expect(roof.propose([100, 0, 200]).payable()).to.deep.equal({ A7: 100, A9: 200 });
  });

  it('OWE-4 after a late sale the buyer is owed what the seller got, and a correction goes to the buyer', () => {
    const roof = paidQuarter();
    const buyer = roof.sell(8);
    expect(roof.itemsOfOwner(buyer)).to.deep.equal([
      '8 PAID_TO_OTHER_OWNER 100!',
      '9 PAID_TO_OTHER_OWNER 100!',
    ]);
    expect(roof.itemsOfOwner(SELLER)).to.deep.equal(['9 GOT_FOR_OTHER_OWNER -200']);
    expect(roof.payable()).to.deep.equal({});
    expect(roof.receive(8, { rent: 150 }).receive(9, { preRent: 350 }).payable()).to.deep.equal({ A9: 50 });
    expect(balances(roof.pay(9))).to.deep.equal([-200, 200]);
    expect(roof.itemsOfOwner(buyer)).to.deep.equal([
      '8 PAID_TO_OTHER_OWNER 100!',
      '9 PAID_TO_OTHER_OWNER 100!',
    ]);
  });

  it('OWE-4 the buyer’s later payments do not end the open item, even if the history changes again', () => {
    const roof = paidQuarter();
    const buyer = roof.sell(8);
    roof.today = 13;
    roof.propose([0, 0, 300, 0, 0, 300]).pay(12).sell(13);
    expect(roof.itemsOfOwner(buyer)).to.deep.equal([
      '8 PAID_TO_OTHER_OWNER 100!',
      '9 PAID_TO_OTHER_OWNER 100!',
    ]);
  });

  it('OWE-4 OWE-6 with RENT, the right owner is paid, and the seller’s refund makes nothing payable', () => {
    const roof = new MemoryRoof({ basis: 'RENT' }).propose([0, 0, 0]).pay(7).pay(8).pay(9);
    const buyer = roof.sell(8);
    expect(balances(roof)).to.deep.equal([-200, 200]);
    roof.decide('PAY_RIGHT_OWNER', buyer);
    expect(roof.payable()).to.deep.equal({ A8: 100, A9: 100 });
    expect(roof.pay(8).pay(9).itemsOfOwner(SELLER)).to.deep.equal([
      '8 PAID_TOO_MUCH -100!',
      '9 PAID_TOO_MUCH -100!',
    ]);
    roof.decide('REFUNDED', SELLER);
    expect(roof.payable()).to.deep.equal({});
    expect(balances(roof)).to.deep.equal([0, 0]);
  });

  it('OWE-4 OWE-6 the right owner is paid also if the payment exceeds the month’s rent', () => {
    const roof = new MemoryRoof({ basis: 'RENT' }).receive(7).pay(7).receive(7, { rent: 40 });
    roof.decide('PAY_RIGHT_OWNER', roof.sell(7));
    expect(roof.payable()).to.deep.equal({ A7: 40 });
    expect(balances(roof.pay(7))).to.deep.equal([-100, 0]);
  });

  it('OWE-6 a refund whose payment then comes back can be paid to the seller', () => {
    const roof = new MemoryRoof({ basis: 'RENT' }).propose([0, 0]).pay(7).pay(8);
    roof.sell(8);
    roof.decide('REFUNDED', SELLER);
    roof.settle(roof.payments[1]!, 0).decide('PAY', SELLER);
    expect(roof.payable()).to.deep.equal({ A7: 100, A8: 100 });
  });

  it('OWE-1 OWE-6 a new partner takes over no rent of an owner for whom it has no bill', () => {
    const roof = new MemoryRoof().propose([0, 0]).handOver({ from: 9, opening: 200 });
    roof.sell(9);
    roof.decide('PAY', SELLER);
    expect(roof.payable()).to.deep.equal({ A8: 200 });
  });

  it('OWE-4 OWE-6 an open item that the owners have settled counts as paid to the right one', () => {
    const roof = paidQuarter();
    roof.decide('SETTLED', roof.sell(8));
    expect(roof.accounts().flatMap(({ openItems }) => openItems)).to.deep.equal([]);
  });

  it('OWE-4 OWE-6 settled money of several months can be settled again after a second sale', () => {
    const roof = paidQuarter();
    roof.decide('SETTLED', roof.sell(8));
    roof.sales.clear();
    roof.decide('SETTLED', roof.sell(8));
    expect(roof.accounts().flatMap(({ openItems }) => openItems)).to.deep.equal([]);
  });

  it('OWE-4 a refund or a return ends the open item as far as it reaches', () => {
    const roof = paidQuarter();
    const buyer = roof.sell(8);
    roof.decide('REFUNDED', SELLER, { amount: '150.00' });
    expect(roof.itemsOfOwner(buyer)).to.deep.equal([
      '8 PAID_TO_OTHER_OWNER 50!',
      '8 NOT_PROPOSED 50',
      '9 NOT_PROPOSED 100',
    ]);
    // The seller has given back 150 of money that then comes back in full.
    expect(balances(roof.settle(roof.payments[0]!, 0))).to.deep.equal([250, 200]);
  });

  it('OWE-4 rent that is at the bank for the seller is not payable to the buyer', () => {
    const roof = new MemoryRoof({ cycle: 'QUARTER_AHEAD' }, 7).setOurs(8).setOurs(9).propose([300]);
    roof.order(7);
    const buyer = roof.sell(8);
    expect(roof.receive(8, { preRent: 200 }).payable()).to.deep.equal({});
    expect(roof.itemsOfOwner(buyer)).to.deep.equal([
      '8 PAID_TO_OTHER_OWNER 100',
      '9 PAID_TO_OTHER_OWNER 100',
    ]);
  });

  it('OWE-1 an account with money stays when its sale is taken back', () => {
    const roof = new MemoryRoof();
    const buyer = roof.sell(8);
    roof.propose([100, 0, 200]).pay(7).pay(9).sales.clear();
    expect(roof.refresh().itemsOfOwner(buyer)).to.deep.equal(['9 GOT_FOR_OTHER_OWNER -200']);
    expect(balances(roof)).to.deep.equal([200, -200]);
  });

  it('OWE-1 an earlier payment of a proposal belongs to its month’s owner, and its rest to those before', () => {
    const roof = new MemoryRoof().propose([0, 0, 300]);
    roof.sell(8);
    roof.book(9, 300, null);
    expect(roof.accounts().flatMap(({ openItems }) => openItems)).to.deep.equal([]);
  });

  it('OWE-1 an offset stays money of the owner who was paid before it', () => {
    const of = {
      partnerOrgId: 'A',
      month: monthOf(8),
      householdName: null,
      projectCompanyId: null,
      time: null,
      state: 'PAID',
    } as const;
    const payments = [
      { ...of, id: 'order 1', ownerId: SELLER, amount: '130.00', bookedTime: '2025-09-01' },
      { ...of, id: 'order 2', ownerId: '1', amount: '20.00', bookedTime: '2025-11-01' },
    ];
    const settled = applySettlements(payments, [
      { ...of, id: '5', amount: '30.00', offsetMonth: monthOf(9), time: '2025-10-01' },
    ]);
    expect(settled.map((one) => `${numberOf(one.month)} ${one.ownerId} ${one.amount}`)).to.deep.equal([
      '8 0 100.00',
      '8 1 20.00',
      '9 0 30.00',
    ]);
  });

  it('OWE-5 an advance that the seller’s bills have not deducted is open work', () => {
    const roof = new MemoryRoof({ basis: 'RENT' }).receive(7, { preRent: 80 }).pay(7);
    expect(roof.itemsOfOwner(SELLER)).to.deep.equal(['7 ADVANCE -80']);
    roof.sell(8);
    expect(roof.receive(8, { deduction: 80 }).itemsOfOwner(SELLER)).to.deep.equal(['7 ADVANCE -80!']);
    expect(balances(roof)[0]).to.equal(0);
    roof.decide('REFUNDED', SELLER, { partReason: 'ADVANCE' });
    expect(roof.itemsOfOwner(SELLER)).to.deep.equal([]);
  });
});

describe('an owner’s account: several partners', () => {
  const handedOver = (opening: number) =>
    new MemoryRoof().propose([0, 0]).handOver({ from: 9, cycle: 'LAST_QUARTER', opening });

  it('OWE-5 the months that the former partner has not proposed are open work', () => {
    expect(handedOver(0).itemsOfOwner()).to.deep.equal(['7 NOT_PROPOSED 100!', '8 NOT_PROPOSED 100!']);
  });

  for (const [first, month, left] of [
    ['A', 8, {}],
    ['B', 9, {}],
  ] as const)
    it(`OWE-1 months that both partners propose are paid once, if ${first} is paid first`, () => {
      const roof = handedOver(200);
      expect(roof.accounts()[0]!.openItems.map(({ partnerOrgId }) => partnerOrgId)).to.deep.equal(['B', 'B']);
      roof.receive(8, { preRent: 200 }, 'A').receive(9, { preRent: 300 });
      expect(roof.payable()).to.deep.equal({ A8: 200, B9: 300 });
      expect(roof.pay(month, first).payable()).to.deep.equal(left);
      roof.decide('CUT', SELLER);
      expect(roof.payable()).to.deep.equal(first === 'A' ? { B9: 100 } : {});
    });

  it('OWE-2 PAY-8 a month that another partner’s proposal has covered is held back', () => {
    const roof = paidQuarter().handOver({ from: 8, basis: 'RENT' }).receive(8);
    expect(roof.billOf(8)).to.include({ paymentStatus: 'PAYABLE', isBlocked: true });
    expect(roof.itemsOfOwner()).to.deep.equal([]);
  });

  it('OWE-1 PAY-8 an approved second payment is earned', () => {
    const roof = paidQuarter().handOver({ from: 8, basis: 'RENT' }).receive(8);
    Object.assign(roof.billOf(8)!, { isBlocked: false, second: { worth: '100.00', paidToOthers: '100.00' } });
    expect(roof.pay(8).itemsOfOwner()).to.deep.equal([]);
  });
});

describe('an owner’s account: decisions', () => {
  for (const basis of ['PROPOSAL', 'RENT'] as const)
    it(`OWE-6 rent that is given up holds a later bill with the basis ${basis}`, () => {
      const roof = new MemoryRoof({ basis }).setOurs(7).setOurs(8).setOurs(9);
      roof.decide('GIVEN_UP', SELLER);
      expect(roof.itemsOfOwner()).to.deep.equal([]);
      expect(roof.propose([0, 0, basis === 'RENT' ? 0 : 300]).judgementOf(9)).to.include({ result: 'HELD' });
      expect(roof.payable()).to.deep.equal({});
    });

  it('OWE-6 a raise shrinks to what is still not proposed, unless it is in an order', () => {
    const roof = new MemoryRoof().propose([0, 0, 0]);
    roof.decide('PAY', SELLER);
    expect(roof.receive(7, { preRent: 100 }).payable()).to.deep.equal({ A7: 100, A9: 200 });
    roof.order(9);
    expect(roof.receive(8, { preRent: 100 }).payable()).to.deep.equal({ A7: 100 });
  });

  it('OWE-6 a decision can be undone until an order relies on it', () => {
    const roof = new MemoryRoof().propose([0, 0, 0]);
    roof.decide('PAY', SELLER);
    const undo = () => planUndoing(roof.books(), roof.decisions[0]!);
    expect(undo()).to.have.nested.property('[0].raisedTo', null);
    const order = roof.order(9);
    expect(undo()).to.include({ code: 'ORDER_RELIES' });
    roof.settle(order);
    expect(undo()).to.include({ code: 'ORDER_RELIES' });
  });

  it('OWE-6 an excess that comes from an overpayment is not divided between two companies', () => {
    const roof = new MemoryRoof({ cycle: null, basis: 'RENT' }).receive(7, { rent: 150 }).pay(7).receive(7);
    roof.handOver({ from: 8 }).receive(8, { preRent: 100 }).changeCompany(9).receive(9, { preRent: 100 });
    roof.decide('CUT', SELLER);
    expect(roof.decide('DIVIDE', SELLER)).to.equal('NOTHING_TO_DIVIDE');
  });

  it('OWE-3 a partner that has used up its opening balance need not propose the earlier rent', () => {
    const roof = new MemoryRoof({ cycle: null }).receive(7, { freeze: 100 });
    roof.handOver({ from: 8, opening: 100 }).receive(8, { deduction: 200 });
    roof.handOver({ from: 9 }).receive(9);
    expect(roof.itemsOfOwner()).to.deep.equal(['7 FROZEN 100!']);
  });

  it('OWE-6 rent is paid with a later bill if a deduction would hold the oldest', () => {
    const roof = new MemoryRoof({ cycle: null }).receive(7);
    roof.handOver({ from: 8, opening: 100 }).receive(8, { deduction: 200 }).receive(9);
    roof.decide('PAY', SELLER);
    expect(roof.payable()).to.deep.equal({ B9: 100 });
  });

  it('OWE-6 money that is written off covers no later rent', () => {
    const roof = paidQuarter().receive(7, { rent: 60 });
    roof.decide('WRITTEN_OFF', SELLER);
    expect(roof.receive(10).itemsOfOwner()).to.deep.equal(['10 NOT_DUE 100']);
  });

  it('OWE-6 a deduction above the rent that is refunded holds no later proposal', () => {
    const roof = new MemoryRoof({ cycle: null }).receive(7, { deduction: 150 });
    roof.decide('REFUNDED', SELLER);
    expect(roof.receive(8, { preRent: 100 }).payable()).to.deep.equal({ A8: 100 });
    roof.sell(7);
    expect(balances(roof), 'the refund stays the seller’s').to.deep.equal([50, 50]);
  });

  it('OWE-6 an offset sets money that was paid too much against another partner’s rent', () => {
    const roof = paidQuarter()
      .receive(7, { rent: 60 })
      .handOver({ from: 10 })
      .receive(10, { preRent: 60 })
      .pay(10);
    expect(roof.itemsOfOwner()).to.deep.equal(['9 PAID_TOO_MUCH -40!', '10 NOT_PROPOSED 40']);
    roof.decide('OFFSET', SELLER);
    expect(roof.itemsOfOwner()).to.deep.equal([]);
  });

  it('OWE-9 a month without a bill is not carried if ours freezes an amount, which later money must release', () => {
    const roof = new MemoryRoof({ cycle: null })
      .setOurs(7, { freeze: 40 })
      .receive(8, { preRent: 200 })
      .pay(8);
    expect(roof.itemsOfOwner()).to.deep.equal([]);
    expect(carryMonths(roof.books(), calculateAccounts(roof.books()))).to.equal(null);
  });

  it('OWE-5 open work can wait until a month, and stays in the account', () => {
    const roof = new MemoryRoof().propose([0, 0, 0]).endMapping(9);
    roof.decide('WAIT', SELLER, { untilMonth: monthOf(13) });
    expect(roof.itemsOfOwner()).to.deep.equal(unproposedQuarter(''));
    roof.today = 13;
    expect(roof.itemsOfOwner()).to.deep.equal(unproposedQuarter('!'));
  });

  it('OWE-6 a decision cannot take more than is open, or rent that is not due', () => {
    const roof = new MemoryRoof().propose([0, 0, 0, 0]);
    expect(roof.decide('PAY', SELLER, { amount: '300.01' })).to.equal('AMOUNT_TOO_HIGH');
    expect(roof.decide('PAY', SELLER)).to.include({ amount: '300.00' });
    expect(roof.decide('PAY', SELLER)).to.equal('NOTHING_TO_DECIDE');
  });
});
