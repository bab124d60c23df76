/** The promises of the check of proposals for any books. Amounts are yuan. */
import { expect } from 'chai';
import * as fc from 'fast-check';
import { periodsOf } from '../../../src/domain/ledger/books-by-period.ts';
import { carryBooks, isWithinCutOff, withCarried } from '../../../src/domain/ledger/carried-books.ts';
import type { StationBooks } from '../../../src/domain/ledger/earned-sums.ts';
import { checkProposals, type ProposalResult } from '../../../src/domain/ledger/proposal-check.ts';
import { MemoryStation, monthOf, numberOf, rounded, total } from './memory-station.ts';
import {
  anyBooks,
  anyCycle,
  assertStory,
  cutOffIn,
  deductionsOf,
  earnedRentOf,
  FIRST_MONTH,
  hasProposals,
  lastMonthPaidBy,
  makeStation,
} from './random-stations.ts';

const NEVER_SOLD = { changesMax: 0 };

function monthsWith(station: MemoryStation, result: ProposalResult): number[] {
  return [...station.bills.keys()].filter((month) => station.judgementOf(month)?.result === result);
}

/** The money that has left for these months, or may leave without a further decision. */
function committedOf(station: MemoryStation, includes: (month: number) => boolean): number {
  const isClaiming = (month: number) => station.canPay(month) || station.findOrder(month) !== undefined;
  const months = [...station.bills.keys()].filter(includes);
  return total(
    months.map((month) => station.paidFor(month) + (isClaiming(month) ? station.outstandingOf(month) : 0)),
  );
}

function verdictOf(books: StationBooks) {
  const { judgements, endedApprovals, lapsed, books: checked } = checkProposals(books);
  return {
    judgements: [...judgements],
    endedApprovals: [...endedApprovals],
    lapsed: [...lapsed],
    opening: checked.opening,
  };
}

