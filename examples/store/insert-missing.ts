/** Inserts rows that may exist already. An existing row with the same key stays as it is. */
import type { Sql, SqlValue } from '../../src/store/sql.ts';
import { alias, columnNames, type Table } from '../../src/store/statement.ts';

const CHUNK_SIZE_MAX = 500;

/**
 * For a duplicate, the first column is set to its own value. Unlike INSERT IGNORE, this hides no other errors.
 * @param properties the first one must not be a generated column
 * @param valuesOf the values of one row, in the order of `properties`
 */
export async function insertMissing<Entity, Seed>(
  sql: Sql,
  table: Table<Entity>,
  properties: readonly [keyof Entity & string, ...(keyof Entity & string)[]],
  seeds: readonly Seed[],
  valuesOf: (seed: Seed) => SqlValue[],
): Promise<void> {
  const name = alias(table).text;
  const firstColumn = columnNames(table, properties[0]);
  const tuple = `(${properties.map(() => '?').join(', ')})`;
  for (let from = 0; from < seeds.length; from += CHUNK_SIZE_MAX) {
    const chunk = seeds.slice(from, from + CHUNK_SIZE_MAX);
    await sql.change(
      `INSERT INTO ${name} (${columnNames(table, ...properties)}) VALUES ${chunk.map(() => tuple).join(', ')}
       ON DUPLICATE KEY UPDATE ${firstColumn} = ${name}.${firstColumn}`,
      chunk.flatMap(valuesOf),
    );
  }
}
