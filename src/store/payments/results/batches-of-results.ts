/** Finds the batches and the paying banks that the rows of a result file may concern (IMP-50, IMP-52). */
import { dayOf } from '../../../domain/month.ts';
import type { Branch } from '../../../domain/payees/banks.ts';
import type { DownloadedBatch, PayeeRow } from '../../../domain/payments/results/choose-batch.ts';
import { findRentMonths } from '../../../domain/payments/results/traces.ts';
import type { Db } from '../../db.ts';
import { BankAccount } from '../../entities/bank-account.ts';
import { PaymentOrderTable } from '../../entities/payment.ts';
import { PaymentBatch, PaymentTransfer } from '../../entities/payment-batch.ts';
import { PaymentListCompany, PaymentListLine } from '../../entities/payment-list.ts';
import { UnmatchedResult } from '../../entities/unmatched-result.ts';
import { isoInstant } from '../../instant.ts';
import { AS, alias, is, pick, sql } from '../../statement.ts';
import type { BatchKey } from '../lists/batches.ts';

const account = alias(BankAccount, 'account');
const batch = alias(PaymentBatch, 'payment_batch');
const company = alias(PaymentListCompany, 'company');
const line = alias(PaymentListLine, 'line');
const order = alias(PaymentOrderTable, 'its_order');
const bankResult = alias(UnmatchedResult, 'u');
const transfer = alias(PaymentTransfer, 't');

const IS_OF_BATCH = sql`${transfer.paymentOrderId} = ${batch.paymentOrderId} AND ${transfer.batchNo} = ${batch.batchNo}`;
const IS_APPROVED = sql`${is(order.orderStatus, 'OPEN')} AND ${is(order.auditStatus, 'APPROVED')} AND ${order.deleted} = 0`;
const FIRST_RESULT_TIME = sql`(SELECT MIN(COALESCE(${bankResult.resultTime}, ${bankResult.createTime}))
  FROM ${line.by('idx_list_line_transfer')}
  STRAIGHT_JOIN ${bankResult.by('idx_unmatched_order_bill')} ON ${bankResult.orderBillId} = ${line.orderBillId}
 WHERE ${line.transferReference} = ${transfer.reference} AND ${is(bankResult.status, 'BOOKED')})`;

export interface MatchingBatch extends BatchKey, DownloadedBatch {
  readonly orderNo: string;
  readonly projectCompanyName: string;
  readonly amount: string;
}

/**
 * The downloaded batches that may match the rows. Each has only the transfers whose amount and last four account digits
 * occur among the rows.
 */
export async function listMatchingBatches(
  db: Db,
  rows: readonly PayeeRow[],
  { projectCompanyId, paymentOrderId }: Partial<Record<'projectCompanyId' | 'paymentOrderId', string>> = {},
): Promise<MatchingBatch[]> {
  if (rows.length === 0) return [];
  const valuesOf = (name: 'amount' | 'lastFour') => [...new Set(rows.map((row) => row[name]))];
  const found = await db.many(
    sql`SELECT ${pick(batch, 'paymentOrderId', 'batchNo', 'transferCount', 'downloadTime')}, ${batch.amount.as('total')},
               ${pick(order, 'orderNo')}, ${pick(company, 'projectCompanyName')}, ${pick(transfer, 'amount', 'purpose')},
               ${pick(account, 'lastFour')}, ${FIRST_RESULT_TIME} ${AS.textOrNull('resultTime')},
               (${IS_APPROVED} AND ${batch.withdrawnBy} IS NULL) ${AS.numeric('isLive')}
          FROM ${batch} STRAIGHT_JOIN ${order.by('PRIMARY')} ON ${order.id} = ${batch.paymentOrderId}
          STRAIGHT_JOIN ${company.by('PRIMARY')} ON ${company.paymentOrderVersionId} = ${batch.paymentOrderVersionId}
           AND ${company.projectCompanyId} = ${batch.projectCompanyId}
          STRAIGHT_JOIN ${transfer.by('PRIMARY')} ON ${IS_OF_BATCH}
          STRAIGHT_JOIN ${account.by('PRIMARY')} ON ${account.id} = ${transfer.payeeId}
         WHERE ${batch.downloadTime} IS NOT NULL
           ${projectCompanyId === undefined ? sql`` : sql`AND ${batch.projectCompanyId} = ${projectCompanyId}`}
           ${paymentOrderId === undefined ? sql`` : sql`AND ${batch.paymentOrderId} = ${paymentOrderId}`}
           AND ${transfer.amount} IN (${valuesOf('amount')}) AND ${account.lastFour} IN (${valuesOf('lastFour')})`,
  );
  return [...Map.groupBy(found, (one) => `${one.paymentOrderId} ${one.batchNo}`).values()].map((own) => {
    const first = own[0]!;
    return {
      paymentOrderId: first.paymentOrderId,
      batchNo: first.batchNo,
      orderNo: first.orderNo,
      projectCompanyName: first.projectCompanyName,
      transferCount: first.transferCount,
      amount: first.total,
      downloadTime: isoInstant(first.downloadTime!),
      isCancelled: Number(first.isLive) === 0,
      transfers: own.map(({ lastFour, amount, purpose, resultTime }) => ({
        lastFour,
        amount,
        rentMonths: findRentMonths(purpose),
        resultDay: resultTime && dayOf(isoInstant(resultTime)),
      })),
    };
  });
}

/** The branches of the accounts that pay the transfers with these references. */
export async function listPayingBranches(db: Db, references: readonly string[]): Promise<Branch[]> {
  if (references.length === 0) return [];
  return db.many(
    sql`SELECT DISTINCT ${pick(account, 'bankName', 'bankCode')} FROM ${transfer.by('uk_transfer_reference')}
          STRAIGHT_JOIN ${batch.by('PRIMARY')} ON ${IS_OF_BATCH}
          STRAIGHT_JOIN ${account.by('PRIMARY')} ON ${account.id} = ${batch.payingAccountId}
         WHERE ${transfer.reference} IN (${references})`,
  );
}
