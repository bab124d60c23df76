/** The months in which a station mapping is valid, including the first and the last month (DEC-3). */
import { addMonths, earlierMonth, laterMonth, monthRangeText } from '../month.ts';
import type { Text } from '../text.ts';

export interface MappingPeriod {
  readonly activeFromMonth: string;
  /** Null if the mapping has no end. */
  readonly activeToMonth: string | null;
  /**
   * The months between a hand-over and the station's return, ascending and separated by commas (NUM-6). They are one
   * text, so that a statement can test a month without reading another row.
   */
  readonly absentMonths?: string | null;
}

/** As many as their column holds. */
export const ABSENT_MONTHS_MAX = 240;

/** Later than every real month. Months are `YYYY-MM`, so they can be compared and sorted as texts. */
const NO_END = '9999-12';
const endOf = (period: MappingPeriod) => period.activeToMonth ?? NO_END;

export function absentMonthsOf({ absentMonths }: Pick<MappingPeriod, 'absentMonths'>): string[] {
  return absentMonths?.split(',') ?? [];
}

export function isActive(period: MappingPeriod, month: string): boolean {
  return period.activeFromMonth <= month && month <= endOf(period) && !period.absentMonths?.includes(month);
}

/**
 * The months from `from` to `to`, without the absent ones. Its first and last month are never absent.
 * @returns null if no month is left
 */
export function periodOf(from: string, to: string | null, absent: readonly string[]): MappingPeriod | null {
  let [first, last] = [from, to ?? NO_END];
  while (first <= last && absent.includes(first)) first = addMonths(first, 1);
  while (first <= last && absent.includes(last)) last = addMonths(last, -1);
  if (last < first) return null;
  const between = [...new Set(absent)].filter((month) => first < month && month < last).sort();
  return {
    activeFromMonth: first,
    activeToMonth: last === NO_END ? null : last,
    ...(between.length === 0 ? {} : { absentMonths: between.join(',') }),
  };
}

/** The period after the station has returned in this month. A period that has the month stays as it is. */
export function returnedIn(period: MappingPeriod, month: string): MappingPeriod {
  if (isActive(period, month)) return period;
  const absent = absentMonthsOf(period).filter((one) => one < month);
  // One month beyond the limit is enough for the refusal.
  for (let last = endOf(period); last < month && absent.length <= ABSENT_MONTHS_MAX;) {
    last = addMonths(last, 1);
    if (last < month) absent.push(last);
  }
  return periodOf(earlierMonth(period.activeFromMonth, month), null, absent)!;
}

/** @returns the months that both periods have in common; null if there are none */
export function overlapOf(one: MappingPeriod, other: MappingPeriod): MappingPeriod | null {
  return periodOf(
    laterMonth(one.activeFromMonth, other.activeFromMonth),
    earlierMonth(endOf(one), endOf(other)),
    [one, other].flatMap(absentMonthsOf),
  );
}

/** Whether the first period has a month that the second one has not. */
export function reachesBeyond(period: MappingPeriod, other: MappingPeriod): boolean {
  return (
    period.activeFromMonth < other.activeFromMonth ||
    endOf(period) > endOf(other) ||
    absentMonthsOf(other).some((month) => isActive(period, month))
  );
}

/** The parts of the period that have no absent month, oldest first. */
export function spansOf(period: MappingPeriod): MappingPeriod[] {
  const spans: MappingPeriod[] = [];
  let activeFromMonth = period.activeFromMonth;
  for (const month of absentMonthsOf(period)) {
    if (activeFromMonth < month) spans.push({ activeFromMonth, activeToMonth: addMonths(month, -1) });
    activeFromMonth = addMonths(month, 1);
  }
  return [...spans, { activeFromMonth, activeToMonth: period.activeToMonth }];
}

export function periodText(period: MappingPeriod): Text {
  const texts = spansOf(period).map(({ activeFromMonth: first, activeToMonth: last }) => {
    if (last === null) return { en: `from ${first}`, zh: `${first} 起` };
    const { en, zh } = monthRangeText(first, last);
    return { en: `${first === last ? 'in' : 'from'} ${en}`, zh };
  });
  return { en: texts.map(({ en }) => en).join(' and '), zh: texts.map(({ zh }) => zh).join('、') };
}
