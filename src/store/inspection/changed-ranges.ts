/**
 * Finds the changed stations and pushes (`changes.ts`) in one `ScanKey`: a table with the key by which the inspection
 * reads it in parts.
 */

import { NO_PUSH } from '../../domain/ids.ts';
import { inSteps } from '../../domain/in-steps.ts';
import { BillSnapshot, IncomeDifference, ProjectIncomeDifference } from '../entities/difference.ts';
import { PartnerAccount, PartnerBill, PlatformAccount, PlatformBill } from '../entities/income.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { BillLock } from '../entities/payment.ts';
import { UnmatchedResult } from '../entities/unmatched-result.ts';
import { AS, alias, type Column, joined, pick, type SqlValue, type Statement, sql } from '../statement.ts';
import { ALL_MONTHS, NO_MONTH } from '../tasks/guards.ts';
import type { PushSpan, Reader } from './found.ts';
import { KEYS_AT_ONCE, type KeyRange, type KeySpan, rangesOf, type ScanKey } from './key-ranges.ts';
import {
  BILL_LOCKS,
  DIFFERENCES,
  EARLIER_PAYMENTS_BY_STATION,
  ORDER_BILLS_BY_STATION,
  ORDER_VERSIONS,
  PAID_BILLS,
  PARTNER_ACCOUNTS,
  PARTNER_BILLS,
  PLACES,
  PLATFORM_ACCOUNTS,
  PLATFORM_BILLS,
  PROJECT_COMPANIES,
  PUSHED_ROWS,
  PUSHES_BY_ROWS,
  SETTLEMENT_ENTRIES_BY_STATION,
  SNAPSHOTS,
  STATION_MAPPINGS,
  TASKS_BY_PUSH,
  UNMATCHED_RESULTS,
} from './scan-keys.ts';

const partnerAccount = alias(PartnerAccount, 'a');
const ownAccount = alias(PlatformAccount, 'own_account');
const partnerBill = alias(PartnerBill, 'b');
const ownBill = alias(PlatformBill, 'own_bill');
const difference = alias(IncomeDifference, 'd');
const lock = alias(BillLock, 'l');
const mapping = alias(StationMappingTable, 'm');
const bankResult = alias(UnmatchedResult, 'u');
const summary = alias(ProjectIncomeDifference);
const snapshot = alias(BillSnapshot, 's');

// Order and indexes are forced. With the statistics of a young table, MySQL reads it whole for each group of stations.
const STATIONS = mapping.by('PRIMARY');
const JOIN_PARTNER_ACCOUNT = sql`STRAIGHT_JOIN ${partnerAccount.by('uk_partner_account')}
  ON ${partnerAccount.partnerOrgId} = ${mapping.partnerOrgId}
  AND ${partnerAccount.partnerStationNo} = ${mapping.partnerStationNo}`;
const JOIN_PLATFORM_ACCOUNT = sql`STRAIGHT_JOIN ${ownAccount.by('idx_platform_account')}
  ON ${ownAccount.partnerOrgId} = ${mapping.partnerOrgId}
 AND ${ownAccount.smallStationId} = ${mapping.platformStationId}`;

/** How the keys of a table are found from `mapping`. */
interface KeysOfStations {
  /** Selects the keys, or with `months` the stations or accounts that their rows belong to. */
  readonly select: Statement<{ keyValue: SqlValue }>;
  /**
   * Selects the keys of these owners. This is a second statement because in a join, MySQL would pass over all months of
   * each owner.
   */
  readonly months?: (owners: readonly SqlValue[], fromMonth: string) => Statement<{ keyValue: SqlValue }>;
}

const PARTNER_ACCOUNT_IDS = sql`SELECT ${partnerAccount.id.as('keyValue')} FROM ${STATIONS} ${JOIN_PARTNER_ACCOUNT}`;
const OWN_ACCOUNT_IDS = sql`SELECT ${ownAccount.id.as('keyValue')} FROM ${STATIONS} ${JOIN_PLATFORM_ACCOUNT}`;
const STATION_IDS = sql`SELECT ${mapping.platformStationId.as('keyValue')} FROM ${STATIONS}`;
const STATION_IDS_WITH_PARTNER = sql`SELECT ${mapping.partnerOrgId}, ${mapping.platformStationId.as('keyValue')}
  FROM ${STATIONS}`;

