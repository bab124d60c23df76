/**
 * The check of proposals: a station with proposals is never paid more than our own books say it has earned, unless a
 * person has approved the excess (AMT-4). It also finds the bills that are not due under a payment cycle (AMT-3).
 *
 * The check is made for one partner, one of our stations, and each period of owner and project company (AMT-10). It
 * takes the bills with an outstanding amount, oldest first, and compares each amount with two sums: what the period had
 * earned by the bill's month, and what it has earned by today. A bill that passes claims its outstanding amount, so
 * later bills have less.
 *
 * Examples are in yuan, and "100/130" is our rent of 100 with a proposal of 130. With 100/100 in July and 100/200 in
 * August, July passes, and August is held with an excess of 100.
 *
 * A clerk can approve such a bill, and can let the household keep the excess. A "kept excess" is added to the opening
 * balance, so that it is not recovered from later months (AMT-5).
 */

import { type Amount, amount, lesserOf, maxOfZeroAnd, moneyText, sumOf } from '../money.ts';
import { laterMonth } from '../month.ts';
import { asOnePeriod, periodsOf, withKept } from './books-by-period.ts';
import {
  type ApprovedFigures,
  type CheckedBill,
  cutOffIn,
  type EarnedSum,
  isOpen,
  isUpTo,
  netRentOf,
  type PeriodBooks,
  type ProposalApproval,
  type StationBooks,
  sumByMonth,
  sumByToday,
  sumOfOutstanding,
  sumWhere,
} from './earned-sums.ts';
import { lastBillMonthOf } from './payment-terms.ts';
import { outstandingOf, worthOf } from './worth.ts';

/** One round is usually enough. If more would lapse after the last, the next refresh continues. */
const LAPSE_ROUNDS_MAX = 200;

export const PROPOSAL_RESULTS = ['PASSED', 'HELD', 'NOT_DUE', 'APPROVED'] as const;
export type ProposalResult = (typeof PROPOSAL_RESULTS)[number];

export const RESULTS_NEEDING_APPROVAL: readonly ProposalResult[] = ['HELD', 'NOT_DUE'];

/** Whether the bill needs an approval to be paid now. */
export function needsApproval(result: ProposalResult | null | undefined): boolean {
  return RESULTS_NEEDING_APPROVAL.some((one) => one === result);
}

export interface Judgement {
  readonly result: ProposalResult;
  readonly rest: string;
  /** The sum to show to a clerk: the one that gives the excess, or else the one by today. */
  readonly sum: EarnedSum;
  /** The amount that our books lack even when the bill is due: 30 for 100/130. */
  readonly excess: string;
  /** The part of the outstanding amount that our books cover only after a later cut-off. An approval pays it early. */
  readonly early: string;
  /** The last month whose rent covers `early`. */
  readonly waitsFor: string;
  /** The excess may be rent of another owner or project company, so it cannot be approved. */
  readonly crossesPeriods: boolean;
  readonly figures: ApprovedFigures;
}

export interface StationVerdict {
  /** By month. Rejected bills, and bills without an outstanding amount or a proposal, have none. */
  readonly judgements: ReadonlyMap<string, Judgement>;
  /** The months whose approval has ended. */
  readonly endedApprovals: ReadonlySet<string>;
  /** By month: the part of a kept excess that the caller must subtract from the stored opening balance. */
  readonly lapsed: ReadonlyMap<string, string>;
  /** The books after this subtraction. The judgements are based on them. */
  readonly books: StationBooks;
}

/** Judges a station's bills, and finds the approvals and kept excesses that no longer apply. */
export function checkProposals(books: StationBooks): StationVerdict {
  const endedApprovals = new Set<string>();
  // When an approval ends, other bills can pass. Their claims can end further approvals, so the check is repeated.
  for (;;) {
    const isApproved = ({ approval, month }: CheckedBill) =>
      approval !== null && !approval.isEnded && !endedApprovals.has(month);
    const bills = books.bills.map((bill) =>
      endedApprovals.has(bill.month) ? { ...bill, keptNow: '0.00' } : bill,
    );
    const { lapsed, reduced } = reduceKept({ ...books, bills }, isApproved);
    const judgements = judgeBills(reduced, isApproved);
    const grown = books.bills.filter(
      (bill) => isApproved(bill) && hasEnded(bill.approval!, judgements.get(bill.month)),
    );
    if (grown.length === 0) return { judgements, endedApprovals, lapsed, books: reduced };
    for (const { month } of grown) endedApprovals.add(month);
  }
}

