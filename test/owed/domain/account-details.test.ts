/** Write-offs, second payments, waiting bank results and the age of open work. `story.ts` has the defaults. */
import { expect } from 'chai';
import { coverRents } from '../../../src/domain/owed/cover.ts';
import { listMonthsOfOtherBills } from '../../../src/domain/owed/covered-months.ts';
import { findOpenShortfall } from '../../../src/domain/owed/shortfall.ts';
import { monthOf, numberOf } from '../../ledger/domain/memory-station.ts';
import type { MemoryRoof } from './memory-roof.ts';
import { station } from './story.ts';

describe('the details of an account', () => {
  it('OWE-3 the last payment is the newest that the owner has really got', () => {
    const roof = station()
      .sellFrom(10)
      .propose([100, 100, 100])
      .submit(9)
      .payByHand(7, 0)
      .payByHand(7, 5)
      .payByHand(10, 10)
      .book(8, 20, null)
      .payByHand(7, 30)
      .payByHand(7, 40);
    for (const [at, payment] of roof.payments.entries()) payment.time = `2025-10-0${9 - at}`;
    roof.payments[2]!.id += '/offset';
    expect(roof.accounts().map(({ lastPayment }) => lastPayment?.amount)).to.deep.equal(['20.00', '10.00']);
  });

  it('OWE-3 OWE-5 an owner whose sale was taken back keeps the name, and the debt is open work at once', () => {
    const roof = station().book(7, 100, '9');
    roof.payments[0]!.householdName = 'Zhao';
    expect(roof.accounts().map(({ householdName }) => householdName)).to.deep.equal([null, 'Zhao']);
    expect(roof.itemsOfOwner('9')).to.deep.equal(['7 PAID_TOO_MUCH -100!']);
  });

  it('OWE-3 rent is due in its due month, and is still owed while its bank result waits', () => {
    const roof = station({ cycle: 'LAST_MONTH' }).receive(9).receive(10).payByHand(9, 140);
    roof.payments[0]!.state = 'REPORTED';
    expect(roof.itemsOfOwner()).to.deep.equal(['9 IN_ORDER 100', '10 IN_ORDER 40', '10 NOT_PROPOSED 60']);
  });

  it('OWE-3 of a partner that pays its households itself, only our overpayment is open', () => {
    const roof = station({ basis: 'RENT' }).propose([0, 0]).payByHand(7, 120);
    roof.mappings[0]!.paysItself = true;
    expect(roof.itemsOfOwner()).to.deep.equal(['7 BILL_OVERPAID -20!']);
  });

  it('OVP-1 a bill’s write-off lowers its newest payment, and only while the bill is overpaid', () => {
    const roof = station({ basis: 'RENT' }).receive(7).pay(7).sellFrom(8).payByHand(7, 30, 8);
    roof.billOf(7)!.writtenOff = '30.00';
    expect(roof.openItems()).to.deep.equal(['', '']);
    expect(roof.settle(roof.payments[1]!, 0).openItems()).to.deep.equal(['', '']);
  });

  it('OWE-1 of two partners’ rents for one month, the paid one counts, unless its payment comes back', () => {
    const roof = station().propose([100, 100]).pay(7).pay(8).handOver({ from: 8 }).plan(8, 60);
    expect(roof.itemsOfOwner()).to.deep.equal([]);
    expect(roof.settle(roof.payments[1]!, 0).accounts()[0]!.balance).to.equal('60.00');
  });

  it('OWE-2 OWE-7 a prepaid 0.50 is allocated to a later opening balance', () => {
    const roof = station({ allowance: 1, opening: 50 }).payByHand(5, 0.5);
    expect(roof.itemsOfOwner()).to.deep.equal(['6 NOT_PROPOSED 49.5']);
  });

  it('PAY-8 a second payment is earned only up to the approved amount', () => {
    const roof = station()
      .receive(8, { preRent: 100 })
      .pay(8)
      .handOver({ from: 8 })
      .receive(8, { preRent: 100 });
    roof.billOf(8)!.second = { worth: '100.00', paidToOthers: '100.00' };
    expect(roof.refresh().itemsOfOwner()).to.deep.equal([]);
    expect(roof.checks()).to.deep.equal({ B8: 'PASSED 0' });
    expect(roof.payByHand(8, 70).payByHand(8, 50).itemsOfOwner()).to.deep.equal(['8 BILL_OVERPAID -20!']);
  });

  it('PAY-8 an ordered or paid quarter keeps its earlier months from the next partner', () => {
    const monthsOf = (roof: MemoryRoof) =>
      listMonthsOfOtherBills(roof.books(), coverRents(roof.books())).map(({ month }) => numberOf(month));
    const quarter = () => station().propose([0, 0, 300]);
    expect(
      [quarter(), quarter().submit(9), quarter().pay(9)].map((roof) => monthsOf(roof.handOver({ from: 10 }))),
    ).to.deep.equal([[], [7, 8], [7, 8]]);
    expect(monthsOf(quarter().pay(9))).to.deep.equal([]);
  });

  it('OWE-4 OWE-7 a rounding of 0.50 is no payment of the buyer’s rent', () => {
    const roof = station({ allowance: 1 }).propose([0, 100.5]).pay(8).sellFrom(8);
    expect(roof.itemsOfOwner()).to.deep.equal(['8 ROUNDING -0.5']);
  });

  it('OWE-4 a payment to the seller after the sale pays the buyer’s rent as it is then', () => {
    const roof = station().sellFrom(8).receive(8).payByHand(8, 130, 7).receive(8, { rent: 150 });
    expect(roof.openItems()[1]).to.equal('8 PAID_TO_OTHER_OWNER 100!, 8 NOT_PROPOSED 50');
  });

  it('OWE-5 the rent of a last month is open work as soon as its bill is verified', () => {
    const roof = station().endMapping(10).plan(10, 100).push(10);
    expect([roof.itemsOfOwner(), roof.judge(10, 'VERIFIED').itemsOfOwner()]).to.deep.equal([
      ['10 NOT_PROPOSED 100'],
      ['10 NOT_PROPOSED 100!'],
    ]);
  });
});

