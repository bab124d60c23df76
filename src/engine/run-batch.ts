/**
 * Runs a batch of claimed tasks in rounds, each with its own transaction. Normally a batch is one round, which also
 * claims the next batch. There are more rounds if two tasks concern the same station, if a task has more steps, or after
 * an error.
 *
 * Next: `runRound` in `run-round.ts`.
 */
import { isStorageUnavailable } from '../errors/errors.ts';
import { listHeldTasks } from '../store/tasks/held-tasks.ts';
import { markBusyIfRunning } from '../store/tasks/running-tasks.ts';
import { extendSlotIfHeld, type HeldSlot } from '../store/tasks/slots.ts';
import { type Claim, LEFT_TO_SCAN, NO_CLAIM_MADE } from './claim-tasks.ts';
import { type FailedRun, faultOf } from './failed-run.ts';
import {
  CONSECUTIVE_OUTAGES_MAX,
  endsTurn,
  infrastructureFaultOf,
  updateFaultCounts,
} from './infrastructure-fault.ts';
import { hasMetLock, hasWaitedForLock, LOCK_HALVINGS_MAX } from './lock-wait.ts';
import { type InterruptedRound, lockSlotOrThrow, type Round, runRound, type Turn } from './run-round.ts';
import type { ClaimedTask, StageHandler } from './stage-handler.ts';

/**
 * @returns the next batch, claimed in the transaction that finished this one. If the process is stopping, unfinished
 * tasks stay in the slot until it is released.
 * @throws FencedOutError, or the error for which the database cannot be reached
 */
export async function runBatch(turn: Turn, tasks: readonly ClaimedTask[]): Promise<Claim> {
  let rounds = roundsOf(turn.handler, tasks);
  // Only the last round claims. Until then there is no next batch, although more tasks may be due.
  let next = NO_CLAIM_MADE;
  while (rounds.length > 0 && !turn.engine.stopping.aborted) {
    const [round, ...rest] = rounds as [Round, ...Round[]];
    const outcome = await runRound(turn, round, tasksOf(rest));

    // Rare: after an error, repeat the round, halve it, or record its failure.
    if (outcome.kind === 'interrupted') {
      rounds = await planAfterError(turn, round, rest, outcome);
      continue;
    }
    if (isStorageUnavailable(round.failed?.thrown)) turn.engine.turns.standBack(turn.right.stage);
    // Rare: the database keeps failing, or the work is paused. The scheduler's scan finds the remaining tasks later.
    const isDatabaseFailing = trackDatabaseFaults(turn, round);
    if (isDatabaseFailing || outcome.isPaused) return LEFT_TO_SCAN;

    next = outcome.next;
    // Tasks with more steps go first.
    rounds = outcome.continuing.length === 0 ? rest : [workRound(outcome.continuing), ...rest];
  }
  return next;
}

/** Tasks that have waited for a lock may meet it again. They run last, with the tasks of the same serial key (ENG-27). */
function roundsOf(handler: StageHandler, tasks: readonly ClaimedTask[]): Round[] {
  const keyOf = serialKeyOf(handler);
  const lockedKeys = new Set(tasks.filter(hasWaitedForLock).map(keyOf));
  const { usual = [], last = [] } = Object.groupBy(tasks, (task) =>
    lockedKeys.has(keyOf(task)) ? 'last' : 'usual',
  );
  return [...serialRounds(usual, keyOf), ...serialRounds(last, keyOf)];
}

function serialKeyOf(handler: StageHandler): (task: ClaimedTask) => string {
  return (task) => handler.serialKey?.(task) ?? task.id;
}

/** Splits tasks into rounds in which no serial key occurs twice. Tasks with the same key keep their order. */
function serialRounds(tasks: readonly ClaimedTask[], keyOf: (task: ClaimedTask) => string): Round[] {
  const rounds: ClaimedTask[][] = [];
  const countByKey = new Map<string, number>();
  for (const task of tasks) {
    const key = keyOf(task);
    const roundIndex = countByKey.get(key) ?? 0;
    countByKey.set(key, roundIndex + 1);
    const tasksOfRound = rounds[roundIndex] ?? [];
    rounds[roundIndex] = tasksOfRound;
    tasksOfRound.push(task);
  }
  return rounds.map(workRound);
}

function workRound(tasks: readonly ClaimedTask[]): Round {
  return { tasks, failed: null, mayGoOn: true };
}

function tasksOf(rounds: readonly Round[]): ClaimedTask[] {
  return rounds.flatMap((round) => round.tasks);
}

// The rest of this file deals with errors.
//
// A round that fails is halved until the task that causes the failure stands alone. The failure is then recorded in a
// round of its own (ENG-13). An outage is not caused by a task, so the whole round waits until it is over.
//
// An error does not tell whether the transaction was committed, because only the answer may have been lost. The slot
// row tells it: each commit extends the slot's lease and writes the ids of the unfinished tasks to the row. So this row
// is read before anything else is done about the error.

/**
 * Called after each commit. A `failureRound` commits too: it has recorded the error of an earlier round. Errors of the
 * database are counted, and any other round resets the counts.
 * @returns whether there were so many in a row that the turn must end
 */
function trackDatabaseFaults({ faults }: Turn, { failed }: Round): boolean {
  const fault = failed === null ? null : faultOf(failed);
  const areTooMany = endsTurn(faults, fault);
  updateFaultCounts(faults, fault);
  return areTooMany;
}

