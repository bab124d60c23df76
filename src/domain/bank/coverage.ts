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
  /** 1: the file or a person has stated the period. Otherwise it runs from the first line to the last. */
  readonly isPeriodStated: number;
}

/** `cents`: how the balance has changed without a line. It counts in the month in which the gap ends. */
export type Gap = Period & { readonly cents: bigint };

export interface Coverage {
  readonly opening: bigint;
  readonly gaps: readonly Gap[];
  /** Periods whose stored lines do not lead to the balance of their statement. */
  readonly differences: readonly Gap[];
  /** The month's last day; in the current month, the last day that a statement has. */
  readonly upToDay: string;
}

export interface DaySum {
  readonly day: string;
  readonly cents: bigint;
}

/**
 * Walks through all statements of an account. A *base* is the balance before all stored lines, as one balance of a file
 * gives it. The two bases of a file are equal, unless it has only a part of its first or last day. A file is *proved* if
 * one of them is the account's.
 */
export function followStatements(given: readonly BankStatement[], lines: readonly DaySum[]) {
  const days = [...Map.groupBy(lines, ({ day }) => day)].map(([day, own]) => ({ day, cents: total(own) }));
  const before = (day: string) => total(days.filter((one) => one.day < day));
  const statements = given
    .map((file) => ({
      ...file,
      file,
      start: toCents(file.opening) - before(file.firstDay),
      end: toCents(file.closing) - before(addDays(file.lastDay, 1)),
    }))
    .sort(
      (one, other) => one.firstDay.localeCompare(other.firstDay) || one.lastDay.localeCompare(other.lastDay),
    );
  const [gaps, differences]: [Gap[], Gap[]] = [[], []];
  const bases = new Map<BankStatement, bigint>();
  let base: bigint | undefined;
  let latest: BankStatement | undefined;
  for (const one of statements) {
    const { firstDay, lastDay, start, end } = one;
    const reaches = (wanted: bigint) =>
      statements.some(
        (other) =>
          other.lastDay >= lastDay &&
          (other.end === wanted || (other.firstDay > lastDay && other.start === wanted)),
      );
    if (latest === undefined || firstDay > latest.lastDay) {
      const starts = statements.flatMap((other) => (other.firstDay === firstDay ? other.start : []));
      const next = starts.find((own) => own === base) ?? starts.find(reaches) ?? start;
      const cents = next - (base ?? next);
      const gap = {
        firstDay: addDays(latest?.lastDay ?? firstDay, 1),
        lastDay: addDays(firstDay, -1),
        cents,
      };
      if (gap.firstDay > gap.lastDay) {
        if (cents !== 0n) gaps.push({ firstDay, lastDay: firstDay, cents });
      } else if (cents !== 0n || (one.isPeriodStated && latest!.isPeriodStated)) gaps.push(gap);
      base = next;
    }
    bases.set(one.file, base!);
    if (end !== base && (start === end || !reaches(base!))) {
      const goesFurther = latest === undefined || lastDay >= latest.lastDay;
      // Of a file that agrees with itself, only the days that it shares with others are in doubt.
      const until = start === end && goesFurther ? latest!.lastDay : lastDay;
      differences.push({ firstDay, lastDay: until, cents: end - base! });
      base = end;
    }
    if (latest === undefined || lastDay >= latest.lastDay) latest = one;
  }
  const proved = statements.filter(({ file, start, end }) => [start, end].includes(bases.get(file)!)).length;
  return { gaps, differences, bases, before, proved, first: statements[0]?.file, latest };
}

/**
 * Finds a day before `day` from which `followStatements` needs no earlier statement or line: exactly one statement begins
 * on it, and none that began earlier reaches it. That statement's own balance then sets the base.
 * @param recent all statements of the account that end on or after `sinceDay`
 * @returns the latest such day; null if there is none
 */
export function findFreshStart(recent: readonly Period[], sinceDay: string, day: string): string | null {
  const has = (one: Period, own: string) => one.firstDay <= own && one.lastDay >= own;
  const starts = recent
    .map(({ firstDay }) => firstDay)
    .filter((own) => own >= sinceDay && own < day && recent.filter((one) => has(one, own)).length === 1);
  return starts.sort().at(-1) ?? null;
}

/**
 * @param statements all of the account, or those from a fresh start before the month (`findFreshStart`)
 * @param days the sum of the stored lines of each day
 * @returns null if the month lies before or after all statements
 */
export function coverageOf(
  month: string,
  today: string,
  statements: readonly BankStatement[],
  days: readonly DaySum[],
): Coverage | null {
  const { firstDay, lastDay } = daysOf(month);
  const { gaps, differences, bases, before, first, latest } = followStatements(statements, days);
  if (first === undefined || first.firstDay > lastDay || latest!.lastDay < firstDay) return null;
  const upToDay = today > lastDay ? lastDay : latest!.lastDay;
  const ofMonth = (all: readonly Gap[]) =>
    all
      .filter((gap) => gap.firstDay <= gap.lastDay && gap.firstDay <= lastDay && gap.lastDay >= firstDay)
      .map((gap) => (gap.lastDay > lastDay ? { ...gap, cents: 0n } : gap));
  const earlier = [...gaps, ...differences].filter((gap) => gap.lastDay < firstDay);
  return {
    opening: bases.get(first)! + before(firstDay) + total(earlier),
    gaps: ofMonth([
      { firstDay, lastDay: addDays(first.firstDay, -1), cents: 0n },
      ...gaps,
      { firstDay: addDays(latest!.lastDay, 1), lastDay: upToDay, cents: 0n },
    ]),
    differences: ofMonth(differences),
    upToDay,
  };
}

/** Whether the dates of the statements alone prove a gap in the month. The balances may show further gaps. */
export function lacksDays(month: string, today: string, statements: readonly BankStatement[]): boolean {
  const periods = statements.map((one) => ({ ...one, opening: '0.00', closing: '0.00' }));
  return Boolean(coverageOf(month, today, periods, [])?.gaps.length);
}

/**
 * The period that a person can state with one click, for a file that names none: the whole months of its lines. A month
 * that had not ended on `knownDay`, when the file was printed or uploaded, ends with the last line.
 * @returns undefined if there is nothing to add
 */
export function wholeMonthsOf(statement: BankStatement, knownDay: string): Period | undefined {
  const { firstDay } = daysOf(statement.firstDay.slice(0, 7));
  const end = daysOf(statement.lastDay.slice(0, 7)).lastDay;
  const lastDay = end < knownDay ? end : statement.lastDay;
  const isSame = firstDay === statement.firstDay && lastDay === statement.lastDay;
  return statement.isPeriodStated || isSame ? undefined : { firstDay, lastDay };
}

/** The first day of the period that no statement has, or whose lines do not lead to the balance. Null: there is none. */
export function findUncoveredDay(
  { firstDay, lastDay }: Period,
  statements: readonly BankStatement[],
  days: readonly DaySum[],
): string | null {
  const { gaps, differences, first, latest } = followStatements(statements, days);
  if (first === undefined || first.firstDay > firstDay) return firstDay;
  const [day] = [...gaps, ...differences, { firstDay: addDays(latest!.lastDay, 1), lastDay }]
    .filter((gap) => gap.firstDay <= lastDay && gap.lastDay >= firstDay)
    .map((gap) => (gap.firstDay < firstDay ? firstDay : gap.firstDay))
    .sort();
  return day ?? null;
}
