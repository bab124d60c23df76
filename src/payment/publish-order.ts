/**
 * The publish phase of a payment submit (PAY-4): the new version becomes the valid one of its order. The same
 * transaction counts the bill locks again, so no version is published without its locks. The caller has locked version,
 * order, session, and `batch`, the row with the phase's progress.
 */

import { Failure } from '../errors.ts';
import type { Transaction } from '../store/transaction.ts';
import type { ClaimedTask, TaskResult } from '../tasks/stage-handler.ts';
import { requireAllBillsLocked } from './build-order.ts';
import type { Submit } from './submit-context.ts';
import { beginPhase, NO_LAST_ITEM } from './submit-context.ts';
import { acceptPhase } from './submit-task.ts';
import { requireNoRelease } from './unfinished-releases.ts';

export async function publishOrder(tx: Transaction, task: ClaimedTask, submit: Submit): Promise<TaskResult> {
  const { version, order, session, batch } = submit;
  if (order.orderStatus !== 'OPEN')
    throw new Failure('ORDER_NOT_OPEN', `Order ${order.id} is ${order.orderStatus}`, { retryable: false });
  // Bills kept from the previous version must not lose their locks after the count. So this waits for unfinished
  // releases. A payment result cannot request a new one meanwhile, because it needs the order's row.
  await requireNoRelease(tx, version);
  const bills = await requireAllBillsLocked(tx, submit);
  beginPhase(task, submit);
  version.move('BUILT', 'PUBLISHED');
  order.publish(version);
  session.move(version, 'PUBLISHING', 'PUBLISHED_LOCK_SYNCING');
  batch.advance(task, NO_LAST_ITEM, bills);
  batch.finish(task);
  await acceptPhase(tx, 'LOCK_ACTIVATE', submit);
  return { kind: 'succeeded', finalResult: 'FULL_SUCCESS', result: { paymentOrderId: order.id, bills } };
}
