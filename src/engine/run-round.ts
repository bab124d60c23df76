/**
 * One round of a batch is one transaction. It locks the slot (ENG-9) and honours pauses and stop requests (ENG-14).
 * Then it does the tasks' work, or records why the work failed (ENG-13), and writes the results (ENG-10). If no
 * unfinished task is left, it also claims the next batch (ENG-8).
 *
 * `runRound` takes the stage's leases and begins the transaction. `runInTransaction` lists the steps inside it.
 */
import { routeOf } from '../../queues/route.ts';
import { FencedOutError } from '../errors/errors.ts';
import { handBackIfRunning } from '../store/tasks/running-tasks.ts';
import { extendSlotIfHeld, type HeldSlot, lockHeldSlot, type SlotRight } from '../store/tasks/slots.ts';
import type { Transaction } from '../store/transaction.ts';
import { monotonicMs } from '../telemetry/clock.ts';
import { traceTasks } from '../telemetry/tracing/spans.ts';
import { type Claim, claimTasks, LEFT_TO_SCAN, NO_CLAIM_MADE } from './claim-tasks.ts';
import type { Engine } from './engine.ts';
import {
  BUSY_DUE_IN_MS,
  type FailedRun,
  faultOf,
  reportUnexpected,
  resultsOfFailedRun,
} from './failed-run.ts';
import { goOnAtNextStages, lockNextSlots } from './go-on.ts';
import { type ConsecutiveFaults, endsTurn } from './infrastructure-fault.ts';
import { withoutRepeatingLockWaits } from './lock-wait.ts';
import { runLongWork } from './long-work.ts';
import type { RescuePass } from './rescue-gate.ts';
import { beginSmallBatch, givingWay } from './right-of-way.ts';
import type { ClaimedTask, StageHandler, TaskResult, TaskResults } from './stage-handler.ts';
import { honourStopRequests, stopIfAsked } from './stop-requests.ts';
import { countResults, type ResultCounts, writeResults } from './write-results.ts';

const SMALL_BATCH_MAX = 5;

/** A worker's use of one slot, from taking it to releasing it. */
export interface Turn {
  readonly engine: Engine;
  readonly handler: StageHandler;
  /** The slot, with the holder and fence that prove this worker's right to use it. */
  readonly right: SlotRight;
  readonly limits: TurnLimits;
  readonly faults: ConsecutiveFaults;
  /** How many rounds were halved because they met a lock (ENG-27). */
  lockHalvings: number;
  readonly rescuePass: RescuePass;
}

/** Tells whether the turn may go on. It is asked before each new batch and step. */
export interface TurnLimits {
  /**
   * True if the time slice is over or the process is stopping. Then no further batch is claimed and no further step
   * begins.
   */
  isOver(): boolean;
}

/** Tasks that share a transaction. */
export interface Round {
  readonly tasks: readonly ClaimedTask[];
  /** Null: the work is still to be done. Otherwise the work has failed, and this round only records the failure. */
  readonly failed: FailedRun | null;
  /** Whether the transaction may also do the work of the next stages (ENG-20). */
  readonly mayGoOn: boolean;
}

export interface CommittedRound {
  readonly kind: 'committed';
  /** The next batch, claimed in the same transaction. */
  readonly next: Claim;
  /** Tasks with more steps to do. */
  readonly continuing: readonly ClaimedTask[];
  /** An operator has paused the work. */
  readonly isPaused: boolean;
}

/** A round that ended with an error. It may be committed nevertheless, if only the database's answer was lost. */
export interface InterruptedRound {
  readonly kind: 'interrupted';
  readonly error: unknown;
  /** The slot row as the round found it; null if the transaction had not begun. */
  readonly slot: HeldSlot | null;
  /** The next stages were tried, so the error may come from their writes. */
  readonly triedNextStages: boolean;
}

