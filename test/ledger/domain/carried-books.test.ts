/** Cases of carried months, in yuan. A bill is [rent, proposal, deduction], under the number of its month. */
import { expect } from 'chai';
import { carryBooks, isWithinCutOff, withCarried } from '../../../src/domain/ledger/carried-books.ts';
import { checkProposals } from '../../../src/domain/ledger/proposal-check.ts';
import { MemoryStation, monthOf } from './memory-station.ts';

/** Nothing is left to pay for June to August. Today is in September. */
const makeStation = () =>
  new MemoryStation()
    .receive({ 6: [100, 0, 10], 7: [100, 190], 8: [100, 60] })
    .pay(7)
    .pay(8);

type Case = readonly [what: string, event: (station: MemoryStation) => unknown, toMonth: number | null];

const CASES: readonly Case[] = [
  ['months without a rest are carried', () => {}, 8],
  ['a rejected bill is carried', (s) => s.push({ 8: [100, 100] }).reject(8), 8],
  ['a bill with a rest is not carried', (s) => s.push({ 8: [100, 60.01] }), 7],
  [
    'a bill in an order is not carried',
    (s) =>
      s
        .push({ 8: [100, 100] })
        .order(8)
        .push({ 8: [100, 60] }),
    7,
  ],
  [
    'a bill with a kept excess is not carried',
    (s) =>
      s
        .push({ 8: [100, 130] })
        .approve(8, { keepsExcess: true })
        .pay(8),
    7,
  ],
  ['no month after the cut-off is carried', (s) => s.setCycle('LAST_QUARTER'), 6],
  [
    'with LAST_BILL, nothing is carried unless we have a bill for the last carried month',
    (s) => s.setCycle('LAST_BILL').setOurRents({ 9: 100 }).ourRents.delete(8),
    null,
  ],
  ['nothing is carried if the oldest bill has a rest', (s) => s.push({ 6: [100, 1] }), null],
  ['nothing is carried at a station that was sold', (s) => s.sell(9), null],
];

describe('carried months', () => {
  for (const [what, event, toMonth] of CASES)
    it(`ACC-19 ${what}`, () => {
      const station = makeStation();
      event(station);
      expect(carryBooks(station.books(), monthOf(8))?.toMonth ?? null).to.equal(toMonth && monthOf(toMonth));
    });

  it('ACC-19 the sums stand for the months up to the given one, and further months are added to them', () => {
    const books = makeStation().books();
    const july = carryBooks(books, monthOf(7))!;
    const sums = {
      ourRent: '200.00',
      deductions: '10.00',
      acceptedDifferences: '0.00',
      paid: '190.00',
      hasProposals: true,
    };
    expect(july).to.deep.equal({ toMonth: monthOf(7), sums: { ...sums, ourLastMonth: monthOf(7) } });
    expect(carryBooks(withCarried(books, july), monthOf(7))).to.equal(null);
    expect(carryBooks(withCarried(books, july), monthOf(8))).to.deep.equal(carryBooks(books, monthOf(8)));
  });

  for (const [proposal, result] of [
    [140, 'PASSED'],
    [140.01, 'HELD'],
  ] as const)
    it(`ACC-19 with 40 left in the carried months, a proposal of ${proposal} on a rent of 100 is ${result}`, () => {
      const books = makeStation()
        .receive({ 9: [100, proposal] })
        .books();
      const { judgements } = checkProposals(withCarried(books, carryBooks(books, monthOf(8))!));
      expect(judgements.get(monthOf(9))).to.include({ result });
    });

  it('ACC-19 AMT-4 the sums have an accepted difference of 30, and lack a rejected deduction', () => {
    const station = new MemoryStation()
      .setOurRents({ 7: 100 })
      .push({ 7: [130, 'RENT'] })
      .pay(7);
    const books = station
      .receive({ 8: [100, 10, 90], 9: [100, 201] })
      .reject(8)
      .books();
    const { judgements } = checkProposals(withCarried(books, carryBooks(books, monthOf(8))!));
    expect(judgements.get(monthOf(9))).to.include({ excess: '1.00' });
  });

  it('ACC-19 a month is not carried if only our own bill has its deduction', () => {
    const books = makeStation().books();
    const ourRents = [{ month: monthOf(5), amount: '100.00', deduction: '30.00' }, ...books.ourRents];
    expect(carryBooks({ ...books, ourRents }, monthOf(8))).to.equal(null);
  });

  it('ACC-19 a RENT bill is checked even if all proposals are carried', () => {
    const books = makeStation()
      .push({ 9: [100, 'RENT'] })
      .books();
    const { judgements } = checkProposals(withCarried(books, carryBooks(books, monthOf(8))!));
    expect(judgements.get(monthOf(9))).to.include({ result: 'HELD', excess: '60.00' });
  });

  for (const [cycle, isUsed] of [
    ['LAST_MONTH', true],
    ['LAST_QUARTER', false],
  ] as const)
    it(`ACC-19 sums up to August are ${isUsed ? 'used' : 'not used'} in September with ${cycle}`, () => {
      const carried = carryBooks(makeStation().books(), monthOf(8))!;
      expect(isWithinCutOff(carried, { cycle, currentMonth: monthOf(9) })).to.equal(isUsed);
    });
});
