/** Reads the lines of account statements, and the payees that they name. */

import type { LineIssue, LineState } from '../../domain/bank/bank-words.ts';
import type { Line, Movement } from '../../domain/bank/candidate.ts';
import { toCents } from '../../domain/decimal-text.ts';
import { isSameName } from '../../domain/payments/results/row-doubts.ts';
import type { Db } from '../db.ts';
import { BankLine } from '../entities/bank.ts';
import { BankAccount } from '../entities/bank-account.ts';
import { listPayeesEndingIn } from '../payments/results/bank-result-holds.ts';
import {
  AS,
  alias,
  type Columns,
  is,
  type Picked,
  pick,
  type RowOf,
  type SqlValue,
  type Statement,
  sql,
  where,
} from '../statement.ts';

const line = alias(BankLine, 'l');
const payee = alias(BankAccount, 'payee');
const named = alias(BankAccount, 'named');

const LINE = sql`${pick(line, 'id', 'accountId', 'importId', 'day', 'amount', 'balance', 'serialNo', 'counterparty', 'lastFour', 'payeeId')},
  ${pick(line, 'remark', 'reference', 'state', 'issue', 'subject', 'countsFor', 'matchId', 'ruleId', 'decidedBy', 'reason', 'isReported', 'hasReports', 'createTime')}`;
export type StoredLine = RowOf<typeof LINE>;

/** Lines of the bank and of the journal are read by their days, and within a day by their ids. */
export interface DayPage {
  readonly after: { readonly day: string; readonly id: string } | null;
  readonly limit: number;
}

export function isAfter({ day, id }: Columns<'day' | 'id'>, { after }: DayPage): Statement | null {
  return after && sql`(${day} > ${after.day} OR (${day} = ${after.day} AND ${id} > ${after.id}))`;
}

export function isInMonth(day: Statement, month: string): Statement {
  return sql`${day} BETWEEN ${`${month}-01`} AND ${`${month}-31`}`;
}

export function equalIfGiven(column: Statement, value: SqlValue | undefined): Statement | null {
  return value == null ? null : sql`${column} = ${value}`;
}

export interface LineFilter {
  readonly accountId?: string | null;
  readonly month?: string | null;
  readonly state?: LineState | null;
  readonly issue?: LineIssue | null;
  readonly direction?: 'IN' | 'OUT' | null;
  readonly matchId?: string | null;
  /** Only matched lines whose match has a line in another month. */
  readonly acrossMonths?: boolean | null;
  readonly isReported?: 1;
}

const other = alias(BankLine, 'other');
const IS_ACROSS_MONTHS = sql`EXISTS (SELECT 1 FROM ${other.by('idx_bank_line_match')}
  WHERE ${other.matchId} = ${line.matchId} AND LEFT(${other.day}, 7) <> LEFT(${line.day}, 7))`;

export function listBankLines(db: Db, given: LineFilter, page: DayPage): Promise<StoredLine[]> {
  const conditions = [
    ...(['accountId', 'state', 'issue', 'matchId', 'isReported'] as const).map((name) =>
      equalIfGiven(line[name], given[name]),
    ),
    given.month ? isInMonth(line.day, given.month) : null,
    given.direction ? sql`(${line.amount} < 0) = ${given.direction === 'OUT'}` : null,
    equalIfGiven(IS_ACROSS_MONTHS, given.acrossMonths),
    isAfter(line, page),
  ];
  return db.many(
    sql`SELECT ${LINE} FROM ${indexFor(given)} ${where(conditions)}
         ORDER BY ${line.day}, ${line.id} LIMIT ${page.limit}`,
  );
}

function indexFor({ matchId, isReported, state }: LineFilter): Statement {
  if (matchId) return line.by('idx_bank_line_match');
  if (isReported) return line.by('idx_bank_line_reported');
  return state ? line.by('idx_bank_line_state') : line.by('idx_bank_line_day');
}

