/** Decides which lines of a file are stored already, and whether the file agrees with the stored statements (REC-2). */

import { toCents } from '../decimal-text.ts';
import { compareIds } from '../ids.ts';
import { total } from './candidate.ts';
import { type BankStatement, type DaySum, followStatements } from './coverage.ts';

type Detail = 'balance' | 'serialNo' | 'reference' | 'lastFour' | 'counterparty';
/** Any download has the day and the amount. It may lack each detail, or spell it in another way. */
export type FileLine = DaySum & Readonly<Record<Detail, string | null>>;
export type KnownLine = FileLine & { readonly id: string; readonly importId: string };

/** Stored lines that a file has shown to be there twice. */
export interface Doubles {
  readonly accountId: string;
  readonly lineIds: readonly string[];
  readonly amount: string;
  readonly firstLines: {
    readonly day: string;
    readonly amount: string;
    readonly counterparty: string | null;
  }[];
}

/** Among lines of one day and amount, those that agree in these details are the same, the first details first. */
const SURE: Detail[][] = [['balance', 'lastFour'], ['balance', 'serialNo'], ['balance']];
const LIKELY: Detail[][] = [['reference'], ['lastFour'], ['serialNo'], ['counterparty'], []];

/**
 * A file may begin or end in the middle of a day. Only the balances tell whether an equal line of that day is another one.
 * @param lines oldest first
 * @param stored `lines` are those of the file's period; `statements` and `days` are the account's, from a fresh start before it
 */
export function joinStatement<Line extends FileLine>(
  file: BankStatement,
  lines: readonly Line[],
  stored: { lines: readonly KnownLine[]; statements: readonly BankStatement[]; days: readonly DaySum[] },
): { fresh: readonly Line[]; doubles: readonly KnownLine[]; difference: DaySum | undefined } {
  const isInside = (day: string, { firstDay, lastDay }: BankStatement) => day > firstDay && day < lastDay;
  const daysOf = (some: readonly DaySum[]) => [...new Set(some.map(({ day }) => day))];
  const negated = (some: readonly DaySum[]) => some.map(({ day, cents }) => ({ day, cents: -cents }));
  const knownFaults = followStatements(stored.statements, stored.days).differences.length;
  const judge = ({ fresh, lacking }: ReturnType<typeof pair<Line>>, doubles: readonly KnownLine[] = []) => {
    const days = [...stored.days, ...fresh, ...negated(doubles)];
    const { differences, bases, before, proved } = followStatements([...stored.statements, file], days);
    const changeOn = (day: string) => total([...fresh, ...negated(lacking)].filter((one) => one.day === day));
    const found = [
      ...daysOf(lacking).filter((day) => isInside(day, file)),
      ...daysOf(fresh).filter((day) => stored.statements.some((other) => isInside(day, other))),
    ];
    const faults = found.sort().map((day) => ({ day, cents: changeOn(day) }));
    const broken = differences.findLast((one) => one.firstDay <= file.lastDay) ?? differences[0];
    if (differences.length > knownFaults)
      faults.push({ day: [broken!.lastDay, file.lastDay].sort()[0]!, cents: broken!.cents });
    // Stored lines that the file lacks on its first day lie before it. A file of one day may lack later ones too.
    const earlier = total(lacking.filter((one) => one.day === file.firstDay));
    const cents = toCents(file.opening) - earlier - before(file.firstDay) - bases.get(file)!;
    if (cents !== 0n && file.firstDay < file.lastDay) faults.push({ day: file.firstDay, cents });
    return { fresh, doubles, difference: faults[0], left: differences.length, proved };
  };
  const pairings = [[...SURE, ...LIKELY], SURE, []].map((passes) => pair(lines, stored.lines, passes));
  const usual = pairings[0]!;
  const withoutTwins = { ...usual, lacking: usual.lacking.filter((one) => !usual.twins.has(one)) };
  const tried = [...pairings.map((one) => judge(one)), judge(withoutTwins, [...usual.twins])];
  // Without an earlier day, the balances may allow a likely pair and also two lines. The reading that proves more files wins.
  const preferred = tried[1]!.proved > tried[0]!.proved ? [tried[1]!] : [];
  const [best] = [...preferred, ...tried]
    .filter((one) => !one.difference)
    .sort((one, other) => one.left - other.left);
  return best ?? tried[0]!;
}

/** `twins`: the stored lines that the file lacks, while it has an equal one of an earlier import. */
function pair<Line extends FileLine>(lines: readonly Line[], stored: readonly KnownLine[], by: Detail[][]) {
  const keyOf = ({ day, cents }: DaySum) => `${day} ${cents}`;
  const equalsOf = Map.groupBy(lines, keyOf);
  const paired = new Set<FileLine>();
  const twins = new Set<KnownLine>();
  const isLeft = (one: FileLine) => !paired.has(one);
  const oldestFirst = stored.toSorted((one, other) => compareIds(one.id, other.id));
  for (const [key, equals] of Map.groupBy(oldestFirst, keyOf))
    for (const [at, own] of [...Map.groupBy(equals, (one) => one.importId).values()].entries()) {
      for (const details of by) {
        const detailsOf = (one: FileLine) => details.map((name) => one[name]).join('\t');
        const waiting = Map.groupBy((equalsOf.get(key) ?? []).filter(isLeft).reverse(), detailsOf);
        for (const one of own.filter(isLeft)) {
          const same = details.every((name) => one[name] !== null) && waiting.get(detailsOf(one))?.pop();
          if (same) paired.add(one).add(same);
        }
      }
      if (at > 0 && equalsOf.has(key)) for (const one of own.filter(isLeft)) twins.add(one);
    }
  return { fresh: lines.filter(isLeft), lacking: stored.filter(isLeft), twins };
}
