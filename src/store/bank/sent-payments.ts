/** Reads what the payment lists have asked the bank to pay: their sums, and their bills with their results. */

import { SUM_KEY, sumKeyOf } from '../../domain/bank/candidate.ts';
import type { Db } from '../db.ts';
import { JournalLine } from '../entities/bank.ts';
import { BankAccount } from '../entities/bank-account.ts';
import { OrderBill, PaymentOrderTable } from '../entities/payment.ts';
import { PaymentBatch, PaymentTransfer } from '../entities/payment-batch.ts';
import {
  PaymentList,
  PaymentListCompany,
  PaymentListLine,
  PaymentListWithdrawal,
} from '../entities/payment-list.ts';
import { PaymentFact, PaymentFailure } from '../entities/payment-result.ts';
import { UnmatchedResult } from '../entities/unmatched-result.ts';
import { referenceOf } from '../payments/lists/payment-list-lines.ts';
import { joinKeptNames, keptNames } from '../payments/orders/order-bill-names.ts';
import { isOpenUncertainFailure } from '../payments/results/bank-results.ts';
import { AS, alias, is, matches, outerAlias, pick, type RowOf, type Statement, sql } from '../statement.ts';
import { ASKED_TEXT, askedTexts } from '../text-in-sql.ts';
import type { Account } from './accounts.ts';
import { isOpenPayment } from './matches.ts';

const list = alias(PaymentList, 'pl');
const company = alias(PaymentListCompany, 'c');
const batch = outerAlias(PaymentBatch, 'b');
const withdrawal = alias(PaymentListWithdrawal, 'w');
const order = alias(PaymentOrderTable, 'po');
const line = alias(PaymentListLine, 'line');
const bill = alias(OrderBill, 'o');
const payee = outerAlias(BankAccount, 'payee');
const failure = alias(PaymentFailure, 'x');
const fact = alias(PaymentFact, 'f');
const entry = alias(JournalLine, 'j');
const uncertain = alias(UnmatchedResult, 'u');

const SENT = sql`${pick(company, 'paymentOrderVersionId', 'projectCompanyId')}, ${pick(list, 'paymentOrderId', 'createTime')},
  ${pick(order, 'orderNo')}, ${pick(batch, 'batchNo', 'payingAccountId')},
  COALESCE(${batch.amount}, ${company.amount}) ${AS.text('amount')}, COALESCE(${batch.transferCount}, ${company.billCount}) ${AS.numeric('count')},
  (${batch.withdrawnBy} IS NULL AND COALESCE(${batch.downloads}, 1) > 0 AND NOT EXISTS (SELECT 1 FROM ${withdrawal}
    WHERE ${withdrawal.paymentOrderVersionId} = ${list.paymentOrderVersionId})) ${AS.numeric('isAtBank')}`;
export type SentSum = RowOf<typeof SENT>;

function listSums(db: Db, lists: Statement, condition: Statement): Promise<SentSum[]> {
  return db.many(
    sql`SELECT ${SENT} FROM ${lists} STRAIGHT_JOIN ${company} ON ${company.paymentOrderVersionId} = ${list.paymentOrderVersionId}
          STRAIGHT_JOIN ${order} ON ${order.id} = ${list.paymentOrderId}
          LEFT JOIN ${batch} ON ${batch.paymentOrderId} = ${list.paymentOrderId}
           AND ${batch.paymentOrderVersionId} = ${list.paymentOrderVersionId} AND ${batch.projectCompanyId} = ${company.projectCompanyId}
         WHERE ${condition}`,
  );
}

export function listSumsSince(db: Db, { companyIds, versionIds }: Account, day: string): Promise<SentSum[]> {
  return listSums(
    db,
    list.by('idx_payment_list_time'),
    sql`${list.createTime} >= ${day} AND ${company.projectCompanyId} IN (${companyIds})
        AND (${batch.batchNo} IS NULL OR ${batch.payingAccountId} IN (${versionIds}))`,
  );
}

/** By key; also the other sums of the same lists. */
export async function findSentSums(db: Db, keys: readonly string[]): Promise<Map<string, SentSum>> {
  const versionIds = [...new Set(keys.flatMap((key) => SUM_KEY.exec(key)?.[1] ?? []))];
  const found = await listSums(db, list.by('PRIMARY'), sql`${list.paymentOrderVersionId} IN (${versionIds})`);
  return new Map(found.map((one) => [sumKeyOf(one), one]));
}

const PAID = sql`${pick(entry, 'sumKey')}, SUM(${entry.amount}) ${AS.text('booked')}, MAX(${entry.day}) ${AS.text('day')},
  SUM(IF(${isOpenPayment(entry)}, ${entry.amount}, 0)) ${AS.text('unmatched')}, COALESCE(MAX(${entry.matchId}), 0) ${AS.text('lastMatchId')}`;

export function sumPaymentsOf(db: Db, keys: readonly string[]): Promise<RowOf<typeof PAID>[]> {
  return db.many(
    sql`SELECT ${PAID} FROM ${entry.by('idx_journal_sum')}
         WHERE ${entry.sumKey} IN (${keys}) AND ${is(entry.kind, 'PAID')} GROUP BY ${entry.sumKey}`,
  );
}

const LISTED = sql`${pick(line, 'orderBillId', 'paymentOrderVersionId', 'projectCompanyId', 'batchNo', 'amount')}, ${referenceOf(line)} ${AS.text('reference')}`;
const FAILED = sql`${LISTED}, ${pick(failure, 'returned')}`;

