/** A partner's terms that say how much is paid, and when (AMT-1 to AMT-3). */
import { addMonths, FIRST_BILL_MONTH, isMonth } from '../month.ts';

/** RENT: a bill is worth its rent less deduction and frozen amount. PROPOSAL: it is worth its `preRent`. */
export const PAYMENT_BASES = ['RENT', 'PROPOSAL'] as const;
export type PaymentBasis = (typeof PAYMENT_BASES)[number];

export interface BasisChange {
  readonly fromMonth: string;
  readonly basis: PaymentBasis;
}

/** Oldest first. Before the first change, and with null, the basis is RENT. */
export type BasisChanges = readonly BasisChange[] | null;

export function basisOfMonth(changes: BasisChanges, month: string): PaymentBasis {
  return changes?.findLast(({ fromMonth }) => fromMonth <= month)?.basis ?? 'RENT';
}

/** For a pushed row, whose month may be missing or invalid. */
export function basisOfRow(changes: BasisChanges, month: string | null): PaymentBasis {
  return month !== null && isMonth(month) ? basisOfMonth(changes, month) : latestBasis(changes);
}

/** The basis of the newest months. */
export function latestBasis(changes: BasisChanges): PaymentBasis {
  return changes?.at(-1)?.basis ?? 'RENT';
}

/** The latest basis, and its first month; null if it applies to all months. */
export function basisTermsOf(changes: BasisChanges): {
  paymentBasis: PaymentBasis;
  paymentBasisFrom: string | null;
} {
  const { fromMonth = FIRST_BILL_MONTH } = changes?.at(-1) ?? {};
  return {
    paymentBasis: latestBasis(changes),
    paymentBasisFrom: fromMonth > FIRST_BILL_MONTH ? fromMonth : null,
  };
}

/** The new basis replaces all changes from its month on. */
export function withBasisChange(changes: BasisChanges, change: BasisChange): BasisChanges {
  const earlier = (changes ?? []).filter(({ fromMonth }) => fromMonth < change.fromMonth);
  const all = latestBasis(earlier) === change.basis ? earlier : [...earlier, change];
  return all.length === 0 ? null : all;
}

export const PAYMENT_CYCLES = [
  'LAST_MONTH',
  'LAST_QUARTER',
  'THIS_QUARTER',
  'QUARTER_AHEAD',
  'HALF_YEAR',
  'LAST_YEAR',
  'LAST_BILL',
] as const;
export type PaymentCycle = (typeof PAYMENT_CYCLES)[number];
type CalendarCycle = Exclude<PaymentCycle, 'LAST_BILL'>;

/** In CNY: the highest sum by which a partner's terms may let an owner's account be ahead or behind (AMT-11). */
export const ROUNDING_ALLOWANCE_MAX = 10;

/** How many months the cut-off lies after a month, by this month's number (1 to 12). */
const MONTHS_TO_CUT_OFF: Readonly<Record<CalendarCycle, (number: number) => number>> = {
  LAST_MONTH: () => -1,
  LAST_QUARTER: (number) => -1 - ((number - 1) % 3),
  THIS_QUARTER: (number) => -(number % 3),
  QUARTER_AHEAD: (number) => 2 - ((number - 1) % 3),
  HALF_YEAR: (number) => -(number % 6),
  LAST_YEAR: (number) => -number,
};

/**
 * The last month whose rent is due in `month`.
 * @param ourLastMonth the month of our newest bill of the station, if there is one
 * @returns null if no month is due
 */
export function cutOffOf(
  cycle: PaymentCycle | null,
  month: string,
  ourLastMonth: string | null,
): string | null {
  if (cycle === null) return month;
  if (cycle === 'LAST_BILL') return ourLastMonth;
  return addMonths(month, MONTHS_TO_CUT_OFF[cycle](Number(month.slice(5))));
}

/** The first month whose cut-off includes the bill's month. Null for LAST_BILL, which waits for our own bill. */
export function dueMonthOf(cycle: PaymentCycle | null, billMonth: string): string | null {
  if (cycle === 'LAST_BILL') return null;
  let month = addMonths(billMonth, -2);
  while (cutOffOf(cycle, month, null)! < billMonth) month = addMonths(month, 1);
  return month;
}

/** The last month for which either side may have a bill in `month` (DEC-2). */
export function lastBillMonthOf(cycle: PaymentCycle | null, month: string): string {
  return cycle === 'QUARTER_AHEAD' ? cutOffOf(cycle, month, null)! : month;
}

/** The months that a cycle pays at once, around this month. */
export function periodOf(cycle: PaymentCycle | null, month: string): { firstMonth: string; months: number } {
  const months = cycle === 'LAST_YEAR' ? 12 : cycle === 'HALF_YEAR' ? 6 : cycle?.includes('QUARTER') ? 3 : 1;
  return { firstMonth: addMonths(month, -((Number(month.slice(5)) - 1) % months)), months };
}
