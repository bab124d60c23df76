/**
 * SQL statements for the payments and the failed payments of an order's bills (DEC-13). A payment (`PaymentFact`) is
 * never changed: a reversal is another row, with a negative amount.
 */

import type { Db } from '../../db.ts';
import { PaymentFact, PaymentFailure } from '../../entities/payment-result.ts';
import { forgetCarriedBooksOfOrderBills } from '../../ledger/carried-books.ts';
import { alias, type Columns, insertInto, type Picked, pick, type Statement, sql } from '../../statement.ts';
import { jsonOrNull, toDatetime } from '../../text-in-sql.ts';

const payment = alias(PaymentFact, 'f');
const named = alias(PaymentFact, 'named');
const paymentFact = alias(PaymentFact);
const paymentFailure = alias(PaymentFailure);

export type StoredPayment = Picked<
  typeof paymentFact,
  'eventId' | 'orderBillId' | 'partnerBillId' | 'paymentOrderVersionId' | 'amount' | 'reversedEventId'
>;

/**
 * The order's payments with these event ids, and their reversals. A reversal has the same bill as its payment, so it is
 * found through the bill's index.
 */
export async function listPaymentsAndReversals(
  db: Db,
  orderId: string,
  eventIds: readonly string[],
): Promise<StoredPayment[]> {
  if (eventIds.length === 0) return [];
  return db.many(
    sql`SELECT DISTINCT ${pick(payment, 'eventId', 'orderBillId', 'partnerBillId', 'paymentOrderVersionId')},
               ${pick(payment, 'amount', 'reversedEventId')}
          FROM ${named.by('uk_payment_event')}
          STRAIGHT_JOIN ${payment.by('idx_payment_partner_bill')}
             ON ${payment.partnerBillId} = ${named.partnerBillId}
            AND ${named.eventId} IN (${payment.eventId}, ${payment.reversedEventId})
         WHERE ${named.eventId} IN (${eventIds}) AND ${named.paymentOrderId} = ${orderId}`,
  );
}

export async function hasAnyPayment(db: Db, orderId: string): Promise<boolean> {
  return (
    (await db.maybeOne(
      sql`SELECT ${paymentFact.id} FROM ${paymentFact.by('idx_payment_order')}
      WHERE ${paymentFact.paymentOrderId} = ${orderId} LIMIT 1`,
    )) !== null
  );
}

/** A subquery for the amount that was paid for an order bill, CNY, minus reversals. */
export function paidFor(bill: Columns<'id' | 'partnerBillId'>): Statement {
  return sql`COALESCE((SELECT SUM(${payment.amount}) FROM ${payment.by('idx_payment_partner_bill')}
    WHERE ${payment.partnerBillId} = ${bill.partnerBillId} AND ${payment.orderBillId} = ${bill.id}), 0.00)`;
}

export function isShortPaid(bill: Columns<'id' | 'partnerBillId' | 'amount'>): Statement {
  return sql`${paidFor(bill)} < ${bill.amount}`;
}

export interface NewPayment
  extends Picked<
    typeof paymentFact,
    | 'eventId'
    | 'paymentOrderVersionId'
    | 'orderBillId'
    | 'partnerBillId'
    | 'amount'
    | 'reversedEventId'
    | 'paidTo'
  > {
  /** ISO 8601 in UTC; null: now. */
  readonly paidTime: string | null;
  /** For a reversal: who made it, and why. Null for a payment. */
  readonly detail: { readonly actor: string; readonly reason: string | null } | null;
}

export async function insertPayments(
  db: Db,
  orderId: string,
  payments: readonly NewPayment[],
): Promise<void> {
  if (payments.length === 0) return;
  await forgetCarriedBooksOfOrderBills(
    db,
    payments.map((payment) => payment.orderBillId),
  );
  await db.changeExactly(
    payments.length,
    'writing payment facts',
    insertInto(
      PaymentFact,
      payments.map((payment) => ({
        eventId: payment.eventId,
        paymentOrderId: orderId,
        paymentOrderVersionId: payment.paymentOrderVersionId,
        orderBillId: payment.orderBillId,
        partnerBillId: payment.partnerBillId,
        amount: payment.amount,
        reversedEventId: payment.reversedEventId,
        paidTime: payment.paidTime === null ? sql`NOW(3)` : toDatetime(payment.paidTime),
        detail: jsonOrNull(payment.detail),
        paidTo: jsonOrNull(payment.paidTo),
      })),
    ),
  );
}

export interface NewFailure
  extends Picked<
    typeof paymentFailure,
    'eventId' | 'orderBillId' | 'partnerBillId' | 'billYearMonth' | 'reason' | 'returned'
  > {
  /** ISO 8601 in UTC; null: now. */
  readonly failedTime: string | null;
}

export async function insertFailures(
  db: Db,
  orderId: string,
  failures: readonly NewFailure[],
): Promise<void> {
  if (failures.length === 0) return;
  await db.changeExactly(
    failures.length,
    'writing failed payments',
    insertInto(
      PaymentFailure,
      failures.map(
        ({ eventId, orderBillId, partnerBillId, billYearMonth, reason, failedTime, returned }) => ({
          eventId,
          paymentOrderId: orderId,
          orderBillId,
          partnerBillId,
          billYearMonth,
          reason,
          returned,
          failedTime: sql`COALESCE(${failedTime === null ? null : toDatetime(failedTime)}, CURRENT_TIMESTAMP(3))`,
        }),
      ),
    ),
  );
}

/** Deletes a failure whose booking is undone. Its details remain in the bank result and in the audit log. */
export async function deleteFailure(db: Db, eventId: string): Promise<void> {
  await db.changeExactly(
    1,
    'taking back a failed payment',
    sql`DELETE FROM ${paymentFailure} WHERE ${paymentFailure.eventId} = ${eventId}`,
  );
}
