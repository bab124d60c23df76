/**
 * Servers as a company has them: other versions than those of `npm test`, in the time zone of China, and a user with
 * ordinary rights on one schema.
 */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { withStore } from '../../src/cli/database.ts';
import { installationInEnvironment } from '../../src/stack/conda-packages.ts';
import { unpackPackages } from '../../src/stack/debian-packages.ts';
import { type MysqlOptions, startMysql } from '../../src/stack/mysql.ts';
import { askVersion, type DatabaseProgram, type Invocation } from '../../src/stack/programs.ts';
import { startRedis } from '../../src/stack/redis.ts';
import { findInRoot, installationIn } from '../../src/stack/unpacked-root.ts';
import { plain } from '../support/database/plain-sql.ts';
import { DEPLOY_FOLDER, fromCondaForge, log, PACKAGES_FOLDER } from './programs.ts';

/** docs/operations/kubernetes.md names the same rights. */
const ORDINARY_RIGHTS = 'SELECT, INSERT, UPDATE, DELETE, CREATE, ALTER, DROP, INDEX';
const ACCOUNT = { username: 'ordinary', password: 'ordinary-password', pathname: '/settlement' };
const COMPANY_OPTIONS = { 'default-time-zone': '+08:00', 'collation-server': 'utf8mb4_general_ci' };

export async function mysql(version: string): Promise<DatabaseProgram> {
  const prefix = await fromCondaForge(`mysql-server=${version}`);
  const program = await withVersion({ executable: join(prefix, 'bin/mysqld'), leadingArgs: [] });
  return { ...program, flavour: 'mysql', installation: installationInEnvironment(prefix) };
}

/** MariaDB 10.11, which is the version of Debian 12. */
export async function mariadb(): Promise<DatabaseProgram> {
  const packages = {
    name: 'mariadb',
    label: 'MariaDB',
    suite: 'bookworm',
    packages: ['mariadb-server-core'],
  };
  const root = await unpackPackages(packages, PACKAGES_FOLDER, log);
  const program = await withVersion(findInRoot(root, 'mariadbd')!);
  return { ...program, flavour: 'mariadb', installation: installationIn(root) };
}

async function withVersion(invocation: Invocation): Promise<Invocation & { version: string }> {
  const reported = await askVersion(invocation);
  if (reported === null) throw new Error(`${invocation.executable} does not run on this machine`);
  return { ...invocation, version: reported.version };
}

export interface Servers {
  readonly addresses: { readonly DATABASE_URL: string; readonly REDIS_URL: string };
  stop(): Promise<void>;
}

/** Starts this database without data, and Valkey 9.1. */
export async function startServers(
  program: DatabaseProgram,
  options: MysqlOptions = {},
  folderName = 'servers',
): Promise<Servers> {
  const folder = join(DEPLOY_FOLDER, folderName);
  const executable = join(await fromCondaForge('valkey-server=9.1'), 'bin/valkey-server');
  const valkey = await startRedis({
    program: { ...(await withVersion({ executable, leadingArgs: [] })), flavour: 'valkey' },
    folder: join(folder, 'valkey'),
    fresh: true,
    log,
  });
  const database = await startMysql({
    program,
    folder: join(folder, program.flavour),
    templatesFolder: join(DEPLOY_FOLDER, 'templates'),
    fresh: true,
    options: { ...COMPANY_OPTIONS, ...options },
    log,
  });
  await withStore({ databaseUrl: database.url, databaseTls: null }, async (store) => {
    const [schema, user] = [ACCOUNT.pathname.slice(1), `'${ACCOUNT.username}'@'%'`];
    await store.change(plain(`CREATE DATABASE ${schema}`));
    await store.change(plain(`CREATE USER ${user} IDENTIFIED BY '${ACCOUNT.password}'`));
    await store.change(plain(`GRANT ${ORDINARY_RIGHTS} ON ${schema}.* TO ${user}`));
  });
  return {
    addresses: { DATABASE_URL: Object.assign(new URL(database.url), ACCOUNT).href, REDIS_URL: valkey.url },
    stop: async () => {
      await Promise.all([database.server.stop(), valkey.server.stop()]);
      rmSync(folder, { recursive: true });
    },
  };
}
