/** Statements on pushes as a whole: their totals, their numbers and their idempotency keys (ING-6). */

import { CLOCKS_APART_MAX_MS } from '../../domain/clocks.ts';
import type { IgnoredField } from '../../domain/pushes/ignored-fields.ts';
import type { PushAmounts, PushCode, PushCounts, StoredPushCode } from '../../domain/pushes/push-outcome.ts';
import type { Db } from '../db.ts';
import { Installation } from '../entities/installation.ts';
import { PartnerTable } from '../entities/partner.ts';
import { Push } from '../entities/push.ts';
import { pushNoOf } from '../installation/short-numbers.ts';
import { isoInstant } from '../instant.ts';
import { AS, alias, insertInto, type Picked, pick, sql, where } from '../statement.ts';

const installation = alias(Installation);
const partner = alias(PartnerTable, 'o');
const storedPush = alias(Push, 'p');
const partners = alias(PartnerTable);
const pushes = alias(Push);

export interface NewPush {
  readonly partnerOrgId: string;
  readonly idempotencyKey: string;
  readonly traceId: string;
  readonly code: PushCode;
  readonly stationCount: number;
  readonly counts: PushCounts;
  readonly amounts: PushAmounts;
  readonly ignoredFieldCount: number;
  readonly ignoredFields?: readonly IgnoredField[];
  /** For how many days a request with the same idempotency key counts as a repetition. */
  readonly identityDays: number;
}

/**
 * The key's lifetime counts from the database's time. If that is far behind the clock of this process, it counts from
 * this clock minus the allowed deviation, so that the key does not expire too early (RET-1).
 * @returns the push's id
 */
export async function insertPush(db: Db, push: NewPush): Promise<string> {
  const earliestMs = Date.now() - CLOCKS_APART_MAX_MS;
  return db.insert(
    insertInto(Push, {
      partnerOrgId: push.partnerOrgId,
      idempotencyKey: push.idempotencyKey,
      traceId: push.traceId,
      // A rejected push is never stored (ING-5).
      code: push.code as StoredPushCode,
      stationCount: push.stationCount,
      requestedCount: push.counts.requested,
      acceptedCount: push.counts.accepted,
      refusedCount: push.counts.refused,
      requestedAmount: push.amounts.requested,
      acceptedAmount: push.amounts.accepted,
      refusedAmount: push.amounts.refused,
      ignoredFieldCount: push.ignoredFieldCount,
      ignoredFields: push.ignoredFields?.length ? JSON.stringify(push.ignoredFields) : null,
      acceptedAt: sql`NOW(3)`,
      expiresAt: sql`GREATEST(NOW(3), FROM_UNIXTIME(${earliestMs} / 1000)) + INTERVAL ${push.identityDays} DAY`,
    }),
  );
}

/**
 * Gives the push its number in the order of its partner's pushes (ING-6). The partner's row stays locked until the
 * commit, so the numbers are in the order of the commits. This must be the last statement of the transaction.
 *
 * After a restore from a backup, the numbers continue above `idsAbove`, and so above all that were assigned before:
 * partners know them, and verifications refer to them (IDS-1).
 *
 * `LAST_INSERT_ID(value)` keeps the new number in the connection, where the second statement reads it.
 */
export async function takeAcceptNo(db: Db, partnerOrgId: string, pushId: string): Promise<void> {
  await db.changeExactly(
    1,
    'counting up the accept number',
    sql`UPDATE ${partners}
        SET ${partners.acceptSeq} = LAST_INSERT_ID(1 + GREATEST(${partners.acceptSeq},
            (SELECT ${installation.idsAbove} FROM ${installation} WHERE ${installation.id} = 1)))
      WHERE ${partners.partnerOrgId} = ${partnerOrgId}`,
  );
  await db.changeExactly(
    1,
    'numbering a push',
    sql`UPDATE ${pushes} SET ${pushes.acceptNo} = LAST_INSERT_ID() WHERE ${pushes.pushId} = ${pushId}`,
  );
}

