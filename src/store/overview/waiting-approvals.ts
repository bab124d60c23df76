/** Reads who has asked for the approvals that wait for a second person (ORD-3). */

import type { Enterers } from '../../domain/payees/bank-account.ts';
import type { Db } from '../db.ts';
import { BankAccount } from '../entities/bank-account.ts';
import { OverpaymentSettlement } from '../entities/overpayment.ts';
import { alias, pick, sql } from '../statement.ts';

const account = alias(BankAccount, 'a');
const settlement = alias(OverpaymentSettlement, 's');

/** An import may bring very many, all from the same person. */
const NEWEST_MAX = 200;

export function listEnterersOfWaitingAccounts(db: Db): Promise<Enterers[]> {
  return db.many(
    sql`SELECT ${pick(account, 'enteredBy', 'uploadedBy')} FROM ${account} FORCE INDEX (idx_bank_account_status)
         WHERE ${account.status} = 'WAITING' ORDER BY ${account.id} DESC LIMIT ${NEWEST_MAX}`,
  );
}

export async function listRequestersOfSettlements(db: Db): Promise<string[]> {
  const rows = await db.many(
    sql`SELECT ${pick(settlement, 'requestedBy')} FROM ${settlement} FORCE INDEX (idx_settlement_status)
         WHERE ${settlement.status} = 'PENDING' ORDER BY ${settlement.id} DESC LIMIT ${NEWEST_MAX}`,
  );
  return rows.map(({ requestedBy }) => requestedBy);
}
