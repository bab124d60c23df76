/** Stores and removes account statements, with their lines and the sums of their days (REC-2). */

import { type DaySum, findFreshStart } from '../../domain/bank/coverage.ts';
import type { KnownLine } from '../../domain/bank/join-statement.ts';
import { toCents } from '../../domain/decimal-text.ts';
import { moneyText, sumOf } from '../../domain/money.ts';
import { addDays } from '../../domain/month.ts';
import type { Db } from '../db.ts';
import { BankDay, BankLine, BankStatementFile } from '../entities/bank.ts';
import { AS, alias, insertInto, joined, type Picked, pick, type RowOf, sql } from '../statement.ts';

const statement = alias(BankStatementFile);
const line = alias(BankLine);
const bankDay = alias(BankDay);

const STATEMENT = pick(
  statement,
  'importId',
  'accountId',
  'firstDay',
  'lastDay',
  'isPeriodStated',
  'opening',
  'closing',
  'isComplete',
);
export type StoredStatement = RowOf<typeof STATEMENT>;

export function listBankStatements(
  db: Pick<Db, 'many'>,
  accountIds: readonly string[],
): Promise<StoredStatement[]> {
  return db.many(
    sql`SELECT ${STATEMENT} FROM ${statement} WHERE ${statement.accountId} IN (${accountIds})
         ORDER BY ${statement.firstDay}, ${statement.lastDay}, ${statement.importId}`,
  );
}

/** Enough to hold the beginning of a quarter's statement. */
const LOOK_BACK_DAYS = 100;

/**
 * The statements and days that prove an account's balances from `day` on, and its incomplete statements. Earlier years
 * are read only if the recent statements have no fresh start.
 */
export async function readStatementsFrom(db: Pick<Db, 'many'>, accountId: string, day: string) {
  const sinceDay = addDays(day, -LOOK_BACK_DAYS);
  const recent = await db.many(
    sql`SELECT ${STATEMENT} FROM ${statement.by('idx_bank_statement_end')} WHERE ${statement.accountId} = ${accountId}
           AND (${statement.isComplete} = 0 OR ${statement.isComplete} = 1 AND ${statement.lastDay} >= ${sinceDay})
         ORDER BY ${statement.firstDay}, ${statement.lastDay}, ${statement.importId}`,
  );
  const start = recent.every(({ isComplete }) => isComplete === 1)
    ? findFreshStart(recent, sinceDay, day)
    : null;
  const statements =
    start === null
      ? await listBankStatements(db, [accountId])
      : recent.filter((one) => one.firstDay >= start);
  return { statements, days: await listBankDays(db, accountId, start ?? '') };
}

/** For each of these accounts that has a statement: whether all its statements are complete. */
export async function readCompleteness(db: Db, accountIds: readonly string[]): Promise<Map<string, boolean>> {
  const has = (isComplete: 0 | 1) => sql`(SELECT 1 FROM ${statement.by('idx_bank_statement_end')}
    WHERE ${statement.accountId} = v.id AND ${statement.isComplete} = ${isComplete} LIMIT 1)`;
  const rows = await db.many(
    sql`SELECT v.id ${AS.text('accountId')}, ${has(0)} ${AS.numericOrNull('incomplete')}, ${has(1)} ${AS.numericOrNull('complete')}
          FROM JSON_TABLE(${JSON.stringify(accountIds)}, '$[*]' COLUMNS (id BIGINT UNSIGNED PATH '$')) v`,
  );
  return new Map(
    rows
      .filter(({ incomplete, complete }) => (incomplete ?? complete) !== null)
      .map(({ accountId, incomplete }) => [String(accountId), incomplete === null]),
  );
}

export function findBankStatement(db: Db, importId: string): Promise<StoredStatement | null> {
  return db.maybeOne(sql`SELECT ${STATEMENT} FROM ${statement} WHERE ${statement.importId} = ${importId}`);
}

export function insertBankStatement(db: Db, values: Omit<StoredStatement, 'isComplete'>): Promise<void> {
  return db.changeExactly(1, 'storing a statement', insertInto(BankStatementFile, values));
}

