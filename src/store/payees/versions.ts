/** Reads and writes the versions of bank accounts. The writer holds the lock of their subjects (`lockSubjects`). */

import {
  type AccountKind,
  type AccountStatus,
  HELD_FOR_KEY,
  LIVE_STATUSES,
} from '../../domain/payees/bank-account.ts';
import type { Db } from '../db.ts';
import { BankAccount } from '../entities/bank-account.ts';
import { ProjectCompanyTable } from '../entities/partner.ts';
import { requestWalks } from '../owed/stale-stations.ts';
import { GIVEN_UP } from '../secret-box.ts';
import {
  AS,
  alias,
  assign,
  insertInto,
  is,
  isNot,
  pick,
  type RowOf,
  type Statement,
  sql,
} from '../statement.ts';
import { ownerIdOf } from '../stations/periods.ts';
import { guardFromMonth, lockGuards, NO_MONTH } from '../tasks/guards.ts';

const v = alias(BankAccount, 'v');
const company = alias(ProjectCompanyTable);

/** Whether the key of the version `v` was given up. */
export const IS_GIVEN_UP = sql`${v.sealedNumber} LIKE ${`v1:${GIVEN_UP}:%`}`;

export const VERSION = sql`${pick(v, 'id', 'kind', 'subjectId', 'ownerId', 'fromMonth', 'status', 'warnings')},
  ${pick(v, 'holder', 'bankName', 'bankCode', 'province', 'city', 'customerNo', 'lastFour', 'fingerprint')},
  ${pick(v, 'enteredBy', 'uploadedBy', 'importId', 'createTime', 'decidedBy', 'decidedTime', 'heldBy')},
  IF(${IS_GIVEN_UP}, 'yes', NULL) ${AS.textOrNull('isGivenUp')}`;
export type StoredVersion = RowOf<typeof VERSION>;

export type NewVersion = Omit<
  StoredVersion,
  'id' | 'status' | 'createTime' | 'decidedBy' | 'decidedTime' | 'heldBy' | 'isGivenUp'
> & { readonly sealedNumber: string };

/** Locks the guards of stations, or the rows of project companies. */
export async function lockSubjects(db: Db, kind: AccountKind, ids: readonly string[]): Promise<void> {
  if (ids.length === 0) return;
  if (kind === 'PAYEE')
    return lockGuards(
      db,
      ids.map((id) => guardFromMonth(id, NO_MONTH)),
    );
  await db.many(
    sql`SELECT ${pick(company, 'id')} FROM ${company} WHERE ${company.id} IN (${ids}) ORDER BY ${company.id} FOR UPDATE`,
  );
  // A paying account blocks or frees the bills of many stations, whose guards are not locked.
  await requestWalks(db, 'ACCOUNTS', ids);
}

export async function listVersions(db: Db, ids: readonly string[]): Promise<StoredVersion[]> {
  if (ids.length === 0) return [];
  return db.many(sql`SELECT ${VERSION} FROM ${v.by('PRIMARY')} WHERE ${v.id} IN (${ids}) ORDER BY ${v.id}`);
}

export function countByBranch(db: Db, ids: readonly string[]) {
  return db.many(
    sql`SELECT ${pick(v, 'bankName', 'bankCode')}, COUNT(*) ${AS.numeric('count')} FROM ${v.by('PRIMARY')}
         WHERE ${v.id} IN (${ids}) GROUP BY 1, 2`,
  );
}

/** Oldest first. An owner has at most two: one that waits, and the one that it would replace. */
export async function listLiveVersions(
  db: Db,
  kind: AccountKind,
  subjectIds: readonly string[],
): Promise<StoredVersion[]> {
  if (subjectIds.length === 0) return [];
  return db.many(
    sql`SELECT ${VERSION} FROM ${v.by('idx_bank_account_subject')}
         WHERE ${is(v.kind, kind)} AND ${v.subjectId} IN (${subjectIds}) AND ${is(v.status, LIVE_STATUSES)}
         ORDER BY ${v.subjectId}, ${v.ownerId}, ${v.id}`,
  );
}

