/** Opens and closes the database, and updates its schema. Commands that run no stages use this too. */

import { setTimeout as pause } from 'node:timers/promises';
import { MikroORM, type Options } from '@mikro-orm/mysql';
import { textOf } from '../errors/error-text.ts';
import { Failure } from '../errors/errors.ts';
import { tlsFaultOf } from '../errors/tls-fault.ts';
import { monotonicMs } from '../telemetry/clock.ts';
import { refuseUnfinishedRestore } from './backups/whole-database.ts';
import { isDatabaseUnavailable } from './database-unavailable.ts';
import type { Db } from './db.ts';
import { requireAllowedRelease } from './installation/releases.ts';
import {
  refuseUnsupportedReleases,
  shutOutUnsupportedReleases,
} from './installation/unsupported-releases.ts';
import { findProductFault } from './row-locks.ts';
import { checkBinaryLog } from './schema-check.ts';
import { AS, sql } from './statement.ts';
import { Store, type StoreHooks } from './store.ts';

export interface OpenOptions {
  /** How long to retry while the database does not answer, since it may still be starting. Default: no retry. */
  readonly retryForMs?: number;
}

const RETRY_INTERVAL_MS = 500;

/**
 * @param ormOptions from config/mikro-orm.config.ts
 * @throws Failure `DATABASE_NOT_READY`, whose text says what to do
 */
export async function openStore(
  ormOptions: Options,
  hooks: StoreHooks = {},
  { retryForMs = 0 }: OpenOptions = {},
): Promise<Store> {
  const store = new Store(await openOrm(ormOptions), hooks);
  try {
    await waitUntilReachable(store, retryForMs);
  } catch (error) {
    await closeStore(store);
    throw error;
  }
  return store;
}

/**
 * MikroORM makes a pool for each statement that finds none: for each of several first ones, and for one after `close`.
 * Nobody would end such a pool, and its timer keeps the process alive. This ORM has one pool, and stays closed.
 */
export async function openOrm(options: Options): Promise<MikroORM> {
  const orm = await MikroORM.init({ ...options, logger: () => {} });
  const connection = orm.em.getConnection();
  const [create, close] = [connection.createKysely.bind(connection), orm.close.bind(orm)];
  let creating: Promise<void> | null = null;
  let isClosed = false;
  connection.createKysely = () => {
    if (isClosed) throw new Error('The store is closed');
    creating ??= Promise.resolve(create()).finally(() => {
      creating = null;
    });
    return creating;
  };
  orm.close = (force) => {
    isClosed = true;
    return close(force);
  };
  return orm;
}

async function waitUntilReachable(store: Store, retryForMs: number): Promise<void> {
  const endMs = monotonicMs() + retryForMs;
  for (;;) {
    try {
      await store.many(sql`SELECT 1 alive`);
      return;
    } catch (error) {
      const isUnreachable = isDatabaseUnavailable(error) && !isRefusal(error);
      if (!isUnreachable || monotonicMs() + RETRY_INTERVAL_MS > endMs) throw notReady(error, isUnreachable);
      await pause(RETRY_INTERVAL_MS);
    }
  }
}

/** Access denied, unknown database, or host not allowed: a retry would not help. */
const REFUSAL_ERRNOS: ReadonlySet<unknown> = new Set([1044, 1045, 1049, 1130, 1698]);

function isRefusal(error: unknown): boolean {
  if (tlsFaultOf(error, TLS_SETTINGS) !== null) return true;
  return error instanceof Error && 'errno' in error && REFUSAL_ERRNOS.has(error.errno);
}

/** The settings that the advice for a TLS error names. */
const TLS_SETTINGS = {
  howToEnable: 'set ROOFTALLY_DATABASE_TLS=required',
  caFile: 'ROOFTALLY_DATABASE_CA_FILE',
};

function notReady(cause: unknown, isUnreachable: boolean): Failure {
  const reason = textOf(cause);
  const tlsFault = tlsFaultOf(cause, TLS_SETTINGS);
  const text = isUnreachable
    ? `The database at DATABASE_URL does not answer (${reason}); start it, or correct DATABASE_URL`
    : `The database at DATABASE_URL rejected the connection (${reason}); ${tlsFault ?? 'correct DATABASE_URL, or what it allows'}`;
  return new Failure('DATABASE_NOT_READY', text, { retryable: isUnreachable, affects: 'platform', cause });
}

export async function closeStore(store: Store): Promise<void> {
  await store.orm.close(true);
}

/** The name of a lock in the database server. All pods use the same name. */
const MIGRATION_LOCK = 'rooftally-migration';
const MIGRATION_LOCK_WAIT_S = 300;
/** One connection holds the lock, another one migrates. With a single connection, the migration would wait forever. */
export const MIGRATION_CONNECTIONS = 2;
/** The session that holds the lock sends nothing during the migration, so the server's idle timeout must be longer. */
const MIGRATION_IDLE_TIMEOUT_S = 3600;
/** The default of config/mikro-orm.config.ts. The session gets it back before it returns to the pool. */
const USUAL_IDLE_TIMEOUT_S = 25;

/** If a table is in use, the migration is retried after a pause, in which waiting statements can use the table. */
const TABLE_ATTEMPTS_MAX = 12;
const TABLE_PAUSE_MS = 10_000;

