/** The columns whose texts `rooftally rotate-key` rewrites, and the statements that walk and rewrite them (SEC-6). */

import { LIVE_STATUSES } from '../../domain/payees/bank-account.ts';
import type { Db } from '../db.ts';
import { BankAccount } from '../entities/bank-account.ts';
import { OperationAudit } from '../entities/engine.ts';
import { Callback } from '../entities/event.ts';
import { HouseholdEvent } from '../entities/household-event.ts';
import { FileImport } from '../entities/import.ts';
import { PartnerCredentialTable } from '../entities/partner.ts';
import { EarlierPayment, PaymentFailure } from '../entities/payment-result.ts';
import { PrivateDetail } from '../entities/register.ts';
import { UnmatchedResult } from '../entities/unmatched-result.ts';
import type { SealedNumber } from '../payees/account-numbers.ts';
import { IS_GIVEN_UP } from '../payees/versions.ts';
import { itsCompany, itsStation, JOIN_SUBJECT } from '../payees/warnings.ts';
import { AS, alias, is, joined, pick, type Statement, sql, where } from '../statement.ts';

const account = alias(BankAccount, 'v');
const audit = alias(OperationAudit);
const callback = alias(Callback);
const credential = alias(PartnerCredentialTable);
const detail = alias(PrivateDetail);
const earlier = alias(EarlierPayment);
const failure = alias(PaymentFailure);
const happened = alias(HouseholdEvent);
const imports = alias(FileImport);
const unmatched = alias(UnmatchedResult);

export interface TextColumn {
  readonly table: Statement;
  /** The primary key. */
  readonly id: Statement;
  readonly text: Statement;
  /** The column to which the encryption binds the text. */
  readonly context?: Statement;
}

export const ACCOUNT_NUMBERS: TextColumn = { table: account, id: account.id, text: account.sealedNumber };
export const HELD_BY: TextColumn = { table: account, id: account.id, text: account.heldBy };
export const WAITING_CARDS: TextColumn = { table: happened, id: happened.id, text: happened.sealedNumber };
export const PRIVATE_DETAILS: TextColumn = { table: detail, id: detail.id, text: detail.sealedValue };
export const CALLBACK_TARGETS: TextColumn = {
  table: callback,
  id: callback.id,
  text: callback.target,
  context: callback.feedId,
};
export const IMPORTS: TextColumn = { table: imports, id: imports.id, text: imports.kind };
export const SIGNING_SECRETS: TextColumn = {
  table: credential,
  id: credential.id,
  text: credential.signingSecret,
  context: credential.keyHash,
};
/** Earlier releases have stored these texts as the bank wrote them. */
export const BANK_TEXTS: readonly TextColumn[] = [
  { table: failure, id: failure.eventId, text: failure.reason },
  { table: unmatched, id: unmatched.id, text: unmatched.bankReason },
  { table: earlier, id: earlier.id, text: earlier.remark },
];
export const AUDIT_REASONS: TextColumn = { table: audit, id: audit.id, text: audit.reason };

export interface StoredText {
  readonly id: string;
  readonly text: string | null;
  readonly context: string;
}

/** Rows without a text are listed too, so that a step reads no more rows than its limit. */
export async function* pagesOfTexts(
  db: Db,
  { table, id, text, context }: TextColumn,
  limit: number,
): AsyncGenerator<StoredText[]> {
  for (let after: Statement | null = null; ;) {
    const rows: StoredText[] = await db.many(
      sql`SELECT ${id} ${AS.text('id')}, ${text} ${AS.textOrNull('text')}, ${context ?? ''} ${AS.text('context')}
            FROM ${table} ${where([after])} ORDER BY ${id} LIMIT ${limit}`,
    );
    if (rows.length === 0) return;
    yield rows;
    after = sql`${id} > ${rows.at(-1)!.id}`;
  }
}

/** The oldest and the newest text of each key's name. An encrypted text begins with `v1:<key name>:`. */
export function listEndsPerKey(
  db: Db,
  { table, id, text, context }: TextColumn,
): Promise<{ text: string; context: string }[]> {
  return db.many(
    sql`SELECT ${text} ${AS.text('text')}, ${context ?? ''} ${AS.text('context')}
          FROM (SELECT MIN(${id}) oldest, MAX(${id}) newest FROM ${table} WHERE ${text} LIKE 'v1:%'
                 GROUP BY SUBSTRING_INDEX(${text}, ':', 2)) used
          STRAIGHT_JOIN ${table} ON ${id} IN (used.oldest, used.newest)`,
  );
}

export async function countTexts(db: Db, { table }: TextColumn): Promise<number> {
  return Number((await db.one(sql`SELECT COUNT(*) ${AS.numeric('total')} FROM ${table}`)).total);
}

/** Changes nothing if somebody has replaced or deleted the text since it was read. */
export async function replaceTextIfSame(
  db: Db,
  { table, id, text }: TextColumn,
  read: StoredText,
  replacement: string,
): Promise<void> {
  await db.change(
    sql`UPDATE ${table} SET ${text} = ${replacement} WHERE ${id} = ${read.id} AND ${text} = ${read.text}`,
  );
}

/** The number of an account never changes, so nothing can be overwritten. */
export async function replaceSealedNumbers(
  db: Db,
  rows: readonly (SealedNumber & { readonly id: string })[],
): Promise<void> {
  if (rows.length === 0) return;
  const byId = (name: 'sealedNumber' | 'fingerprint') => {
    const cases = rows.map((row) => sql`WHEN ${account.id} = ${row.id} THEN ${row[name]}`);
    return sql`${account[name]} = CASE ${joined(cases, ' ')} END`;
  };
  await db.changeExactly(
    rows.length,
    'moving account numbers to a new key',
    sql`UPDATE ${account} SET ${byId('sealedNumber')}, ${byId('fingerprint')}
         WHERE ${account.id} IN (${rows.map(({ id }) => id)})`,
  );
}

/** The live accounts whose key was given up, each with its station's number or its company's name. */
export function listGivenUpAccounts(db: Db) {
  return db.many(
    sql`SELECT ${pick(account, 'kind', 'lastFour')}, COALESCE(${itsCompany.name}, ${itsStation.stationNo}) ${AS.textOrNull('subject')}
          FROM ${account} ${JOIN_SUBJECT} WHERE ${IS_GIVEN_UP} AND ${is(account.status, LIVE_STATUSES)}
         ORDER BY ${account.kind} DESC, ${account.id}`,
  );
}
