/**
 * Going on at the next stages in the same transaction (ENG-20). A push that goes well needs its stages one after another,
 * for the same stations, under the same guards. So the transaction of one stage does not only create the tasks of the
 * next stage. If the partner has a free slot there, the transaction also takes the slot, does the tasks' work with that
 * stage's own handler, and releases the slot.
 *
 *   lock slot ─ lock next slots ─ work ─┬─ savepoint: lock the tasks, work, end them ────┬─ … ─ end, claim next, commit
 *                                       └─ anything unusual: back to the savepoint ──────┘
 *
 * States between the stages are not stored: see `store/deferred-writes.ts` and `store/tasks/inline-tasks.ts`.
 *
 * This is only a shortcut. A task that it does not finish stays PENDING, and its stage is woken after the commit. So
 * failures, pauses, stops and retries are handled by that stage alone.
 */

import { routeOf } from '../../queues/route.ts';
import { monotonicMs } from '../clock.ts';
import type { StageName } from '../domain/stage.ts';
import { Failure } from '../errors.ts';
import { finishInlineTasks } from '../store/tasks/inline-tasks.ts';
import { lockAnyFreeSlot, type SlotRight, useLockedSlot } from '../store/tasks/slots.ts';
import { isConflict, type Transaction } from '../store/transaction.ts';
import { traceTasks } from '../tracing/spans.ts';
import { claimInline } from './claim-tasks.ts';
import type { Engine } from './engine.ts';
import type { ClaimedTask, HandedOn, StageHandler, TaskResult, TaskResults } from './stage-handler.ts';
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
  const isPlain = tasks.length > 0 && tasks.every((task) => task.retryCount === 0 && task.crashCount === 0);
  if (!engine.limits.combineStages || !isPlain) return [];
  const slots: SlotRight[] = [];
  for (const stage of goesOnAt) {
    const { partnerOrgId } = right;
    const free = await lockAnyFreeSlot(tx, { stage, partnerOrgId });
    if (free === null) break;
    const fence = String(BigInt(free.fence) + 1n);
    slots.push({ stage, partnerOrgId, slotNo: free.slotNo, holder: engine.worker, fence });
  }
  return slots;
}

/**
 * @param slots of the next stages in their order, locked by this transaction
 * @param work of the stage before them
 */
export async function goOnAtNextStages(
  engine: Engine,
  tx: Transaction,
  slots: readonly SlotRight[],
  work: {
    readonly handler: StageHandler;
    readonly tasks: readonly ClaimedTask[];
    readonly results: TaskResults;
  },
): Promise<void> {
  const { handler, tasks, results } = work;
  let handOn = async (inner: Transaction): Promise<HandedOn> => {
    const succeeded = tasks.filter((task) => results.get(task.id)?.kind === 'succeeded');
    if (handler.handOn === undefined || succeeded.length === 0) return handedOnBy(results);
    return handler.handOn(inner, succeeded);
  };
  for (const slot of slots) {
    if (engine.stopping.aborted) return;
    const done = await workOrLeave(engine, tx, slot, handOn);
    if (done === null) return;
    const { handedOn, results: ended } = done;
    if (ended.size === handedOn.next.length && !handedOn.othersWait)
      tx.forgetWake(slot.stage, slot.partnerOrgId);
    handOn = async () => handedOnBy(ended);
  }
}

interface Done {
  readonly handedOn: HandedOn;
  readonly results: TaskResults;
}

/** @returns null if there was nothing to do or it did not go well: then all of it was undone, and waits for its stage */
async function workOrLeave(
  engine: Engine,
  tx: Transaction,
  slot: SlotRight,
  handOn: (inner: Transaction) => Promise<HandedOn>,
): Promise<Done | null> {
  try {
    return await tx.nested(async (inner) => {
      const handedOn = await handOn(inner);
      if (handedOn.next.length === 0) return null;
      return { handedOn, results: await workAt(engine, inner, slot, handedOn.next) };
    });
  } catch (error) {
    // If a task fails here, its own stage finds and records the failure. A fault of the shortcut itself would be seen
    // nowhere else.
    if (!(error instanceof Failure) && !isConflict(error))
      engine.observer.trouble(`going on at ${slot.stage}`, error);
    return null;
  }
}

async function workAt(
  engine: Engine,
  tx: Transaction,
  slot: SlotRight,
  taskIds: readonly string[],
): Promise<TaskResults> {
  const { stage } = slot;
  const startedMs = monotonicMs();
  await useLockedSlot(tx, slot);
  const tasks = await claimInline(engine, tx, slot, taskIds);
  if (tasks.length === 0) throw new NotPlain(stage, 'waits');
  const results = await traceTasks(stage, tasks, () => engine.handlers.get(stage)!.work(tx, tasks, slot));
  const runs = tasks.map(({ id, runningAttempt, requestGeneration }) => {
    const result = results.get(id)!;
    if (result.kind !== 'succeeded' && result.kind !== 'succeeded-unless-renewed')
      throw new NotPlain(stage, result.kind);
    return { id, runningAttempt, requestGeneration, ...successOf(result) };
  });
  await finishInlineTasks(tx, slot, runs);
  tx.afterCommit(() => engine.observer.ended(stage, 'succeeded', runs.length, monotonicMs() - startedMs));
  return results;
}

/** The tasks that the stage has created itself. */
function handedOnBy(results: TaskResults): HandedOn {
  const next = [...results.values()].flatMap((result) => ('next' in result ? (result.next ?? []) : []));
  return { next, othersWait: false };
}

/** Undoes the savepoint. Nobody sees it: the task runs again at its own stage, which records what is unusual. */
class NotPlain extends Failure {
  constructor(stage: StageName, kind: TaskResult['kind'] | 'waits') {
    super('NOT_PLAIN', `A task at ${stage} ${kind}`);
  }
}
