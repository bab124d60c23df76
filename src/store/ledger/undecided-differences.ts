/** The differences of paid RENT bills whose verdict is asked again. They are shown, but are not owed yet (VER-22). */
import type { Db } from '../db.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { AskedVerdict, PartnerAccount, PartnerBill, PlatformBill } from '../entities/income.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { AS, alias, is, outerAlias, pick, type Statement, sql, where } from '../statement.ts';
import { isPaidWithoutVerdict } from './chosen-sides.ts';
import { askedAmountOf, countedOf, theirAmountOf } from './worth.ts';

const account = alias(PartnerAccount, 'a');
const asked = alias(AskedVerdict, 'asked');
const bill = alias(PartnerBill, 'b');
const difference = alias(IncomeDifference, 'd');
const mapping = alias(StationMappingTable, 'm');
const ourBill = outerAlias(PlatformBill, 'our_bill');

/** As VER-20: the partner's deduction and frozen amount apply unless our bill states them. */
const OUR_AMOUNT = sql`GREATEST(0, ${difference.platformRent}
  - COALESCE(${ourBill.deductionAmount}, ${bill.deductionAmount}, 0) - COALESCE(${ourBill.freezeAmount}, ${bill.freezeAmount}, 0))`;

/** By how much a verdict for the other side would raise the amount due. */
const CHANGE = sql`(IF(${bill.ourAmounts} IS NULL, ${OUR_AMOUNT}, ${theirAmountOf(bill)}) - ${askedAmountOf(bill)})`;

const undecidedBills = (conditions: readonly (Statement | null)[]) => sql`FROM ${asked}
  STRAIGHT_JOIN ${bill.by('PRIMARY')} ON ${bill.id} = ${asked.partnerBillId}
  STRAIGHT_JOIN ${account.by('PRIMARY')} ON ${account.id} = ${bill.customerAccountId}
  STRAIGHT_JOIN ${mapping.by('uk_mapping_partner_station')}
     ON ${mapping.partnerOrgId} = ${account.partnerOrgId} AND ${mapping.partnerStationNo} = ${account.partnerStationNo}
  STRAIGHT_JOIN ${difference.by('uk_income_difference')} ON ${difference.partnerOrgId} = ${bill.partnerOrgId}
    AND ${difference.stationId} = ${mapping.platformStationId} AND ${difference.shareMonth} = ${bill.billYearMonth}
  LEFT JOIN ${ourBill.by('PRIMARY')} ON ${ourBill.id} = ${difference.platformBillId}
  ${where([isPaidWithoutVerdict(bill), is(bill.paymentBasis, 'RENT'), ...conditions])}`;

/** @returns by bill: how much more the other side asks for. Negative: less. */
export async function readUndecidedOfBills(db: Db, billIds: readonly string[]): Promise<Map<string, string>> {
  if (billIds.length === 0) return new Map();
  const rows = await db.many(
    sql`SELECT ${pick(bill, 'id')}, ${CHANGE} ${AS.text('amount')} ${undecidedBills([sql`${asked.partnerBillId} IN (${billIds})`])}`,
  );
  return new Map(rows.map(({ id, amount }) => [id, amount]));
}

/** Both sums are positive, so that they cannot cancel out. */
export function sumUndecided(
  db: Db,
  scope: { readonly partnerOrgId: string | null; readonly projectCompanyId: string | null },
): Promise<{ mayOwe: string; mayBeOverpaid: string }> {
  const { partnerOrgId, projectCompanyId } = scope;
  return db.one(
    sql`SELECT COALESCE(SUM(GREATEST(0, ${CHANGE})), 0.00) ${AS.text('mayOwe')},
               COALESCE(SUM(GREATEST(0, -${CHANGE})), 0.00) ${AS.text('mayBeOverpaid')}
        ${undecidedBills([
          partnerOrgId === null ? null : sql`${bill.partnerOrgId} = ${partnerOrgId}`,
          projectCompanyId === null ? null : sql`${difference.projectCompanyId} = ${projectCompanyId}`,
        ])}`,
  );
}

/** The rent that counts until the verdict, less ours, by company and month. */
export function sumUndecidedRents(db: Db, [from, to]: readonly [string, string]) {
  return db.many(
    sql`SELECT ${pick(difference, 'projectCompanyId')}, ${difference.shareMonth.as('month')},
               SUM(${countedOf(bill, 'rent')} - ${difference.platformRent}) ${AS.text('amount')}
        ${undecidedBills([sql`${bill.billYearMonth} BETWEEN ${from} AND ${to}`])} GROUP BY 1, 2`,
  );
}
