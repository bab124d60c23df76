/** Reads which platform station a partner's station is mapped to (DEC-3). */

import type { Db } from '../db.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { alias, type Picked, pick, sql } from '../statement.ts';

const m = alias(StationMappingTable);

export type StationMappingRow = Picked<
  typeof m,
  | 'partnerStationNo'
  | 'partnerStationId'
  | 'platformStationId'
  | 'activeFromMonth'
  | 'activeToMonth'
  | 'absentMonths'
  | 'paymentCycle'
>;

/** Pass at most a few hundred `stationNos` at a time. */
export async function listStationMappings(
  db: Db,
  partnerOrgId: string,
  stationNos: readonly string[],
): Promise<StationMappingRow[]> {
  if (stationNos.length === 0) return [];
  return db.many(
    sql`SELECT ${pick(m, 'partnerStationNo', 'partnerStationId', 'platformStationId')},
            ${pick(m, 'activeFromMonth', 'activeToMonth', 'absentMonths', 'paymentCycle')}
       FROM ${m.by('uk_mapping_partner_station')}
      WHERE ${m.partnerOrgId} = ${partnerOrgId} AND ${m.partnerStationNo} IN (${stationNos})`,
  );
}
