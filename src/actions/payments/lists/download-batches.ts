/**
 * Gives out bank files, and records this before the first byte is sent (TRF-3, TRF-12).
 *
 * Protected by: the orders' rows, so of two cashiers only one gets a file without a warning.
 */

import { compareIds } from '../../../domain/ids.ts';
import { shanghaiTime } from '../../../domain/month.ts';
import { OBSTACLE_WORDS, OBSTACLES, type ObstacleCode } from '../../../domain/obstacles/obstacles.ts';
import { ACCOUNT_NOTICE_WORDS, type AccountChange } from '../../../domain/payments/account-gaps.ts';
import { rowsOfBatch } from '../../../domain/payments/lists/batch-rows.ts';
import type { Text } from '../../../domain/text.ts';
import { isFinalRefusal } from '../../../errors/errors.ts';
import { writeForm } from '../../../files/write/form.ts';
import type { Db } from '../../../store/db.ts';
import { isListBeforeHold } from '../../../store/installation/payment-holds.ts';
import { isoInstant } from '../../../store/instant.ts';
import { openNumberToPay } from '../../../store/payees/account-numbers.ts';
import { findLayout } from '../../../store/payments/lists/bank-templates.ts';
import {
  type Batch,
  countDownloadIfLive,
  listBatches,
  listBillsOfBatch,
  listTransfers,
} from '../../../store/payments/lists/batches.ts';
import { findAccountChanges } from '../../../store/payments/orders/kept-accounts.ts';
import type { Store } from '../../../store/store.ts';
import { requireNoHold } from '../hold/require-no-hold.ts';
import { listWaitingOrders } from '../orders/next-errand.ts';
import { refuse } from '../refusals.ts';
import { requireFittingTemplate, takeTemplate } from './bank-templates.ts';
import { auditBatch, lockBatches } from './change-batch.ts';
import { batchWithdrawn } from './sent-to-bank.ts';

const NAMED_STATIONS_MAX = 20;

interface BatchDownload {
  /** A `batchNo` of null means all of the order that are not withdrawn. */
  readonly wanted: readonly { readonly paymentOrderId: string; readonly batchNo: number | null }[];
  /** The person has seen the warning. */
  readonly isAgain: boolean;
  readonly actor: string;
}

export type BatchOfOrder = Batch & { readonly orderNo: string };

/**
 * Gives all wanted batches, or none.
 * @throws RefusedError `BATCH_WITHDRAWN`, `NO_BANK_TEMPLATE`, `TEMPLATE_UNFIT`, `MAY_BE_AT_BANK`, `PAYMENT_STOPPED`, `BILLS_BLOCKED`, and those of a list
 */
export function beginBatchDownload(
  store: Store,
  { wanted, isAgain, actor }: BatchDownload,
): Promise<BatchOfOrder[]> {
  return store.transaction('download batches', async (tx) => {
    await requireNoHold(tx);
    const live: BatchOfOrder[] = [];
    // All requests lock their orders in the same sequence.
    for (const one of wanted.toSorted((one, other) => compareIds(one.paymentOrderId, other.paymentOrderId))) {
      const { orderNo, batches } = await lockBatches(tx, one.paymentOrderId, one.batchNo);
      const own = batches.filter(({ withdrawnBy }) => withdrawnBy === null);
      if (own.length === 0) throw batchWithdrawn(batches[0]!);
      live.push(...own.map((batch) => ({ ...batch, orderNo })));
    }
    await checkBatches(tx, live, isAgain);
    const written = [];
    for (const [paymentOrderId, own] of Map.groupBy(live, (one) => one.paymentOrderId)) {
      for (const batch of own) {
        // A download that fails for a missing key must not count.
        openNumberToPay(store.secretKeys, batch);
        if (batch.templateId === null) await takeTemplate(tx, batch);
        await countDownloadIfLive(tx, batch, actor);
        const counted = { ...batch, downloads: batch.downloads + 1 };
        await auditBatch(tx, 'PAYMENT_BATCH_DOWNLOAD', counted, { actor, reason: null });
      }
      for (const batch of await listBatches(tx, paymentOrderId))
        if (own.some(({ batchNo }) => batchNo === batch.batchNo))
          written.push({ ...batch, orderNo: own[0]!.orderNo });
    }
    return written;
  });
}

async function checkBatches(db: Db, batches: readonly BatchOfOrder[], isAgain: boolean): Promise<void> {
  const lacking = batches.find(({ newestTemplateId }) => newestTemplateId === null);
  if (lacking !== undefined)
    throw refuse('NO_BANK_TEMPLATE', {
      en: `The paying account of ${lacking.projectCompanyName} has no bank template. Set it up first.`,
      zh: `${lacking.projectCompanyName}的付款账户还没有银行模板，请先设置。`,
    });
  const isOneOrder = batches.every(({ orderNo }) => orderNo === batches[0]!.orderNo);
  const files = batches.map((batch) => {
    const order = isOneOrder ? '' : `${batch.orderNo} `;
    const name = { en: `${order}batch ${batch.batchNo}`, zh: `${order}第 ${batch.batchNo} 批` };
    return { ...batch, name, listBills: () => listBillsOfBatch(db, batch) };
  });
  if (!isAgain) await warnOfWrongPayment(db, files);
}

/**
 * The files that nobody has downloaded: the batches of approved orders, and the orders that have none or none yet.
 * `refusal` is what a download of the batch would answer now.
 */