/** Returns the rounds that are still to be run after a round failed. */
async function planAfterError(
  turn: Turn,
  round: Round,
  rest: readonly Round[],
  { error, slot, triedNextStages }: InterruptedRound,
): Promise<Round[]> {
  const unfinished = await findUnfinishedIfCommitted(turn, slot);
  if (unfinished !== null) {
    turn.engine.observer.warn(`a commit at ${turn.right.stage}, whose answer was lost`, error);
    return roundsOf(turn.handler, unfinished);
  }

  // The error may belong to a later stage, and must not count against these tasks (ENG-20).
  if (triedNextStages) return [{ ...round, mayGoOn: false }, ...rest];
  if (round.failed === null && hasMetLock(error)) return planAfterLockWait(turn, round.tasks, rest, error);
  if (round.failed === null) return [...planAfterFailedWork(turn, round.tasks, error), ...rest];
  return [planAfterFailedRecording(turn, round.tasks, round.failed, error), ...rest];
}

/**
 * Finds out whether a round was committed although an error came back. This also extends the lease: waiting for locks
 * and halving rounds take time, and if the slot expired meanwhile, that would count as a crash (ENG-12).
 * @returns the tasks that are unfinished since that commit; null if nothing was committed
 */
async function findUnfinishedIfCommitted(
  { engine, right }: Turn,
  slotBefore: HeldSlot | null,
): Promise<readonly ClaimedTask[] | null> {
  return engine.store.transaction('check last commit', async (tx) => {
    const slot = await lockSlotOrThrow(tx, right);
    await extendSlotIfHeld(tx, right, engine.limits.slotLeaseMs, slot.taskIds);
    if (slotBefore === null || slotBefore.leaseEnd === slot.leaseEnd) return null;
    return listHeldTasks(tx, { ids: slot.taskIds, slotNo: right.slotNo, fence: right.fence });
  });
}

/**
 * After an outage error, the whole round is tried once more, and then the outage is recorded. After any other error,
 * the round is halved, or the failure is recorded if the round has only one task.
 */
function planAfterFailedWork(
  { engine, right, faults }: Turn,
  tasks: readonly ClaimedTask[],
  error: unknown,
): Round[] {
  if (infrastructureFaultOf(error) === 'outage') {
    faults.outages += 1;
    return [faults.outages < CONSECUTIVE_OUTAGES_MAX ? workRound(tasks) : failureRound(tasks, error)];
  }
  if (tasks.length <= 1) return [failureRound(tasks, error)];
  engine.observer.batchHalved(right.stage);
  return halves(tasks).map(workRound);
}

/**
 * Each further try of these tasks may cost another wait, so their halves run after the rounds of other stations. A
 * single task waits for the lock, and so does a whole round if the turn keeps meeting locks (ENG-27).
 */
async function planAfterLockWait(
  turn: Turn,
  tasks: readonly ClaimedTask[],
  rest: readonly Round[],
  error: unknown,
): Promise<Round[]> {
  const { engine, handler, right } = turn;
  if (tasks.length <= 1 || ++turn.lockHalvings > LOCK_HALVINGS_MAX)
    return [failureRound(tasks, error), ...rest];
  engine.observer.batchHalved(right.stage);
  if (turn.lockHalvings === 1) await showLockWait(turn, [...tasks, ...tasksOf(rest)]);
  const keyOf = serialKeyOf(handler);
  const keys = new Set(tasks.map(keyOf));
  const sameKeyAt = rest.findIndex((round) => round.tasks.some((task) => keys.has(keyOf(task))));
  return rest.toSpliced(sameKeyAt < 0 ? rest.length : sameKeyAt, 0, ...halves(tasks).map(workRound));
}

/** Finding the task that needs the lock takes a while. Meanwhile, the push's progress and the log say why it is slow. */
async function showLockWait({ engine, right }: Turn, tasks: readonly ClaimedTask[]): Promise<void> {
  await engine.store.transaction('note lock wait', async (tx) => {
    await lockSlotOrThrow(tx, right);
    await markBusyIfRunning(tx, tasks);
  });
  const { stage, partnerOrgId } = right;
  if (!tasks.every(hasWaitedForLock))
    engine.observer.tell({ event: 'batch met a lock', stage, partnerOrgId, tasks: tasks.length });
}

/**
 * If a failure could not be recorded, the next round only postpones the tasks.
 * @throws the error if postponing has failed too: then the tasks are not the cause
 */
function planAfterFailedRecording(
  { engine }: Turn,
  tasks: readonly ClaimedTask[],
  failed: FailedRun,
  error: unknown,
): Round {
  if (failed.recordingError !== null) throw error;
  engine.observer.warn(`recording a failure of ${tasks[0]?.taskCode ?? 'nothing'}`, error);
  return failureRound(tasks, failed.thrown, error);
}

/**
 * A round that does no work. It writes the error to the rows of its tasks.
 * @param recordingError why an earlier such round has failed; if it is given, the tasks are only postponed
 */
function failureRound(tasks: readonly ClaimedTask[], thrown: unknown, recordingError: unknown = null): Round {
  return { tasks, failed: { thrown, recordingError }, mayGoOn: false };
}

function halves(tasks: readonly ClaimedTask[]): [ClaimedTask[], ClaimedTask[]] {
  const middle = Math.ceil(tasks.length / 2);
  return [tasks.slice(0, middle), tasks.slice(middle)];
}
