/** The paying accounts as the bank knows them, with their rules and sign-offs. */

import type { ReopenCause } from '../../domain/bank/bank-words.ts';
import type { Db } from '../db.ts';
import { BankRule, BankSignOff, ReconciliationLock } from '../entities/bank.ts';
import { BankAccount } from '../entities/bank-account.ts';
import { openNumber } from '../payees/account-numbers.ts';
import { isGivenUp } from '../secret-box.ts';
import { alias, assign, insertInto, is, type Picked, pick, type RowOf, sql } from '../statement.ts';
import type { Store } from '../store.ts';

const version = alias(BankAccount, 'v');
const lock = alias(ReconciliationLock);
const rule = alias(BankRule);
const signOff = alias(BankSignOff);

/** The row of the whole reconciliation. That of an account has its id plus one. */
const WHOLE = 1n;

async function lockRow(db: Db, id: bigint): Promise<void> {
  await db.change(
    sql`${insertInto(ReconciliationLock, { id: String(id) })} ON DUPLICATE KEY UPDATE ${lock.id} = ${lock.id}`,
  );
}

/** Keeps out all other changes of statements, matches and the journal (REC-13). */
export function lockReconciliation(db: Db): Promise<void> {
  return lockRow(db, WHOLE);
}

/** Like `lockReconciliation`, but other accounts go on meanwhile. */
export async function lockBankAccount(db: Db, accountId: string): Promise<void> {
  const shared = await db.maybeOne(
    sql`SELECT 1 FROM ${lock} WHERE ${lock.id} = ${String(WHOLE)} LOCK IN SHARE MODE`,
  );
  if (shared === null) await lockReconciliation(db);
  await lockRow(db, WHOLE + BigInt(accountId));
}

/** All versions that have one number. `id` is the first of them, and the names are those of the last. */
export interface Account
  extends Picked<typeof version, 'id' | 'holder' | 'bankName' | 'lastFour' | 'sealedNumber'> {
  readonly versionIds: readonly string[];
  readonly companyIds: readonly string[];
  /** The companies that pay from it now. */
  readonly presentCompanyIds: readonly string[];
}

export async function listAccounts(db: Db & Pick<Store, 'secretKeys'>): Promise<Account[]> {
  const versions = await db.many(
    sql`SELECT ${pick(version, 'id', 'subjectId', 'holder', 'bankName', 'lastFour', 'sealedNumber', 'fingerprint', 'status')}
          FROM ${version.by('idx_bank_account_subject')} WHERE ${is(version.kind, 'PAYING')} ORDER BY ${version.id}`,
  );
  // While one key replaces another, equal numbers may have different fingerprints.
  const opened = versions.filter(({ sealedNumber }) => db.secretKeys.length > 1 && !isGivenUp(sealedNumber));
  const numbers = new Map(
    opened.map((one) => [one.fingerprint, openNumber(db.secretKeys, one.sealedNumber)]),
  );
  const byNumber = Map.groupBy(versions, ({ fingerprint }) => numbers.get(fingerprint) ?? fingerprint);
  return [...byNumber.values()].flatMap((all) => {
    const approved = all.filter(({ status }) => status !== 'WAITING' && status !== 'REJECTED');
    if (approved.length === 0) return [];
    return {
      ...approved.at(-1)!,
      id: all[0]!.id,
      versionIds: all.map(({ id }) => id),
      companyIds: approved.map(({ subjectId }) => subjectId),
      presentCompanyIds: approved.flatMap(({ status, subjectId }) =>
        status === 'REPLACED' ? [] : subjectId,
      ),
    };
  });
}

const RULE = pick(rule, 'id', 'accountId', 'field', 'phrase', 'createdBy');

/** As the account of a rule. */
export const ALL_ACCOUNTS = '0';

/** @param accountId only the rules that hold for it */
export function listRules(db: Db, accountId?: string): Promise<RowOf<typeof RULE>[]> {
  const only =
    accountId === undefined ? sql`` : sql`WHERE ${rule.accountId} IN (${[accountId, ALL_ACCOUNTS]})`;
  return db.many(sql`SELECT ${RULE} FROM ${rule} ${only} ORDER BY ${rule.id}`);
}

export function insertRule(db: Db, values: Omit<RowOf<typeof RULE>, 'id'>): Promise<string> {
  return db.insert(insertInto(BankRule, values));
}

export function deleteRule(db: Db, id: string): Promise<void> {
  return db.changeExactly(1, 'removing a rule', sql`DELETE FROM ${rule} WHERE ${rule.id} = ${id}`);
}

const SIGN_OFF = pick(
  signOff,
  'accountId',
  'month',
  'upToDay',
  'signedBy',
  'signerPart',
  'signedTime',
  'reason',
  'reopenedBecause',
);
export type SignOff = RowOf<typeof SIGN_OFF>;

/** @param month default: all months */
export function listSignOffs(db: Db, accountIds: readonly string[], month?: string): Promise<SignOff[]> {
  const isOfMonth = month === undefined ? sql`TRUE` : sql`${signOff.month} = ${month}`;
  return db.many(
    sql`SELECT ${SIGN_OFF} FROM ${signOff} WHERE ${signOff.accountId} IN (${accountIds}) AND ${isOfMonth}`,
  );
}

export async function saveSignOff(
  db: Db,
  values: Omit<SignOff, 'signedTime' | 'reopenedBecause'>,
): Promise<void> {
  await db.change(
    sql`DELETE FROM ${signOff} WHERE ${signOff.accountId} = ${values.accountId} AND ${signOff.month} = ${values.month}`,
  );
  await db.changeExactly(1, 'signing a month off', insertInto(BankSignOff, values));
}

/** Reopens the months of these days (REC-9). The first cause stays. */
export async function reopenMonths(
  db: Db,
  days: readonly { readonly accountId: string; readonly day: string }[],
  cause: ReopenCause,
): Promise<void> {
  for (const [accountId, own] of Map.groupBy(days, (one) => one.accountId))
    await db.change(
      sql`UPDATE ${signOff} SET ${assign(signOff, { reopenedBecause: cause })}
           WHERE ${signOff.accountId} = ${accountId} AND ${signOff.reopenedBecause} IS NULL
             AND ${signOff.month} IN (${[...new Set(own.map(({ day }) => day.slice(0, 7)))]})`,
    );
}
