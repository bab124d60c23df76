/**
 * Kills or freezes one of two workers after it has written a task's row, and waits until the other has ended all tasks.
 * Every engine has its default settings.
 */
import { setTimeout as pause } from 'node:timers/promises';
import { abortOnInterruption } from '../../src/cli/interruption.ts';
import { machineMs } from '../machine-clock.ts';
import type { Contender, Plan } from './contender.ts';
import { checkEffects, countEffects } from './effects.ts';
import { USUAL_PLAN } from './speed.ts';
import { openTestBeds, type PeerServers, type TestBed } from './test-beds.ts';
import type { WorkerProcess } from './worker.ts';

const PLAN: Plan = { ...USUAL_PLAN, settings: 'defaults' };
const TASKS = 10;
const POLL_MS = 50;
/** Lets the workers finish their start. Rooftally's processes also choose their leader. */
const SETTLE_MS = 3_000;

export interface Trial {
  /** A frozen worker keeps its connections open and silent, like a lost host. */
  readonly fault: 'kill' | 'freeze';
  readonly waitMaxMs: number;
}

export interface Recovery {
  /** This and `writtenTwice` are null if the tasks had not ended when the wait was over. */
  readonly recoveryMs: number | null;
  readonly writtenTwice: number | null;
  /** The worker also led the scheduler, so the other had to take that over first. */
  readonly wasLeader: boolean;
}

/**
 * The contenders wait side by side, which costs little processor time. Each trial has new databases, because some
 * engines leave their tasks open.
 */
export async function measureRecoveries(
  servers: PeerServers,
  contenders: readonly Contender[],
  trial: Trial,
): Promise<{ readonly recoveries: Recovery[]; readonly postgres: string | null }> {
  // A frozen worker cannot notice the end of this process, so the cleanups must run after Ctrl-C too.
  using interruption = abortOnInterruption();
  await using cleanups = new AsyncDisposableStack();
  const { beds, postgres } = await openTestBeds(servers, contenders, cleanups);
  const pairs: WorkerProcess[][] = [];
  for (const bed of beds) pairs.push([bed.worker, await bed.forkWorker()]);
  for (const worker of pairs.flat()) await worker.start(PLAN);
  await pause(SETTLE_MS);
  const measuring = beds.map((bed, index) => measureRecovery(bed, pairs[index]!, trial, interruption.signal));
  return { recoveries: await Promise.all(measuring), postgres };
}

async function measureRecovery(
  bed: TestBed,
  workers: readonly WorkerProcess[],
  { fault, waitMaxMs }: Trial,
  interrupted: AbortSignal,
): Promise<Recovery> {
  const { contender, producer, database } = bed;
  const leader = await producer.findLeader?.();
  const tasks = [...bed.makeTasks(1, 'fatal'), ...bed.makeTasks(TASKS - 1, 'plain')];
  const reached = Promise.race(
    workers.map((worker) => worker.next('reached the fatal task').then(() => worker)),
  );
  const [victim] = await Promise.all([reached, producer.add(tasks, PLAN)]);
  const wasLeader = leader === victim.pid;
  const faultMs = machineMs();
  await victim[fault]();
  workers.find((worker) => worker !== victim)!.survive();
  while (await producer.hasOpenTasks(PLAN)) {
    interrupted.throwIfAborted();
    if (machineMs() - faultMs > waitMaxMs) return { recoveryMs: null, writtenTwice: null, wasLeader };
    await pause(POLL_MS);
  }
  const recoveryMs = machineMs() - faultMs;
  const counts = await countEffects(database, tasks);
  checkEffects(contender, counts, { tasks: TASKS, wasKilled: true });
  return { recoveryMs, writtenTwice: counts.writtenTwice, wasLeader };
}
