/**
 * Statements on the only row of the table `installation`, and on the database's incarnation (IDS-1, IDS-2).
 *
 * The incarnation is a fingerprint of the server and its tables. It changes whenever the database may have been
 * restored from a backup. `unique-ids.ts` then raises the AUTO_INCREMENT counters, so that no id is assigned twice.
 */

import type { Db } from '../db.ts';
import { Installation } from '../entities/installation.ts';
import { AS, alias, identifier, insertInto, pick, sql } from '../statement.ts';
import type { IdTable } from './id-tables.ts';

const i = alias(Installation);

export interface InstallationRow {
  readonly number: number;
  /** The incarnation for which the id counters were last raised; null in a new database. */
  readonly incarnation: string | null;
  /** All ids assigned in this incarnation are higher. */
  readonly idsAbove: bigint;
}

const ROW = sql`SELECT ${pick(i, 'number', 'incarnation', 'idsAbove')} FROM ${i} WHERE ${i.id} = 1`;

/** Null if the table was emptied. */
export async function findInstallation(db: Db): Promise<InstallationRow | null> {
  const row = await db.maybeOne(ROW);
  return row === null ? null : toRow(row);
}

/**
 * If the row is missing, it is created again with `number`. Its incarnation is then '', which matches no real one. Null
 * would mean a new database, but this one was emptied and may have assigned ids.
 */
export async function lockInstallation(db: Db, number: number): Promise<InstallationRow> {
  await db.change(
    sql`${insertInto(Installation, { id: 1, number, incarnation: sql`''` })}
     ON DUPLICATE KEY UPDATE ${i.id} = ${i.id}`,
  );
  return toRow(await db.one(sql`${ROW} FOR UPDATE`));
}

interface StoredRow extends Omit<InstallationRow, 'idsAbove'> {
  readonly idsAbove: string;
}

const toRow = (row: StoredRow): InstallationRow => ({ ...row, idsAbove: BigInt(row.idsAbove) });

export async function recordIncarnation(db: Db, incarnation: string): Promise<void> {
  await db.changeExactly(
    1,
    'recording for which database the id counters are good',
    sql`UPDATE ${i} SET ${i.incarnation} = ${incarnation}, ${i.updateTime} = NOW(3) WHERE ${i.id} = 1`,
  );
}

export async function recordIdsAbove(db: Db, idsAbove: string): Promise<void> {
  await db.changeExactly(
    1,
    'recording where ids continue',
    sql`UPDATE ${i} SET ${i.idsAbove} = ${idsAbove} WHERE ${i.id} = 1`,
  );
}

/** New ids are in the range of the new number as soon as the counters are raised. */
export async function setInstallationNumber(db: Db, number: number): Promise<void> {
  await db.changeExactly(
    1,
    'numbering the installation',
    sql`UPDATE ${i} SET ${i.number} = ${number}, ${i.incarnation} = NULL, ${i.idsAbove} = 0, ${i.updateTime} = NOW(3)
      WHERE ${i.id} = 1`,
  );
}

// MySQL executes only the first of these comments, and MariaDB only the second. MariaDB has `@@server_uid` only from
// 10.11.9 on. Its `server_id` differs among the servers that replicate each other.
export const SERVER_ID = sql`/*!80000 @@server_uuid *//*M! MD5(CONCAT_WS(':', @@hostname, @@port, @@server_id)) */`;
const GLOBAL_STATUS = sql`/*!80000 performance_schema.global_status *//*M! information_schema.global_status */`;
const SERVER_START_TIME = sql`MAX(IF(variable_name = 'Uptime', UNIX_TIMESTAMP() - CAST(variable_value AS SIGNED), NULL))`;

/**
 * Identifies the server, its start, and the state of its tables. A restore from files needs a new start. A restore from
 * SQL creates the tables again or empties them with TRUNCATE. A replica is another server.
 */
export async function readIncarnation(db: Db, tables: readonly IdTable[]): Promise<string> {
  const { server } = await db.one(
    sql`SELECT CONCAT_WS('/', ${SERVER_ID}, ${SERVER_START_TIME}) ${AS.text('server')} FROM ${GLOBAL_STATUS}
      WHERE variable_name = 'Uptime'`,
  );
  const { created } = await db.one(
    sql`SELECT CAST(SUM(UNIX_TIMESTAMP(CREATE_TIME)) AS CHAR) ${AS.text('created')} FROM information_schema.tables
      WHERE table_schema = DATABASE() AND table_name IN (${tables.map(({ name }) => name)})`,
  );
  const truncated = (await db.one(sql`SHOW GLOBAL STATUS LIKE 'Com_truncate'`)) as { Value: string };
  return [server, created, truncated.Value].join('/');
}

/** @param recorded null in a new or renumbered database */
export function isOtherServer(recorded: string | null, incarnation: string): boolean {
  return recorded !== null && recorded.split('/')[0] !== incarnation.split('/')[0];
}

/** Whether two incarnations differ at most in their last part, which counts the TRUNCATEs of the whole server. */
export function differOnlyInTruncates(one: string | null, other: string | null): boolean {
  const withoutCount = (incarnation: string) => incarnation.replace(/\/\d+$/, '');
  return one !== null && other !== null && withoutCount(one) === withoutCount(other);
}

/** Does nothing if another process has recorded an incarnation meanwhile. */
export async function recordIncarnationIfStill(db: Db, before: string, incarnation: string): Promise<void> {
  await db.change(
    sql`UPDATE ${i} SET ${i.incarnation} = ${incarnation} WHERE ${i.id} = 1 AND ${i.incarnation} = ${before}`,
  );
}

/** The last id that each table's counter has passed; 0 for a table that is new or was emptied with TRUNCATE. */
export async function readCounters(db: Db, tables: readonly IdTable[]): Promise<Map<string, bigint>> {
  const rows = await db.many(
    sql`SELECT table_name ${AS.text('name')}, CAST(COALESCE(auto_increment, 1) AS CHAR) ${AS.text('nextId')}
          FROM information_schema.tables
         WHERE table_schema = DATABASE() AND table_name IN (${tables.map(({ name }) => name)})`,
  );
  return new Map(rows.map(({ name, nextId }) => [name, BigInt(nextId) - 1n]));
}

/**
 * A cheaper check: it costs a third of `readIncarnation`, and its value changes at least whenever the incarnation does.
 * This is because a table that was created or emptied must be opened again before a row can be written.
 */
export async function readQuickFingerprint(db: Db): Promise<string> {
  const { mark } = await db.one(
    sql`SELECT CONCAT_WS('/', ${SERVER_ID}, ${SERVER_START_TIME},
              MAX(IF(variable_name = 'Opened_table_definitions', variable_value, NULL)),
              (SELECT ${i.incarnation} FROM ${i} WHERE ${i.id} = 1)) ${AS.text('mark')}
       FROM ${GLOBAL_STATUS} WHERE variable_name IN ('Uptime', 'Opened_table_definitions')`,
  );
  return mark;
}

/** The highest id in all these tables, or 0 if they are empty. Skips tables that cannot be read. */
export async function findHighestId(db: Db, tables: readonly IdTable[]): Promise<bigint> {
  let highest = 0n;
  for (const { name, idColumn } of tables) {
    const row = await db
      .maybeOne(sql`SELECT MAX(${identifier(idColumn)}) ${AS.textOrNull('id')} FROM ${identifier(name)}`)
      .catch(() => null);
    const id = BigInt(row?.id ?? 0);
    if (id > highest) highest = id;
  }
  return highest;
}
