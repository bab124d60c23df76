/**
 * Statements on `station_guard`. It has one row for each platform station, and one for each partner's station number.
 * Locking the row makes all writes about the station sequential, whichever stage makes them (ENG-16).
 *
 * Some stages also take a lease on the station in Redis. Its fence is a number that grows with each new lease. The row
 * keeps the highest one, so that a worker whose lease was taken over cannot write any more.
 */

import { isDeepStrictEqual } from 'node:util';
import { compareIds, NO_PARTNER } from '../../domain/ids.ts';
import { inSteps } from '../../domain/in-steps.ts';
import { earlierMonth } from '../../domain/month.ts';
import type { GuardKind } from '../../domain/tasks/engine-states.ts';
import { BusyError } from '../../errors/errors.ts';
import type { Db } from '../db.ts';
import { StationGuard } from '../entities/engine.ts';
import { isLockedElsewhere } from '../locked-elsewhere.ts';
import { alias, insertInto, is, type Picked, pick, type Statement, sql } from '../statement.ts';
import { isLockWait, type Store } from '../store.ts';
import { type LockedGuard, Transaction } from '../transaction.ts';

const g = alias(StationGuard);

/** The kinds of guards, in the order in which they are locked (ENG-17). */
const PARTNER_STATION = 1;
const PLATFORM_STATION = 2;

/** Lower than the fence of every lease. */
export const NO_FENCE = '0';

/** Both kinds share one primary key. The columns that a kind does not use are '0' or ''. */
export type GuardKey = Picked<typeof g, 'kind' | 'partnerOrgId' | 'platformStationId' | 'partnerStationNo'>;

export function partnerStationGuard(partnerOrgId: string, partnerStationNo: string): GuardKey {
  return { kind: PARTNER_STATION, partnerOrgId, platformStationId: '0', partnerStationNo };
}

export function platformStationGuard(platformStationId: string): GuardKey {
  return { kind: PLATFORM_STATION, partnerOrgId: NO_PARTNER, platformStationId, partnerStationNo: '' };
}

/** The order in which every transaction locks guards. Texts are compared by bytes, as the database does it. */
export function compareGuards(left: GuardKey, right: GuardKey): number {
  return (
    left.kind - right.kind ||
    compareIds(left.partnerOrgId, right.partnerOrgId) ||
    compareIds(left.platformStationId, right.platformStationId) ||
    Buffer.compare(Buffer.from(left.partnerStationNo), Buffer.from(right.partnerStationNo))
  );
}

export function guardText(key: GuardKey): string {
  return key.kind === PLATFORM_STATION
    ? `platform:${key.platformStationId}`
    : `partner:${key.partnerOrgId}:${key.partnerStationNo}`;
}

export function kindOf(kind: GuardKind): number {
  return kind === 'PARTNER_STATION' ? PARTNER_STATION : PLATFORM_STATION;
}

/** A guard and the fence of the lease that protects it. There is no fence if the stage takes no lease. */
export interface GuardWithFence {
  readonly key: GuardKey;
  readonly fence?: string;
  /** The oldest bill month that the transaction changes. Default: `ALL_MONTHS`. */
  readonly fromMonth?: string;
  /** The work changes no bill, payment or owner, so the owners' accounts stay as they are (OWE-8). */
  readonly keepsAccounts?: true;
}

/** Sorts before every month. */
export const ALL_MONTHS = '';
/** Sorts after every month. For work that changes no month, or names its months later (`noteChangedMonths`). */
export const NO_MONTH = '9999-99';

/** The guard of a platform station, for a change of this month or later ones. */
export function guardFromMonth(platformStationId: string, fromMonth: string): GuardWithFence {
  return { key: platformStationGuard(platformStationId), fromMonth };
}

const CHUNK_SIZE_MAX = 500;

/** `last_period` is the five-minute period of the last lock. It shows the inspection what may have changed (INV-1). */
export const PERIOD_SECONDS = 300;
export const periodOf = (time: Statement) => sql`FLOOR(UNIX_TIMESTAMP(${time}) / ${PERIOD_SECONDS})`;

/**
 * Locks the guards until the end of the transaction and creates missing ones, with a sorted `INSERT … ON DUPLICATE KEY
 * UPDATE` (ENG-17). The fence of a lease is written to the guard's row. If the row already has a higher fence, another
 * worker has written under a newer lease. Call this before the first write.
 * @throws BusyError if another transaction holds a guard for too long, or a later lease was used
 */