/**
 * A lower kept excess can change which rent a payment covers, and then more of it can lapse. That may go on fen by fen,
 * so the step is doubled as long as the same amounts lapse after it.
 */
function reduceKept(
  books: StationBooks,
  isApproved: (bill: CheckedBill) => boolean,
): { lapsed: Map<string, string>; reduced: StationBooks } {
  const lapsed = new Map<string, string>();
  let reduced = books;
  let found = findLapsedAtStation(reduced, isApproved);
  for (let round = 0, times = 1; found.size > 0 && round < LAPSE_ROUNDS_MAX; round++) {
    const step = [...found].map(([month, gone]) => [month, amount(gone).times(times)] as const);
    const next = step.reduce((some, [month, gone]) => withKept(some, month, gone.negated()), reduced);
    const after = findLapsedAtStation(next, isApproved);
    const isSame = [...after].join() === [...found].join();
    if (isSame || times === 1) {
      for (const [month, gone] of step) lapsed.set(month, moneyText(gone.plus(lapsed.get(month) ?? 0)));
      [reduced, found] = [next, after];
    }
    times = isSame ? 2 * times : 1;
  }
  return { lapsed, reduced };
}

/**
 * Checks each kept excess against its own period and against the whole station, and takes the larger reduction. For
 * example, a buyer keeps 200 of September's 100/300. Then our bills of 100 arrive for July and August, which belong to
 * the seller. The 200 were the seller's rent, so they are taken back (AMT-10).
 */
function findLapsedAtStation(
  books: StationBooks,
  isApproved: (bill: CheckedBill) => boolean,
): Map<string, string> {
  if (books.bills.every(({ kept }) => amount(kept).isZero())) return new Map();
  const periods = periodsOf(books);
  const lapsed = findLapsed(asOnePeriod(books), isApproved);
  for (const period of periods.length === 1 ? [] : periods)
    for (const [month, gone] of findLapsed(period, isApproved))
      if (amount(gone).greaterThan(amount(lapsed.get(month)))) lapsed.set(month, gone);
  return lapsed;
}

/**
 * Finds the part of each kept excess that neither its own month nor a later one needs. Left in the opening balance, it
 * would be a credit for later proposals. For example, a household keeps 500 of 100/600. If the proposal is lowered to
 * 120, only 20 are still needed, and 480 lapse (AMT-5).
 */
function findLapsed(books: PeriodBooks, isApproved: (bill: CheckedBill) => boolean): Map<string, string> {
  const keeping = books.bills.filter(({ kept }) => !amount(kept).isZero());
  const lapsed = new Map<string, string>();
  // With LAST_BILL, July's sum includes our later bills. August's rent of 100 would then seem to cover the 30 that were
  // kept in July, although August's own proposal needs it.
  const cycle = books.cycle === 'LAST_BILL' ? null : books.cycle;
  let opening = amount(books.opening).minus(sumOf(keeping.map(({ kept }) => kept)));
  for (const bill of keeping) {
    const claiming = books.bills.filter(
      (one) => isOpen(one) && (one.month < bill.month || one.isInOrder || isApproved(one)),
    );
    const without = { ...books, cycle, opening: moneyText(opening) };
    let unneeded = amount(bill.kept);
    for (const month of listMonthsThatMayNeed(books, bill, isApproved(bill))) {
      const claimed = sumOfOutstanding(claiming.filter((one) => one.month <= month));
      const { available } = sumByMonth(without, month, claimed);
      unneeded = lesserOf(unneeded, maxOfZeroAnd(amount(bill.kept).plus(available)));
    }
    if (!unneeded.isZero()) lapsed.set(bill.month, moneyText(unneeded));
    opening = opening.plus(bill.kept).minus(unneeded);
  }
  return lapsed;
}

