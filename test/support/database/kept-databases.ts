/**
 * The test databases on the server of the run. Creating all tables is expensive, so a database is kept after its test,
 * and emptied for the next one. A database whose tables a test has altered is not used again.
 */
import { randomBytes } from 'node:crypto';
import { type Connection, createConnection, type RowDataPacket } from 'mysql2/promise';
import { getStack } from '../run/servers.ts';
import { atEndOfRun } from '../run/stack.ts';

/** The tables in which migrations write rows. */
export const FILLED_TABLES = ['schema_migration', 'installation'];
/** TRUNCATE costs as much as creating a table, so it pays only for more rows than this. */
const DELETED_ROWS_MAX = 200;

interface Template {
  readonly name: string;
  readonly tables: readonly string[];
  readonly shape: string;
}

let template: Promise<Template> | null = null;
const created: string[] = [];
const idle: string[] = [];

/**
 * @param migrate makes the tables of the first database, from which all others are copied
 * @returns the name of a database that is as the migrations leave it
 */
export async function takeDatabase(
  isNew: boolean,
  migrate: (name: string) => Promise<void>,
): Promise<string> {
  template ??= makeTemplate(migrate);
  const from = await template;
  return onServer(getStack().databaseUrl, async (server) => {
    const kept = isNew ? undefined : idle.pop();
    const isReused = kept !== undefined && (await tryEmptying(server, kept, from));
    const name = isReused ? kept : await copyTables(server, from);
    for (const table of FILLED_TABLES)
      await server.query(`INSERT INTO ${name}.${table} SELECT * FROM ${from.name}.${table}`);
    return name;
  });
}

export function returnDatabase(name: string): void {
  idle.push(name);
}

export async function createDatabase(server: Connection): Promise<string> {
  const name = `rooftally_test_${randomBytes(6).toString('hex')}`;
  await server.query(`CREATE DATABASE ${name} DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin`);
  return name;
}

/** Runs the work on a connection of its own, which has no default database. */
export async function onServer<T>(serverUrl: string, work: (server: Connection) => Promise<T>): Promise<T> {
  const server = await createConnection({ uri: Object.assign(new URL(serverUrl), { pathname: '' }).href });
  try {
    await server.query('SET SESSION time_zone = "+00:00" /*!80000 , information_schema_stats_expiry = 0 */');
    return await work(server);
  } finally {
    await server.end();
  }
}

function makeTemplate(migrate: (name: string) => Promise<void>): Promise<Template> {
  const { databaseUrl, origin } = getStack();
  // The next run deletes all data of an embedded server anyway.
  if (origin === 'given')
    atEndOfRun(() =>
      onServer(databaseUrl, async (server) => {
        for (const name of created) await server.query(`DROP DATABASE ${name}`);
      }),
    );
  return onServer(databaseUrl, async (server) => {
    const name = await createDatabase(server);
    created.push(name);
    await migrate(name);
    const tables = await listTables(server, name);
    return { name, tables, shape: await readShape(server, name) };
  });
}

async function copyTables(server: Connection, from: Template): Promise<string> {
  const name = await createDatabase(server);
  created.push(name);
  for (const table of from.tables)
    await server.query(`CREATE TABLE ${name}.${table} LIKE ${from.name}.${table}`);
  return name;
}

/** @returns false if a process is still connected to the database, or its tables differ from those of the template */
async function tryEmptying(server: Connection, name: string, from: Template): Promise<boolean> {
  const sessions = await listTexts(
    server,
    'SELECT id FROM information_schema.processlist WHERE db = ?',
    name,
  );
  if (sessions.length > 0) return false;
  const triggers = 'SELECT trigger_name FROM information_schema.triggers WHERE trigger_schema = ?';
  for (const trigger of await listTexts(server, triggers, name))
    await server.query(`DROP TRIGGER ${name}.${trigger}`);
  for (const table of await listTables(server, name))
    if (!from.tables.includes(table)) await server.query(`DROP TABLE ${name}.${table}`);
  if ((await readShape(server, name)) !== from.shape) return false;

  const rowsOf = (table: string) =>
    `SELECT '${table}' name, COUNT(*) n FROM (SELECT 1 FROM ${name}.${table} LIMIT ${DELETED_ROWS_MAX + 1}) some_rows`;
  const [counts] = await server.query<RowDataPacket[]>(from.tables.map(rowsOf).join(' UNION ALL '));
  for (const { name: table, n } of counts)
    if (n > 0) await server.query(`${n > DELETED_ROWS_MAX ? 'TRUNCATE' : 'DELETE FROM'} ${name}.${table}`);
  const counted =
    'SELECT table_name FROM information_schema.tables WHERE table_schema = ? AND auto_increment > 1';
  for (const table of await listTexts(server, counted, name))
    await server.query(`ALTER TABLE ${name}.${table} AUTO_INCREMENT = 1`);
  return true;
}

function listTables(server: Connection, name: string): Promise<string[]> {
  return listTexts(server, 'SELECT table_name FROM information_schema.tables WHERE table_schema = ?', name);
}

/** The definitions of all tables, without their counters. Resetting a counter also adds the tablespace's name. */
async function readShape(server: Connection, name: string): Promise<string> {
  const definitions: string[] = [];
  for (const table of (await listTables(server, name)).sort()) {
    const [[shown]] = await server.query<RowDataPacket[]>(`SHOW CREATE TABLE ${name}.${table}`);
    definitions.push(
      shown!['Create Table'].replace(/ AUTO_INCREMENT=\d+| \/\*!50100 TABLESPACE .*?\*\//g, ''),
    );
  }
  return definitions.join('\n');
}

async function listTexts(server: Connection, statement: string, ...values: string[]): Promise<string[]> {
  const [rows] = await server.query<RowDataPacket[]>(statement, values);
  return rows.map((row) => String(Object.values(row)[0]));
}
