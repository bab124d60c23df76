/** Runs a server in a process of its own, on a new database that is dropped afterwards. */
import { type ChildProcess, fork } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mikroOrmOptions } from '../config/mikro-orm.config.ts';
import { closeStore, openStore } from '../src/store/open-store.ts';
import { identifier, sql } from '../src/store/statement.ts';
import type { Store } from '../src/store/transaction.ts';
import { AdminClient } from './client.ts';
import type { ServerCalls } from './server-process.ts';

/** Enough for the connections of the plain upserts. */
const POOL_MAX = 24;

export interface Servers {
  readonly databaseUrl: string;
  readonly redisUrl: string;
  /** With it, the server has a calendar of its own, which begins at this time. */
  readonly startTime?: string;
}

export interface BenchServer extends AsyncDisposable {
  readonly url: string;
  readonly api: AdminClient;
  readonly store: Store;
  /** Calls a function in the server's process. One call at a time. */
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
  const open = async (databaseUrl: string) =>
    cleanups.adopt(await openStore(mikroOrmOptions({ databaseUrl, poolMax: POOL_MAX })), closeStore);
  const name = `rooftally_bench_${randomBytes(4).toString('hex')}`;
  const given = await open(servers.databaseUrl);
  await given.change(sql`CREATE DATABASE ${identifier(name)} CHARACTER SET utf8mb4 COLLATE utf8mb4_bin`);
  cleanups.defer(async () => void (await given.change(sql`DROP DATABASE ${identifier(name)}`)));
  const databaseUrl = Object.assign(new URL(servers.databaseUrl), { pathname: `/${name}` }).href;
  const token = randomBytes(16).toString('hex');
  // The child gets the arguments of this Node, which are those of every command (`bin/launch.mjs`).
  const child = fork(
    new URL('server-process.ts', import.meta.url),
    servers.startTime ? [servers.startTime] : [],
    {
      env: {
        ROOFTALLY_LOG_LEVEL: 'warn',
        ...process.env,
        DATABASE_URL: databaseUrl,
        REDIS_URL: servers.redisUrl,
        ROOFTALLY_REDIS_PREFIX: name.replaceAll('_', '-'),
        ROOFTALLY_ADMIN_TOKEN: token,
        ROOFTALLY_SECRET_KEYS: `bench:${randomBytes(32).toString('base64')}`,
        ROOFTALLY_PORT: '0',
      },
    },
  );
  const exited = once(child, 'exit');
  const stop = async () => {
    child.kill('SIGKILL');
    await exited;
  };
  cleanups.defer(stop);
  const url = await nextMessage<string>(child, exited);
  const store = await open(databaseUrl);
  const owned = cleanups.move();
  return {
    url,
    store,
    api: new AdminClient(url, { authorization: `Bearer ${token}` }),
    call(...message) {
      child.send(message);
      return nextMessage(child, exited);
    },
    stop,
    crashed: exited.then((end) => (child.killed ? new Promise<never>(() => {}) : end)),
    [Symbol.asyncDispose]: () => owned.disposeAsync(),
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