/**
 * The months for which a bill's kept excess may stay. While the bill is approved, these are its own and all later ones.
 * After that, only its own month counts, and only if money has left for it or may leave.
 */
function listMonthsThatMayNeed(books: PeriodBooks, bill: CheckedBill, isApproved: boolean): string[] {
  if (isApproved)
    return [...books.bills, ...books.payments]
      .map(({ month }) => month)
      .filter((month) => month >= bill.month);
  const paid = sumWhere(books.payments, (month) => month === bill.month);
  return bill.isInOrder || paid.greaterThan(0) ? [bill.month] : [];
}

/**
 * Judges the bills by the books as they are. It ends no approval and reduces no kept excess.
 * @param isApproved such a bill has the result APPROVED, whatever its figures are
 */
export function judgeBills(
  books: StationBooks,
  isApproved: (bill: CheckedBill) => boolean,
): Map<string, Judgement> {
  const periods = periodsOf(books);
  const judgements = new Map(periods.flatMap((period) => [...judgePeriod(period, isApproved)]));
  const isClaiming = (bill: CheckedBill) =>
    isOpen(bill) && (bill.isInOrder || !needsApproval(judgements.get(bill.month)!.result));
  for (const own of periods)
    for (const { month } of own.bills) {
      const one = judgements.get(month);
      if (one === undefined || amount(one.excess).isZero()) continue;
      const others = periods.filter((other) => other !== own);
      const crossesPeriods = others.some((other) =>
        hasUnclaimedRent(other, lastBillMonthOf(books.cycle, month), isClaiming),
      );
      judgements.set(month, { ...one, crossesPeriods });
    }
  return judgements;
}

/**
 * Whether a period has rent up to this month that none of its own bills claims. If the seller's July is 100/0, an excess
 * in the buyer's September may be that rent. If July is 100/100, it cannot be.
 */
function hasUnclaimedRent(
  books: PeriodBooks,
  upToMonth: string,
  isClaiming: (bill: CheckedBill) => boolean,
): boolean {
  if (books.fromMonth !== null && books.fromMonth > upToMonth) return false;
  const bills = books.bills.filter((bill) => bill.month <= upToMonth);
  // If our bill is missing, the partner's rent counts instead. Otherwise that rent could be approved for another owner.
  const lackingOurs = bills.filter(
    (bill) => bill.verdict !== 'UNQUALIFIED' && !books.ourRents.some(({ month }) => month === bill.month),
  );
  const claimed = sumOfOutstanding(bills.filter(isClaiming)).minus(
    sumOf(lackingOurs.map(({ rent }) => rent)),
  );
  return amount(sumByMonth({ ...books, cycle: null }, upToMonth, claimed).available).greaterThan(
    books.allowance,
  );
}