/** @param index begins with the `owner` columns, which `select` returns in this order, and the month */
function byMonth(
  select: KeysOfStations['select'],
  table: Statement & { readonly id: Column<string> },
  indexedTable: Statement,
  { owner, month }: { readonly owner: readonly Statement[]; readonly month: Statement },
): KeysOfStations {
  return {
    select,
    months: (owners, fromMonth) => sql`SELECT ${table.id} ${AS.text('keyValue')} FROM ${indexedTable}
      WHERE (${joined(owner, ', ')}) IN (${owners}) AND ${month} >= ${fromMonth}`,
  };
}

const PARTNER_BILL_IDS = byMonth(PARTNER_ACCOUNT_IDS, partnerBill, partnerBill.by('uk_partner_bill'), {
  owner: [partnerBill.customerAccountId],
  month: partnerBill.billYearMonth,
});

const KEYS_BY_STATION = new Map<ScanKey, KeysOfStations>([
  [STATION_MAPPINGS, { select: sql`SELECT ${mapping.id.as('keyValue')} FROM ${STATIONS}` }],
  [PARTNER_ACCOUNTS, { select: PARTNER_ACCOUNT_IDS }],
  [PARTNER_BILLS, PARTNER_BILL_IDS],
  [PAID_BILLS, PARTNER_BILL_IDS],
  [PLATFORM_ACCOUNTS, { select: OWN_ACCOUNT_IDS }],
  [
    PLATFORM_BILLS,
    byMonth(OWN_ACCOUNT_IDS, ownBill, ownBill.by('uk_platform_bill'), {
      owner: [ownBill.customerAccountId],
      month: ownBill.billYearMonth,
    }),
  ],
  [
    DIFFERENCES,
    byMonth(STATION_IDS_WITH_PARTNER, difference, difference.by('uk_income_difference'), {
      owner: [difference.partnerOrgId, difference.stationId],
      month: difference.shareMonth,
    }),
  ],
  [
    SNAPSHOTS,
    byMonth(STATION_IDS_WITH_PARTNER, snapshot, snapshot.by('uk_bill_snapshot'), {
      owner: [snapshot.partnerOrgId, snapshot.platformStationId],
      month: snapshot.billYearMonth,
    }),
  ],
  [
    BILL_LOCKS,
    byMonth(STATION_IDS, lock, lock.by('idx_bill_lock_station'), {
      owner: [lock.platformStationId],
      month: lock.billYearMonth,
    }),
  ],
  [
    UNMATCHED_RESULTS,
    byMonth(STATION_IDS, bankResult, bankResult.by('idx_unmatched_month'), {
      owner: [bankResult.platformStationId],
      month: bankResult.billYearMonth,
    }),
  ],
  [ORDER_BILLS_BY_STATION, { select: STATION_IDS }],
  [EARLIER_PAYMENTS_BY_STATION, { select: STATION_IDS }],
  [SETTLEMENT_ENTRIES_BY_STATION, { select: STATION_IDS }],
]);
const KEYED_BY_PUSH: readonly ScanKey[] = [PUSHED_ROWS, PLACES, PUSHES_BY_ROWS, TASKS_BY_PUSH];

function chunksOf<One>(all: readonly One[], size = KEYS_AT_ONCE): Generator<One[]> {
  return inSteps(all, size);
}

/** The ranges of this key that had findings, or may have changed. A key of a list can occur more than once. */
export async function* listChangedRanges(reader: Reader, key: ScanKey): AsyncGenerator<KeyRange> {
  const earlier = reader.earlierKeys?.[key.table.text] ?? [];
  if (KEYED_BY_PUSH.includes(key)) return yield* listRangesOfPushes(reader, key, earlier);
  for (const keys of chunksOf(earlier, key === PROJECT_COMPANIES ? 1 : KEYS_AT_ONCE)) yield { keys };
  if (key === ORDER_VERSIONS) for (const keys of chunksOf(reader.changes!.versionIds)) yield { keys };
  else if (key === PROJECT_COMPANIES) yield* listRangesOfCompanies(reader);
  else yield* listRangesOfStations(reader, key);
  if (key === UNMATCHED_RESULTS)
    for (const keys of chunksOf(await listBankResultsWithoutStation(reader))) yield { keys };
}

