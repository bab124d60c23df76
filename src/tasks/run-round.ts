/**
 * One round of a batch is one transaction. It locks the slot (ENG-9) and honours pauses and stop requests (ENG-14).
 * Then it does the tasks' work, or records why the work failed (ENG-13), and writes the results (ENG-10). If no
 * unfinished task is left, it also claims the next batch (ENG-8). `runSteps` lists these steps: read it first.
 *
 * `runRound` is the entry. It wraps the steps in the stage's Redis leases (if it has any) and in the transaction.
 */
import { routeOf } from '../../queues/route.ts';
import { monotonicMs } from '../clock.ts';
import { FencedOutError } from '../errors.ts';
import { handBackIfRunning } from '../store/tasks/running-tasks.ts';
import { extendSlotIfHeld, type HeldSlot, lockHeldSlot, type SlotRight } from '../store/tasks/slots.ts';
import type { Transaction } from '../store/transaction.ts';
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
import type { ClaimedTask, StageHandler, TaskResult, TaskResults } from './stage-handler.ts';
import { honourStopRequests, stopIfAsked } from './stop-requests.ts';
import { countResults, type ResultCounts, writeResults } from './write-results.ts';

/** A worker's use of one slot, from taking it to releasing it. */
export interface Turn {
  readonly engine: Engine;
  readonly handler: StageHandler;
  /** The slot, with the holder and fence that prove this worker's right to use it. */
  readonly right: SlotRight;
  readonly limits: TurnLimits;
  readonly faults: ConsecutiveFaults;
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

export interface RoundOutcome {
  /** The next batch, claimed in the same transaction. */
  readonly next: Claim;
  /** Tasks with more steps to do. */
  readonly continuing: readonly ClaimedTask[];
}

/** How far a round came. After an error, this helps to find out whether the round was committed. */
export interface RoundProgress {
  /** The transaction was started. Before that, the stage only requested its leases in Redis. */
  begun: boolean;
  /** The slot row as it was when this round locked it; null until then. */
  slot: HeldSlot | null;
  /** The next stages were tried. A later error may come from their writes, so the round is repeated without them. */
  triedNextStages: boolean;
}

/** The tasks of a round, after the stage has requested their leases. */
interface LeasedRound extends Round {
  /** Tasks whose leases another worker holds. They are postponed (ENG-18). */
  readonly busy: readonly ClaimedTask[];
  /** The tasks of later rounds. Their ids stay in the slot row. */
  readonly later: readonly ClaimedTask[];
}

/**
 * The engine's steps, in their order. All of them are in one transaction.
 * @param progress filled in for `runBatch`, which reads it if this function throws
 * @param counts filled in for the metrics
 */
async function runSteps(
  turn: Turn,
  tx: Transaction,
  round: LeasedRound,
  progress: RoundProgress,
  counts: ResultCounts,
): Promise<RoundOutcome> {
  const { engine, right } = turn;

  // 1. Lock the slot. Also lock a free slot of each next stage, so that this transaction may do their work too.
  progress.slot = await lockSlotOrThrow(tx, right);
  // Rare: the work has failed in an earlier round and this one records the failure, or an operator has paused the work.
  if (round.failed !== null) return recordFailure(turn, tx, round, round.failed, counts);
  if (progress.slot.paused) return { next: LEFT_TO_SCAN, continuing: [] };
  const nextSlots = round.mayGoOn ? await lockNextSlots(engine, tx, right, round.tasks) : [];

  // 2. Honour stop requests, and postpone tasks whose station another worker is busy with.
  const tasks = await withoutStoppedAndBusy(tx, round, counts);

  // 3. Do the work: call the stage's `work`. The tasks that it creates are passed at once to the `work` of the next
  //    stage, with the same `tx`, and so on (`go-on.ts`).
  const results = await doWork(turn, tx, tasks, nextSlots, progress);

  // 4. Write the results, such as SUCCESS.
  const isOver = turn.limits.isOver();
  const continuing = await writeRoundResults(engine, tx, { tasks, results, isOver }, counts);

  // 5. Claim the next tasks, unless tasks of this batch are left for later rounds.
  const next = await claimOrKeepTasks(turn, tx, [...continuing, ...round.later], isOver);
  return { next, continuing };
}

/** Replaces steps 2 to 5 after a failure. Neither a pause nor a stop request prevents the failure from being recorded. */
async function recordFailure(
  turn: Turn,
  tx: Transaction,
  { tasks, later }: LeasedRound,
  failed: FailedRun,
  counts: ResultCounts,
): Promise<RoundOutcome> {
  const results = await resultsOfFailedRun(turn.handler, tx, tasks, failed);
  const isOver = isTurnOverAfterFailure(turn, failed, results);
  const continuing = await writeRoundResults(turn.engine, tx, { tasks, results, isOver }, counts);
  const next = await claimOrKeepTasks(turn, tx, [...continuing, ...later], isOver);
  if (continuing.length === 0) await stopIfAsked(tx, tasks);
  return { next, continuing };
}

/** @throws FencedOutError if the slot has another holder by now, or its lease has expired */
export async function lockSlotOrThrow(tx: Transaction, right: SlotRight): Promise<HeldSlot> {
  const slot = await lockHeldSlot(tx, right);
  if (slot !== null) return slot;
  throw new FencedOutError(
    `slot ${right.slotNo} of partner ${right.partnerOrgId} at ${right.stage}, fence ${right.fence}`,
  );
}

/** Stops the tasks that have a stop request, and postpones the busy ones. @returns the tasks to work on */
async function withoutStoppedAndBusy(
  tx: Transaction,
  { tasks, busy }: LeasedRound,
  counts: ResultCounts,
): Promise<readonly ClaimedTask[]> {
  const stopped = await honourStopRequests(tx, [...tasks, ...busy], counts);
  const waiting = busy.filter((task) => !stopped.has(task.id));
  if (waiting.length > 0) {
    await handBackIfRunning(tx, waiting, { dueInMs: BUSY_DUE_IN_MS, busy: true });
    countResults(counts, 'postponed', waiting.length);
  }
  return tasks.filter((task) => !stopped.has(task.id));
}

async function doWork(
  { engine, handler, right }: Turn,
  tx: Transaction,
  tasks: readonly ClaimedTask[],
  nextSlots: readonly SlotRight[],
  progress: RoundProgress,
): Promise<TaskResults> {
  if (tasks.length === 0) return new Map();
  if (nextSlots.length === 0) return handler.work(tx, tasks, right);
  return tx.deferringWrites(async () => {
    const results = await handler.work(tx, tasks, right);
    await goOnAtNextStages(engine, tx, nextSlots, { handler, tasks, results });
    progress.triedNextStages = true;
    return results;
  });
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
  { engine, right }: Turn,
  tx: Transaction,
  unfinished: readonly ClaimedTask[],
  isOver: boolean,
): Promise<Claim> {
  if (unfinished.length === 0 && !isOver)
    return claimTasks(engine, tx, right, routeOf(right.stage).claimSizeMax);
  const ids = unfinished.map((task) => task.id);
  await extendSlotIfHeld(tx, right, engine.limits.slotLeaseMs, ids);
  return NO_CLAIM_MADE;
}

/**
 * Runs the steps in a transaction. If the stage needs leases, it holds them until the transaction has ended (ENG-18).
 * @throws FencedOutError
 */
export async function runRound(
  turn: Turn,
  round: Round,
  later: readonly ClaimedTask[],
  progress: RoundProgress,
): Promise<RoundOutcome> {
  const commitFor = (tasks: readonly ClaimedTask[]) =>
    runInTransaction(turn, { ...round, tasks, busy: except(round.tasks, tasks), later }, progress);
  if (round.failed !== null || turn.handler.withLeases === undefined) return commitFor(round.tasks);
  // Gets one entry at the commit, so that an error after the commit can be told from one before it.
  const committed: RoundOutcome[] = [];
  try {
    await turn.handler.withLeases(round.tasks, async (leased) => {
      committed.push(await commitFor(leased));
    });
  } catch (error) {
    if (committed.length === 0) throw error;
    // The work is committed. Leases that could not be released expire by themselves.
    turn.engine.observer.warn(`after work at ${turn.right.stage}`, error);
  }
  // If no lease was free, nothing has run. A round without work then postpones the busy tasks.
  return committed[0] ?? commitFor([]);
}

/** Reports the results only after the commit. */
async function runInTransaction(
  turn: Turn,
  round: LeasedRound,
  progress: RoundProgress,
): Promise<RoundOutcome> {
  const { engine, right } = turn;
  const startedMs = monotonicMs();
  const counts: ResultCounts = new Map();
  let tries = 0;
  progress.begun = true;
  const outcome = await engine.store.transaction('run tasks', (tx) => {
    counts.clear();
    progress.triedNextStages = false;
    // After a conflict this function runs again. The next stages may have caused the conflict, so they are left out.
    const mayGoOn = round.mayGoOn && tries++ === 0;
    return runSteps(turn, tx, { ...round, mayGoOn }, progress, counts);
  });
  for (const [label, tasks] of counts)
    engine.observer.ended(right.stage, label, tasks, monotonicMs() - startedMs);
  if (round.failed !== null) reportUnexpected(engine, round.tasks, round.failed.thrown);
  return outcome;
}

function except(tasks: readonly ClaimedTask[], others: readonly ClaimedTask[]): ClaimedTask[] {
  const ids = new Set(others.map((task) => task.id));
  return tasks.filter((task) => !ids.has(task.id));
}
