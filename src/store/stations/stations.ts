/** Statements that create and change our own stations. */
import { STATION_FIELDS, type Station } from '../../domain/stations/station.ts';
import type { Db } from '../db.ts';
import { BankAccount } from '../entities/bank-account.ts';
import { PartnerAccount, PartnerBill, PlatformAccount, PlatformBill } from '../entities/income.ts';
import { PropStation, StationMappingTable } from '../entities/partner.ts';
import { CompanyChange } from '../entities/station-history.ts';
import { generateIds } from '../installation/generated-ids.ts';
import { alias, insertInto, is, joined, pick, sql, valueById } from '../statement.ts';
import type { Transaction } from '../transaction.ts';
import { hasChangedHands } from './periods.ts';

const station = alias(PropStation, 's');
const mapping = alias(StationMappingTable, 'm');
const account = alias(PlatformAccount, 'a');
const ownBill = alias(PlatformBill, 'b');
const partnerAccount = alias(PartnerAccount, 'pa');
const partnerBill = alias(PartnerBill, 'pb');
const card = alias(BankAccount, 'card');
const move = alias(CompanyChange, 'c');

export function generateStationIds(tx: Transaction, count: number, given: readonly string[]) {
  return generateIds(tx, { table: station, id: station.id }, count, given);
}

/** @throws the database's error if another transaction has just taken a number or an id */
export async function insertStations(db: Db, stations: readonly Station[]): Promise<void> {
  if (stations.length === 0) return;
  const rows = stations.map(({ id, stationNo, name, householdName, projectCompanyId }) => ({
    id,
    stationNo,
    name,
    householdName,
    projectCompanyId,
    uniqueMark: 1,
  }));
  await db.changeExactly(stations.length, 'creating stations', insertInto(PropStation, rows));
}

/** Changes everything but the numbers. The caller holds the stations' guards. */
export async function updateStations(db: Db, stations: readonly Station[]): Promise<void> {
  if (stations.length === 0) return;
  const assignments = STATION_FIELDS.filter((field) => field !== 'stationNo').map(
    (field) => sql`${station[field]} = ${valueById(station.id, stations, (one) => one[field])}`,
  );
  await db.changeExactly(
    stations.length,
    'changing stations',
    sql`UPDATE ${station.by('PRIMARY')} SET ${joined(assignments, ', ')}
    WHERE ${station.id} IN (${stations.map(({ id }) => id)})`,
  );
}

/**
 * Changes the numbers, also their copies in our accounts. The caller holds the stations' guards.
 * @throws the database's error if another transaction has just taken a number
 */
export async function renumberStations(db: Db, stations: readonly Station[]): Promise<void> {
  if (stations.length === 0) return;
  const ids = stations.map(({ id }) => id);
  await db.changeExactly(
    stations.length,
    'changing station numbers',
    sql`UPDATE ${station.by('PRIMARY')}
      SET ${station.stationNo} = ${valueById(station.id, stations, (one) => one.stationNo)}, ${station.uniqueMark} = 1
    WHERE ${station.id} IN (${ids})`,
  );
  // The index of the accounts begins with the partner, which the mappings supply.
  await db.change(sql`UPDATE ${mapping.by('idx_mapping_platform')}
    STRAIGHT_JOIN ${account.by('idx_platform_account')}
       ON ${account.partnerOrgId} = ${mapping.partnerOrgId} AND ${account.smallStationId} = ${mapping.platformStationId}
      SET ${account.smallStationNo} = ${valueById(account.smallStationId, stations, (one) => one.stationNo)}
    WHERE ${mapping.platformStationId} IN (${ids})`);
}

/** Those of the stations that have a bill of either side, even a deleted one, a payee, or a recorded sale or move (STN-8). */
export async function listStationsWithPast(db: Db, ids: readonly string[]): Promise<string[]> {
  if (ids.length === 0) return [];
  const mappings = mapping.by('idx_mapping_platform');
  const firstOfStation = sql`WHERE ${mapping.platformStationId} = ${station.id} LIMIT 1`;
  const rows = await db.many(
    sql`SELECT ${pick(station, 'id')} FROM ${station.by('PRIMARY')} WHERE ${station.id} IN (${ids}) AND (
      ${hasChangedHands(sql`${station.id}`)} OR COALESCE(
        (SELECT 1 FROM ${mappings} STRAIGHT_JOIN ${partnerAccount.by('uk_partner_account')}
            ON ${partnerAccount.partnerOrgId} = ${mapping.partnerOrgId}
           AND ${partnerAccount.partnerStationNo} = ${mapping.partnerStationNo}
          STRAIGHT_JOIN ${partnerBill.by('uk_partner_bill')} ON ${partnerBill.customerAccountId} = ${partnerAccount.id}
          ${firstOfStation}),
        (SELECT 1 FROM ${mappings} STRAIGHT_JOIN ${account.by('idx_platform_account')}
            ON ${account.partnerOrgId} = ${mapping.partnerOrgId} AND ${account.smallStationId} = ${mapping.platformStationId}
          STRAIGHT_JOIN ${ownBill.by('uk_platform_bill')} ON ${ownBill.customerAccountId} = ${account.id}
          ${firstOfStation}),
        (SELECT 1 FROM ${mappings} STRAIGHT_JOIN ${move.by('PRIMARY')}
            ON ${move.partnerOrgId} = ${mapping.partnerOrgId} AND ${move.platformStationId} = ${mapping.platformStationId}
          ${firstOfStation}),
        (SELECT 1 FROM ${card.by('idx_bank_account_subject')}
          WHERE ${is(card.kind, 'PAYEE')} AND ${card.subjectId} = ${station.id} LIMIT 1), 0))`,
  );
  return rows.map(({ id }) => id);
}