const INDEXES = {
  id: line.by('PRIMARY'),
  importId: line.by('idx_bank_line_import'),
  ruleId: line.by('idx_bank_line_rule'),
  matchId: line.by('idx_bank_line_match'),
  countsFor: line.by('idx_bank_line_counts'),
};

export async function listLinesBy(
  db: Db,
  column: keyof typeof INDEXES,
  values: readonly string[],
  limit?: number,
): Promise<StoredLine[]> {
  if (values.length === 0) return [];
  return db.many(
    sql`SELECT ${LINE} FROM ${INDEXES[column]} WHERE ${line[column]} IN (${values})
        ${limit === undefined ? sql`` : sql`LIMIT ${limit}`}`,
  );
}

export function sumBankLines(
  db: Db,
  accountId: string,
  month: string,
): Promise<(Picked<typeof line, 'state' | 'issue' | 'amount'> & { lineCount: string })[]> {
  return db.many(
    sql`SELECT ${pick(line, 'state', 'issue')}, COUNT(*) ${AS.text('lineCount')}, SUM(${line.amount}) ${AS.text('amount')}
          FROM ${line.by('idx_bank_line_day')}
         WHERE ${line.accountId} = ${accountId} AND ${isInMonth(line.day, month)} GROUP BY ${line.state}, ${line.issue}`,
  );
}

/** By fingerprint: a version of a payee that has it. */
export async function findPayeeIds(db: Db, fingerprints: readonly string[]): Promise<Map<string, string>> {
  const found = await db.many(
    sql`SELECT ${pick(payee, 'id', 'fingerprint')} FROM ${payee.by('idx_bank_account_fingerprint')}
         WHERE ${payee.fingerprint} IN (${fingerprints}) AND ${is(payee.kind, 'PAYEE')}`,
  );
  return new Map(found.map(({ id, fingerprint }) => [fingerprint, id]));
}

export function movementOf({ id, day, amount, decidedBy }: StoredLine): Movement {
  return { id, day, cents: toCents(amount), isUndone: decidedBy !== null };
}

/** A masked account, or that of a payee who was entered after the import, needs the holder's name too. */
export async function withPayees(db: Db, lines: readonly StoredLine[]): Promise<(StoredLine & Line)[]> {
  const same = await db.many(
    sql`SELECT ${named.id.as('namedId')}, ${pick(payee, 'id', 'subjectId')} FROM ${named.by('PRIMARY')}
          STRAIGHT_JOIN ${payee.by('idx_bank_account_fingerprint')} ON ${payee.fingerprint} = ${named.fingerprint}
         WHERE ${named.id} IN (${lines.flatMap((one) => one.payeeId ?? [])}) AND ${is(payee.kind, 'PAYEE')}`,
  );
  const byNumber = Map.groupBy(same, (one): string | null => one.namedId);
  const ends = lines.flatMap((one) => (byNumber.has(one.payeeId) ? [] : (one.lastFour ?? [])));
  const byEnd = Map.groupBy(await listPayeesEndingIn(db, ends), (one): string | null => one.lastFour);
  return lines.map((one) => ({
    ...one,
    ...movementOf(one),
    payees:
      byNumber.get(one.payeeId) ??
      (byEnd.get(one.lastFour) ?? []).filter(({ holder }) => isSameName(one.counterparty ?? '', holder)),
  }));
}

/** Those of the accounts that have open or reported lines. */
export async function listAccountsWithWork(db: Db, accountIds: readonly string[]): Promise<string[]> {
  const has = (indexedTable: Statement, condition: Statement) =>
    sql`(SELECT 1 FROM ${indexedTable} WHERE ${line.accountId} = ${named.id} AND ${condition} LIMIT 1)`;
  const rows = await db.many(
    sql`SELECT ${pick(named, 'id')} FROM ${named.by('PRIMARY')} WHERE ${named.id} IN (${accountIds})
           AND (${has(line.by('idx_bank_line_state'), is(line.state, 'OPEN'))}
             OR ${has(line.by('idx_bank_line_reported'), sql`${line.isReported} = 1`)})`,
  );
  return rows.map(({ id }) => id);
}