const FORGOTTEN = [0, 100, 100, 100];
const SHORTFALLS: readonly [
  what: string,
  roof: () => MemoryRoof,
  open: [month: number, yuan: number] | null,
][] = [
  ['is open work after three further bills', () => station().propose(FORGOTTEN), [7, 100]],
  [
    'does not age with an unverified bill',
    () => station().propose(FORGOTTEN).push(10, { preRent: 100 }),
    null,
  ],
  [
    'does not age with another partner’s bill',
    () => station().propose([0, 100, 100]).handOver({ from: 10 }).receive(10),
    null,
  ],
  ['includes an opening balance', () => station({ opening: 50 }).propose([100, 100, 100, 100]), [7, 50]],
  ['leaves out frozen amounts', () => station().propose([60, 60, 60, 60], { freeze: 40 }), null],
  ['leaves out the buyer’s rent', () => station().sellFrom(8).propose([0, 0, 0, 0]), [7, 100]],
  [
    'ages anew when a later deduction lowers it',
    () => station().propose(FORGOTTEN).push(11).setOurs(11, { deduction: 130 }),
    null,
  ],
  ['begins with the bill that is short', () => station().propose([100, ...FORGOTTEN]), [8, 100]],
  ['ends when the partner catches up', () => station().propose([...FORGOTTEN, 200]), null],
  [
    'stays open work when the partner catches up in part',
    () => station().propose([...FORGOTTEN, 130]),
    [7, 70],
  ],
  [
    'has only the amount that was added since the partner last caught up',
    () => station().propose([0, 150, 80, 100, 100]),
    [9, 20],
  ],
];

describe('the shortfall of a partner’s proposals', () => {
  for (const [what, makeRoof, open] of SHORTFALLS)
    it(`OWE-12 ${what}`, () => {
      const books = makeRoof().books();
      const found = findOpenShortfall(books, coverRents(books).rents, { ownerId: '0', partnerOrgId: 'A' });
      expect(found && [found.month, Number(found.amount)]).to.deep.equal(open && [monthOf(open[0]), open[1]]);
    });
});
