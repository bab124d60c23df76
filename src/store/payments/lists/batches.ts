/** Statements on batches and their transfers (TRF-1 to TRF-6). Every write needs the row of the order. */

import { type ObstacleCode, readObstacles } from '../../../domain/obstacles/obstacles.ts';
import type { OpenTransfer } from '../../../domain/payments/lists/batch-rows.ts';
import type { BillOfTransfer } from '../../../domain/payments/results/answered-batches.ts';
import type { Db } from '../../db.ts';
import { BankAccount } from '../../entities/bank-account.ts';
import { OrderBill, PaymentOrderTable } from '../../entities/payment.ts';
import { PaymentBatch, PaymentTransfer } from '../../entities/payment-batch.ts';
import { PaymentListCompany, PaymentListLine } from '../../entities/payment-list.ts';
import { UnmatchedResult } from '../../entities/unmatched-result.ts';
import { obstaclesInOrder } from '../../obstacles/bill-obstacles.ts';
import { openNumberToPay } from '../../payees/account-numbers.ts';
import type { SecretKey } from '../../secret-box.ts';
import {
  AS,
  alias,
  assign,
  insertInto,
  is,
  type Picked,
  pick,
  type RowOf,
  type Statement,
  sql,
} from '../../statement.ts';
import { saverIfInFen, templateIdOf } from './bank-templates.ts';

const account = alias(BankAccount, 'account');
const batch = alias(PaymentBatch, 'payment_batch');
const bill = alias(OrderBill, 'o');
const company = alias(PaymentListCompany, 'company');
const line = alias(PaymentListLine, 'line');
const order = alias(PaymentOrderTable, 'its_order');
const bankResult = alias(UnmatchedResult, 'u');
const transfer = alias(PaymentTransfer, 't');

export interface BatchKey {
  readonly paymentOrderId: string;
  readonly batchNo: number;
}

const SUMS = sql`${pick(batch, 'paymentOrderId', 'batchNo', 'paymentOrderVersionId', 'projectCompanyId')},
  ${pick(batch, 'payingAccountId', 'payeeBanks', 'transferCount', 'amount')}`;
export type BatchSums = RowOf<typeof SUMS>;

const ACCOUNT = pick(account, 'holder', 'bankName', 'bankCode', 'sealedNumber', 'fingerprint', 'lastFour');
const COLUMNS = sql`${SUMS}, ${pick(batch, 'templateId', 'writtenTime', 'fileVersion', 'downloads', 'downloadedBy', 'downloadTime')},
  ${pick(batch, 'withdrawnBy', 'withdrawalReason', 'releasedBy')}, ${pick(company, 'projectCompanyName')},
  ${ACCOUNT}, ${pick(account, 'customerNo')}, ${templateIdOf(batch.payingAccountId)} ${AS.textOrNull('newestTemplateId')},
  ${saverIfInFen(sql`COALESCE(${batch.templateId}, ${templateIdOf(batch.payingAccountId)})`)} ${AS.textOrNull('inFenBy')}`;
/** The account is the paying one. */
export type Batch = RowOf<typeof COLUMNS>;

/** Of all versions of the order, by number. */
export function listBatches(db: Db, paymentOrderId: string): Promise<Batch[]> {
  return db.many(
    sql`SELECT ${COLUMNS} FROM ${batch}
          STRAIGHT_JOIN ${account.by('PRIMARY')} ON ${account.id} = ${batch.payingAccountId}
          STRAIGHT_JOIN ${company.by('PRIMARY')} ON ${company.paymentOrderVersionId} = ${batch.paymentOrderVersionId}
           AND ${company.projectCompanyId} = ${batch.projectCompanyId}
         WHERE ${batch.paymentOrderId} = ${paymentOrderId} ORDER BY ${batch.batchNo}`,
  );
}

export function listBatchSums(db: Db, paymentOrderId: string): Promise<BatchSums[]> {
  return db.many(
    sql`SELECT ${SUMS} FROM ${batch} WHERE ${batch.paymentOrderId} = ${paymentOrderId} ORDER BY ${batch.batchNo}`,
  );
}

export type NewTransfer = BatchKey &
  Picked<typeof transfer, 'lineNo' | 'reference' | 'payeeId' | 'amount' | 'purpose'>;

/** @param sums those of the new and the grown batches, with these transfers */
export async function insertTransfers(
  db: Db,
  transfers: readonly NewTransfer[],
  sums: readonly BatchSums[],
): Promise<void> {
  await db.changeExactly(
    transfers.length,
    'writing transfers',
    insertInto(
      PaymentTransfer,
      transfers.map((one) => ({ ...one })),
    ),
  );
  await db.change(
    sql`${insertInto(PaymentBatch, sums)} ON DUPLICATE KEY UPDATE
          ${batch.transferCount} = VALUES(${batch.transferCount}), ${batch.amount} = VALUES(${batch.amount})`,
  );
}

function isOf(row: typeof batch | typeof transfer, { paymentOrderId, batchNo }: BatchKey): Statement {
  return sql`${row.paymentOrderId} = ${paymentOrderId} AND ${row.batchNo} = ${batchNo}`;
}

/** With the payees' whole numbers. @throws Failure `SECRET_KEY_MISSING` */
export async function listTransfers(
  db: Db,
  keys: readonly SecretKey[],
  key: BatchKey,
): Promise<OpenTransfer[]> {
  const rows = await db.many(
    sql`SELECT ${pick(transfer, 'lineNo', 'reference', 'amount', 'purpose')}, ${ACCOUNT}, ${pick(account, 'province', 'city')}
          FROM ${transfer.by('PRIMARY')}
          STRAIGHT_JOIN ${account.by('PRIMARY')} ON ${account.id} = ${transfer.payeeId}
         WHERE ${isOf(transfer, key)} ORDER BY ${transfer.lineNo}`,
  );
  return rows.map(({ sealedNumber, fingerprint, lastFour, ...row }) => ({
    ...row,
    accountNo: openNumberToPay(keys, { sealedNumber, fingerprint, lastFour }),
  }));
}

