/** Finds the bank accounts of an order that no audit has confirmed, and confirms them (AUD-1). */

import { type AccountWarning, bitsOf } from '../../../domain/payees/bank-account.ts';
import type { ConcernReason } from '../../../domain/payments/audit/concern.ts';
import type { Db } from '../../db.ts';
import { BankAccount } from '../../entities/bank-account.ts';
import { ConfirmedAccount, OrderConcern } from '../../entities/order-audit.ts';
import { OrderBillNames } from '../../entities/payment-list.ts';
import {
  alias,
  columnNames,
  insertInto,
  is,
  pick,
  type Statement,
  sql,
  tableName,
  where,
} from '../../statement.ts';
import { auditedBill as bill, type Finder } from './finder.ts';

const account = alias(BankAccount, 'account');
const concern = alias(OrderConcern, 'c');
const confirmed = alias(ConfirmedAccount, 'confirmed');
const names = alias(OrderBillNames, 'names');

const ITS_NAMES = sql`STRAIGHT_JOIN ${names.by('PRIMARY')} ON ${names.orderBillId} = ${bill.id}`;

/** An approver who has accepted the warning is not asked again (AUD-7). */
function unconfirmed(
  reason: ConcernReason,
  accountId: Statement,
  warning: AccountWarning,
  also = sql`FALSE`,
): Finder {
  const has = (warnings: Statement) => sql`${warnings} & ${bitsOf([warning])} <> 0`;
  return {
    reason,
    cause: 'ACCOUNT',
    fact: account.id,
    subject: account.holder,
    now: account.lastFour,
    actor: account.enteredBy,
    settledFor: sql`IF(${has(account.approvedWarnings)}, ${account.decidedBy}, NULL)`,
    joins: sql`${ITS_NAMES} STRAIGHT_JOIN ${account.by('PRIMARY')} ON ${account.id} = ${accountId}
      AND (${has(account.warnings)} OR ${also})
      AND (SELECT COUNT(*) FROM ${confirmed} WHERE ${confirmed.accountId} = ${account.id} AND ${is(confirmed.reason, reason)}) = 0`,
  };
}

export const UNCONFIRMED_ACCOUNTS: readonly Finder[] = [
  unconfirmed('SHARED_ACCOUNT', names.payeeId, 'SHARED'),
  // The household may have been renamed since its payee was entered.
  unconfirmed(
    'OTHER_HOLDER',
    names.payeeId,
    'OTHER_HOLDER',
    sql`${account.holder} <> ${names.householdName}`,
  ),
  unconfirmed('NEW_PAYING_ACCOUNT', names.payingAccountId, 'CHANGED'),
];

const IS_HELD_PAYEE = sql`${is(account.status, 'HELD')} AND ${is(account.kind, 'PAYEE')}`;

/** For bills without a payee. Any other is not listed while its payee is held (PYT-4). */
export const HELD_PAYEE: Finder = {
  reason: 'OTHER_RECIPIENT',
  cause: 'HELD_PAYEE',
  fact: account.id,
  subject: account.holder,
  now: account.lastFour,
  actor: account.heldBy,
  rare: {
    key: 'platformStationId',
    column: account.subjectId,
    from: () => sql`${account.by('idx_bank_account_status')} WHERE ${IS_HELD_PAYEE}`,
  },
  joins: sql`${ITS_NAMES} STRAIGHT_JOIN ${account.by('idx_bank_account_subject')}
    ON ${IS_HELD_PAYEE} AND ${account.subjectId} = ${bill.platformStationId} AND ${account.ownerId} = ${names.ownerId}`,
};

/** @param ids entries of the audit log (USR-15) @returns those that no auditor has confirmed */
export async function listUnconfirmedAccess(db: Db, ids: readonly string[]): Promise<string[]> {
  if (ids.length === 0) return [];
  const known = await db.many(
    sql`SELECT ${pick(confirmed, 'accountId')} FROM ${confirmed} WHERE ${confirmed.accountId} IN (${ids}) AND ${is(confirmed.reason, 'AUDITOR_ACCOUNT')}`,
  );
  return ids.filter((id) => !known.some(({ accountId }) => accountId === id));
}

export async function confirmAccess(db: Db, ids: readonly string[]): Promise<void> {
  if (ids.length === 0) return;
  const { reason } = alias(ConfirmedAccount);
  const rows = ids.map((accountId) => ({ accountId, reason: 'AUDITOR_ACCOUNT' }) as const);
  await db.change(sql`${insertInto(ConfirmedAccount, rows)} ON DUPLICATE KEY UPDATE ${reason} = ${reason}`);
}

/** A bill that the audit has excluded confirms nothing. */
export async function confirmAccounts(
  db: Db,
  versionId: string,
  excludedIds: readonly string[],
): Promise<void> {
  // Not counted: the audit of another order may have confirmed the same account.
  await db.change(
    sql`INSERT IGNORE INTO ${tableName(ConfirmedAccount)} (${columnNames(ConfirmedAccount, 'accountId', 'reason')})
        SELECT DISTINCT ${concern.fact}, ${concern.reason} FROM ${concern.by('idx_order_concern_version')}
        ${where([
          sql`${concern.paymentOrderVersionId} = ${versionId} AND ${is(concern.cause, 'ACCOUNT')}`,
          excludedIds.length === 0 ? null : sql`${concern.orderBillId} NOT IN (${excludedIds})`,
        ])}`,
  );
}
