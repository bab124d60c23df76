/** The mappings and households of pushed rows, by the partner's station number and the month. */

import type { Db } from '../db.ts';
import { stationNamesIn } from '../lists/month-names.ts';
import { joinByStationNo, type StationNames } from '../lists/names.ts';
import { sql } from '../statement.ts';
import { presentNoOf } from './number-changes.ts';

const TEXT = sql`VARCHAR(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin`;

/** In the same order. The names are null for a number without a mapping. */
export async function listNamesOfRows(
  db: Db,
  partnerOrgId: string,
  rows: readonly { readonly partnerStationNo: string | null; readonly billYearMonth: string | null }[],
): Promise<StationNames[]> {
  if (rows.length === 0) return [];
  const asked = JSON.stringify(rows.map((row) => [row.partnerStationNo, row.billYearMonth]));
  return db.many(
    sql`SELECT ${stationNamesIn(sql`asked.askedMonth`)}
          FROM JSON_TABLE(${asked}, '$[*]' COLUMNS (position FOR ORDINALITY,
                 askedNo ${TEXT} PATH '$[0]', askedMonth ${TEXT} PATH '$[1]')) asked
          ${joinByStationNo(sql`${partnerOrgId}`, presentNoOf(sql`${partnerOrgId}`, sql`asked.askedNo`))} ORDER BY asked.position`,
  );
}
