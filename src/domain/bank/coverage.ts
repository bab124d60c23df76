/** Works out which days of a month the imported statements cover, its balances, and the gaps between files (REC-3). */
import { toCents } from '../decimal-text.ts';
import { addDays, daysOf } from '../month.ts';
import { total } from './candidate.ts';

export interface Period {
  readonly firstDay: string;
  readonly lastDay: string;
}

export interface BankStatement extends Period {
  readonly opening: string;
  readonly closing: string;
  /** 1: a person has entered the period. Otherwise it runs from the first line to the last. */
  readonly isPeriodStated: number;
}

/** `cents`: how the balance has changed without a line. It counts in the month in which the gap ends. */
export type Gap = Period & { readonly cents: bigint };

export interface Coverage {
  readonly opening: bigint;
  readonly gaps: readonly Gap[];
  /** The month's last day; in the current month, the last day that a statement has. */
  readonly upToDay: string;
}

/** Whether the second file begins in the middle of a day, where the first one ends. */
export function goesOn(before: BankStatement, after: BankStatement): boolean {
  return before !== after && before.lastDay === after.firstDay && before.closing === after.opening;
}

/**
 * @param statements all of the account, by their first days
 * @param days the sum of the stored lines of each day
 * @returns null if the month lies before or after all statements
 */
export function coverageOf(
  month: string,
  today: string,
  statements: readonly BankStatement[],
  days: readonly { readonly day: string; readonly cents: bigint }[],
): Coverage | null {
  const { firstDay, lastDay } = daysOf(month);
  const before = (day: string) => total(days.filter((one) => one.day < day));
  // The balance before all lines, as a file's two balances give it. One is wrong if the file has only a part of that day.
  const basesOf = (one: BankStatement) => [
    toCents(one.opening) - before(one.firstDay),
    toCents(one.closing) - before(addDays(one.lastDay, 1)),
  ];
  const baseAt = (at: number) => {
    const [own, next] = statements.slice(at, at + 2).map(basesOf);
    return own!.find((one) => next?.includes(one)) ?? own![0]!;
  };
  const [first] = statements;
  if (first === undefined || first.firstDay > lastDay) return null;
  const gaps: Gap[] = [{ firstDay, lastDay: addDays(first.firstDay, -1), cents: 0n }];
  let base = baseAt(0);
  let latest = first;
  for (const [at, one] of statements.entries()) {
    const isWithinDay =
      statements.some((other) => goesOn(other, one)) && statements.some((other) => goesOn(one, other));
    const cents = isWithinDay || basesOf(one).includes(base) ? 0n : baseAt(at) - base;
    const between = { firstDay: addDays(latest.lastDay, 1), lastDay: addDays(one.firstDay, -1), cents };
    if (between.firstDay > between.lastDay) {
      if (cents !== 0n) gaps.push({ firstDay: one.firstDay, lastDay: one.firstDay, cents });
    } else if (cents !== 0n || (one.isPeriodStated && latest.isPeriodStated)) gaps.push(between);
    base += cents;
    if (one.lastDay >= latest.lastDay) latest = one;
  }
  if (latest.lastDay < firstDay) return null;
  const upToDay = today > lastDay ? lastDay : latest.lastDay;
  gaps.push({ firstDay: addDays(latest.lastDay, 1), lastDay: upToDay, cents: 0n });
  return {
    opening: baseAt(0) + before(firstDay) + total(gaps.filter((gap) => gap.lastDay < firstDay)),
    gaps: gaps
      .filter((gap) => gap.firstDay <= gap.lastDay && gap.firstDay <= lastDay && gap.lastDay >= firstDay)
      .map((gap) => (gap.lastDay > lastDay ? { ...gap, cents: 0n } : gap)),
    upToDay,
  };
}