async function* listRangesOfStations(reader: Reader, key: ScanKey): AsyncGenerator<KeyRange> {
  const { stationIds, stationIdsOfLocks, fromMonths, fromMonthsOfLocks } = reader.changes!;
  const [ids, monthOf] =
    key === BILL_LOCKS ? [stationIdsOfLocks, fromMonthsOfLocks] : [stationIds, fromMonths];
  const { select, months } = KEYS_BY_STATION.get(key)!;
  const groups = Map.groupBy(ids, (id) => monthOf?.get(id) ?? ALL_MONTHS);
  // Oldest first, because a key with findings is inspected only once.
  for (const fromMonth of [...groups.keys()].sort())
    for (const some of chunksOf(groups.get(fromMonth)!)) {
      const selected = await reader.many(sql`${select} WHERE ${mapping.id} IN (${some})`);
      const owners = selected.filter(({ keyValue }) => keyValue !== null);
      if (owners.length === 0) continue;
      const rows =
        months === undefined ? owners : await reader.many(months(owners.map(Object.values), fromMonth));
      const all = [...new Set(rows.map(({ keyValue }) => keyValue))];
      for (const keys of chunksOf(all, key === PAID_BILLS ? KEYS_AT_ONCE : key.step))
        yield { keys, fromMonth };
    }
}

async function* listRangesOfPushes(
  reader: Reader,
  key: ScanKey,
  earlier: readonly string[],
): AsyncGenerator<KeyRange> {
  const { pushes } = reader.changes!;
  // Tasks that belong to no push are many. With a single key, the statement goes straight to their status.
  if (key === TASKS_BY_PUSH) yield { keys: [NO_PUSH] };
  const others = earlier
    .filter((id) => id !== NO_PUSH)
    .map(BigInt)
    .filter((id) => !pushes.some(({ from, to }) => from <= id && id <= to));
  for (const span of [...pushes, ...others.map((id) => ({ from: id, to: id }))])
    yield* rangesOf(reader, key, keysOfPushes(key, span));
}

/** A summary adds up many stations, so all companies are inspected from the oldest changed month on. */
async function* listRangesOfCompanies(reader: Reader): AsyncGenerator<KeyRange> {
  const { fromMonth } = reader.changes!;
  if (fromMonth === NO_MONTH) return;
  const companies = await reader.many(
    sql`SELECT ${pick(summary, 'projectCompanyId')} FROM ${summary} WHERE ${summary.shareMonth} >= ${fromMonth}
         UNION
        SELECT ${mapping.projectCompanyId} FROM ${mapping}`,
  );
  for (const { projectCompanyId } of companies) yield { keys: [projectCompanyId], fromMonth };
}

/** No guard shows a change of such a bank result. */
async function listBankResultsWithoutStation(reader: Reader): Promise<string[]> {
  const rows = await reader.many(
    sql`SELECT ${pick(bankResult, 'id')} FROM ${bankResult.by('idx_unmatched_month')}
         WHERE ${bankResult.platformStationId} IS NULL`,
  );
  return rows.map(({ id }) => id);
}

/** The highest value of an INT UNSIGNED column. */
const ROW_NO_MAX = 4_294_967_295;

/** All keys of these pushes. A key is a push id, or a push id and a row number. */
function keysOfPushes({ columns }: ScanKey, { from, to }: PushSpan): KeySpan {
  // The lower limit is exclusive, so it is the last possible key of the push before.
  const after = String(from - 1n);
  return columns.length === 1
    ? { after: [after], upTo: [String(to)] }
    : { after: [after, ROW_NO_MAX], upTo: [String(to), ROW_NO_MAX] };
}
