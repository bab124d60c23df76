/** Reads both sides for the message of a push, as they are now, under the guards of its stations (DIF-5). */
import type {
  DifferenceMessage,
  MessageStation,
  PlatformMessageStation,
} from '../../src/domain/difference-message.ts';
import { Failure } from '../../src/errors.ts';
import {
  listPartnerBillSides,
  listPlatformAccounts,
  listPlatformBillSides,
  type PartnerBillSide,
  type PlatformAccountId,
  type PlatformBillSide,
} from '../../src/store/bills/difference-inputs.ts';
import { listMappedStations, type MappedStation } from '../../src/store/pushes/station-units.ts';
import { lockGuards, platformStationGuard } from '../../src/store/tasks/guards.ts';
import type { Transaction } from '../../src/store/transaction.ts';

/** How often the mapping may change while its guards are being locked, before the message fails and is retried. */
const MAPPING_READS_MAX = 3;

export type AnyStation = MessageStation | PlatformMessageStation;

/** A station's entry in a message, together with its present mapping. */
export interface StationWithMapping<Station = AnyStation> {
  readonly message: Station;
  readonly station: MappedStation;
}

/**
 * The mapping says which guards to lock. Once they are locked, it is read again. If it has changed, this is repeated
 * (DIF-5).
 */
export async function lockStations(
  tx: Transaction,
  partnerOrgId: string,
  message: DifferenceMessage,
): Promise<StationWithMapping<MessageStation>[]> {
  const numbers = message.requestparams.stations.map((station) => station.partnerStationNo);
  let known = await listMappedStations(tx, partnerOrgId, numbers);
  for (let reads = 0; reads < MAPPING_READS_MAX; reads++) {
    await lockGuards(tx, guardsOf(known));
    const again = await listMappedStations(tx, partnerOrgId, numbers);
    const changed = numbers.some((number) => platformOf(again, number) !== platformOf(known, number));
    if (!changed)
      return message.requestparams.stations.map((station) => ({
        message: station,
        station: mapped(again, station),
      }));
    known = again;
  }
  throw new Failure('MAPPING_CHANGES', 'The station mapping keeps changing; it is tried again');
}

function guardsOf(known: ReadonlyMap<string, MappedStation>) {
  return [...known.values()].flatMap(({ platformStationId }) =>
    platformStationId === null ? [] : [{ key: platformStationGuard(platformStationId) }],
  );
}

function platformOf(known: ReadonlyMap<string, MappedStation>, number: string): string | null {
  return known.get(number)?.platformStationId ?? null;
}

function mapped(
  known: ReadonlyMap<string, MappedStation>,
  { partnerStationNo }: MessageStation,
): MappedStation {
  const unmapped = { partnerStationNo, partnerStationId: '', platformStationId: null, projectCompanyId: '0' };
  return known.get(partnerStationNo) ?? unmapped;
}

/** One month of a station: the partner's present bill, and the pushed row that it came with. */
export interface ComparedMonth {
  readonly billYearMonth: string;
  /** Null if the partner has no bill for the month. */
  readonly bill: PartnerBillSide | null;
  /** Null if the message does not come from a push. */
  readonly rowNo: number | null;
}

/** A station with both sides of the months to compare, and with our accounts. */
export interface StationSides<Station = AnyStation> {
  readonly placed: StationWithMapping<Station>;
  readonly platformStationId: string;
  readonly months: readonly ComparedMonth[];
  readonly superseded: readonly { readonly rowNo: number; readonly byPushId: string }[];
  readonly batchDeduction: string | null;
  readonly partnerAccountId: string | null;
  /** Empty if we have no account; our side is then empty. More than one is an error (DIF-11). */
  readonly platformAccountIds: readonly string[];
  readonly platformBills: ReadonlyMap<string, PlatformBillSide>;
}

/** @throws Failure `PARTNER_ACCOUNT_MISSING`. If our own account is missing, our side is empty (DIF-5). */
export async function readSides(
  tx: Transaction,
  partnerOrgId: string,
  acceptNo: string,
  stations: readonly StationWithMapping<MessageStation>[],
): Promise<StationSides<MessageStation>[]> {
  const bills = await listPartnerBillSides(
    tx,
    stations.flatMap(({ message }) => message.bills.map((bill) => bill.billId)),
  );
  const billById = new Map(bills.map((bill) => [bill.billId, bill]));
  const platformIds = stations.map(({ station }) => station.platformStationId!);
  const accounts = await listPlatformAccounts(tx, partnerOrgId, platformIds);
  const months = [...new Set(bills.map((bill) => bill.billYearMonth))];
  const platformBills = await listPlatformBillSides(
    tx,
    accounts.map((account) => account.accountId),
    months,
  );
  const platformSideOf = groupPlatformSides(accounts, platformBills);
  return stations.map((placed) => {
    const platformStationId = placed.station.platformStationId!;
    const split = splitByOrder(placed.message, acceptNo, billById);
    return {
      placed,
      platformStationId,
      ...split,
      batchDeduction: placed.message.batchDeduction,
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

/** A bill that another push has written by now leaves this message. The other push has its own message (DIF-5). */
function splitByOrder(
  message: MessageStation,
  acceptNo: string,
  billById: ReadonlyMap<string, PartnerBillSide>,
) {
  const months: (ComparedMonth & { readonly bill: PartnerBillSide })[] = [];
  const superseded: { rowNo: number; byPushId: string }[] = [];
  for (const row of message.bills) {
    const bill = billById.get(row.billId);
    requirePartnerAccount(bill, row.billId, message.partnerStationNo);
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
  throw new Failure(
    'PARTNER_ACCOUNT_MISSING',
    `The partner account of bill ${billId} (station ${partnerStationNo}) is missing`,
  );
}
