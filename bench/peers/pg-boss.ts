/** pg-boss with LISTEN/NOTIFY, and with batches that follow each other without a pause while they are full. */
import { machineMs } from '../machine-clock.ts';
import {
  type Addresses,
  type BenchTask,
  type Contender,
  POOL_MAX,
  queueOf,
  type TaskWork,
  TENANT_CONCURRENCY,
  TENANTS_MAX,
  tenantsUpTo,
} from './contender.ts';
import { connect } from './databases.ts';
import { loadPackage } from './packages.ts';

const BATCH_SIZE = 500;
/** Slow tasks come in batches of Rooftally's size. */
const LIMITED_BATCH_SIZE = 50;

interface Connection {
  executeSql(text: string): Promise<unknown>;
}
type Handler = (jobs: readonly { data: BenchTask }[], tx: Connection) => Promise<void>;

interface Boss {
  on(event: 'error', listener: (error: unknown) => void): void;
  start(): Promise<unknown>;
  stop(): Promise<void>;
  createQueue(queue: string, options: { notify: boolean }): Promise<void>;
  send(queue: string, data: BenchTask): Promise<unknown>;
  insert(queue: string, jobs: readonly { data: BenchTask }[]): Promise<unknown>;
  deleteAllJobs(): Promise<void>;
  work(queue: string, options: object, handler: Handler): Promise<unknown>;
  getDb(): { beginTransaction(): Promise<{ db: Connection; commit(): Promise<void> }> };
}

export const pgBoss = contenderOf('pg-boss', false);
export const transactionalPgBoss = contenderOf('pg-boss, transactional', true);

function contenderOf(name: string, isTransactional: boolean): Contender {
  const schema = isTransactional ? 'transactional_boss' : 'plain_boss';
  return {
    key: isTransactional ? 'pg-boss-transactional' : 'pg-boss',
    name,
    database: 'postgres',
    isTransactional,
    defaultRecovery: 'an expiry of 15 min',

    async openProducer(addresses, cleanups) {
      const database = connect(addresses, 'postgres', cleanups);
      const boss = await startBoss(addresses, { schema, supervise: false, schedule: false }, cleanups);
      for (const tenant of tenantsUpTo(TENANTS_MAX))
        await boss.createQueue(queueOf(tenant), { notify: true });
      return {
        async add(tasks) {
          const queue = queueOf(tasks[0]!.tenant);
          if (tasks.length === 1) await boss.send(queue, tasks[0]!);
          else
            await boss.insert(
              queue,
              tasks.map((data) => ({ data })),
            );
          return machineMs();
        },
        hasOpenTasks: async () =>
          (await database(`SELECT 1 FROM ${schema}.job WHERE completed_on IS NULL LIMIT 1`)).length > 0,
        removeFinished: () => boss.deleteAllJobs(),
      };
    },

    async startWorker(addresses, { tenants, settings }, work, cleanups) {
      const isTuned = settings !== 'defaults';
      const listening = { useListenNotify: true, max: POOL_MAX };
      const boss = await startBoss(addresses, { schema, ...(isTuned ? listening : {}) }, cleanups);
      const batches = {
        batchSize: settings === 'limited' ? LIMITED_BATCH_SIZE : BATCH_SIZE,
        localConcurrency: TENANT_CONCURRENCY,
        burstWhenBatchFull: true,
      };
      const options = { transactional: isTransactional, ...(isTuned ? batches : {}) };
      const handler: Handler = isTransactional
        ? transactionalHandlerOf(boss, work)
        : (jobs) => work.runBatch(jobs.map(({ data }) => data));
      for (const tenant of tenantsUpTo(tenants)) await boss.work(queueOf(tenant), options, handler);
    },
  };
}

async function startBoss(
  { postgresUrl }: Addresses,
  options: object,
  cleanups: AsyncDisposableStack,
): Promise<Boss> {
  const { PgBoss } = loadPackage<{ PgBoss: new (options: object) => Boss }>('pg-boss');
  const boss = new PgBoss({ connectionString: postgresUrl, ...options });
  boss.on('error', console.error);
  cleanups.defer(() => boss.stop());
  await boss.start();
  return boss;
}

/** pg-boss does not announce a commit, so the `commit` of its transactions is wrapped. */
function transactionalHandlerOf(boss: Boss, work: TaskWork): Handler {
  const written = new WeakMap<Connection, readonly BenchTask[]>();
  const database = boss.getDb();
  const begin = database.beginTransaction.bind(database);
  database.beginTransaction = async () => {
    const transaction = await begin();
    const commit = async () => {
      await transaction.commit();
      work.committed(written.get(transaction.db) ?? []);
    };
    return { ...transaction, commit };
  };
  return (jobs, tx) => {
    const tasks = jobs.map(({ data }) => data);
    written.set(tx, tasks);
    return work.write(tasks, (text) => tx.executeSql(text));
  };
}
