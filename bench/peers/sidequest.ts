/**
 * Sidequest, which keeps its jobs in the same MySQL as Rooftally. Its engine and its jobs always run inside the worker
 * process, so that a signal reaches all of it.
 */
import { machineMs } from '../machine-clock.ts';
import {
  type Addresses,
  type BenchTask,
  type Contender,
  concurrencyOf,
  POOL_MAX,
  queueOf,
  tenantsUpTo,
} from './contender.ts';
import { connect } from './databases.ts';
import { importPackage } from './packages.ts';

/** Nothing wakes its workers. The default is 100 ms. */
const POLL_MS = 5;
const LOGGER = { level: 'error' };
const JOB_FILE = new URL('sidequest-job.ts', import.meta.url).href;

interface Engine {
  configure(config: object): Promise<unknown>;
  start(config: object): Promise<void>;
  close(): Promise<void>;
  build(job: object): { queue(name: string): { enqueue(task: BenchTask): Promise<unknown> } };
}

export const sidequest: Contender = {
  key: 'sidequest',
  name: 'Sidequest',
  database: 'mysql',
  isTransactional: false,
  defaultRecovery: 'an age of 10 min, checked hourly',
  throughputShare: 1 / 5,

  async openProducer(addresses, cleanups) {
    const database = connect(addresses, 'mysql', cleanups);
    const { engine, BenchJob } = await open(cleanups);
    await engine.configure(configOf(addresses));
    return {
      // It has no bulk insert.
      async add(tasks) {
        const enqueue = (task: BenchTask) => engine.build(BenchJob).queue(queueOf(task.tenant)).enqueue(task);
        for (let from = 0; from < tasks.length; from += POOL_MAX)
          await Promise.all(tasks.slice(from, from + POOL_MAX).map(enqueue));
        return machineMs();
      },
      hasOpenTasks: async () =>
        (await database("SELECT 1 FROM sidequest_jobs WHERE state <> 'completed' LIMIT 1")).length > 0,
      removeFinished: async () => void (await database('TRUNCATE sidequest_jobs')),
    };
  },

  async startWorker(addresses, plan, work, cleanups) {
    const { engine, BenchJob } = await open(cleanups);
    BenchJob.work = work;
    const concurrency = concurrencyOf(plan);
    const tuned = {
      jobPollingInterval: POLL_MS,
      maxConcurrentJobs: plan.tenants * concurrency,
      queues: tenantsUpTo(plan.tenants).map((tenant) => ({ name: queueOf(tenant), concurrency })),
    };
    await engine.start({ ...configOf(addresses), ...(plan.settings === 'defaults' ? {} : tuned) });
  },
};

/** Sidequest keeps its configuration globally, so a process can have only one open engine. */
async function open(cleanups: AsyncDisposableStack) {
  const core = await importPackage<{ configureLogger(options: object): { silent: boolean } }>(
    '@sidequest/core',
  );
  // The engine logs a line to standard output before it applies its own setting.
  core.configureLogger(LOGGER);
  // It closes its pool without waiting for its last poll, which logs a timeout a minute later.
  cleanups.defer(() => {
    core.configureLogger(LOGGER).silent = true;
  });
  const { Engine } = await importPackage<{ Engine: new () => Engine }>('@sidequest/engine');
  const { BenchJob } = await import('./sidequest-job.ts');
  return { engine: cleanups.adopt(new Engine(), (engine) => engine.close()), BenchJob };
}

function configOf({ databaseUrl }: Addresses) {
  return {
    backend: {
      driver: '@sidequest/mysql-backend',
      config: { connection: databaseUrl, pool: { min: 5, max: POOL_MAX } },
    },
    fork: false,
    runner: 'inline',
    manualJobResolution: true,
    jobsFilePath: JOB_FILE,
    // Otherwise it handles the signals of the process.
    gracefulShutdown: false,
    logger: LOGGER,
  };
}
