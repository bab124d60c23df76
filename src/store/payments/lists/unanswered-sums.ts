/** Adds up the transfers of a payment list that have no result yet, for each file that goes to the bank (INB-4). */
import type { FileSum } from '../../../domain/payments/orders/order-work.ts';
import type { Db } from '../../db.ts';
import { BillLock } from '../../entities/payment.ts';
import { PaymentBatch } from '../../entities/payment-batch.ts';
import { PaymentListCompany, PaymentListLine } from '../../entities/payment-list.ts';
import { PaymentFact, PaymentFailure } from '../../entities/payment-result.ts';
import { AS, alias, is, outerAlias, pick, sql } from '../../statement.ts';

const batch = outerAlias(PaymentBatch, 'payment_batch');
const company = alias(PaymentListCompany, 'company');
const failure = alias(PaymentFailure, 'x');
const line = alias(PaymentListLine, 'line');
const lock = alias(BillLock, 'l');
const payment = alias(PaymentFact, 'f');

/** A file is a batch or, in a list without batches, the lines of a project company. Released batches are left out. */
export async function listUnansweredSums(db: Db, orderId: string, versionId: string): Promise<FileSum[]> {
  const files = await db.many(
    sql`SELECT ${pick(company, 'projectCompanyId')}, ${pick(batch, 'batchNo', 'withdrawnBy')},
               COALESCE(${batch.amount}, ${company.amount}) ${AS.text('amount')},
               COALESCE(${batch.downloads} > 0, NOT (${company.awaitsDownload} <=> 1)) ${AS.numeric('downloaded')}
          FROM ${company}
          LEFT JOIN ${batch} ON ${batch.paymentOrderId} = ${orderId} AND ${batch.paymentOrderVersionId} = ${versionId}
           AND ${batch.projectCompanyId} = ${company.projectCompanyId}
         WHERE ${company.paymentOrderVersionId} = ${versionId} AND ${batch.releasedBy} IS NULL`,
  );
  // Until the first result, the stored sums are right, and no line is read.
  const unanswered = (await hasResults(db, orderId)) ? await sumUnansweredLines(db, versionId) : files;
  const keyOf = (one: (typeof unanswered)[number]) => `${one.projectCompanyId} ${one.batchNo}`;
  const amounts = new Map(unanswered.map((one) => [keyOf(one), one.amount]));
  return files.map((file) => ({
    amount: amounts.get(keyOf(file)) ?? '0.00',
    isDownloaded: Number(file.downloaded) === 1,
    isWithdrawn: file.withdrawnBy !== null,
  }));
}

async function hasResults(db: Db, orderId: string): Promise<boolean> {
  const { found } = await db.one(
    sql`SELECT (EXISTS (SELECT 1 FROM ${payment.by('idx_payment_order')} WHERE ${payment.paymentOrderId} = ${orderId})
            OR EXISTS (SELECT 1 FROM ${failure.by('idx_payment_failure_order')} WHERE ${failure.paymentOrderId} = ${orderId}))
           ${AS.numeric('found')}`,
  );
  return Number(found) === 1;
}

/** A bill keeps its lock until the release that follows its result. */
function sumUnansweredLines(db: Db, versionId: string) {
  return db.many(
    sql`SELECT ${pick(line, 'projectCompanyId', 'batchNo')}, SUM(${line.amount}) ${AS.text('amount')}
          FROM ${lock.by('idx_bill_lock_version')}
          STRAIGHT_JOIN ${line.by('PRIMARY')} ON ${line.orderBillId} = ${lock.orderBillId}
         WHERE ${lock.paymentOrderVersionId} = ${versionId} AND ${is(lock.lockStatus, 'ACTIVE')}
         GROUP BY ${line.projectCompanyId}, ${line.batchNo}`,
  );
}
