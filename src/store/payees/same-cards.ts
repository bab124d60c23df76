/** Finds the other stations that have the same card (HAP-10, PYE-8). */
import { LIVE_STATUSES } from '../../domain/payees/bank-account.ts';
import type { Db } from '../db.ts';
import { BankAccount } from '../entities/bank-account.ts';
import { PropStation } from '../entities/partner.ts';
import { alias, is, pick, sql } from '../statement.ts';

const card = alias(BankAccount, 'card');
const same = alias(BankAccount, 'same_card');
const station = alias(PropStation, 's');
const other = alias(PropStation, 'other');

const IN_FORCE = ['APPROVED', 'HELD'] as const;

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

/** Each card in force at these stations, with each other station at which its number is in force. */
export function listSharedCards(db: Db, stationIds: readonly string[]) {
  return db.many(
    sql`SELECT ${pick(card, 'subjectId', 'holder')}, ${pick(station, 'householdName')},
               ${other.id.as('otherId')}, ${other.stationNo.as('otherNo')}
          FROM ${card.by('idx_bank_account_subject')}
          STRAIGHT_JOIN ${same.by('idx_bank_account_fingerprint')} ON ${same.fingerprint} = ${card.fingerprint}
          STRAIGHT_JOIN ${station.by('PRIMARY')} ON ${station.id} = ${card.subjectId}
          STRAIGHT_JOIN ${other.by('PRIMARY')} ON ${other.id} = ${same.subjectId}
         WHERE ${is(card.kind, 'PAYEE')} AND ${card.subjectId} IN (${stationIds}) AND ${is(card.status, IN_FORCE)}
           AND ${is(same.kind, 'PAYEE')} AND ${same.subjectId} <> ${card.subjectId} AND ${is(same.status, IN_FORCE)}`,
  );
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
