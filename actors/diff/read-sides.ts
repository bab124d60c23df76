/**
 * Reads the partner's bills and our own (the two sides) for a comparison task that a push has caused (DIF-5). The
 * task's request names only the bills. They are read as they are now: first `lockStations`, then `readSides`.
 */
import type {
  DifferenceRequest,
  PlatformRequestedStation,
  RequestedStation,
} from '../../src/domain/ledger/difference-request.ts';
import { TaskFailure } from '../../src/errors/errors.ts';
import {
  listPartnerBillSides,
  listPlatformAccounts,
  listPlatformBillSides,
  type PartnerBillSide,
  type PlatformAccountId,
  type PlatformBillSide,
} from '../../src/store/ledger/difference-inputs.ts';
import {
  listMappedStations,
  type MappedStation,
  unmappedStation,
} from '../../src/store/pushes/station-units.ts';
import { guardFromMonth, holdsGuards, lockGuards, NO_MONTH } from '../../src/store/tasks/guards.ts';
import type { Transaction } from '../../src/store/transaction.ts';

/** How often the mapping may change while its guards are being locked, before the request fails and is retried. */
const MAPPING_READS_MAX = 3;

export type AnyStation = RequestedStation | PlatformRequestedStation;

/** A station's entry in a request, together with its present mapping. */
export interface StationWithMapping<Station = AnyStation> {
  readonly entry: Station;
  readonly mapping: MappedStation;
}

/**
 * The mapping says which guards to lock. Once they are locked, it is read again. If it has changed, this is repeated
 * (DIF-5). After the station stage of the same transaction, they are locked already.
 */
export async function lockStations(
  tx: Transaction,
  partnerOrgId: string,
  request: DifferenceRequest,
): Promise<StationWithMapping<RequestedStation>[]> {
  const stationNos = request.requestparams.stations.map((station) => station.partnerStationNo);
  let mappings = await listMappedStations(tx, partnerOrgId, stationNos);
  for (let reads = 0; reads < MAPPING_READS_MAX; reads++) {
    const wasReadUnderGuards = holdsGuards(tx, guardsOf(mappings));
    await lockGuards(tx, guardsOf(mappings));
    const afterLock = wasReadUnderGuards ? mappings : await listMappedStations(tx, partnerOrgId, stationNos);
    const changed = stationNos.some(
      (number) => platformStationOf(afterLock, number) !== platformStationOf(mappings, number),
    );
    if (!changed)
      return request.requestparams.stations.map((entry) => ({
        entry,
        mapping: afterLock.get(entry.partnerStationNo) ?? unmappedStation(entry.partnerStationNo),
      }));
    mappings = afterLock;
  }
  throw new TaskFailure('MAPPING_CHANGES', {});
}

function guardsOf(mappings: ReadonlyMap<string, MappedStation>) {
  return [...mappings.values()].flatMap(({ platformStationId }) =>
    platformStationId === null ? [] : [guardFromMonth(platformStationId, NO_MONTH)],
  );
}

function platformStationOf(mappings: ReadonlyMap<string, MappedStation>, number: string): string | null {
  return mappings.get(number)?.platformStationId ?? null;
}

/** One month of a station: the partner's present bill, and the pushed row that it came with. */
export interface ComparedMonth {
  readonly billYearMonth: string;
  /** Null if the partner has no bill for the month. */
  readonly bill: PartnerBillSide | null;
  /** Null if the request does not come from a push. */
  readonly rowNo: number | null;
  /** MATCHES: the rents differ only by the rounding of a period. ENDED: they did so until now (DIF-18). */
  readonly rounding?: 'MATCHES' | 'ENDED';
}

