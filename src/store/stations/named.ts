/**
 * Finds partners, our stations and mappings by what people write into files. Pass at most a few hundred at a time. The
 * indexes are named, because the statistics lag behind while an import fills the tables.
 */
import { isPositiveId } from '../../domain/ids.ts';
import type { ProjectCompany } from '../../domain/stations/station.ts';
import type { Db } from '../db.ts';
import { PartnerAccount } from '../entities/income.ts';
import { PartnerTable, ProjectCompanyTable, PropStation, StationMappingTable } from '../entities/partner.ts';
import { householdOf, joinPartner, partnerCycle, partnerName } from '../lists/names.ts';
import { AS, alias, is, narrowed, outerAlias, pick, type RowOf, type Statement, sql } from '../statement.ts';

const partner = alias(PartnerTable, 'p');
const station = alias(PropStation, 's');
const company = outerAlias(ProjectCompanyTable, 'c');
const mapping = alias(StationMappingTable, 'm');
const mappedStation = outerAlias(PropStation, 's');
const account = alias(PartnerAccount, 'a');

export type NamedPartner = RowOf<typeof PARTNER>;
const PARTNER = pick(partner, 'partnerOrgId', 'orgCode', 'name');

/** The partners whose code, name or id is one of these texts. */
export async function listPartnersNamed(db: Db, texts: readonly string[]): Promise<NamedPartner[]> {
  if (texts.length === 0) return [];
  return db.many(
    sql`SELECT ${PARTNER} FROM ${partner}
         WHERE ${partner.orgCode} IN (${texts}) OR ${is(partner.name, texts)}
            OR ${partner.partnerOrgId} IN (${texts.filter(isPositiveId)})
         ORDER BY ${partner.partnerOrgId}`,
  );
}

export type StoredStation = RowOf<typeof STATION>;
const STATION = sql`${pick(station, 'id', 'stationNo', 'name', 'householdName', 'projectCompanyId')},
  ${company.name.as('projectCompanyName')}`;

export function defaultCompanyOf(stored: StoredStation | null | undefined): ProjectCompany | null {
  const { projectCompanyId: id = null, projectCompanyName: name = null } = stored ?? {};
  return id === null || name === null ? null : { id, name };
}

/** Our stations with one of these numbers or ids. Stored stations may have equal numbers. */
export async function listStationsNamed(
  db: Db,
  stationNos: readonly string[],
  ids: readonly string[],
): Promise<StoredStation[]> {
  if (stationNos.length + ids.length === 0) return [];
  const select = (indexedTable: Statement, condition: Statement) =>
    sql`SELECT ${STATION} FROM ${indexedTable}
          LEFT JOIN ${company} ON ${company.id} = ${station.projectCompanyId} WHERE ${condition}`;
  return db.many(
    sql`${select(station.by('idx_station_no'), sql`${station.stationNo} IN (${stationNos})`)}
        UNION ${select(station.by('PRIMARY'), sql`${station.id} IN (${ids})`)}`,
  );
}

/** Inside COALESCE, the account is read only if neither the mapping nor our station has a name. */
const PUSHED_NAME = sql`(SELECT ${account.householdName} FROM ${account.by('uk_partner_account')}
  WHERE ${account.partnerOrgId} = ${mapping.partnerOrgId} AND ${account.partnerStationNo} = ${mapping.partnerStationNo})`;

/** `stationId` is the id of the mapping. */
export type NamedMapping = Omit<RowOf<typeof MAPPING>, 'partnerName'> & { readonly partnerName: string };
const MAPPING = sql`${pick(mapping, 'partnerOrgId', 'platformStationId', 'activeFromMonth', 'activeToMonth')},
  ${pick(mapping, 'projectCompanyId', 'projectCompanyName', 'partnerStationNo', 'absentMonths', 'paymentCycle')},
  ${pick(mapping, 'openingBalance')}, ${mapping.id.as('stationId')}, ${partnerName}, ${partnerCycle},
  ${householdOf(mapping, { householdName: PUSHED_NAME }, mappedStation.householdName)} ${AS.textOrNull('householdName')},
  ${mappedStation.stationNo.as('platformStationNo')}, ${mappedStation.name.as('platformStationName')}`;

/** The cycle that applies to the mapping (AMT-3). */
export function cycleOf(named: Pick<NamedMapping, 'paymentCycle' | 'partnerCycle'> | null) {
  return named?.paymentCycle ?? named?.partnerCycle ?? null;
}

/** The mappings of all partners that have one of our stations or one of the partners' station numbers. */
export async function listMappingsNamed(
  db: Db,
  platformStationIds: readonly string[],
  partnerStationNos: readonly string[],
): Promise<NamedMapping[]> {
  if (platformStationIds.length + partnerStationNos.length === 0) return [];
  const select = (indexedTable: Statement, condition: Statement) =>
    sql`SELECT ${MAPPING} FROM ${indexedTable}
          ${joinPartner(mapping.partnerOrgId)}
          LEFT JOIN ${mappedStation.by('PRIMARY')} ON ${mappedStation.id} = ${mapping.platformStationId}
         WHERE ${condition}`;
  const byStation = select(
    mapping.by('idx_mapping_platform'),
    sql`${mapping.platformStationId} IN (${platformStationIds})`,
  );
  const byNumber = select(
    mapping.by('idx_mapping_station_no'),
    sql`${mapping.partnerStationNo} IN (${partnerStationNos})`,
  );
  return db.many(narrowed<NamedMapping>(sql`${byStation} UNION ${byNumber}`));
}
