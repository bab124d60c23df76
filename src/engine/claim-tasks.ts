/**
 * Claims due tasks for a slot, in batches (ENG-8). Claiming sets a task to RUNNING and counts the attempt. Tasks whose
 * process has died are tried again together, for one partner at a time. After a second crash, each is claimed alone
 * (ENG-11).
 *
 * A batch of small tasks is filled up with more tasks (`lockDue`). A task whose row the database refuses to change is
 * postponed, so that it does not block the others (`setAside`). `claimInline` is for tasks that begin and end in one
 * transaction; they are never stored as RUNNING.
 */

import { routeOf } from '../../queues/route.ts';
import { isKeptForSmallTasks, isLargeTask } from '../domain/tasks/large-tasks.ts';
import { taskError } from '../domain/tasks/task-error.ts';
import { TaskStatus } from '../domain/tasks/task-status.ts';
import { causeOf, RowCountError } from '../errors/errors.ts';
import { isDatabaseUnavailable } from '../store/database-unavailable.ts';
import { isConflict } from '../store/store.ts';
import { lockInlineTasks } from '../store/tasks/inline-tasks.ts';
import { countSlots } from '../store/tasks/parts.ts';
import {
  type DueChoice,
  type DueTask,
  lockDueTasks,
  markRunning,
  postponeUnclaimed,
} from '../store/tasks/running-tasks.ts';
import { extendSlotIfHeld, type SlotRight } from '../store/tasks/slots.ts';
import { listStopRequests } from '../store/tasks/stage-control.ts';
import type { Transaction } from '../store/transaction.ts';
import type { Engine } from './engine.ts';
import type { RescuePass } from './rescue-gate.ts';
import type { ClaimedTask } from './stage-handler.ts';

/** A task whose process died this often fails and waits for a person (ENG-11). */
export const CRASHES_MAX = 3;

export interface Claim {
  readonly tasks: readonly ClaimedTask[];
  /** More tasks may be due than were claimed. Another slot may help, and this slot must be woken again. */
  readonly moreMayBeDue: boolean;
  /** Why nothing was claimed, although a task is due. */
  readonly hindrance?: Hindrance;
  /** Large tasks are due, which only the slots before this one take (ENG-29). */
  readonly leavesLargeTasks?: true;
}

export type Hindrance =
  /** The first due task must run alone in the process (`turn-gate.ts`). */
  | 'NEEDS_EXCLUSIVE_TURN'
  /** The first due task was rescued, and the process runs rescued tasks of another partner (`rescue-gate.ts`). */
  | 'WAITS_FOR_OTHER_RESCUE';

/** No claim was made. More tasks may be due, so the slot must be woken again. */
export const NO_CLAIM_MADE: Claim = { tasks: [], moreMayBeDue: true };

/**
 * No claim was made because of an outage or a pause. The scheduler's scan for due work wakes the slot later.
 */
export const LEFT_TO_SCAN: Claim = { tasks: [], moreMayBeDue: false };

/**
 * If more tasks than this cannot be claimed, the cause is not in the tasks. It may be a missing permission or a full
 * disk.
 */
const UNCLAIMABLE_MAX = 10;

/**
 * Claims tasks, writes their ids to the slot row, and extends the slot's lease. The caller's transaction has locked the
 * slot row. These are its last writes.
 * @param pass of the turn that will run the tasks
 */
export async function claimTasks(
  engine: Engine,
  tx: Transaction,
  right: SlotRight,
  limit: number,
  pass?: RescuePass,
): Promise<Claim> {
  const claim = await markDueTasks(engine, tx, right, limit, pass);
  await extendSlotIfHeld(
    tx,
    right,
    engine.limits.slotLeaseMs,
    claim.tasks.map(({ id }) => id),
  );
  return claim;
}

