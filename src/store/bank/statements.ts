/** Stores and removes account statements, with their lines and the sums of their days (REC-2). */

import type { DaySum } from '../../domain/bank/coverage.ts';
import type { KnownLine } from '../../domain/bank/join-statement.ts';
import { toCents } from '../../domain/decimal-text.ts';
import { moneyText, sumOf } from '../../domain/money.ts';
import type { Db } from '../db.ts';
import { BankDay, BankLine, BankStatementFile } from '../entities/bank.ts';
import { alias, insertInto, joined, type Picked, pick, type RowOf, sql } from '../statement.ts';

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

export function listBankDays(db: Pick<Db, 'many'>, accountId: string): Promise<RowOf<typeof DAY>[]> {
  return db.many(
    sql`SELECT ${DAY} FROM ${bankDay} WHERE ${bankDay.accountId} = ${accountId} AND ${bankDay.lineCount} > 0`,
  );
}

export async function listDaySums(db: Pick<Db, 'many'>, accountId: string): Promise<DaySum[]> {
  const days = await listBankDays(db, accountId);
  return days.map(({ day, credits, debits }) => ({ day, cents: toCents(credits) + toCents(debits) }));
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
