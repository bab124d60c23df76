/** Ids and names of a partner's stations, by their numbers. */
import { PartnerAccount } from '../entities/income.ts';
import { StationMappingTable } from '../entities/partner.ts';
import type { Sql } from '../sql.ts';
import { AS, alias, outerAlias, pick, sql } from '../statement.ts';

const m = alias(StationMappingTable, 'm');
const a = outerAlias(PartnerAccount, 'a');

export interface NamedStationNo {
  readonly partnerStationNo: string;
  /** The id of the station mapping. */
  readonly stationId: string;
  /** The name in the mapping, or else the one that the partner has pushed. */
  readonly householdName: string | null;
}

/** The key is the station number. Numbers without a mapping are left out. */
export async function listNamesOfStations(
  db: Sql,
  partnerOrgId: string,
  partnerStationNos: readonly string[],
): Promise<Map<string, NamedStationNo>> {
  if (partnerStationNos.length === 0) return new Map();
  const rows = await db.many(
    sql`SELECT ${pick(m, 'partnerStationNo')}, ${m.id.as('stationId')},
               COALESCE(${m.householdName}, ${a.householdName}) ${AS.textOrNull('householdName')}
          FROM ${m} LEFT JOIN ${a} ON ${a.partnerOrgId} = ${m.partnerOrgId}
           AND ${a.partnerStationNo} = ${m.partnerStationNo}
         WHERE ${m.partnerOrgId} = ${partnerOrgId} AND ${m.partnerStationNo} IN (${partnerStationNos})`,
  );
  return new Map(rows.map((one) => [one.partnerStationNo, one]));
}
