/**
 * Gives out bank files, and records this before the first byte is sent (TRF-3, TRF-12).
 *
 * Protected by: the orders' rows, so of two cashiers only one gets a file without a warning. The bills are checked
 * between two transactions, because that takes long for a large order.
 */

import { compareIds } from '../../../domain/ids.ts';
import { shanghaiTime } from '../../../domain/month.ts';
import { rowsOfBatch } from '../../../domain/payments/lists/batch-rows.ts';
import { writeForm } from '../../../files/write/form.ts';
import type { Db } from '../../../store/db.ts';
import { writeMark } from '../../../store/installation/data-marks.ts';
import { isoInstant } from '../../../store/instant.ts';
import { openNumberToPay } from '../../../store/payees/account-numbers.ts';
import { type FileDownload, findListDownloadsOfBatches } from '../../../store/payments/hold/downloads.ts';
import { findLayout } from '../../../store/payments/lists/bank-templates.ts';
import {
  type Batch,
  countDownloadIfLive,
  listBatches,
  listBillsOfBatch,
  listTransfers,
} from '../../../store/payments/lists/batches.ts';
import { listDownloadedCompanies } from '../../../store/payments/lists/payment-list-lines.ts';
import type { Store } from '../../../store/store.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { requireNoHoldOrGap } from '../hold/require-no-hold.ts';
import { noSuchBatch, refuse } from '../refusals.ts';
import { takeTemplate } from './bank-templates.ts';
import { auditBatch, lockBatches } from './change-batch.ts';
import { checkFiles, type Findings } from './check-files.ts';
import {
  auditOfBlocked,
  type DownloadConfirmation,
  type FileForBank,
  LIST_NAME,
  requireConfirmed,
} from './confirm-download.ts';
import { batchWithdrawn } from './sent-to-bank.ts';

interface BatchDownload extends DownloadConfirmation {
  /** A `batchNo` of null means all of the order that are not withdrawn. */
  readonly wanted: readonly { readonly paymentOrderId: string; readonly batchNo: number | null }[];
  readonly actor: string;
}

export type BatchOfOrder = Batch & { readonly orderNo: string };

/**
 * Gives all wanted batches, or none.
 * @throws RefusedError `BATCH_WITHDRAWN`, `NO_BANK_TEMPLATE`, `TEMPLATE_UNFIT`, `MAY_BE_AT_BANK`, `PAYMENT_STOPPED`, `BILLS_BLOCKED`, and those of a list
 */
export async function beginBatchDownload(store: Store, request: BatchDownload): Promise<BatchOfOrder[]> {
  await store.failover.marks.exchange();
  const checked = await store.transaction('find batches to download', (tx) => lockWanted(tx, request.wanted));
  const findings = await checkBatches(store, checked);
  await store.failover.marks.exchange();
  return store.transaction('download batches', async (tx) => {
    const live = await lockWanted(tx, checked);
    await requireConfirmed(tx, await describeBatches(tx, live, findings), request);
    await writeMark(tx, 'DOWNLOAD');
    return recordDownloads(tx, live, findings, request.actor);
  });
}

/** @returns by order, and within an order as they were wanted */
async function lockWanted(tx: Transaction, wanted: BatchDownload['wanted']): Promise<BatchOfOrder[]> {
  await requireNoHoldOrGap(tx);
  const live: BatchOfOrder[] = [];
  // All requests lock their orders in the same sequence.
  const sorted = wanted.toSorted((one, other) => compareIds(one.paymentOrderId, other.paymentOrderId));
  for (const [paymentOrderId, ofOrder] of Map.groupBy(sorted, (one) => one.paymentOrderId)) {
    const { orderNo, batches } = await lockBatches(tx, paymentOrderId, null);
    for (const { batchNo } of ofOrder) {
      const named = batches.filter((batch) => (batchNo ?? batch.batchNo) === batch.batchNo);
      if (named.length === 0) throw noSuchBatch(batchNo!);
      const own = named.filter(({ withdrawnBy }) => withdrawnBy === null);
      if (own.length === 0) throw batchWithdrawn(named[0]!);
      live.push(...own.map((batch) => ({ ...batch, orderNo })));
    }
  }
  requireTemplates(live);
  return live;
}

