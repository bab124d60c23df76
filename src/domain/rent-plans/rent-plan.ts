/** A station's rent plan, and the rent that it gives for a month (PLN-1, PLN-2). Days are `YYYY-MM-DD`, both included. */
import { type Amount, amount, moneyText } from '../money.ts';
import { addDays, addMonths, daysOf, laterMonth } from '../month.ts';
import type { Text } from '../text.ts';

/** The price is for a year, for one panel and a year, or for a month. */
export const PRICE_UNITS = ['YEAR', 'PANEL_YEAR', 'MONTH'] as const;
export type PriceUnit = (typeof PRICE_UNITS)[number];

export const PLAN_ROWS_MAX = 60;
export const PANELS_MAX = 99_999;

export interface PlanRow {
  readonly firstDay: string;
  readonly lastDay: string;
  readonly unit: PriceUnit;
  /** In CNY, as in `PRICE_PATTERN`. */
  readonly price: string;
  /** Null unless the unit is PANEL_YEAR. */
  readonly panels: number | null;
}

export interface RentPlan {
  /** Oldest first. Without rows, the station has no plan. */
  readonly rows: readonly PlanRow[];
  /** The plan writes no bill for an earlier month. */
  readonly billFromMonth: string;
}

/** Only the plan of what is stored for a station; null if it has none. */
export function planIn(stored: RentPlan | undefined): RentPlan | null {
  return stored?.rows.length ? { rows: stored.rows, billFromMonth: stored.billFromMonth } : null;
}

/** Sorted, with prices in their shortest form, so that equal plans are deeply equal. */
export function normalRows(rows: readonly PlanRow[]): PlanRow[] {
  return rows
    .map(({ firstDay, lastDay, unit, price, panels }) => ({
      firstDay,
      lastDay,
      unit,
      price: amount(price).toFixed(),
      panels,
    }))
    .sort((one, other) => one.firstDay.localeCompare(other.firstDay));
}

/** The day on which the lease ends. Null without rows. */
export function lastDayOf(rows: readonly PlanRow[]): string | null {
  return (
    rows
      .map(({ lastDay }) => lastDay)
      .sort()
      .at(-1) ?? null
  );
}

export function rowsBefore(rows: readonly PlanRow[], day: string): PlanRow[] {
  return rows
    .filter(({ firstDay }) => firstDay < day)
    .map((row) => (row.lastDay < day ? row : { ...row, lastDay: addDays(day, -1) }));
}

export function yearlyRentOf({ unit, price, panels }: Pick<PlanRow, 'unit' | 'price' | 'panels'>): Amount {
  return amount(price).times(unit === 'MONTH' ? 12 : (panels ?? 1));
}

/** The same rent in rows that do not overlap. Where several rows hold, they become one yearly amount, or one count of panels. */
export function addUp(rows: readonly PlanRow[]): PlanRow[] {
  if (rows.length < 2 || rows.some(({ firstDay, lastDay }) => lastDay < firstDay)) return [...rows];
  const lastDays = [...new Set(rows.flatMap((row) => [addDays(row.firstDay, -1), row.lastDay]))].sort();
  return lastDays.slice(1).flatMap((lastDay, at): PlanRow | [] => {
    const days = { firstDay: addDays(lastDays[at]!, 1), lastDay };
    const [first, ...others] = rows.filter((row) => row.firstDay <= lastDay && row.lastDay >= lastDay);
    if (first === undefined || others.length === 0) return first ? { ...first, ...days } : [];
    if (
      first.panels !== null &&
      others.every((one) => one.panels !== null && amount(one.price).equals(first.price))
    )
      return { ...first, ...days, panels: others.reduce((sum, one) => sum + one.panels!, first.panels) };
    const price = moneyText(others.reduce((sum, one) => sum.plus(yearlyRentOf(one)), yearlyRentOf(first)));
    return { ...days, unit: 'YEAR', price, panels: null };
  });
}

export interface PlanFault {
  readonly code: string;
  readonly message: Text;
}

/** @param rows from `normalRows` */
export function faultOfRows(rows: readonly PlanRow[]): PlanFault | null {
  const fault = (code: string, en: string, zh: string) => ({ code, message: { en, zh } });
  if (rows.length > PLAN_ROWS_MAX)
    return fault(
      'PLAN_TOO_LONG',
      `A plan has at most ${PLAN_ROWS_MAX} rows.`,
      `一个租金计划最多 ${PLAN_ROWS_MAX} 行。`,
    );
  for (const [at, { firstDay: day, lastDay, unit, panels }] of rows.entries()) {
    const earlier = rows[at - 1];
    if (lastDay < day)
      return fault(
        'PLAN_ENDS_BEFORE_START',
        `The row from ${day} ends before it begins.`,
        `${day} 起的一行，到期日期早于起租日期。`,
      );
    if ((unit === 'PANEL_YEAR') !== (panels !== null))
      return fault(
        'PLAN_PANELS',
        `The row from ${day} must have a number of panels if its price is per panel, and must not have one otherwise.`,
        `${day} 起的一行：按块计价时须填写组件块数，否则不应填写。`,
      );
    if (earlier !== undefined && day <= earlier.lastDay)
      return fault(
        'PLAN_ROWS_OVERLAP',
        `The row from ${day} overlaps the row from ${earlier.firstDay} to ${earlier.lastDay}.`,
        `${day} 起的一行与 ${earlier.firstDay} 至 ${earlier.lastDay} 的一行重叠。`,
      );
  }
  return null;
}

