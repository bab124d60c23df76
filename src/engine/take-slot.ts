/**
 * Takes a slot that is free or whose lease has expired (ENG-5). This raises the fence and starts a new lease by the
 * database's clock. If the last holder died, its tasks are made due again (ENG-11), and then new tasks are claimed. All
 * this is one transaction, so at every moment a process is responsible for the tasks.
 */
import { routeOf } from '../../queues/route.ts';
import { taskError } from '../domain/tasks/task-error.ts';
import { causeOf } from '../errors/errors.ts';
import { isConflict } from '../store/store.ts';
import { handBackHeld, listHeldTasks, rescueTasks, reviveCrashed } from '../store/tasks/held-tasks.ts';
import {
  type FreeSlot,
  lockSlotIfFree,
  removeLockedSlot,
  type SlotKey,
  type SlotRight,
  takeLockedSlot,
} from '../store/tasks/slots.ts';
import { listTasksById, type TaskRow } from '../store/tasks/tasks.ts';
import type { Transaction } from '../store/transaction.ts';
import { type Claim, CRASHES_MAX, markDueTasks } from './claim-tasks.ts';
import type { Engine } from './engine.ts';
import { releaseSlotWithRetry } from './release-slot.ts';
import type { RescuePass } from './rescue-gate.ts';
import { tellFinalFailure } from './write-results.ts';

export interface TakenSlot {
  readonly right: SlotRight;
  readonly claim: Claim;
}

/** @returns the slot and a first batch; null if the slot is held, does not exist, or was surplus and is now removed */
export async function takeSlot(engine: Engine, slot: SlotKey, pass?: RescuePass): Promise<TakenSlot | null> {
  const attempt: Attempt = { right: null };
  const taken = await tryTake(engine, slot, attempt, pass).catch(async (error) => {
    // The transaction may be committed although its answer was lost. Then this process holds the slot, but does not
    // work in it.
    if (attempt.right !== null) await releaseSlotWithRetry(engine, attempt.right);
    throw error;
  });
  if (taken === null) engine.observer.claimLost(slot.stage);
  return taken;
}

/** Filled in by the transaction, so that the value is known even if it throws. */
interface Attempt {
  /** Set in the transaction, even if it is not committed. */
  right: SlotRight | null;
}

function tryTake(
  engine: Engine,
  slot: SlotKey,
  attempt: Attempt,
  pass?: RescuePass,
): Promise<TakenSlot | null> {
  return engine.store.transaction('take slot', async (tx) => {
    // The transaction may run again after a deadlock, so the value of an earlier run is cleared.
    attempt.right = null;

    // 1. Lock the slot if it is free or its lease has expired. In the second case, take back the last holder's tasks.
    const found = await lockSlotIfFree(tx, slot);
    if (found === null) return null;
    if (found.holder !== null) await recoverTasks(engine, tx, slot, { ...found, holder: found.holder });

    // Rare: a slot is retired if the partner's number of slots was lowered while it was held.
    if (found.retired === 1) {
      await removeLockedSlot(tx, slot);
      return null;
    }

    // 2. Claim the first batch, and become the holder with a higher fence. `right` is the proof that later writes show.
    const right: SlotRight = { ...slot, holder: engine.worker, fence: String(BigInt(found.fence) + 1n) };
    attempt.right = right;
    const claim = await markDueTasks(engine, tx, right, routeOf(slot.stage).claimSizeMax, pass);
    const taskIds = claim.tasks.map(({ id }) => id);
    await takeLockedSlot(tx, right, engine.limits.slotLeaseMs, taskIds, engine.presence);
    return { right, claim };
  });
}

/**
 * Takes back the tasks of the previous holder. A lease that ends impossibly far in the future
 * was written while the clock was ahead. It counts as expired, but does not prove a crash, so none is counted.
 */
async function recoverTasks(
  engine: Engine,
  tx: Transaction,
  slot: SlotKey,
  found: FreeSlot & { readonly holder: string },
): Promise<void> {
  const { stage, partnerOrgId, slotNo } = slot;
  const ids = found.taskIds ?? [];
  const tasks = found.isLeaseTooLong
    ? await handBackHeld(tx, { ids, slotNo, fence: found.fence })
    : await rescueLost(engine, tx, slot, found.fence, ids);
  if (tasks === 0) return;
  tx.afterCommit(() => {
    engine.observer.rescued(stage, tasks);
    engine.observer.tell({ event: 'tasks rescued', stage, partnerOrgId, tasks, formerWorker: found.holder });
  });
}

/** Takes back the tasks of a holder that died, counts a crash for each, and returns their number. */
async function rescueLost(
  engine: Engine,
  tx: Transaction,
  slot: SlotKey,
  fence: string,
  taskIds: readonly string[],
): Promise<number> {
  const lost = { ids: taskIds, slotNo: slot.slotNo, fence };
  const running = await listHeldTasks(tx, lost);
  const rescued = await rescueTasks(tx, { ...lost, crashesMax: CRASHES_MAX });
  // `rescueTasks` has failed the tasks with too many crashes. `running` was read before, so its counts lack this crash.
  for (const task of running) if (task.crashCount + 1 >= CRASHES_MAX) await failCrashed(engine, tx, task);
  return rescued;
}

/**
 * Informs the stage of a task that failed permanently because of its crashes. If the stage throws an error (a bug), the
 * partner's slot must not be blocked. So the task gets back its state from before the crash and waits for the longest
 * retry delay, with the reason shown. Then it is tried alone.
 */
async function failCrashed(engine: Engine, tx: Transaction, before: TaskRow): Promise<void> {
  const handler = engine.handlers.get(before.stage);
  const [task] = await listTasksById(tx, [before.id]);
  try {
    await tx.nested(async (inner) => handler?.onStatusChange?.(inner, task!, 'FAILED', 'CRASHED'));
    tellFinalFailure(engine, tx, before, 'CRASHED');
  } catch (error) {
    // After a deadlock or lock timeout, the whole transaction must run again. Other errors undo only the savepoint.
    if (isConflict(error)) throw error;
    engine.observer.warn(`failing ${before.taskCode} after its third crash`, error);
    await reviveCrashed(tx, before, {
      dueInMs: routeOf(before.stage).backOff(before.maxRetryCount, Math.random()),
      error: taskError('NOT_RECORDED.crash', causeOf(error)),
    });
  }
}
