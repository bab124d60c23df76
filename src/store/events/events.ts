/** Statements that write, publish, read and remove events (EVT-1, EVT-2, EVT-8). */
import { COMPANY_FEED, type EventContent, type FeedEvent } from '../../domain/events/event.ts';
import type { Db } from '../db.ts';
import { EventFeed, NewEvent, PublishedEvent } from '../entities/event.ts';
import { isoInstant } from '../instant.ts';
import { AS, alias, columnNames, insertInto, pick, type RowOf, sql, tableName } from '../statement.ts';

const fresh = alias(NewEvent);
const event = alias(PublishedEvent);
const feed = alias(EventFeed);

export async function insertEvent(db: Db, feedId: string, { type, data }: EventContent): Promise<void> {
  const row = { feedId, type, data: JSON.stringify(data) };
  await db.changeExactly(1, 'writing an event', insertInto(NewEvent, row));
}

/** Oldest first. */
export async function listNewEventIds(db: Db, limit: number): Promise<string[]> {
  const rows = await db.many(
    sql`SELECT ${pick(fresh, 'id')} FROM ${fresh} ORDER BY ${fresh.id} LIMIT ${limit}`,
  );
  return rows.map(({ id }) => id);
}

/** Until the commit, no other transaction publishes or removes events. */
export async function lockFeeds(tx: Db): Promise<void> {
  await tx.change(
    sql`${insertInto(EventFeed, { feedId: COMPANY_FEED })} ON DUPLICATE KEY UPDATE ${feed.feedId} = ${feed.feedId}`,
  );
}

/** The caller has locked the feeds. @returns the lowest of the new ids */
export async function moveToFeeds(tx: Db, newEventIds: readonly string[]): Promise<string> {
  const firstId = await tx.insert(
    sql`INSERT INTO ${tableName(PublishedEvent)} (${columnNames(PublishedEvent, 'feedId', 'type', 'data', 'createTime')})
        SELECT ${fresh.feedId}, ${fresh.type}, ${fresh.data}, ${fresh.createTime} FROM ${fresh}
         WHERE ${fresh.id} IN (${newEventIds}) ORDER BY ${fresh.id}`,
  );
  await tx.changeExactly(
    newEventIds.length,
    'publishing events',
    sql`DELETE FROM ${fresh} WHERE ${fresh.id} IN (${newEventIds})`,
  );
  return firstId;
}

const EVENTS = sql`SELECT ${pick(event, 'id', 'type', 'createTime', 'data')}`;

function eventOf({ id, type, createTime, data }: RowOf<typeof EVENTS>): FeedEvent {
  return { id, type, timestamp: isoInstant(createTime), data } as FeedEvent;
}

/** Oldest first. */
export async function listEventsAfter(
  db: Db,
  feedId: string,
  afterId: string,
  limit: number,
): Promise<FeedEvent[]> {
  const rows = await db.many(
    sql`${EVENTS} FROM ${event.by('idx_published_event_feed')}
         WHERE ${event.feedId} = ${feedId} AND ${event.id} > ${afterId} ORDER BY ${event.id} LIMIT ${limit}`,
  );
  return rows.map(eventOf);
}

export async function findEvent(db: Db, feedId: string, id: string): Promise<FeedEvent | null> {
  const row = await db.maybeOne(
    sql`${EVENTS} FROM ${event} WHERE ${event.id} = ${id} AND ${event.feedId} = ${feedId}`,
  );
  return row === null ? null : eventOf(row);
}

export async function hasRemovedEventAfter(db: Db, feedId: string, afterId: string): Promise<boolean> {
  const row = await db.maybeOne(
    sql`SELECT 1 FROM ${feed} WHERE ${feed.feedId} = ${feedId} AND ${feed.lastRemovedId} > ${afterId}`,
  );
  return row !== null;
}

export interface OldEvent {
  readonly id: string;
  readonly feedId: string;
}

/** The oldest events, up to the first one that was published in the last `days`. So their removal leaves no hole. */
export async function listOldEvents(db: Db, now: string, days: number, limit: number): Promise<OldEvent[]> {
  const rows = await db.many(
    sql`SELECT ${pick(event, 'id', 'feedId')},
               ${event.publishTime} < CAST(${now} AS DATETIME(3)) - INTERVAL ${days} DAY ${AS.numeric('isOld')}
          FROM ${event} ORDER BY ${event.id} LIMIT ${limit}`,
  );
  const firstKept = rows.findIndex(({ isOld }) => Number(isOld) === 0);
  return firstKept === -1 ? rows : rows.slice(0, firstKept);
}

/** The caller has locked the feeds. @param events oldest first */
export async function removeEvents(tx: Db, events: readonly OldEvent[]): Promise<void> {
  const lastOfFeeds = new Map(events.map(({ feedId, id }) => [feedId, { feedId, lastRemovedId: id }]));
  await tx.change(
    sql`${insertInto(EventFeed, [...lastOfFeeds.values()])}
        ON DUPLICATE KEY UPDATE ${feed.lastRemovedId} = VALUES(${feed.lastRemovedId})`,
  );
  await tx.changeExactly(
    events.length,
    'removing old events',
    sql`DELETE FROM ${event} WHERE ${event.id} IN (${events.map(({ id }) => id)})`,
  );
}

export const HAS_NEW_EVENTS = sql`EXISTS (SELECT 1 FROM ${fresh})`;
