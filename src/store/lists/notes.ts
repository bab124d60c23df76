/**
 * Notes that people write about a month of a station. A `stationId` here is the id of the station mapping; only in the
 * table of differences is it the platform station.
 */
import { StationNote, StationSelectionItem } from '../entities/console.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { StationMappingTable } from '../entities/partner.ts';
import type { Sql } from '../sql.ts';
import { alias, columnNames, pick, sql, tableName } from '../statement.ts';
import { findIdPage, type IdPageRequest } from './id-page.ts';
import { loadRows } from './load-rows.ts';
import { joinByStationNo, stationNames } from './names.ts';

export interface StationMonth {
  readonly stationId: string;
  readonly billYearMonth: string;
}

const n = alias(StationNote, 'n');
const m = alias(StationMappingTable, 'm');
const i = alias(StationSelectionItem, 'i');
const d = alias(IncomeDifference, 'd');

export async function hasStation(db: Sql, stationId: string): Promise<boolean> {
  return (await db.maybeOne(sql`SELECT ${pick(m, 'id')} FROM ${m} WHERE ${m.id} = ${stationId}`)) !== null;
}

/** Null: the difference does not exist, or no station is mapped to its platform station any more. */
export async function findMonthOfDifference(db: Sql, differenceId: string): Promise<StationMonth | null> {
  return db.maybeOne(
    sql`SELECT ${m.id.as('stationId')}, ${d.shareMonth.as('billYearMonth')}
          FROM ${d} JOIN ${m} ON ${m.partnerOrgId} = ${d.partnerOrgId}
           AND ${m.platformStationId} = ${d.stationId}
         WHERE ${d.id} = ${differenceId}`,
  );
}

export function insertNote(
  db: Sql,
  { stationId, billYearMonth }: StationMonth,
  note: { readonly text: string; readonly author: string },
): Promise<string> {
  return db.insert(
    `INSERT INTO ${tableName(StationNote)}
       (${columnNames(StationNote, 'stationMappingId', 'billYearMonth', 'noteText', 'author')})
     VALUES (?, ?, ?, ?)`,
    [stationId, billYearMonth, note.text, note.author],
  );
}

const NOTE = sql`SELECT ${pick(n, 'id', 'billYearMonth', 'author', 'createTime')}, ${n.noteText.as('text')},
  ${n.stationMappingId.as('stationId')} FROM ${n}`;

export function getNote(db: Sql, id: string) {
  return db.one(sql`${NOTE} WHERE ${n.id} = ${id}` as typeof NOTE);
}

/** Newest first. A filter that is null is not applied. */
export async function listNotes(
  db: Sql,
  filter: {
    readonly stationId: string | null;
    readonly billYearMonth: string | null;
    /** The id of a stored list of stations. */
    readonly stationSelection: string | null;
  },
  page: IdPageRequest,
) {
  const { stationId, billYearMonth, stationSelection } = filter;
  const filters = [
    stationId === null ? null : sql`${n.stationMappingId} = ${stationId}`,
    billYearMonth === null ? null : sql`${n.billYearMonth} = ${billYearMonth}`,
  ];
  const from =
    stationSelection === null
      ? n
      : sql`${i} STRAIGHT_JOIN ${n} ON ${n.stationMappingId} = ${i.stationMappingId}
        AND ${i.selectionId} = ${stationSelection}`;
  const { ids, nextCursor } = await findIdPage(db, { from, id: n.id }, filters, page);
  const items = await loadRows(
    db,
    ids,
    sql`SELECT ${pick(n, 'id', 'billYearMonth', 'author', 'createTime')}, ${n.noteText.as('text')},
               ${pick(m, 'partnerOrgId', 'platformStationId')}, ${stationNames},
               ${n.stationMappingId.as('stationId')}
          FROM ${n}
          JOIN ${m} ON ${m.id} = ${n.stationMappingId} ${joinByStationNo(m.partnerOrgId, m.partnerStationNo)}
         WHERE ${n.id} IN (${ids})`,
  );
  return { items, nextCursor };
}
