/** A quarter, half-year, year or other run of whole months that one row of a partner's bill covers (IMP-60). */
import { addMonths, daysOf, isBillMonth } from './month.ts';
import { findMonthOfYear, isSeveralMonths, plainText, readDay } from './spellings.ts';

const MONTHS_MAX = 12;
const YEAR = '(?<![0-9a-z])(?<year>20[0-9]{2})(?:年度?|[-/.])? ?';
const NAMED_PERIODS = [
  [3, `${YEAR}第?(?<part>[1-4一二三四])季度?`],
  [3, `${YEAR}Q(?<part>[1-4])`],
  [3, 'Q(?<part>[1-4])[-/ ]?(?<year>20[0-9]{2})'],
  [6, `${YEAR}(?<part>[上下])半年度?`],
  [6, `${YEAR}H(?<part>[12])`],
  [6, 'H(?<part>[12])[-/ ]?(?<year>20[0-9]{2})'],
  [12, `${YEAR}(?:全年|年度)`],
] as const;
const PART_NUMBERS: Readonly<Record<string, number>> = { 一: 1, 二: 2, 三: 3, 四: 4, 上: 1, 下: 2 };
const FULL_RANGE = /^(20[0-9]{2}.+?)[-~〜至到]+(20[0-9]{2}.+)$/;
const RANGE_IN_YEAR = /^(20[0-9]{2})[-/.年](.{1,4}?)[-~〜至到]+(.{1,4})$/;

/** @returns such as `2026-10~2026-12`; null unless the whole text names 2 to 12 whole months with their year */
export function readPeriod(written: string): string | null {
  if (written.length > 40) return null;
  const text = plainText(written).replace(/\s/g, '');
  const named = findNamedPeriod(text.replace(/^([0-9]{4})年$/, '$1年度'));
  if (named?.rest === '') return named.period;
  // Alone, 2026.1 may be a spreadsheet's number for 2026.10. A range is text, and so has lost no zero.
  const [, from, to] = (FULL_RANGE.exec(text) ?? []).map((end) => end.replace(/^([0-9]{4})\.1$/, '$1-01'));
  if (from && to) {
    const [firstDay, lastDay] = [readDay(from, false), readDay(to, true)];
    if (!firstDay?.endsWith('-01') || lastDay === null) return null;
    const last = lastDay.slice(0, 7);
    return daysOf(last).lastDay === lastDay ? periodOf(firstDay.slice(0, 7), last) : null;
  }
  // 2026-10-12 is a day.
  const [, year, ...ends] = (isSeveralMonths(text) && RANGE_IN_YEAR.exec(text)) || [];
  const [first, last] = ends.map(findMonthOfYear).map((no) => no && addMonths(`${year}-01`, no - 1));
  return first && last ? periodOf(first, last) : null;
}

/** Finds a quarter, half-year or year within a title. `rest` is the text without it. */
export function findNamedPeriod(text: string): { readonly period: string; readonly rest: string } | null {
  for (const [length, form] of NAMED_PERIODS) {
    const found = new RegExp(form, 'i').exec(text);
    if (found === null) continue;
    const { year, part = '1' } = found.groups!;
    const first = addMonths(`${year}-01`, ((PART_NUMBERS[part] ?? Number(part)) - 1) * length);
    const period = periodOf(first, addMonths(first, length - 1));
    return period === null ? null : { period, rest: text.replace(found[0], '') };
  }
  return null;
}

function periodOf(first: string, last: string): string | null {
  return isBillMonth(first) && first < last && last < addMonths(first, MONTHS_MAX)
    ? `${first}~${last}`
    : null;
}

export const isPeriod = (value: string | null | undefined): boolean => value?.includes('~') === true;

/** @param value a month, or a result of `readPeriod` @returns oldest first */
export function monthsOfPeriod(value: string): string[] {
  const [first, last = first] = value.split('~') as [string, string?];
  const months = [first];
  while (months.at(-1)! < last) months.push(addMonths(first, months.length));
  return months;
}