export function listBillsOfBatch(db: Db, key: BatchKey) {
  return listBills(
    db,
    sql`${transfer.by('PRIMARY')}
        STRAIGHT_JOIN ${line.by('idx_list_line_transfer')} ON ${line.transferReference} = ${transfer.reference}`,
    isOf(transfer, key),
  );
}

/** A bill on a payment list without batches has none. */
export async function listBatchesOfBills(db: Db, orderBillIds: readonly string[]): Promise<BatchKey[]> {
  const rows = await db.many(
    sql`SELECT DISTINCT ${pick(bill, 'paymentOrderId')}, ${pick(line, 'batchNo')} FROM ${line.by('PRIMARY')}
          STRAIGHT_JOIN ${bill.by('PRIMARY')} ON ${bill.id} = ${line.orderBillId}
         WHERE ${line.orderBillId} IN (${orderBillIds})`,
  );
  return rows.flatMap(({ paymentOrderId, batchNo }) => (batchNo === null ? [] : { paymentOrderId, batchNo }));
}

export function listBillsByTransfer(db: Db, key: BatchKey): Promise<BillOfTransfer[]> {
  return db.many(
    sql`SELECT ${pick(transfer, 'lineNo')}, ${pick(line, 'orderBillId', 'amount')} FROM ${transfer.by('PRIMARY')}
          STRAIGHT_JOIN ${line.by('idx_list_line_transfer')} ON ${line.transferReference} = ${transfer.reference}
         WHERE ${isOf(transfer, key)} ORDER BY ${transfer.lineNo}`,
  );
}

export function listBillsOfList(db: Db, versionId: string, companyIds: readonly string[]) {
  return listBills(
    db,
    line.by('idx_list_line_company'),
    sql`${line.paymentOrderVersionId} = ${versionId} AND ${line.projectCompanyId} IN (${companyIds})`,
  );
}

/** The orders that may wait for results. */
export async function listApprovedOrderIds(db: Db): Promise<string[]> {
  const rows = await db.many(
    sql`SELECT ${pick(order, 'id')} FROM ${order}
         WHERE ${is(order.orderStatus, 'OPEN')} AND ${is(order.auditStatus, 'APPROVED')} AND ${order.deleted} = 0`,
  );
  return rows.map(({ id }) => id);
}

export interface BillOfFile extends Picked<typeof line, 'orderBillId' | 'platformStationNo' | 'amount'> {
  readonly platformStationId: string;
  /** A result is or was booked. */
  readonly isAnswered: boolean;
  readonly obstacles: readonly ObstacleCode[];
}

async function listBills(db: Db, lines: Statement, condition: Statement): Promise<BillOfFile[]> {
  const rows = await db.many(
    sql`SELECT ${pick(line, 'orderBillId', 'platformStationNo', 'amount')}, ${pick(bill, 'platformStationId')},
               (SELECT COUNT(${bankResult.bookedEventId}) FROM ${bankResult.by('idx_unmatched_order_bill')}
                 WHERE ${bankResult.orderBillId} = ${line.orderBillId}) ${AS.numeric('booked')},
               ${obstaclesInOrder(bill)} ${AS.text('obstacles')}
          FROM ${lines} STRAIGHT_JOIN ${bill.by('PRIMARY')} ON ${bill.id} = ${line.orderBillId}
         WHERE ${condition}`,
  );
  return rows.map(({ booked, obstacles, ...row }) => ({
    ...row,
    isAnswered: Number(booked) > 0,
    obstacles: readObstacles(obstacles),
  }));
}

async function update(db: Db, key: BatchKey, set: Statement, condition: Statement): Promise<void> {
  await db.changeExactly(
    1,
    'changing a batch',
    sql`UPDATE ${batch} SET ${set} WHERE ${isOf(batch, key)} AND ${condition}`,
  );
}

const IS_LIVE = sql`${batch.withdrawnBy} IS NULL`;

export function takeTemplateIfLive(db: Db, one: Batch, fileVersion: number): Promise<void> {
  return update(
    db,
    one,
    assign(batch, { templateId: one.newestTemplateId, writtenTime: sql`NOW(3)`, fileVersion }),
    IS_LIVE,
  );
}

export function countDownloadIfLive(db: Db, one: Batch, actor: string): Promise<void> {
  const set = assign(batch, {
    downloads: one.downloads + 1,
    downloadedBy: one.downloadedBy ?? actor,
    downloadTime: sql`COALESCE(${batch.downloadTime}, NOW(3))`,
  });
  return update(db, one, set, sql`${IS_LIVE} AND ${batch.downloads} = ${one.downloads}`);
}

export function withdrawIfLive(
  db: Db,
  key: BatchKey,
  withdrawnBy: string,
  withdrawalReason: string,
): Promise<void> {
  return update(db, key, assign(batch, { withdrawnBy, withdrawalReason }), IS_LIVE);
}

export function markReleasedIfWithdrawn(db: Db, key: BatchKey, releasedBy: string): Promise<void> {
  return update(
    db,
    key,
    assign(batch, { releasedBy }),
    sql`NOT (${IS_LIVE}) AND ${batch.releasedBy} IS NULL`,
  );
}
