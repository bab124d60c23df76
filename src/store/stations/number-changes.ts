/** Reads and writes the former numbers of partners' stations (NUM-1). Pass at most a few hundred numbers at a time. */
import type { NumberChange, StationNumbers } from '../../domain/stations/station-numbers.ts';
import { wasNumberOf } from '../../domain/stations/station-numbers.ts';
import type { Db } from '../db.ts';
import { PartnerAccount } from '../entities/income.ts';
import { NumberChangeTable } from '../entities/number-change.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { alias, type Columns, insertInto, pick, type Statement, sql, tableName } from '../statement.ts';

/** These have long SQL names, because they occur inside other statements. */
export const numberChange = alias(NumberChangeTable, 'number_period');
const renumbered = alias(StationMappingTable, 'renumbered');
const changes = alias(NumberChangeTable);
const mappings = alias(StationMappingTable);
const accounts = alias(PartnerAccount);

/** The same as `numberIn`, for statements. */
export function numberOf(mapping: Columns<'id' | 'partnerStationNo'>, month: Statement): Statement {
  return sql`COALESCE((SELECT ${numberChange.formerNo} FROM ${numberChange.by('idx_number_change_mapping')}
    WHERE ${numberChange.stationMappingId} = ${mapping.id} AND ${numberChange.fromMonth} > ${month}
    ORDER BY ${numberChange.fromMonth} LIMIT 1), ${mapping.partnerStationNo})`;
}

/** The present number of the station that a stored or given number names. It chooses as `findRenumbered` does. */
export function presentNoOf(partnerOrgId: Statement, stationNo: Statement): Statement {
  const holder = alias(StationMappingTable, 'number_holder');
  return sql`COALESCE((SELECT ${renumbered.partnerStationNo} FROM ${numberChange.by('idx_number_change_no')}
    STRAIGHT_JOIN ${renumbered.by('PRIMARY')} ON ${renumbered.id} = ${numberChange.stationMappingId}
     LEFT JOIN ${holder.by('uk_mapping_partner_station')}
       ON ${holder.partnerOrgId} = ${renumbered.partnerOrgId} AND ${holder.partnerStationNo} = ${numberChange.formerNo}
    WHERE ${numberChange.formerNo} = ${stationNo} AND ${renumbered.partnerOrgId} = ${partnerOrgId}
      AND ${holder.id} IS NULL
    ORDER BY ${numberChange.fromMonth} IS NULL, ${numberChange.id} DESC LIMIT 1), ${stationNo})`;
}

/** @returns by mapping, oldest first; a station that has always had its number has no entry */
export async function listNumberChanges(
  db: Db,
  stationIds: readonly string[],
): Promise<Map<string, NumberChange[]>> {
  if (stationIds.length === 0) return new Map();
  const rows = await db.many(
    sql`SELECT ${pick(changes, 'id', 'stationMappingId', 'formerNo', 'fromMonth')}
          FROM ${changes.by('idx_number_change_mapping')}
         WHERE ${changes.stationMappingId} IN (${stationIds}) ORDER BY ${changes.id}`,
  );
  return Map.groupBy(rows, (row) => row.stationMappingId);
}

export interface RenumberedStation extends StationNumbers {
  readonly stationId: string;
  readonly partnerOrgId: string;
  /** The number by which it was found. */
  readonly formerNo: string;
}

/**
 * The stations of all partners that have had one of these numbers; one for each partner and number. A mistaken number
 * is free, so the caller must prefer a mapping that has it now.
 */
export async function listRenumbered(db: Db, stationNos: readonly string[]): Promise<RenumberedStation[]> {
  if (stationNos.length === 0) return [];
  const rows = await db.many(
    sql`SELECT ${renumbered.id.as('stationId')}, ${pick(renumbered, 'partnerOrgId', 'partnerStationNo')},
               ${pick(numberChange, 'formerNo')}
          FROM ${numberChange.by('idx_number_change_no')}
          STRAIGHT_JOIN ${renumbered.by('PRIMARY')} ON ${renumbered.id} = ${numberChange.stationMappingId}
         WHERE ${numberChange.formerNo} IN (${stationNos}) ORDER BY ${numberChange.id} DESC`,
  );
  const changesOf = await listNumberChanges(db, [...new Set(rows.map((row) => row.stationId))]);
  const stations = rows.map((row) => ({ ...row, changes: changesOf.get(row.stationId) ?? [] }));
  return [...Map.groupBy(stations, (one) => `${one.partnerOrgId}:${one.formerNo}`).values()].map(
    (same) => same.find((one) => wasNumberOf(one, one.formerNo)) ?? same[0]!,
  );
}

/** `listRenumbered` for one partner, by former number. */
export async function findRenumbered(
  db: Db,
  partnerOrgId: string,
  stationNos: readonly string[],
): Promise<Map<string, RenumberedStation>> {
  const stations = (await listRenumbered(db, stationNos)).filter((one) => one.partnerOrgId === partnerOrgId);
  return new Map(stations.map((one) => [one.formerNo, one]));
}

export interface NumberWrite {
  readonly stationId: string;
  readonly formerNo: string;
  readonly newStationNo: string;
  readonly fromMonth: string | null;
  readonly removedIds: readonly string[];
  /** Null until the partner has sent a bill. */
  readonly accountId: string | null;
}

/** Mapping and account are joined by the number, so they change together. The caller holds the guards of both numbers. */
export async function writeNumber(db: Db, write: NumberWrite): Promise<void> {
  const { stationId, formerNo, newStationNo, fromMonth, removedIds, accountId } = write;
  await db.changeExactly(
    1,
    'changing the number of a mapping',
    sql`UPDATE ${mappings} SET ${mappings.partnerStationNo} = ${newStationNo}, ${mappings.updateTime} = NOW(3),
               ${mappings.stateVersion} = ${mappings.stateVersion} + 1
         WHERE ${mappings.id} = ${stationId} AND ${mappings.partnerStationNo} = ${formerNo}`,
  );
  if (accountId !== null)
    await db.changeExactly(
      1,
      'changing the number of an account',
      sql`UPDATE ${accounts} SET ${accounts.partnerStationNo} = ${newStationNo}, ${accounts.updateTime} = NOW(3)
           WHERE ${accounts.id} = ${accountId} AND ${accounts.partnerStationNo} = ${formerNo}`,
    );
  if (removedIds.length > 0)
    await db.changeExactly(
      removedIds.length,
      'removing former numbers',
      sql`DELETE FROM ${tableName(NumberChangeTable)} WHERE ${changes.id} IN (${removedIds})`,
    );
  await db.changeExactly(
    1,
    'keeping a former number',
    insertInto(NumberChangeTable, { stationMappingId: stationId, formerNo, fromMonth }),
  );
}
