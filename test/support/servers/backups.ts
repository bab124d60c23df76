/** Takes and restores backups of a database in the ways in which operators do it. */
import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Stack } from '../../../src/stack/embedded-stack.ts';
import { listIdTables } from '../../../src/store/installation/id-tables.ts';
import { AS, row, sql } from '../../../src/store/statement.ts';
import type { Store } from '../../../src/store/store.ts';
import { plain } from '../database/plain-sql.ts';

export interface Backup {
  restore(): Promise<void>;
}

interface DumpedTable {
  readonly name: string;
  readonly isEmpty: boolean;
  /** Includes the value of the counter: `AUTO_INCREMENT=…`. */
  readonly definition: string;
  /** The quoted names of all columns that are not generated, separated by commas. */
  readonly columns: string;
}

/**
 * Does what `mysqldump` and its output file do: each table is dropped, created with the earlier value of its counter,
 * and filled. The rows are kept in a second database, which is removed after the restore.
 */
export async function dumpDatabase(store: Store): Promise<Backup> {
  const { database } = await store.one(row<{ database: string }>(sql`SELECT DATABASE() \`database\``));
  const dumpName = `${database}_dump`;
  const names = await store.many(
    sql`SELECT table_name ${AS.text('name')} FROM information_schema.tables
         WHERE table_schema = DATABASE() ORDER BY name`,
  );
  await store.change(plain(`CREATE DATABASE ${dumpName}`));
  const tables: DumpedTable[] = [];
  for (const { name } of names) {
    const table = await describeTable(store, name);
    tables.push(table);
    if (!table.isEmpty)
      await store.change(plain(`CREATE TABLE ${dumpName}.${name} AS SELECT ${table.columns} FROM ${name}`));
  }
  return {
    restore: async () => {
      for (const { name, isEmpty, definition, columns } of tables) {
        await store.change(plain(`DROP TABLE ${name}`));
        await store.change(plain(definition));
        if (isEmpty) continue;
        // A running scheduler may have written its row already.
        await store.change(
          plain(`REPLACE INTO ${name} (${columns}) SELECT ${columns} FROM ${dumpName}.${name}`),
        );
      }
      await store.change(plain(`DROP DATABASE ${dumpName}`));
    },
  };
}

async function describeTable(store: Store, name: string): Promise<DumpedTable> {
  const created = await store.one<{ 'Create Table': string }>(plain(`SHOW CREATE TABLE ${name}`));
  const rows = await store.many(plain(`SELECT 1 FROM ${name} LIMIT 1`));
  const columns = await store.many(
    sql`SELECT column_name ${AS.text('name')} FROM information_schema.columns
         WHERE table_schema = DATABASE() AND table_name = ${name} AND COALESCE(generation_expression, '') = ''
         ORDER BY ordinal_position`,
  );
  return {
    name,
    isEmpty: rows.length === 0,
    definition: created['Create Table'],
    columns: columns.map((column) => `\`${column.name}\``).join(', '),
  };
}

/** Copies the server's data folder. The server is stopped during the copy and during the restore. */
export async function copyDataFolder(stack: Stack): Promise<Backup & { restoreAsReplica(): Promise<void> }> {
  const flavour = stack.databaseVersion.startsWith('MariaDB') ? 'mariadb' : 'mysql';
  const data = join(stack.folder!, flavour, 'data');
  const copy = `${data}-copy`;
  await whileDown(stack, () => cpSync(data, copy, { recursive: true }));
  const putBack = () => {
    rmSync(data, { recursive: true });
    cpSync(copy, data, { recursive: true });
  };
  return {
    restore: () => whileDown(stack, putBack),
    /** Restores the data as if an outdated replica took over: a server at the same address, with another identity. */
    restoreAsReplica: () =>
      whileDown(stack, () => {
        putBack();
        // This file contains the server's UUID. Without it, the server creates a new one.
        rmSync(join(data, 'auto.cnf'), { force: true });
      }),
  };
}

async function whileDown(stack: Stack, work: () => void): Promise<void> {
  await stack.mysql.stop();
  work();
  await stack.mysql.start();
}

/** Returns every id that a counter has assigned, as `table/id`. */
export async function listIds(store: Store): Promise<Set<string>> {
  const ids = new Set<string>();
  for (const { name, idColumn } of listIdTables(store.orm)) {
    const rows = await store.many<{ id: string }>(plain(`SELECT ${idColumn} id FROM ${name}`));
    for (const { id } of rows) ids.add(`${name}/${id}`);
  }
  return ids;
}
