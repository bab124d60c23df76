/** Runs a server in a process of its own, on a new database that is dropped afterwards. */
import { type ChildProcess, fork } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { join } from 'node:path';
import { readSecretKeys } from '../config/config.ts';
import { mikroOrmOptions } from '../config/mikro-orm.config.ts';
import { AdminClient } from '../examples/errands/client.ts';
import type { Role } from '../src/process/options.ts';
import { closeStore, openStore } from '../src/store/open-store.ts';
import { identifier, sql } from '../src/store/statement.ts';
import type { Store } from '../src/store/store.ts';
import type { ProcessOptions, ServerCalls } from './server-process.ts';

/** Enough for the connections of the plain upserts. */
const POOL_MAX = 24;

export interface Servers {
  readonly databaseUrl: string;
  readonly redisUrl: string;
  /** With it, the server has a calendar of its own, which begins at this time. */
  readonly startTime?: string;
  /** With it, separate processes are the workers, and each process stands for one core (`simulation.ts`). */
  readonly cluster?: { readonly workers: number; readonly stretch: number };
  /** The roles of a server that is no cluster. Default: all. */
  readonly roles?: readonly Role[];
  /** The scheduler also runs the jobs of `rare-jobs.ts`, and cannot be paused. */
  readonly hasAllJobs?: boolean;
  /** The folder of the Rooftally that is started. Default: this one. */
  readonly checkout?: string;
  /** These override the environment. */
  readonly settings?: NodeJS.ProcessEnv;
}

export interface BenchServer extends BenchProcess, AsyncDisposable {
  readonly api: AdminClient;
  /** A cluster has as many API processes as workers. The first is `api`. */
  readonly apis: readonly AdminClient[];
  readonly store: Store;
  /** Only in a cluster. */
  readonly workers: readonly BenchProcess[];
  /** In a cluster, the scheduler has a process of its own. */
  readonly processes: readonly BenchProcess[];
  /** Adds a worker process. Its processor time is not measured. */
  startWorker(): Promise<BenchProcess>;
  /** Adds a scheduler process, for a server without that role. */
  startScheduler(): Promise<BenchProcess>;
}

export interface BenchProcess {
  readonly url: string;
  /** Calls a function in the process. The calls run one after another, and equal ones that wait together run once. */
  call<Name extends keyof ServerCalls>(
    name: Name,
    ...values: Parameters<ServerCalls[Name]>
  ): Promise<Awaited<ReturnType<ServerCalls[Name]>>>;
  /** Ends the process, and leaves the database. */
  stop(): Promise<void>;
  /** Resolves if the process ends without `stop`. */
  readonly crashed: Promise<unknown[]>;
}

export async function withServer<Result>(
  servers: Servers,
  work: (server: BenchServer) => Promise<Result>,
): Promise<Result> {
  await using server = await startServer(servers);
  return await unlessExited(work(server), server.crashed);
}

export async function startServer(servers: Servers): Promise<BenchServer> {
  await using cleanups = new AsyncDisposableStack();
  const { name, databaseUrl } = await createDatabase(servers.databaseUrl, cleanups);
  const token = randomBytes(16).toString('hex');
  const { startTime, cluster, hasAllJobs } = servers;
  const env = {
    ROOFTALLY_LOG_LEVEL: 'warn',
    ...(cluster && clusterSettings(cluster)),
    ...process.env,
    ...servers.settings,
    DATABASE_URL: databaseUrl,
    REDIS_URL: servers.redisUrl,
    ROOFTALLY_REDIS_PREFIX: name.replaceAll('_', '-'),
    ROOFTALLY_ADMIN_TOKEN: token,
    ROOFTALLY_SECRET_KEYS: `bench:${randomBytes(32).toString('base64')}`,
    ROOFTALLY_PORT: '0',
  };
  const program = join(servers.checkout ?? join(import.meta.dirname, '..'), 'bench', 'server-process.ts');
  const start = (roles: ProcessOptions['roles']) =>
    startProcess(program, { roles, startTime, isCore: cluster !== undefined, hasAllJobs }, env, cleanups);
  const main = await start(cluster ? ['scheduler'] : (servers.roles ?? ['api', 'worker', 'scheduler']));
  const startEach = (role: Role) =>
    Promise.all(Array.from({ length: cluster?.workers ?? 0 }, () => start([role])));
  const [fronts, workers] = [await startEach('api'), await startEach('worker')];
  const others = [...fronts, ...workers];
  const urls = (cluster ? fronts : [main]).map(({ url }) => url);
  const apis = urls.map((url) => new AdminClient(url, { authorization: `Bearer ${token}` }));
  const alignCalendars = async () => {
    for (const other of others) await other.call('follow', await main.call('readOffset'));
  };
  await alignCalendars();
  const store = await openOwnStore(databaseUrl, cleanups);
  store.secretKeys = readSecretKeys(env.ROOFTALLY_SECRET_KEYS);
  const owned = cleanups.move();
  const add = (role: Role) =>
    startProcess(program, { roles: [role], startTime, isCore: false, hasAllJobs }, env, owned);
  return {
    ...main,
    store,
    workers,
    processes: [main, ...others],
    url: urls[0]!,
    api: apis[0]!,
    apis,
    startWorker: () => add('worker'),
    startScheduler: () => add('scheduler'),
    call: (name, ...values) =>
      main.call(name, ...values).finally(() => (name === 'goTo' || name === 'skip') && alignCalendars()),
    crashed: Promise.race([main, ...others].map(({ crashed }) => crashed)),
    [Symbol.asyncDispose]: () => owned.disposeAsync(),
  };
}

