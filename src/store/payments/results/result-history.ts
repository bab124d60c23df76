/** Reads the booked payments and failures of some order bills (RES-2). */
import type { BookedPayment, ResultHistory } from '../../../domain/payments/results/result-history.ts';
import type { Db } from '../../db.ts';
import { PaymentFact, PaymentFailure } from '../../entities/payment-result.ts';
import { isoInstant } from '../../instant.ts';
import { alias, pick, sql } from '../../statement.ts';

const failure = alias(PaymentFailure, 'x');
const payment = alias(PaymentFact, 'f');

/**
 * The history of each order bill, by its id; an order bill without results gets an empty history. The rows are read by
 * the partner's bill, because that column has the index.
 */
export async function readHistories(
  db: Db,
  bills: readonly { readonly orderBillId: string; readonly partnerBillId: string }[],
): Promise<Map<string, ResultHistory>> {
  if (bills.length === 0) return new Map();
  const partnerBillIds = bills.map((bill) => bill.partnerBillId);
  const orderBillIds = bills.map((bill) => bill.orderBillId);
  const facts = await db.many(
    sql`SELECT ${pick(payment, 'orderBillId', 'eventId', 'amount', 'paidTime', 'reversedEventId', 'paidTo')}
          FROM ${payment.by('idx_payment_partner_bill')}
         WHERE ${payment.partnerBillId} IN (${partnerBillIds}) ORDER BY ${payment.id}`,
  );
  const failures = await db.many(
    sql`SELECT ${pick(failure, 'orderBillId', 'eventId', 'failedTime', 'reason', 'returned')}
          FROM ${failure.by('idx_payment_failure_bill')}
         WHERE ${failure.partnerBillId} IN (${partnerBillIds}) ORDER BY ${failure.createTime}`,
  );

  const takenBack = new Map<string | null, BookedPayment['takenBack']>(
    facts.map((one) => [one.reversedEventId, { eventId: one.eventId, time: isoInstant(one.paidTime) }]),
  );
  const factIds = new Set(facts.map((one) => one.eventId));
  const paymentsOf = Map.groupBy(
    facts.filter((one) => one.reversedEventId === null),
    (one) => one.orderBillId,
  );
  const failuresOf = Map.groupBy(failures, (one) => one.orderBillId);
  const historyOf = (id: string): ResultHistory => ({
    payments: (paymentsOf.get(id) ?? []).map(({ eventId, amount, paidTime, paidTo }) => ({
      eventId,
      amount,
      paidTo,
      time: isoInstant(paidTime),
      takenBack: takenBack.get(eventId) ?? null,
    })),
    failures: (failuresOf.get(id) ?? []).map(({ eventId, failedTime, reason, returned }) => ({
      eventId,
      reason,
      time: isoInstant(failedTime),
      isReturn: returned === 1,
      tookPaymentBack: factIds.has(eventId),
    })),
  });
  return new Map(orderBillIds.map((id) => [id, historyOf(id)]));
}
