/**
 * Decides which of a partner's rents differ from ours only by rounding (DIF-18). Our bills round each month, so twelve
 * of them give 999.96 for a lease of 1,000 a year. A partner may round once for a whole period instead.
 *
 * | the partner's rents, against our 83.33 | result                                       |
 * |----------------------------------------|----------------------------------------------|
 * | 11 × 83.33 and 83.37                   | rounding: the year is 1,000                  |
 * | 83.33, 83.33 and 83.34 in one quarter  | rounding: the quarter is 250                 |
 * | 11 × 83.33 and 83.38, or 83.36         | a difference: the year is not 1,000          |
 * | 10 × 83.33 and 83.37                   | a difference, until the twelfth bill arrives |
 * | 73.33, 93.33 and 83.34 in one quarter  | differences: rounding does not move 10 yuan  |
 */
import { amount, moneyText, sumOf } from '../money.ts';
import { addMonths, daysOf, monthsUpTo } from '../month.ts';
import { exactRentOfMonths, type PlanRow, rentOfMonth, yearlyRentOf } from '../rent-plans/rent-plan.ts';

const FEN = amount('0.01');
const YEAR = 12;
const PERIOD_LENGTHS = [3, 6, YEAR];

/** Rounding moves at most one fen for each month of a period. */
export const ROUNDING_MAX = moneyText(FEN.times(YEAR));

/** One month of a partner's station. The rent of a missing bill is null. */
export interface BilledMonth {
  readonly month: string;
  readonly theirs: string | null;
  readonly ours: string | null;
  /** The rent that is paid or in a payment order. Null if there is none, or if a clerk has accepted a difference. */
  readonly committed: string | null;
}

type Rents = Pick<BilledMonth, 'theirs' | 'ours'>;

/**
 * @param months all months of the station with this partner, in any order
 * @returns the months whose rent differs from ours, but counts as equal
 */
export function findRoundedMonths(plan: readonly PlanRow[], months: readonly BilledMonth[]): Set<string> {
  const rounded = findInExactPeriods(plan, months);
  // Fen that were paid for a period which is no longer exact must not be paid again with another month. That month's
  // period may overlap the former one, or may lie before it and have displaced it.
  const blockedUpTo = months
    .filter(
      ({ month, theirs, ours, committed }) =>
        theirs !== null &&
        differsSlightly({ theirs: committed, ours }) &&
        amount(committed).greaterThan(amount(rounded.has(month) ? theirs : ours)),
    )
    .map(({ month }) => addMonths(month, 2 * (YEAR - 1)));
  for (const { month, theirs, ours, committed } of months) {
    const asksForMore = [ours, committed].every((rent) => amount(theirs).greaterThan(amount(rent)));
    if (asksForMore && blockedUpTo.some((last) => month <= last)) rounded.delete(month);
  }
  return rounded;
}

/** Earlier periods come first. A period may contain another but not cut it, so that no month's rounding counts twice. */
function findInExactPeriods(plan: readonly PlanRow[], months: readonly BilledMonth[]): Set<string> {
  const byMonth = new Map(months.map((one) => [one.month, one]));
  const differing = new Set(months.filter(differsSlightly).map(({ month }) => month));
  const lastMonths = new Set([...differing].flatMap((month) => monthsUpTo(addMonths(month, YEAR - 1), YEAR)));
  const rounded = new Set<string>();
  const taken: string[][] = [];
  for (const period of [...lastMonths].sort().flatMap((last) => periodsEndingIn(last, plan))) {
    const added = period.filter((month) => differing.has(month) && !rounded.has(month));
    const cutsAnother = taken.some((other) => other.indexOf(period[0]!) > 0);
    if (added.length === 0 || cutsAnother || !isExact(plan, period, byMonth)) continue;
    taken.push(period);
    for (const month of added) rounded.add(month);
  }
  return rounded;
}

/** Quarters and half-years are those of the calendar. Any twelve months in a row of the lease are a year too. */
function periodsEndingIn(last: string, plan: readonly PlanRow[]): string[][] {
  return PERIOD_LENGTHS.flatMap((length) => {
    const period = monthsUpTo(last, length).reverse();
    const isOfCalendar = Number(last.slice(5)) % length === 0;
    const isLeased = (month: string) => rentOfMonth(plan, month) !== null;
    return isOfCalendar || (length === YEAR && period.every(isLeased)) ? [period] : [];
  });
}

function isExact(
  plan: readonly PlanRow[],
  period: readonly string[],
  byMonth: ReadonlyMap<string, BilledMonth>,
): boolean {
  const billed: string[] = [];
  for (const month of period) {
    const { theirs = null, ours = null } = byMonth.get(month) ?? {};
    const planned = rentOfMonth(plan, month);
    if (ours !== planned) return false;
    if (ours === null) continue;
    if (theirs === null || distanceOf({ theirs, ours }).greaterThan(FEN.times(period.length))) return false;
    billed.push(theirs);
  }
  return (
    hasRounding(plan, { from: period[0]!, to: period.at(-1)! }) &&
    sumOf(billed).equals(exactRentOfMonths(plan, period))
  );
}

/** Whether both sides have a bill, and the rents differ by so little that rounding may be the cause. */
export function differsSlightly(rents: Rents): boolean {
  const { theirs, ours } = rents;
  if (theirs === null || ours === null || theirs === ours) return false;
  return distanceOf(rents).lessThanOrEqualTo(ROUNDING_MAX);
}

export type MonthRange = Readonly<Record<'from' | 'to', string>>;

/** The months that can be in one period with one of these. */
export function reachOf(months: readonly string[]): MonthRange {
  const sorted = months.toSorted();
  return { from: addMonths(sorted[0]!, 1 - YEAR), to: addMonths(sorted.at(-1)!, YEAR - 1) };
}

/** Whether these months have a yearly rent that twelve does not divide, or a row that begins or ends within a month. */
export function hasRounding(plan: readonly PlanRow[], { from, to }: MonthRange): boolean {
  return plan.some((row) => {
    const [first, last] = [row.firstDay.slice(0, 7), row.lastDay.slice(0, 7)];
    if (last < from || first > to) return false;
    return (
      !yearlyRentOf(row).modulo(FEN.times(YEAR)).isZero() ||
      (first >= from && row.firstDay !== daysOf(first).firstDay) ||
      (last <= to && row.lastDay !== daysOf(last).lastDay)
    );
  });
}

const distanceOf = ({ theirs, ours }: Rents) => amount(theirs).minus(amount(ours)).abs();