/** Claims tasks. The caller must write their ids to the slot row, which its transaction has locked. */
export async function markDueTasks(
  engine: Engine,
  tx: Transaction,
  right: SlotRight,
  limit: number,
  pass?: RescuePass,
): Promise<Claim> {
  const unclaimableIds: string[] = [];
  let due: Due;
  let candidates: readonly DueTask[];
  let claimed: readonly DueTask[];
  // `markAllRunning` adds each refused task to `unclaimableIds`. If all candidates were refused, the loop tries the
  // tasks behind them.
  do {
    due = await lockAllowed(engine, tx, right, { ...right, limit, except: unclaimableIds }, pass);
    if (due.hindrance !== undefined) return { ...NO_CLAIM_MADE, hindrance: due.hindrance };
    candidates = chooseBatch(due.tasks);
    claimed = await markAllRunning(engine, tx, right, candidates, unclaimableIds);
  } while (claimed.length === 0 && candidates.length > 0);
  reportClaim(engine, tx, right, claimed);
  return {
    tasks: claimed.map((task) => asClaimed(task, right)),
    moreMayBeDue: due.more || candidates.length < due.tasks.length,
    ...(due.leavesLargeTasks && { leavesLargeTasks: true }),
  };
}

/**
 * Claims tasks that this transaction has requested and will finish (ENG-20). They are only locked: the claim is written
 * together with the result. A task that was in a crash or was asked to stop is left to its own stage.
 */
export async function claimInline(
  engine: Engine,
  tx: Transaction,
  right: SlotRight,
  ids: readonly string[],
): Promise<readonly ClaimedTask[]> {
  const due = await lockInlineTasks(tx, right, ids);
  const askedToStop = await listStopRequests(tx, ids);
  const claimed = due.filter((task) => task.crashCount === 0 && !askedToStop.has(task.id));
  reportClaim(engine, tx, right, claimed);
  return claimed.map((task) => ({ ...asClaimed(task, right), isInline: true }));
}

function reportClaim(
  engine: Engine,
  tx: Transaction,
  { stage }: SlotRight,
  claimed: readonly DueTask[],
): void {
  if (claimed.length === 0) return;
  const waitedMs = claimed.map((task) => Number(task.waitedUs) / 1000);
  tx.afterCommit(() => engine.observer.claimed(stage, waitedMs.length, waitedMs));
}

interface Due extends Pick<Claim, 'hindrance' | 'leavesLargeTasks'> {
  readonly tasks: readonly DueTask[];
  /** More tasks may be due than these. */
  readonly more: boolean;
}

/**
 * Locks the first due tasks that this turn may run. A task that the next crash would fail runs only while the process
 * runs no other turn (ENG-11).
 */
async function lockAllowed(
  engine: Engine,
  tx: Transaction,
  right: SlotRight,
  where: DueChoice,
  pass?: RescuePass,
): Promise<Due> {
  const due = await lockDue(tx, where);
  const [first] = due.tasks;
  if (first === undefined) return due;
  const isLarge = !where.withoutLarge && isLargeTask(first.taskData);
  if (isLarge && isKeptForSmallTasks(right.slotNo, await countSlots(tx, right))) {
    const small = await lockAllowed(engine, tx, right, { ...where, withoutLarge: true }, pass);
    return { ...small, leavesLargeTasks: true };
  }
  if (first.crashCount === 0) return due;
  if (mustRunAlone(first))
    return engine.turns.hasSharedTurns ? { ...due, hindrance: 'NEEDS_EXCLUSIVE_TURN' } : due;
  const admission = pass?.admit();
  if (admission === 'pass-over')
    return lockAllowed(engine, tx, right, { ...where, withoutRescued: true }, pass);
  return admission === 'wait' ? { ...due, hindrance: 'WAITS_FOR_OTHER_RESCUE' } : due;
}

function mustRunAlone({ crashCount }: DueTask): boolean {
  return crashCount + 1 >= CRASHES_MAX;
}

/**
 * Locks `limit` due tasks, or more if they are small. Example: the limit is 50 stations with usually 12 bills each. If
 * the first 50 have only 300 bills, further tasks with up to 300 bills are added.
 */
