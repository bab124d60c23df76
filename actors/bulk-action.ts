/**
 * Bulk-action stage: makes the changes that a preview has fixed and a person has confirmed (BLK rules). Each
 * transaction changes only some items. So no lock is held for long, and after a crash the work goes on where it
 * stopped. A large verification is divided into parts (ENG-23). The stage also makes large payment lists (LST-1), and
 * calculates the accounts of many owners (OWE-8).
 *
 * Reads: the bulk action and its items.
 * Writes: the tasks of the items, or their bills with accounts and snapshots; the result of each item, and their sums.
 * Next: the retried tasks after a retry; normally nothing after a verification (ACC-17).
 * Protected by: slot, task row, guards of the platform stations.
 */

import { retryItems } from '../src/actions/bulk/retry-items.ts';
import { verifyItems } from '../src/actions/bulk/verify-items.ts';
import { openAccounts, stationsIn } from '../src/actions/owed/accounts-by-workers.ts';
import { listRequestIn, writeListStep } from '../src/actions/payments/lists/list-by-worker.ts';
import { afterBrokenStep, afterGoodStep, progressOfBulkAction } from '../src/domain/bulk/bulk-action.ts';
import { partIn } from '../src/domain/tasks/parts.ts';
import type { StageName } from '../src/domain/tasks/stage.ts';
import { taskError } from '../src/domain/tasks/task-error.ts';
import { type DivisibleWork, stepInParts } from '../src/engine/parts.ts';
import type {
  ClaimedTask,
  HandlerRegistry,
  StageHandler,
  TaskResult,
  TaskResults,
} from '../src/engine/stage-handler.ts';
import { assert, type Failure } from '../src/errors/errors.ts';
import { endItems, findBulkAction, listPendingItems } from '../src/store/bulk/bulk-actions.ts';
import { recountItems, sumItems } from '../src/store/bulk/item-sums.ts';
import { findWhole } from '../src/store/tasks/parts.ts';
import { lockClaimedTask, recordProgressIfRunning } from '../src/store/tasks/running-tasks.ts';
import type { TaskRow } from '../src/store/tasks/tasks.ts';
import type { Transaction } from '../src/store/transaction.ts';

/** The size of the column that says why an item was left out. */
const OBSTACLE_LENGTH_MAX = 40;

export interface BulkActionActorNeeds {
  /**
   * The handlers of all stages. If a failed task is retried, its stage also reopens the pushed bills that had failed
   * with it.
   */
  readonly handlers: () => HandlerRegistry;
}

export function bulkActionActor(needs: BulkActionActorNeeds): StageHandler {
  return {
    stage: 'bulk-action' satisfies StageName,
    work: (tx, tasks) => work(needs, tx, tasks),
    onFailure,
  };
}

async function work(
  needs: BulkActionActorNeeds,
  tx: Transaction,
  tasks: readonly ClaimedTask[],
): Promise<TaskResults> {
  const results = new Map<string, TaskResult>();
  for (const task of tasks) results.set(task.id, await workStep(needs, tx, task));
  return results;
}

async function workStep(
  needs: BulkActionActorNeeds,
  tx: Transaction,
  claimed: ClaimedTask,
): Promise<TaskResult> {
  // Reads the stored progress. Throws if another worker has taken over the task.
  const task = await lockClaimedTask(tx, claimed);
  const list = listRequestIn(task.taskData);
  if (list !== null) return writeListStep(tx, task, list);
  return stepInParts(tx, task, async (data) => {
    const stationIds = stationsIn(data);
    return stationIds === null ? openAction(needs, tx, task, data) : openAccounts(tx, task, stationIds);
  });
}

async function openAction(
  needs: BulkActionActorNeeds,
  tx: Transaction,
  task: TaskRow,
  data: unknown,
): Promise<DivisibleWork> {
  const action = await findBulkAction(tx, actionIdOf(data));
  assert(action !== null, `task ${task.taskCode} carries out no bulk action`);
  const progress = progressOfBulkAction(action.kind, task.result);
  const changeNext = async (among?: readonly number[]) => {
    const items = await listPendingItems(tx, action.id, { limit: progress.stepSize, among });
    if (items.length === 0) return 0;
    const changeItems = action.kind === 'VERIFY' ? verifyItems : retryItems;
    await endItems(tx, action.id, await changeItems(tx, action, items, needs));
    // The progress is the size of the next step. A success doubles it, up to a maximum; a failure halves it.
    await recordProgressIfRunning(tx, task, afterGoodStep(action.kind, progress));
    return items.length;
  };
  return {
    // A retry only makes tasks due, and these run on all workers.
    count: async () => (action.kind === 'VERIFY' ? (await sumItems(tx, action.id)).PENDING.items : 0),
    listTied: async (choice) =>
      (await listPendingItems(tx, action.id, choice)).map(({ itemNo, partnerOrgId, partnerStationNo }) => ({
        no: itemNo,
        partnerOrgId,
        keys: [`${partnerOrgId}/${partnerStationNo}`],
      })),
    stepOfPart: async (among) => (await changeNext(among)) === progress.stepSize,
    // The final sums are counted anew: an action that an earlier release has begun lacks the sums of those steps.
    step: async () =>
      (await changeNext()) > 0
        ? { kind: 'continues' }
        : { kind: 'succeeded', finalResult: 'FULL_SUCCESS', result: await recountItems(tx, action.id) },
  };
}

/** If a step fails, smaller steps follow, until the item that fails stands alone. This item is left out. */
async function onFailure(tx: Transaction, claimed: ClaimedTask, failure: Failure): Promise<TaskResult> {
  // An outage is not caused by an item, and a payment list must leave none out.
  if (failure.affects === 'platform' || listRequestIn(claimed.taskData) !== null)
    return { kind: 'failed', failure };
  const task = await lockClaimedTask(tx, claimed);
  const part = partIn(task.taskData);
  const whole = part === null ? task : await findWhole(tx, part.whole);
  // The scheduler finds the station that fails, and reports it.
  if (stationsIn(whole?.taskData) !== null)
    return { kind: 'cancelled', ...taskError('ACCOUNTS_TAKEN_BACK', {}) };
  const action = whole && (await findBulkAction(tx, actionIdOf(whole.taskData)));
  if (action === null) return { kind: 'failed', failure };
  const smallerStep = afterBrokenStep(progressOfBulkAction(action.kind, task.result));
  if (smallerStep === null) {
    // The step had only one item, so this item has caused the failure.
    const [item] = await listPendingItems(tx, action.id, { limit: 1, among: part?.rowNos });
    if (item === undefined) return { kind: 'failed', failure };
    await endItems(tx, action.id, [
      { itemNo: item.itemNo, obstacle: failure.code.slice(0, OBSTACLE_LENGTH_MAX) },
    ]);
  }
  await recordProgressIfRunning(tx, task, smallerStep ?? { stepSize: 1 });
  return { kind: 'continues' };
}

function actionIdOf(taskData: unknown): string {
  return (taskData as { readonly actionId: string }).actionId;
}