/** The lines of an account are not matched while one of its statements is incomplete. */
export function markComplete(db: Db, importId: string, isComplete: 0 | 1): Promise<void> {
  return db.changeExactly(
    1,
    'marking a statement',
    sql`UPDATE ${statement} SET ${statement.isComplete} = ${isComplete} WHERE ${statement.importId} = ${importId}`,
  );
}

export function deleteBankStatement(db: Db, importId: string): Promise<void> {
  return db.changeExactly(
    1,
    'removing a statement',
    sql`DELETE FROM ${statement} WHERE ${statement.importId} = ${importId}`,
  );
}

const DAY = pick(bankDay, 'day', 'lineCount', 'credits', 'debits');

export type StoredDay = RowOf<typeof DAY> & DaySum;

export async function listBankDays(
  db: Pick<Db, 'many'>,
  accountId: string,
  fromDay = '',
): Promise<StoredDay[]> {
  const days = await db.many(
    sql`SELECT ${DAY} FROM ${bankDay}
         WHERE ${bankDay.accountId} = ${accountId} AND ${bankDay.day} >= ${fromDay} AND ${bankDay.lineCount} > 0`,
  );
  return days.map((one) => ({ ...one, cents: toCents(one.credits) + toCents(one.debits) }));
}

export async function listKnownLines(db: Db, accountId: string, day: string): Promise<KnownLine[]> {
  const lines = await db.many(
    sql`SELECT ${pick(line, 'id', 'importId', 'amount', 'balance', 'serialNo', 'reference', 'lastFour', 'counterparty')}
          FROM ${line.by('idx_bank_line_day')} WHERE ${line.accountId} = ${accountId} AND ${line.day} = ${day}`,
  );
  return lines.map((one) => ({ ...one, day, cents: toCents(one.amount) }));
}

export type NewBankLine = Picked<
  typeof line,
  | 'lineKey'
  | 'day'
  | 'amount'
  | 'balance'
  | 'serialNo'
  | 'counterparty'
  | 'lastFour'
  | 'payeeId'
  | 'remark'
  | 'reference'
> & { readonly voucherNo?: string | null };

export async function insertBankLines(
  db: Db,
  { accountId, importId }: StoredStatement,
  lines: readonly NewBankLine[],
): Promise<void> {
  if (lines.length === 0) return;
  const rows = lines.map(
    (one) =>
      ({
        ...one,
        voucherNo: one.voucherNo ?? null,
        accountId,
        importId,
        state: 'OPEN',
        issue: 'NEW',
      }) as const,
  );
  await db.changeExactly(rows.length, 'storing lines of a statement', insertInto(BankLine, rows));
  await addToDays(db, accountId, lines, 1);
}

export async function deleteBankLines(
  db: Db,
  accountId: string,
  lines: readonly Picked<typeof line, 'id' | 'day' | 'amount'>[],
): Promise<void> {
  await db.changeExactly(
    lines.length,
    'removing lines of a statement',
    sql`DELETE FROM ${line} WHERE ${line.id} IN (${lines.map(({ id }) => id)})`,
  );
  await addToDays(db, accountId, lines, -1);
}

async function addToDays(
  db: Db,
  accountId: string,
  lines: readonly Picked<typeof line, 'day' | 'amount'>[],
  sign: 1 | -1,
): Promise<void> {
  const rows = [...Map.groupBy(lines, ({ day }) => day)].map(([day, own]) => {
    const sum = (isDebit: boolean) =>
      moneyText(
        sumOf(own.map((one) => one.amount).filter((one) => one.startsWith('-') === isDebit)).times(sign),
      );
    return { accountId, day, lineCount: sign * own.length, credits: sum(false), debits: sum(true) };
  });
  const added = [bankDay.lineCount, bankDay.credits, bankDay.debits].map(
    (one) => sql`${one} = ${one} + VALUES(${one})`,
  );
  await db.change(sql`${insertInto(BankDay, rows)} ON DUPLICATE KEY UPDATE ${joined(added, ', ')}`);
}
