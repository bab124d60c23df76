/**
 * Checks the reason that an operator gives for releasing bill locks, such as "was paid" (LCK-3). It counts the bills
 * whose payment or audit result confirms the reason. The results are read from the stored answers (JSON) of the events
 * that reported them.
 */

import type { PaymentReason } from '../../../domain/payments/results/payment-result.ts';
import type { Db } from '../../db.ts';
import { OrderBill, PaymentOrderVersionTable } from '../../entities/payment.ts';
import { PaymentList, PaymentListLine } from '../../entities/payment-list.ts';
import { PaymentEvent } from '../../entities/payment-result.ts';
import { AS, alias, is, type Statement, sql } from '../../statement.ts';
import { memberText } from '../../text-in-sql.ts';
import { paidFor } from '../results/payment-facts.ts';

const event = alias(PaymentEvent, 'e');
const line = alias(PaymentListLine, 'line');
const list = alias(PaymentList, 'list');
const orderBill = alias(OrderBill, 'ob');
const version = alias(PaymentOrderVersionTable, 'v');

/** The number of order bills, and how many of them have a result that confirms the reason. */
export interface BillEvidence {
  readonly bills: number;
  readonly confirmed: number;
}

/** The sum of a bill's payments must fit the reason too, because a payment may have been reversed since. */
const PAID_CONDITIONS: Readonly<Record<PaymentReason, Statement>> = {
  PAYMENT_SUCCESS: sql`paid >= amount`,
  PARTIAL_PAYMENT: sql`paid > 0 AND paid < amount`,
  PAYMENT_FAIL: sql`paid < amount`,
};

/**
 * A bill may have several results, for example a payment, its reversal, and then a failure. Only the latest one that
 * requested a release counts (`recency` 1). A reversal requests none.
 * @param orderBillIds null for all bills of the version
 */
export async function readPaymentEvidence(
  db: Db,
  versionId: string,
  orderBillIds: readonly string[] | null,
  reason: PaymentReason,
): Promise<BillEvidence> {
  const row = await db.one(
    sql`SELECT COUNT(*) ${AS.text('bills')}, SUM(reason = ${reason}
       AND ${PAID_CONDITIONS[reason]}) ${AS.textOrNull('confirmed')}
       FROM (SELECT ${orderBill.amount} amount, last_result.reason,
                    ${paidFor(orderBill)} paid
               FROM ${orderBill}
               LEFT JOIN (SELECT CAST(${memberText(event.answer, 'orderBillId')} AS UNSIGNED) orderBillId,
                                 ${memberText(event.answer, 'lockReleaseReason')} reason,
                                 ROW_NUMBER() OVER (PARTITION BY ${memberText(event.answer, 'orderBillId')}
                                                    ORDER BY ${event.createTime} DESC, ${event.eventId} DESC) recency
                            FROM ${version}
                            JOIN ${event} ON ${event.paymentOrderId} = ${version.paymentOrderId}
                           WHERE ${version.id} = ${versionId} AND ${is(event.kind, 'PAYMENT_RESULT')}
                             AND ${memberText(event.answer, 'lockReleaseReason')} IS NOT NULL) last_result
                 ON last_result.orderBillId = ${orderBill.id} AND last_result.recency = 1
              WHERE ${billsOf(versionId, orderBillIds)}) bill_result`,
  );
  return evidenceOf(row);
}

/**
 * Counts the bills that an approval of this version found unqualified (DEC-14).
 * @param orderBillIds null for all bills of the version
 */
export async function readAuditEvidence(
  db: Db,
  versionId: string,
  orderBillIds: readonly string[] | null,
): Promise<BillEvidence> {
  const row = await db.one(
    sql`SELECT COUNT(*) ${AS.text('bills')}, COUNT(found.id) ${AS.textOrNull('confirmed')}
       FROM ${orderBill}
       LEFT JOIN (SELECT DISTINCT named.id
                    FROM ${version}
                    JOIN ${event} ON ${event.paymentOrderId} = ${version.paymentOrderId}
                    JOIN JSON_TABLE(${event.answer},
                                    '$.unqualifiedOrderBillIds[*]' COLUMNS (id BIGINT UNSIGNED PATH '$')) named
                   WHERE ${version.id} = ${versionId} AND ${is(event.kind, 'AUDIT_RESULT')}
                     AND ${memberText(event.answer, 'result')} = 'APPROVED'
                     AND ${memberText(event.answer, 'paymentOrderVersionId')} = ${versionId}) found
                      ON found.id = ${orderBill.id}
      WHERE ${billsOf(versionId, orderBillIds)}`,
  );
  return evidenceOf(row);
}

/** Counts the bills that the version's finished payment list does not have (LST-10). */
export async function readListEvidence(
  db: Db,
  versionId: string,
  orderBillIds: readonly string[] | null,
): Promise<BillEvidence> {
  const row = await db.one(
    sql`SELECT COUNT(*) ${AS.text('bills')},
               SUM(${list.finishTime} IS NOT NULL AND ${line.orderBillId} IS NULL) ${AS.textOrNull('confirmed')}
          FROM ${orderBill} LEFT JOIN ${list} ON ${list.paymentOrderVersionId} = ${versionId}
          LEFT JOIN ${line} ON ${line.orderBillId} = ${orderBill.id}
         WHERE ${billsOf(versionId, orderBillIds)}`,
  );
  return evidenceOf(row);
}

function billsOf(versionId: string, orderBillIds: readonly string[] | null) {
  const ofVersion = sql`${orderBill.paymentOrderVersionId} = ${versionId}`;
  return orderBillIds === null ? ofVersion : sql`${ofVersion} AND ${orderBill.id} IN (${orderBillIds})`;
}

function evidenceOf(row: { bills: string; confirmed: string | null }): BillEvidence {
  return { bills: Number(row.bills), confirmed: Number(row.confirmed ?? 0) };
}
