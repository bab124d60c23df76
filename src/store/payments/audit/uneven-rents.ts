/** Reads the rents of the stations that may have an unusual one (AUD-1). */

import { EARLIER_MONTHS_MIN, UNUSUAL_FACTOR } from '../../../domain/payments/audit/unusual-rent.ts';
import type { Db } from '../../db.ts';
import { IncomeDifference } from '../../entities/difference.ts';
import { PartnerAccount, PartnerBill, PlatformAccount, PlatformBill } from '../../entities/income.ts';
import { StationMappingTable } from '../../entities/partner.ts';
import { isTouchedOrCarriedAbove } from '../../ledger/carried-sums.ts';
import { countedOf, decidedChangeOf } from '../../ledger/worth.ts';
import { AS, alias, is, pick, type RowOf, sql } from '../../statement.ts';
import { auditedBill, type Finder, forLargerProposals, isUnpaidSince, proposal } from './finder.ts';

const account = alias(PartnerAccount, 'a');
const bill = alias(PartnerBill, 'b');
const books = alias(IncomeDifference, 'd');
const ourAccount = alias(PlatformAccount, 'our_account');
const ourBill = alias(PlatformBill, 'our_bill');
const mapping = alias(StationMappingTable, 'm');

/** The rent of the chosen side, less a downward adjustment of a RENT bill. */
const PAID_RENT = sql`(${countedOf(bill, 'rent')} + IF(${is(bill.paymentBasis, 'RENT')}, LEAST(0, ${decidedChangeOf(bill)}), 0))`;

/** Our rent limits a proposal, unless a clerk has approved more (AMT-4). Null: the partner's rent may be paid. */
const LIMIT = sql`IF(${is(bill.paymentBasis, 'PROPOSAL')} AND ${bill.proposalApproval} IS NULL,
  (SELECT ${books.platformRent} FROM ${books.by('uk_income_difference')}
    WHERE ${books.partnerOrgId} = ${mapping.partnerOrgId} AND ${books.stationId} = ${mapping.platformStationId}
      AND ${books.shareMonth} = ${bill.billYearMonth} AND ${books.platformBillId} IS NOT NULL), NULL)`;

const RENT = sql`${mapping.platformStationId} ${AS.text('stationId')}, ${bill.id.as('partnerBillId')},
  ${bill.billYearMonth.as('month')}, ${pick(bill, 'paymentStatus', 'paymentBasis')},
  LEAST(${PAID_RENT}, COALESCE(${LIMIT}, ${PAID_RENT})) ${AS.text('rent')}`;

/** The bills of all partners, oldest first and without rejected ones. Stations whose rents are alike are left out. */
export async function listUnevenRents(
  db: Db,
  stationIds: readonly string[],
  months: Readonly<Record<'from' | 'to', string>>,
): Promise<RowOf<typeof RENT>[]> {
  const billsOf = (ids: readonly string[]) => sql`FROM ${mapping.by('idx_mapping_platform')}
    STRAIGHT_JOIN ${account.by('uk_partner_account')}
       ON ${account.partnerOrgId} = ${mapping.partnerOrgId} AND ${account.partnerStationNo} = ${mapping.partnerStationNo}
    STRAIGHT_JOIN ${bill.by('uk_partner_bill')} ON ${bill.customerAccountId} = ${account.id}
    WHERE ${mapping.platformStationId} IN (${ids}) AND ${bill.billYearMonth} BETWEEN ${months.from} AND ${months.to}
      AND ${bill.delFlag} = 0 AND NOT (${bill.partnerQueryStatus} <=> 'UNQUALIFIED')`;
  const uneven = await db.many(
    sql`SELECT ${mapping.platformStationId} ${AS.text('id')} ${billsOf(stationIds)} GROUP BY ${mapping.platformStationId}
        HAVING COUNT(*) > ${EARLIER_MONTHS_MIN} AND MAX(${PAID_RENT}) > ${UNUSUAL_FACTOR} * MIN(${PAID_RENT})`,
  );
  if (uneven.length === 0) return [];
  return db.many(sql`SELECT ${RENT} ${billsOf(uneven.map(({ id }) => id))} ORDER BY ${bill.billYearMonth}`);
}

const USUAL_RENT_MAX = sql`${UNUSUAL_FACTOR} * ${proposal.rent}`;

/** Our rent alone lets a proposal pass, also in a month for which the partner has sent less, or nothing. */
export const OUR_HIGH_RENT: Finder = forLargerProposals({
  reason: 'UNUSUAL_RENT',
  cause: 'OUR_RENT',
  fact: sql`CONCAT(${ourBill.billYearMonth}, ' ', ${ourBill.rent})`,
  subject: ourBill.billYearMonth,
  was: proposal.rent,
  now: ourBill.rent,
  joins: sql`STRAIGHT_JOIN ${ourAccount.by('idx_platform_account')}
      ON ${ourAccount.partnerOrgId} = ${auditedBill.partnerOrgId} AND ${ourAccount.smallStationId} = ${auditedBill.platformStationId}
    STRAIGHT_JOIN ${ourBill.by('idx_platform_bill_touched')} ON ${ourBill.customerAccountId} = ${ourAccount.id}
     AND ${ourBill.delFlag} = 0 AND ${ourBill.rent} > ${USUAL_RENT_MAX}
      AND ${isTouchedOrCarriedAbove(ourAccount, ourBill, 'highestRent', USUAL_RENT_MAX)}
     AND (SELECT COUNT(*) FROM ${bill.by('uk_partner_bill')}
           WHERE ${bill.customerAccountId} = ${proposal.customerAccountId} AND ${bill.billYearMonth} = ${ourBill.billYearMonth}
             AND ${is(bill.partnerQueryStatus, 'VERIFIED')} AND ${bill.rent} >= ${ourBill.rent}) = 0
     AND ${isUnpaidSince(ourBill.createTime)}`,
});