export async function lockGuards(db: Db, guards: readonly GuardWithFence[]): Promise<void> {
  const locked = db instanceof Transaction ? db.lockedGuards : new Map<string, LockedGuard>();
  // Skip guards that this transaction has already locked with at least this fence and these months.
  const wanted = guards.filter((guard) => {
    const held = locked.get(guardText(guard.key));
    return held === undefined || !isDeepStrictEqual(merged(held, lockOf(guard)), held);
  });
  const sorted = distinct(wanted);
  let affected = 0;
  for (const chunk of inSteps(sorted, CHUNK_SIZE_MAX)) affected += await lockChunk(db, chunk);
  // An updated row counts twice, and an outdated lease updates nothing. So the fences are normally not read.
  const isEachFenceWritten = affected === 2 * sorted.length && sorted.length === wanted.length;
  if (!isEachFenceWritten) await rejectStaleFences(db, wanted);
  for (const guard of sorted)
    locked.set(guardText(guard.key), merged(guard, locked.get(guardText(guard.key))));
}

/** Adds months to guards that the transaction holds. Sends no statement if they were locked with these months. */
export async function noteChangedMonths(
  db: Db,
  months: readonly { readonly stationId: string; readonly shareMonth: string }[],
): Promise<void> {
  if (!(db instanceof Transaction)) return;
  const older = new Map<string, string>();
  for (const { stationId, shareMonth } of months) {
    const name = guardText(platformStationGuard(stationId));
    const held = db.lockedGuards.get(name);
    if (held === undefined || (held.owedFromMonth ?? NO_MONTH) <= shareMonth) continue;
    db.lockedGuards.set(
      name,
      merged(held, { fence: NO_FENCE, fromMonth: shareMonth, owedFromMonth: shareMonth }),
    );
    older.set(stationId, shareMonth);
  }
  if (older.size === 0) return;
  await db.change(
    sql`UPDATE JSON_TABLE(${JSON.stringify([...older])}, '$[*]'
            COLUMNS (id BIGINT UNSIGNED PATH '$[0]', oldest CHAR(7) CHARACTER SET utf8mb4 PATH '$[1]')) v
          STRAIGHT_JOIN ${g.by('PRIMARY')} ON ${is(g.kind, PLATFORM_STATION)}
            AND ${g.partnerOrgId} = ${NO_PARTNER} AND ${g.platformStationId} = v.id AND ${g.partnerStationNo} = ''
           SET ${g.fromMonth} = LEAST(${g.fromMonth}, v.oldest COLLATE utf8mb4_bin),
               ${g.owedFromMonth} = LEAST(COALESCE(${g.owedFromMonth}, ${NO_MONTH}), v.oldest COLLATE utf8mb4_bin)`,
  );
}

/** Whether this transaction has locked all these guards already. */
export function holdsGuards(tx: Transaction, guards: readonly GuardWithFence[]): boolean {
  return guards.every(({ key }) => tx.lockedGuards.has(guardText(key)));
}

const IS_LEASE_OUTDATED = sql`VALUES(${g.fence}) > 0 AND VALUES(${g.fence}) < ${g.fence}`;

/** A guard collects months until it has not been locked for an hour. Then it begins again. */
const HAS_RESTED = sql`VALUES(${g.lastPeriod}) > ${g.lastPeriod} + ${3_600 / PERIOD_SECONDS}`;

/** @returns the affected rows, as the database counts them for an upsert */
async function lockChunk(db: Db, chunk: readonly KeyedLock[]): Promise<number> {
  const lastPeriod = periodOf(sql`NOW()`);
  const rows = chunk.map(
    ({
      key: { kind, partnerOrgId, platformStationId, partnerStationNo },
      fence,
      fromMonth,
      owedFromMonth,
    }) => ({
      kind,
      partnerOrgId,
      platformStationId,
      partnerStationNo,
      fence,
      fromMonth,
      owedFromMonth,
      lastPeriod,
    }),
  );
  try {
    // MySQL assigns from left to right, so the columns that others depend on come last.
    return await db.change(
      sql`${insertInto(StationGuard, rows)}
       ON DUPLICATE KEY UPDATE
         ${g.fromMonth} = IF(${IS_LEASE_OUTDATED}, ${g.fromMonth},
           IF(${HAS_RESTED}, VALUES(${g.fromMonth}), LEAST(${g.fromMonth}, VALUES(${g.fromMonth})))),
         ${g.owedFromMonth} = IF(${IS_LEASE_OUTDATED} OR VALUES(${g.owedFromMonth}) IS NULL, ${g.owedFromMonth},
           LEAST(COALESCE(${g.owedFromMonth}, ${NO_MONTH}), VALUES(${g.owedFromMonth}))),
         ${g.earlierPeriod} = IF(${HAS_RESTED} AND NOT (${IS_LEASE_OUTDATED}), ${g.lastPeriod}, ${g.earlierPeriod}),
         ${g.lastPeriod} = IF(${IS_LEASE_OUTDATED}, ${g.lastPeriod}, VALUES(${g.lastPeriod})),
         ${g.fence} = IF(${g.fence} <= VALUES(${g.fence}), VALUES(${g.fence}), ${g.fence})`,
    );
  } catch (error) {
    if (isLockWait(error))
      throw new BusyError(`one of ${chunk.map(({ key }) => guardText(key)).join(', ')}`, { cause: error });
    throw error;
  }
}

