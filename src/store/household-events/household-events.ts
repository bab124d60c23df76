/** Reads and writes household events. A writer holds the guard of the platform station. */
import type { Db } from '../db.ts';
import { HouseholdEvent } from '../entities/household-event.ts';
import type { IdPageRequest } from '../lists/id-page.ts';
import { byPlatformStations } from '../lists/of-stations.ts';
import { alias, assign, insertInto, is, pick, type RowOf, sql, where } from '../statement.ts';
import { jsonOrNull } from '../text-in-sql.ts';

const e = alias(HouseholdEvent, 'e');

const EVENT = sql`${pick(e, 'id', 'platformStationId', 'happening', 'ownerId', 'ownerName', 'card', 'sealedNumber', 'uploadedBy')},
  ${pick(e, 'stopTime', 'reason', 'status', 'requestedBy', 'createTime', 'decidedBy', 'decidedTime', 'decisionReason')}`;
export type StoredEvent = RowOf<typeof EVENT>;

const LISTED_MAX = 100;

export function findEvent(db: Db, id: string): Promise<StoredEvent | null> {
  return db.maybeOne(sql`SELECT ${EVENT} FROM ${e} WHERE ${e.id} = ${id}`);
}

/** Newest first. Only the newest can be waiting. */
export function listEventsOfStation(db: Db, platformStationId: string): Promise<StoredEvent[]> {
  return db.many(
    sql`SELECT ${EVENT} FROM ${e.by('idx_household_event_station')}
         WHERE ${e.platformStationId} = ${platformStationId} ORDER BY ${e.id} DESC LIMIT ${LISTED_MAX}`,
  );
}

/** Oldest first. */
export function listWaitingEvents(db: Db): Promise<StoredEvent[]> {
  return db.many(
    sql`SELECT ${EVENT} FROM ${e.by('idx_household_event_status')}
         WHERE ${is(e.status, 'WAITING')} ORDER BY ${e.id} LIMIT ${LISTED_MAX}`,
  );
}

/** Newest first. */
export function listEvents(
  db: Db,
  { status, stationSelection }: { status: StoredEvent['status'] | null; stationSelection: string | null },
  { beforeId, limit }: IdPageRequest,
): Promise<StoredEvent[]> {
  const from =
    stationSelection === null
      ? e.by(status === null ? 'PRIMARY' : 'idx_household_event_status')
      : byPlatformStations(stationSelection, e.by('idx_household_event_station'), e.platformStationId);
  return db.many(
    sql`SELECT ${EVENT} FROM ${from}
        ${where([status && is(e.status, status), beforeId === null ? null : sql`${e.id} < ${beforeId}`])}
        ORDER BY ${e.id} DESC LIMIT ${limit}`,
  );
}

export async function listEventsOfStations(
  db: Db,
  stationIds: readonly string[],
  statuses: readonly StoredEvent['status'][],
): Promise<StoredEvent[]> {
  if (stationIds.length === 0) return [];
  return db.many(
    sql`SELECT ${EVENT} FROM ${e.by('idx_household_event_station')}
         WHERE ${e.platformStationId} IN (${stationIds}) AND ${is(e.status, statuses)}`,
  );
}

/** @returns its id */
export function insertEvent(
  db: Db,
  event: Omit<StoredEvent, 'id' | 'createTime' | 'decidedBy' | 'decidedTime' | 'decisionReason'>,
): Promise<string> {
  const row = { ...event, happening: JSON.stringify(event.happening), card: jsonOrNull(event.card) };
  return db.insert(insertInto(HouseholdEvent, row));
}

export async function decideEventIfWaiting(
  db: Db,
  id: string,
  decision: Pick<StoredEvent, 'status' | 'decidedBy' | 'decisionReason'>,
): Promise<void> {
  const values = { ...decision, sealedNumber: null, decidedTime: sql`NOW(3)` };
  await db.changeExactly(
    1,
    'deciding a household event',
    sql`UPDATE ${e} SET ${assign(e, values)} WHERE ${e.id} = ${id} AND ${is(e.status, 'WAITING')}`,
  );
}
