/**
 * SQL conditions on a partner's bill: a payment order holds a lock on it, or its last payment failed. The console shows
 * such bills separately from the other payable ones.
 *
 * The hint `SUBQUERY(INTOEXISTS)` makes MySQL check bill by bill through an index, instead of reading the whole
 * subquery first. So a list stops as soon as its page is full.
 */
import { BillLock } from '../entities/payment.ts';
import { PaymentFact, PaymentFailure } from '../entities/payment-result.ts';
import { isLive } from '../payments/locks/bill-locks.ts';
import { alias, type Statement, sql } from '../statement.ts';

const l = alias(BillLock, 'live_lock');
const x = alias(PaymentFailure, 'failure');
const f = alias(PaymentFact, 'later_payment');

/** The bill has a lock that is not released. @param billId a column of the surrounding statement */
export function isInOrder(billId: Statement): Statement {
  return sql`EXISTS (SELECT /*+ SUBQUERY(INTOEXISTS) */ 1 FROM ${l} FORCE INDEX (idx_bill_lock_bill)
    WHERE ${l.partnerBillId} = ${billId} AND ${isLive(l)})`;
}

/**
 * A failure does not count after a later payment of the bill. A negative amount is a reversal, not a payment.
 * @param billId a column of the surrounding statement
 */
export function hasFailedPayment(billId: Statement): Statement {
  return sql`EXISTS (SELECT /*+ SUBQUERY(INTOEXISTS) */ 1 FROM ${x} FORCE INDEX (idx_payment_failure_bill)
    WHERE ${x.partnerBillId} = ${billId}
      AND (SELECT COUNT(*) FROM ${f} FORCE INDEX (idx_payment_partner_bill)
            WHERE ${f.partnerBillId} = ${x.partnerBillId} AND ${f.amount} > 0 AND ${f.createTime} > ${x.createTime}) = 0)`;
}
