/**
 * The owner's account decides what is paid. Our rent is 100 a month from July, and "130/100" is the partner's bill beside
 * ours. A part is its month, reason and amount, with `!` if it is open work.
 */
import { expect } from 'chai';
import { paysDifferently } from '../../../src/domain/ledger/chosen-side.ts';
import { ownersOf } from '../../../src/domain/overview/roof-periods.ts';
import { listAllowedAmounts, listOptions } from '../../../src/domain/owed/decision-options.ts';
import { type PaymentEvidence, recipientOf } from '../../../src/domain/owed/recipient.ts';
import { monthOf, numberOf } from '../../ledger/domain/memory-station.ts';
import { AnyClerk } from './any-clerk.ts';
import { type MappingTerms, MemoryRoof } from './memory-roof.ts';
import { submit } from './submit.ts';

const SELLER = '0';
const byRent = (terms: MappingTerms = {}) => new MemoryRoof({ cycle: null, basis: 'RENT', ...terms });
const optionsOf = (roof: MemoryRoof) =>
  listOptions(roof.books(), roof.accounts()[0]!, monthOf(roof.today)).map(
    (one) => `${one.kind} ${Number(one.amount)}`,
  );
const rejectedJuly = () => byRent().plan(7, 100).push(7, { rent: 130 }).judge(7, 'UNQUALIFIED').receive(8);

describe('no month is paid through two bills', () => {
  it('OWE-14 a corrected July is held whole, because August’s raise has paid it', () => {
    const roof = rejectedJuly();
    roof.decide('PAY', SELLER);
    expect(roof.payable()).to.deep.equal({ A8: 200 });
    roof.pay(8).push(7, { rent: 120 }).judge(7, 'VERIFIED');
    expect(roof.billOf(7)!.paymentStatus).to.equal('PRE_RENT_FAILED');
    roof.decide('CUT', SELLER);
    expect(roof.payable()).to.deep.equal({ A7: 20 });
  });

  it('OWE-14 it is held as soon as the raise is in an order', () => {
    const roof = rejectedJuly();
    roof.decide('PAY', SELLER);
    roof.order(8);
    expect(roof.push(7).judge(7, 'VERIFIED').payable()).to.deep.equal({});
  });

  it('OWE-14 it is held before its order, also if the shrinking of the raise leaves the other bill paid', () => {
    const roof = rejectedJuly();
    roof.decide('PAY', SELLER);
    roof.push(8, { rent: 92.5 }).book(8, 100, null).judge(7, 'PLATFORM');
    expect([roof.billOf(8)!.paymentStatus, roof.judgementOf(7)!.excess]).to.deep.equal(['PAID', '7.50']);
    expect(roof.payable()).to.deep.equal({});
  });

  it('OWE-5 OWE-14 a debt holds no RENT bill, is open work at once, and a cut recovers it', () => {
    const roof = byRent({ opening: -50 }).receive(7);
    expect(roof.payable()).to.deep.equal({ A7: 100 });
    expect(roof.itemsOfOwner()).to.deep.equal(['6 PAID_TOO_MUCH -50!', '7 TO_PAY 100']);
    roof.decide('CUT', SELLER);
    expect(roof.itemsOfOwner()).to.deep.equal(['7 TO_PAY 50']);
  });

  it('AMT-6 AMT-10 a raise that is payable gets onto the list, although its order keeps the former company', () => {
    const roof = new MemoryRoof({ cycle: null }).propose([0, 0, 100, 100]).pay(9).pay(10);
    roof.sell(10);
    roof.decide('PAY', SELLER);
    expect(roof.changeCompany(9).payable()).to.deep.equal({ A9: 100 });
    const order = roof.order(9);
    expect(roof.judgementOf(9)!.result).to.equal('PASSED');
    expect(roof.settle(order).itemsOfOwner()).to.deep.equal([]);
  });

  it('AMT-6 after a late move, ordering a supplementary payment holds another bill, which the submit leaves out', () => {
    const actions = (
      [
        // We have no bill for October. August's 100 are paid, and then the move from August on is recorded.
        ['plan', 10, 3],
        ['company', 8, 0],
        ['payIt', 8, 0],
        // September proposes 200 and stays unverified. October proposes 100.
        ['push', 9, 8],
        ['push', 10, 37],
        ['judge', 10, 0],
        ['order', 7, 0],
      ] as const
    ).map(([kind, month, choice], at) => ({ kind, month, choice, paysAll: at === 0 }));
    const clerk = new AnyClerk({
      basis: 'PROPOSAL',
      cycle: null,
      opening: 150,
      first: [0, 37, 0, 0],
      actions,
    });
    clerk.act();
    const { roof } = clerk;
    expect(clerk.leftOut).to.deep.equal([10]);
    expect(roof.payments.at(-1)).to.include({ month: monthOf(8), amount: '100.00', projectCompanyId: '1' });
    // The order pays the former company's rent. So September's bill passes now, and reserves all of the new company's.
    expect([9, 10].map((month) => roof.judgementOf(month)!.result)).to.deep.equal(['PASSED', 'HELD']);
    expect(roof.judge(9, 'UNQUALIFIED').payable()).to.deep.equal({ A10: 100 });
  });

  it('AMT-6 after a late move, the outstanding amount of a partly paid month holds another bill in the same way', () => {
    const roof = new MemoryRoof({ cycle: null, opening: 150 })
      .plan(7, 100)
      .receive(8, { preRent: 100 })
      .pay(8);
    roof.changeCompany(8).receive(8, { preRent: 200 }).receive(9, { preRent: 200 });
    roof.push(10, { preRent: 100 }).judge(10, 'VERIFIED');
    expect(roof.payable()).to.deep.equal({ A8: 100, A10: 100 });
    expect(submit(roof, [8, 9, 10])).to.deep.equal([10]);
    expect(roof.payable()).to.deep.equal({ A9: 200 });
  });

  it('AMT-6 after a late move, an order lowers a held supplementary payment, which then keeps it off the list', () => {
    const roof = new MemoryRoof({ cycle: null, opening: 150 }).propose([100, 100]).pay(7).pay(8);
    roof.decide('PAY', SELLER);
    roof.changeCompany(8).plan(10, 100).push(9, { preRent: 100 }).judge(9, 'VERIFIED');
    expect([roof.billOf(8)!.raisedTo, roof.payable()]).to.deep.equal(['250.00', { A9: 100 }]);
    expect(submit(roof, [9])).to.deep.equal([9]);
    expect(roof.payable()).to.deep.equal({ A8: 50 });
  });
});

