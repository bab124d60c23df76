/** Finds the bills whose rent a payment for another month may have included, as for a quarter in one row (AUD-11). */

import { PartnerAccount, PartnerBill, PlatformAccount, PlatformBill } from '../../entities/income.ts';
import { StationMappingTable } from '../../entities/partner.ts';
import { alias, is, type Statement, sql } from '../../statement.ts';
import { overpaidAmountOf, settledInAccount } from '../overpayments/overpaid-amount.ts';
import { writtenOffForMonth } from '../results/paid-amounts.ts';
import { auditedBill as bill, type Finder } from './finder.ts';
import { isLargerInQuarter, monthNoOf, otherBill as other } from './other-month.ts';

const account = alias(PartnerAccount, 'a');
const mapping = alias(StationMappingTable, 'm');
const ourAccount = alias(PlatformAccount, 'our_account');
const ourBill = alias(PlatformBill, 'our_bill');
const own = alias(PartnerBill, 'own_bill');

/** One row bills at most a year (IMP-60). */
const MONTHS_APART_MAX = 11;

const OTHER_MONTH = {
  partner: bill.partnerOrgId,
  station: bill.platformStationId,
  month: other.billYearMonth,
  bill: other.id,
};

/** @param excess a small one is a correction, and not the rent of a further month */
const finderOf = (excess: Statement, joins: Statement): Finder => ({
  reason: 'MAY_BE_PAID',
  cause: 'PAID_WITH_OTHER_MONTH',
  fact: other.billYearMonth,
  subject: other.billYearMonth,
  was: other.paidAmount,
  now: excess,
  joins: sql`STRAIGHT_JOIN ${own.by('PRIMARY')} ON ${own.id} = ${bill.partnerBillId} ${joins}
    AND ${other.id} <> ${own.id} AND ${is(other.paymentBasis, 'RENT')} AND 2 * ${excess} >= ${bill.amount}`,
});

/** The other month's bill was lowered after its payment. */
export const OTHER_MONTH_OVERPAID: Finder = {
  ...finderOf(
    overpaidAmountOf(other, OTHER_MONTH),
    sql`STRAIGHT_JOIN ${other.by('idx_partner_bill_overpaid')}
      ON ${other.paidTooMuch} = 1 AND ${other.customerAccountId} = ${own.customerAccountId}
     AND ABS(${monthNoOf(other.billYearMonth)} - ${monthNoOf(bill.billYearMonth)}) <= ${MONTHS_APART_MAX}`,
  ),
  rare: {
    key: 'platformStationId',
    column: mapping.platformStationId,
    from: () => sql`${other.by('idx_partner_bill_overpaid')}
      STRAIGHT_JOIN ${account.by('PRIMARY')} ON ${account.id} = ${other.customerAccountId}
      STRAIGHT_JOIN ${mapping.by('uk_mapping_partner_station')}
         ON ${mapping.partnerOrgId} = ${account.partnerOrgId} AND ${mapping.partnerStationNo} = ${account.partnerStationNo}
      WHERE ${other.paidTooMuch} = 1`,
  },
};

/** The other month's bill still has the whole amount, so only our own rent shows the excess. */
export const OTHER_MONTH_ABOVE_OUR_RENT: Finder = finderOf(
  sql`(${other.paidAmount} - GREATEST(${ourBill.rent}, COALESCE(${other.raisedTo}, 0))
    - ${writtenOffForMonth(OTHER_MONTH)} - ${settledInAccount(OTHER_MONTH)})`,
  sql`STRAIGHT_JOIN ${other.by('uk_partner_bill')} ON ${isLargerInQuarter(bill, own.customerAccountId)}
    STRAIGHT_JOIN ${ourAccount.by('idx_platform_account')}
      ON ${ourAccount.partnerOrgId} = ${bill.partnerOrgId} AND ${ourAccount.smallStationId} = ${bill.platformStationId}
    STRAIGHT_JOIN ${ourBill.by('uk_platform_bill')} ON ${ourBill.customerAccountId} = ${ourAccount.id}
     AND ${ourBill.billYearMonth} = ${other.billYearMonth} AND ${ourBill.delFlag} = 0`,
);