/** A round while it runs. The steps note here how far they have come, for the metrics and for an `InterruptedRound`. */
interface RunningRound extends Round {
  /** The tasks of later rounds. Their ids stay in the slot row. */
  readonly later: readonly ClaimedTask[];
  /** Tasks whose leases another worker holds. They are postponed (ENG-18). */
  busy: readonly ClaimedTask[];
  hasBegun: boolean;
  /** How often the transaction has run. After a deadlock, the store runs it again. */
  tries: number;
  slot: HeldSlot | null;
  triedNextStages: boolean;
  readonly counts: ResultCounts;
}

/**
 * @param later the tasks of the batch's later rounds
 * @throws FencedOutError, or the error for which the slot cannot be locked
 */
export async function runRound(
  turn: Turn,
  planned: Round,
  later: readonly ClaimedTask[],
): Promise<CommittedRound | InterruptedRound> {
  const round = startRound(planned, later);
  try {
    return await traceTasks(turn.right.stage, round.tasks, async () => {
      await workLongIfNeeded(turn, round);
      using _small = sizeOf(turn.right, round) === 'small' ? beginSmallBatch(turn.right.partnerOrgId) : null;
      // The leases are released at the end of this block, after the commit or rollback (ENG-18).
      await using leases = await takeLeases(turn, round);
      round.busy = leases.busy;
      round.hasBegun = true;
      const startedMs = monotonicMs();
      const committed = await turn.engine.store.transaction('run tasks', (tx) =>
        runInTransaction(turn, tx, round),
      );
      reportResults(turn, round, monotonicMs() - startedMs);
      return committed;
    });
  } catch (error) {
    // Rare. Without the slot, not even a failure can be recorded, so the turn ends.
    const couldNotLockSlot = round.hasBegun && round.slot === null;
    if (error instanceof FencedOutError || couldNotLockSlot) throw error;
    return { kind: 'interrupted', error, slot: round.slot, triedNextStages: round.triedNextStages };
  }
}

/** The engine's steps, in their order. All of them are in one transaction. */
async function runInTransaction(turn: Turn, tx: Transaction, round: RunningRound): Promise<CommittedRound> {
  startTry(round);

  // 1. Lock the slot. This throws if another worker has taken it over.
  round.slot = await lockSlotOrThrow(tx, turn.right);

  // Rare: the work has failed in an earlier round and this one records the failure, or an operator has paused the work.
  if (round.failed !== null) return recordFailure(turn, tx, round, round.failed);
  if (round.slot.paused) return { kind: 'committed', next: LEFT_TO_SCAN, continuing: [], isPaused: true };

  return withoutRepeatingLockWaits(() => workAndWriteResults(turn, tx, round));
}

async function workAndWriteResults(
  turn: Turn,
  tx: Transaction,
  round: RunningRound,
): Promise<CommittedRound> {
  // 2. Lock a free slot of each next stage, so that this transaction may do their work too.
  const nextSlots = await lockNextSlotsIfAllowed(turn, tx, round);

  // 3. Honour stop requests, and postpone tasks whose station another worker is busy with.
  const tasks = await withoutStoppedAndBusy(tx, round);

  // 4. Do the work: call the stage's `work`. If `nextSlots` has a slot of the next stage, the new tasks are passed at
  //    once to the `work` of that stage, with the same `tx`, and so on (`go-on.ts`).
  const results = await doWork(turn, tx, tasks, nextSlots, round);

  // 5. Write the results, such as SUCCESS.
  const isOver = turn.limits.isOver();
  const continuing = await writeRoundResults(turn.engine, tx, { tasks, results, isOver }, round.counts);

  // 6. Claim the next tasks, unless tasks of this batch are left for later rounds.
  const next = await claimOrKeepTasks(turn, tx, [...continuing, ...round.later], isOver);
  return { kind: 'committed', next, continuing, isPaused: false };
}

