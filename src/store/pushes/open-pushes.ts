/**
 * The table `open_push` lists the pushes that may still be in progress (COV-4). Accepting or reopening a push adds it
 * in the same transaction, and numbering its completion removes it. So the search for completed pushes never reads the
 * others.
 *
 * To keep that search cheap, an open push remembers one of its rows that was in progress (`waitsForRow`). While this
 * row still is, the push cannot be complete, and its other rows are not read.
 */

import { compareIds } from '../../domain/ids.ts';
import { placesOf } from '../../domain/pushes/place.ts';
import type { Db } from '../db.ts';
import { OpenPush as OpenPushTable, PushedRowPlace } from '../entities/push.ts';
import { AS, alias, insertInto, pick, picked, sql } from '../statement.ts';
import { placesNamed } from './place-lists.ts';

const opened = alias(OpenPushTable);
const places = alias(PushedRowPlace);
const awaitedRow = alias(PushedRowPlace, 'row_of');
/** The columns of the subquery `open` in `listOpenPushes`. */
const page = picked(OpenPushTable, 'open');

const UNDER_WAY = placesNamed(placesOf('under way'));

/** Adds pushes that were accepted, or whose failed rows are retried. A push that is already open stays as it is. */
export async function openPushes(db: Db, pushIds: readonly string[]): Promise<void> {
  const ascending = [...new Set(pushIds)].sort(compareIds);
  if (ascending.length === 0) return;
  await db.change(
    sql`${insertInto(
      OpenPushTable,
      ascending.map((pushId) => ({ pushId })),
    )}
     ON DUPLICATE KEY UPDATE ${opened.pushId} = VALUES(${opened.pushId})`,
  );
}

/** Opens the pushes with rows that wait for this snapshot task. */
export async function openPushesThatWaitFor(db: Db, snapshotTaskId: string): Promise<void> {
  const rows = await db.many(
    sql`SELECT DISTINCT ${pick(places, 'pushId')} FROM ${places} WHERE ${places.snapshotTaskId} = ${snapshotTaskId}`,
  );
  await openPushes(
    db,
    rows.map((row) => row.pushId),
  );
}

export interface OpenPush {
  readonly pushId: string;
  /** The row for which the push was last seen waiting; 0 if the push was not examined yet. */
  readonly waitsForRow: number;
  /** Whether that row is still in progress. This costs one lookup by primary key. */
  readonly waits: boolean;
}

/** In ascending order, after the given push. */
export async function listOpenPushes(db: Db, afterPushId: string, limit: number): Promise<OpenPush[]> {
  const rows = await db.many(
    sql`SELECT ${pick(page, 'pushId', 'waitsForRow')}, ${awaitedRow.pushId} IS NOT NULL ${AS.numeric('waits')}
       FROM (SELECT ${pick(opened, 'pushId', 'waitsForRow')} FROM ${opened} WHERE ${opened.pushId} > ${afterPushId}
              ORDER BY ${opened.pushId} LIMIT ${limit}) open
       LEFT JOIN ${awaitedRow} ON ${awaitedRow.pushId} = ${page.pushId} AND ${awaitedRow.rowNo} = ${page.waitsForRow}
        AND ${awaitedRow.place} IN (${UNDER_WAY})
      ORDER BY ${page.pushId}`,
  );
  return rows.map((row) => ({ ...row, waits: Number(row.waits) === 1 }));
}

/** The first row in progress, from the given row on. Rows are read in order, so each is read about once in total. */
export async function findWaitingRow(db: Db, pushId: string, fromRow: number): Promise<number | null> {
  const row = await db.maybeOne(
    sql`SELECT ${pick(places, 'rowNo')} FROM ${places}
      WHERE ${places.pushId} = ${pushId} AND ${places.rowNo} >= ${fromRow} AND ${places.place} IN (${UNDER_WAY})
      ORDER BY ${places.rowNo} LIMIT 1`,
  );
  return row?.rowNo ?? null;
}

export async function rememberWaitingRow(db: Db, pushId: string, rowNo: number): Promise<void> {
  await db.change(
    sql`UPDATE ${opened} SET ${opened.waitsForRow} = ${rowNo} WHERE ${opened.pushId} = ${pushId}`,
  );
}

/** @returns whether the push is open; false if another process has locked it, since that one is checking it */
export async function lockOpenPush(db: Db, pushId: string): Promise<boolean> {
  const row = await db.maybeOne(
    sql`SELECT ${pick(opened, 'pushId')} FROM ${opened} WHERE ${opened.pushId} = ${pushId} FOR UPDATE SKIP LOCKED`,
  );
  return row !== null;
}

/** Removes a push that this transaction has locked. */
export async function closePush(db: Db, pushId: string): Promise<void> {
  await db.changeExactly(1, 'closing a push', sql`DELETE FROM ${opened} WHERE ${opened.pushId} = ${pushId}`);
}

export const HAS_OPEN_PUSHES = sql`EXISTS (SELECT 1 FROM ${opened})`;
