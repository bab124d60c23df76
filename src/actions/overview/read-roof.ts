/** Reads one of our stations across its partners and owners. It reads only this station's rows (ROF-1 to ROF-3). */

import { type Owner, periodsOf } from '../../domain/overview/roof-periods.ts';
import { joinMonths, totalsByYear, yearOf } from '../../domain/overview/transfers.ts';
import { presentOwnerOf } from '../../domain/owed/recipient.ts';
import { renumberingsOf } from '../../domain/stations/station-numbers.ts';
import type { Db } from '../../store/db.ts';
import { countOpenResults, listFailuresWithoutEntry } from '../../store/overview/transfers.ts';
import type { NamedMapping } from '../../store/stations/named.ts';
import { listNumberChanges } from '../../store/stations/number-changes.ts';
import { listCompanyChanges } from '../../store/stations/periods.ts';
import { listCompanyNames } from '../../store/stations/station-lists.ts';
import { readStationsWithMoney } from './read-transfers.ts';

/** @returns null if there is no such station */
export async function readRoof(db: Db, platformStationId: string) {
  const [station] = await readStationsWithMoney(db, [platformStationId]);
  if (station === undefined) return null;
  const { mappings, owners, offsets } = station;
  const transfers = station.transfers.map(({ recipient: _recipient, ...transfer }) => transfer);
  const periods = [];
  for (const mapping of mappings)
    periods.push(...(await readPeriods(db, platformStationId, mapping, owners)));
  return {
    platformStationId,
    platformStationNo: station.stationNo,
    platformStationName: station.name,
    owners,
    periods: periods.sort((one, other) => one.fromMonth.localeCompare(other.fromMonth)),
    transfers,
    failedTransfers: await readFailedTransfers(db, platformStationId, owners),
    offsets,
    years: totalsByYear(transfers),
    openResults: await countOpenResults(db, platformStationId),
  };
}

async function readFailedTransfers(db: Db, platformStationId: string, owners: readonly Owner[]) {
  const ofMonths = (await listFailuresWithoutEntry(db, platformStationId)).map((one) => ({
    ...one,
    kind: 'FAILED',
    coveredMonths: [],
    ownerId: presentOwnerOf(owners, { ...one, month: one.billYearMonth }),
  }));
  return joinMonths(ofMonths).map(({ kind, coveredMonths, householdName, billYearMonth, ...one }) => ({
    ...one,
    year: yearOf(one.time, billYearMonth),
  }));
}

async function readPeriods(
  db: Db,
  platformStationId: string,
  mapping: NamedMapping,
  owners: readonly Owner[],
) {
  const { stationId, partnerOrgId, partnerName, partnerStationNo } = mapping;
  const companyChanges =
    (await listCompanyChanges(db, partnerOrgId, [platformStationId])).get(platformStationId) ?? [];
  const changes = (await listNumberChanges(db, [stationId])).get(stationId) ?? [];
  const renumberings = renumberingsOf({ partnerStationNo, changes });
  const names = await listCompanyNames(
    db,
    companyChanges.map(({ formerCompanyId }) => formerCompanyId),
  );
  names.set(mapping.projectCompanyId, mapping.projectCompanyName);
  return periodsOf({ ...mapping, companyChanges, renumberings }, owners).map((period) => ({
    ...period,
    projectCompanyName: names.get(period.projectCompanyId) ?? null,
    stationId,
    partnerOrgId,
    partnerName,
  }));
}
