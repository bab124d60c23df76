/** Finds the months in which a partner has something to pay (PAY-20). */

import { PAYABLE_STATUSES, type PaymentStatus } from '../../../domain/ledger/payment-status.ts';
import type { Db } from '../../db.ts';
import { PARTNER_BILLS } from '../../ledger/bills.ts';
import { obstaclesOfBill } from '../../obstacles/bill-obstacles.ts';
import { is, type Statement, sql } from '../../statement.ts';

const { bill, ofCompany } = PARTNER_BILLS;

/**
 * The months with a bill that has no obstacle, oldest first.
 * @param projectCompanyIds null: of all companies
 */
export async function listPayableMonths(
  db: Db,
  partnerOrgId: string,
  projectCompanyIds: readonly string[] | null,
): Promise<string[]> {
  const isWanted = sql`${bill.partnerOrgId} = ${partnerOrgId}
    AND ${projectCompanyIds === null ? sql`TRUE` : sql`${ofCompany.ofRow} IN (${projectCompanyIds})`}`;
  const months = new Set<string>();
  for (const status of PAYABLE_STATUSES) {
    let month = await findNextMonth(db, isWanted, status, '');
    while (month !== null) {
      months.add(month);
      month = await findNextMonth(db, isWanted, status, month);
    }
  }
  return [...months].sort();
}

/** Stops at the month's first such bill, whereas DISTINCT would read all payable bills. */
async function findNextMonth(db: Db, isWanted: Statement, status: PaymentStatus, afterMonth: string) {
  const next = await db.maybeOne(
    sql`SELECT ${bill.billYearMonth.as('month')} FROM ${bill.by('idx_partner_bill_status')}
         WHERE ${is(bill.paymentStatus, status)} AND ${isWanted}
           AND ${bill.billYearMonth} > ${afterMonth} AND ${obstaclesOfBill(bill, 'UP_TO_ORDER')} = ''
         ORDER BY ${bill.billYearMonth} LIMIT 1`,
  );
  return next?.month ?? null;
}