describe('our amount can be paid', () => {
  const paidByOurs = (theirs: number) =>
    byRent().plan(7, 100).push(7, { rent: theirs }).judge(7, 'PLATFORM').pay(7);

  it('VER-20 after 110/100 was paid by our amount, the partner’s 120 pay 20 more', () => {
    const roof = paidByOurs(110).push(7, { rent: 120 });
    expect([roof.billOf(7)!.paid, roof.itemsOfOwner()]).to.deep.equal(['100.00', []]);
    expect(roof.judge(7, 'VERIFIED').payable()).to.deep.equal({});
    expect(roof.judge(7, 'PARTNER').payable()).to.deep.equal({ A7: 20 });
  });

  it('VER-20 92.50/100 is not overpaid when the partner sends it again', () => {
    expect(paidByOurs(92.5).push(7, { rent: 92.5 }).itemsOfOwner()).to.deep.equal([]);
  });

  it('VER-20 the partner’s deduction counts, unless our bill states one', () => {
    const roof = byRent().plan(7, 100).push(7, { rent: 110, deduction: 30 });
    expect(roof.judge(7, 'PLATFORM').payable()).to.deep.equal({ A7: 70 });
    expect(roof.setOurs(7, { deduction: 10 }).judge(7, 'PLATFORM').payable()).to.deep.equal({ A7: 90 });
  });

  it('OWE-6 "Pay it" is not offered for a rejected month, and raises another bill for an opening balance', () => {
    expect(optionsOf(rejectedJuly())).to.not.include('PAY 100');
    const roof = byRent({ opening: 60 })
      .plan(7, 100)
      .push(7, { rent: 130 })
      .judge(7, 'UNQUALIFIED')
      .receive(8);
    expect(optionsOf(roof)).to.include('PAY 60');
  });

  it('OWE-2 a bill that was cut for a debt and then raised for July still recovers the debt when it is paid', () => {
    const roof = byRent({ opening: -50 }).plan(7, 100).push(7).judge(7, 'UNQUALIFIED').receive(8);
    roof.decide('CUT', SELLER);
    roof.decide('PAY', SELLER);
    expect([roof.payable(), roof.pay(8).itemsOfOwner()]).to.deep.equal([{ A8: 150 }, []]);
  });

  for (const [basis, allowed] of [
    ['RENT', ['100.00', '180.00', '300.00']],
    ['PROPOSAL', null],
  ] as const)
    it(`OWE-15 with ${basis}, each amount that is offered for missing bills is accepted`, () => {
      const open = () => byRent({ basis }).plan(6, 100).plan(7, 80).plan(8, 120);
      const roof = open();
      const options = listOptions(roof.books(), roof.accounts()[0]!, monthOf(roof.today));
      expect(listAllowedAmounts(roof.books(), options.find(({ kind }) => kind === 'PAY')!)).to.deep.equal(
        allowed,
      );
      for (const amount of allowed ?? ['60.00'])
        expect(open().decide('PAY', SELLER, { partReason: 'NO_BILL', amount }), amount).to.not.be.a('string');
    });

  it('OWE-15 a missing bill is entered only on request and whole, and the partner’s own pays nothing more', () => {
    const roof = byRent().plan(7, 100);
    expect(roof.decide('PAY', SELLER)).to.equal('NOTHING_TO_DECIDE');
    expect(roof.decide('PAY', SELLER, { partReason: 'NO_BILL', amount: '60' })).to.equal('WHOLE_MONTHS_ONLY');
    roof.decide('PAY', SELLER, { partReason: 'NO_BILL' });
    roof.judge(7, 'VERIFIED').pay(7).push(7).judge(7, 'VERIFIED');
    expect([roof.payable(), roof.itemsOfOwner()]).to.deep.equal([{}, []]);
  });

  it('OWE-15 the bill of the running month is entered only if the request names that month', () => {
    const roof = byRent().plan(7, 100).plan(8, 100);
    roof.today = 8;
    expect(optionsOf(roof)).to.include('PAY 100');
    const plan = roof.decide('PAY', SELLER, { partReason: 'NO_BILL', month: monthOf(8) });
    expect(plan).to.include({ amount: '100.00' });
  });

  it('OWE-5 if the seller gives the buyer’s August back, it stays open work: no RENT bill will propose it', () => {
    const roof = byRent().receive(7).receive(8).pay(8);
    const buyer = roof.sell(8);
    roof.decide('REFUNDED', SELLER);
    expect(roof.itemsOfOwner(buyer)).to.deep.equal(['8 NOT_PROPOSED 100!']);
  });

  it('OWE-15 of September’s 300, the seller is paid July with an entered bill, and the buyer 200', () => {
    const roof = new MemoryRoof({ cycle: null }).plan(7, 100).plan(8, 100).receive(9, { preRent: 300 });
    roof.decide('CUT', roof.sell(8));
    roof.decide('PAY', SELLER, { partReason: 'NO_BILL' });
    expect(roof.judge(7, 'VERIFIED').payable()).to.deep.equal({ A7: 100, A9: 200 });
  });
});

