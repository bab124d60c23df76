/**
 * The publish phase of a payment submit (PAY-4): the new version becomes the valid one of its order. The same
 * transaction counts the bill locks again, so no version is published without its locks. The caller has locked version,
 * order, session and progress row.
 *
 * Next: `activateLocks` in `activate-locks.ts`.
 */

import type { ClaimedTask, TaskResult } from '../../../engine/stage-handler.ts';
import { TaskFailure } from '../../../errors/errors.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { postponeWhileReleasing } from '../locks/unfinished-releases.ts';
import { requireAllBillsLocked } from './build-order.ts';
import type { Submit } from './submit-context.ts';
import { beginPhase, NO_LAST_ITEM } from './submit-context.ts';
import { createPhaseTask } from './submit-task.ts';

export async function publishOrder(tx: Transaction, task: ClaimedTask, submit: Submit): Promise<TaskResult> {
  const { version, order, session, progress } = submit;
  if (order.orderStatus !== 'OPEN')
    throw new TaskFailure(
      'ORDER_NOT_OPEN',
      { orderId: order.orderNo, status: order.orderStatus },
      { retryable: false },
    );

  // Only in a revision: wait while locks of another version are being released, because kept bills could lose their
  // locks after the count. A payment result cannot request a new release meanwhile: it needs the order's row.
  await postponeWhileReleasing(tx, version);

  // 1. Check that each bill of the version has its lock. `bills` is their number.
  const bills = await requireAllBillsLocked(tx, submit);

  // 2. Publish the version.
  beginPhase(task, submit);
  version.move('BUILT', 'PUBLISHED');
  order.publish(version);
  session.move(version, 'PUBLISHING', 'PUBLISHED_LOCK_SYNCING');

  // 3. End this phase, and create the task of the next one. Publishing has one step, so it stores no cursor.
  progress.advance(task, NO_LAST_ITEM, bills);
  progress.finish(task);
  await createPhaseTask(tx, 'LOCK_ACTIVATE', submit);
  return { kind: 'succeeded', finalResult: 'FULL_SUCCESS', result: { paymentOrderId: order.id, bills } };
}
