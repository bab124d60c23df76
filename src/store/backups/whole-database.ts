/** Statements on the database as a whole, for backups and restores. They work on the schema of any release, or on none. */
import { Failure } from '../../errors/errors.ts';
import type { Db } from '../db.ts';
import { SchedulerLeader } from '../entities/engine.ts';
import { AS, alias, identifier, sql } from '../statement.ts';

/** This empty table exists from the first change of a restore to its last one (BAK-4). */
const UNFINISHED = 'unfinished_restore';
const MISSING_TABLE_OR_COLUMN: ReadonlySet<unknown> = new Set([1146, 1054]);
const leader = alias(SchedulerLeader);

export function isMissingTableOrColumn(error: unknown): boolean {
  return MISSING_TABLE_OR_COLUMN.has((error as { errno?: number }).errno);
}

/** No rows, if the statement names a table or column that the database does not have yet. */
export async function orNoneIfOlder<Row>(reading: Promise<Row[]>): Promise<Row[]> {
  try {
    return await reading;
  } catch (error) {
    if (isMissingTableOrColumn(error)) return [];
    throw error;
  }
}

export async function readServerVersion(db: Db): Promise<string> {
  return (await db.one(sql`SELECT VERSION() ${AS.text('version')}`)).version;
}

export async function listTables(db: Db): Promise<string[]> {
  const rows = await db.many(
    sql`SELECT table_name ${AS.text('name')} FROM information_schema.tables
         WHERE table_schema = DATABASE() AND table_type = 'BASE TABLE'`,
  );
  return rows.map(({ name }) => name);
}

/** Unlike the ORM's migrator, this creates no table. */
export async function listDoneMigrations(db: Db): Promise<string[]> {
  const rows = await orNoneIfOlder(
    db.many(sql`SELECT name ${AS.text('name')} FROM schema_migration ORDER BY id`),
  );
  return rows.map(({ name }) => name);
}

/** When its first migration ran. A restored database keeps this time. */
export async function readCreationTime(db: Db): Promise<string | null> {
  const rows = db.many(sql`SELECT MIN(executed_at) ${AS.textOrNull('time')} FROM schema_migration`);
  return (await orNoneIfOlder(rows))[0]?.time ?? null;
}

/** Other connections to this database, as far as the account may see them, and the scheduler that holds the lease. */
export async function listOtherClients(db: Db): Promise<string[]> {
  const sessions = await db.many(
    sql`SELECT CONCAT(user, '@', host) ${AS.text('name')} FROM information_schema.processlist
         WHERE db = DATABASE() AND id <> CONNECTION_ID()`,
  );
  const leaders = await orNoneIfOlder(
    db.many(sql`SELECT ${leader.holder} ${AS.text('name')} FROM ${leader}
                 WHERE ${leader.holder} IS NOT NULL AND ${leader.leaseEnd} > NOW(3)`),
  );
  return [...leaders, ...sessions].map(({ name }) => name);
}

/** Drops all tables. Those of a later release would otherwise stay, with their old rows. */
export async function beginRestore(db: Db): Promise<void> {
  await db.change(sql`CREATE TABLE IF NOT EXISTS ${identifier(UNFINISHED)} (id INT PRIMARY KEY)`);
  for (const name of await listTables(db))
    if (name !== UNFINISHED) await db.change(sql`DROP TABLE ${identifier(name)}`);
}

/** The scheduler that ran during the backup is gone, so its lease ends too. */
export async function completeRestore(db: Db): Promise<void> {
  await db.change(sql`UPDATE ${leader} SET ${leader.holder} = NULL, ${leader.leaseEnd} = NULL`);
  await db.change(sql`DROP TABLE ${identifier(UNFINISHED)}`);
}

export async function isRestoreUnfinished(db: Db): Promise<boolean> {
  return (await listTables(db)).includes(UNFINISHED);
}

/** @throws Failure `RESTORE_UNFINISHED` */
export async function refuseUnfinishedRestore(db: Db): Promise<void> {
  if (!(await isRestoreUnfinished(db))) return;
  const text = {
    en: 'The database is incomplete: a restore is running, or was interrupted. Wait for it, or run "rooftally restore" again.',
    zh: '数据库不完整：恢复正在进行或已中断。请等待其完成，或重新运行“rooftally restore”。',
  };
  throw new Failure('RESTORE_UNFINISHED', text, { retryable: false, affects: 'platform' });
}