describe('a change reaches a paid month', () => {
  const replanned = (months: number[], rent: number) =>
    months.reduce(
      (roof, month) => roof.receive(month).pay(month).plan(month, rent).judge(month, 'PLATFORM'),
      byRent(),
    );

  it('VER-21 our amount makes three months of a lowered plan overpaid by 60', () => {
    expect(replanned([7, 8, 9], 80).itemsOfOwner()).to.deep.equal(
      [7, 8, 9].map((month) => `${month} BILL_OVERPAID -20!`),
    );
  });

  it('VER-21 our amount makes 100 payable for two months that rise to 150', () => {
    expect(replanned([7, 8], 150).payable()).to.deep.equal({ A7: 50, A8: 50 });
  });

  it('VER-21 the sides differ only if they would pay differently, beyond the tolerance', () => {
    const theirs = { rent: '100.00', deduction: '30.00', freeze: null };
    const differs = (rent: string, deduction: string | null) =>
      paysDifferently(theirs, { rent, deduction, freeze: null }, '0.50');
    expect([differs('100.50', null), differs('100.51', null), differs('100.00', '0.00')]).to.deep.equal([
      false,
      true,
      true,
    ]);
  });

  it('OWE-1 an earlier payment counts when its month loses our bill, but not in a month that never had one', () => {
    const roof = byRent().plan(7, 100).plan(8, 100).plan(9, 100);
    roof.book(7, 100, null).book(8, 100, null).book(9, 40, null).book(10, 100, null);
    expect(roof.plan(8, 48.39).plan(9, null).itemsOfOwner()).to.deep.equal([
      '8 PAID_TOO_MUCH -51.61!',
      '9 PAID_TOO_MUCH -40!',
    ]);
  });
});

