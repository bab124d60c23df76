/** Finds stored station numbers that resemble new ones (IMP-11). It reads only the indexes of the numbers. */
import { inSteps } from '../../domain/in-steps.ts';
import { hasFewLetters, numberKey, spellingsOf } from '../../domain/stations/similar-names.ts';
import type { Db } from '../db.ts';
import { PropStation, StationMappingTable } from '../entities/partner.ts';
import { alias, type Statement, sql } from '../statement.ts';
import { ASKED_TEXT, askedTexts } from '../text-in-sql.ts';

const station = alias(PropStation, 's');
const mapping = alias(StationMappingTable, 'm');

const NUMBERS_AT_ONCE = 2000;
/** For more numbers, one pass through the index costs less than a look-up of each spelling. */
export const SPELLED_NUMBERS_MAX = 200;

/**
 * @param partnerOrgId null for our own numbers
 * @param outer a join before the table of the numbers
 */
async function listNumbers(
  db: Db,
  partnerOrgId: string | null,
  where: (column: Statement) => Statement,
  outer: Statement = sql``,
): Promise<string[]> {
  const rows = await db.many(
    partnerOrgId === null
      ? sql`SELECT ${station.stationNo.as('no')} FROM ${outer} ${station.by('idx_station_no')}
             WHERE ${where(station.stationNo)}`
      : sql`SELECT ${mapping.partnerStationNo.as('no')} FROM ${outer} ${mapping.by('uk_mapping_partner_station')}
             WHERE ${mapping.partnerOrgId} = ${partnerOrgId} AND ${where(mapping.partnerStationNo)}`,
  );
  return rows.map(({ no }) => no);
}

export async function findStoredNumbers(
  db: Db,
  partnerOrgId: string | null,
  numbers: readonly string[],
): Promise<Set<string>> {
  const stored = new Set<string>();
  for (const some of inSteps(numbers, NUMBERS_AT_ONCE)) {
    const wanted = sql`${askedTexts(some)} STRAIGHT_JOIN`;
    for (const no of await listNumbers(db, partnerOrgId, (column) => sql`${column} = ${ASKED_TEXT}`, wanted))
      stored.add(no);
  }
  return stored;
}

/** The stored numbers that have the `numberKey` of one of these. */
export async function findSimilarNumbers(
  db: Db,
  partnerOrgId: string | null,
  numbers: readonly string[],
): Promise<Set<string>> {
  if (numbers.length <= SPELLED_NUMBERS_MAX && numbers.every(hasFewLetters))
    return findStoredNumbers(db, partnerOrgId, numbers.flatMap(spellingsOf));
  const keys = new Set(numbers.map(numberKey));
  const similar = new Set<string>();
  for (let last = ''; ;) {
    const page = await listNumbers(
      db,
      partnerOrgId,
      (column) => sql`${column} > ${last} ORDER BY ${column} LIMIT ${NUMBERS_AT_ONCE}`,
    );
    for (const no of page) if (keys.has(numberKey(no))) similar.add(no);
    if (page.length < NUMBERS_AT_ONCE) return similar;
    last = page.at(-1)!;
  }
}