/** Creates an empty database on the given server. `cleanups` drops it. */
export async function createDatabase(serverUrl: string, cleanups: AsyncDisposableStack) {
  const name = `rooftally_bench_${randomBytes(4).toString('hex')}`;
  const given = await openOwnStore(serverUrl, cleanups);
  await given.change(sql`CREATE DATABASE ${identifier(name)} CHARACTER SET utf8mb4 COLLATE utf8mb4_bin`);
  cleanups.defer(() =>
    given.transaction('drop database', async (tx) => {
      // MySQL goes on with the last statement of a killed process.
      await tx.change(sql`SET SESSION lock_wait_timeout = 120`);
      await tx.change(sql`DROP DATABASE ${identifier(name)}`);
    }),
  );
  return { name, databaseUrl: Object.assign(new URL(serverUrl), { pathname: `/${name}` }).href };
}

async function openOwnStore(databaseUrl: string, cleanups: AsyncDisposableStack): Promise<Store> {
  return cleanups.adopt(await openStore(mikroOrmOptions({ databaseUrl, poolMax: POOL_MAX })), closeStore);
}

/** Time slices grow with the work. Leases are as long as they may be, so that slow work is not taken for a crash. */
function clusterSettings({ workers, stretch }: NonNullable<Servers['cluster']>): NodeJS.ProcessEnv {
  return {
    ROOFTALLY_ACTOR_CONCURRENCY: '1',
    // The last slot takes only small files (ENG-29).
    ROOFTALLY_IMPORT_SLOTS: String(workers + 1),
    ROOFTALLY_BULK_SLOTS: String(workers),
    ROOFTALLY_SLICE_MS: String(200 * stretch),
    ROOFTALLY_SLICE_CONTENDED_MS: String(60 * stretch),
    ROOFTALLY_SLOT_LEASE_MS: '60000',
    ROOFTALLY_STATION_LEASE_MS: '60000',
    ROOFTALLY_LEADER_LEASE_MS: '60000',
  };
}

async function startProcess(
  program: string,
  options: ProcessOptions,
  env: NodeJS.ProcessEnv,
  cleanups: AsyncDisposableStack,
): Promise<BenchProcess> {
  // The child gets the arguments of this Node, which are those of every command (`bin/launch.mjs`).
  const child = fork(program, [JSON.stringify(options)], { env });
  const exited = once(child, 'exit');
  const stop = async () => {
    child.kill('SIGKILL');
    await exited;
  };
  cleanups.defer(stop);
  let last: Promise<unknown> = Promise.resolve();
  const waiting = new Map<string, Promise<unknown>>();
  return {
    url: await nextMessage<string>(child, exited),
    call(...message) {
      const key = JSON.stringify(message);
      const call =
        waiting.get(key) ??
        last.then(() => {
          waiting.delete(key);
          child.send(message);
          return nextMessage(child, exited);
        });
      if (!waiting.has(key)) last = call;
      waiting.set(key, call);
      return call as Promise<never>;
    },
    stop,
    crashed: exited.then((end) => (child.killed ? new Promise<never>(() => {}) : end)),
  };
}

async function nextMessage<Message>(child: ChildProcess, exited: Promise<unknown[]>): Promise<Message> {
  return (await unlessExited(once(child, 'message'), exited))[0];
}

function unlessExited<Result>(work: Promise<Result>, exited: Promise<unknown[]>): Promise<Result> {
  const failure = exited.then(([code, signal]) => {
    throw new Error(`The server has ended with ${code ?? signal}`);
  });
  return Promise.race([work, failure]);
}
