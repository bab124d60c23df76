/** The lease is 1,000 a year unless a case says otherwise, so our bills are 83.33. */
import { expect } from 'chai';
import * as fc from 'fast-check';
import { type BilledMonth, findRoundedMonths } from '../../../src/domain/ledger/period-rounding.ts';
import { amount, greaterOf, moneyText, sumOf } from '../../../src/domain/money.ts';
import { addMonths } from '../../../src/domain/month.ts';
import { splitPeriod } from '../../../src/domain/pushes/period-split.ts';
import { exactRentOfMonths, type PlanRow, rentOfMonth } from '../../../src/domain/rent-plans/rent-plan.ts';
import { assertPromise } from '../../support/run/promises.ts';

const yearly = (price: number | string, firstDay = '2020-01-01', lastDay = '2044-12-31'): PlanRow => ({
  ...{ firstDay, lastDay, unit: 'YEAR', price: String(price), panels: null },
});
const LEASE = [yearly(1000)];
const same = (count: number): number[] => Array(count).fill(0);
const plusFen = (rent: string | null, fen: number) =>
  moneyText(amount(rent).plus(amount(String(fen)).dividedBy(100)));

/** @param fen for each month, the partner's rent less ours; null without a bill */
function monthsOf(plan: readonly PlanRow[], first: string, fen: readonly (number | null)[]): BilledMonth[] {
  return fen.map((more, at) => {
    const month = addMonths(first, at);
    const ours = rentOfMonth(plan, month);
    return { month, ours, theirs: more === null ? null : plusFen(ours, more), committed: null };
  });
}

const roundedIn = (plan: readonly PlanRow[], months: readonly BilledMonth[]) =>
  [...findRoundedMonths(plan, months)].sort().join(' ');

type Case = readonly [
  title: string,
  first: string,
  fen: (number | null)[],
  rounded: string,
  plan?: PlanRow[],
];
const CASES: readonly Case[] = [
  ['twelve bills of 83.33 need no rounding', '2025-01', same(12), ''],
  ['83.37 in December completes the year', '2025-01', [...same(11), 4], '2025-12'],
  ['83.37 may stand in any month', '2025-01', [4, ...same(11)], '2025-01'],
  ['the fen may be spread', '2025-01', [1, 1, 1, 1, ...same(8)], '2025-01 2025-02 2025-03 2025-04'],
  ['one fen more is a difference', '2025-01', [...same(11), 5], ''],
  ['one fen less is a difference', '2025-01', [...same(11), 3], ''],
  ['eleven bills are no year', '2025-01', [null, ...same(10), 4], ''],
  ['a quarter of 250', '2025-04', [0, 0, 1], '2025-06'],
  ['a quarter of 250.01 borrows nothing from its neighbours', '2025-04', [0, 0, 0, 1, 1, 0, 0, 0], ''],
  ['three months across two quarters are no period', '2025-02', [0, 0, 1], ''],
  ['a half-year of 500', '2025-07', [...same(5), 2], '2025-12'],
  ['a year from July', '2025-07', [...same(11), 4], '2026-06'],
  ['the second year', '2025-07', [...same(11), 4, ...same(11), 4], '2026-06 2027-06'],
  ['no month serves two years', '2025-01', [4, ...same(11), 4], '2025-01'],
  ['a year does not repeat its quarter’s fen', '2025-01', [0, 0, 1, ...same(8), 4], '2025-03'],
  ['a year takes the fen that its quarter has left', '2025-01', [0, 0, 1, ...same(8), 3], '2025-03 2025-12'],
  ['amounts that cancel out are no rounding', '2025-01', [-1000, 1000, 1], ''],
  ['a real difference spoils only its own period', '2025-01', [700, 0, 1, 0, 0, 1], '2025-06'],
  ['a year of 2,000 is below our bills', '2025-01', [...same(11), -4], '2025-12', [yearly(2000)]],
  ['a partner may round down', '2025-01', [-1, -1, 1], '2025-01 2025-02 2025-03', [yearly(2000)]],
  ['a lease of 1,200 has no rounding', '2025-01', [-1, 0, 1], '', [yearly(1200)]],
  ['a lease of 999.96 has none either', '2025-01', [...same(11), 4], '', [yearly('999.96')]],
  ['the lease begins within the year', '2025-04', [...same(8), 3], '2025-12', [yearly(1000, '2025-04-01')]],
  ['a new lease’s first months are no period', '2025-01', [0, 1], '', [yearly(1000, '2025-01-01')]],
  ['nor are its last months', '2025-02', [...same(10), 4], '', [yearly(1000, '2025-01-01', '2025-12-31')]],
  [
    'the lease ends on the 15th',
    '2025-01',
    [...same(10), 3],
    '2025-11',
    [yearly(1000, '2025-01-01', '2025-11-15')],
  ],
  [
    'the price rises within the year',
    '2025-01',
    [...same(11), 4],
    '2025-12',
    [yearly(1000, '2020-01-01', '2025-06-30'), yearly(1300, '2025-07-01')],
  ],
];