function startRound(planned: Round, later: readonly ClaimedTask[]): RunningRound {
  return {
    ...planned,
    later,
    busy: [],
    hasBegun: false,
    tries: 0,
    slot: null,
    triedNextStages: false,
    counts: new Map(),
  };
}

/** Forgets the results of a try that was rolled back. */
function startTry(round: RunningRound): void {
  round.tries += 1;
  round.triedNextStages = false;
  round.counts.clear();
}

/** Special case: only an import has work that is too long for the transaction. */
async function workLongIfNeeded({ engine, handler, right }: Turn, { tasks, failed }: Round): Promise<void> {
  if (handler.workLong === undefined || failed !== null) return;
  for (const task of tasks) await runLongWork(engine, right, task, (run) => handler.workLong!(task, run));
}

/** Takes the stage's leases in Redis, if it has any. Recording a failure needs none. */
async function takeLeases(
  { engine, handler }: Turn,
  { tasks, failed }: Round,
): Promise<AsyncDisposable & { readonly busy: readonly ClaimedTask[] }> {
  const leases = failed === null ? await handler.takeLeases?.(tasks) : undefined;
  return {
    busy: leases?.busy ?? [],
    // Leases that cannot be released expire by themselves, so this error must not change the round's outcome.
    [Symbol.asyncDispose]: async () =>
      leases?.release().catch((error) => engine.observer.warn(`after work at ${handler.stage}`, error)),
  };
}

/** Replaces steps 2 to 6 after a failure. Neither a pause nor a stop request prevents the failure from being recorded. */
async function recordFailure(
  turn: Turn,
  tx: Transaction,
  { tasks, later, slot, counts }: RunningRound,
  failed: FailedRun,
): Promise<CommittedRound> {
  const results = await resultsOfFailedRun(turn.handler, tx, tasks, failed);
  const isOver = isTurnOverAfterFailure(turn, failed, results);
  const continuing = await writeRoundResults(turn.engine, tx, { tasks, results, isOver }, counts);
  const next = await claimOrKeepTasks(turn, tx, [...continuing, ...later], isOver);
  if (continuing.length === 0) await stopIfAsked(tx, tasks);
  return { kind: 'committed', next, continuing, isPaused: slot?.paused === true };
}

/** @throws FencedOutError if the slot has another holder by now, or its lease has expired */
export async function lockSlotOrThrow(tx: Transaction, right: SlotRight): Promise<HeldSlot> {
  const slot = await lockHeldSlot(tx, right);
  if (slot !== null) return slot;
  throw new FencedOutError(
    `slot ${right.slotNo} of partner ${right.partnerOrgId} at ${right.stage}, fence ${right.fence}`,
  );
}

/** A second try leaves out the next stages, because they may have caused the conflict that ended the first. */
async function lockNextSlotsIfAllowed(
  { engine, right }: Turn,
  tx: Transaction,
  round: RunningRound,
): Promise<readonly SlotRight[]> {
  if (!round.mayGoOn || round.tries > 1) return [];
  return lockNextSlots(engine, tx, right, except(round.tasks, round.busy));
}

/** Stops the tasks that have a stop request, and postpones the busy ones. @returns the tasks to work on */
async function withoutStoppedAndBusy(
  tx: Transaction,
  { tasks, busy, counts, slot }: RunningRound,
): Promise<readonly ClaimedTask[]> {
  const stopped = slot?.hasStopRequests ? await honourStopRequests(tx, tasks, counts) : new Set<string>();
  const waiting = busy.filter((task) => !stopped.has(task.id));
  if (waiting.length > 0) {
    await handBackIfRunning(tx, waiting, { dueInMs: BUSY_DUE_IN_MS, busy: true });
    countResults(counts, 'postponed', waiting.length);
  }
  return except(tasks, busy).filter((task) => !stopped.has(task.id));
}