async function lockDue(tx: Transaction, where: DueChoice): Promise<Due> {
  const { limit, except = [] } = where;
  const tasks = await lockDueTasks(tx, where);
  const { smallTasks } = routeOf(where.stage);
  const more = tasks.length === limit;
  if (!more || smallTasks === undefined) return { tasks, more };
  const sizeOf = (task: DueTask) => smallTasks.sizeOf(task.taskData);
  const size = tasks.reduce((sum, task) => sum + sizeOf(task), 0);
  let room = limit * smallTasks.usualSize - size;
  const fittingAtAverageSize = Math.floor((room * limit) / size);
  const count = Math.min(smallTasks.claimSizeMax - limit, fittingAtAverageSize);
  if (count < 1) return { tasks, more };
  const others = await lockDueTasks(tx, {
    ...where,
    limit: count,
    except: [...except, ...tasks.map((task) => task.id)],
  });
  // Keeps the tasks before the first one that does not fit.
  const fitting = others.filter((task) => {
    room -= sizeOf(task);
    return room >= 0;
  });
  return { tasks: [...tasks, ...fitting], more: others.length === count || fitting.length < others.length };
}

/**
 * Marks all tasks with one statement. If the database refuses it, each task is marked by itself, so that only the task
 * that causes the error is left out (LCK-25). Its id is added to `unclaimableIds`.
 */
async function markAllRunning(
  engine: Engine,
  tx: Transaction,
  right: SlotRight,
  tasks: readonly DueTask[],
  unclaimableIds: string[],
): Promise<readonly DueTask[]> {
  if (tasks.length === 0) return [];
  const holder = { slotNo: right.slotNo, fence: right.fence, worker: right.holder };
  try {
    await markRunning(
      tx,
      tasks.map((task) => task.id),
      holder,
    );
    return tasks;
  } catch (error) {
    if (!isStatementError(error)) throw error;
    if (tasks.length === 1) return setAside(engine, tx, tasks[0]!, unclaimableIds, error);
  }
  const marked: DueTask[] = [];
  for (const task of tasks) marked.push(...(await markAllRunning(engine, tx, right, [task], unclaimableIds)));
  return marked;
}

/**
 * Whether an error concerns only the rows of one statement. Then only this statement was undone, and the transaction
 * can go on. After the errors that are excluded here, it cannot.
 */
function isStatementError(error: unknown): boolean {
  return !isConflict(error) && !isDatabaseUnavailable(error) && !(error instanceof RowCountError);
}

/**
 * Postpones a task that cannot be claimed. It waits for the longest retry delay, with the reason shown, and no
 * attempt is counted. If this write is refused as well, this claim leaves the task out, and the next claim finds it
 * again.
 * @returns no tasks
 */
async function setAside(
  engine: Engine,
  tx: Transaction,
  task: DueTask,
  unclaimableIds: string[],
  error: unknown,
): Promise<readonly DueTask[]> {
  unclaimableIds.push(task.id);
  if (unclaimableIds.length > UNCLAIMABLE_MAX) throw error;
  const wait = {
    dueInMs: routeOf(task.stage).backOff(task.maxRetryCount, Math.random()),
    error: taskError('NOT_CLAIMED', causeOf(error)),
  };
  await postponeUnclaimed(tx, task.id, wait).catch((again) => {
    if (!isStatementError(again)) throw again;
  });
  tx.afterCommit(() => engine.observer.warn(`claiming ${task.taskCode}`, error));
  return [];
}

/** The first due tasks with the same number of crashes, so that a repeated crash involves no new tasks (ENG-11). */
function chooseBatch(due: readonly DueTask[]): readonly DueTask[] {
  const [first] = due;
  if (first === undefined || mustRunAlone(first)) return due.slice(0, 1);
  const end = due.findIndex((task) => task.crashCount !== first.crashCount);
  return end < 0 ? due : due.slice(0, end);
}

/** The task as it is after the claim, without reading its row again. */
function asClaimed(task: DueTask, right: SlotRight): ClaimedTask {
  return {
    ...task,
    status: TaskStatus.RUNNING,
    runningAttempt: task.runningAttempt + 1,
    slotNo: right.slotNo,
    slotFence: right.fence,
    worker: right.holder,
    errorCode: null,
    errorMessage: null,
  };
}
