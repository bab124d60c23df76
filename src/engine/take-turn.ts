/**
 * A turn is what a worker does when it is woken (ENG-6). It takes exactly the slot that the job names, processes due
 * tasks in batches for a slice of time, and releases the slot. If work is left, it first adds a new wake for this
 * slot (its successor) at the end of the queue. So partners take turns, and the remaining work is not forgotten.
 *
 *   free ──take──▶ held ──claim──▶ batch ──work, finish, claim next──▶ batch … ──nothing due──▶ released
 *                                    └─slice over─▶ successor queued ─▶ released
 *                                    └─fenced─▶ another has the slot: nothing is written
 *
 * Next: `runBatch` in `run-batch.ts`, then `runRound` in `run-round.ts`.
 */
import { routeOf } from '../../queues/route.ts';
import { FencedOutError } from '../errors/errors.ts';
import type { SlotKey } from '../store/tasks/slots.ts';
import { monotonicMs } from '../telemetry/clock.ts';
import { type Claim, claimTasks, type Hindrance } from './claim-tasks.ts';
import type { Engine } from './engine.ts';
import { releaseSlot, releaseSlotWithRetry } from './release-slot.ts';
import { runBatch } from './run-batch.ts';
import { lockSlotOrThrow, type Turn, type TurnLimits } from './run-round.ts';
import type { StageHandler } from './stage-handler.ts';
import { takeSlot } from './take-slot.ts';

export type TurnOutcome =
  /** The slot is held by another worker or does not exist, or this process cannot work in it now. */
  | 'NOT_TAKEN'
  /** No due task is left. */
  | 'IDLE'
  /** Tasks may be left. A successor was requested; if Redis refused it, the scan finds the tasks. */
  | 'MORE'
  /** The slot was lost during the turn. */
  | 'FENCED';

/** In the further cases the slot is released, and its next task cannot run beside the process's other turns (ENG-11). */
type SlotOutcome = TurnOutcome | Hindrance;

/** Other wakes wait in the stage's queue, so the time slice is shorter. The turn begins before this is known. */
type Contended = boolean | Promise<boolean>;

export async function takeTurn(
  engine: Engine,
  handler: StageHandler,
  slot: SlotKey,
  options: { contended: Contended },
): Promise<TurnOutcome> {
  // A turn waits at the gate before it takes its slot, so no lease can expire meanwhile.
  const work = () => workInSlot(engine, handler, slot, options.contended);
  const outcome = await engine.turns.runShared(work);

  // Rare: the next tasks were in a crash, and so were those that this process runs for another partner.
  if (outcome === 'WAITS_FOR_OTHER_RESCUE') {
    await engine.turns.rescues.wait();
    await wakeQuietly(engine, slot);
    return 'MORE';
  }
  if (outcome !== 'NEEDS_EXCLUSIVE_TURN') return outcome;

  // Rare: the next task was in two crashes. If this process has long work, the scan finds the task later.
  const alone = await engine.turns.runExclusive(work);
  return alone === 'IDLE' || alone === 'MORE' || alone === 'FENCED' ? alone : 'NOT_TAKEN';
}

async function workInSlot(
  engine: Engine,
  handler: StageHandler,
  slot: SlotKey,
  contended: Contended,
): Promise<SlotOutcome> {
  if (engine.stopping.aborted || engine.turns.standsBack(slot.stage)) return 'NOT_TAKEN';
  using _beats = engine.presence?.beat();
  using rescuePass = engine.turns.rescues.openPass(slot.partnerOrgId);
  const taken = await takeSlot(engine, slot, rescuePass);
  if (taken === null) return 'NOT_TAKEN';
  const turn: Turn = {
    engine,
    handler,
    right: taken.right,
    limits: sliceLimits(engine, contended),
    // Database errors in a row. Too many end the turn early (`infrastructure-fault.ts`).
    faults: { outages: 0, unknownErrors: 0 },
    lockHalvings: 0,
    rescuePass,
  };
  let outcome: SlotOutcome | undefined;
  try {
    outcome = await workWhileHeld(turn, taken.claim);
    await releaseSlot(engine, taken.right);
    return outcome;
  } catch (error) {
    // Rare: the slot was lost, or the database is unavailable, so that releasing may need several tries.
    const release = await releaseSlotWithRetry(engine, taken.right);
    // A worker that was frozen may meet its closed connections before it meets the fence.
    const wasLostAtWork = outcome === undefined && release === 'not held';
    if (!(error instanceof FencedOutError || wasLostAtWork)) throw error;
    const { stage, partnerOrgId, slotNo } = slot;
    engine.observer.fenced(stage);
    engine.observer.tell({ event: 'worker fenced', stage, partnerOrgId, slotNo });
    return 'FENCED';
  }
}

