/** An empty database on which the real processes of several releases work. */
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { expect } from 'chai';
import { createConnection } from 'mysql2/promise';
import { mikroOrmOptions } from '../../config/mikro-orm.config.ts';
import { AdminClient } from '../../examples/errands/client.ts';
import { closeStore, openStore } from '../../src/store/open-store.ts';
import { TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import { getStack } from '../support/run/servers.ts';
import { ADMIN_TOKEN } from '../support/system/rooftally.ts';
import { BARE_ENVIRONMENT, type Served, untilStarted, watchProcess } from '../support/system/served.ts';

export type SharedDatabase = Awaited<ReturnType<typeof openSharedDatabase>>;

async function onServer(statement: string): Promise<void> {
  const connection = await createConnection(getStack().databaseUrl);
  await connection.query(statement).finally(() => connection.end());
}

export async function openSharedDatabase() {
  const name = `rooftally_releases_${randomBytes(4).toString('hex')}`;
  await onServer(`CREATE DATABASE ${name} CHARACTER SET utf8mb4 COLLATE utf8mb4_bin`);
  const databaseUrl = Object.assign(new URL(getStack().databaseUrl), { pathname: `/${name}` }).href;
  const environment = {
    DATABASE_URL: databaseUrl,
    REDIS_URL: getStack().redisUrl,
    ROOFTALLY_REDIS_PREFIX: name.replaceAll('_', '-'),
    ROOFTALLY_PORT: '0',
    ROOFTALLY_DRAIN_MS: '0',
    ROOFTALLY_ADMIN_TOKEN: ADMIN_TOKEN,
    ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING,
  };
  const store = await openStore(mikroOrmOptions({ databaseUrl, poolMax: 2 }));
  const processes: Served[] = [];

  /** @param folder has the code of a release */
  function run(folder: string, ...args: string[]): Served {
    const env = { ...BARE_ENVIRONMENT, ...environment };
    const served = watchProcess(spawn(process.execPath, [join(folder, 'src/cli/main.ts'), ...args], { env }));
    processes.push(served);
    return served;
  }

  /** Without a role, the process has all roles. */
  async function start(folder: string, role?: string) {
    const served = run(folder, 'serve', ...(role === undefined ? [] : ['--role', role]));
    const url = await untilStarted(served);
    return {
      url,
      api: new AdminClient(url, { authorization: `Bearer ${ADMIN_TOKEN}` }),
      async stop(): Promise<void> {
        served.child.kill('SIGTERM');
        expect(await served.exited, served.output()).to.equal(0);
      },
    };
  }

  async function close(): Promise<void> {
    for (const { child } of processes) child.kill('SIGKILL');
    await Promise.all(processes.map(({ exited }) => exited));
    await closeStore(store);
    await onServer(`DROP DATABASE ${name}`);
  }

  return { environment, store, run, start, close };
}
