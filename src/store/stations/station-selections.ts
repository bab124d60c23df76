/**
 * Station lists, made from pasted station numbers. Their tables call them selections.
 *
 * The console's lists take the id of a station list as a filter, so thousands of stations fit into a short link.
 */

import { isId } from '../../domain/ids.ts';
import { inSteps } from '../../domain/in-steps.ts';
import { spellingsOf } from '../../domain/overview/search-terms.ts';
import { readClock } from '../clock.ts';
import type { Db } from '../db.ts';
import { StationSelection, StationSelectionItem } from '../entities/console.ts';
import { PropStation, StationMappingTable } from '../entities/partner.ts';
import { AS, alias, type Column, insertInto, narrowed, pick, type Statement, sql } from '../statement.ts';
import { numberChange } from './number-changes.ts';

const selectionItem = alias(StationSelectionItem);
const selections = alias(StationSelection);

const CHUNK_SIZE_MAX = 1_000;
const KEPT_DAYS = 90;
const REMOVED_AT_ONCE = 20;

const mapping = alias(StationMappingTable, 'm');
const platformStation = alias(PropStation, 's');
const stored = alias(StationSelection, 'kept');

interface Lookup {
  readonly number: Column<string> | Column<string | null>;
  readonly from: Statement;
  /** The column is an integer. Only digits are searched in it, because MySQL would take '12abc' for 12. */
  readonly isNumeric: boolean;
}

/** The kinds of station numbers, in the order of the search. Only numbers that were not found are searched further. */
const LOOKUPS: readonly Lookup[] = [
  { number: mapping.partnerStationNo, from: mapping, isNumeric: false },
  {
    number: platformStation.stationNo,
    from: sql`${platformStation}
    JOIN ${mapping} ON ${mapping.platformStationId} = ${platformStation.id}`,
    isNumeric: false,
  },
  { number: mapping.partnerStationId, from: mapping, isNumeric: false },
  { number: mapping.platformStationId, from: mapping, isNumeric: true },
  {
    number: numberChange.formerNo,
    from: sql`${numberChange} JOIN ${mapping} ON ${mapping.id} = ${numberChange.stationMappingId}`,
    isNumeric: false,
  },
];

export interface FoundStations {
  /** Ids of station mappings. */
  readonly stationIds: readonly string[];
  /** The numbers for which no station was found. */
  readonly unknown: readonly string[];
}

/** Each number is searched in several spellings, such as capital and small letters. */
export async function findStationsByNumber(db: Db, numbers: readonly string[]): Promise<FoundStations> {
  const stationIds = new Set<string>();
  let remaining = numbers;
  for (const lookup of LOOKUPS) {
    const known = new Set<string>();
    const spellings = [...new Set(remaining.flatMap(spellingsOf))];
    const candidates = lookup.isNumeric ? spellings.filter((number) => isId(number)) : spellings;
    for (const chunk of inSteps(candidates, CHUNK_SIZE_MAX)) {
      const rows = await db.many(
        narrowed<{ id: string; number: string }>(
          sql`SELECT ${mapping.id.as('id')}, ${lookup.number.as('number')} FROM ${lookup.from}
               WHERE ${lookup.number} IN (${chunk})`,
        ),
      );
      for (const { id, number } of rows) {
        stationIds.add(id);
        known.add(number);
      }
    }
    remaining = remaining.filter((number) => !spellingsOf(number).some((spelling) => known.has(spelling)));
  }
  return { stationIds: [...stationIds], unknown: remaining };
}

/** Runs in the caller's transaction. @returns the id of the station list */
export async function insertStationList(
  db: Db,
  selection: FoundStations & { readonly numberCount: number; readonly createdBy: string },
): Promise<string> {
  const { numberCount, unknown, createdBy, stationIds } = selection;
  const id = await db.insert(
    insertInto(StationSelection, { numberCount, unknownNumbers: JSON.stringify(unknown), createdBy }),
  );
  for (const chunk of inSteps(stationIds, CHUNK_SIZE_MAX)) {
    await db.changeExactly(
      chunk.length,
      'keeping a selection of stations',
      insertInto(
        StationSelectionItem,
        chunk.map((stationId) => ({ selectionId: id, stationMappingId: stationId })),
      ),
    );
  }
  return id;
}

export async function hasStationList(db: Db, id: string): Promise<boolean> {
  return (
    (await db.maybeOne(sql`SELECT ${pick(stored, 'id')} FROM ${stored} WHERE ${stored.id} = ${id}`)) !== null
  );
}

export async function findStationList(db: Db, id: string) {
  return db.maybeOne(
    sql`SELECT ${pick(stored, 'numberCount', 'createTime')}, ${narrowed<{
      unknownNumbers: string[];
      stations: string;
    }>(sql`
               ${stored.unknownNumbers.as('unknownNumbers')},
               (SELECT COUNT(*) FROM ${selectionItem}
                  WHERE ${selectionItem.selectionId} = ${stored.id}) ${AS.text('stations')}`)}
          FROM ${stored} WHERE ${stored.id} = ${id}`,
  );
}

/** Removes a few old station lists, or none while the clocks of database and process differ (RET-1). */
export async function removeOldStationLists(db: Db): Promise<void> {
  if (!(await readClock(db)).agrees) return;
  const old = await db.many(
    sql`SELECT ${pick(stored, 'id')} FROM ${stored}
         WHERE ${stored.createTime} < NOW(3) - INTERVAL ${KEPT_DAYS} DAY ORDER BY ${stored.id}
         LIMIT ${REMOVED_AT_ONCE}`,
  );
  if (old.length === 0) return;
  const ids = old.map((one) => one.id);
  await db.change(sql`DELETE FROM ${selectionItem} WHERE ${selectionItem.selectionId} IN (${ids})`);
  await db.change(sql`DELETE FROM ${selections} WHERE ${selections.id} IN (${ids})`);
}
