/** Opens the database for the time of one command. */
import { type Config, readDatabaseConfig } from '../../config/config.ts';
import { givenServers } from '../../config/local-config.ts';
import { mikroOrmOptions } from '../../config/mikro-orm.config.ts';
import { andOthers } from '../domain/text.ts';
import { Failure } from '../errors/errors.ts';
import { isMissingTableOrColumn } from '../store/backups/whole-database.ts';
import { closeStore, listPendingMigrations, type OpenOptions, openStore } from '../store/open-store.ts';
import type { Store } from '../store/store.ts';
import { findRunning } from './client/find-running.ts';
import type { DataOptions } from './data-folder.ts';

const POOL_MAX = 4;

export type DatabaseAddress = Pick<Config, 'databaseUrl' | 'databaseTls'>;

export async function withStore<T>(
  { databaseUrl, databaseTls }: DatabaseAddress,
  work: (store: Store) => Promise<T>,
  options: OpenOptions = {},
): Promise<T> {
  const store = await openStore(
    mikroOrmOptions({ databaseUrl, databaseTls, poolMax: POOL_MAX }),
    {},
    options,
  );
  try {
    return await work(store);
  } catch (error) {
    if (isMissingTableOrColumn(error)) await requireCurrentSchema(store);
    throw error;
  } finally {
    await closeStore(store);
  }
}

/** @throws Failure `SCHEMA_BEHIND` */
export async function requireCurrentSchema(store: Store): Promise<void> {
  const pending = await listPendingMigrations(store);
  if (pending.length === 0) return;
  const others = andOthers(pending.length, 1, '项迁移');
  throw new Failure('SCHEMA_BEHIND', {
    en: `${pending[0]}${others.en} not applied yet. Run: rooftally migrate`,
    zh: `尚未执行：${pending[0]}${others.zh}。请运行：rooftally migrate`,
  });
}

/**
 * Uses the database of `--data`, else DATABASE_URL, else that of the Rooftally or the demo that is running here.
 * @throws Failure if there is none
 */
export function chooseDatabase(options: DataOptions): DatabaseAddress {
  if (options.data === undefined && givenServers().databaseUrl !== undefined) return readDatabaseConfig();
  const running = findRunning(options);
  if (running !== null) return running;
  throw new Failure('WHERE', {
    en: 'No running Rooftally was found. Set DATABASE_URL, start it with rooftally start or rooftally demo, or name its folder with --data',
    zh: '没有找到正在运行的 Rooftally。请设置 DATABASE_URL，用 rooftally start 或 rooftally demo 启动，或用 --data 指定其数据目录',
  });
}
