/**
 * Statements on our own accounts and bills: `fi_customer_account`, `fi_customer_bill` (DEC-7, DEC-15).
 *
 * `smallStationId` is the platform station, and `partnerQueryStatus` is the verification status of a partner's bill.
 */

import type { PlatformBillAmounts } from '../../domain/ledger/platform-bill.ts';
import { VERDICTS } from '../../domain/ledger/verification.ts';
import { BILL_AMOUNTS } from '../../domain/money.ts';
import type { Db } from '../db.ts';
import { PartnerAccount, PartnerBill, PlatformAccount, PlatformBill } from '../entities/income.ts';
import { PropStation, StationMappingTable } from '../entities/partner.ts';
import type { StationMonth } from '../payments/locks/bill-locks.ts';
import { alias, type Column, insertInto, is, outerAlias, pick, type RowOf, sql } from '../statement.ts';
import { hasBillsOfMonths } from './billed-months.ts';

const partnerAccount = alias(PartnerAccount, 'a');
const partnerBill = alias(PartnerBill, 'b');
const bills = alias(PlatformBill);
const mapping = outerAlias(StationMappingTable, 'm');
const platformStation = alias(PropStation, 's');

/** A platform station named in a request, and the partner's station that is mapped to it, if any. */
export type NamedStation = RowOf<typeof NAMED_STATIONS>;

const NAMED_STATIONS = sql`SELECT ${platformStation.id.as('platformStationId')},
  ${platformStation.stationNo.as('platformStationNo')},
    ${pick(mapping, 'partnerStationNo')}`;

export async function listNamedStations(
  db: Db,
  partnerOrgId: string,
  platformStationIds: readonly string[],
): Promise<Map<string, NamedStation>> {
  if (platformStationIds.length === 0) return new Map();
  const rows = await db.many(sql`${NAMED_STATIONS}
      FROM ${platformStation.by('PRIMARY')}
      LEFT JOIN ${mapping.by('uk_mapping_partner_platform')}
        ON ${mapping.platformStationId} = ${platformStation.id} AND ${mapping.partnerOrgId} = ${partnerOrgId}
      WHERE ${platformStation.id} IN (${platformStationIds})`);
  return new Map(rows.map((row) => [row.platformStationId, row]));
}

/**
 * The first bill of a station creates its account (DEC-15). The caller holds the stations' guards, so no other process
 * can create it too.
 */
export async function insertPlatformAccounts(
  db: Db,
  partnerOrgId: string,
  stations: readonly NamedStation[],
): Promise<void> {
  if (stations.length === 0) return;
  await db.changeExactly(
    stations.length,
    'creating platform accounts',
    insertInto(
      PlatformAccount,
      stations.map((station) => ({
        partnerOrgId,
        smallStationId: station.platformStationId,
        smallStationNo: station.platformStationNo,
      })),
    ),
  );
}

export type StoredPlatformBill = RowOf<typeof STORED_BILLS>;

const STORED_BILLS = sql`SELECT ${bills.id.as('billId')}, ${pick(bills, 'customerAccountId', 'billYearMonth')},
    ${bills.delFlag.as('deleted')},
    ${pick(bills, ...BILL_AMOUNTS, 'paidAmount', 'fromPlan')}`;

/** Includes deleted bills. */
export async function listStoredPlatformBills(
  db: Db,
  accountIds: readonly string[],
  months: readonly string[],
): Promise<StoredPlatformBill[]> {
  if (accountIds.length === 0 || months.length === 0) return [];
  return db.many(sql`${STORED_BILLS}
      FROM ${bills.by('uk_platform_bill')}
      WHERE ${bills.customerAccountId} IN (${accountIds}) AND ${bills.billYearMonth} IN (${months})`);
}

export interface PlatformBillToWrite extends StationMonth {
  readonly customerAccountId: string;
  readonly amounts: PlatformBillAmounts;
  readonly fromPlan?: boolean | undefined;
}

const overwrite = (column: Column<unknown>) => sql`${column} = VALUES(${column})`;
/** In an upsert, `table.column` is the stored value, and `VALUES(column)` the new one. */
const resetIfDeleted = (column: Column<unknown>, fallback: string | number) =>
  sql`${column} = IF(${bills}.${bills.delFlag} = 1, ${fallback}, ${bills}.${column})`;
