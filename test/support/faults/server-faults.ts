/** Temporary faults of a real MySQL server: it is read-only, has too many connections, or is full. */
import type { Db } from '../../../src/store/db.ts';
import { AS, row, sql } from '../../../src/store/statement.ts';
import type { Store } from '../../../src/store/store.ts';
import { plain } from '../database/plain-sql.ts';

/**
 * Runs `work` while a global variable of the server has another value. One connection stays open all the time, because
 * the variable may prevent new ones; `work` receives this connection. Stores that `work` uses must be opened before,
 * because the ORM would open them within this connection.
 */
export function whileSet<T>(
  store: Store,
  variable: string,
  value: string,
  work: (connection: Db) => Promise<T>,
): Promise<T> {
  return store.transaction('test', async (connection) => {
    // Some variables cannot be changed in a transaction. The COMMIT ends it, but the connection stays open.
    await connection.change(sql`COMMIT`);
    await connection.change(sql`SET SESSION wait_timeout = 600`);
    const { former } = await connection.one<{ former: string }>(plain(`SELECT @@GLOBAL.${variable} former`));
    await connection.change(plain(`SET GLOBAL ${variable} = ${value}`));
    try {
      return await work(connection);
    } finally {
      await connection.change(plain(`SET GLOBAL ${variable} = ${former}`));
    }
  });
}

/** Runs `work` while only two connections are open, both held by this function, and no other can be opened. */
export function whileFullOfConnections<T>(store: Store, spare: Store, work: () => Promise<T>): Promise<T> {
  // Administrators, such as the user of the tests, may open one connection more than others. That is the spare one.
  return spare.transaction('test', async (tx) => {
    await tx.change(sql`SET SESSION wait_timeout = 600`);
    const { spareId } = await tx.one(sql`SELECT CONNECTION_ID() ${AS.text('spareId')}`);
    return whileSet(store, 'max_connections', '1', async (connection) => {
      const others = await connection.many(
        row<{ id: string }>(
          sql`SELECT id FROM information_schema.processlist
               WHERE id NOT IN (CONNECTION_ID(), ${spareId}) AND command <> 'Daemon'`,
        ),
      );
      for (const { id } of others) await connection.change(sql`KILL ${Number(id)}`).catch(() => {});
      return work();
    });
  });
}

/**
 * Settings for a server whose tables share a space that cannot grow, so that they really become full (error 1114). The
 * first file has the same size as in an empty data folder.
 */
export const SMALL_TABLE_SPACE = {
  'innodb-data-file-path': 'ibdata1:12M;ibdata2:24M',
  'innodb-file-per-table': 'OFF',
};

const ER_RECORD_FILE_FULL = 1114;
/** Large rows fill the space quickly, and smaller ones fill the rest. */
const FILLER_BYTES = [600_000, 60_000, 6_000] as const;

/**
 * Fills a server that was started with `SMALL_TABLE_SPACE`.
 * @returns a function that frees the space again
 */
export async function fillTableSpace(store: Db): Promise<() => Promise<unknown>> {
  await store.change(sql`CREATE TABLE filler (id INT AUTO_INCREMENT PRIMARY KEY, text LONGTEXT)`);
  for (const bytes of FILLER_BYTES) await fill(store, bytes);
  return () => store.change(sql`DROP TABLE filler`);
}

async function fill(store: Db, bytes: number): Promise<void> {
  for (;;) {
    try {
      await store.change(sql`INSERT INTO filler (text) VALUES (${'x'.repeat(bytes)})`);
    } catch (error) {
      if ((error as { errno?: number }).errno === ER_RECORD_FILE_FULL) return;
      throw error;
    }
  }
}
