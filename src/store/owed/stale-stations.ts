/**
 * Finds the stations whose stored accounts may be out of date (OWE-8). Every write about a station locks its guard, and
 * that sets the guard's `owedFromMonth`. So the code that changes bills, payments or owners need not know of the accounts.
 */
import { compareIds, NO_PARTNER } from '../../domain/ids.ts';
import type { Db } from '../db.ts';
import { StationGuard } from '../entities/engine.ts';
import { OwedWalk } from '../entities/owed.ts';
import { PartnerTable, StationMappingTable } from '../entities/partner.ts';
import { AS, alias, insertInto, type Picked, pick, type Statement, sql } from '../statement.ts';
import { kindOf, platformStationGuard } from '../tasks/guards.ts';

const guard = alias(StationGuard);
const mapping = alias(StationMappingTable, 'm');
const partner = alias(PartnerTable);
const walk = alias(OwedWalk);

function isGuardOf(stationIds: readonly string[]): Statement {
  return sql`${guard.kind} = ${kindOf('PLATFORM_STATION')} AND ${guard.partnerOrgId} = ${NO_PARTNER}
    AND ${guard.platformStationId} IN (${stationIds}) AND ${guard.partnerStationNo} = ''`;
}

export async function listStaleStations(
  db: Db,
  limit: number,
  except: readonly string[] = [],
): Promise<string[]> {
  const rows = await db.many(
    sql`SELECT ${pick(guard, 'platformStationId')} FROM ${guard.by('idx_guard_owed')}
         WHERE ${guard.owedFromMonth} IS NOT NULL AND ${guard.platformStationId} NOT IN (${['0', ...except]}) LIMIT ${limit}`,
  );
  return rows.map((row) => row.platformStationId);
}

/** @returns the oldest changed month of each marked station */
export async function listChangedMonths(
  db: Pick<Db, 'many'>,
  stationIds: readonly string[],
  locking = sql``,
) {
  const rows = await db.many(
    sql`SELECT ${pick(guard, 'platformStationId', 'owedFromMonth')} FROM ${guard.by('PRIMARY')}
         WHERE ${isGuardOf(stationIds)} AND ${guard.owedFromMonth} IS NOT NULL ${locking}`,
  );
  return new Map(rows.map((row) => [row.platformStationId, row.owedFromMonth!]));
}

/** Those of the stations that Rooftally has written and calculated since. Rows that were loaded by SQL have no guard. */
export async function listCalculatedStations(
  db: Pick<Db, 'many'>,
  stationIds: readonly string[],
): Promise<string[]> {
  const rows = await db.many(
    sql`SELECT ${pick(guard, 'platformStationId')} FROM ${guard.by('PRIMARY')}
         WHERE ${isGuardOf(stationIds)} AND ${guard.owedFromMonth} IS NULL`,
  );
  return rows.map((row) => row.platformStationId);
}

/** One partner of each station that has any. */
export async function listPartnersOfStations(db: Db, stationIds: readonly string[]) {
  const rows = await db.many(
    sql`SELECT ${pick(mapping, 'platformStationId', 'partnerOrgId')} FROM ${mapping.by('idx_mapping_platform')}
         WHERE ${mapping.platformStationId} IN (${stationIds})`,
  );
  return new Map(rows.map((row) => [row.platformStationId, row.partnerOrgId]));
}

/** Locks those of the guards that are free and still marked. */
export function lockStaleStations(db: Db, stationIds: readonly string[]): Promise<Map<string, string>> {
  return listChangedMonths(db, stationIds, sql`FOR UPDATE SKIP LOCKED`);
}

export async function clearMarks(db: Db, stationIds: readonly string[]): Promise<void> {
  await db.changeExactly(
    stationIds.length,
    'clearing the marks of calculated stations',
    sql`UPDATE ${guard.by('PRIMARY')} SET ${guard.owedFromMonth} = NULL WHERE ${isGuardOf(stationIds)}`,
  );
}

