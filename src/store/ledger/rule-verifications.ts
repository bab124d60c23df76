/** Writes automatic verifications (VER-13). */
import type { Db } from '../db.ts';
import { PartnerBill } from '../entities/income.ts';
import { SettlementEntry } from '../entities/overpayment.ts';
import { EarlierPayment, PaymentFact } from '../entities/payment-result.ts';
import { ASKED, askedMonths, type PartnerMonth, paidToOthers } from '../payments/results/paid-amounts.ts';
import { alias, assign, is, pick, sql } from '../statement.ts';
import { liftPreRentLimit } from './counted-pre-rent.ts';
import { forgetStationTotals } from './partner-bills.ts';

const bill = alias(PartnerBill, 'b');
const earlier = alias(EarlierPayment, 'e');
const settled = alias(SettlementEntry, 'se');
const payment = alias(PaymentFact, 'f');

/**
 * Verifies those of the bills that were never rejected, and whose month was never paid. A payment counts also if it was
 * reversed or returned. The caller holds the stations' guards, and writes the differences.
 * @returns the ids of the verified bills
 */
export async function verifyUntouchedBills(db: Db, bills: readonly PartnerMonth[]): Promise<Set<string>> {
  if (bills.length === 0) return new Set();
  // Scalar subqueries are looked up for each bill. With NOT EXISTS, the database might read all payments instead.
  const untouched = await db.many(sql`SELECT ${pick(bill, 'id')}
      FROM ${askedMonths(bills)} STRAIGHT_JOIN ${bill.by('PRIMARY')} ON ${bill.id} = ${ASKED.bill}
      WHERE ${bill.rejectedBy} IS NULL
        AND (SELECT COUNT(*) FROM ${payment.by('idx_payment_partner_bill')}
              WHERE ${payment.partnerBillId} = ${bill.id}) = 0
        AND (SELECT COUNT(*) FROM ${earlier.by('uk_earlier_payment')}
              WHERE ${earlier.platformStationId} = ${ASKED.station} AND ${earlier.billYearMonth} = ${ASKED.month}) = 0
        AND (SELECT COUNT(*) FROM ${settled.by('idx_settlement_entry_month')}
              WHERE ${settled.platformStationId} = ${ASKED.station} AND ${settled.billYearMonth} = ${ASKED.month}) = 0
        AND ${paidToOthers(ASKED)} = 0`);
  const ids = untouched.map(({ id }) => id);
  if (ids.length === 0) return new Set();
  await forgetStationTotals(db);
  await db.changeExactly(
    ids.length,
    'verifying bills by the rule',
    sql`UPDATE ${bill.by('PRIMARY')}
        SET ${assign(bill, { partnerQueryStatus: 'VERIFIED', verifiedByRule: 1, reverifyFlag: 0 })},
            ${bill.lostVerification} = NULL, ${liftPreRentLimit(bill)}, ${bill.updateTime} = NOW(3)
        WHERE ${bill.id} IN (${ids}) AND ${is(bill.partnerQueryStatus, 'NOT_VERIFIED')}`,
  );
  return new Set(ids);
}