async function rejectStaleFences(db: Db, guards: readonly GuardWithFence[]): Promise<void> {
  const leased = guards.filter((guard) => guard.fence !== undefined);
  if (leased.length === 0) return;
  const fences = await readFences(
    db,
    leased.map((guard) => guard.key),
  );
  const stale = leased.filter(
    ({ key, fence }) => BigInt(fences.get(guardText(key)) ?? NO_FENCE) > BigInt(fence ?? NO_FENCE),
  );
  if (stale.length > 0)
    throw new BusyError(`a later lease on ${stale.map(({ key }) => guardText(key)).join(', ')}`);
}

/** Reads the current fences of existing guards, without a lock. New leases must get higher fences (ENG-18). */
export function readFences(db: Db, keys: readonly GuardKey[]): Promise<Map<string, string>> {
  return selectFences(db, keys, sql``);
}

export interface ProbedGuards {
  /** The guards that another transaction has locked or is creating, by `guardText`. */
  readonly held: ReadonlySet<string>;
  /** The fences of the other guards that exist. */
  readonly fences: ReadonlyMap<string, string>;
}

/**
 * Finds held guards without waiting for them (ENG-18). It runs outside a transaction, so it keeps no lock. Normally one
 * statement is enough. SKIP LOCKED cannot tell a missing row from a held one, so the rows that it leaves out are asked
 * for one by one.
 */
export async function probeGuards(store: Store, keys: readonly GuardKey[]): Promise<ProbedGuards> {
  const readIfFree = (some: readonly GuardKey[]) =>
    selectFences(store, some, sql`FOR UPDATE NOWAIT`).catch((error) => {
      if (isLockedElsewhere(error)) return null;
      throw error;
    });
  const held = new Set<string>();
  const ofAll = await readIfFree(keys);
  if (ofAll !== null) return { held, fences: ofAll };
  const fences = await selectFences(store, keys, sql`FOR UPDATE SKIP LOCKED`);
  for (const key of keys.filter((one) => !fences.has(guardText(one)))) {
    const ofOne = await readIfFree([key]);
    if (ofOne === null) held.add(guardText(key));
    else for (const [name, fence] of ofOne) fences.set(name, fence);
  }
  return { held, fences };
}

async function selectFences(
  db: Db,
  keys: readonly GuardKey[],
  locking: Statement,
): Promise<Map<string, string>> {
  const fences = new Map<string, string>();
  for (const chunk of inSteps(keys, CHUNK_SIZE_MAX)) {
    const rows = await db.many(
      sql`SELECT ${pick(g, 'kind', 'partnerOrgId', 'platformStationId', 'partnerStationNo', 'fence')}
         FROM ${g.by('PRIMARY')}
        WHERE (${g.kind}, ${g.partnerOrgId}, ${g.platformStationId}, ${g.partnerStationNo})
           IN (${chunk.map((key) => [key.kind, key.partnerOrgId, key.platformStationId, key.partnerStationNo])})
        ${locking}`,
    );
    for (const row of rows) fences.set(guardText(row), row.fence);
  }
  return fences;
}

type KeyedLock = LockedGuard & { readonly key: GuardKey };

/** Each guard once, in the order of `compareGuards`. */
function distinct(guards: readonly GuardWithFence[]): KeyedLock[] {
  const byText = new Map<string, KeyedLock>();
  for (const guard of guards) {
    const text = guardText(guard.key);
    byText.set(text, { key: guard.key, ...merged(lockOf(guard), byText.get(text)) });
  }
  return [...byText.values()].sort((left, right) => compareGuards(left.key, right.key));
}

function lockOf({
  key,
  fence = NO_FENCE,
  fromMonth = ALL_MONTHS,
  keepsAccounts,
}: GuardWithFence): LockedGuard {
  return {
    fence,
    fromMonth,
    owedFromMonth: key.kind === PLATFORM_STATION && !keepsAccounts ? fromMonth : null,
  };
}

/** The higher fence and the older months. */
function merged(one: LockedGuard, other = one): LockedGuard {
  return {
    fence: BigInt(one.fence) > BigInt(other.fence) ? one.fence : other.fence,
    fromMonth: earlierMonth(one.fromMonth, other.fromMonth),
    owedFromMonth: [one, other].flatMap(({ owedFromMonth }) => owedFromMonth ?? []).sort()[0] ?? null,
  };
}