/** The approved payee of this month's owner, unless a payee of the station that was ever approved ends in these digits. */
export async function listPayeeIdsUnlessKnown(
  db: Db,
  stationId: string,
  month: string,
  lastFour: string,
): Promise<string[]> {
  const rows = await db.many(
    sql`SELECT ${pick(v, 'id', 'lastFour')}, ${v.ownerId} = ${ownerIdOf(sql`${stationId}`, sql`${month}`)} ${AS.numeric('isOfOwner')}
          FROM ${v.by('idx_bank_account_subject')}
         WHERE ${is(v.kind, 'PAYEE')} AND ${v.subjectId} = ${stationId} AND ${isNot(v.status, ['WAITING', 'REJECTED'])}`,
  );
  return rows.some((one) => one.lastFour === lastFour)
    ? []
    : rows.flatMap(({ id, isOfOwner }) => (Number(isOfOwner) ? id : []));
}

export async function getSealedNumber(db: Db, id: string): Promise<string> {
  return (await db.one(sql`SELECT ${pick(v, 'sealedNumber')} FROM ${v} WHERE ${v.id} = ${id}`)).sealedNumber;
}

export async function insertVersions(db: Db, versions: readonly NewVersion[]): Promise<void> {
  const rows = versions.map((version) => ({ ...version, status: 'WAITING' }) as const);
  await db.changeExactly(rows.length, 'adding versions of bank accounts', insertInto(BankAccount, rows));
}

export function decideIfWaiting(
  db: Db,
  ids: readonly string[],
  status: 'APPROVED' | 'REJECTED',
  actor: string,
): Promise<void> {
  const set = sql`${assign(v, { status })}, ${v.decidedBy} = ${actor}, ${v.decidedTime} = NOW(3),
    ${v.approvedWarnings} = ${v.warnings}`;
  return changeStatus(db, ids, ['WAITING'], set);
}

/** A replaced version keeps `heldBy`, because its number stays on hold (PYE-8). */
export function replaceIfApprovedOrSuspended(db: Db, ids: readonly string[]): Promise<void> {
  return changeStatus(
    db,
    ids,
    ['APPROVED', 'HELD'],
    sql`${assign(v, { status: 'REPLACED' })}, ${v.heldBy} = NULLIF(${v.heldBy}, ${HELD_FOR_KEY})`,
  );
}

export function holdIfApprovedOrSuspended(db: Db, ids: readonly string[], actor: string): Promise<void> {
  return changeStatus(
    db,
    ids,
    ['APPROVED', 'HELD'],
    sql`${assign(v, { status: 'HELD' })}, ${v.heldBy} = ${actor}`,
  );
}

export function freeIfSuspended(db: Db, ids: readonly string[]): Promise<void> {
  return changeStatus(db, ids, ['HELD'], sql`${assign(v, { status: 'APPROVED' })}, ${v.heldBy} = NULL`);
}

/** The versions that keep these numbers on hold, also replaced ones. A hold for a lost key says nothing about a number. */
export async function listHoldsOfNumbers(db: Db, fingerprints: readonly string[]): Promise<StoredVersion[]> {
  if (fingerprints.length === 0) return [];
  return db.many(
    sql`SELECT ${VERSION} FROM ${v.by('idx_bank_account_fingerprint')}
         WHERE ${v.fingerprint} IN (${fingerprints}) AND ${is(v.status, ['HELD', 'REPLACED'])} AND ${v.heldBy} <> ${HELD_FOR_KEY}`,
  );
}

/** Replaced versions are never in force, so their subjects need not be locked. */
export async function endHoldsOfReplaced(db: Db, ids: readonly string[]): Promise<void> {
  return changeStatus(db, ids, ['REPLACED'], sql`${v.heldBy} = NULL`);
}

async function changeStatus(
  db: Db,
  ids: readonly string[],
  from: readonly AccountStatus[],
  set: Statement,
): Promise<void> {
  if (ids.length === 0) return;
  await db.changeExactly(
    ids.length,
    'changing the status of bank accounts',
    sql`UPDATE ${v.by('PRIMARY')} SET ${set} WHERE ${v.id} IN (${ids}) AND ${is(v.status, from)}`,
  );
}