export interface MigrateOptions {
  /** Called each time a table is in use. */
  readonly onTableInUse?: () => void;
  /** Only the restore itself migrates a database that it has not finished (BAK-4). */
  readonly isRestore?: boolean;
  readonly attemptsMax?: number;
  readonly pauseMs?: number;
}

/**
 * Brings the schema up to date. If several pods start at once, one of them migrates; the others wait and then find
 * nothing to do.
 * @returns the names of the migrations that were run, in order
 * @throws Failure `MIGRATION_BUSY` if another process holds the lock for five minutes, `TABLE_IN_USE`,
 * `RELEASE_TOO_OLD`, `OLDER_RELEASE_RUNS`, or `DATABASE_NOT_READY` if the connection pool is too small or the
 * server is not suitable
 */
export async function migrate(store: Store, options: MigrateOptions = {}): Promise<string[]> {
  const poolMax = store.orm.config.get('pool').max ?? MIGRATION_CONNECTIONS;
  if (poolMax < MIGRATION_CONNECTIONS) {
    const text = `Migrating needs ${MIGRATION_CONNECTIONS} connections, the pool has ${poolMax}; set ROOFTALLY_DATABASE_POOL to ${MIGRATION_CONNECTIONS} or more`;
    throw new Failure('DATABASE_NOT_READY', text, { retryable: false, affects: 'platform' });
  }
  // Refuses products that speak MySQL's protocol but behave differently.
  const productFault = await findProductFault(store);
  if (productFault !== null)
    throw new Failure('DATABASE_NOT_READY', productFault, { retryable: false, affects: 'platform' });
  await checkBinaryLog(store);
  if (!options.isRestore) await refuseUnfinishedRestore(store);
  await requireAllowedRelease(store);
  // `GET_LOCK` belongs to a connection. The transaction only keeps these statements on the same one.
  return store.transaction('migrate', async (tx) => {
    await tx.change(sql`SET SESSION wait_timeout = ${MIGRATION_IDLE_TIMEOUT_S}`);
    await takeMigrationLock(tx);
    try {
      const stopped = await refuseUnsupportedReleases(store);
      const names = await runMigrations(store, options);
      await shutOutUnsupportedReleases(store, stopped);
      return names;
    } finally {
      await tx.many(sql`SELECT RELEASE_LOCK(${MIGRATION_LOCK})`);
      await tx.change(sql`SET SESSION wait_timeout = ${USUAL_IDLE_TIMEOUT_S}`);
    }
  });
}

async function takeMigrationLock(db: Db): Promise<void> {
  const { locked } = await db
    .one(sql`SELECT GET_LOCK(${MIGRATION_LOCK}, ${MIGRATION_LOCK_WAIT_S}) ${AS.numericOrNull('locked')}`)
    .catch((error) => Promise.reject(isDatabaseUnavailable(error) ? error : noNamedLocks(error)));
  if (locked === null) throw noNamedLocks(new Error('the result was NULL'));
  if (Number(locked) !== 1) {
    throw new Failure(
      'MIGRATION_BUSY',
      'Another process has been migrating for five minutes; look at it, then start again',
    );
  }
}

function noNamedLocks(cause: unknown): Failure {
  const text = `The database has refused a lock (${textOf(cause)}). Rooftally needs named locks (GET_LOCK), so that only one process migrates. Use a MySQL or MariaDB with one primary, and a proxy that passes them on. Percona XtraDB Cluster allows them only with pxc_strict_mode=PERMISSIVE; all processes must then reach the same node`;
  return new Failure('DATABASE_NOT_READY', text, { retryable: false, affects: 'platform', cause });
}

/** Retries while a table is in use. This is safe, because each migration can be run again from its beginning. */
async function runMigrations(
  store: Store,
  { onTableInUse, attemptsMax = TABLE_ATTEMPTS_MAX, pauseMs = TABLE_PAUSE_MS }: MigrateOptions,
): Promise<string[]> {
  const pending = await listPendingMigrations(store);
  for (let attempt = 1; ; attempt++) {
    try {
      await store.orm.migrator.up();
      return pending;
    } catch (error) {
      if (!isLockWaitTimeout(error)) throw error;
      if (attempt >= attemptsMax) throw tableInUse(error);
      onTableInUse?.();
      await pause(pauseMs);
    }
  }
}

const LOCK_WAIT_TIMEOUT_ERRNO = 1205;

/** The migrator wraps the database's error, so the causes are checked too. */
function isLockWaitTimeout(error: unknown): boolean {
  if (!(error instanceof Error)) return false;
  return ('errno' in error && error.errno === LOCK_WAIT_TIMEOUT_ERRNO) || isLockWaitTimeout(error.cause);
}

function tableInUse(cause: unknown): Failure {
  const text = {
    en: 'The schema cannot be updated: a long statement, transaction or backup uses one of its tables. End it (SHOW PROCESSLIST shows it), or wait for its end, then start again. Until then the version that is running goes on.',
    zh: '无法更新数据库结构：有耗时的语句、事务或备份正在使用相关的表。请将其结束（可用 SHOW PROCESSLIST 查看）或等它完成，然后重新启动。在此之前，正在运行的版本不受影响。',
  };
  return new Failure('TABLE_IN_USE', text, { retryable: true, affects: 'platform', cause });
}

export async function listPendingMigrations(store: Store): Promise<string[]> {
  return (await store.orm.migrator.getPending()).map((migration) => migration.name);
}
