/** Opens the database for the time of one command. */
import { type Config, readDatabaseConfig } from '../../config/config.ts';
import { givenServers } from '../../config/local-config.ts';
import { mikroOrmOptions } from '../../config/mikro-orm.config.ts';
import { Failure } from '../errors.ts';
import { closeStore, openStore } from '../store/open-store.ts';
import type { Store } from '../store/transaction.ts';
import { findDemoState } from './running-demo.ts';

const POOL_MAX = 4;

export type DatabaseAddress = Pick<Config, 'databaseUrl' | 'databaseTls'>;

export async function withStore<T>(
  { databaseUrl, databaseTls }: DatabaseAddress,
  work: (store: Store) => Promise<T>,
): Promise<T> {
  const store = await openStore(mikroOrmOptions({ databaseUrl, databaseTls, poolMax: POOL_MAX }));
  try {
    return await work(store);
  } finally {
    await closeStore(store);
  }
}

/**
 * Uses DATABASE_URL, or the database of the demo that is running on this machine.
 * @throws Failure if there is neither
 */
export function chooseDatabase(): DatabaseAddress {
  if (givenServers().databaseUrl !== undefined) return readDatabaseConfig();
  const databaseUrl = findDemoState()?.databaseUrl;
  if (databaseUrl === undefined)
    throw new Failure('WHERE', {
      en: 'Set DATABASE_URL, or start the demo (npm run demo)',
      zh: '请设置 DATABASE_URL，或启动演示环境（npm run demo）',
    });
  return { databaseUrl, databaseTls: null };
}