describe('the rounding of a period', () => {
  for (const [title, first, fen, rounded, plan = LEASE] of CASES)
    it(`DIF-18 ${title}`, () => expect(roundedIn(plan, monthsOf(plan, first, fen))).to.equal(rounded));

  it('DIF-18 each of our bills must have the plan’s rent', () => {
    const year = monthsOf(LEASE, '2025-01', [...same(11), 4]);
    expect(roundedIn([], year)).to.equal('');
    for (const ours of [null, '83.34'])
      expect(roundedIn(LEASE, year.with(2, { ...year[2]!, ours }))).to.equal('');
  });

  it('DIF-18 fen that December has paid are not paid again with a corrected March', () => {
    const year = monthsOf(LEASE, '2025-01', [0, 0, 1, ...same(8), 4]);
    expect(roundedIn(LEASE, year.with(11, { ...year[11]!, committed: '83.37' }))).to.equal('');
  });

  it('DIF-18 an earlier month cannot take the period of fen that are paid', () => {
    const months = monthsOf(LEASE, '2025-01', [0, 0, 4, ...same(11), 4, 1, ...same(8)]);
    const paid = months.map((one, at) => (at < 12 ? one : { ...one, committed: one.theirs }));
    expect(roundedIn(LEASE, paid)).to.equal('2026-04');
  });

  it('DIF-18 IMP-61 a lease’s exact rent matches after its split, and one fen more does not', () => {
    const cases = fc.record({
      fen: fc.integer({ min: 20_000, max: 900_000 }),
      length: fc.constantFrom(3, 6, 12),
      day: fc.constantFrom('01', '02', '16', '28'),
    });
    const trial = { runs: 300, cases, percentsMin: { rounded: 30 } };
    return assertPromise('split periods', trial, ({ fen, length, day }) => {
      const plan = [yearly(plusFen(null, fen), `2025-01-${day}`)];
      const months = monthsOf(plan, '2025-01', same(length));
      const exact = exactRentOfMonths(
        plan,
        months.map(({ month }) => month),
      );
      const differingOf = (rent: string) => {
        const split = splitPeriod(
          { rent, settlementAmount: null, preRent: null, freezeAmount: null, deductionAmount: null },
          months.map(({ month, ours: ourRent }) => ({
            ...{
              month,
              ourRent,
              basis: 'RENT',
              isLeased: true,
              billed: null,
              isPaid: false,
              isInOrder: false,
            },
          })),
        );
        const billed = months.map((one, at) => ({
          ...one,
          theirs: 'bills' in split ? split.bills[at]!.rent : null,
        }));
        const rounded = findRoundedMonths(plan, billed);
        return billed.filter(({ month, theirs, ours }) => theirs !== ours && !rounded.has(month));
      };
      const ours = sumOf(months.map((one) => one.ours));
      expect(differingOf(exact)).to.deep.equal([]);
      // Each quarter is rounded for itself, so several of them may exceed their exact sum.
      const most = [3, 6, 12].reduce((sum, size) => greaterOf(sum, sumOfPeriods(plan, months, size)), ours);
      expect(differingOf(plusFen(moneyText(most), length === 3 ? 1 : 2))).not.to.deep.equal([]);
      return [!ours.equals(exact) && 'rounded'];
    });
  });

  it('DIF-18 whatever is pushed and paid, rounding never pays more than the lease, and no order matters', () => {
    const step = fc.record({
      at: fc.oneof(fc.constantFrom(2, 5, 11, 23), fc.nat(23)),
      fen: fc.constantFrom(0, 1, 1, 2, 3, 4, 4, 5),
      pays: fc.boolean(),
    });
    const cases = fc.record({
      price: fc.constantFrom(1000, 1300, 2170),
      firstMonth: fc.constantFrom('2025-01', '2025-04', '2025-07'),
      steps: fc.array(step, { minLength: 1, maxLength: 12 }),
    });
    const trial = { runs: 400, cases, percentsMin: { 'rounding paid': 30, refused: 30 } };
    return assertPromise('pushes and payments', trial, ({ price, firstMonth, steps }) => {
      const plan = [yearly(price, `${firstMonth}-01`)];
      let months = monthsOf(plan, firstMonth, same(24));
      const kinds: (string | false)[] = [];
      for (const { at, fen, pays } of steps) {
        months = months.with(at, { ...months[at]!, theirs: plusFen(months[at]!.ours, fen) });
        const rounded = findRoundedMonths(plan, months);
        expect(findRoundedMonths(plan, months.toReversed())).to.deep.equal(rounded);
        const payable = months.map(({ month, theirs, ours, committed }) =>
          moneyText(greaterOf(amount(rounded.has(month) ? theirs : ours), amount(committed))),
        );
        expect(sumOf(payable).toNumber()).to.be.at.most(2 * price);
        if (pays) months = months.map((one, no) => ({ ...one, committed: payable[no]! }));
        kinds.push(
          pays && rounded.size > 0 && 'rounding paid',
          fen > 0 && !rounded.has(months[at]!.month) && 'refused',
        );
      }
      return kinds;
    });
  });
});

function sumOfPeriods(plan: readonly PlanRow[], months: readonly BilledMonth[], size: number) {
  const periods = Map.groupBy(
    months.map(({ month }) => month),
    (_, at) => Math.floor(at / size),
  );
  return sumOf([...periods.values()].map((period) => exactRentOfMonths(plan, period)));
}