function judgePeriod(books: PeriodBooks, isApproved: (bill: CheckedBill) => boolean): Map<string, Judgement> {
  const { hasProposals } = books;
  const open = books.bills.filter(isOpen);
  const cutOff = cutOffIn(books, books.currentMonth);
  const judgements = new Map<string, Judgement>();
  const beyondAllowance = (over: Amount) => (over.greaterThan(books.allowance) ? over : amount(null));
  let claimed = amount(null);
  for (const bill of open) {
    const outstanding = outstandingOf(bill);
    // Later bills come first if they are ordered or approved: with August's 100/200 in an order, July's 100/100 is held.
    const reserved = open.filter(
      (later) => later.month > bill.month && (later.isInOrder || isApproved(later)),
    );
    const byMonth = sumByMonth(books, bill.month, claimed);
    const byToday = sumByToday(books, claimed.plus(sumOfOutstanding(reserved)));
    const overOf = (sum: EarnedSum) => {
      // A station without proposals is not compared with our books. Only rent that is taken holds its bills (OWE-14).
      const taken = lesserOf(
        outstanding,
        sumWhere(books.taken, (month) => month === bill.month),
      );
      return beyondAllowance(hasProposals ? outstanding.minus(sum.available) : taken);
    };
    const [overByMonth, overByToday] = [overOf(byMonth), overOf(byToday)];
    const isAfterCutOff = !isUpTo(bill.month, cutOff);
    const isComing = (month: string) => !isUpTo(month, cutOff) && month <= bill.month;
    const comingRent = sumWhere(books.ourRents, isComing);

    let result: ProposalResult = 'PASSED';
    if (isApproved(bill)) result = 'APPROVED';
    else if (!overByMonth.isZero()) result = 'HELD';
    else if (!overByToday.isZero())
      result = outstanding.lessThanOrEqualTo(comingRent.plus(books.allowance)) ? 'NOT_DUE' : 'HELD';
    else if (bill.paymentBasis === 'RENT' && isAfterCutOff) result = 'NOT_DUE';

    // A later bill that was paid or ordered before it was due has used this bill's rent. That is no excess as far as its
    // own rent will replace the money. Example: only August is due, and September's 100/100 is paid. August's 100/130
    // then lacks 130 today, of which 100 are early and 30 are its excess.
    const isEarly = (month: string) => month > bill.month && !isUpTo(month, cutOff);
    const takenEarly = sumOfOutstanding(reserved.filter(({ month }) => isEarly(month))).plus(
      sumWhere(books.payments, isEarly),
    );
    const overForGood = beyondAllowance(
      overByToday.minus(netRentOf(books, isComing)).minus(lesserOf(takenEarly, netRentOf(books, isEarly))),
    );
    const isTodayDecisive = overByMonth.isZero() || overForGood.greaterThan(overByMonth);
    const excess = isTodayDecisive ? overForGood : overByMonth;
    const notCovered =
      bill.paymentBasis === 'RENT' && isAfterCutOff ? outstanding : lesserOf(outstanding, overByToday);
    const ahead = [...reserved, ...books.payments.filter((one) => !amount(one.amount).isZero())];
    judgements.set(bill.month, {
      result,
      rest: moneyText(outstanding),
      sum: isTodayDecisive ? byToday : byMonth,
      excess: moneyText(excess),
      early: moneyText(maxOfZeroAnd(notCovered.minus(excess))),
      waitsFor: ahead
        .map(({ month }) => month)
        .filter(isEarly)
        .reduce(laterMonth, bill.month),
      crossesPeriods: false,
      figures: {
        worth: moneyText(worthOf(bill)),
        overByMonth: moneyText(overByMonth),
        overByToday: moneyText(overByToday),
        overForGood: moneyText(overForGood),
      },
    });
    if (bill.isInOrder || result === 'PASSED' || result === 'APPROVED') claimed = claimed.plus(outstanding);
  }
  return judgements;
}

/**
 * The record that replaces an ended approval. If 100/120 was paid with 20 kept and then becomes 100/130, the household
 * keeps the 20. The record says to which bill they belong, so that they can still lapse.
 * @param kept the remaining part of its kept excess
 */
export function endedApprovalOf(approval: ProposalApproval, kept: string): ProposalApproval | null {
  return amount(kept).isZero() ? null : { ...approval, kept, isEnded: true };
}

/**
 * An approval covers only the figures that the clerk saw. It ends if 100/130 becomes 110/140, or 99.99/130. It stays if
 * a figure falls, and once the bill has no outstanding amount.
 */
function hasEnded(approved: ApprovedFigures, now: Judgement | undefined): boolean {
  if (now === undefined) return false;
  const names = ['worth', 'overByMonth', 'overByToday'] as const;
  const hasGrown = names.some((name) => amount(now.figures[name]).greaterThan(approved[name]));
  const excess = amount(now.excess);
  const hasExcessGrown = excess.greaterThan(approved.overByMonth) && excess.greaterThan(approved.overForGood);
  return now.crossesPeriods || hasGrown || hasExcessGrown;
}
