/**
 * Reads both sides for a message about our own bills, under the guards of its stations (DIF-4, DIF-5). The bills are
 * read as they are now, so an old message never restores an old state.
 */
import type { PlatformMessageStation } from '../../src/domain/difference-message.ts';
import {
  listPartnerAccountIds,
  listPartnerBillSidesOfMonths,
  listPlatformAccounts,
  listPlatformBillSides,
} from '../../src/store/bills/difference-inputs.ts';
import { listStationsMappedTo } from '../../src/store/pushes/station-units.ts';
import { lockGuards, platformStationGuard } from '../../src/store/tasks/guards.ts';
import type { Transaction } from '../../src/store/transaction.ts';
import {
  groupPlatformSides,
  requirePartnerAccount,
  type StationSides,
  type StationWithMapping,
} from './read-sides.ts';

/**
 * The message names the platform stations itself. So their guards are locked first, and the mapping is read only once.
 */
export async function lockPlatformStations(
  tx: Transaction,
  partnerOrgId: string,
  stations: readonly PlatformMessageStation[],
): Promise<StationWithMapping<PlatformMessageStation>[]> {
  const ids = stations.map((station) => station.platformStationId);
  await lockGuards(
    tx,
    ids.map((id) => ({ key: platformStationGuard(id) })),
  );
  const mapped = await listStationsMappedTo(tx, partnerOrgId, ids);
  return stations.map((message) => ({ message, station: mapped.get(message.platformStationId) ?? UNMAPPED }));
}

const UNMAPPED = {
  partnerStationNo: '',
  partnerStationId: '',
  platformStationId: null,
  projectCompanyId: '0',
};

/** If the partner has no bill, its side is empty. No bill is superseded, because the message has no order number. */
export async function readPlatformSides(
  tx: Transaction,
  partnerOrgId: string,
  placed: readonly StationWithMapping<PlatformMessageStation>[],
): Promise<StationSides<PlatformMessageStation>[]> {
  const stationNos = placed.map(({ station }) => station.partnerStationNo);
  const months = [
    ...new Set(placed.flatMap(({ message }) => message.bills.map((bill) => bill.billYearMonth))),
  ];
  const partnerAccounts = await listPartnerAccountIds(tx, partnerOrgId, stationNos);
  const partnerBills = await listPartnerBillSidesOfMonths(tx, partnerOrgId, stationNos, months);
  const platformIds = placed.map(({ message }) => message.platformStationId);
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
  return placed.map((one) => {
    const { partnerStationNo } = one.station;
    return {
      placed: one,
      platformStationId: one.message.platformStationId,
      months: one.message.bills.map(({ billYearMonth }) => {
        const bill = billOf.get(`${partnerStationNo}/${billYearMonth}`) ?? null;
        if (bill !== null) requirePartnerAccount(bill, bill.billId, partnerStationNo);
        return { billYearMonth, bill, rowNo: null };
      }),
      superseded: [],
      batchDeduction: null,
      partnerAccountId: partnerAccounts.get(partnerStationNo) ?? null,
      ...platformSideOf(one.message.platformStationId),
    };
  });
}
