/**
 * The check of proposals: a station with proposals is never paid more than our own books say it has earned, unless a
 * person has approved the excess (AMT-4). It also finds the bills that are not due under a payment cycle (AMT-3).
 *
 * The check is made for one partner and one of our stations. It takes the bills with an unpaid rest, oldest first, and
 * compares each rest with two sums: what the station had earned by the bill's month, and what it has earned by today.
 */
import { type Amount, amount, lesserOf, maxOfZeroAnd, moneyText, sumOf } from '../money.ts';
import { laterMonth } from '../month.ts';
import { cutOffOf, type PaymentCycle } from './payment-terms.ts';
import { lacksProposal, remainderOf, type ValuedBill, worthOf } from './worth.ts';

export const PROPOSAL_RESULTS = ['PASSED', 'HELD', 'NOT_DUE', 'APPROVED'] as const;
export type ProposalResult = (typeof PROPOSAL_RESULTS)[number];

export const STOPPED_RESULTS: readonly ProposalResult[] = ['HELD', 'NOT_DUE'];

/** Whether the bill needs an approval to be paid now. */
export function isStopped(result: ProposalResult | null | undefined): boolean {
  return STOPPED_RESULTS.some((stopped) => stopped === result);
}

/** The figures that an approval covers. It ends when one of them grows (AMT-5). */
export interface ApprovedFigures {
  readonly worth: string;
  readonly overByMonth: string;
  readonly overByToday: string;
  /** The part of `overByToday` that no later cut-off will cover. */
  readonly overForGood: string;
}

export interface ProposalApproval extends ApprovedFigures {
  /** The excess that the clerk saw. */
  readonly excess: string;
  /** Whether the excess was added to the opening balance. */
  readonly keepsExcess: boolean;
  /** How much of the excess is still in the opening balance. */
  readonly kept: string;
  readonly by: string;
  /** ISO 8601. */
  readonly at: string;
  readonly reason: string;
}

export interface CheckedBill extends ValuedBill {
  readonly month: string;
  readonly isRejected: boolean;
  readonly isInOrder: boolean;
  readonly approval: ProposalApproval | null;
}

export interface MonthAmount {
  readonly month: string;
  readonly amount: string;
}

/** Everything that the books say about one partner at one of our stations. */
export interface StationBooks<Bill extends CheckedBill = CheckedBill> {
  readonly cycle: PaymentCycle | null;
  /** The month whose cut-off applies. */
  readonly currentMonth: string;
  readonly opening: string;
  /** The rents of our own bills, oldest first. */
  readonly ourRents: readonly MonthAmount[];
  /** Oldest first. */
  readonly bills: readonly Bill[];
  /** The paid amounts, as `counted-as-paid.ts` calculates them. */
  readonly payments: readonly MonthAmount[];
}

/** opening + ourRent − deductions − paid − claimed = available */
export interface EarnedSum {
  /** The last month of `ourRent`; null if no month is due. */
  readonly upToMonth: string | null;
  readonly opening: string;
  readonly ourRent: string;
  readonly deductions: string;
  readonly paid: string;
  /** The rests of other bills, which come first. */
  readonly claimed: string;
  readonly available: string;
}

export interface Judgement {
  readonly result: ProposalResult;
  readonly rest: string;
  /** The sum that the rest exceeds, or else the one by today. */
  readonly sum: EarnedSum;
  /** By how much the rest exceeds our books for good: the part that no later cut-off will cover. */
  readonly excess: string;
  /** The part of the rest that our books cover only after a later cut-off. An approval pays it early. */
  readonly early: string;
  /** The last month whose rent covers `early`. */
  readonly waitsFor: string;
  readonly figures: ApprovedFigures;
}

export interface StationVerdict {
  /** By month. Rejected bills, and bills without a rest or a proposal, have none. */
  readonly judgements: ReadonlyMap<string, Judgement>;
  /** The months whose approval has ended. */
  readonly endedApprovals: ReadonlySet<string>;
  /** By month: the part of a kept excess that has to leave the opening balance. */
  readonly lapsed: ReadonlyMap<string, string>;
  /** The opening balance without those parts. The judgements use it. */
  readonly opening: string;
}