describe('a payment keeps its recipient', () => {
  const owners = ownersOf([{ id: '5', fromMonth: '2025-08', formerName: '甲' }], '乙');
  const cards = [
    { id: '1', ownerId: '0', holder: '乙', lastFour: '1111' },
    { id: '2', ownerId: '5', holder: '乙', lastFour: '2222' },
  ];
  const ofOrder = { ownerId: '0', householdName: '甲', payeeId: '1' };
  const named = (name: string | null, lastFour: string | null = null) => ({ paidTo: { name, lastFour } });
  const CASES: readonly [string, Partial<PaymentEvidence>, string | null][] = [
    [
      'an order to the card of the seller’s son, who has then bought',
      { ...ofOrder, ...named('乙', '1111') },
      '0',
    ],
    ['the same, if the row has no account', { ...ofOrder, ...named('乙') }, '0'],
    [
      'a payment by hand to the buyer’s card, with the reference of that order',
      { ...ofOrder, ...named('乙', '2222') },
      '5',
    ],
    ['a payment by hand to the seller, booked to the buyer’s month', named('甲'), '0'],
    ['a card that fits one owner, and a name that fits the other', named('乙', '1111'), '0'],
    [
      'the buyer’s name, before the buyer’s first month',
      { ...named('乙'), time: '2025-07-31T08:00:00Z', assumedOwners: '0' },
      '0',
    ],
    ['nobody’s name, booked before the sale', { ...named('丙'), assumedOwners: '0' }, '0'],
    ['no name, booked after the sale', {}, null],
    ['no name, booked after a sale that was taken back', { assumedOwners: '0,9' }, '0'],
  ];
  for (const [story, evidence, ownerId] of CASES)
    it(`OWE-13 ${story}`, () => {
      const payment = {
        month: '2025-08',
        time: '2025-09-10T08:00:00Z',
        ownerId: null,
        householdName: null,
        ...evidence,
      };
      expect(recipientOf(owners, cards, payment, true).ownerId).to.equal(ownerId);
    });

  it('OWE-4 OWE-13 a sale that is recorded after an earlier payment of 300 leaves the buyer’s 200 with the seller', () => {
    const roof = new MemoryRoof().propose([0, 0, 300]).book(9, 300, null);
    const buyer = roof.sell(8);
    expect(roof.itemsOfOwner(buyer)).to.deep.equal([
      '8 PAID_TO_OTHER_OWNER 100!',
      '9 PAID_TO_OTHER_OWNER 100!',
    ]);
    roof.decide('SETTLED', buyer);
    expect([roof.itemsOfOwner(SELLER), roof.itemsOfOwner(buyer)]).to.deep.equal([[], []]);
  });
});

