/** Reads earlier files and results for the check of a file of payment results (PAY-16). */

import type { Db } from '../../db.ts';
import { hitsUniqueKey } from '../../duplicate-key.ts';
import { PaymentOrderTable, PaymentOrderVersionTable } from '../../entities/payment.ts';
import { PaymentFact, PaymentFailure, PaymentResultFile } from '../../entities/payment-result.ts';
import { isoInstant } from '../../instant.ts';
import { alias, insertInto, pick, sql } from '../../statement.ts';

const failure = alias(PaymentFailure, 'x');
const file = alias(PaymentResultFile, 'r');
const order = alias(PaymentOrderTable, 'o');
const payment = alias(PaymentFact, 'f');
const version = alias(PaymentOrderVersionTable, 'v');

/** The order that has recorded results from the file, or null. */
export function findOrderOfFile(
  db: Db,
  fileDigest: string,
): Promise<{ paymentOrderId: string; orderNo: string } | null> {
  return db.maybeOne(
    sql`SELECT ${pick(file, 'paymentOrderId')}, ${pick(order, 'orderNo')}
          FROM ${file} JOIN ${order} ON ${order.id} = ${file.paymentOrderId} WHERE ${file.fileDigest} = ${fileDigest}`,
  );
}

/**
 * Records that the file belongs to this order, unless it already belongs to an order. If another transaction is
 * inserting the same file, this waits for it.
 */
export async function insertFileIfNew(db: Db, fileDigest: string, paymentOrderId: string): Promise<void> {
  await hitsUniqueKey(() =>
    db.changeExactly(
      1,
      'writing a file of payment results',
      insertInto(PaymentResultFile, { fileDigest, paymentOrderId }),
    ),
  );
}

/** When the order's version was published, in ISO 8601; if it has no such time, when it was created. */
export async function getPublishedTime(db: Db, versionId: string): Promise<string> {
  const { publishedTime, createTime } = await db.one(
    sql`SELECT ${pick(version, 'publishedTime', 'createTime')} FROM ${version} WHERE ${version.id} = ${versionId}`,
  );
  return isoInstant(publishedTime ?? createTime);
}

/** A payment, a reversal or a failure. */
export interface RecordedResult {
  readonly partnerBillId: string;
  readonly orderBillId: string;
  readonly paymentOrderId: string;
  readonly orderNo: string;
  /** The time that was reported, in ISO 8601. */
  readonly time: string;
}

/** The results of these partner bills in all orders, oldest first. */
export async function listResultsOfBills(
  db: Db,
  partnerBillIds: readonly string[],
): Promise<RecordedResult[]> {
  if (partnerBillIds.length === 0) return [];
  const payments = await db.many(
    sql`SELECT ${pick(payment, 'partnerBillId', 'orderBillId', 'paymentOrderId')},
               ${pick(order, 'orderNo')}, ${payment.paidTime.as('time')}
          FROM ${payment.by('idx_payment_partner_bill')}
          STRAIGHT_JOIN ${order} ON ${order.id} = ${payment.paymentOrderId}
         WHERE ${payment.partnerBillId} IN (${partnerBillIds})`,
  );
  const failures = await db.many(
    sql`SELECT ${pick(failure, 'partnerBillId', 'orderBillId', 'paymentOrderId')},
               ${pick(order, 'orderNo')}, ${failure.failedTime.as('time')}
          FROM ${failure.by('idx_payment_failure_bill')}
          STRAIGHT_JOIN ${order} ON ${order.id} = ${failure.paymentOrderId}
         WHERE ${failure.partnerBillId} IN (${partnerBillIds})`,
  );
  return [...payments, ...failures]
    .map((one) => ({ ...one, time: isoInstant(one.time) }))
    .sort((left, right) => Date.parse(left.time) - Date.parse(right.time));
}
