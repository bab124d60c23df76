/**
 * Publish phase of a submit (PAY-4). The locks are counted again while the version's row is locked. Then the version is
 * published and the order points to it, in the same transaction. So no version is published without its locks.
 */

import { Failure } from '../errors.ts';
import type { Transaction } from '../store/transaction.ts';
import type { ClaimedTask, TaskResult } from '../tasks/stage-handler.ts';
import { requireHeld } from './build-order.ts';
import type { Submit } from './submit-context.ts';
import { beginPhase } from './submit-context.ts';
import { acceptPhase } from './submit-task.ts';
import { requireNoRelease } from './unfinished-releases.ts';

/** This phase has only one step, so it stores no position from which to continue. */
const NO_LAST_ITEM = '0';

export async function publishOrder(tx: Transaction, task: ClaimedTask, submit: Submit): Promise<TaskResult> {
  const { version, order, session, batch } = submit;
  if (order.orderStatus !== 'OPEN')
    throw new Failure('ORDER_NOT_OPEN', `Order ${order.id} is ${order.orderStatus}`, { retryable: false });
  // A payment result may release bills of the version published before. It also locks the order's row, so it cannot
  // run between the count of the locked bills and the commit.
  await requireNoRelease(tx, version);
  const bills = await requireHeld(tx, submit);
  beginPhase(task, submit);
  version.move('BUILT', 'PUBLISHED');
  order.publish(version);
  session.move(version, 'PUBLISHING', 'PUBLISHED_LOCK_SYNCING');
  batch.advance(task, NO_LAST_ITEM, bills);
  batch.finish(task);
  await acceptPhase(tx, 'LOCK_ACTIVATE', submit);
  return { kind: 'succeeded', finalResult: 'FULL_SUCCESS', result: { paymentOrderId: order.id, bills } };
}
