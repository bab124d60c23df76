/** Reads the money of platform stations, of all months and partners, with the names under which it was paid (ROF-2). */
import type { Db } from '../db.ts';
import { BankAccount } from '../entities/bank-account.ts';
import { OverpaymentSettlement } from '../entities/overpayment.ts';
import { OrderBill, PaymentOrderTable } from '../entities/payment.ts';
import { PaymentListCompany, PaymentListLine } from '../entities/payment-list.ts';
import { EarlierPayment, PaymentFact, PaymentFailure } from '../entities/payment-result.ts';
import { UnmatchedResult } from '../entities/unmatched-result.ts';
import { instantOrNull, isoInstant } from '../instant.ts';
import { referenceOf } from '../payments/lists/payment-list-lines.ts';
import { joinKeptNames, keptNames } from '../payments/orders/order-bill-names.ts';
import { countHolds } from '../payments/results/open-results.ts';
import { AS, alias, is, isNot, outerAlias, pick, sql } from '../statement.ts';

const bill = alias(OrderBill, 'o');
const company = outerAlias(PaymentListCompany, 'c');
const earlier = alias(EarlierPayment, 'e');
const failure = outerAlias(PaymentFailure, 'x');
const failed = alias(PaymentFailure, 'x');
const line = outerAlias(PaymentListLine, 'l');
const order = outerAlias(PaymentOrderTable, 'p');
const payee = outerAlias(BankAccount, 'a');
const payment = alias(PaymentFact, 'f');
const settlement = alias(OverpaymentSettlement, 's');
const unmatched = alias(UnmatchedResult, 'u');

/** Payments and reversals, in the order in which they were booked. An order that was paid without a list has no line. */
export async function listEntriesOfOrders(db: Db, stationIds: readonly string[]) {
  const rows = await db.many(
    sql`SELECT ${pick(payment, 'eventId', 'orderBillId', 'amount', 'reversedEventId', 'paidTime', 'paymentOrderId')},
               ${pick(bill, 'platformStationId', 'partnerOrgId', 'billYearMonth')}, ${pick(order, 'orderNo')}, ${pick(failure, 'returned')},
               ${pick(keptNames, 'ownerId', 'payeeId')}, ${pick(payment, 'paidTo')}, ${referenceOf(line)} ${AS.textOrNull('reference')},
               ${pick(payee, 'holder', 'bankName', 'lastFour')},
               COALESCE(${keptNames.householdName}, ${line.householdName}) ${AS.textOrNull('householdName')},
               COALESCE(${company.projectCompanyName}, ${keptNames.projectCompanyName})
                 ${AS.textOrNull('projectCompanyName')}
          FROM ${bill.by('idx_order_bill_station')}
          STRAIGHT_JOIN ${payment.by('idx_payment_partner_bill')}
            ON ${payment.partnerBillId} = ${bill.partnerBillId} AND ${payment.orderBillId} = ${bill.id}
          LEFT JOIN ${order.by('PRIMARY')} ON ${order.id} = ${payment.paymentOrderId}
          LEFT JOIN ${failure.by('PRIMARY')} ON ${failure.eventId} = ${payment.eventId}
          ${joinKeptNames(bill.id)}
          LEFT JOIN ${payee.by('PRIMARY')} ON ${payee.id} = ${keptNames.payeeId}
          LEFT JOIN ${line.by('PRIMARY')} ON ${line.orderBillId} = ${bill.id}
          LEFT JOIN ${company.by('PRIMARY')}
            ON ${company.paymentOrderVersionId} = ${line.paymentOrderVersionId}
           AND ${company.projectCompanyId} = ${line.projectCompanyId}
         WHERE ${bill.platformStationId} IN (${stationIds}) ORDER BY ${payment.id}`,
  );
  return rows.map(({ returned, paidTime, ...entry }) => ({
    ...entry,
    isReturn: returned === 1,
    time: isoInstant(paidTime),
  }));
}

/** The failures, and the returns of payments that were never booked. Any other return has an entry of the order. */
export async function listFailuresWithoutEntry(db: Db, platformStationId: string) {
  const rows = await db.many(
    sql`SELECT ${pick(failed, 'billYearMonth', 'failedTime', 'reason')}, ${pick(bill, 'amount', 'paymentOrderId')},
               ${pick(order, 'orderNo')}, ${pick(keptNames, 'ownerId')}, ${referenceOf(line)} ${AS.textOrNull('reference')},
               COALESCE(${keptNames.householdName}, ${line.householdName}) ${AS.textOrNull('householdName')}
          FROM ${bill.by('idx_order_bill_station')}
          STRAIGHT_JOIN ${failed.by('idx_payment_failure_bill')}
            ON ${failed.partnerBillId} = ${bill.partnerBillId} AND ${failed.orderBillId} = ${bill.id}
          LEFT JOIN ${order.by('PRIMARY')} ON ${order.id} = ${bill.paymentOrderId}
          ${joinKeptNames(bill.id)}
          LEFT JOIN ${line.by('PRIMARY')} ON ${line.orderBillId} = ${bill.id}
         WHERE ${bill.platformStationId} = ${platformStationId}
           AND NOT (${failed.returned} = 1 AND EXISTS (SELECT 1 FROM ${payment.by('idx_payment_partner_bill')}
                 WHERE ${payment.partnerBillId} = ${failed.partnerBillId} AND ${payment.eventId} = ${failed.eventId}))
         ORDER BY ${failed.failedTime}, ${bill.id}`,
  );
  return rows.map(({ failedTime, ...one }) => ({ ...one, time: isoInstant(failedTime) }));
}

export async function listValidEarlierPayments(db: Db, stationIds: readonly string[]) {
  const rows = await db.many(
    sql`SELECT ${pick(earlier, 'id', 'platformStationId', 'partnerOrgId', 'billYearMonth', 'amount', 'paidTime', 'householdName', 'assumedOwners', 'paidTo')}
          FROM ${earlier.by('uk_earlier_payment')}
         WHERE ${earlier.platformStationId} IN (${stationIds}) AND ${earlier.live} = 1`,
  );
  return rows.map(({ paidTime, ...one }) => ({ ...one, time: instantOrNull(paidTime) }));
}

/** The approved refunds and offsets that were not undone, oldest first. `time` is that of the approval. */
export async function listRefundsAndOffsets(db: Db, stationIds: readonly string[]) {
  const rows = await db.many(
    sql`SELECT ${pick(settlement, 'id', 'partnerOrgId', 'billYearMonth', 'kind', 'amount', 'offsetMonth')},
               ${pick(settlement, 'platformStationId', 'decidedTime')}
          FROM ${settlement.by('idx_settlement_station')}
         WHERE ${settlement.platformStationId} IN (${stationIds}) AND ${is(settlement.status, 'APPROVED')}
           AND ${settlement.undoesSettlementId} IS NULL AND ${isNot(settlement.kind, 'WRITTEN_OFF')}
         ORDER BY ${settlement.id}`,
  );
  return rows.map(({ decidedTime, kind, ...one }) => ({
    ...one,
    kind: kind as 'REFUNDED' | 'OFFSET',
    time: isoInstant(decidedTime!),
  }));
}

export async function countOpenResults(db: Db, platformStationId: string): Promise<number> {
  const { results } = await db.one(
    sql`SELECT COUNT(*) + ${countHolds(platformStationId)} ${AS.text('results')} FROM ${unmatched.by('idx_unmatched_month')}
         WHERE ${unmatched.platformStationId} = ${platformStationId} AND ${is(unmatched.status, 'OPEN')}`,
  );
  return Number(results);
}