describe('the check of proposals, for any books', () => {
  it('AMT-4 if a bill passes, all that is paid, ordered, approved or passed is earned, by its month and by today', () =>
    assertStory(
      'passed bills are earned',
      {
        runs: 1_000,
        percentMin: {
          'a passed bill': 18,
          'passed to the last fen': 3,
          'passed beside an approval': 1,
          'held by one fen': 1,
        },
      },
      anyBooks(NEVER_SOLD),
      (drawn, reach) => {
        const station = makeStation(drawn).refresh();
        const cutOff = cutOffIn(station, station.today);
        const earnedBy = (rentUpTo: number, deductionsUpTo: number) =>
          rounded(
            station.opening +
              earnedRentOf(station, (one) => one <= rentUpTo) -
              deductionsOf(station, (one) => one <= deductionsUpTo),
          );
        for (const month of hasProposals(station) ? monthsWith(station, 'PASSED') : []) {
          const [committed, earned] = [committedOf(station, () => true), earnedBy(cutOff, cutOff)];
          expect(committed, 'by today').to.be.at.most(earned);
          expect(
            committedOf(station, (one) => one <= month),
            `by month ${month}`,
          ).to.be.at.most(earnedBy(lastMonthPaidBy(station, month), month));
          reach('a passed bill');
          reach('passed to the last fen', committed === earned);
          reach('passed beside an approval', monthsWith(station, 'APPROVED').length > 0);
        }
        reach(
          'held by one fen',
          [...station.verdict.judgements.values()].some(({ excess }) => excess === '0.01'),
        );
      },
    ));

  it('AMT-5 the excess that a clerk sees for the oldest open bill is all that the books lack once every month is due', () =>
    assertStory(
      'the excess is complete',
      { runs: 1_000, percentMin: { 'an excess': 10, 'only early': 2, both: 1 } },
      anyBooks(NEVER_SOLD),
      (drawn, reach) => {
        const station = makeStation({
          ...drawn,
          months: drawn.months.map((one) => ({ ...one, approval: null })),
        }).refresh();
        const [oldest] = station.verdict.judgements;
        // Until our bill has come, the partner's rent is trusted to cover a deduction that is not due.
        const isTrusted = deductionsOf(station, (one) => !station.ourRents.has(one)) > 0;
        if (oldest === undefined || isTrusted || station.cycle === 'LAST_BILL') return;
        const [month, { excess, early }] = oldest;
        reach('an excess', excess !== '0.00');
        reach('only early', excess === '0.00' && early !== '0.00');
        reach('both', excess !== '0.00' && early !== '0.00');
        station.beginMonth(station.today + 24);
        station.opening += Number(excess);
        expect(station.refresh().judgementOf(numberOf(month))!.result).to.equal('PASSED');
      },
    ));

  it('AMT-5 INV-1 a second refresh changes nothing, so the inspection agrees with the first', () =>
    assertStory(
      'a refresh is final',
      {
        runs: 1_000,
        percentMin: { 'an ended approval': 2, 'a lapsed excess': 2, 'a kept excess that stays': 4 },
      },
      anyBooks(),
      (drawn, reach) => {
        const station = makeStation(drawn).refresh();
        const { judgements, endedApprovals, lapsed } = station.verdict;
        expect(verdictOf(station.books())).to.deep.equal({
          judgements: [...judgements],
          endedApprovals: [],
          lapsed: [],
          opening: station.verdict.books.opening,
        });
        reach('an ended approval', endedApprovals.size > 0);
        reach('a lapsed excess', lapsed.size > 0);
        reach('a kept excess that stays', station.opening > drawn.opening);
      },
    ));

  it('AMT-10 money that covers the next company’s month frees no rent before that month is due', () => {
    const station = new MemoryStation({ cycle: 'HALF_YEAR', today: 7 })
      .receive({ 4: [100, 100], 5: [100, 100], 7: [100, 0] })
      .pay(4)
      .order(5)
      .change('COMPANY', 7)
      .setOurRents({ 4: 70 });
    expect([station.refresh().canPay(5), station.beginMonth(13).refresh().canPay(5)]).to.deep.equal([
      false,
      true,
    ]);
  });

  it('AMT-5 a kept excess that lapses fen by fen has lapsed after one refresh', () => {
    const station = new MemoryStation({ cycle: 'QUARTER_AHEAD', today: 8 })
      .receive({ 4: [100, 300.01], 5: [100, 100], 6: [100, 100], 7: [100, 100], 8: [100, 100] })
      .pay(4);
    station.approve(5, { keepsExcess: true }).reject(5);
    station.approve(6, { keepsExcess: true }).pay(6).sell(5).refresh();
    expect([...station.refresh().verdict.lapsed]).to.deep.equal([]);
  });

  it('AMT-4 AMT-10 the order of payments and of the orders of different months does not matter', () =>
    // The store sorts bills and rents by month, and orders by their age. Payments come in any order.
    assertStory(
      'the order of rows',
      { runs: 500, percentMin: { 'several payments': 20, 'several orders at a sold station': 10 } },
      fc.tuple(anyBooks({ paidMonthsMax: 3 }), fc.shuffledSubarray([4, 5, 6, 7, 8, 9, 10], { minLength: 7 })),
      ([drawn, months], reach) => {
        const books = makeStation(drawn).books();
        const shuffled = <Row extends { readonly month: string }>(rows: readonly Row[]) =>
          months.flatMap((month) => rows.filter((row) => row.month === monthOf(month)));
        const { shared } = books;
        const roof = shared && { ...shared.roof, payments: shuffled(shared.roof.payments) };
        const reordered = {
          ...books,
          shared: roof && { ...shared!, roof },
          payments: shuffled(books.payments),
        };
        expect(verdictOf(reordered)).to.deep.equal(verdictOf(books));
        reach('several payments', books.payments.length > 1);
        reach('several orders at a sold station', (roof?.payments.length ?? 0) > 1);
      },
    ));

  it('AMT-7 AMT-10 a change of owner or company neither makes nor loses rent, deductions or money', () =>
    assertStory(
      'periods add up',
      { runs: 1_000, percentMin: { 'money in another period': 10, 'three periods': 10 } },
      anyBooks({ changesMin: 1, paidMonthsMax: 4 }),
      (drawn, reach) => {
        const station = makeStation(drawn);
        for (const { month } of station.orders.filter(({ isLocked }) => isLocked)) station.pay(month);
        const books = station.books();
        const periods = periodsOf(books);
        const withheld = total(station.listWithheld());
        station.changes.length = 0;
        expect([withheld]).to.deep.equal(station.listWithheld());
        reach(
          'money in another period',
          periods.flatMap(({ payments }) => payments).length > books.payments.length,
        );
        reach('three periods', periods.length === 3);
      },
    ));

  it('AMT-5 AMT-10 an excess that is kept for the newest bill goes to the account of its owner alone', () =>
    assertStory(
      'kept excesses by period',
      { runs: 500, percentMin: { 'a kept excess': 20, 'after a payment to another owner': 4 } },
      anyBooks({ changesMin: 1, paidMonthsMax: 4 }),
      (drawn, reach) => {
        // Money that one company has paid too much may cover the same owner's later months (OWE-2).
        const station = makeStation({
          ...drawn,
          changes: drawn.changes.map((one) => ({ ...one, subject: 'OWNER' })),
        });
        const month = FIRST_MONTH + drawn.months.length - 1;
        // An earlier kept excess of the bill may lapse with the new one, and change what its payment has covered.
        if (station.bills.get(month)?.approval?.keepsExcess) return;
        if (station.findOrder(month) !== undefined) station.pay(month);
        station.push({ [month]: [100, station.paidFor(month) + 1_000] }).refresh();
        // An excess above the rest also forgives a debt, which can change what earlier orders have paid for.
        if (!station.canApprove(month) || Number(station.judgementOf(month)!.excess) > 1_000) return;
        const expected = station.listWithheld();
        expected.push(total([expected.pop()!, Number(station.judgementOf(month)!.excess)]));
        expect(station.approve(month, { keepsExcess: true }).listWithheld()).to.deep.equal(expected);
        reach('a kept excess');
        reach(
          'after a payment to another owner',
          station.orders.some((one) => one.ownerId !== station.partiesIn(one.month).ownerId),
        );
      },
    ));

  it('ACC-19 carried sums give the verdict of all months, also when they were carried in steps or under other terms', () =>
    assertStory(
      'carried sums',
      {
        runs: 1_000,
        percentMin: {
          'a bill judged from sums': 18,
          'carried twice': 5,
          'a kept excess': 5,
          'sums not used': 2,
        },
      },
      fc.record({
        drawn: anyBooks({ ...NEVER_SOLD, paidMonthsMax: 5 }),
        lastMonths: fc.array(fc.integer({ min: FIRST_MONTH, max: 10 }), { minLength: 2, maxLength: 2 }),
        laterCycle: fc.option(anyCycle, { nil: undefined, freq: 2 }),
      }),
      ({ drawn, lastMonths: [first, second], laterCycle }, reach) => {
        const station = makeStation(drawn);
        const before = station.books();
        const once = carryBooks(before, monthOf(first!));
        if (once === null) return;
        const twice = carryBooks(withCarried(before, once), monthOf(second!));
        const carried = twice ?? once;
        const books = { ...before, cycle: laterCycle === undefined ? before.cycle : laterCycle };
        if (!isWithinCutOff(carried, books)) return reach('sums not used');
        const verdict = verdictOf(books);
        expect(verdictOf(withCarried(books, carried))).to.deep.equal(verdict);
        reach('a bill judged from sums', verdict.judgements.length > 0);
        reach('carried twice', twice !== null);
        reach('a kept excess', station.opening > drawn.opening);
      },
    ));
});