describe('a shortfall keeps its age', () => {
  /** Each bill comes `late` months after its own, and is paid. @returns after each bill, the due month of the open work */
  function dueMonthsOfWork(cycle: (MappingTerms['cycle'] & {}) | null, late: number, proposals: number[]) {
    const roof = new MemoryRoof({ cycle, from: 4 });
    return proposals.map((preRent, at) => {
      roof.today = 4 + at + late;
      roof.receive(4 + at, { preRent });
      for (const { month } of roof.bills) if (roof.payableOf(numberOf(month)) > 0) roof.pay(numberOf(month));
      const open = roof.accounts()[0]!.openItems.find(({ workMonth }) => workMonth !== null);
      return open === undefined ? null : numberOf(open.dueMonth);
    });
  }

  it('OWE-12 a forgotten April is open work with July’s bill, since May, until it is made up for', () => {
    const dueMonths = dueMonthsOfWork('LAST_MONTH', 1, [0, 100, 100, 100, 150, 150]);
    expect(dueMonths).to.deep.equal([null, null, null, 5, 5, null]);
  });

  it('OWE-12 bills that come within their month are never behind', () => {
    expect(new Set(dueMonthsOfWork('LAST_MONTH', 0, [0, 100, 100, 100, 100, 100]))).to.deep.equal(
      new Set([null]),
    );
  });

  for (const cycle of ['LAST_QUARTER', null] as const)
    for (const proposals of [
      [0, 0, 300, 0, 0, 300, 0, 0],
      [0, 0, 0, 300, 0, 0, 300, 0],
    ])
      it(`OWE-12 with the cycle ${cycle}, the quarters ${proposals} are never behind`, () => {
        expect(new Set(dueMonthsOfWork(cycle, 1, proposals))).to.deep.equal(new Set([null]));
      });

  it('OWE-5 OWE-12 a month without its RENT bill is open work three bills after the next', () => {
    const roof = byRent().plan(7, 100).receive(8).receive(9).receive(10);
    expect(roof.itemsOfOwner()[0]).to.equal('7 NO_BILL 100');
    expect(roof.receive(11).itemsOfOwner()[0]).to.equal('7 NO_BILL 100!');
  });

  it('OWE-5 a debt waits while its RENT bill waits for a verdict', () => {
    const roof = byRent().plan(7, 100).push(7, { rent: 130 }).book(7, 120, null);
    expect(roof.itemsOfOwner()).to.deep.equal(['7 PAID_TOO_MUCH -20']);
    expect(roof.judge(7, 'UNQUALIFIED').itemsOfOwner()).to.deep.equal(['7 PAID_TOO_MUCH -20!']);
  });
});

describe('only money that covers no rent is overpaid', () => {
  it('OVP-1 a payment of 100 for a proposal of 50 leaves the account even', () => {
    expect(new MemoryRoof({ cycle: null }).propose([50]).book(7, 100, null).itemsOfOwner()).to.deep.equal([]);
  });

  it('OVP-1 July’s 200 are overpaid by 100, although the unpaid August makes the balance 0', () => {
    const roof = byRent().receive(7).receive(8).book(7, 200, null);
    expect([roof.accounts()[0]!.balance, ...roof.itemsOfOwner()]).to.deep.equal([
      '0.00',
      '7 BILL_OVERPAID -100!',
      '8 TO_PAY 100',
    ]);
  });

  it('OWE-6 money that has come back is booked although it was not too much, and its rent is owed again', () => {
    const roof = byRent().receive(7).pay(7);
    const cameBack = (amount: string) =>
      roof.decide('REFUNDED', SELLER, { partReason: 'NOT_PROPOSED', amount });
    expect(cameBack('100.01')).to.equal('AMOUNT_TOO_HIGH');
    cameBack('40');
    expect([roof.payable(), roof.itemsOfOwner()]).to.deep.equal([{}, ['7 NOT_PROPOSED 40!']]);
  });
});

describe('one book: a paid bill that is sent again', () => {
  it('OWE-14 its higher rent frees no held bill before its verdict', () => {
    const roof = new MemoryRoof({ basis: 'RENT', cycle: null }, 13).receive(7).pay(7);
    roof.plan(8, 100).push(8).judge(8, 'UNQUALIFIED').receive(9);
    roof.decide('PAY', '0');
    roof.pay(9).judge(8, 'VERIFIED');
    expect(roof.payableOf(8)).to.equal(0);
    roof.push(7, { rent: 200 });
    expect(roof.payableOf(8)).to.equal(0);
  });
});

