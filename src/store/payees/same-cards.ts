/** Finds the other stations that have the same card (HAP-10, PYE-8). */
import { LIVE_STATUSES } from '../../domain/payees/bank-account.ts';
import type { Db } from '../db.ts';
import { BankAccount } from '../entities/bank-account.ts';
import { alias, is, pick, sql } from '../statement.ts';

const card = alias(BankAccount, 'card');
const same = alias(BankAccount, 'same_card');

/** @returns the ids of all payee versions at other stations with the number of one of these versions */
export async function listSameCards(db: Db, versionIds: readonly string[]): Promise<string[]> {
  if (versionIds.length === 0) return [];
  const rows = await db.many(
    sql`SELECT DISTINCT ${pick(same, 'id')} FROM ${card.by('PRIMARY')}
          STRAIGHT_JOIN ${same.by('idx_bank_account_fingerprint')} ON ${same.fingerprint} = ${card.fingerprint}
         WHERE ${card.id} IN (${versionIds}) AND ${is(card.kind, 'PAYEE')} AND ${is(same.kind, 'PAYEE')}
           AND ${same.subjectId} <> ${card.subjectId}`,
  );
  return rows.map(({ id }) => id);
}

/** @returns the ids of the versions in force or awaiting approval, of any owner, with the number of one of these versions */
export async function listLiveWithSameNumber(db: Db, versionIds: readonly string[]): Promise<string[]> {
  if (versionIds.length === 0) return [];
  const rows = await db.many(
    sql`SELECT DISTINCT ${pick(same, 'id')} FROM ${card.by('PRIMARY')}
          STRAIGHT_JOIN ${same.by('idx_bank_account_fingerprint')} ON ${same.fingerprint} = ${card.fingerprint}
         WHERE ${card.id} IN (${versionIds}) AND ${same.kind} = ${card.kind} AND ${is(same.status, LIVE_STATUSES)}`,
  );
  return rows.map(({ id }) => id);
}
