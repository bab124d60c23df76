/**
 * Lets a worker make a large payment list (LST-1). The request does the first step itself, so that it is refused as any
 * other, and a small list is finished at once. The task is a bulk action of no partner.
 */
import { acceptSharedTask } from '../../../engine/accept-tasks.ts';
import type { TaskResult } from '../../../engine/stage-handler.ts';
import { isFinalRefusal } from '../../../errors/errors.ts';
import type { Db } from '../../../store/db.ts';
import { findPaymentListOfVersion } from '../../../store/payments/lists/sent-orders.ts';
import type { Store } from '../../../store/store.ts';
import { listParts } from '../../../store/tasks/parts.ts';
import { recordProgressIfRunning } from '../../../store/tasks/running-tasks.ts';
import type { TaskRow } from '../../../store/tasks/tasks.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { type ListRequest, makePaymentList, writeStep } from './make-payment-list.ts';

const businessKeyOf = ({ paymentOrderId, paymentOrderVersionId }: OfVersion) =>
  `PAYMENT-LIST:${paymentOrderId}:${paymentOrderVersionId}`;

type OfVersion = Pick<ListRequest, 'paymentOrderId' | 'paymentOrderVersionId'>;

export async function isListBeingMade(db: Db, version: OfVersion): Promise<boolean> {
  return (await listParts(db, businessKeyOf(version))).some(({ isUnderWay }) => Number(isUnderWay) === 1);
}

/** @returns whether this request has finished the list @throws RefusedError */
export async function makeListByWorker(store: Store, list: ListRequest): Promise<boolean> {
  if (await isListBeingMade(store, list)) return false;
  if (await makePaymentList(store, { ...list, billsMax: 1 })) return true;
  await store.transaction('request payment list', async (tx) => {
    const { finishTime, lastStationId, lastYearMonth } = (await findPaymentListOfVersion(
      tx,
      list.paymentOrderVersionId,
    ))!;
    if (finishTime !== null) return;
    const businessKey = businessKeyOf(list);
    const taskCode = `${businessKey}:${lastStationId}:${lastYearMonth}`;
    await acceptSharedTask(tx, 'bulk-action', { taskCode, businessKey, data: { list } });
  });
  return false;
}

export function listRequestIn(taskData: unknown): ListRequest | null {
  return (taskData as { readonly list?: ListRequest } | null)?.list ?? null;
}

/** A refusal ends the task. The list stays unfinished, and the next request gets the same refusal, or goes on. */
export async function writeListStep(tx: Transaction, task: TaskRow, list: ListRequest): Promise<TaskResult> {
  try {
    const end = await tx.nested((savepoint) => writeStep(savepoint, list));
    if (typeof end === 'string') return { kind: 'succeeded', finalResult: 'FULL_SUCCESS' };
    await recordProgressIfRunning(tx, task, { lastStationId: end.lastStationId });
    return { kind: 'continues' };
  } catch (error) {
    if (!isFinalRefusal(error)) throw error;
    return { kind: 'cancelled', code: error.code, text: error.detail };
  }
}
