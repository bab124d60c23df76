/**
 * Inserts our own (platform) accounts and bills of the example, and its snapshots, unless they exist. A seed is a
 * record from `examples/seed/`. In these tables, `smallStationId` is the id of the platform station.
 */

import { BillSnapshot } from '../../src/store/entities/difference.ts';
import { PlatformAccount, PlatformBill } from '../../src/store/entities/income.ts';
import type { Sql } from '../../src/store/sql.ts';
import { alias, pick, picked, typed } from '../../src/store/statement.ts';
import { insertMissing } from './insert-missing.ts';

const account = alias(PlatformAccount, 'account');
const platformAccounts = alias(PlatformAccount);
const platformBills = alias(PlatformBill);
const summed = picked(PlatformBill, 'bills');

export interface PlatformAccountSeed {
  readonly partnerOrgId: string;
  readonly platformStationId: string;
  readonly platformStationNo: string;
}

export interface PlatformBillSeed {
  readonly partnerOrgId: string;
  readonly platformStationId: string;
  readonly billYearMonth: string;
  readonly settlementAmount: string;
  readonly rent: string;
  readonly preRent: string;
  readonly freezeAmount: string;
  readonly deductionAmount: string;
}

export interface SnapshotSeed {
  readonly partnerOrgId: string;
  readonly platformStationId: string;
  /** The months for which a row exists. */
  readonly months: readonly string[];
}

/** A snapshot task that an operator has cancelled permanently. */
export interface CancelledSnapshotSeed {
  readonly partnerOrgId: string;
  readonly platformStationId: string;
  readonly reason: string;
}

/** No unique key prevents duplicates (DEC-15), so existing accounts are read first. Call this in a transaction. */
export async function insertMissingPlatformAccounts(
  sql: Sql,
  seeds: readonly PlatformAccountSeed[],
): Promise<void> {
  const existing = await platformAccountIds(sql, partnersOf(seeds));
  const missing = seeds.filter((seed) => !existing.has(stationKey(seed)));
  const properties = ['partnerOrgId', 'smallStationId', 'smallStationNo'] as const;
  await insertMissing(sql, PlatformAccount, properties, missing, (seed) => [
    seed.partnerOrgId,
    seed.platformStationId,
    seed.platformStationNo,
  ]);
}

/** @throws Error if the account of a bill does not exist */
export async function insertPlatformBills(sql: Sql, seeds: readonly PlatformBillSeed[]): Promise<void> {
  const accounts = await platformAccountIds(sql, partnersOf(seeds));
  const properties = [
    'customerAccountId',
    'partnerOrgId',
    'smallStationId',
    'billYearMonth',
    'settlementAmount',
    'rent',
    'preRent',
    'freezeAmount',
    'deductionAmount',
  ] as const;
  await insertMissing(sql, PlatformBill, properties, seeds, (seed) => {
    const accountId = accounts.get(stationKey(seed));
    if (accountId === undefined) throw new Error(`No platform account for station ${seed.platformStationId}`);
    return [
      accountId,
      seed.partnerOrgId,
      seed.platformStationId,
      seed.billYearMonth,
      seed.settlementAmount,
      seed.rent,
      seed.preRent,
      seed.freezeAmount,
      seed.deductionAmount,
    ];
  });
}

/** Sets the totals of these partners' platform accounts from their bills, if they have no totals yet (DEC-5). */
export async function setMissingAccountTotals(sql: Sql, partnerOrgIds: readonly string[]): Promise<void> {
  await sql.change(
    `UPDATE ${account}
       JOIN (SELECT ${pick(platformBills, 'customerAccountId')}, COUNT(*) billCount,
                    SUM(${platformBills.rent}) rent, SUM(${platformBills.preRent}) preRent,
                    SUM(${platformBills.freezeAmount}) freeze,
                    SUM(${platformBills.deductionAmount}) deduction,
                    MIN(${platformBills.billYearMonth}) firstMonth,
                    MAX(${platformBills.billYearMonth}) lastMonth
               FROM ${platformBills} WHERE ${platformBills.partnerOrgId} IN (?)
                AND ${platformBills.delFlag} = 0
              GROUP BY ${platformBills.customerAccountId}) bills ON ${summed.customerAccountId} = ${account.id}
        SET ${account.billCount} = bills.billCount, ${account.totalRent} = bills.rent,
            ${account.totalPreRent} = bills.preRent, ${account.totalFreeze} = bills.freeze,
            ${account.totalDeduction} = bills.deduction, ${account.firstBillMonth} = bills.firstMonth,
            ${account.lastBillMonth} = bills.lastMonth
      WHERE ${account.partnerOrgId} IN (?) AND ${account.billCount} = 0`,
    [partnerOrgIds, partnerOrgIds],
  );
}

/** Creates a row for each station and month that is open for payment. The first refresh fills in the amounts. */
export async function insertSnapshots(sql: Sql, seeds: readonly SnapshotSeed[]): Promise<void> {
  const properties = ['partnerOrgId', 'platformStationId', 'billYearMonth'] as const;
  const rows = seeds.flatMap((seed) => seed.months.map((month) => ({ ...seed, month })));
  await insertMissing(sql, BillSnapshot, properties, rows, (row) => [
    row.partnerOrgId,
    row.platformStationId,
    row.month,
  ]);
}

interface StationOfPartner {
  readonly partnerOrgId: string;
  readonly platformStationId: string;
}

async function platformAccountIds(sql: Sql, partnerOrgIds: readonly string[]): Promise<Map<string, string>> {
  if (partnerOrgIds.length === 0) return new Map();
  const rows = await sql.many(
    typed`SELECT ${pick(platformAccounts, 'id', 'partnerOrgId')},
            ${platformAccounts.smallStationId.as('platformStationId')}
       FROM ${platformAccounts} WHERE ${platformAccounts.partnerOrgId} IN (?)
        AND ${platformAccounts.delFlag} = 0`,
    [partnerOrgIds],
  );
  return new Map(rows.map((row) => [stationKey(row), row.id]));
}

function stationKey(station: StationOfPartner): string {
  return `${station.partnerOrgId} ${station.platformStationId}`;
}

function partnersOf(seeds: readonly StationOfPartner[]): string[] {
  return [...new Set(seeds.map((seed) => seed.partnerOrgId))];
}
