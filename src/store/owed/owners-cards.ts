/** Reads the cards of a station's owners, with which the rows of a bank are compared (OWE-13). */
import type { Db } from '../db.ts';
import { BankAccount } from '../entities/bank-account.ts';
import { alias, is, pick, sql } from '../statement.ts';

const card = alias(BankAccount, 'card');

/** All versions, because a payment may be older than the present card. */
export async function listOwnersCards(db: Pick<Db, 'many'>, stationIds: readonly string[]) {
  if (stationIds.length === 0) return [];
  return db.many(
    sql`SELECT ${card.subjectId.as('stationId')}, ${pick(card, 'id', 'ownerId', 'holder', 'lastFour')}
          FROM ${card.by('idx_bank_account_subject')} WHERE ${is(card.kind, 'PAYEE')} AND ${card.subjectId} IN (${stationIds})`,
  );
}
