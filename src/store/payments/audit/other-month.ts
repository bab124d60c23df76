/** Compares an order's bill with the partner's bill of another month of the same station (AUD-11). */

import { PartnerBill } from '../../entities/income.ts';
import { alias, type Statement, sql } from '../../statement.ts';

export const otherBill = alias(PartnerBill, 'other_bill');

type OrderedBill = Readonly<Record<'billYearMonth' | 'amount', Statement>>;

/** Counts the months since the year 0. */
export const monthNoOf = (month: Statement): Statement =>
  sql`(LEFT(${month}, 4) * 12 + RIGHT(${month}, 2) - 1)`;

/** `otherBill` is of the same quarter, and more was paid for it. @param accountId of the bill's partner account */
export const isLargerInQuarter = (bill: OrderedBill, accountId: Statement): Statement =>
  sql`${otherBill.customerAccountId} = ${accountId} AND ${otherBill.billYearMonth} <> ${bill.billYearMonth}
    AND ${monthNoOf(otherBill.billYearMonth)} DIV 3 = ${monthNoOf(bill.billYearMonth)} DIV 3
    AND ${otherBill.paidAmount} > ${bill.amount}`;

export const hasLargerPaymentInQuarter = (bill: OrderedBill, accountId: Statement): Statement =>
  sql`((SELECT 1 FROM ${otherBill.by('uk_partner_bill')} WHERE ${isLargerInQuarter(bill, accountId)} LIMIT 1) IS NOT NULL)`;
