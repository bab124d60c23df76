/**
 * Parts of statements that lead from a partner's bill (SQL alias `b`) to its difference (`d`). No index finds a
 * difference by its bill, so the way leads through account and mapping, by unique keys.
 */

import { type ComparisonFilter, statusesOf } from '../../domain/ledger/verification.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { PartnerAccount, PartnerBill } from '../entities/income.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { alias, type Columns, type Statement, sql } from '../statement.ts';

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
  STRAIGHT_JOIN ${difference} FORCE INDEX (uk_income_difference) ON ${difference.partnerOrgId} = ${bill.partnerOrgId}
   AND ${difference.stationId} = ${mapping.platformStationId} AND ${difference.shareMonth} = ${bill.billYearMonth}
   AND ${difference.partnerBillId} = ${bill.id} AND ${difference.acceptNo} = ${bill.acceptNo}`;

/** Leaves out bills whose last push is not compared yet. */
export const joinDifferenceOfBill = sql`
  STRAIGHT_JOIN ${account} ON ${account.id} = ${bill.customerAccountId} ${FROM_ACCOUNT_TO_DIFFERENCE}`;

/** The shorter way, from a difference to its bill. It leaves out the same bills. */
export function joinBillOf({ partnerBillId, acceptNo }: Columns<'partnerBillId' | 'acceptNo'>): Statement {
  return sql`STRAIGHT_JOIN ${bill} FORCE INDEX (PRIMARY)
    ON ${bill.id} = ${partnerBillId} AND ${bill.acceptNo} = ${acceptNo}`;
}

/** The condition that the bill's last push was compared with this result. */
export function hasComparison(wanted: ComparisonFilter): Statement {
  return sql`(SELECT ${difference.status} FROM ${account} ${FROM_ACCOUNT_TO_DIFFERENCE}
     WHERE ${account.id} = ${bill.customerAccountId}) IN (${statusesOf(wanted)})`;
}
