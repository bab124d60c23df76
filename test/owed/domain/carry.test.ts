/** The months that are replaced by their sums. `story.ts` has the defaults. */
import { expect } from 'chai';
import { calculateAccounts } from '../../../src/domain/owed/accounts.ts';
import { canCarry, carryMonths, withCarried } from '../../../src/domain/owed/carry.ts';
import { isRentCommitted } from '../../../src/domain/owed/covered-months.ts';
import { monthOf } from '../../ledger/domain/memory-station.ts';
import type { MemoryRoof } from './memory-roof.ts';
import { station } from './story.ts';

const FULL = { preRent: 100 };
const paidJuly = () => station().receive(7, FULL).pay(7);
const paidAugust = () => paidJuly().receive(8, FULL).pay(8);
const carriedOf = (roof: MemoryRoof) => carryMonths(roof.books(), calculateAccounts(roof.books()));
const openBooksOf = (roof: MemoryRoof) => withCarried(roof.books(), carriedOf(roof)!);

function withLastPayment(roof: MemoryRoof, change: object): MemoryRoof {
  Object.assign(roof.payments.at(-1)!, change);
  return roof.refresh();
}

const CASES: readonly [what: string, roof: () => MemoryRoof, toMonth: number | null][] = [
  ['all paid months are carried', paidAugust, 8],
  ['an unpaid bill is not carried', () => paidJuly().receive(8, FULL), 7],
  ['an ordered bill is not carried', () => paidJuly().receive(8, FULL).submit(8), 7],
  ['rent that is not proposed is not carried', () => paidJuly().receive(8), 7],
  ['an unverified bill without rent is not carried', () => paidJuly().push(8), 7],
  ['a held bill without rent is not carried', () => paidJuly().receive(8, { ...FULL, rent: 0 }), 7],
  [
    'a month that a later payment has paid waits for that month',
    () => station().propose([0, 150]).pay(8),
    null,
  ],
  ['a prepayment waits for its month', () => station().propose([0, 0]).payByHand(7, 150), null],
  [
    'a frozen amount that was paid is not carried',
    () => paidJuly().receive(8, { freeze: 40 }).payByHand(8, 100),
    null,
  ],
  [
    'a month waits for an offset against a later month',
    () => withLastPayment(paidJuly().receive(8, FULL).payByHand(8, 20), { id: 'order 1/1' }),
    null,
  ],
  [
    'an offset within the carried months is carried',
    () => withLastPayment(paidAugust(), { id: 'order 1/1' }),
    8,
  ],
  [
    'a later payment that is no offset does not matter',
    () => paidJuly().receive(8, FULL).payByHand(8, 20),
    7,
  ],
  [
    'a bank result that waits is not carried',
    () => withLastPayment(paidAugust().payByHand(8, 20), { state: 'REPORTED' }),
    null,
  ],
  [
    'money of an owner whose sale was taken back prevents carrying',
    () => paidAugust().book(9, 20, '99'),
    null,
  ],
  ['a sale prevents carrying', () => paidAugust().sellFrom(9), null],
  ['a second company prevents carrying', () => paidAugust().changeCompany(9), null],
  ['a second partner prevents carrying', () => paidAugust().handOver({ from: 9 }), null],
  ['a decision prevents carrying', () => paidJuly().receive(8).approve('GIVEN_UP'), null],
];

describe('the carried months of an account', () => {
  for (const [what, roof, toMonth] of CASES)
    it(`OWE-9 ${what}`, () =>
      expect(carriedOf(roof())?.toMonth ?? null).to.equal(toMonth && monthOf(toMonth)));

  it('OWE-9 a second owner and stored limits each prevent carrying', () => {
    const sold = paidJuly().sellFrom(9).books();
    expect(canCarry({ ...sold, otherOwnerLimits: null })).to.equal(false);
    expect(canCarry({ ...sold, owners: sold.owners.slice(0, 1) })).to.equal(false);
  });

  for (const [paid, balance] of [
    [99.5, '0.50'],
    [100.5, '-0.50'],
  ] as const)
    it(`OWE-9 a payment of ${paid} for 100 stays in the balance, and stays the last payment`, () => {
      const books = openBooksOf(station({ allowance: 1 }).receive(7, { preRent: paid }).pay(7));
      expect([books.bills, books.ourBills, books.payments]).to.deep.equal([[], [], []]);
      expect(calculateAccounts(books).accounts[0]).to.deep.include({
        balance,
        lastPayment: { time: null, amount: paid.toFixed(2) },
      });
    });

  it('OWE-9 a carried overpayment of 0.50 makes up for a later payment of 99.50', () => {
    const roof = station({ allowance: 1 }).receive(7, { preRent: 100.5 }).pay(7);
    const carried = carriedOf(roof)!;
    const books = withCarried(roof.receive(8, { preRent: 99.5 }).pay(8).books(), carried);
    expect(calculateAccounts(books).accounts[0]!.openItems).to.deep.equal([]);
  });

  it('OWE-9 an advance of 30 is still open after its month is carried', () => {
    const books = openBooksOf(station({ basis: 'RENT' }).receive(7, { preRent: 30 }).pay(7));
    const { openItems, balance } = calculateAccounts(books).accounts[0]!;
    expect([balance, ...openItems.map(({ reason, amount }) => `${reason} ${amount}`)]).to.deep.equal([
      '0.00',
      'ADVANCE -30.00',
    ]);
  });

  it('OWE-9 VER-14 a carried month counts as paid', () => {
    const books = openBooksOf(paidJuly().receive(8, FULL));
    expect([7, 8].map((month) => isRentCommitted(books, monthOf(month)))).to.deep.equal([true, false]);
  });
});