export function checkStation(books: StationBooks): StationVerdict {
  const endedApprovals = new Set<string>();
  // The end of an approval lets other bills pass, whose claims can end further approvals.
  for (;;) {
    const isApproved = (bill: CheckedBill) => bill.approval !== null && !endedApprovals.has(bill.month);
    const lapsed = findLapsed(books, isApproved);
    const opening = moneyText(amount(books.opening).minus(sumOf(lapsed.values())));
    const judgements = judgeBills({ ...books, opening }, isApproved);
    const grown = books.bills.filter(
      (bill) => isApproved(bill) && hasGrown(bill.approval!, judgements.get(bill.month)?.figures),
    );
    if (grown.length === 0) return { judgements, endedApprovals, lapsed, opening };
    for (const { month } of grown) endedApprovals.add(month);
  }
}

/**
 * A kept excess stays in the opening balance only as far as its own month or a later one would be short without it.
 * Otherwise it would be a credit that later proposals could spend (AMT-5).
 */
function findLapsed(books: StationBooks, isApproved: (bill: CheckedBill) => boolean): Map<string, string> {
  const keeping = books.bills.filter(({ approval }) => !amount(approval?.kept).isZero());
  const lapsed = new Map<string, string>();
  // With LAST_BILL, each new bill of ours would seem to cover the excess, although its own proposal is still to come.
  const cycle = books.cycle === 'LAST_BILL' ? null : books.cycle;
  let opening = amount(books.opening).minus(sumOf(keeping.map(({ approval }) => approval!.kept)));
  for (const bill of keeping) {
    const claiming = books.bills.filter(
      (one) => isOpen(one) && (one.month < bill.month || one.isInOrder || isApproved(one)),
    );
    const without = { ...books, cycle, opening: moneyText(opening) };
    let unneeded = amount(bill.approval!.kept);
    for (const { month } of [...books.bills, ...books.payments].filter((one) => one.month >= bill.month)) {
      const claimed = sumOfRests(claiming.filter((one) => one.month <= month));
      const { available } = sumByMonth(without, month, claimed);
      unneeded = lesserOf(unneeded, maxOfZeroAnd(amount(bill.approval!.kept).plus(available)));
    }
    if (!unneeded.isZero()) lapsed.set(bill.month, moneyText(unneeded));
    opening = opening.plus(bill.approval!.kept).minus(unneeded);
  }
  return lapsed;
}

function isOpen(bill: CheckedBill): boolean {
  return (!bill.isRejected || bill.isInOrder) && !lacksProposal(bill) && !remainderOf(bill).isZero();
}

function sumOfRests(bills: readonly CheckedBill[]): Amount {
  return bills.reduce((sum, bill) => sum.plus(remainderOf(bill)), amount(null));
}

/** @param isApproved an approved bill passes, whatever its figures */
export function judgeBills(
  books: StationBooks,
  isApproved: (bill: CheckedBill) => boolean,
): Map<string, Judgement> {
  const hasProposals = books.bills.some(({ paymentBasis }) => paymentBasis === 'PROPOSAL');
  const open = books.bills.filter(isOpen);
  const cutOff = cutOffIn(books, books.currentMonth);
  const judgements = new Map<string, Judgement>();
  let claimed = amount(null);
  for (const bill of open) {
    const rest = remainderOf(bill);
    const reserved = open.filter(
      (later) => later.month > bill.month && (later.isInOrder || isApproved(later)),
    );
    const byMonth = sumByMonth(books, bill.month, claimed);
    const byToday = sumByToday(books, claimed.plus(sumOfRests(reserved)));
    const overOf = (sum: EarnedSum) => maxOfZeroAnd(hasProposals ? rest.minus(sum.available) : amount(null));
    const [overByMonth, overByToday] = [overOf(byMonth), overOf(byToday)];
    const isAfterCutOff = !isUpTo(bill.month, cutOff);
    const comingRent = sumWhere(books.ourRents, (month) => !isUpTo(month, cutOff) && month <= bill.month);

    let result: ProposalResult = 'PASSED';
    if (isApproved(bill)) result = 'APPROVED';
    else if (!overByMonth.isZero()) result = 'HELD';
    else if (!overByToday.isZero()) result = rest.lessThanOrEqualTo(comingRent) ? 'NOT_DUE' : 'HELD';
    else if (bill.paymentBasis === 'RENT' && isAfterCutOff) result = 'NOT_DUE';

    // Later bills that are paid or ordered before they are due get their own rent too.
    const isEarly = (month: string) => month > bill.month && !isUpTo(month, cutOff);
    const takenEarly = sumOfRests(reserved.filter(({ month }) => isEarly(month))).plus(
      sumWhere(books.payments, isEarly),
    );
    const overForGood = maxOfZeroAnd(
      overByToday.minus(comingRent).minus(lesserOf(takenEarly, sumWhere(books.ourRents, isEarly))),
    );
    const isTodayDecisive = overByMonth.isZero() || overForGood.greaterThan(overByMonth);
    const excess = result === 'NOT_DUE' ? amount(null) : isTodayDecisive ? overForGood : overByMonth;
    const notCovered = bill.paymentBasis === 'RENT' && isAfterCutOff ? rest : lesserOf(rest, overByToday);
    const taken = [...reserved, ...books.payments.filter((one) => !amount(one.amount).isZero())];
    judgements.set(bill.month, {
      result,
      rest: moneyText(rest),
      sum: isTodayDecisive ? byToday : byMonth,
      excess: moneyText(excess),
      early: moneyText(maxOfZeroAnd(notCovered.minus(excess))),
      waitsFor: taken
        .map(({ month }) => month)
        .filter(isEarly)
        .reduce(laterMonth, bill.month),
      figures: {
        worth: moneyText(worthOf(bill)),
        overByMonth: moneyText(overByMonth),
        overByToday: moneyText(overByToday),
        overForGood: moneyText(overForGood),
      },
    });
    if (bill.isInOrder || result === 'PASSED' || result === 'APPROVED') claimed = claimed.plus(rest);
  }
  return judgements;
}

