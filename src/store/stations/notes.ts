/**
 * Notes that people write about a month of a station. A `stationId` here is the id of the station mapping; only in the
 * table of differences is it the platform station.
 */

import type { Db } from '../db.ts';
import { StationNote } from '../entities/console.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { alias, insertInto, pick, sql } from '../statement.ts';

export interface StationMonth {
  readonly stationId: string;
  readonly billYearMonth: string;
}

const noteTable = alias(StationNote, 'n');
const mapping = alias(StationMappingTable, 'm');
const difference = alias(IncomeDifference, 'd');

export async function hasStation(db: Db, stationId: string): Promise<boolean> {
  return (
    (await db.maybeOne(sql`SELECT ${pick(mapping, 'id')} FROM ${mapping}
    WHERE ${mapping.id} = ${stationId}`)) !== null
  );
}

/** Null: the difference does not exist, or no station is mapped to its platform station any more. */
export async function findMonthOfDifference(db: Db, differenceId: string): Promise<StationMonth | null> {
  return db.maybeOne(
    sql`SELECT ${mapping.id.as('stationId')}, ${difference.shareMonth.as('billYearMonth')}
          FROM ${difference} JOIN ${mapping} ON ${mapping.partnerOrgId} = ${difference.partnerOrgId}
           AND ${mapping.platformStationId} = ${difference.stationId}
         WHERE ${difference.id} = ${differenceId}`,
  );
}

export function insertNote(
  db: Db,
  { stationId, billYearMonth }: StationMonth,
  note: { readonly text: string; readonly author: string },
): Promise<string> {
  return db.insert(
    insertInto(StationNote, {
      stationMappingId: stationId,
      billYearMonth,
      noteText: note.text,
      author: note.author,
    }),
  );
}

const NOTE = sql`SELECT ${pick(noteTable, 'id', 'billYearMonth', 'author', 'createTime')},
  ${noteTable.noteText.as('text')},
  ${noteTable.stationMappingId.as('stationId')} FROM ${noteTable}`;

export function getNote(db: Db, id: string) {
  return db.one(sql`${NOTE} WHERE ${noteTable.id} = ${id}` as typeof NOTE);
}