describe('one book: rent that the seller has got', () => {
  it('OWE-4 AMT-10 an earlier bill of the buyer does not push a payment onto that rent', () => {
    const roof = new MemoryRoof({ cycle: null }, 13).plan(7, 80).plan(9, 100);
    roof.receive(8, { preRent: 300 }).receive(10, { preRent: 100 }).order(10);
    const buyer = roof.sell(8);
    roof.decide('CUT', buyer, { month: monthOf(8) });
    expect(roof.payableOf(8)).to.equal(100);
    roof.book(9, 100, buyer);
    expect(roof.itemsOfOwner(buyer)).to.include('9 PAID_TO_OTHER_OWNER 20');
    expect(roof.payableOf(8)).to.equal(0);
  });

  it('OWE-4 AMT-10 the seller’s open order for October counts in the buyer’s August, which it covers', () => {
    const roof = new MemoryRoof({ cycle: null }, 13).plan(7, 80).plan(8, 100);
    roof.receive(10, { preRent: 100 }).order(10);
    roof.sell(8);
    expect(roof.receive(9, { preRent: 200 }).payableOf(9)).to.equal(0);
    expect(roof.receive(9, { preRent: 180 }).payableOf(9)).to.equal(180);
  });

  it('OWE-6 AMT-10 a bill that is cut by its excess passes, although a later payment fills what it leaves', () => {
    const roof = new MemoryRoof({ cycle: null }, 13);
    roof.receive(7, { preRent: 100 }).pay(7);
    const buyer = roof.sell(7);
    roof.receive(8, { preRent: 100 }).pay(8);
    roof.plan(8, 90).receive(9, { preRent: 100 });
    roof.receive(10, { preRent: 100 }).pay(10);
    expect(roof.payableOf(9)).to.equal(0);
    roof.decide('CUT', buyer, { month: monthOf(9) });
    expect(roof.payableOf(9)).to.equal(90);
  });

  it('OWE-6 no option raises a bill by what a cut would take back, because of a debt to the former partner', () => {
    const roof = new MemoryRoof({ cycle: null }, 13).plan(7, 100).book(7, 250, SELLER);
    roof.handOver({ from: 8 }).receive(8).receive(9);
    expect(roof.itemsOfOwner()).to.deep.equal([
      '7 PAID_TOO_MUCH -150!',
      '8 NOT_PROPOSED 100',
      '9 NOT_PROPOSED 100',
    ]);
    expect(optionsOf(roof)).to.include('PAY 50');
    roof.decide('PAY', SELLER, { amount: '50.00' });
    expect(roof.payable()).to.deep.equal({ B9: 50 });
    roof.pay(9);
    expect(optionsOf(roof).join()).to.contain('OFFSET 150').and.not.contain('PAY');
  });

  it('OWE-4 an order to the seller that was paid by hand to the buyer leaves none of the buyer’s old rent unpaid', () => {
    const roof = new MemoryRoof({ cycle: null }, 13).plan(7, 80).plan(8, 100).plan(9, 100);
    const order = roof.receive(10, { preRent: 100 }).order(10);
    order.ownerId = roof.sell(8);
    roof.settle(order, 100);
    roof.receive(9, { preRent: 100 }).order(9);
    expect(roof.itemsOfOwner(order.ownerId)).to.deep.equal(['8 IN_ORDER 100', '10 NOT_PROPOSED 100']);
  });

  it('OWE-4 OWE-6 the order for an open item that the right owner is to get covers that item, and no other', () => {
    const roof = new MemoryRoof({ cycle: null }, 13).plan(7, 80).plan(8, 100);
    roof.receive(9, { preRent: 100 }).pay(9).receive(10, { preRent: 100 }).pay(10);
    const buyer = roof.sell(8);
    roof.decide('GIVEN_UP', buyer, { partReason: 'NOT_PROPOSED' });
    roof.decide('PAY_RIGHT_OWNER', buyer, { month: monthOf(9) });
    roof.order(9);
    expect(roof.itemsOfOwner(buyer)).to.deep.equal([
      '8 PAID_TO_OTHER_OWNER 20!',
      '8 PAID_TO_OTHER_OWNER 80!',
      '9 IN_ORDER 20',
    ]);
  });
});

describe('one book: after a handover', () => {
  it('OWE-2 OWE-6 the next partner’s money does not take what a cut has left for an earlier excess', () => {
    const roof = new MemoryRoof({ cycle: null }, 13);
    roof.receive(7, { preRent: 100 }).pay(7).plan(7, 90).receive(8, { preRent: 100 });
    roof.receive(9, { preRent: 0 }).handOver({ from: 10 }).receive(10, { preRent: 0, deduction: 150 });
    expect(roof.payableOf(8, 'A')).to.equal(0);
    roof.decide('CUT', '0', { month: monthOf(8) });
    expect(roof.decide('CUT', '0', { month: monthOf(8) })).to.equal('NOTHING_TO_CUT');
    expect(roof.payableOf(8, 'A')).to.equal(90);
  });
});
