/** Writes and undoes matches, and the reasons why lines are open. A change of a month's figures reopens it (REC-9). */

import { type Match, SUM_KEY } from '../../domain/bank/candidate.ts';
import { assert } from '../../errors/errors.ts';
import type { Db } from '../db.ts';
import { BankLine, JournalLine } from '../entities/bank.ts';
import {
  alias,
  assign,
  type Columns,
  is,
  joined,
  pick,
  type Statement,
  sql,
  valueById,
} from '../statement.ts';
import { lockBankAccount, reopenMonths } from './accounts.ts';
import type { StoredEntry } from './journal.ts';
import { listLinesBy, type StoredLine } from './lines.ts';

const line = alias(BankLine, 'l');
const entry = alias(JournalLine, 'j');

type LineChange = Partial<
  Pick<
    StoredLine,
    | 'state'
    | 'issue'
    | 'subject'
    | 'countsFor'
    | 'matchId'
    | 'ruleId'
    | 'decidedBy'
    | 'reason'
    | 'isReported'
    | 'hasReports'
  >
>;

export const UNJUDGED = {
  state: 'OPEN',
  issue: 'NEW',
  countsFor: null,
  matchId: null,
  ruleId: null,
  decidedBy: null,
  reason: null,
} as const;

/** @param changeOf gives the same fields for each line */
export async function changeLines(
  db: Db,
  lines: readonly StoredLine[],
  changeOf: (one: StoredLine) => LineChange,
): Promise<void> {
  const changed = lines
    .map((one) => ({ ...one, change: changeOf(one) }))
    .filter((one) =>
      Object.entries(one.change).some(([name, value]) => one[name as keyof LineChange] !== value),
    );
  if (changed.length === 0) return;
  const values = (Object.keys(changed[0]!.change) as (keyof LineChange)[]).map(
    (name) => sql`${line[name]} = ${valueById(line.id, changed, ({ change }) => change[name] ?? null)}`,
  );
  await db.changeExactly(
    changed.length,
    'changing lines of a statement',
    sql`UPDATE ${line.by('PRIMARY')} SET ${joined(values, ', ')} WHERE ${line.id} IN (${changed.map(({ id }) => id)})`,
  );
  await reopenMonths(
    db,
    changed.filter(({ state, change }) => (change.state ?? state) !== state),
    'MATCH_CHANGED',
  );
}

/** An entry gets the account of its lines, and the day of the first one in its direction. */
export async function saveMatches(
  db: Db,
  accountId: string,
  matches: readonly Match[],
  by: Pick<LineChange, 'decidedBy' | 'reason'> = {},
  verdicts: ReadonlyMap<string, Pick<StoredLine, 'subject' | 'countsFor'>> = new Map(),
): Promise<void> {
  const matchIds = new Map(
    matches.flatMap(({ lines }) => lines.map(({ id }) => [id, lines[0]!.id] as const)),
  );
  await changeLines(db, await listLinesBy(db, 'id', [...matchIds.keys()]), (one) => {
    // The audit finds the proof of a failure by these (AUD-7).
    const { subject, countsFor } = verdicts.get(one.id) ?? one;
    return { ...by, subject, countsFor, state: 'MATCHED', issue: null, matchId: matchIds.get(one.id)! };
  });
  const all = matches.flatMap(({ lines, entries }) =>
    entries.map(({ id, cents }) => ({
      id,
      matchId: lines[0]!.id,
      day: (lines.find((one) => one.cents < 0n === cents < 0n) ?? lines[0]!).day,
    })),
  );
  const { singles, sums = [] } = Object.groupBy(all, ({ id }) => (SUM_KEY.test(id) ? 'sums' : 'singles'));
  if (singles !== undefined) {
    const values = {
      accountId,
      matchId: valueById(entry.id, singles, (one) => one.matchId),
      day: valueById(entry.id, singles, (one) => one.day),
    };
    const count = await changeEntries(
      db,
      entry.by('PRIMARY'),
      sql`${entry.id} IN (${singles.map(({ id }) => id)}) AND ${entry.matchId} IS NULL`,
      assign(entry, values),
    );
    assert(count === singles.length, 'a line of the journal is matched once');
  }
  for (const { id, ...values } of sums) {
    const count = await changeEntries(
      db,
      entry.by('idx_journal_sum'),
      sql`${entry.sumKey} = ${id} AND ${isOpenPayment(entry)}`,
      assign(entry, { ...values, accountId }),
    );
    assert(count > 0, 'the payments of a sum are matched once');
  }
}

/** The lines of the journal for which a sum stands. */
export function isOpenPayment(of: Columns<'matchId' | 'kind'>): Statement {
  return sql`${of.matchId} IS NULL AND ${is(of.kind, 'PAID')}`;
}

export async function undoMatches(
  db: Db,
  matchIds: readonly string[],
  changeOf: (one: StoredLine) => LineChange = () => UNJUDGED,
): Promise<void> {
  if (matchIds.length === 0) return;
  await changeLines(db, await listLinesBy(db, 'matchId', matchIds), changeOf);
  await changeEntries(
    db,
    entry.by('idx_journal_match'),
    sql`${entry.matchId} IN (${matchIds})`,
    assign(entry, { matchId: null, day: entry.resultDay }),
  );
}

/** The reversal gets the day of the mistake, so that no sum has money that the bank never moved. */
export async function cancelEntry(
  db: Db,
  { id, accountId, resultDay: day }: StoredEntry,
  reversalId: string,
): Promise<void> {
  const count = await changeEntries(
    db,
    entry.by('PRIMARY'),
    sql`${entry.id} IN (${[id, reversalId]}) AND ${entry.matchId} IS NULL`,
    assign(entry, { matchId: '0', accountId, day }),
  );
  assert(count === 2, 'a line of the journal is cancelled once');
}

async function changeEntries(
  db: Db,
  indexedTable: Statement,
  condition: Statement,
  values: Statement,
): Promise<number> {
  const days = await db.many(
    sql`SELECT DISTINCT ${pick(entry, 'accountId')}, ${entry.resultDay.as('day')} FROM ${indexedTable} WHERE ${condition}`,
  );
  // A line may prove a payment of another account, whose month must not be signed off meanwhile.
  for (const id of new Set(days.map(({ accountId }) => accountId)))
    if (id !== '0') await lockBankAccount(db, id);
  await reopenMonths(db, days, 'MATCH_CHANGED');
  return db.change(sql`UPDATE ${indexedTable} SET ${values} WHERE ${condition}`);
}
