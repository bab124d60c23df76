/**
 * Creates a separate database for each test file, on the server of the test run, with the tables that the migrations make.
 * It is dropped at the end. So no test file sees data of another.
 */
import { randomBytes } from 'node:crypto';
import { MikroORM } from '@mikro-orm/mysql';
import { mikroOrmOptions } from '../../../config/mikro-orm.config.ts';
import { claimInstallation } from '../../../src/store/installation/claim-installation.ts';
import { AS, sql } from '../../../src/store/statement.ts';
import { Store, type StoreHooks, type Transaction } from '../../../src/store/transaction.ts';
import { plain } from './plain-sql.ts';

const TEST_POOL_MAX = 12;
/** The tables in which migrations write rows. */
const FILLED_TABLES = ['schema_migration', 'installation'];
/** The ids of this installation begin with 1. */
const FIRST_INSTALLATION = 0;

export interface TestStore {
  readonly store: Store;
  /** Address of the new database, for processes that a test starts. */
  readonly databaseUrl: string;
  /** Opens a second store on the same database, with its own connections and, if given, another address. */
  openAnother(hooks?: StoreHooks, url?: string): Promise<Store>;
  /** Closes every store and drops the database (but see `leaveDatabasesOn`). */
  drop(): Promise<void>;
}

export interface TestStoreOptions {
  /**
   * How long a statement waits for a locked row. Tests that force an order by holding a row need more than production's
   * two seconds: if the machine stops for a moment, the wait must not end.
   */
  readonly lockWaitTimeoutS?: number;
  /** Another server than that of the test run. */
  readonly serverUrl?: string;
}

/** @throws Error if DATABASE_URL is not set. Mocha's fixture sets it (`test/support/run/stack.ts`). */
export async function openTestStore(
  hooks: StoreHooks = {},
  options: TestStoreOptions = {},
): Promise<TestStore> {
  const serverUrl = options.serverUrl ?? requireServerUrl();
  const name = `rooftally_test_${randomBytes(6).toString('hex')}`;
  await onServer(serverUrl, `CREATE DATABASE ${name} DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin`);
  const databaseUrl = withDatabase(serverUrl, name);
  const opened: MikroORM[] = [];
  const open = async (storeHooks: StoreHooks, url = databaseUrl): Promise<Store> => {
    const orm = await connect(url, TEST_POOL_MAX, options);
    opened.push(orm);
    return new Store(orm, storeHooks);
  };
  const store = await open(hooks);
  if (options.serverUrl === undefined) await copyTables(store, await migratedOnce(serverUrl));
  else await store.orm.migrator.up();
  await claimInstallation(store, FIRST_INSTALLATION);
  return {
    store,
    databaseUrl,
    openAnother: (anotherHooks = {}, url = databaseUrl) => open(anotherHooks, url),
    drop: async () => {
      await Promise.all(opened.map((orm) => orm.close(true)));
      if (serverUrl !== disposableServerUrl) await onServer(serverUrl, `DROP DATABASE ${name}`);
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

let template: Promise<string> | null = null;

/**
 * Migrates one database for the whole run. The others are copies of its tables, which takes a fraction of the time.
 * @returns its name
 */
function migratedOnce(serverUrl: string): Promise<string> {
  template ??= (async () => {
    const name = `rooftally_template_${randomBytes(6).toString('hex')}`;
    await onServer(serverUrl, `CREATE DATABASE ${name} DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin`);
    const orm = await connect(withDatabase(serverUrl, name), 1);
    try {
      await orm.migrator.up();
    } finally {
      await orm.close(true);
    }
    return name;
  })();
  return template;
}

let disposableServerUrl: string | null = null;

/** Saves the time of dropping each database on this server, because the next run deletes all its data anyway. */
export function leaveDatabasesOn(serverUrl: string): void {
  disposableServerUrl = serverUrl;
}

/** Called at the end of the run. */
export async function dropTemplate(): Promise<void> {
  if (template !== null) await onServer(requireServerUrl(), `DROP DATABASE ${await template}`);
  template = null;
}

async function copyTables(store: Store, from: string): Promise<void> {
  const tables = await store.many(
    sql`SELECT table_name ${AS.text('name')} FROM information_schema.tables WHERE table_schema = ${from}`,
  );
  for (const { name } of tables) await store.change(plain(`CREATE TABLE ${name} LIKE ${from}.${name}`));
  for (const name of FILLED_TABLES)
    await store.change(plain(`INSERT INTO ${name} SELECT * FROM ${from}.${name}`));
}

/** Connects as in production, but the migrator prints nothing. */
function connect(databaseUrl: string, poolMax: number, options: TestStoreOptions = {}): Promise<MikroORM> {
  return MikroORM.init({ ...mikroOrmOptions({ databaseUrl, poolMax, ...options }), logger: () => {} });
}

function requireServerUrl(): string {
  const url = process.env.DATABASE_URL;
  if (url === undefined || url === '') throw new Error('DATABASE_URL is not set: run the tests with mocha');
  return url;
}

function withDatabase(serverUrl: string, name: string): string {
  const url = new URL(serverUrl);
  url.pathname = `/${name}`;
  return url.href;
}

/** Runs one statement on a separate connection, in the database that the address names, or else in `mysql`. */
async function onServer(serverUrl: string, statement: string): Promise<void> {
  const path = new URL(serverUrl).pathname;
  const databaseUrl = path.length > 1 ? serverUrl : withDatabase(serverUrl, 'mysql');
  const orm = await MikroORM.init(mikroOrmOptions({ databaseUrl, poolMax: 1, entities: [] }));
  try {
    await orm.em.fork().execute(statement);
  } finally {
    await orm.close(true);
  }
}
