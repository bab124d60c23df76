/** Statements on station mappings for operators, who read and change them (DEC-3, DEC-23). */
import type { OtherMapping, StationBill } from '../../domain/stations/judge-mapping.ts';
import type { MappingFields } from '../../domain/stations/station-mapping.ts';
import { MAPPING_FIELDS } from '../../domain/stations/station-mapping.ts';
import { assert } from '../../errors/errors.ts';
import type { Db } from '../db.ts';
import { PartnerAccount, PartnerBill, PlatformAccount, PlatformBill } from '../entities/income.ts';
import { PartnerTable, PropStation, StationMapping, StationMappingTable } from '../entities/partner.ts';
import { alias, insertInto, joined, type Picked, pick, sql, valueById } from '../statement.ts';
import type { Transaction } from '../transaction.ts';

const partnerAccount = alias(PartnerAccount, 'a');
const partnerBill = alias(PartnerBill, 'b');
const stationMapping = alias(StationMappingTable, 'm');
const partner = alias(PartnerTable, 'p');
/** Our own accounts. Their `smallStationId` is the id of the platform station. */
const platformAccount = alias(PlatformAccount, 'a');
const platformBill = alias(PlatformBill, 'b');
const platformStation = alias(PropStation);

export interface MappingRow extends MappingFields, Picked<typeof stationMapping, 'id' | 'updateTime'> {
  /** Null: the name from the last push is used. */
  readonly householdName: string | null;
}

const COLUMNS = sql`${pick(stationMapping, 'id', 'partnerOrgId', 'partnerStationNo', 'partnerStationId')},
                 ${pick(stationMapping, 'platformStationId', 'projectCompanyId', 'projectCompanyName')},
                 ${pick(stationMapping, 'activeFromMonth', 'activeToMonth', 'absentMonths', 'overlapReason')},
                 ${pick(stationMapping, 'paymentCycle', 'openingBalance', 'householdName', 'updateTime')}`;

/** Pass at most a few hundred `stationNos` at a time. */
export async function listMappingsOfStations(
  db: Db,
  partnerOrgId: string,
  stationNos: readonly string[],
): Promise<MappingRow[]> {
  if (stationNos.length === 0) return [];
  return db.many(
    sql`SELECT ${COLUMNS} FROM ${stationMapping}
      WHERE ${stationMapping.partnerOrgId} = ${partnerOrgId} AND ${stationMapping.partnerStationNo} IN (${stationNos})`,
  );
}

/** The mappings of our stations, by any partner, oldest first. */
export async function listMappingRows(db: Db, platformStationIds: readonly string[]): Promise<MappingRow[]> {
  if (platformStationIds.length === 0) return [];
  return db.many(
    sql`SELECT ${COLUMNS} FROM ${stationMapping.by('idx_mapping_platform')}
      WHERE ${stationMapping.platformStationId} IN (${platformStationIds})
      ORDER BY ${stationMapping.activeFromMonth}, ${stationMapping.id}`,
  );
}

const INSERTED_FIELDS = ['partnerOrgId', 'partnerStationNo', ...MAPPING_FIELDS] as const;

/** The caller must hold the guards of both stations of each mapping: the partner's and the platform station. */
export async function insertMappings(db: Db, mappings: readonly MappingFields[]): Promise<void> {
  if (mappings.length === 0) return;
  const rows = mappings.map(
    (mapping) =>
      Object.fromEntries(INSERTED_FIELDS.map((field) => [field, mapping[field] ?? null])) as Pick<
        Required<MappingFields>,
        (typeof INSERTED_FIELDS)[number]
      >,
  );
  await db.changeExactly(rows.length, 'making station mappings', insertInto(StationMappingTable, rows));
}

/**
 * The caller must hold the guards of the mappings' stations. A mapping may take the platform station that an earlier
 * one in the list gives up, so the rows are changed in the order of the list.
 */
