/**
 * Finds work whose wake was lost (ENG-7): slots whose holder died, and free slots whose partner has due work. It wakes
 * a worker for them. An unnecessary wake is harmless.
 *
 * A wake is a BullMQ job, and BullMQ ignores a job whose id exists already. There are two kinds of ids:
 * - A plain id names only the slot. So repeated scans do not fill Redis while the queue is long. But the job of a dead
 *   worker may still have this id, and then the wake is ignored.
 * - An id "at the fence" also has the slot's fence, which grows whenever the slot is taken. So it differs from that id.
 *
 * A slot whose holder died is woken at its fence. The free slots of a partner and stage get plain wakes in turn, one
 * slot in each scan. A slot that is still free ten seconds later is woken at its fence too.
 */

import { setTimeout as pause } from 'node:timers/promises';
import {
  type SlotKey,
  type SlotRight,
  type SlotScan,
  scanSlots,
  type WakeCandidate,
} from '../../store/tasks/slots.ts';
import { monotonicMs } from '../../telemetry/clock.ts';
import type { Engine } from '../engine.ts';
import { detachWakesOfDeadWorkers, endLeasesOfDeadWorkers } from './notice-deaths.ts';
import type { SchedulerJob } from './scheduler.ts';

/** How long a free slot is woken without its fence. In this time BullMQ looks twice for jobs of dead workers. */
const PLAIN_WAKES_FOR_MS = 10_000;
/** After this time the wakes go on in the background. Otherwise a Redis that hangs would cost the leader its lease. */
const REDIS_WAIT_MAX_MS = 2_000;

/** While slots are held, it scans four times as often, so that a silent holder is noticed sooner (ENG-28). */
export function scanDueWork(everyMs: number): SchedulerJob {
  const memory: ScanMemory = new Map();
  let isAnySlotHeld = false;
  return {
    name: 'scan-due-work',
    get everyMs() {
      return isAnySlotHeld ? everyMs / 4 : everyMs;
    },
    runOnce: async (engine) => {
      ({ isAnySlotHeld } = await scanOnce(engine, memory));
    },
  };
}

/** How often the scan has woken a free slot, and since when. Kept while the slot is free with the same fence. */
interface WakeHistory {
  readonly sinceMs: number;
  readonly times: number;
}
export type ScanMemory = Map<string, WakeHistory>;

export async function scanOnce(engine: Engine, memory: ScanMemory = new Map()): Promise<SlotScan> {
  let startedMs = monotonicMs();
  let scan = await scanSlots(engine.store);
  const abandoned = scan.isAnySlotHeld ? await endLeasesOfDeadWorkers(engine) : [];
  if (abandoned.length > 0) [startedMs, scan] = [monotonicMs(), await scanSlots(engine.store)];
  const { candidates } = scan;
  const wakes = chooseWakes(candidates, memory, startedMs);
  remember(memory, candidates, wakes, startedMs);
  await Promise.race([wakeAll(engine, wakes, abandoned), pause(REDIS_WAIT_MAX_MS, null, { ref: false })]);
  const dead = candidates.filter((slot) => slot.dead).length;
  engine.observer.scanned(wakes.length, dead, monotonicMs() - startedMs);
  return scan;
}

export interface ChosenWake {
  readonly slot: WakeCandidate;
  /** Whether the job's id contains the slot's fence. */
  readonly atFence: boolean;
}

/**
 * Chooses every slot whose holder died. For each partner and stage with due work, it also chooses the free slot that
 * was woken least often; the worker that takes it wakes the next slot (ENG-6).
 */
export function chooseWakes(
  candidates: readonly WakeCandidate[],
  memory: ReadonlyMap<string, WakeHistory>,
  nowMs: number,
): ChosenWake[] {
  const dead = candidates.filter((slot) => slot.dead).map((slot) => ({ slot, atFence: true }));
  const byStageAndPartner = Map.groupBy(
    candidates.filter((slot) => !slot.dead),
    (slot) => `${slot.stage}/${slot.partnerOrgId}`,
  );
  const times = (slot: WakeCandidate) => memory.get(memoryKeyOf(slot))?.times ?? 0;
  const free = [...byStageAndPartner.values()].map((slots) => {
    const slot = slots.reduce((least, other) => (times(other) < times(least) ? other : least));
    const sinceMs = memory.get(memoryKeyOf(slot))?.sinceMs ?? nowMs;
    return { slot, atFence: nowMs - sinceMs >= PLAIN_WAKES_FOR_MS };
  });
  return [...dead, ...free];
}

/** Counts the wakes, and removes slots that are no longer free or have a new fence. */
function remember(
  memory: ScanMemory,
  candidates: readonly WakeCandidate[],
  wakes: readonly ChosenWake[],
  nowMs: number,
): void {
  const found = new Set(candidates.map(memoryKeyOf));
  for (const name of memory.keys()) if (!found.has(name)) memory.delete(name);
  for (const { slot } of wakes) {
    const known = memory.get(memoryKeyOf(slot));
    memory.set(memoryKeyOf(slot), { sinceMs: known?.sinceMs ?? nowMs, times: (known?.times ?? 0) + 1 });
  }
}

/**
 * First removes what dead workers have left in Redis. If Redis refuses one command, it refuses all of them. The other
 * wakes then wait for the next scan, and station leases expire by themselves.
 */
async function wakeAll(
  engine: Engine,
  wakes: readonly ChosenWake[],
  abandoned: readonly SlotRight[],
): Promise<void> {
  try {
    for (const slot of abandoned) await engine.handlers.get(slot.stage)?.voidLeases?.(slot);
    await detachWakesOfDeadWorkers(engine, new Set(wakes.map(({ slot }) => slot.stage)));
    for (const { slot, atFence } of wakes) {
      if (atFence) await engine.wake.wakeSlotAtFence(keyOf(slot), slot.fence);
      else await engine.wake.wakeSlot(keyOf(slot));
    }
  } catch (error) {
    engine.observer.warn('waking what the scan found; the next scan will', error);
  }
}

function memoryKeyOf(slot: WakeCandidate): string {
  return `${slot.stage}/${slot.partnerOrgId}/${slot.slotNo}/${slot.fence}`;
}

function keyOf({ stage, partnerOrgId, slotNo }: WakeCandidate): SlotKey {
  return { stage, partnerOrgId, slotNo };
}
