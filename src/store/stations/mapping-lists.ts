/** The list of station mappings, with the names of the stations (DEC-3). */

import type { Db } from '../db.ts';
import { StationSelectionItem } from '../entities/console.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { findIdPage, type IdPageRequest } from '../lists/id-page.ts';
import { loadRows } from '../lists/load-rows.ts';
import { joinByStationNo, namesOfMapping } from '../lists/names.ts';
import { alias, pick, type Statement, sql } from '../statement.ts';

const i = alias(StationSelectionItem);

/** Properties that are null do not filter. */
export interface MappingFilter {
  readonly partnerOrgId: string | null;
  readonly partnerStationNo: string | null;
  readonly platformStationId: string | null;
  /** True: only those without a platform station. False does not filter. */
  readonly incomplete: boolean | null;
  /** The id of a stored list of stations. */
  readonly stationSelection: string | null;
}

const m = alias(StationMappingTable, 'm');

export async function listMappings(db: Db, filter: MappingFilter, page: IdPageRequest) {
  const { partnerOrgId, partnerStationNo, platformStationId, incomplete, stationSelection } = filter;
  const filters = [
    partnerOrgId === null ? null : sql`${m.partnerOrgId} = ${partnerOrgId}`,
    partnerStationNo === null ? null : sql`${m.partnerStationNo} = ${partnerStationNo}`,
    platformStationId === null ? null : sql`${m.platformStationId} = ${platformStationId}`,
    incomplete === true ? sql`${m.platformStationId} IS NULL` : null,
    stationSelection === null
      ? null
      : sql`${m.id} IN (SELECT ${i.stationMappingId} FROM ${i} WHERE ${i.selectionId} = ${stationSelection})`,
  ];
  const from = stationSelection === null ? chooseIndex(filter) : m;
  // First finds only the ids of the page, newest first. Then loads these rows; `namesOfMapping` are columns of the tables
  // that `joinByStationNo` adds.
  const { ids, nextCursor } = await findIdPage(db, { from, id: m.id }, filters, page);
  const items = await loadRows(
    db,
    ids,
    sql`SELECT ${pick(m, 'id', 'partnerOrgId', 'partnerStationId', 'platformStationId', 'projectCompanyId')},
               ${pick(m, 'projectCompanyName', 'activeFromMonth', 'activeToMonth', 'overlapReason', 'updateTime')},
               ${m.id.as('stationId')}, ${pick(m, 'partnerStationNo', 'absentMonths', 'paymentCycle', 'openingBalance')},
               ${namesOfMapping}
          FROM ${m} ${joinByStationNo(m.partnerOrgId, m.partnerStationNo)} WHERE ${m.id} IN (${ids})`,
  );
  return { items, nextCursor };
}

/** The narrow index that has the filtered columns. */
function chooseIndex({
  partnerOrgId,
  partnerStationNo,
  platformStationId,
  incomplete,
}: MappingFilter): Statement {
  const byPlatform = platformStationId !== null || incomplete === true;
  if (partnerOrgId !== null && partnerStationNo === null && byPlatform)
    return m.by('uk_mapping_partner_platform');
  if (partnerOrgId !== null) return m.by('uk_mapping_partner_station');
  if (byPlatform) return m.by('idx_mapping_platform');
  return partnerStationNo === null ? m.by('PRIMARY') : m.by('idx_mapping_station_no');
}