export async function updateMappings(
  db: Db,
  mappings: readonly (MappingFields & { readonly id: string })[],
): Promise<void> {
  if (mappings.length === 0) return;
  const { id, updateTime, stateVersion } = stationMapping;
  const assignments = MAPPING_FIELDS.map(
    (field) =>
      sql`${stationMapping[field]} = ${valueById(id, mappings, (mapping) => mapping[field] ?? null)}`,
  );
  const positions = mappings.map((mapping, position) => ({ id: mapping.id, position }));
  await db.changeExactly(
    mappings.length,
    'changing station mappings',
    sql`UPDATE ${stationMapping.by('PRIMARY')}
      SET ${joined(assignments, ', ')}, ${updateTime} = NOW(3), ${stateVersion} = ${stateVersion} + 1
    WHERE ${id} IN (${mappings.map((mapping) => mapping.id)})
    ORDER BY CAST(${valueById(id, positions, ({ position }) => position)} AS UNSIGNED)`,
  );
}

/** The caller must hold the guards of the mapping's stations. */
export async function changeMapping(
  tx: Transaction,
  id: string,
  change: Pick<MappingRow, 'householdName'>,
): Promise<void> {
  const mapping = await tx.lock(StationMapping, id);
  assert(mapping !== null, `station mapping ${id} is there while its guard is held`);
  // The transaction writes the changes of a locked entity automatically.
  Object.assign(mapping, change);
}

/** Mappings of these platform stations, by any partner. */
export async function listMappingsOfPlatformStations(
  db: Db,
  platformStationIds: readonly string[],
): Promise<(OtherMapping & { readonly platformStationId: string })[]> {
  if (platformStationIds.length === 0) return [];
  return db.many<OtherMapping & { readonly platformStationId: string }>(
    sql`SELECT ${pick(stationMapping, 'partnerOrgId')}, ${partner.name.as('partnerName')},
            ${pick(stationMapping, 'partnerStationNo', 'platformStationId', 'activeFromMonth', 'activeToMonth', 'absentMonths')}
       FROM ${stationMapping.by('idx_mapping_platform')}
       STRAIGHT_JOIN ${partner} ON ${partner.partnerOrgId} = ${stationMapping.partnerOrgId}
      WHERE ${stationMapping.platformStationId} IN (${platformStationIds}) ORDER BY ${stationMapping.id}`,
  );
}

/** Returns those of these ids that exist. */
export async function listPlatformStationIds(db: Db, ids: readonly string[]): Promise<string[]> {
  if (ids.length === 0) return [];
  const rows = await db.many(
    sql`SELECT ${pick(platformStation, 'id')} FROM ${platformStation}
    WHERE ${platformStation.id} IN (${ids})`,
  );
  return rows.map((row) => row.id);
}

/** The bills of a partner's stations by month, including deleted ones. */
export async function listBillsOfStations(
  db: Db,
  partnerOrgId: string,
  stationNos: readonly string[],
): Promise<(StationBill & { readonly partnerStationNo: string })[]> {
  if (stationNos.length === 0) return [];
  return db.many(
    sql`SELECT ${pick(partnerAccount, 'partnerStationNo')}, ${pick(partnerBill, 'billYearMonth', 'paymentStatus')}
       FROM ${partnerAccount}
       JOIN ${partnerBill} ON ${partnerBill.customerAccountId} = ${partnerAccount.id}
      WHERE ${partnerAccount.partnerOrgId} = ${partnerOrgId} AND ${partnerAccount.partnerStationNo} IN (${stationNos})
      ORDER BY ${partnerBill.billYearMonth}`,
  );
}

/** Whether we have any bill for this partner at the station, including deleted ones (DEC-23). */
export async function hasPlatformBills(
  db: Db,
  partnerOrgId: string,
  platformStationId: string,
): Promise<boolean> {
  const row = await db.maybeOne(
    sql`SELECT ${platformBill.id} FROM ${platformAccount}
       JOIN ${platformBill} ON ${platformBill.customerAccountId} = ${platformAccount.id}
      WHERE ${platformAccount.partnerOrgId} = ${partnerOrgId}
        AND ${platformAccount.smallStationId} = ${platformStationId} LIMIT 1`,
  );
  return row !== null;
}
