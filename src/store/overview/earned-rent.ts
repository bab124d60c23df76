/** Adds up the rent that owners have earned in one month. `domain/ledger/earnings.ts` has the same rule (INB-8, RPT-5). */
import { moneyText, sumOf } from '../../domain/money.ts';
import { addMonths } from '../../domain/month.ts';
import type { Db } from '../db.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { PartnerBill } from '../entities/income.ts';
import { PartnerTable, StationMappingTable } from '../entities/partner.ts';
import { keepsRulesOf050 } from '../ledger/accepted-amounts.ts';
import { countedOf, unpaidOf } from '../ledger/worth.ts';
import { AS, alias, integers, is, pick, type Statement, sql } from '../statement.ts';
import { memberText } from '../text-in-sql.ts';

const bill = alias(PartnerBill, 'b');
const difference = alias(IncomeDifference, 'd');
const earlier = alias(StationMappingTable, 'earlier');
const mapping = alias(StationMappingTable, 'm');
const partner = alias(PartnerTable, 'p');

const IS_VERIFIED = is(bill.partnerQueryStatus, 'VERIFIED');
const IS_AGREED = sql`(${IS_VERIFIED} OR (${bill.paidAmount} > 0 AND ${unpaidOf(bill)} = 0))`;
const ACCEPTED_DEDUCTION = memberText(bill.acceptedAmounts, 'deduction');
const IS_AGREED_RENT = sql`${is(bill.paymentBasis, 'RENT')} AND ${IS_AGREED}`;
const RENT = sql`IF(${IS_AGREED_RENT}, ${countedOf(bill, 'rent')}, ${difference.platformRent})`;
const DEDUCTION = sql`CASE
  WHEN ${IS_AGREED_RENT} THEN COALESCE(${countedOf(bill, 'deduction')}, 0)
  WHEN ${IS_VERIFIED} OR (${IS_AGREED} AND ${keepsRulesOf050(bill)}) THEN COALESCE(${bill.deductionAmount}, 0)
  WHEN ${is(bill.paymentBasis, 'PROPOSAL')} AND ${ACCEPTED_DEDUCTION} IS NOT NULL
    THEN COALESCE(CAST(NULLIF(${ACCEPTED_DEDUCTION}, 'null') AS DECIMAL(18, 2)), 0)
  ELSE ${difference.platformDeduction} END`;
const EARNED = sql`GREATEST(0, ${RENT} - ${DEDUCTION})`;

const isPaidByUs = (partnerOrgId: Statement) =>
  sql`${partnerOrgId} NOT IN (SELECT ${partner.partnerOrgId} FROM ${partner} WHERE ${is(partner.paymentFlow, 'DISABLED')})`;

/**
 * A station with two partners in the month counts once, with the rent that was paid or else the higher rent. The
 * opening balance of a station's first mapping belongs to the month before the mapping, as in the owners' accounts.
 */
export async function sumEarnedRent(db: Db, month: string): Promise<string> {
  const { rent } = await db.one(
    sql`SELECT SUM(earned) ${AS.textOrNull('rent')} FROM (
          SELECT COALESCE(MAX(IF(${bill.paidAmount} > 0, ${EARNED}, NULL)), MAX(${EARNED})) earned
            FROM ${difference.by('idx_difference_list')}
            LEFT JOIN ${bill.by('PRIMARY')} ON ${bill.id} = ${difference.partnerBillId}
           WHERE ${difference.shareMonth} = ${month} AND ${isPaidByUs(difference.partnerOrgId)}
           GROUP BY ${difference.stationId}) stations`,
  );
  const { opening } = await db.one(
    sql`SELECT SUM(${mapping.openingBalance}) ${AS.textOrNull('opening')} FROM ${mapping}
         WHERE ${mapping.activeFromMonth} = ${addMonths(month, 1)} AND ${mapping.openingBalance} > 0
           AND ${mapping.platformStationId} IS NOT NULL AND ${isPaidByUs(mapping.partnerOrgId)}
           AND NOT EXISTS (SELECT 1 FROM ${earlier.by('idx_mapping_platform')}
             WHERE ${earlier.platformStationId} = ${mapping.platformStationId} AND ${earlier.activeFromMonth} <= ${month})`,
  );
  return moneyText(sumOf([rent, opening]));
}

/**
 * The month's rent by project company. A station whose bill has a proposal approval gets a row of its own, because the
 * household may keep an excess (AMT-5). `unverified` counts the paid bills whose difference has no present verification.
 * @param exceptIds the stations to leave out of the amounts, such as those with two partners in the month
 */
export function sumRentsOfMonth(db: Db, month: string, exceptIds: readonly string[]) {
  const sum = (value: Statement) =>
    sql`SUM(IF(${difference.stationId} IN (${integers(['0', ...exceptIds])}), 0, ${value}))`;
  return db.many(
    sql`SELECT ${pick(difference, 'projectCompanyId')},
               IF(${bill.proposalApproval} IS NULL, NULL, ${difference.stationId}) ${AS.textOrNull('approvedStationId')},
               ${sum(difference.platformRent)} ${AS.text('ourRent')}, ${sum(RENT)} ${AS.text('rent')},
               ${sum(DEDUCTION)} ${AS.text('deduction')},
               SUM(IF(${IS_VERIFIED}, 0, ${RENT} <> ${difference.platformRent})) ${AS.text('unverified')}
          FROM ${difference.by('idx_difference_list')}
          LEFT JOIN ${bill.by('PRIMARY')} ON ${bill.id} = ${difference.partnerBillId}
         WHERE ${difference.shareMonth} = ${month} AND ${isPaidByUs(difference.partnerOrgId)}
         GROUP BY 1, 2`,
  );
}
