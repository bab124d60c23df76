/**
 * Notices dead processes by their free locks, and ends what they have left behind (ENG-24). A process that has
 * gone silent loses its lock too, but not its other sessions, which are killed here (ENG-28). Leases only end early.
 * The takeover is the same as after any expired lease, so a false alarm is as safe as a frozen process (ENG-9).
 *
 * A living process that has lost its lock's connection has the lock again within milliseconds. So a lease ends only if
 * the lock is still free after `GRACE_MS`.
 */
import { setTimeout as pause } from 'node:timers/promises';
import type { StageName } from '../../domain/tasks/stage.ts';
import {
  type AbandonedSlot,
  endSlotLease,
  hasCrashedTask,
  listAbandonedSlots,
  listSlotsOfProcess,
  lockSlotIfAbandoned,
} from '../../store/tasks/absent-holders.ts';
import { endLeaseIfAbsent } from '../../store/tasks/leaders.ts';
import { listAbsent, type Presence } from '../../store/tasks/presence.ts';
import { killSessionsIfAbsent, listSessions } from '../../store/tasks/process-sessions.ts';
import type { SlotRight } from '../../store/tasks/slots.ts';
import type { Engine } from '../engine.ts';

const GRACE_MS = 200;

/** Call it when the leader's lock was seen to be free. @returns whether the lease was ended */
export async function endLeaseOfDeadLeader({ store, presence }: Engine, name: string): Promise<boolean> {
  await pause(GRACE_MS);
  return endLeaseIfAbsent(store, name, presence);
}

/**
 * A slot with a task that was in a crash keeps its lease. So false alarms alone never fail a task (ENG-11).
 * @returns the slots whose leases have ended
 */
export async function endLeasesOfDeadWorkers(engine: Engine): Promise<SlotRight[]> {
  const { store, presence } = engine;
  if (!presence?.mayJudge()) return [];
  const suspects: AbandonedSlot[] = [];
  for (const slot of await listAbandonedSlots(store, presence))
    if (!(await hasCrashedTask(store, slot))) suspects.push(slot);
  if (suspects.length === 0) return [];
  await pause(GRACE_MS);
  await endSessionsOfDeadProcesses(
    engine,
    suspects.map(({ presenceLock }) => presenceLock),
  );
  const ended: AbandonedSlot[] = [];
  for (const slot of suspects) if (await endLeaseIfStillAbandoned(engine, slot, presence)) ended.push(slot);
  for (const [formerWorker, { length }] of Map.groupBy(ended, ({ holder }) => holder))
    engine.observer.tell({ event: 'worker found dead', formerWorker, slots: length });
  return ended;
}

/**
 * Frees the rows that these processes have locked, unless they have their presence locks again. A process keeps its
 * sessions if one of its tasks was in a crash, as that task keeps its lease. After an error, the sessions time out.
 */
export async function endSessionsOfDeadProcesses(
  { store, presence, observer }: Engine,
  lockNames: readonly string[],
): Promise<void> {
  if (presence === null) return;
  try {
    for (const lockName of new Set(lockNames)) {
      const slots = await listSlotsOfProcess(store, lockName);
      if (await hasCrashedTask(store, { taskIds: slots.flatMap(({ taskIds }) => taskIds ?? []) })) continue;
      const sessions = await killSessionsIfAbsent(store, lockName, presence);
      const formerWorker = slots[0]?.holder ?? null;
      if (sessions > 0) observer.tell({ event: 'silent process disconnected', formerWorker, sessions });
    }
  } catch (error) {
    observer.warn('ending the sessions of a silent process; they will time out', error);
  }
}

function endLeaseIfStillAbandoned(
  { store }: Engine,
  suspect: AbandonedSlot,
  witness: Presence,
): Promise<boolean> {
  return store.transaction('end lease of dead worker', async (tx) => {
    const slot = await lockSlotIfAbandoned(tx, suspect, witness);
    if (slot === null || (await hasCrashedTask(tx, slot))) return false;
    await endSlotLease(tx, slot);
    return true;
  });
}

/**
 * BullMQ holds a slot's wakes back while its job runs, and needs up to ten seconds to see that the job's process is
 * dead. A false alarm only causes a repeated wake, so there is no second look. A process that went silent while it was
 * taking a slot has locked a slot that still looks free. Only its job shows that it has sessions to end.
 */
export async function detachWakesOfDeadWorkers(
  engine: Engine,
  stages: ReadonlySet<StageName>,
): Promise<void> {
  const { store, presence, wake } = engine;
  if (!presence?.mayJudge()) return;
  const running = (await Promise.all([...stages].map((stage) => wake.listRunning(stage)))).flat();
  const absent = await listAbsent(store, [...new Set(running.map(({ lockName }) => lockName))], presence);
  const sessions = await Promise.all(absent.map((lockName) => listSessions(store, lockName)));
  if (sessions.flat().length > 0) {
    await pause(GRACE_MS);
    await endSessionsOfDeadProcesses(engine, absent);
  }
  for (const job of running) if (absent.includes(job.lockName)) await job.detach();
}
