/**
 * Reads a village's payment list, some roofs at a time (RPT-7 to RPT-9). The unpaid rent is calculated from the books, not
 * from the stored open items. Those can lag behind a payment, and a printed list would then show a month twice.
 */
import { compareIds } from '../../domain/ids.ts';
import { amount } from '../../domain/money.ts';
import { addMonths, shanghaiMonth } from '../../domain/month.ts';
import { calculateAccounts } from '../../domain/owed/accounts.ts';
import { isByRent, type RoofBooks } from '../../domain/owed/roof-books.ts';
import { paidMonthsOf } from '../../domain/reports/transfer-trail/paid-months.ts';
import {
  listVillageLines,
  type VillageLine,
  type VillagePeriod,
} from '../../domain/reports/village-lines.ts';
import { chooseVillage, type Place } from '../../domain/reports/village-places.ts';
import { overlapOf } from '../../domain/stations/mapping-period.ts';
import { RefusedError } from '../../errors/errors.ts';
import { recordOperation } from '../../store/audit/operation-audit.ts';
import { readMonthTimeMs } from '../../store/clock.ts';
import type { Db } from '../../store/db.ts';
import { readRoofs } from '../../store/owed/roofs.ts';
import { readPurposes } from '../../store/reports/transfer-purposes.ts';
import { listStationsOfVillages } from '../../store/reports/village-stations.ts';
import { readStationsWithMoney } from '../overview/read-transfers.ts';

/** Each roof's whole history is read. */
const ROOFS_AT_ONCE = 100;

type Station = Awaited<ReturnType<typeof readStationsWithMoney>>[number];

export interface VillageScope extends Place, VillagePeriod {
  readonly village: string;
}

/** @param afterId the `nextCursor` of the previous page */
export async function readVillagePage(db: Db, scope: VillageScope, afterId: string | null) {
  const nowMs = await readMonthTimeMs(db);
  const { stations, choices, leftOut } = chooseVillage(
    await listStationsOfVillages(db, scope.village),
    scope,
  );
  const remaining = stations
    .map(({ platformStationId }) => platformStationId)
    .filter((id) => afterId === null || compareIds(id, afterId) > 0);
  const ids = remaining.slice(0, ROOFS_AT_ONCE);
  return {
    madeTime: new Date(nowMs).toISOString(),
    choices,
    roofs: stations.length,
    roofsLeftOut: leftOut,
    items: await readLines(db, ids, scope, shanghaiMonth(nowMs)),
    nextCursor: remaining.length > ids.length ? ids.at(-1)! : null,
  };
}

async function readLines(
  db: Db,
  stationIds: readonly string[],
  period: VillagePeriod,
  currentMonth: string,
): Promise<VillageLine[]> {
  if (stationIds.length === 0) return [];
  const stations = await readStationsWithMoney(db, stationIds);
  const roofs = await readRoofs(db, stationIds, { openMonths: true });
  const purposes = await readPurposes(
    db,
    stations.flatMap((station) => listReallocated(station, roofs.get(station.id))),
  );
  const months = { activeFromMonth: period.monthFrom, activeToMonth: period.monthTo };
  return stations.flatMap((station) => {
    const books = roofs.get(station.id);
    const accounts = books === undefined ? [] : calculateAccounts(books).accounts;
    const isPaidByPartner =
      books?.mappings.some((one) => one.paysItself && overlapOf(one, months) !== null) ?? false;
    const first = books?.mappings[0];
    const openingMonth =
      first && amount(first.opening).greaterThan(0) ? addMonths(first.activeFromMonth, -1) : null;
    const transfers = station.transfers.map((one) => withSentMonths(one, purposes));
    return listVillageLines(
      { ...station, transfers, accounts, openingMonth, isPaidByPartner },
      period,
      currentMonth,
    );
  });
}

/** @returns the references of the transfers that may be allocated to fewer months than they were sent for */
function listReallocated({ transfers }: Station, books: RoofBooks | undefined): string[] {
  if (books === undefined || !transfers.some(({ kind }) => kind === 'RETURN' || kind === 'REFUND')) return [];
  return transfers.flatMap(({ reference, partnerOrgId, billYearMonth: month }) =>
    reference === null || isByRent(books, { partnerOrgId, month }) ? [] : reference,
  );
}

function withSentMonths(transfer: Station['transfers'][number], purposes: ReadonlyMap<string, string>) {
  const { reference, months: billMonths, coveredMonths: allocated } = transfer;
  const purpose = purposes.get(reference ?? '');
  if (reference === null || purpose === undefined) return transfer;
  return { ...transfer, coveredMonths: paidMonthsOf({ reference, purpose, billMonths, allocated }).months };
}

/** A list that leaves the company must cover exactly one village. */
export async function requireOneVillage(db: Db, scope: VillageScope): Promise<void> {
  const { stations, choices } = chooseVillage(await listStationsOfVillages(db, scope.village), scope);
  if (choices.length > 0)
    throw new RefusedError(
      'invalid',
      'VILLAGE_AMBIGUOUS',
      {
        en: 'Several villages have this name. Choose the township or county too.',
        zh: '有多个同名的村，请同时选择乡镇或区县。',
      },
      { choices },
    );
  if (stations.length === 0)
    throw new RefusedError('not-found', 'VILLAGE_NOT_FOUND', {
      en: 'The household register has no roof in this village.',
      zh: '农户档案中没有这个村的电站。',
    });
}

export function auditStateOf({ by, ...scope }: VillageScope): object {
  return { ...scope, periodBasis: by };
}

/** The console calls this before it prints the list. */
export async function recordVillagePrint(db: Db, scope: VillageScope, actor: string): Promise<void> {
  await requireOneVillage(db, scope);
  const entry = { target: scope.village, before: null, after: auditStateOf(scope), reason: null };
  await recordOperation(db, { ...entry, actor, action: 'VILLAGE_LIST_PRINT' });
}
