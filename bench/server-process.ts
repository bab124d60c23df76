/** The measured process: by default a server with all roles. It tells its parent its address, and then answers its calls. */
import { readConfig } from '../config/config.ts';
import { mikroOrmOptions } from '../config/mikro-orm.config.ts';
import { takeOverClocks } from '../examples/errands/calendar.ts';
import { createApproverToken, createClerkToken } from '../examples/errands/second-parties.ts';
import type { Engine } from '../src/engine/engine.ts';
import type { SchedulerJob } from '../src/engine/scheduler/scheduler.ts';
import { startRooftally } from '../src/main.ts';
import type { Role } from '../src/process/options.ts';
import { openStore } from '../src/store/open-store.ts';
import type { Store } from '../src/store/store.ts';
import { RARE_JOBS } from './rare-jobs.ts';
import { type Changed, inspectByDay, listRareWork, type RareWork, verify } from './rare-work.ts';
import { writeShare } from './references.ts';
import { type Stretch, simulateCore, takeOneTurnAtATime } from './simulation.ts';
import { watchTaskCommits } from './task-commits.ts';

export interface ProcessOptions {
  readonly roles: readonly Role[];
  readonly startTime?: string | undefined;
  /** The process stands for one core. */
  readonly isCore: boolean;
  /** The scheduler runs all its jobs, as in production. */
  readonly hasAllJobs?: boolean | undefined;
}

const { roles, startTime, isCore, hasAllJobs }: ProcessOptions = JSON.parse(process.argv[2]!);
const config = readConfig();
const setStretch = isCore ? simulateCore() : null;
if (isCore) takeOneTurnAtATime();
let ownStore: Store | undefined;
const calendar = startTime === undefined ? null : takeOverClocks(Date.parse(startTime));
let engine: Engine;
let jobs: readonly SchedulerJob[];
let rareWork: RareWork[] = [];
let isSchedulerPaused = false;
let jobStretch = 1;
let taskCommitsMs: number[] = [];

const calls = {
  readUsage() {
    const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
    return { processorMs: (userCPUTime + systemCPUTime) / 1000, peakMemoryMb: maxRSS / 1024 };
  },
  readWorkerName: () => config.workerName,
  watchTaskCommits() {
    taskCommitsMs = watchTaskCommits();
  },
  takeTaskCommits: () => taskCommitsMs.splice(0),
  goTo: (time: string) => calendar!.goTo(Date.parse(time)),
  readOffset: () => calendar!.offsetMs(),
  follow: (offsetMs: number) => calendar!.follow(offsetMs),
  stretch(given: Stretch) {
    jobStretch = given.factor;
    setStretch!(given);
  },
  async upsert(share: Parameters<typeof writeShare>[1]) {
    ownStore ??= await openStore(
      mikroOrmOptions({ databaseUrl: config.databaseUrl, poolMax: 1, entities: [] }),
    );
    await writeShare(ownStore, share);
  },
  skip: (ms: number) => calendar!.goTo(Date.now() + ms),
  listJobs: () => jobs.map(({ name, everyMs }) => ({ name, everyMs })),
  async pauseScheduler(isPaused: boolean) {
    isSchedulerPaused = isPaused;
    for (const job of jobs) await job.settled?.();
  },
  async runJob(name: string) {
    const job = jobs.find((one) => one.name === name)!;
    await job.settled?.();
    await job.runOnce(engine);
    await job.settled?.();
  },
  async listRareWork() {
    rareWork = await listRareWork(engine.store);
    return rareWork.map(({ name }) => name);
  },
  runRareWork: (name: string) => rareWork.find((one) => one.name === name)!.run(),
  inspectByDay: (changed: Changed) => inspectByDay(engine.store, changed),
  createApproverToken: () => createApproverToken(engine.store),
  createClerkToken: () => createClerkToken(engine.store),
  verify: () => verify(engine.store),
};
export type ServerCalls = typeof calls;

/** A job does not run during a pause. While work is stretched, it runs as much less often. */
function paced(job: SchedulerJob): SchedulerJob {
  let ranMs = -Infinity;
  return {
    ...job,
    async runOnce() {
      if (isSchedulerPaused || performance.now() - ranMs < job.everyMs * (jobStretch - 1)) return;
      ranMs = performance.now();
      return job.runOnce(engine);
    },
  };
}

process.on('disconnect', () => process.exit());
const { address } = await startRooftally({
  config,
  roles,
  logTo: process.stderr,
  chooseJobs(...given) {
    [jobs, engine] = given;
    return hasAllJobs ? jobs : jobs.filter(({ name }) => !RARE_JOBS.includes(name)).map(paced);
  },
});
// A call that fails ends the process, and with it the benchmark.
process.on('message', async ([name, value]: [keyof ServerCalls, never]) =>
  process.send!((await calls[name](value)) ?? null),
);
process.send!(address);