/** The rows that have days in the month, each with the number of these days. */
function partsOf(rows: readonly PlanRow[], month: string) {
  const { firstDay, lastDay } = daysOf(month);
  const numberOf = (day: string) => Number(day.slice(8));
  const monthDays = numberOf(lastDay);
  return rows
    .filter((row) => row.firstDay <= lastDay && row.lastDay >= firstDay)
    .map((row) => {
      const from = row.firstDay < firstDay ? 1 : numberOf(row.firstDay);
      const to = row.lastDay > lastDay ? monthDays : numberOf(row.lastDay);
      return { ...row, days: to - from + 1, monthDays };
    });
}

/** A month is a twelfth, and a broken month goes by its days. It is rounded once, half up. Null if no row has a day in it. */
export function rentOfMonth(rows: readonly PlanRow[], month: string): string | null {
  const parts = partsOf(rows, month);
  return parts.length === 0 ? null : rentOfParts(parts);
}

/** The rent of several months, rounded once for all of them. */
export function exactRentOfMonths(rows: readonly PlanRow[], months: readonly string[]): string {
  return rentOfParts(months.flatMap((month) => partsOf(rows, month)));
}

/** Divisible by 28, 29, 30 and 31. */
const COMMON_DAYS = 377_580;

/** It divides only once, because a sum of rounded quotients could fall just short of half a fen. */
function rentOfParts(parts: ReturnType<typeof partsOf>): string {
  const sum = parts.reduce(
    (total, part) => total.plus(yearlyRentOf(part).times(part.days * (COMMON_DAYS / part.monthDays))),
    amount(null),
  );
  return moneyText(sum.dividedBy(12 * COMMON_DAYS));
}

/** Null unless the lease has some days of the month, but not all. */
export function brokenMonthOf(rows: readonly PlanRow[], month: string): { days: number; of: number } | null {
  const parts = partsOf(rows, month);
  const days = parts.reduce((sum, part) => sum + part.days, 0);
  return days > 0 && days < parts[0]!.monthDays ? { days, of: parts[0]!.monthDays } : null;
}

/**
 * Such as "62 块 × 35 元 ÷ 12 = 180.83". Null if no row has a day in the month.
 * @param namesPeriod the English text says that a yearly price is "per year"
 */
export function calculationOf(
  rows: readonly PlanRow[],
  month: string,
  { namesPeriod = false } = {},
): Text | null {
  const rent = rentOfMonth(rows, month);
  const written = (panel: string, yuan: string, day: string, perYear = '') =>
    `${partsOf(rows, month)
      .map(({ unit, price, panels, days, monthDays }) =>
        [
          panels === null ? '' : `${panels} ${panel} × `,
          `${price} ${yuan}`,
          unit === 'MONTH' ? '' : `${perYear} ÷ 12`,
          days === monthDays ? '' : ` × ${days}/${monthDays} ${day}`,
        ].join(''),
      )
      .join(' + ')} = ${rent}`;
  return rent === null
    ? null
    : { en: written('panels', 'CNY', 'days', namesPeriod ? ' per year' : ''), zh: written('块', '元', '天') };
}

/**
 * The rent against which our bill is judged: 0 in a gap and after the end (PLN-6).
 * @returns null before the plan begins, unless the plan has written the bill
 */
export function expectedRent(rows: readonly PlanRow[], month: string, fromPlan = false): string | null {
  const hasBegun = rows.some(({ firstDay }) => firstDay.slice(0, 7) <= month);
  return hasBegun || fromPlan ? (rentOfMonth(rows, month) ?? '0.00') : null;
}

/** Like `expectedRent`. A bill that the plan has generated is also taken back if it lies before the first month to bill. */
export function expectedRentOfBill(
  plan: RentPlan | null | undefined,
  month: string,
  fromPlan: boolean,
): string | null {
  return fromPlan && month < (plan?.billFromMonth ?? month)
    ? '0.00'
    : expectedRent(plan?.rows ?? [], month, fromPlan);
}

/** Last month, so that an old lease creates no arrears by surprise (PLN-4). */
export const defaultBillFromMonth = (currentMonth: string): string => addMonths(currentMonth, -1);

/** The first month for which the plan may write a bill. Null without rows. */
export function firstBilledMonth({ rows, billFromMonth }: RentPlan): string | null {
  return rows.length === 0 ? null : laterMonth(billFromMonth, rows[0]!.firstDay.slice(0, 7));
}

/** A row with the price of a year, in signs that need no translation: "2026-01-01 – 2045-12-31: 62 × 35". */
export function rowText({ firstDay, lastDay, unit, price, panels }: PlanRow): string {
  const factor = unit === 'MONTH' ? 12 : panels;
  return `${firstDay} – ${lastDay}: ${factor === null ? '' : `${factor} × `}${price}`;
}
