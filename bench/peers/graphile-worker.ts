/**
 * graphile-worker with the batching of its page "Performance". A tenant has a task identifier and a worker pool of its
 * own, because a named queue would run only one job at a time.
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
import { connect, openPostgresPool } from './databases.ts';
import { loadPackage } from './packages.ts';

const BATCHING = { localQueue: { size: 500 }, completeJobBatchDelay: 0, failJobBatchDelay: 0 };

interface Package {
  readonly Logger: new (factory: () => (level: string, message: string) => void) => object;
  makeWorkerUtils(options: object): Promise<{
    migrate(): Promise<void>;
    addJob(identifier: string, payload: BenchTask): Promise<unknown>;
    addJobs(jobs: readonly { identifier: string; payload: BenchTask }[]): Promise<unknown>;
    release(): Promise<void>;
  }>;
  run(options: object): Promise<{ stop(): Promise<void> }>;
}

const load = () => loadPackage<Package>('graphile-worker');

export const graphileWorker: Contender = {
  key: 'graphile-worker',
  name: 'graphile-worker',
  database: 'postgres',
  isTransactional: false,
  defaultRecovery: 'a lock of 4 h',

  async openProducer(addresses, cleanups) {
    const database = connect(addresses, 'postgres', cleanups);
    // Its own pool would still be closing, without a handler for errors, when the database is dropped.
    const pgPool = openPostgresPool(addresses.postgresUrl!, cleanups);
    const jobs = await load().makeWorkerUtils({ logger: makeLogger(), pgPool });
    cleanups.defer(() => jobs.release());
    await jobs.migrate();
    return {
      async add(tasks) {
        const identifier = queueOf(tasks[0]!.tenant);
        if (tasks.length === 1) await jobs.addJob(identifier, tasks[0]!);
        else await jobs.addJobs(tasks.map((payload) => ({ identifier, payload })));
        return machineMs();
      },
      // A finished job is deleted.
      hasOpenTasks: async () =>
        (await database('SELECT 1 FROM graphile_worker._private_jobs LIMIT 1')).length > 0,
    };
  },

  async startWorker(addresses, plan, work, cleanups) {
    const tuned = { ...BATCHING, concurrentJobs: concurrencyOf(plan), maxPoolSize: POOL_MAX };
    for (const tenant of tenantsUpTo(plan.tenants)) {
      const runner = await load().run({
        ...optionsOf(addresses, plan.settings === 'defaults' ? {} : tuned),
        taskList: { [queueOf(tenant)]: (task: BenchTask) => work.runOne(task) },
        noHandleSignals: true,
        parsedCronItems: [],
      });
      cleanups.defer(() => runner.stop());
    }
  },
};

function optionsOf({ postgresUrl }: Addresses, settings: object) {
  return { logger: makeLogger(), preset: { worker: { connectionString: postgresUrl, ...settings } } };
}

/** The default logger prints a line for each job. */
function makeLogger(): object {
  return new (load().Logger)(() => (level, message) => {
    if (level === 'error') console.error(message);
  });
}
