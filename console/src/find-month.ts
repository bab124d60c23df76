/**
 * Finds a month in a Chinese search text: "2024年9月" (year 2024, month 9) gives `2024-09`. Without a year, as in "9月",
 * the latest such month that has begun is meant.
 */
import { nowInShanghai } from './shanghai-time.ts';

export function findMonth(text: string): string | undefined {
  const match = /(?:(\d{4})年)?(1[0-2]|0?[1-9])月/.exec(text);
  if (match === null) return undefined;
  const now = nowInShanghai();
  const month = Number(match[2]);
  const currentMonth = now.month() + 1;
  const year = match[1] ?? (month > currentMonth ? now.year() - 1 : now.year());
  return `${year}-${String(month).padStart(2, '0')}`;
}
