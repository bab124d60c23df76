/** Bill months: `YYYY-MM` in Asia/Shanghai, which has been UTC+8 without summer time since 1991 (DEC-2, DIF-3). */
import type { Text } from './text.ts';

const SHANGHAI_OFFSET_MS = 8 * 60 * 60 * 1000;
export const MONTH_PATTERN = /^[0-9]{4}-(0[1-9]|1[0-2])$/;
/** Times from 2000-01-01 until before 2100-01-01 are valid (DIF-3). */
const VALID_FROM_MS = Date.UTC(2000, 0, 1);
const VALID_TO_MS = Date.UTC(2100, 0, 1);

export const FIRST_BILL_MONTH = '2010-01';

export function isMonth(text: string): boolean {
  return MONTH_PATTERN.test(text);
}

/** Whether a bill can be for this month. In refused rows, the month may be any text. */
export function isBillMonth(text: string): boolean {
  return isMonth(text) && text >= FIRST_BILL_MONTH && text < '2100';
}

/**
 * The month in all forms that partners use by mistake. Such bills are refused, but people must find them by their
 * month.
 */
export function monthSpellings(month: string): string[] {
  const [year, number] = month.split('-') as [string, string];
  const withoutZero = String(Number(number));
  const separated = ['-', '/', '.'].flatMap((sign) =>
    [number, withoutZero].map((one) => `${year}${sign}${one}`),
  );
  const spellings = [
    month,
    ...separated,
    `${year}${number}`,
    `${year}年${number}月`,
    `${year}年${withoutZero}月`,
    `${month}-01`,
  ];
  return [...new Set(spellings)];
}

/** @param months the number of months to add; may be negative */
export function addMonths(month: string, months: number): string {
  const [year, number] = month.split('-').map(Number) as [number, number];
  const count = year * 12 + number - 1 + months;
  if (!Number.isInteger(count)) throw new RangeError(`Cannot add ${months} months to "${month}"`);
  return `${String(Math.floor(count / 12)).padStart(4, '0')}-${String((count % 12) + 1).padStart(2, '0')}`;
}

/** `count` consecutive months, the newest first. */
export function monthsUpTo(newest: string, count: number): string[] {
  return Array.from({ length: count }, (_, monthsBack) => addMonths(newest, -monthsBack));
}

export function earlierMonth(one: string, other: string): string {
  return one < other ? one : other;
}

export function laterMonth(one: string, other: string): string {
  return one > other ? one : other;
}

/**
 * "2027-01 to 2027-03". A range of one month is just that month.
 * @param first like `last`, as the reader sees it: `2027-01`, `2027年1月` or `January 2027`
 */
export function monthRangeText(first: string, last: string): Text {
  if (first === last) return { en: first, zh: first };
  // Chinese has spaces around a word only beside digits.
  return { en: `${first} to ${last}`, zh: first + (first.endsWith('月') ? '至' : ' 至 ') + last };
}

/** @param epochMs milliseconds since 1970 in UTC */
export function shanghaiMonth(epochMs: number): string {
  return new Date(epochMs + SHANGHAI_OFFSET_MS).toISOString().slice(0, 7);
}

/** `2026-11-12T02:30:00.000Z` as people in Shanghai write it: `2026-11-12 10:30:00`. */
export function shanghaiTime(instant: string): string {
  return new Date(Date.parse(instant) + SHANGHAI_OFFSET_MS).toISOString().slice(0, 19).replace('T', ' ');
}

/**
 * The month of the first valid time in the list. It never falls back to the current time (DIF-3).
 * @returns null if no time is valid
 */
export function eventMonth(candidatesMs: readonly (string | number | null | undefined)[]): string | null {
  for (const candidate of candidatesMs) {
    if (candidate === null || candidate === undefined || candidate === '') continue;
    const ms = Number(candidate);
    if (Number.isInteger(ms) && ms >= VALID_FROM_MS && ms < VALID_TO_MS) return shanghaiMonth(ms);
  }
  return null;
}

/** `YYYY-MM-DD` in Asia/Shanghai. */
export function dayOf(instant: string): string {
  return shanghaiTime(instant).slice(0, 10);
}

/** Midnight in Shanghai, in ISO 8601. */
export function startOfDay(day: string): string {
  return new Date(`${day}T00:00:00+08:00`).toISOString();
}

export function addDays(day: string, days: number): string {
  return new Date(Date.parse(day) + days * 86_400_000).toISOString().slice(0, 10);
}

export function daysOf(month: string): { firstDay: string; lastDay: string } {
  return { firstDay: `${month}-01`, lastDay: addDays(`${addMonths(month, 1)}-01`, -1) };
}
