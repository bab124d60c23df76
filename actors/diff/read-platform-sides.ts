/**
 * Reads the partner's bills and our own (the two sides) for a comparison task that a change of our own bills has caused
 * (DIF-4, DIF-5). The task's request names only stations and months. The bills are read as they are now, under the
 * guards of their stations, so an old request never restores an old state.
 */
import type { PlatformRequestedStation } from '../../src/domain/ledger/difference-request.ts';
import { earlierMonth } from '../../src/domain/month.ts';
import {
  listPartnerAccountIds,
  listPartnerBillSidesOfMonths,
  listPlatformAccounts,
  listPlatformBillSides,
} from '../../src/store/ledger/difference-inputs.ts';
import { listStationsMappedTo, unmappedStation } from '../../src/store/pushes/station-units.ts';
import { guardFromMonth, lockGuards, NO_MONTH } from '../../src/store/tasks/guards.ts';
import type { Transaction } from '../../src/store/transaction.ts';
import {
  groupPlatformSides,
  requirePartnerAccount,
  type StationSides,
  type StationWithMapping,
} from './read-sides.ts';

/**
 * The request names the platform stations itself. So their guards are locked first, and the mapping is read only once.
 */
export async function lockPlatformStations(
  tx: Transaction,
  partnerOrgId: string,
  entries: readonly PlatformRequestedStation[],
): Promise<StationWithMapping<PlatformRequestedStation>[]> {
  const ids = entries.map((station) => station.platformStationId);
  await lockGuards(
    tx,
    entries.map(({ platformStationId, bills }) =>
      guardFromMonth(
        platformStationId,
        bills.map((bill) => bill.billYearMonth).reduce(earlierMonth, NO_MONTH),
      ),
    ),
  );
  const mappings = await listStationsMappedTo(tx, partnerOrgId, ids);
  return entries.map((entry) => ({ entry, mapping: mappings.get(entry.platformStationId) ?? UNMAPPED }));
}

/** Without a mapping, the partner's number of the station is not known. */
const UNMAPPED = unmappedStation('');

/**
 * If the partner has no bill, its side is empty. `rowNo`, `superseded` and `batchDeduction` describe a push, so they
 * are empty here.
 */
export async function readPlatformSides(
  tx: Transaction,
  partnerOrgId: string,
  stations: readonly StationWithMapping<PlatformRequestedStation>[],
): Promise<StationSides<PlatformRequestedStation>[]> {
  const stationNos = stations.map(({ mapping }) => mapping.partnerStationNo);
  const months = [...new Set(stations.flatMap(({ entry }) => entry.bills.map((bill) => bill.billYearMonth)))];
  const partnerAccounts = await listPartnerAccountIds(tx, partnerOrgId, stationNos);
  const partnerBills = await listPartnerBillSidesOfMonths(tx, partnerOrgId, stationNos, months);
  const platformIds = stations.map(({ entry }) => entry.platformStationId);
  const accounts = await listPlatformAccounts(tx, partnerOrgId, platformIds);
  const platformBills = await listPlatformBillSides(
    tx,
    accounts.map((account) => account.accountId),
    months,
  );
  const billOf = new Map(
    partnerBills.map((bill) => [`${bill.partnerStationNo}/${bill.billYearMonth}`, bill]),
  );
  const platformSideOf = groupPlatformSides(accounts, platformBills);
  return stations.map((station) => {
    const { partnerStationNo } = station.mapping;
    return {
      station,
      platformStationId: station.entry.platformStationId,
      months: station.entry.bills.map(({ billYearMonth }) => {
        const bill = billOf.get(`${partnerStationNo}/${billYearMonth}`) ?? null;
        if (bill !== null) requirePartnerAccount(bill, bill.billId, partnerStationNo);
        return { billYearMonth, bill, rowNo: null };
      }),
      superseded: [],
      batchDeduction: null,
      partnerAccountId: partnerAccounts.get(partnerStationNo) ?? null,
      ...platformSideOf(station.entry.platformStationId),
    };
  });
}
