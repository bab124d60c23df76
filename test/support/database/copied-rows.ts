/** Rows that take long to make are made once in a run, by the first lane that needs them. The others get a copy. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Connection, createConnection, type RowDataPacket } from 'mysql2/promise';
import { waitForLock } from '../../../src/stack/folder-lock.ts';
import { getRunFolder } from '../run/stack.ts';
import { FILLED_TABLES } from './kept-databases.ts';

const ROWS_PER_INSERT = 500;
const MAKING_TIMEOUT_MS = 5 * 60_000;

/** A connection with these options reads each value so that it can be inserted again. */
export const EXACT_VALUES = {
  dateStrings: true,
  jsonStrings: true,
  supportBigNumbers: true,
  bigNumberStrings: true,
};

/**
 * @param make fills the database, and stops everything that writes to it
 * @returns the result of `make`, which must be JSON
 */
export async function fillOnce<Result>(
  name: string,
  databaseUrl: string,
  make: () => Promise<Result>,
): Promise<Result> {
  const file = join(getRunFolder(), `${name}.json`);
  const lock = await waitForLock(`${file}.lock`, { timeoutMs: MAKING_TIMEOUT_MS, onWait: () => {} });
  const database = await createConnection({ uri: databaseUrl, ...EXACT_VALUES });
  try {
    if (existsSync(file)) {
      const { result, inserts } = JSON.parse(readFileSync(file, 'utf8'));
      for (const insert of inserts) await database.query(insert);
      return result;
    }
    const result = await make();
    const inserts: string[] = [];
    // With its row of the hold, the copy would count as a restore.
    for (const table of (await rowsOf(database, 'SHOW TABLES')).flatMap(Object.values))
      if (![...FILLED_TABLES, 'payment_hold'].includes(table))
        inserts.push(...(await listInserts(database, table)));
    writeFileSync(file, JSON.stringify({ result, inserts }));
    return result;
  } finally {
    lock.release();
    await database.end();
  }
}

/** The statements that fill an empty table with this table's rows. */
export async function listInserts(database: Connection, table: string): Promise<string[]> {
  const columns = (await rowsOf(database, 'SHOW COLUMNS FROM ??', [table]))
    .filter(({ Extra }) => !/(STORED|VIRTUAL) GENERATED/.test(Extra))
    .map(({ Field }) => Field);
  const rows = (await rowsOf(database, 'SELECT ?? FROM ??', [columns, table])).map(Object.values);
  const inserts: string[] = [];
  while (rows.length > 0)
    inserts.push(
      database.format('INSERT INTO ?? (??) VALUES ?', [table, columns, rows.splice(0, ROWS_PER_INSERT)]),
    );
  return inserts;
}

export async function rowsOf(
  database: Connection,
  text: string,
  values: unknown[] = [],
): Promise<RowDataPacket[]> {
  return (await database.query<RowDataPacket[]>(text, values))[0];
}
