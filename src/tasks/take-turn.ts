/**
 * A turn is what a worker does when it is woken (ENG-6). It takes exactly the slot that the job names, processes due
 * tasks in batches for a slice of time, and releases the slot. If work is left, it first adds a new wake for this
 * slot (its successor) at the end of the queue. So partners take turns, and the remaining work is not forgotten.
 *
 *   free ──take──▶ held ──claim──▶ batch ──work, finish, claim next──▶ batch … ──nothing due──▶ released
 *                                    └─slice over─▶ successor queued ─▶ released
 *                                    └─fenced─▶ another has the slot: nothing is written
 */
import { routeOf } from '../../queues/route.ts';
import { monotonicMs } from '../clock.ts';
import { FencedOutError } from '../errors.ts';
import type { SlotKey } from '../store/tasks/slots.ts';
import { type Claim, claimTasks } from './claim-tasks.ts';
import type { Engine } from './engine.ts';
import { giveBack, releaseSlotWithRetry } from './give-back.ts';
import { runBatch } from './run-batch.ts';
import { lockSlotOrThrow, type Turn, type TurnLimits } from './run-round.ts';
import type { StageHandler } from './stage-handler.ts';
import { takeSlot } from './take-slot.ts';

export type TurnOutcome =
  /** The slot is held by another worker, or does not exist. */
  | 'NOT_TAKEN'
  /** No due task is left. */
  | 'IDLE'
  /** Tasks may be left. A successor is queued. */
  | 'MORE'
  /** The slot was lost during the turn. */
  | 'FENCED';

/** @param options.contended other wakes wait in the stage's queue, so the time slice is shorter */
export async function takeTurn(
  engine: Engine,
  handler: StageHandler,
  slot: SlotKey,
  options: { contended: boolean },
): Promise<TurnOutcome> {
  if (engine.stopping.aborted) return 'NOT_TAKEN';
  const taken = await takeSlot(engine, slot);
  if (taken === null) return 'NOT_TAKEN';
  const turn: Turn = {
    engine,
    handler,
    right: taken.right,
    limits: sliceLimits(engine, options.contended),
    faults: { outages: 0, refusals: 0 },
  };
  try {
    return await workWhileHeld(turn, taken.claim);
  } catch (error) {
    await releaseSlotWithRetry(engine, taken.right);
    if (!(error instanceof FencedOutError)) throw error;
    engine.observer.fenced(slot.stage);
    return 'FENCED';
  }
}

async function workWhileHeld(turn: Turn, first: Claim): Promise<TurnOutcome> {
  const { engine, right } = turn;
  if (first.moreMayBeDue) void wakeNextSlot(turn);
  let claim = await prepareAndClaim(turn, first);
  if (claim.moreMayBeDue && !first.moreMayBeDue) void wakeNextSlot(turn);
  while (claim.tasks.length > 0 && !engine.stopping.aborted) claim = await runBatch(turn, claim.tasks);
  const more = claim.moreMayBeDue || claim.tasks.length > 0;
  if (more) await wakeQuietly(engine, right);
  await giveBack(engine, right);
  return more ? 'MORE' : 'IDLE';
}

/**
 * Runs the stage's preparation (STA-17). If no tasks are claimed yet, it then claims those that the preparation made
 * due. If the preparation fails, tasks that are already due are still processed.
 */
async function prepareAndClaim(turn: Turn, claim: Claim): Promise<Claim> {
  const { engine, handler, right } = turn;
  if (handler.prepare === undefined) return claim;
  try {
    await handler.prepare(right);
  } catch (error) {
    if (error instanceof FencedOutError) throw error;
    engine.observer.warn(`preparing a turn at ${right.stage}`, error);
  }
  if (claim.tasks.length > 0) return claim;
  return engine.store.transaction('claim tasks', async (tx) => {
    await lockSlotOrThrow(tx, right);
    return claimTasks(engine, tx, right, routeOf(right.stage).claimSizeMax);
  });
}

function sliceLimits(engine: Engine, contended: boolean): TurnLimits {
  const sliceMs = contended ? engine.limits.sliceContendedMs : engine.limits.sliceMs;
  const endMs = monotonicMs() + sliceMs;
  return { isOver: () => engine.stopping.aborted || monotonicMs() >= endMs };
}

/** Wakes the partner's next slot, so that another worker helps. If there is no such slot, this has no effect. */
async function wakeNextSlot({ engine, right }: Turn): Promise<void> {
  await wakeQuietly(engine, { ...right, slotNo: right.slotNo + 1 });
}

/** A failed wake is only reported, because the scan finds the work (ENG-7). */
export async function wakeQuietly(engine: Engine, slot: SlotKey): Promise<void> {
  try {
    await engine.wake.wakeSlot({ stage: slot.stage, partnerOrgId: slot.partnerOrgId, slotNo: slot.slotNo });
  } catch (error) {
    engine.observer.warn(`waking a slot at ${slot.stage}; the scan will find the work`, error);
  }
}