const OR_UPDATE = sql`ON DUPLICATE KEY UPDATE
  ${overwrite(bills.settlementAmount)}, ${overwrite(bills.rent)}, ${overwrite(bills.preRent)},
  ${overwrite(bills.freezeAmount)}, ${overwrite(bills.fromPlan)},
  ${overwrite(bills.deductionAmount)}, ${resetIfDeleted(bills.paymentStatus, 'NOT_VERIFIED')},
  ${resetIfDeleted(bills.paidAmount, 0)},
  ${resetIfDeleted(bills.currentPayable, 0)}, ${bills.updateTime} = NOW(3), ${bills.delFlag} = 0`;

/**
 * Creates or updates bills by account and month. The new amounts replace the old ones, even with null. A deleted bill
 * that is sent again starts like a new one, with nothing payable. `del_flag` comes last, because MySQL assigns from
 * left to right and the other columns read it.
 */
export async function upsertPlatformBills(
  db: Db,
  partnerOrgId: string,
  written: readonly PlatformBillToWrite[],
): Promise<void> {
  if (written.length === 0) return;
  const rows = written.map(({ customerAccountId, platformStationId, month, amounts, fromPlan }) => ({
    customerAccountId,
    partnerOrgId,
    smallStationId: platformStationId,
    billYearMonth: month,
    settlementAmount: amounts.settlementAmount,
    rent: amounts.rent,
    preRent: amounts.preRent,
    freezeAmount: amounts.freezeAmount,
    deductionAmount: amounts.deductionAmount,
    fromPlan: fromPlan ? 1 : 0,
  }));
  await db.change(sql`${insertInto(PlatformBill, rows)} ${OR_UPDATE}`);
}

/** Marks bills as deleted. Their rows are never removed (DEC-7). */
export async function markPlatformBillsDeleted(
  db: Db,
  billIds: readonly string[],
  fromPlan = false,
): Promise<void> {
  if (billIds.length === 0) return;
  await db.changeExactly(
    billIds.length,
    'deleting platform bills',
    sql`UPDATE ${bills} SET ${bills.delFlag} = 1, ${bills.fromPlan} = ${fromPlan ? 1 : 0}, ${bills.updateTime} = NOW(3)
      WHERE ${bills.id} IN (${billIds}) AND ${bills.delFlag} = 0`,
  );
}

/** A partner's bill that was verified or found unqualified. */
export interface JudgedBill extends RowOf<typeof JUDGED_BILLS> {
  readonly platformStationId: string;
}

const JUDGED_BILLS = sql`SELECT ${partnerBill.id.as('partnerBillId')}, ${pick(mapping, 'platformStationId')},
    ${pick(partnerBill, 'billYearMonth', 'partnerQueryStatus', 'ourAmounts')}`;

/** Lists the partner's bills of these stations and months that were verified or found unqualified. */
export async function listJudgedBills(
  db: Db,
  partnerOrgId: string,
  where: readonly StationMonth[],
): Promise<JudgedBill[]> {
  const months = where.map(({ month }) => month);
  if (!(await hasBillsOfMonths(db, partnerOrgId, months))) return [];
  const json = JSON.stringify(where.map((one) => [one.platformStationId, one.month]));
  return db.many<JudgedBill>(sql`${JUDGED_BILLS}
      FROM JSON_TABLE(${json}, '$[*]' COLUMNS (stationId BIGINT UNSIGNED PATH '$[0]',
             billYearMonth CHAR(7) CHARACTER SET utf8mb4 PATH '$[1]')) v
      STRAIGHT_JOIN ${mapping.by('uk_mapping_partner_platform')}
         ON ${mapping.partnerOrgId} = ${partnerOrgId} AND ${mapping.platformStationId} = v.stationId
      STRAIGHT_JOIN ${partnerAccount.by('uk_partner_account')}
         ON ${partnerAccount.partnerOrgId} = ${mapping.partnerOrgId}
        AND ${partnerAccount.partnerStationNo} = ${mapping.partnerStationNo}
      STRAIGHT_JOIN ${partnerBill.by('uk_partner_bill')}
         ON ${partnerBill.customerAccountId} = ${partnerAccount.id}
        AND ${partnerBill.billYearMonth} = v.billYearMonth COLLATE utf8mb4_bin
        AND ${partnerBill.delFlag} = 0
      WHERE ${is(partnerBill.partnerQueryStatus, VERDICTS)}
      ORDER BY ${partnerBill.id}`);
}
