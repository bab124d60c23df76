/** Real processes with the default settings, on a new database. A killed process is replaced at once. */
import type { ChildProcess } from 'node:child_process';
import { createConnection } from 'mysql2/promise';
import { mikroOrmOptions } from '../../../config/mikro-orm.config.ts';
import type { Role } from '../../../src/process/options.ts';
import type { Stack } from '../../../src/stack/embedded-stack.ts';
import { closeStore, openStore } from '../../../src/store/open-store.ts';
import type { Store } from '../../../src/store/store.ts';
import { runExpecting } from '../../backups/commands.ts';
import { startTcpProxy, type TcpProxy } from '../../support/faults/tcp-proxy.ts';
import { TEST_KEYS_SETTING } from '../../support/rows/payees.ts';
import { ADMIN_TOKEN, until } from '../../support/system/rooftally.ts';
import { spawnServe } from '../../support/system/worker-process.ts';

const ROLES: readonly Role[] = ['worker', 'worker', 'worker', 'api', 'api', 'scheduler', 'scheduler'];
/** Longer than any step of the month with its faults. */
const DEADLINE_MS = 300_000;
const OUTPUT_LENGTH_MAX = 20_000;

export interface Member {
  readonly role: Role;
  readonly name: string;
  readonly child: ChildProcess;
  readonly exited: Promise<unknown>;
  /** The process's own way to the database. */
  readonly proxy: TcpProxy;
  /** Null while the process starts. */
  url: string | null;
  isKilled: boolean;
}

export class Cluster {
  readonly store: Store;
  readonly environment: Readonly<Record<string, string>>;
  readonly #members: Member[] = [];
  #failure: Error | null = null;

  private constructor(store: Store, environment: Readonly<Record<string, string>>) {
    this.store = store;
    this.environment = environment;
  }

  static async start(stack: Stack, database: string): Promise<Cluster> {
    const connection = await createConnection(stack.databaseUrl);
    await connection
      .query(`CREATE DATABASE ${database} CHARACTER SET utf8mb4 COLLATE utf8mb4_bin`)
      .finally(() => connection.end());
    const databaseUrl = Object.assign(new URL(stack.databaseUrl), { pathname: `/${database}` }).href;
    const environment = {
      DATABASE_URL: databaseUrl,
      REDIS_URL: stack.redisUrl,
      ROOFTALLY_REDIS_PREFIX: database,
      ROOFTALLY_ADMIN_TOKEN: ADMIN_TOKEN,
      ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING,
    };
    await runExpecting(0, ['migrate'], environment);
    const cluster = new Cluster(await openStore(mikroOrmOptions({ databaseUrl, poolMax: 4 })), environment);
    for (const role of ROLES) await cluster.#add(role);
    return cluster;
  }

  async #add(role: Role): Promise<void> {
    const proxy = await startTcpProxy(this.environment.DATABASE_URL!);
    const name = `${role}-${this.#members.length + 1}`;
    const process = spawnServe(this, name, { role, environment: { DATABASE_URL: proxy.url } });
    const member: Member = { role, name, proxy, url: null, isKilled: false, ...process };
    this.#members.push(member);
    let output = '';
    for (const stream of [member.child.stdout!, member.child.stderr!])
      stream.setEncoding('utf8').on('data', (chunk: string) => {
        output = (output + chunk).slice(-OUTPUT_LENGTH_MAX);
        member.url ??= /"address":"([^"]+)","msg":"started"/.exec(output)?.[1] ?? null;
      });
    void member.exited.then((code) => {
      if (!member.isKilled)
        this.#failure ??= new Error(`${name} has ended by itself, with ${code}: ${output}`);
    });
  }

  /** The processes of this role that have started, and were not killed. */
  listRunning(role: Role): Member[] {
    return this.#members.filter((one) => one.role === role && one.url !== null && !one.isKilled);
  }

  /** Like `until`, but fails as soon as a process has ended by itself, or the cluster is stopped. */
  until<Found>(
    what: string,
    poll: () => Promise<Found | null>,
    describeState?: () => Promise<string>,
  ): Promise<Found> {
    const pollIfWell = () => (this.#failure === null ? poll() : Promise.reject(this.#failure));
    return until(what, DEADLINE_MS, pollIfWell, describeState);
  }

  async untilAllStarted(): Promise<void> {
    const isComplete = () => this.#members.every(({ url, isKilled }) => url !== null || isKilled);
    await this.until('all processes to start', async () => isComplete() || null);
  }

  /** Returns when the process is dead. Its replacement is still starting then. */
  async killAndReplace(member: Member): Promise<void> {
    await kill(member);
    if (this.#failure === null) await this.#add(member.role);
  }

  async stop(): Promise<void> {
    this.#failure ??= new Error('The cluster is stopped');
    await Promise.all(this.#members.map(kill));
    await Promise.all(this.#members.map(({ proxy }) => proxy.close()));
    await closeStore(this.store);
  }
}

async function kill(member: Member): Promise<void> {
  member.isKilled = true;
  member.child.kill('SIGKILL');
  await member.exited;
}
