/** A partner's terms that say how much is paid, and when (AMT-1 to AMT-3). */
import { addMonths, FIRST_BILL_MONTH, isMonth, laterMonth } from '../month.ts';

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

/** In CNY: the highest sum by which a partner's terms may let an owner's account be ahead or behind (AMT-11). */
export const ROUNDING_ALLOWANCE_MAX = 10;

/** A cycle pays a period of `months` at once, `dueAfter` months after the period has begun. */
const CALENDAR_CYCLES = {
  LAST_MONTH: { months: 1, dueAfter: 1 },
  LAST_QUARTER: { months: 3, dueAfter: 3 },
  THIS_QUARTER: { months: 3, dueAfter: 2 },
  QUARTER_AHEAD: { months: 3, dueAfter: 0 },
  HALF_YEAR: { months: 6, dueAfter: 5 },
  LAST_YEAR: { months: 12, dueAfter: 12 },
  THIS_YEAR: { months: 12, dueAfter: 11 },
  YEAR_AHEAD: { months: 12, dueAfter: 0 },
} as const;
const WITHOUT_CYCLE = { months: 1, dueAfter: 0 };

/** The cycles that people choose from. Their years begin in January. */
export type CycleKind = keyof typeof CALENDAR_CYCLES | 'LAST_BILL';
export const CYCLE_KINDS = [...Object.keys(CALENDAR_CYCLES), 'LAST_BILL'] as readonly CycleKind[];

const YEARLY_KINDS = ['LAST_YEAR', 'THIS_YEAR', 'YEAR_AHEAD'] as const;
const LATER_FIRST_MONTHS = ['02', '03', '04', '05', '06', '07', '08', '09', '10', '11', '12'] as const;

/** A year that begins in another month has that month in its code: `YEAR_AHEAD_07` pays July to June in July. */
export type PaymentCycle =
  CycleKind | `${(typeof YEARLY_KINDS)[number]}_${(typeof LATER_FIRST_MONTHS)[number]}`;

export interface CycleParts {
  readonly kind: CycleKind;
  /** 1 to 12. */
  readonly firstMonthNo: number;
}

const CYCLE_PARTS = new Map<PaymentCycle, CycleParts>([
  ...CYCLE_KINDS.map((kind) => [kind, { kind, firstMonthNo: 1 }] as const),
  ...YEARLY_KINDS.flatMap((kind) =>
    LATER_FIRST_MONTHS.map((no) => [`${kind}_${no}`, { kind, firstMonthNo: Number(no) }] as const),
  ),
]);
export const PAYMENT_CYCLES: readonly PaymentCycle[] = [...CYCLE_PARTS.keys()];

export const partsOfCycle = (cycle: PaymentCycle): CycleParts => CYCLE_PARTS.get(cycle)!;

/** The same cycle with a year that begins in this month (1 to 12). A cycle that is not yearly has no first month. */
export function withFirstMonth(cycle: PaymentCycle, firstMonthNo: number): PaymentCycle {
  const { kind } = partsOfCycle(cycle);
  const code = `${kind}_${String(firstMonthNo).padStart(2, '0')}`;
  return PAYMENT_CYCLES.find((one) => one === code) ?? kind;
}

function calendarOf(cycle: PaymentCycle | null): { months: number; dueAfter: number; firstMonthNo: number } {
  const { kind, firstMonthNo } = partsOfCycle(cycle ?? 'LAST_BILL');
  return { ...(kind === 'LAST_BILL' ? WITHOUT_CYCLE : CALENDAR_CYCLES[kind]), firstMonthNo };
}

export const isYearly = (cycle: PaymentCycle | null): boolean => calendarOf(cycle).months === 12;

/** By how many months rent can be due before its own month. */
export function monthsAheadOf(cycle: PaymentCycle | null): number {
  const { months, dueAfter } = calendarOf(cycle);
  return Math.max(0, months - 1 - dueAfter);
}

export const MONTHS_AHEAD_MAX = Math.max(...CYCLE_KINDS.map(monthsAheadOf));

export const isPaidAhead = (cycle: PaymentCycle | null): boolean => monthsAheadOf(cycle) > 0;

/** The months that a cycle pays at once, around this month. */
export function periodOf(cycle: PaymentCycle | null, month: string): { firstMonth: string; months: number } {
  const { months, firstMonthNo } = calendarOf(cycle);
  return { firstMonth: addMonths(month, -((Number(month.slice(5)) + 12 - firstMonthNo) % months)), months };
}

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
  const { firstMonth, months } = periodOf(cycle, addMonths(month, -calendarOf(cycle).dueAfter));
  return addMonths(firstMonth, months - 1);
}

/** The first month whose cut-off includes the bill's month. Null for LAST_BILL, which waits for our own bill. */
export function dueMonthOf(cycle: PaymentCycle | null, billMonth: string): string | null {
  if (cycle === null) return billMonth;
  if (cycle === 'LAST_BILL') return null;
  return addMonths(periodOf(cycle, billMonth).firstMonth, calendarOf(cycle).dueAfter);
}

/** The last month for which either side may have a bill in `month` (DEC-2). */
export function lastBillMonthOf(cycle: PaymentCycle | null, month: string): string {
  return laterMonth(month, cutOffOf(cycle, month, null) ?? month);
}