export async function listDueFiles(store: Store) {
  const files = [];
  for (const order of (await listWaitingOrders(store)).reverse()) {
    if (order.next.errand !== 'MAKE_LIST' && order.next.errand !== 'DOWNLOAD_FILES') continue;
    const listed = order.next.errand === 'MAKE_LIST' ? [] : await listBatches(store, order.id);
    const due = listed.filter(
      (one) =>
        one.paymentOrderVersionId === order.publishedId && one.withdrawnBy === null && one.downloads === 0,
    );
    for (const batch of due.length === 0 ? [null] : due) {
      const check = async () => {
        await requireNoHold(store);
        if (batch === null) return;
        await checkBatches(store, [{ ...batch, orderNo: order.orderNo }], false);
        if (batch.templateId === null) await requireFittingTemplate(store, batch);
      };
      const refusal = await check().then(
        () => null,
        (error) => (isFinalRefusal(error) ? error : Promise.reject(error)),
      );
      files.push({ order, batch, refusal });
    }
  }
  return files;
}

/** The downloaded batches of the orders that still await results, without withdrawn batches (TRF-20). */
export async function listDownloadedFiles(db: Db) {
  const files = [];
  for (const order of (await listWaitingOrders(db)).reverse()) {
    if (order.step !== 'BANK' || order.next.errand === 'REVISE') continue;
    for (const batch of await listBatches(db, order.id)) {
      const isLive = batch.paymentOrderVersionId === order.publishedId && batch.withdrawnBy === null;
      if (isLive && batch.downloadTime !== null) files.push({ order, batch });
    }
  }
  return files;
}

/** A batch, or a payment list. */
interface FileForBank
  extends Pick<Batch, 'paymentOrderVersionId' | 'downloads' | 'downloadedBy' | 'downloadTime'> {
  readonly name: Text;
  listBills(): ReturnType<typeof listBillsOfBatch>;
}

export async function warnOfWrongPayment(db: Db, files: readonly FileForBank[]): Promise<void> {
  const warned: Text[] = [];
  const stationsByReason = new Map<ObstacleCode | AccountChange, Set<string | null>>();
  for (const file of files) {
    // The download of a list from before a restore may be lost.
    const isOld = await isListBeforeHold(db, file.paymentOrderVersionId);
    const bills = await file.listBills();
    const hasBankResult = bills.some(
      (bill) => bill.isAnswered || bill.obstacles.includes('UNMATCHED_RESULT'),
    );
    if (isOld || file.downloads > 0 || hasBankResult) warned.push(whyAtBank(file, isOld));
    // The file pays the accounts that the order has kept, even if others have replaced them since.
    const changes = await findAccountChanges(
      db,
      bills.map((bill) => bill.orderBillId),
    );
    for (const { orderBillId, obstacles, platformStationNo } of bills.filter((bill) => !bill.isAnswered)) {
      const reasons = obstacles.filter((code) => OBSTACLES[code].warnsDownload);
      for (const reason of [...reasons, changes.get(orderBillId) ?? []].flat())
        stationsByReason.set(reason, (stationsByReason.get(reason) ?? new Set()).add(platformStationNo));
    }
  }
  if (warned.length + stationsByReason.size === 0) return;
  const causes = [...warned];
  if (warned.length > 0)
    causes.push({ en: 'If the bank gets a payment twice, it pays twice. ', zh: '再次提交银行会重复付款。' });
  for (const [reason, stations] of stationsByReason) {
    const { en, zh } = { ...OBSTACLE_WORDS, ...ACCOUNT_NOTICE_WORDS }[reason];
    const named = [...stations].slice(0, NAMED_STATIONS_MAX);
    const more = stations.size > named.length ? ` … (${stations.size})` : '';
    causes.push({ en: `${en}: ${named.join(', ')}${more}. `, zh: `${zh}：${named.join('、')}${more}。` });
  }
  if (stationsByReason.size > 0)
    causes.push({
      en: 'The file still pays these stations. To stop these payments, withdraw the file.',
      zh: '文件仍包含这些电站。如需拦下，请撤销该文件。',
    });
  const detail = {
    en: causes
      .map(({ en }) => en)
      .join('')
      .trim(),
    zh: causes.map(({ zh }) => zh).join(''),
  };
  const blocked = stationsByReason.has('PAYMENT_STOPPED') ? 'PAYMENT_STOPPED' : 'BILLS_BLOCKED';
  throw refuse(warned.length > 0 ? 'MAY_BE_AT_BANK' : blocked, detail, {
    confirmWith: 'again=true',
  });
}

function whyAtBank({ name, downloads, downloadedBy, downloadTime }: FileForBank, isOld: boolean): Text {
  if (downloadTime !== null) {
    const time = shanghaiTime(isoInstant(downloadTime));
    return {
      en: `${downloadedBy} downloaded ${name.en} at ${time}. `,
      zh: `${name.zh}已由 ${downloadedBy} 于 ${time} 下载。`,
    };
  }
  if (isOld)
    return {
      en: `The last payment hold began after ${name.en} was made, so it may have gone to the bank already. `,
      zh: `${name.zh}生成于上次全部止付之前，可能已提交银行。`,
    };
  if (downloads > 0)
    return { en: `Somebody may have downloaded ${name.en}. `, zh: `${name.zh}可能已被下载。` };
  return {
    en: `There are already bank results for months in ${name.en}. `,
    zh: `${name.zh}中的账期已有银行结果。`,
  };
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
