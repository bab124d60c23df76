/**
 * Runs the jobs that the cluster needs only once (ENG-7). The process that holds the leader's row runs them at their
 * intervals, and some also when a worker wakes it (ENG-26). The others watch the row, and try to get it when it is free.
 * Each job is limited, can be repeated, and is harmless if two leaders overlap for a moment: the leader's row only saves
 * work, while slots and guards protect the data.
 */
import type { Statement } from '../../store/statement.ts';
import { findFirstTrue } from '../../store/tasks/job-conditions.ts';
import { stepDown } from '../../store/tasks/leaders.ts';
import { monotonicMs } from '../../telemetry/clock.ts';
import type { Engine } from '../engine.ts';
import { Leadership } from './leadership.ts';
import { Sleep } from './sleep.ts';

/** Name of the scheduler's row in `scheduler_leader`. */
export const LEADER_NAME = 'scheduler';
/** The pause after the jobs of a wake. Wakes during the jobs and this pause share one further run. */
const WAKES_APART_MS = 20;

export interface SchedulerJob {
  readonly name: string;
  /** Read again after each run. */
  readonly everyMs: number;
  /** An SQL condition without which the job has no work. One statement checks the conditions of all due jobs. */
  readonly onlyIf?: Statement;
  runOnce(engine: Engine): Promise<void>;
  /** Runs between the job's intervals, when a worker has woken the leader. */
  runOnWake?(engine: Engine): Promise<void>;
  /** Resolves when the work that `runOnce` has left running has ended. */
  settled?(): Promise<void>;
}

/** A job whose `runOnce` only starts the work, so that it does not delay the other jobs. */
export type BackgroundJob = SchedulerJob & Required<Pick<SchedulerJob, 'settled'>>;

export interface RunningScheduler {
  /** Has no effect unless this process leads. */
  wake(): void;
  stop(): Promise<void>;
}

interface SchedulerOptions {
  readonly leaseMs: number;
  readonly jobs: readonly SchedulerJob[];
}

export function startScheduler(engine: Engine, options: SchedulerOptions): RunningScheduler {
  const sleep = new Sleep();
  const loop = lead(engine, options, sleep);
  return {
    wake: () => sleep.wake(),
    stop: async () => {
      sleep.stop();
      await loop;
    },
  };
}

async function lead(engine: Engine, { leaseMs, jobs }: SchedulerOptions, sleep: Sleep): Promise<void> {
  const nextRunAtMs = new Map<string, number>();
  // Each tick renews the leader's lease, so there are at least three ticks in a lease.
  const tickMs = () => Math.min(...jobs.map((job) => job.everyMs), leaseMs / 3);
  using leadership = new Leadership(engine, LEADER_NAME, leaseMs);
  while (!sleep.isStopped) {
    const leaseEndMs = monotonicMs() + leaseMs;
    if ((await runAndReportError(engine, 'leading', () => leadership.getOrKeep())) !== true) {
      await sleep.for(tickMs() / 2);
      continue;
    }
    await runDueJobs(engine, jobs, nextRunAtMs);
    const nextTickMs = monotonicMs() + tickMs();
    while ((await sleep.untilWoken(nextTickMs)) && monotonicMs() < leaseEndMs) {
      await runJobsOfWake(engine, jobs);
      await sleep.for(WAKES_APART_MS);
    }
  }
  await runAndReportError(engine, 'stepping down', () => stepDown(engine.store, LEADER_NAME, engine.worker));
}

async function runDueJobs(
  engine: Engine,
  jobs: readonly SchedulerJob[],
  nextRunAtMs: Map<string, number>,
): Promise<void> {
  const isDue = (job: SchedulerJob) => performance.now() >= (nextRunAtMs.get(job.name) ?? 0);
  let idle: readonly SchedulerJob[] | undefined;
  for (const job of jobs) {
    if (!isDue(job)) continue;
    if (job.onlyIf !== undefined) idle ??= await listIdleJobs(engine, jobs.filter(isDue));
    const startedMs = performance.now();
    if (!idle?.includes(job)) await runAndReportError(engine, job.name, () => job.runOnce(engine));
    nextRunAtMs.set(job.name, startedMs + job.everyMs);
  }
}

async function runJobsOfWake(engine: Engine, allJobs: readonly SchedulerJob[]): Promise<void> {
  const jobs = allJobs.filter(({ runOnWake }) => runOnWake !== undefined);
  const idle = await listIdleJobs(engine, jobs);
  for (const job of jobs)
    if (!idle.includes(job)) await runAndReportError(engine, job.name, () => job.runOnWake!(engine));
}

/**
 * The jobs before the first one whose condition holds. All later jobs run, because one job may create the work of the
 * next: a completed push has an event, and the event has a callback. If the check fails, all jobs run.
 */
async function listIdleJobs(engine: Engine, jobs: readonly SchedulerJob[]): Promise<SchedulerJob[]> {
  const conditions = jobs.flatMap(({ onlyIf }) => onlyIf ?? []);
  const first = await runAndReportError(engine, 'checking for work', () =>
    findFirstTrue(engine.store, conditions),
  );
  return jobs.filter(({ onlyIf }) => onlyIf !== undefined).slice(0, first ?? 0);
}

/** Reports the error of a failed job. The job runs again at its next time, and the others continue. */
async function runAndReportError<T>(engine: Engine, what: string, work: () => Promise<T>): Promise<T | null> {
  try {
    return await work();
  } catch (error) {
    engine.observer.warn(`scheduler: ${what}`, error);
    return null;
  }
}
