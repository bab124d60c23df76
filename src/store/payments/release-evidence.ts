/**
 * Checks the reason that an operator gives for releasing bill locks, such as "was paid" (LCK-3). It counts the bills
 * whose payment or audit result confirms the reason. The results are read from the stored answers (JSON) of the events
 * that reported them.
 */

import type { PaymentReason } from '../../domain/payment-result.ts';
import { OrderBill, PaymentEvent, PaymentFact, PaymentOrderVersionTable } from '../entities/payment.ts';
import type { Sql } from '../sql.ts';
import { AS, alias, typed } from '../statement.ts';
import { memberText } from '../text-in-sql.ts';

const e = alias(PaymentEvent, 'e');
const f = alias(PaymentFact, 'f');
const ob = alias(OrderBill, 'ob');
const v = alias(PaymentOrderVersionTable, 'v');

/** The number of order bills, and how many of them have a result that confirms the reason. */
export interface BillEvidence {
  readonly bills: number;
  readonly confirmed: number;
}

/** The sum of a bill's payments must fit the reason too, because a payment may have been reversed since. */
const PAID_CONDITIONS: Readonly<Record<PaymentReason, string>> = {
  PAYMENT_SUCCESS: 'paid >= amount',
  PARTIAL_PAYMENT: 'paid > 0 AND paid < amount',
  PAYMENT_FAIL: 'paid < amount',
};

/**
 * A bill may have several results, for example a payment, its reversal, and then a failure. Only the latest one that
 * requested a release counts (`recency` 1). A reversal requests none.
 * @param orderBillIds null for all bills of the version
 */
export async function readPaymentEvidence(
  sql: Sql,
  versionId: string,
  orderBillIds: readonly string[] | null,
  reason: PaymentReason,
): Promise<BillEvidence> {
  const { condition, values } = billsOf(versionId, orderBillIds);
  const row = await sql.one(
    typed`SELECT COUNT(*) ${AS.text('bills')}, SUM(reason = ? AND ${PAID_CONDITIONS[reason]}) ${AS.textOrNull('confirmed')}
       FROM (SELECT ${ob.amount} amount, last_result.reason,
                    (SELECT COALESCE(SUM(${f.amount}), 0) FROM ${f}
                      WHERE ${f.partnerBillId} = ${ob.partnerBillId} AND ${f.orderBillId} = ${ob.id}) paid
               FROM ${ob}
               LEFT JOIN (SELECT CAST(${memberText(e.answer.text, 'orderBillId')} AS UNSIGNED) orderBillId,
                                 ${memberText(e.answer.text, 'lockReleaseReason')} reason,
                                 ROW_NUMBER() OVER (PARTITION BY ${memberText(e.answer.text, 'orderBillId')}
                                                    ORDER BY ${e.createTime} DESC, ${e.eventId} DESC) recency
                            FROM ${v}
                            JOIN ${e} ON ${e.paymentOrderId} = ${v.paymentOrderId}
                           WHERE ${v.id} = ? AND ${e.kind} = 'PAYMENT_RESULT'
                             AND ${memberText(e.answer.text, 'lockReleaseReason')} IS NOT NULL) last_result
                 ON last_result.orderBillId = ${ob.id} AND last_result.recency = 1
              WHERE ${condition}) bill_result`,
    [reason, versionId, ...values],
  );
  return evidenceOf(row);
}

/**
 * Counts the bills that an approval of this version found unqualified (DEC-14).
 * @param orderBillIds null for all bills of the version
 */
export async function readAuditEvidence(
  sql: Sql,
  versionId: string,
  orderBillIds: readonly string[] | null,
): Promise<BillEvidence> {
  const { condition, values } = billsOf(versionId, orderBillIds);
  const row = await sql.one(
    typed`SELECT COUNT(*) ${AS.text('bills')}, COUNT(found.id) ${AS.textOrNull('confirmed')}
       FROM ${ob}
       LEFT JOIN (SELECT DISTINCT named.id
                    FROM ${v}
                    JOIN ${e} ON ${e.paymentOrderId} = ${v.paymentOrderId}
                    JOIN JSON_TABLE(${e.answer},
                                    '$.unqualifiedOrderBillIds[*]' COLUMNS (id BIGINT UNSIGNED PATH '$')) named
                   WHERE ${v.id} = ? AND ${e.kind} = 'AUDIT_RESULT'
                     AND ${memberText(e.answer.text, 'result')} = 'APPROVED'
                     AND ${memberText(e.answer.text, 'paymentOrderVersionId')} = ?) found
                      ON found.id = ${ob.id}
      WHERE ${condition}`,
    [versionId, versionId, ...values],
  );
  return evidenceOf(row);
}

function billsOf(versionId: string, orderBillIds: readonly string[] | null) {
  return orderBillIds === null
    ? { condition: `${ob.paymentOrderVersionId} = ?`, values: [versionId] }
    : { condition: `${ob.paymentOrderVersionId} = ? AND ${ob.id} IN (?)`, values: [versionId, orderBillIds] };
}

function evidenceOf(row: { bills: string; confirmed: string | null }): BillEvidence {
  return { bills: Number(row.bills), confirmed: Number(row.confirmed ?? 0) };
}
