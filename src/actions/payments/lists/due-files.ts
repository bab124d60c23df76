/** Lists the files that await their download, and the downloaded files that await results (TRF-12, TRF-20). */

import { isFinalRefusal, type RefusedError } from '../../../errors/errors.ts';
import type { Db } from '../../../store/db.ts';
import { type Batch, listBatches } from '../../../store/payments/lists/batches.ts';
import type { Store } from '../../../store/store.ts';
import { requireNoHoldOrGap } from '../hold/require-no-hold.ts';
import { listWaitingOrders, type WaitingOrder } from '../orders/next-errand.ts';
import { requireFittingTemplate } from './bank-templates.ts';
import { NOTHING_CONFIRMED, requireConfirmed } from './confirm-download.ts';
import { checkBatches, describeBatches, requireTemplates } from './download-batches.ts';
import { checkList, describeList } from './download-payment-list.ts';

export interface DueFile {
  readonly order: WaitingOrder;
  readonly batch: Batch | null;
  /** The refusal that a download would get now; null if it would succeed. */
  readonly refusal: RefusedError | null;
}

/** The files that nobody has downloaded: the batches of approved orders, and the orders that have none or none yet. */
export async function listDueFiles(store: Store): Promise<DueFile[]> {
  const hold = await refusalOf(() => requireNoHoldOrGap(store));
  const files: DueFile[] = [];
  for (const order of (await listWaitingOrders(store)).reverse()) {
    if (order.next.errand === 'MAKE_LIST') files.push({ order, batch: null, refusal: hold });
    if (!order.work.some(({ errand }) => errand === 'DOWNLOAD_FILES')) continue;
    const due = (await listBatches(store, order.id)).filter(
      (one) =>
        one.paymentOrderVersionId === order.publishedId && one.withdrawnBy === null && one.downloads === 0,
    );
    if (due.length === 0)
      files.push({ order, batch: null, refusal: hold ?? (await judgeList(store, order)) });
    else if (hold !== null) files.push(...due.map((batch) => ({ order, batch, refusal: hold })));
    else files.push(...(await judgeBatches(store, order, due)));
  }
  return files;
}

function judgeList(store: Store, order: WaitingOrder): Promise<RefusedError | null> {
  const list = {
    paymentOrderId: order.id,
    paymentOrderVersionId: order.publishedId!,
    projectCompanyId: null,
  };
  return refusalOf(async () => {
    const file = await describeList(store, list, await checkList(store, list));
    await requireConfirmed(store, [file], NOTHING_CONFIRMED);
  });
}

async function judgeBatches(store: Store, order: WaitingOrder, due: readonly Batch[]): Promise<DueFile[]> {
  const batches = due.map((batch) => ({ ...batch, orderNo: order.orderNo }));
  const described = await describeBatches(store, batches, await checkBatches(store, batches));
  const files: DueFile[] = [];
  for (const [at, batch] of due.entries()) {
    const refusal = await refusalOf(async () => {
      requireTemplates([batch]);
      await requireConfirmed(store, [described[at]!], NOTHING_CONFIRMED);
      if (batch.templateId === null) await requireFittingTemplate(store, batch);
    });
    files.push({ order, batch, refusal });
  }
  return files;
}

function refusalOf(check: () => Promise<void>): Promise<RefusedError | null> {
  return check().then(
    () => null,
    (error: unknown) => (isFinalRefusal(error) ? error : Promise.reject(error)),
  );
}

/** The downloaded batches of the orders that still await results, without withdrawn batches (TRF-20). */
export async function listDownloadedFiles(db: Db): Promise<{ order: WaitingOrder; batch: Batch }[]> {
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