/** A push as it was accepted. Times are ISO 8601 in UTC. */
export interface PushRow
  extends Picked<
    typeof pushes,
    | 'pushId'
    | 'idempotencyKey'
    | 'traceId'
    | 'acceptNo'
    | 'code'
    | 'stationCount'
    | 'ignoredFieldCount'
    | 'acceptedAt'
    | 'expiresAt'
  > {
  readonly pushNo: string;
  readonly counts: PushCounts;
  readonly amounts: PushAmounts;
}

/** Finds a push of this partner. A push of another partner counts as not found (ING-1). */
export async function findPush(db: Db, partnerOrgId: string, pushId: string): Promise<PushRow | null> {
  const row = await db.maybeOne<FlatPush>(
    sql`SELECT ${PUSH_COLUMNS} FROM ${pushes}
      WHERE ${pushes.pushId} = ${pushId} AND ${pushes.partnerOrgId} = ${partnerOrgId}`,
  );
  return row === null ? null : toPushRow(row);
}

/** If the partner is unknown, its id is used as the name. */
export async function findPartnerOfPush(
  db: Db,
  pushId: string,
): Promise<{ readonly partnerOrgId: string; readonly name: string; readonly pushNo: string }> {
  return db.one(
    sql`SELECT ${pick(storedPush, 'partnerOrgId')}, ${pushNoOf(storedPush.pushId)} ${AS.text('pushNo')},
                 COALESCE(${partner.name}, ${storedPush.partnerOrgId}) ${AS.text('name')}
       FROM ${storedPush} LEFT JOIN ${partner} ON ${partner.partnerOrgId} = ${storedPush.partnerOrgId}
      WHERE ${storedPush.pushId} = ${pushId}`,
  );
}

export interface PushFilter {
  /** Null: any. After a key has expired, it may be used for another push. */
  readonly idempotencyKey: string | null;
  /** Only pushes older than this one; null begins with the newest. */
  readonly beforePushId: string | null;
  readonly limit: number;
}

/** Newest first. */
export async function listPushes(db: Db, partnerOrgId: string, filter: PushFilter): Promise<PushRow[]> {
  const conditions = [
    sql`${pushes.partnerOrgId} = ${partnerOrgId}`,
    filter.idempotencyKey === null ? null : sql`${pushes.idempotencyKey} = ${filter.idempotencyKey}`,
    filter.beforePushId === null ? null : sql`${pushes.pushId} < ${filter.beforePushId}`,
  ];
  const rows = await db.many<FlatPush>(
    sql`SELECT ${PUSH_COLUMNS} FROM ${pushes} ${where(conditions)} ORDER BY ${pushes.pushId} DESC
      LIMIT ${filter.limit}`,
  );
  return rows.map(toPushRow);
}

const PUSH_COLUMNS = sql`${pick(pushes, 'pushId', 'idempotencyKey', 'traceId', 'acceptNo', 'code')},
  ${pick(pushes, 'stationCount', 'requestedCount', 'acceptedCount', 'refusedCount', 'requestedAmount')},
  ${pick(pushes, 'acceptedAmount', 'refusedAmount', 'ignoredFieldCount', 'acceptedAt')},
  ${pick(pushes, 'expiresAt')}, ${pushNoOf(sql`${pushes}.${pushes.pushId}`)} ${AS.text('pushNo')}`;

type FlatPush = Omit<PushRow, 'counts' | 'amounts'> &
  Picked<
    typeof pushes,
    | 'requestedCount'
    | 'acceptedCount'
    | 'refusedCount'
    | 'requestedAmount'
    | 'acceptedAmount'
    | 'refusedAmount'
  >;

function toPushRow(row: FlatPush): PushRow {
  return {
    pushId: row.pushId,
    pushNo: row.pushNo,
    idempotencyKey: row.idempotencyKey,
    traceId: row.traceId,
    acceptNo: row.acceptNo,
    code: row.code,
    stationCount: row.stationCount,
    counts: { requested: row.requestedCount, accepted: row.acceptedCount, refused: row.refusedCount },
    amounts: { requested: row.requestedAmount, accepted: row.acceptedAmount, refused: row.refusedAmount },
    ignoredFieldCount: row.ignoredFieldCount,
    acceptedAt: isoInstant(row.acceptedAt),
    expiresAt: isoInstant(row.expiresAt),
  };
}
