/**
 * Statements, and parts of them, that lead from a partner's bill (SQL alias `b`) to its difference (`d`). No index finds a
 * difference by its bill, so the way leads through account and mapping, by unique keys.
 */

import { type ComparisonFilter, statusesOf } from '../../domain/ledger/verification.ts';
import type { Db } from '../db.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { PartnerAccount, PartnerBill } from '../entities/income.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { alias, type Columns, type Picked, pick, type Statement, sql } from '../statement.ts';

const account = alias(PartnerAccount, 'compared_account');
const bill = alias(PartnerBill, 'b');
const difference = alias(IncomeDifference, 'd');
const mapping = alias(StationMappingTable, 'compared_mapping');

/** The amounts that tell in short how two bills differ. */
export const DIFFERENCE_AMOUNTS = [
  'partnerRent',
  'platformRent',
  'diffSettlement',
  'diffRent',
  'diffPreRent',
  'diffFreeze',
  'diffDeduction',
] as const;

const FROM_ACCOUNT_TO_DIFFERENCE = sql`
  STRAIGHT_JOIN ${mapping} ON ${mapping.partnerOrgId} = ${account.partnerOrgId}
   AND ${mapping.partnerStationNo} = ${account.partnerStationNo}
  STRAIGHT_JOIN ${difference.by('uk_income_difference')} ON ${difference.partnerOrgId} = ${bill.partnerOrgId}
   AND ${difference.stationId} = ${mapping.platformStationId} AND ${difference.shareMonth} = ${bill.billYearMonth}
   AND ${difference.partnerBillId} = ${bill.id} AND ${difference.acceptNo} = ${bill.acceptNo}`;

/** Leaves out bills whose last push is not compared yet. */
export const joinDifferenceOfBill = sql`
  STRAIGHT_JOIN ${account} ON ${account.id} = ${bill.customerAccountId} ${FROM_ACCOUNT_TO_DIFFERENCE}`;

/** The shorter way, from a difference to its bill. It leaves out the same bills. */
export function joinBillOf({ partnerBillId, acceptNo }: Columns<'partnerBillId' | 'acceptNo'>): Statement {
  return sql`STRAIGHT_JOIN ${bill.by('PRIMARY')}
    ON ${bill.id} = ${partnerBillId} AND ${bill.acceptNo} = ${acceptNo}`;
}

/** The condition that the bill's last push was compared with this result. */
export function hasComparison(wanted: ComparisonFilter): Statement {
  return sql`(SELECT ${difference.status} FROM ${account} ${FROM_ACCOUNT_TO_DIFFERENCE}
     WHERE ${account.id} = ${bill.customerAccountId}) IN (${statusesOf(wanted)})`;
}

/** The difference of a partner's station and month, which must be refreshed after a payment. */
export interface DifferenceOfBill extends Picked<typeof difference, 'stationId' | 'shareMonth'> {
  readonly diffId: string;
}

/** The stations and months are sent as JSON, which `JSON_TABLE` turns into the table `v`. */
export async function listDifferencesOfBills(
  db: Db,
  partnerOrgId: string,
  bills: readonly { readonly platformStationId: string; readonly billYearMonth: string }[],
  which: 'all' | 'unpaid' = 'all',
): Promise<DifferenceOfBill[]> {
  if (bills.length === 0) return [];
  const json = JSON.stringify(bills.map((bill) => [bill.platformStationId, bill.billYearMonth]));
  return db.many(
    sql`SELECT ${difference.id.as('diffId')}, ${pick(difference, 'stationId', 'shareMonth')}
       FROM JSON_TABLE(${json}, '$[*]' COLUMNS (stationId BIGINT UNSIGNED PATH '$[0]',
              shareMonth CHAR(7) CHARACTER SET utf8mb4 PATH '$[1]')) v
       STRAIGHT_JOIN ${difference.by('uk_income_difference')}
         ON ${difference.partnerOrgId} = ${partnerOrgId} AND ${difference.stationId} = v.stationId
        AND ${difference.shareMonth} = v.shareMonth COLLATE utf8mb4_bin
      ${which === 'all' ? sql`` : sql`WHERE NOT ${difference.paymentStatus} <=> 'PAID'`}
      ORDER BY ${difference.stationId}, ${difference.id}`,
  );
}

/** Those of the bills that differ from ours by more than the tolerance in any amount. */
export async function listDifferingBills(
  db: Db,
  partnerBillIds: readonly string[],
  tolerance: string,
): Promise<Set<string>> {
  if (partnerBillIds.length === 0) return new Set();
  const rows = await db.many(
    sql`SELECT ${pick(bill, 'id')} FROM ${bill.by('PRIMARY')} ${joinDifferenceOfBill}
         WHERE ${bill.id} IN (${partnerBillIds})
           AND GREATEST(ABS(${difference.diffSettlement}), ABS(${difference.diffPreRent}), ABS(${difference.diffFreeze}),
                        ABS(${difference.diffDeduction}), ABS(${difference.diffRent})) > CAST(${tolerance} AS DECIMAL(18, 2))`,
  );
  return new Set(rows.map(({ id }) => id));
}