/** @throws RefusedError `NO_BANK_TEMPLATE` */
export function requireTemplates(batches: readonly Batch[]): void {
  const lacking = batches.find(({ newestTemplateId }) => newestTemplateId === null);
  if (lacking !== undefined)
    throw refuse('NO_BANK_TEMPLATE', {
      en: `The paying account of ${lacking.projectCompanyName} has no bank template. Set it up first.`,
      zh: `${lacking.projectCompanyName}的付款账户还没有银行模板，请先设置。`,
    });
}

export function checkBatches(store: Store, batches: readonly Batch[]): Promise<Findings[]> {
  return checkFiles(
    store,
    batches.map((batch) => ({ ...batch, listBills: (db) => listBillsOfBatch(db, batch) })),
  );
}

/** @param findings one for each batch, in the same order */
export async function describeBatches(
  db: Db,
  batches: readonly BatchOfOrder[],
  findings: readonly Findings[],
): Promise<FileForBank[]> {
  const downloadedParts = new Map<string, string[]>();
  const listDownloads = new Map<string, Map<number, FileDownload>>();
  for (const [versionId, own] of Map.groupBy(batches, (batch) => batch.paymentOrderVersionId)) {
    const parts = await listDownloadedCompanies(db, versionId);
    downloadedParts.set(versionId, parts);
    if (parts.length > 0)
      listDownloads.set(versionId, await findListDownloadsOfBatches(db, own[0]!.paymentOrderId, own));
  }
  return batches.map((batch, at) => {
    const ofList = listDownloads.get(batch.paymentOrderVersionId)?.get(batch.batchNo);
    const order = downloadedParts.size === 1 ? '' : `${batch.orderNo} `;
    return {
      ...batch,
      ...findings[at]!,
      name: { en: `${order}batch ${batch.batchNo}`, zh: `${order}第 ${batch.batchNo} 批` },
      isInOtherFile: downloadedParts.get(batch.paymentOrderVersionId)!.includes(batch.projectCompanyId),
      otherFile: ofList === undefined ? null : { ...ofList, name: LIST_NAME },
    };
  });
}

async function recordDownloads(
  tx: Transaction,
  live: readonly BatchOfOrder[],
  findings: readonly Findings[],
  actor: string,
): Promise<BatchOfOrder[]> {
  const written = [];
  for (const [paymentOrderId, own] of Map.groupBy(live, (one) => one.paymentOrderId)) {
    for (const batch of own) {
      // A download that fails for a missing key must not count.
      openNumberToPay(tx.secretKeys, batch);
      if (batch.templateId === null) await takeTemplate(tx, batch);
      await countDownloadIfLive(tx, batch, actor);
      const counted = { ...batch, downloads: batch.downloads + 1 };
      await auditBatch(
        tx,
        'PAYMENT_BATCH_DOWNLOAD',
        counted,
        { actor, reason: null },
        auditOfBlocked(findings[live.indexOf(batch)]!),
      );
    }
    for (const batch of await listBatches(tx, paymentOrderId))
      if (own.some(({ batchNo }) => batchNo === batch.batchNo))
        written.push({ ...batch, orderNo: own[0]!.orderNo });
  }
  return written;
}

/** It is written from stored values only. @param batch from `beginBatchDownload` */
export async function writeBatchFile(
  store: Store,
  orderNo: string,
  batch: Batch,
): Promise<{ format: string; bytes: Buffer }> {
  const layout = (await findLayout(store, batch.templateId!))!;
  const day = shanghaiTime(isoInstant(batch.writtenTime!)).slice(0, 10);
  const payer = { ...batch, accountNo: openNumberToPay(store.secretKeys, batch), day };
  const sheetName = layout.sheetName || `${orderNo} 第${batch.batchNo}批 ${batch.projectCompanyName}`;
  const rows = rowsOfBatch(layout, payer, await listTransfers(store, store.secretKeys, batch));
  return {
    format: layout.format,
    bytes: await writeForm({ ...layout, sheetName }, rows, batch.fileVersion ?? 1),
  };
}