/**
 * The bills that have failed, or have come back without a booked payment. A failure that may not be final counts too,
 * so that the statement is compared with it (RES-16).
 */
export function listFailedBills(db: Db, sums: readonly SentSum[]): Promise<RowOf<typeof FAILED>[]> {
  const orderIds = sums.map((one) => one.paymentOrderId);
  return db.many(
    sql`SELECT DISTINCT ${FAILED} FROM ${failure.by('idx_payment_failure_order')}
          STRAIGHT_JOIN ${line.by('PRIMARY')} ON ${line.orderBillId} = ${failure.orderBillId}
         WHERE ${failure.paymentOrderId} IN (${orderIds})
           AND (SELECT COUNT(*) FROM ${fact.by('uk_payment_event')} WHERE ${fact.eventId} = ${failure.eventId}) = 0
        UNION SELECT ${LISTED}, 0 FROM ${uncertain.by('idx_unmatched_status')}
          STRAIGHT_JOIN ${line.by('PRIMARY')} ON ${line.orderBillId} = ${uncertain.orderBillId}
         WHERE ${isOpenUncertainFailure(uncertain)} AND ${uncertain.paymentOrderId} IN (${orderIds})`,
  );
}

const BILL = sql`${LISTED}, ${pick(bill, 'partnerOrgId', 'paymentOrderId', 'platformStationId', 'billYearMonth')},
  ${pick(keptNames, 'payeeId')}, ${pick(payee, 'lastFour')}, COALESCE(${payee.holder}, ${line.householdName}) ${AS.textOrNull('holder')},
  COALESCE((SELECT MAX(${failure.failedTime}) FROM ${failure.by('idx_payment_failure_bill')}
    WHERE ${failure.partnerBillId} = ${bill.partnerBillId} AND ${failure.orderBillId} = ${bill.id}),
   (SELECT MAX(COALESCE(${uncertain.resultTime}, ${uncertain.createTime})) FROM ${uncertain.by('idx_unmatched_order_bill')}
    WHERE ${uncertain.orderBillId} = ${bill.id} AND ${isOpenUncertainFailure(uncertain)})) ${AS.textOrNull('failedTime')}`;
export type SentBill = RowOf<typeof BILL>;

function listBills(db: Db, indexedTable: Statement, condition: Statement): Promise<SentBill[]> {
  return db.many(
    sql`SELECT ${BILL} FROM ${indexedTable}
          STRAIGHT_JOIN ${bill.by('PRIMARY')} ON ${bill.id} = ${line.orderBillId} ${joinKeptNames(bill.id)}
          LEFT JOIN ${payee.by('PRIMARY')} ON ${payee.id} = ${keptNames.payeeId} WHERE ${condition}`,
  );
}

export async function listSentBills(db: Db, references: readonly string[]): Promise<SentBill[]> {
  if (references.length === 0) return [];
  return [
    ...(await listBills(
      db,
      line.by('idx_list_line_transfer'),
      sql`${line.transferReference} IN (${references}) ORDER BY ${line.billYearMonth}`,
    )),
    ...(await listBills(
      db,
      line.by('uk_list_line_reference'),
      sql`${line.reference} IN (${references}) AND ${line.batchNo} IS NULL`,
    )),
  ];
}

const transfer = alias(PaymentTransfer, 't');

export async function listReferencesOfSum(
  db: Db,
  { paymentOrderId, paymentOrderVersionId, projectCompanyId, batchNo }: SentSum,
): Promise<string[]> {
  const rows = await db.many(
    batchNo === null
      ? sql`SELECT ${pick(line, 'reference')} FROM ${line} WHERE ${matches(line, { paymentOrderVersionId, projectCompanyId })}`
      : sql`SELECT ${pick(transfer, 'reference')} FROM ${transfer} WHERE ${matches(transfer, { paymentOrderId, batchNo })}`,
  );
  return rows.map(({ reference }) => reference);
}

/** The references of these stations or households in the lists of these sums. */
export async function listReferencesOfPeople(
  db: Db,
  sums: readonly SentSum[],
  stationIds: readonly string[],
  names: readonly string[],
): Promise<string[]> {
  const found: string[] = [];
  const stations = sql`JSON_TABLE(${JSON.stringify([...new Set(stationIds)])}, '$[*]'
    COLUMNS (id BIGINT UNSIGNED PATH '$')) v`;
  // The joins look each station and name up. With IN, MySQL may read the whole list when its estimates are wrong.
  for (const versionId of new Set(sums.map((one) => one.paymentOrderVersionId))) {
    const rows = await db.many(
      sql`SELECT ${referenceOf(line)} ${AS.text('reference')} FROM ${stations}
            STRAIGHT_JOIN ${bill.by('uk_order_bill')}
              ON ${bill.paymentOrderVersionId} = ${versionId} AND ${bill.platformStationId} = v.id
            STRAIGHT_JOIN ${line.by('PRIMARY')} ON ${line.orderBillId} = ${bill.id}
          UNION ALL SELECT ${referenceOf(line)} FROM ${askedTexts(names)}
            STRAIGHT_JOIN ${line.by('idx_list_line_household')}
              ON ${line.paymentOrderVersionId} = ${versionId} AND ${line.householdName} = ${ASKED_TEXT}`,
    );
    found.push(...rows.map(({ reference }) => reference));
  }
  return found;
}