async function doWork(
  { engine, handler, right }: Turn,
  tx: Transaction,
  tasks: readonly ClaimedTask[],
  nextSlots: readonly SlotRight[],
  round: RunningRound,
): Promise<TaskResults> {
  if (tasks.length === 0) return new Map();
  // Only here: the rows that all partners need are locked later, at the end of the transaction (ENG-17).
  using _pauses =
    sizeOf(right, round) === 'full' ? tx.pauseAfterStatements(givingWay(right.partnerOrgId)) : null;
  if (nextSlots.length === 0) return await handler.work(tx, tasks, right);
  return await tx.deferringWrites(async () => {
    const results = await handler.work(tx, tasks, right);
    await goOnAtNextStages(engine, tx, nextSlots, { handler, tasks, results });
    round.triedNextStages = true;
    return results;
  });
}

/** For the right of way. At a stage without batches, the number of tasks says nothing about the amount of work. */
function sizeOf({ stage }: SlotRight, { tasks }: Round): 'small' | 'full' | null {
  const { claimSizeMax } = routeOf(stage);
  if (claimSizeMax === 1) return null;
  if (tasks.length >= claimSizeMax) return 'full';
  return tasks.length <= SMALL_BATCH_MAX ? 'small' : null;
}

/**
 * After a failure, a task of many steps may go on with a smaller step or without a skipped account (ACC-10). It goes on
 * even if the time slice is over. Otherwise a step that is too large for one slice would begin again in each slice.
 */
function isTurnOverAfterFailure(turn: Turn, failed: FailedRun, results: TaskResults): boolean {
  const hasMoreSteps = [...results.values()].some((result) => result.kind === 'continues');
  if (hasMoreSteps) return turn.engine.stopping.aborted;
  return turn.limits.isOver() || endsTurn(turn.faults, faultOf(failed));
}

/** @returns the tasks that have more steps and stay in the slot; none if the turn is over */
async function writeRoundResults(
  engine: Engine,
  tx: Transaction,
  { tasks, results, isOver }: { tasks: readonly ClaimedTask[]; results: TaskResults; isOver: boolean },
  counts: ResultCounts,
): Promise<readonly ClaimedTask[]> {
  await writeResults(engine, tx, tasks, isOver ? withoutContinuing(results) : results, counts);
  return isOver ? [] : tasks.filter((task) => results.get(task.id)?.kind === 'continues');
}

/** At the end of a time slice, a task with more steps is returned and is due at once. This is no failure (ENG-11). */
function withoutContinuing(results: TaskResults): TaskResults {
  const handBack: TaskResult = { kind: 'postponed', dueInMs: 0, finalResult: 'RUNNING' };
  return new Map([...results].map(([id, result]) => [id, result.kind === 'continues' ? handBack : result]));
}

/** Claims the next batch, or else writes the ids of the unfinished tasks to the slot row. Both extend the lease. */
async function claimOrKeepTasks(
  { engine, right, rescuePass }: Turn,
  tx: Transaction,
  unfinished: readonly ClaimedTask[],
  isOver: boolean,
): Promise<Claim> {
  if (unfinished.length === 0 && !isOver)
    return claimTasks(engine, tx, right, routeOf(right.stage).claimSizeMax, rescuePass);
  const ids = unfinished.map((task) => task.id);
  await extendSlotIfHeld(tx, right, engine.limits.slotLeaseMs, ids);
  return NO_CLAIM_MADE;
}

/** Called after the commit, so that the metrics and the log contain nothing that was rolled back. */
function reportResults({ engine, right }: Turn, round: RunningRound, durationMs: number): void {
  for (const [label, tasks] of round.counts) engine.observer.ended(right.stage, label, tasks, durationMs);
  if (round.failed !== null) reportUnexpected(engine, round.tasks, round.failed.thrown);
}

function except(tasks: readonly ClaimedTask[], others: readonly ClaimedTask[]): ClaimedTask[] {
  const ids = new Set(others.map((task) => task.id));
  return tasks.filter((task) => !ids.has(task.id));
}
