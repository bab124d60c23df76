/** Finds the bank accounts of an order that no audit has confirmed, and confirms them (AUD-1). */

import { type AccountWarning, bitsOf } from '../../../domain/payees/bank-account.ts';
import type { ConcernReason } from '../../../domain/payments/audit/concern.ts';
import type { Db } from '../../db.ts';
import { BankAccount } from '../../entities/bank-account.ts';
import { ConfirmedAccount, OrderConcern } from '../../entities/order-audit.ts';
import { OrderBillNames } from '../../entities/payment-list.ts';
import { alias, columnNames, type Statement, sql, tableName, where } from '../../statement.ts';
import { auditedBill as bill, type Finder } from './finder.ts';

const account = alias(BankAccount, 'account');
const concern = alias(OrderConcern, 'c');
const confirmed = alias(ConfirmedAccount, 'confirmed');
const names = alias(OrderBillNames, 'names');

const ITS_NAMES = sql`STRAIGHT_JOIN ${names} FORCE INDEX (PRIMARY) ON ${names.orderBillId} = ${bill.id}`;

const hasWarning = (warning: AccountWarning): Statement =>
  sql`${account.warnings} & ${bitsOf([warning])} <> 0`;

function unconfirmed(reason: ConcernReason, accountId: Statement, condition: Statement = sql`TRUE`): Finder {
  return {
    reason,
    cause: 'ACCOUNT',
    fact: account.id,
    subject: account.holder,
    now: account.lastFour,
    actor: account.enteredBy,
    joins: sql`${ITS_NAMES} STRAIGHT_JOIN ${account} FORCE INDEX (PRIMARY) ON ${account.id} = ${accountId}
      AND (${condition})
      AND (SELECT COUNT(*) FROM ${confirmed} WHERE ${confirmed.accountId} = ${account.id} AND ${confirmed.reason} = ${reason}) = 0`,
  };
}

export const UNCONFIRMED_ACCOUNTS: readonly Finder[] = [
  unconfirmed('NEW_ACCOUNT', names.payeeId),
  unconfirmed('SHARED_ACCOUNT', names.payeeId, hasWarning('SHARED')),
  // The household may have been renamed since its payee was entered.
  unconfirmed(
    'OTHER_HOLDER',
    names.payeeId,
    sql`${hasWarning('OTHER_HOLDER')} OR ${account.holder} <> ${names.householdName}`,
  ),
  unconfirmed('NEW_PAYING_ACCOUNT', names.payingAccountId),
];

/** A revision may also have dropped the accounts (PYT-5). */
export const REVISED_ACCOUNTS: Finder = {
  reason: 'NEW_ACCOUNT',
  cause: 'REVISED_ACCOUNT',
  fact: names.accountNotice,
  joins: sql`${ITS_NAMES} AND ${names.accountNotice} = 'CHANGED_IN_REVISION'`,
};

/** A bill that the audit has excluded confirms nothing. */
export async function confirmAccounts(
  db: Db,
  versionId: string,
  excludedIds: readonly string[],
): Promise<void> {
  // Not counted: the audit of another order may have confirmed the same account.
  await db.change(
    sql`INSERT IGNORE INTO ${tableName(ConfirmedAccount)} (${columnNames(ConfirmedAccount, 'accountId', 'reason')})
        SELECT DISTINCT ${concern.fact}, ${concern.reason} FROM ${concern} FORCE INDEX (idx_order_concern_version)
        ${where([
          sql`${concern.paymentOrderVersionId} = ${versionId} AND ${concern.cause} = 'ACCOUNT'`,
          excludedIds.length === 0 ? null : sql`${concern.orderBillId} NOT IN (${excludedIds})`,
        ])}`,
  );
}
