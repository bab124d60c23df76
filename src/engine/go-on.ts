/**
 * Runs the next stages in the same transaction (ENG-20). A push that goes well needs its stages one after another,
 * for the same stations, under the same guards. So the transaction of one stage does not only create the tasks of the
 * next stage. If the partner has a free slot there, the transaction also takes the slot, does the tasks' work with that
 * stage's own handler, and releases the slot.
 *
 *   lock slot ─ lock next slots ─ work ─┬─ savepoint: lock the tasks, work, end them ────┬─ … ─ end, claim next, commit
 *                                       └─ anything unusual: back to the savepoint ──────┘
 *
 * Rows that several stages change are kept in memory, and their last state is written before the commit ("deferred
 * writes", `store/deferred-writes.ts`). Tasks that run here are "inline" (`store/tasks/inline-tasks.ts`).
 *
 * This is only a shortcut. A task that it does not finish stays PENDING, and its stage is woken after the commit. So
 * failures, pauses, stops and retries are handled by that stage alone. If a later stage throws, its savepoint is rolled
 * back. After a deadlock or an error in a deferred write, the whole round runs again without the shortcut.
 */

import { routeOf } from '../../queues/route.ts';
import type { StageName } from '../domain/tasks/stage.ts';
import { Failure } from '../errors/errors.ts';
import { isConflict } from '../store/store.ts';
import { finishInlineTasks } from '../store/tasks/inline-tasks.ts';
import { lockAnyFreeSlot, type SlotRight, useLockedSlot } from '../store/tasks/slots.ts';
import type { Transaction } from '../store/transaction.ts';
import { monotonicMs } from '../telemetry/clock.ts';
import { traceTasks } from '../telemetry/tracing/spans.ts';
import { claimInline } from './claim-tasks.ts';
import type { Engine } from './engine.ts';
import type { ClaimedTask, NextTasks, StageHandler, TaskResult, TaskResults } from './stage-handler.ts';
import { successOf } from './write-results.ts';

/**
 * Locks a free slot of each next stage. This happens right after the stage's own slot was locked, because all
 * transactions lock slots first (ENG-17). Returns no slots if a task has failed or crashed before: a later stage may be
 * the cause, and then it must be found at that stage (ENG-11).
 */
export async function lockNextSlots(
  engine: Engine,
  tx: Transaction,
  right: SlotRight,
  tasks: readonly ClaimedTask[],
): Promise<readonly SlotRight[]> {
  const { goesOnAt = [] } = routeOf(right.stage);
  const isFirstTry =
    tasks.length > 0 && tasks.every((task) => task.retryCount === 0 && task.crashCount === 0);
  if (!engine.limits.combineStages || !isFirstTry) return [];
  const slots: SlotRight[] = [];
  for (const stage of goesOnAt) {
    const { partnerOrgId } = right;
    const free = await lockAnyFreeSlot(tx, { stage, partnerOrgId });
    if (free === null) break;
    // The new fence is stored only if the slot is really used (`useLockedSlot`).
    const fence = String(BigInt(free.fence) + 1n);
    slots.push({ stage, partnerOrgId, slotNo: free.slotNo, holder: engine.worker, fence });
  }
  return slots;
}

/** The tasks that one stage has run in this transaction, with their results. */
interface StageWork {
  readonly handler: StageHandler;
  readonly tasks: readonly ClaimedTask[];
  readonly results: TaskResults;
}

/**
 * @param slots of the next stages in their order, locked by this transaction
 * @param work of the stage before them
 */
export async function goOnAtNextStages(
  engine: Engine,
  tx: Transaction,
  slots: readonly SlotRight[],
  work: StageWork,
): Promise<void> {
  let previous = work;
  for (const slot of slots) {
    if (engine.stopping.aborted) return;
    const done = await tryNextStage(engine, tx, slot, previous);
    if (done === null) return;
    // Creating the tasks has requested a wake of their stage. It is not needed if they are all done.
    if (!done.isWorkLeft) tx.forgetWake(slot.stage, slot.partnerOrgId);
    previous = done;
  }
}

/**
 * Runs the tasks that follow from the previous stage's work, under a savepoint.
 * @returns null if there are no such tasks, or if one did not succeed and their work was rolled back
 */
async function tryNextStage(
  engine: Engine,
  tx: Transaction,
  slot: SlotRight,
  previous: StageWork,
): Promise<(StageWork & { readonly isWorkLeft: boolean }) | null> {
  try {
    return await tx.nested(async (inner) => {
      const { next, othersWait } = await collectNextTasks(inner, previous);
      if (next.length === 0) return null;
      const work = await runInline(engine, inner, slot, next);
      // Work is left if other transactions have left some for this stage, or if not all tasks could be claimed.
      return { ...work, isWorkLeft: othersWait || work.results.size !== next.length };
    });
  } catch (error) {
    // If a task fails here, its own stage finds and records the failure. A fault of the shortcut itself would be seen
    // nowhere else.
    if (!(error instanceof Failure) && !isConflict(error))
      engine.observer.warn(`going on at ${slot.stage}`, error);
    return null;
  }
}

/** Claims, runs and finishes the tasks. @throws InlineRunAborted if none can be claimed, or one does not succeed */
async function runInline(
  engine: Engine,
  tx: Transaction,
  slot: SlotRight,
  taskIds: readonly string[],
): Promise<StageWork> {
  const { stage } = slot;
  const handler = engine.handlers.get(stage)!;
  const startedMs = monotonicMs();
  // Takes and releases the slot in one write. The row lock keeps other workers away until the commit.
  await useLockedSlot(tx, slot);
  const tasks = await claimInline(engine, tx, slot, taskIds);
  if (tasks.length === 0) throw new InlineRunAborted(stage, 'waits');
  const results = await traceTasks(stage, tasks, () => handler.work(tx, tasks, slot));
  const runs = tasks.map(({ id, runningAttempt, requestGeneration }) => {
    const result = results.get(id)!;
    if (result.kind !== 'succeeded' && result.kind !== 'succeeded-unless-renewed')
      throw new InlineRunAborted(stage, result.kind);
    return { id, runningAttempt, requestGeneration, ...successOf(result) };
  });
  await finishInlineTasks(tx, slot, runs);
  tx.afterCommit(() => engine.observer.ended(stage, 'succeeded', runs.length, monotonicMs() - startedMs));
  return { handler, tasks, results };
}

/** A stage either creates the next tasks now, or has created them during its work and names them in its results. */
async function collectNextTasks(tx: Transaction, { handler, tasks, results }: StageWork): Promise<NextTasks> {
  const succeeded = tasks.filter((task) => results.get(task.id)?.kind === 'succeeded');
  if (handler.createNextTasks !== undefined && succeeded.length > 0)
    return handler.createNextTasks(tx, succeeded);
  const next = [...results.values()].flatMap((result) => ('next' in result ? (result.next ?? []) : []));
  return { next, othersWait: false };
}

/** Rolls back to the savepoint. It is not reported: the task runs again at its own stage, which records the result. */
class InlineRunAborted extends Failure {
  constructor(stage: StageName, kind: TaskResult['kind'] | 'waits') {
    super('INLINE_RUN_ABORTED', `A task at ${stage} ${kind}`);
  }
}
