/** Reads failed transfers, and the debits that could have paid them after all (AUD-7). */

import type { Db } from '../../db.ts';
import { BankLine } from '../../entities/bank.ts';
import { BankAccount } from '../../entities/bank-account.ts';
import { OrderBill } from '../../entities/payment.ts';
import { PaymentBatch, PaymentTransfer } from '../../entities/payment-batch.ts';
import { PaymentList, PaymentListLine } from '../../entities/payment-list.ts';
import { PaymentFailure } from '../../entities/payment-result.ts';
import { UnmatchedResult } from '../../entities/unmatched-result.ts';
import { AS, alias, is, pick, type RowOf, sql } from '../../statement.ts';

const bankLine = alias(BankLine, 'bank_line');
const batch = alias(PaymentBatch, 'b');
const bill = alias(OrderBill, 'o');
const failure = alias(PaymentFailure, 'failure');
const line = alias(PaymentListLine, 'line');
const list = alias(PaymentList, 'pl');
const payee = alias(BankAccount, 'payee');
const bankResult = alias(UnmatchedResult, 'u');
const transfer = alias(PaymentTransfer, 't');

const FAILURE = sql`${pick(line, 'orderBillId')}, ${pick(transfer, 'reference', 'amount')}, ${pick(payee, 'holder', 'lastFour')},
  ${pick(batch, 'paymentOrderVersionId', 'projectCompanyId', 'batchNo', 'payingAccountId')}, ${batch.amount.as('batchAmount')},
  ${list.createTime.as('sentTime')}, ${pick(failure, 'failedTime')},
  (SELECT COUNT(*) FROM ${bankResult.by('idx_unmatched_order_bill')}
    WHERE ${bankResult.orderBillId} = ${bill.id} AND ${bankResult.bookedEventId} = ${failure.eventId}
      AND ${is(bankResult.source, ['FILE', 'API'])} AND ${failure.returned} = 0) ${AS.numeric('resultsFromBank')}`;

/** Leaves out the bills of lists without accounts, which have no transfers. */
export function listFailures(db: Db, orderBillIds: readonly string[]): Promise<RowOf<typeof FAILURE>[]> {
  return db.many(
    sql`SELECT ${FAILURE} FROM ${bill.by('PRIMARY')}
          STRAIGHT_JOIN ${failure.by('idx_payment_failure_bill')}
             ON ${failure.partnerBillId} = ${bill.partnerBillId} AND ${failure.orderBillId} = ${bill.id}
          STRAIGHT_JOIN ${line.by('PRIMARY')} ON ${line.orderBillId} = ${bill.id}
          STRAIGHT_JOIN ${list.by('PRIMARY')} ON ${list.paymentOrderVersionId} = ${line.paymentOrderVersionId}
          STRAIGHT_JOIN ${transfer.by('uk_transfer_reference')} ON ${transfer.reference} = ${line.transferReference}
          STRAIGHT_JOIN ${batch.by('PRIMARY')}
             ON ${batch.paymentOrderId} = ${transfer.paymentOrderId} AND ${batch.batchNo} = ${transfer.batchNo}
          STRAIGHT_JOIN ${payee.by('PRIMARY')} ON ${payee.id} = ${transfer.payeeId}
         WHERE ${bill.id} IN (${orderBillIds})`,
  );
}

const DEBIT = sql`${pick(bankLine, 'accountId', 'day', 'amount', 'state', 'subject', 'reference')},
  ${pick(bankLine, 'counterparty', 'lastFour', 'remark')}`;

/**
 * The debits since a day that are not matched, that a clerk has matched without any evidence, or that count for one of
 * these transfers or batches.
 */
export function listDoubtfulDebits(
  db: Db,
  accountIds: readonly string[],
  firstDay: string,
  keys: readonly string[],
  limit: number,
): Promise<RowOf<typeof DEBIT>[]> {
  const isRecentDebit = sql`${bankLine.day} >= ${firstDay} AND ${bankLine.amount} < 0`;
  return db.many(
    sql`SELECT ${DEBIT} FROM ${bankLine.by('idx_bank_line_state')}
         WHERE ${bankLine.accountId} IN (${accountIds}) AND ${is(bankLine.state, ['OPEN', 'OTHER'])} AND ${isRecentDebit}
        UNION ALL SELECT ${DEBIT} FROM ${bankLine.by('idx_bank_line_counts')}
         WHERE (${bankLine.countsFor} IS NULL OR ${bankLine.countsFor} IN (${keys}))
           AND ${is(bankLine.state, 'MATCHED')} AND ${isRecentDebit}
        LIMIT ${limit}`,
  );
}
