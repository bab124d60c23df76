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
import type { BillColumns } from '../payments/results/paid-amounts.ts';
import { alias, type Statement, sql } from '../statement.ts';

const l = alias(BillLock, 'live_lock');
const x = alias(PaymentFailure, 'failure');
const f = alias(PaymentFact, 'later_payment');

/** The order that is revised, and the number of its published version. Its locks do not prevent a selection. */
export interface OwnLocks {
  readonly paymentOrderId: string;
  readonly dataVersion: string;
}

/** The bill has a lock that is not released. @param billId a column of the surrounding statement */
export function isInOrder(billId: Statement): Statement {
  return sql`EXISTS (SELECT /*+ SUBQUERY(INTOEXISTS) */ 1 FROM ${l.by('idx_bill_lock_bill')}
    WHERE ${l.partnerBillId} = ${billId} AND ${isLive(l)})`;
}

/** A month of a station is in at most one order: with this bill, or with that of another partner (DEC-12). */
export function isMonthInOrder(
  { station, month, bill }: Omit<BillColumns, 'partner'>,
  withBill: 'THIS' | 'OTHER' | 'ANY',
  except: OwnLocks | null = null,
): Statement {
  const isOwn =
    except === null
      ? sql`FALSE`
      : sql`(${l.paymentOrderId} = ${except.paymentOrderId} AND ${l.dataVersion} = ${except.dataVersion})`;
  return sql`(SELECT COUNT(*) > 0 FROM ${l.by('idx_bill_lock_station')}
    WHERE ${l.platformStationId} = ${station} AND ${l.billYearMonth} = ${month} AND ${isLive(l)}
      AND (${l.partnerBillId} <=> ${bill}) IN (${{ THIS: [1], OTHER: [0], ANY: [0, 1] }[withBill]}) AND NOT ${isOwn})`;
}

/**
 * A failure does not count after a later payment of the bill. A negative amount is a reversal, not a payment.
 * @param billId a column of the surrounding statement
 */
export function hasFailedPayment(billId: Statement): Statement {
  return sql`EXISTS (SELECT /*+ SUBQUERY(INTOEXISTS) */ 1 FROM ${x.by('idx_payment_failure_bill')}
    WHERE ${x.partnerBillId} = ${billId}
      AND (SELECT COUNT(*) FROM ${f.by('idx_payment_partner_bill')}
            WHERE ${f.partnerBillId} = ${x.partnerBillId} AND ${f.amount} > 0 AND ${f.createTime} > ${x.createTime}) = 0)`;
}
