/**
 * Checks that the database locks rows as the task engine needs it. Some databases that speak MySQL's protocol (TiDB)
 * accept `FOR UPDATE SKIP LOCKED`, but then lock nothing or skip nothing. Several processes would do the same work at
 * once.
 */

import type { Db } from './db.ts';
import { AS, sql, verbatim } from './statement.ts';
import { isLockWait, type Store } from './store.ts';

/** The check locks a row of this table, because it has rows as soon as the schema exists. */
export const LOCK_PROBE_TABLE = 'schema_migration';

const MYSQL_MIN = '8.0.21';
const SUPPORTED = 'Use MySQL 8.4 or later, or MariaDB 10.11 or later';
const ADVICE = `work would be done twice. ${SUPPORTED}`;

/**
 * Recognises TiDB, OceanBase and a MySQL that is too old by their version text, which works before any table exists.
 * @returns why the database cannot be used, or null
 */
export async function findProductFault(db: Db): Promise<string | null> {
  const { version } = await db.one(sql`SELECT VERSION() ${AS.text('version')}`);
  if (/oceanbase/i.test(version))
    return `OceanBase (${version}) lacks the status values with which Rooftally keeps ids unique. ${SUPPORTED}`;
  if (/tidb/i.test(version)) return `TiDB (${version}) ignores SKIP LOCKED: ${ADVICE}`;
  const isTooOld = !/mariadb/i.test(version) && version.localeCompare(MYSQL_MIN, 'en', { numeric: true }) < 0;
  return isTooOld
    ? `MySQL ${version} cannot run the migrations, which need ${MYSQL_MIN}. ${SUPPORTED}`
    : null;
}

/**
 * Locks a row on one connection and looks for it on another. Changes nothing. Needs two connections of the pool.
 * @returns why the database cannot be used; empty if the locked row was skipped
 */
export async function findRowLockFaults(store: Store): Promise<string[]> {
  return store.transaction('check row locks', async (tx) => {
    const first = await tx.maybeOne(
      sql`SELECT id ${AS.text('id')} FROM ${verbatim(LOCK_PROBE_TABLE)} ORDER BY id LIMIT 1 FOR UPDATE`,
    );
    if (first === null || (await isSkipped(store, first.id))) return [];
    return [`SKIP LOCKED does not skip a locked row, as on TiDB: ${ADVICE}`];
  });
}

async function isSkipped(store: Store, id: string): Promise<boolean> {
  return store.transaction('look for locked row', async (other) => {
    try {
      const found = await other.many(
        sql`SELECT id FROM ${verbatim(LOCK_PROBE_TABLE)} WHERE id = ${id} FOR UPDATE SKIP LOCKED`,
      );
      return found.length === 0;
    } catch (error) {
      // The statement waited for the lock instead of skipping the row. Without this catch, the transaction would be
      // retried.
      if (isLockWait(error)) return false;
      throw error;
    }
  });
}
