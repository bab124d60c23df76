/**
 * Gives a test a database of its own, which is as the migrations leave it. So no test file sees data of another.
 */

import type { MikroORM } from '@mikro-orm/mysql';
import { mikroOrmOptions } from '../../../config/mikro-orm.config.ts';
import { claimInstallation } from '../../../src/store/installation/claim-installation.ts';
import { openOrm } from '../../../src/store/open-store.ts';
import { Store, type StoreHooks } from '../../../src/store/store.ts';
import type { Transaction } from '../../../src/store/transaction.ts';
import { TEST_KEYS } from '../rows/payees.ts';
import { getStack } from '../run/servers.ts';
import { createDatabase, onServer, returnDatabase, takeDatabase } from './kept-databases.ts';

const TEST_POOL_MAX = 12;
/** The ids of this installation begin with 1. */
const FIRST_INSTALLATION = 0;

export interface TestStore {
  readonly store: Store;
  /** Address of the new database, for processes that a test starts. */
  readonly databaseUrl: string;
  /** Opens a second store on the same database, with its own connections and, if given, another address. */
  openAnother(hooks?: StoreHooks, url?: string): Promise<Store>;
  /** Closes every store, and gives the database up. */
  drop(): Promise<void>;
}

export interface TestStoreOptions {
  /**
   * How long a statement waits for a locked row. Tests that force an order by holding a row need more than production's
   * two seconds: if the machine stops for a moment, the wait must not end.
   */
  readonly lockWaitTimeoutS?: number;
  /** The test needs tables that were never used, for example because it depends on their statistics. */
  readonly isNew?: boolean;
  /** Another server than that of the test run. */
  readonly serverUrl?: string;
}

export async function openTestStore(
  hooks: StoreHooks = {},
  options: TestStoreOptions = {},
): Promise<TestStore> {
  const isShared = options.serverUrl === undefined;
  const serverUrl = options.serverUrl ?? getStack().databaseUrl;
  const name = isShared
    ? await takeDatabase(options.isNew ?? false, (first) => migrate(withDatabase(serverUrl, first)))
    : await onServer(serverUrl, createDatabase);
  const databaseUrl = withDatabase(serverUrl, name);
  const opened: MikroORM[] = [];
  const open = async (storeHooks: StoreHooks, url = databaseUrl): Promise<Store> => {
    const orm = await connect(url, TEST_POOL_MAX, options);
    opened.push(orm);
    return Object.assign(new Store(orm, storeHooks), { secretKeys: TEST_KEYS });
  };
  const store = await open(hooks);
  if (!isShared) await store.orm.migrator.up();
  await claimInstallation(store, FIRST_INSTALLATION);
  let isDropped = false;
  return {
    store,
    databaseUrl,
    openAnother: (anotherHooks = {}, url = databaseUrl) => open(anotherHooks, url),
    drop: async () => {
      if (isDropped) return;
      isDropped = true;
      await Promise.all(opened.map((orm) => orm.close(true)));
      if (isShared) returnDatabase(name);
      else await onServer(serverUrl, (server) => server.query(`DROP DATABASE ${name}`));
    },
  };
}

/** Runs the work in a transaction that is rolled back, so that other tests of the file do not see its rows. */
export async function withRollback(store: Store, work: (tx: Transaction) => Promise<void>): Promise<void> {
  const rollback = new Error('rollback');
  try {
    await store.transaction('test', async (tx) => {
      await work(tx);
      throw rollback;
    });
  } catch (error) {
    if (error !== rollback) throw error;
  }
}

async function migrate(databaseUrl: string): Promise<void> {
  const orm = await connect(databaseUrl, 1);
  try {
    await orm.migrator.up();
  } finally {
    await orm.close(true);
  }
}

/** Connects as in production. */
function connect(databaseUrl: string, poolMax: number, options: TestStoreOptions = {}): Promise<MikroORM> {
  return openOrm(mikroOrmOptions({ databaseUrl, poolMax, ...options }));
}

function withDatabase(serverUrl: string, name: string): string {
  const url = new URL(serverUrl);
  url.pathname = `/${name}`;
  return url.href;
}