/** A station with both sides of the months to compare, and with our accounts. */
export interface StationSides<Station = AnyStation> {
  readonly station: StationWithMapping<Station>;
  readonly platformStationId: string;
  readonly months: readonly ComparedMonth[];
  /** Pushed rows that are not compared, because a later push has replaced their bills. */
  readonly superseded: readonly { readonly rowNo: number; readonly byPushId: string }[];
  /** The station's total deduction when the push was written; null if none was recorded. */
  readonly batchDeduction: string | null;
  readonly partnerAccountId: string | null;
  /** Empty if we have no account; our side is then empty. More than one is an error (DIF-11). */
  readonly platformAccountIds: readonly string[];
  /** Our own bills, by month. */
  readonly platformBills: ReadonlyMap<string, PlatformBillSide>;
}

/**
 * If our own account is missing, our side is empty (DIF-5).
 * @param acceptNo the order number of the request's push
 * @param stations each must have a platform station
 * @throws Failure `PARTNER_ACCOUNT_MISSING`
 */
export async function readSides(
  tx: Transaction,
  partnerOrgId: string,
  acceptNo: string,
  stations: readonly StationWithMapping<RequestedStation>[],
): Promise<StationSides<RequestedStation>[]> {
  const bills = await listPartnerBillSides(
    tx,
    stations.flatMap(({ entry }) => entry.bills.map((bill) => bill.billId)),
  );
  const billById = new Map(bills.map((bill) => [bill.billId, bill]));
  const platformIds = stations.map(({ mapping }) => mapping.platformStationId!);
  const accounts = await listPlatformAccounts(tx, partnerOrgId, platformIds);
  const months = [...new Set(bills.map((bill) => bill.billYearMonth))];
  const platformBills = await listPlatformBillSides(
    tx,
    accounts.map((account) => account.accountId),
    months,
  );
  const platformSideOf = groupPlatformSides(accounts, platformBills);
  return stations.map((station) => {
    const platformStationId = station.mapping.platformStationId!;
    const split = separateSuperseded(station.entry, acceptNo, billById);
    return {
      station,
      platformStationId,
      ...split,
      batchDeduction: station.entry.batchDeduction,
      partnerAccountId: split.months[0]?.bill.accountId ?? null,
      ...platformSideOf(platformStationId),
    };
  });
}

/** @returns a function that picks our accounts and bills of one station from those of all stations */
export function groupPlatformSides(
  accounts: readonly PlatformAccountId[],
  bills: readonly PlatformBillSide[],
): (platformStationId: string) => Pick<StationSides, 'platformAccountIds' | 'platformBills'> {
  const accountsOf = Map.groupBy(accounts, (account) => account.platformStationId);
  const billsOf = Map.groupBy(bills, (bill) => bill.platformStationId);
  return (station) => ({
    platformAccountIds: (accountsOf.get(station) ?? []).map((account) => account.accountId),
    platformBills: new Map(billsOf.get(station)?.map((bill) => [bill.billYearMonth, bill])),
  });
}

/** A bill that another push has written by now leaves this request. The other push has its own request (DIF-5). */
function separateSuperseded(
  entry: RequestedStation,
  acceptNo: string,
  billById: ReadonlyMap<string, PartnerBillSide>,
) {
  const months: (ComparedMonth & { readonly bill: PartnerBillSide })[] = [];
  const superseded: { rowNo: number; byPushId: string }[] = [];
  for (const row of entry.bills) {
    const bill = billById.get(row.billId);
    requirePartnerAccount(bill, row.billId, entry.partnerStationNo);
    if (bill.acceptNo === acceptNo && bill.dataVersion === row.dataVersion)
      months.push({ billYearMonth: bill.billYearMonth, bill, rowNo: row.rowNo });
    else superseded.push({ rowNo: row.rowNo, byPushId: bill.pushId });
  }
  return { months, superseded };
}

/** @throws Failure `PARTNER_ACCOUNT_MISSING` */
export function requirePartnerAccount(
  bill: PartnerBillSide | undefined,
  billId: string,
  partnerStationNo: string,
): asserts bill is PartnerBillSide {
  if (bill !== undefined && bill.accountId !== null) return;
  throw new TaskFailure('PARTNER_ACCOUNT_MISSING', { billId, partnerStationNo });
}
