/**
 * Writes a batch again from a corrected template, withdraws it, or releases its bills (TRF-5, TRF-6). A repeated
 * withdrawal or release changes nothing.
 *
 * Protected by: the order's row.
 */

import { type Operation, recordOperation } from '../../../store/audit/operation-audit.ts';
import {
  type Batch,
  type BatchKey,
  listBatches,
  listBillsOfBatch,
  markReleasedIfWithdrawn,
  withdrawIfLive,
} from '../../../store/payments/lists/batches.ts';
import { lockOrder } from '../../../store/payments/orders/payment-orders.ts';
import type { Store } from '../../../store/store.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { requireSecondPerson } from '../../users/second-person.ts';
import { acceptReleaseOfBills } from '../locks/accept-lock-release.ts';
import { noSuchBatch, noSuchOrder, refuse } from '../refusals.ts';
import { takeTemplate } from './bank-templates.ts';
import { batchWithdrawn, getPayableList } from './sent-to-bank.ts';
import { requireNotShownAsPaid } from './shown-as-paid.ts';

export interface BatchChange extends BatchKey {
  readonly actor: string;
  readonly reason: string;
  readonly despiteStatement?: boolean | undefined;
}

/** @throws RefusedError `BATCH_WITHDRAWN`, `TEMPLATE_UNCHANGED`, `BATCH_ANSWERED`, `TEMPLATE_UNFIT` */
export function rewriteBatch(store: Store, change: BatchChange): Promise<void> {
  return store.transaction('write batch again', async (tx) => {
    const batch = await lockBatch(tx, change);
    if (batch.withdrawnBy !== null) throw batchWithdrawn(batch);
    if (!hasNewerTemplate(batch))
      throw refuse('TEMPLATE_UNCHANGED', {
        en: 'This batch already uses the current template. Correct the template first.',
        zh: '该批次使用的已是当前模板。请先修改模板。',
      });
    if ((await listBillsOfBatch(tx, batch)).some(({ isAnswered }) => isAnswered))
      throw refuse('BATCH_ANSWERED', {
        en: 'This batch has results, so the bank has accepted its file. Pay failed transfers with a new order.',
        zh: '该批次已有银行结果，说明银行已受理其文件。失败的转账请用新的付款单支付。',
      });
    await takeTemplate(tx, batch);
    await auditBatch(tx, 'PAYMENT_BATCH_REWRITE', batch, change);
  });
}

export function hasNewerTemplate({ templateId, newestTemplateId }: Batch): boolean {
  return templateId !== null && templateId !== newestTemplateId;
}

/** @throws RefusedError `SECOND_PERSON_REQUIRED`, `STATEMENT_SHOWS_PAID`, `RESULTS_UNFINISHED` */
export function withdrawBatch(store: Store, change: BatchChange): Promise<void> {
  return store.transaction('withdraw batch', async (tx) => {
    requireSecondPerson('WITHDRAWAL', [], { name: change.actor });
    const batch = await lockBatch(tx, change);
    if (batch.withdrawnBy !== null) return;
    if (!change.despiteStatement) await requireNotShownAsPaid(tx, batch.paymentOrderVersionId, batch.batchNo);
    await withdrawIfLive(tx, batch, change.actor, change.reason);
    await auditBatch(tx, 'PAYMENT_BATCH_WITHDRAW', batch, change);
  });
}

/** @throws RefusedError `SENT_TO_BANK`, `SECOND_PERSON_REQUIRED`, `STATEMENT_SHOWS_PAID`, `RESULTS_UNFINISHED` */
export function releaseBatch(store: Store, change: BatchChange): Promise<void> {
  const { actor } = change;
  return store.transaction('release batch', async (tx) => {
    const batch = await lockBatch(tx, change);
    if (batch.withdrawnBy === null)
      throw refuse('SENT_TO_BANK', {
        en: 'This batch may be at the bank. Record its results, or ask another clerk to state that the bank has not paid it.',
        zh: '该批次可能已提交银行。请录入银行结果，或请其他财务人员确认银行未付款。',
      });
    requireSecondPerson('WITHDRAWAL', [batch.withdrawnBy], { name: actor });
    if (batch.releasedBy !== null) return;
    const { paymentOrderVersionId } = batch;
    if (!change.despiteStatement) await requireNotShownAsPaid(tx, paymentOrderVersionId, batch.batchNo);
    await markReleasedIfWithdrawn(tx, batch, actor);
    const open = (await listBillsOfBatch(tx, batch)).filter(({ isAnswered }) => !isAnswered);
    await acceptReleaseOfBills(
      tx,
      { paymentOrderVersionId, lockReleaseReason: 'NOT_ON_PAYMENT_LIST', actor },
      open,
    );
    await auditBatch(tx, 'PAYMENT_BATCH_RELEASE', batch, change);
  });
}

/** The batches of the order's list, which must be finished and not withdrawn. @param batchNo null for all */
export async function lockBatches(
  tx: Transaction,
  paymentOrderId: string,
  batchNo: number | null,
): Promise<{ orderNo: string; batches: Batch[] }> {
  const order = await lockOrder(tx, paymentOrderId);
  if (order === null) throw noSuchOrder(paymentOrderId);
  const { paymentOrderVersionId } = await getPayableList(tx, order);
  const batches = (await listBatches(tx, order.id)).filter(
    (one) => one.paymentOrderVersionId === paymentOrderVersionId && (batchNo ?? one.batchNo) === one.batchNo,
  );
  if (batches.length === 0) throw noSuchBatch(batchNo ?? '');
  return { orderNo: order.orderNo, batches };
}

async function lockBatch(tx: Transaction, { paymentOrderId, batchNo }: BatchKey): Promise<Batch> {
  return (await lockBatches(tx, paymentOrderId, batchNo)).batches[0]!;
}

export async function auditBatch(
  tx: Transaction,
  action: Operation['action'],
  { paymentOrderId, batchNo, projectCompanyName, transferCount, amount, downloads }: Batch,
  { actor, reason }: Pick<Operation, 'actor' | 'reason'>,
  details: object = {},
): Promise<void> {
  const after = { batchNo, projectCompanyName, transferCount, amount, downloads, ...details };
  await recordOperation(tx, { actor, action, target: paymentOrderId, before: null, after, reason });
}