function hasGrown(approved: ApprovedFigures, now: ApprovedFigures | undefined): boolean {
  if (now === undefined) return false;
  return (['worth', 'overByMonth', 'overByToday', 'overForGood'] as const).some((name) =>
    amount(now[name]).greaterThan(approved[name]),
  );
}

function sumByMonth(books: StationBooks, billMonth: string, claimed: Amount): EarnedSum {
  const upToMonth = laterMonth(billMonth, cutOffIn(books, billMonth) ?? billMonth);
  const deductions = sumOf(
    books.bills.filter(({ month }) => month <= billMonth).map((bill) => bill.deduction),
  );
  const paid = sumWhere(books.payments, (month) => month <= billMonth);
  return sumOfParts(books, upToMonth, deductions, paid, claimed);
}

/** Without claims, this is the household's account: `available` is the rent that is withheld (AMT-7). */
export function sumByToday(books: StationBooks, claimed: Amount = amount(null)): EarnedSum {
  const cutOff = cutOffIn(books, books.currentMonth);
  // A deduction after the cut-off is first taken from the rent of its own month, which does not count yet. If our rent
  // of that month is lower than the partner's, it covers less.
  const uncoveredOf = ({ month, deduction, rent }: CheckedBill) => {
    const ours = books.ourRents.find((one) => one.month === month)?.amount ?? rent;
    return maxOfZeroAnd(amount(deduction).minus(lesserOf(amount(ours), amount(rent))));
  };
  const deductions = books.bills.reduce(
    (sum, bill) => sum.plus(isUpTo(bill.month, cutOff) ? amount(bill.deduction) : uncoveredOf(bill)),
    amount(null),
  );
  return sumOfParts(books, cutOff, deductions, sumOf(books.payments.map((one) => one.amount)), claimed);
}

function sumOfParts(
  { opening, ourRents }: StationBooks,
  upToMonth: string | null,
  deductions: Amount,
  paid: Amount,
  claimed: Amount,
): EarnedSum {
  const ourRent = sumWhere(ourRents, (month) => isUpTo(month, upToMonth));
  return {
    upToMonth,
    opening,
    ourRent: moneyText(ourRent),
    deductions: moneyText(deductions),
    paid: moneyText(paid),
    claimed: moneyText(claimed),
    available: moneyText(ourRent.plus(opening).minus(deductions).minus(paid).minus(claimed)),
  };
}

function cutOffIn({ cycle, ourRents }: StationBooks, month: string): string | null {
  return cutOffOf(cycle, month, ourRents.at(-1)?.month ?? null);
}

function isUpTo(month: string, last: string | null): boolean {
  return last !== null && month <= last;
}

export function sumWhere(amounts: readonly MonthAmount[], includes: (month: string) => boolean): Amount {
  return sumOf(amounts.filter(({ month }) => includes(month)).map((one) => one.amount));
}