/** Unlike a lock, this does not show the inspection a change. */
export async function markStations(db: Db, stationIds: readonly string[], fromMonth: string): Promise<void> {
  if (stationIds.length === 0) return;
  const rows = stationIds
    .toSorted(compareIds)
    .map((id) => ({ ...platformStationGuard(id), owedFromMonth: fromMonth }));
  await db.change(sql`${insertInto(StationGuard, rows)} ON DUPLICATE KEY UPDATE
    ${guard.owedFromMonth} = LEAST(COALESCE(${guard.owedFromMonth}, ${fromMonth}), ${fromMonth})`);
}

export type Walk = Picked<typeof walk, 'id' | 'cause' | 'subjectId' | 'reached'>;

export async function requestWalks(
  db: Db,
  cause: 'TERMS' | 'ACCOUNTS',
  subjectIds: readonly string[],
): Promise<void> {
  await db.change(
    insertInto(
      OwedWalk,
      subjectIds.map((subjectId) => ({ cause, subjectId })),
    ),
  );
}

export async function requestWalksOfAllPartners(db: Db): Promise<void> {
  const partners = await db.many(sql`SELECT ${pick(partner, 'partnerOrgId')} FROM ${partner}`);
  if (partners.length > 0)
    await requestWalks(
      db,
      'TERMS',
      partners.map(({ partnerOrgId }) => partnerOrgId),
    );
}

/** Whether a walk has not ended. */
export const IS_WALKING = sql`EXISTS (SELECT 1 FROM ${walk})`;

export function listWalks(db: Pick<Db, 'many'>): Promise<Walk[]> {
  return db.many(
    sql`SELECT ${pick(walk, 'id', 'cause', 'subjectId', 'reached')} FROM ${walk} ORDER BY ${walk.id}`,
  );
}

/** @param reached null ends the walk */
export async function moveWalk(db: Db, { id }: Walk, reached: string | null): Promise<void> {
  await db.change(
    reached === null
      ? sql`DELETE FROM ${walk} WHERE ${walk.id} = ${id}`
      : sql`UPDATE ${walk} SET ${walk.reached} = ${reached} WHERE ${walk.id} = ${id}`,
  );
}

/** The next stations of a partner, or the next mappings of a project company. */
export function listStationsOfWalk(db: Db, { cause, subjectId, reached }: Omit<Walk, 'id'>, limit: number) {
  const [index, subject, key] =
    cause === 'ACCOUNTS'
      ? [mapping.by('idx_mapping_company'), mapping.projectCompanyId, mapping.id]
      : [mapping.by('uk_mapping_partner_platform'), mapping.partnerOrgId, mapping.platformStationId];
  return db.many(
    sql`SELECT ${key} ${AS.text('reached')}, ${mapping.platformStationId} ${AS.text('stationId')} FROM ${index}
         WHERE ${subject} = ${subjectId} AND ${key} > ${reached} AND ${mapping.platformStationId} IS NOT NULL
         ORDER BY ${key} LIMIT ${limit}`,
  );
}

export interface AccountsState {
  /** The first calculation after an upgrade has not ended, so sums are incomplete and decisions wait. */
  readonly isFilling: boolean;
  /** Some stations have changed since their last calculation. */
  readonly isBehind: boolean;
}

export async function readAccountsState(db: Db): Promise<AccountsState> {
  const walks = await listWalks(db);
  return {
    isFilling: walks.some(({ cause }) => cause === 'UPGRADE'),
    isBehind: walks.length > 0 || (await listStaleStations(db, 1)).length > 0,
  };
}

export const HAS_STALE_STATIONS_OR_WALKS = sql`(EXISTS (SELECT 1 FROM ${walk})
  OR EXISTS (SELECT 1 FROM ${guard.by('idx_guard_owed')} WHERE ${guard.owedFromMonth} IS NOT NULL))`;