/** @param first the batch that was claimed when the slot was taken */
async function workWhileHeld(turn: Turn, first: Claim): Promise<SlotOutcome> {
  // `right` is this worker's right to use the slot: the slot's key, its holder and its fence.
  const { engine, right } = turn;

  // 1. If more than one batch is due, ask another worker to help.
  if (first.moreMayBeDue && first.hindrance === undefined) void wakeNextSlot(turn);
  if (first.leavesLargeTasks) void wakeEarlierSlots(turn);

  // Special case: only the comparison stage has a preparation, which turns waiting hand-overs into tasks.
  let claim = turn.handler.prepare === undefined ? first : await prepareAndClaim(turn, first);

  // 2. Run batches. Each one claims the next; it claims none if nothing is due or the time slice is over.
  while (claim.tasks.length > 0 && !engine.stopping.aborted) {
    claim = await runBatch(turn, claim.tasks);
    if (claim.tasks.every((task) => task.crashCount === 0)) turn.rescuePass.leave();
  }

  if (claim.hindrance !== undefined) return claim.hindrance;

  // 3. Queue the successor if work is left, before the slot is released.
  const isWorkLeft = claim.moreMayBeDue || claim.tasks.length > 0;
  if (isWorkLeft) await wakeQuietly(engine, right);
  return isWorkLeft ? 'MORE' : 'IDLE';
}

/**
 * Runs the stage's preparation (STA-17). If no tasks are claimed yet, it then claims those that the preparation made
 * due. If the preparation fails, tasks that are already due are still processed.
 */
async function prepareAndClaim(turn: Turn, first: Claim): Promise<Claim> {
  const { engine, handler, right } = turn;
  try {
    await handler.prepare?.(right);
  } catch (error) {
    if (error instanceof FencedOutError) throw error;
    engine.observer.warn(`preparing a turn at ${right.stage}`, error);
  }
  if (first.tasks.length > 0) return first;
  const claim = await engine.store.transaction('claim tasks', async (tx) => {
    await lockSlotOrThrow(tx, right);
    return claimTasks(engine, tx, right, routeOf(right.stage).claimSizeMax, turn.rescuePass);
  });
  // Ask for help, unless the first claim has led to that already.
  if (claim.moreMayBeDue && !first.moreMayBeDue) void wakeNextSlot(turn);
  return claim;
}

function sliceLimits(engine: Engine, contended: Contended): TurnLimits {
  const startedMs = monotonicMs();
  let { sliceMs } = engine.limits;
  void Promise.resolve(contended).then((isContended) => {
    if (isContended) sliceMs = engine.limits.sliceContendedMs;
  });
  return { isOver: () => engine.stopping.aborted || monotonicMs() >= startedMs + sliceMs };
}

/** Wakes the partner's next slot, so that another worker helps. If there is no such slot, this has no effect. */
async function wakeNextSlot({ engine, right }: Turn): Promise<void> {
  await wakeQuietly(engine, { ...right, slotNo: right.slotNo + 1 });
}

/** The scan prefers the slot that was taken last. If the wakes of the others were lost, it would not repeat them. */
async function wakeEarlierSlots({ engine, right }: Turn): Promise<void> {
  for (let slotNo = 1; slotNo < right.slotNo; slotNo++) await wakeQuietly(engine, { ...right, slotNo });
}

/** A failed wake is only reported, because the scan finds the work (ENG-7). */
export async function wakeQuietly(engine: Engine, slot: SlotKey): Promise<void> {
  try {
    await engine.wake.wakeSlot({ stage: slot.stage, partnerOrgId: slot.partnerOrgId, slotNo: slot.slotNo });
  } catch (error) {
    engine.observer.warn(`waking a slot at ${slot.stage}; the scan will find the work`, error);
  }
}
