/**
 * Adds up one month's earned rent for stations whose months stand alone. `domain/ledger/earnings.ts` has the same rule,
 * and a property compares the two (RPT-11). Callers calculate all other stations from their whole books.
 */
import { addMonths } from '../../domain/month.ts';
import type { Db } from '../db.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { PartnerBill } from '../entities/income.ts';
import { PartnerTable, StationMappingTable } from '../entities/partner.ts';
import { countedOf, outstandingOf } from '../ledger/worth.ts';
import { AS, alias, integers, is, pick, type Statement, sql } from '../statement.ts';
import { memberText } from '../text-in-sql.ts';

const bill = alias(PartnerBill, 'b');
const difference = alias(IncomeDifference, 'd');
const mapping = alias(StationMappingTable, 'm');
const other = alias(StationMappingTable, 'other');
const partner = alias(PartnerTable, 'p');

const IS_VERIFIED = is(bill.partnerQueryStatus, 'VERIFIED');
const IS_AGREED = sql`(${IS_VERIFIED} OR (${bill.paidAmount} > 0 AND ${outstandingOf(bill)} = 0))`;
const ACCEPTED_DEDUCTION = memberText(bill.acceptedAmounts, 'deduction');
const IS_AGREED_RENT = sql`${is(bill.paymentBasis, 'RENT')} AND ${IS_AGREED}`;
const RENT = sql`IF(${IS_AGREED_RENT}, ${countedOf(bill, 'rent')}, ${difference.platformRent})`;
const DEDUCTION = sql`CASE
  WHEN ${IS_AGREED_RENT} THEN COALESCE(${countedOf(bill, 'deduction')}, 0)
  WHEN ${IS_VERIFIED} THEN COALESCE(${bill.deductionAmount}, 0)
  WHEN ${is(bill.paymentBasis, 'PROPOSAL')} AND ${ACCEPTED_DEDUCTION} IS NOT NULL
    THEN COALESCE(CAST(NULLIF(${ACCEPTED_DEDUCTION}, 'null') AS DECIMAL(18, 2)), 0)
  ELSE ${difference.platformDeduction} END`;
const EARNED = sql`GREATEST(0, ${RENT} - ${DEDUCTION})`;

const isOfMapping = (of: typeof mapping) =>
  sql`${difference.partnerOrgId} = ${of.partnerOrgId} AND ${difference.stationId} = ${of.platformStationId}`;
const isPaidByUs = (partnerOrgId: Statement) =>
  sql`${partnerOrgId} NOT IN (SELECT ${partner.partnerOrgId} FROM ${partner} WHERE ${is(partner.paymentFlow, 'DISABLED')})`;

/** The sum of all ordinary stations, or one rare station, whose amount only its whole books can tell. */
export interface MonthSum {
  readonly rareStationId: string | null;
  readonly amount: string;
}

/** A station is rare if two partners have the month, or if its household may keep an excess (AMT-5). */
export function sumEarningsOfBills(db: Db, month: string): Promise<MonthSum[]> {
  return db.many(
    sql`SELECT rareId ${AS.textOrNull('rareStationId')}, SUM(earned) ${AS.text('amount')} FROM (
          SELECT IF(COUNT(*) > 1 OR COUNT(${bill.proposalApproval}) > 0, ${difference.stationId}, NULL) rareId,
                 SUM(IF(${isPaidByUs(difference.partnerOrgId)}, ${EARNED}, 0)) earned
            FROM ${difference.by('idx_difference_list')}
            LEFT JOIN ${bill.by('PRIMARY')} ON ${bill.id} = ${difference.partnerBillId}
           WHERE ${difference.shareMonth} = ${month}
           GROUP BY ${difference.stationId}) stations
         GROUP BY 1`,
  );
}

/**
 * An opening balance is rent of the month before its mapping, unless an earlier partner has rent up to that month
 * (OWE-1). A station is rare if it has another mapping, or if the balance may include a kept excess.
 */
export function sumOpeningBalances(db: Db, month: string): Promise<MonthSum[]> {
  const others = sql`${other.platformStationId} = ${mapping.platformStationId} AND ${other.id} <> ${mapping.id}`;
  const hasApproval = sql`EXISTS (SELECT 1 FROM ${difference.by('uk_income_difference')}
    STRAIGHT_JOIN ${bill.by('PRIMARY')} ON ${bill.id} = ${difference.partnerBillId}
    WHERE ${isOfMapping(mapping)} AND ${bill.proposalApproval} IS NOT NULL)`;
  return db.many(
    sql`SELECT IF(EXISTS (SELECT 1 FROM ${other.by('idx_mapping_platform')} WHERE ${others}) OR ${hasApproval},
                  ${mapping.platformStationId}, NULL) ${AS.textOrNull('rareStationId')},
               SUM(${mapping.openingBalance}) ${AS.text('amount')}
          FROM ${mapping}
         WHERE ${mapping.activeFromMonth} = ${addMonths(month, 1)} AND ${mapping.openingBalance} > 0
           AND ${mapping.platformStationId} IS NOT NULL AND ${isPaidByUs(mapping.partnerOrgId)}
           AND NOT EXISTS (SELECT 1 FROM ${other.by('idx_mapping_platform')}
             STRAIGHT_JOIN ${difference.by('uk_income_difference')} ON ${isOfMapping(other)}
             WHERE ${others} AND ${other.activeFromMonth} <= ${month} AND ${difference.shareMonth} <= ${month})
         GROUP BY 1`,
  );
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
