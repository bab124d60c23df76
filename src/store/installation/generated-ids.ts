/**
 * Ids for stations, project companies and partners, whose ids can also be given from outside (STN-2).
 *
 * Their tables cannot have a counter of their own: a given id would move it, and a generated id would soon be one that
 * the company's platform assigns later. So they share the counter of the table `generated_id`, which is raised after a
 * restore like all others (IDS-1), and an offset is added to it.
 */
import { GeneratedId } from '../entities/installation.ts';
import { ignoreRollback, Rollback } from '../rollback.ts';
import { alias, type Column, insertInto, pick, type Statement, sql } from '../statement.ts';
import type { Transaction } from '../transaction.ts';

const counter = alias(GeneratedId);

/**
 * Far above counted ids and dates written as numbers, and far below snowflake ids. In installation 0 the ids stay below
 * 2^53, so programs that read them as floating-point numbers lose nothing.
 */
const OFFSET = 8n * 10n ** 15n;

/**
 * @param target the table that will get the ids; ids that it has already are skipped
 * @param reserved given ids that the caller is about to insert
 */
export async function generateIds(
  tx: Transaction,
  target: { readonly table: Statement; readonly id: Column<string> },
  count: number,
  reserved: readonly string[] = [],
): Promise<string[]> {
  const ids: string[] = [];
  while (ids.length < count) {
    const drawn = await draw(tx, count - ids.length);
    const stored = await tx.many(
      sql`SELECT ${target.id.as('id')} FROM ${target.table} WHERE ${target.id} IN (${drawn})`,
    );
    const taken = new Set([...reserved, ...stored.map(({ id }) => id)]);
    ids.push(...drawn.filter((id) => !taken.has(id)));
  }
  return ids;
}

/** The rows are rolled back, and the counter keeps its value. So a transaction sees no rows but its own. */
async function draw(tx: Transaction, count: number): Promise<string[]> {
  let ids: string[] = [];
  const drawing = tx.nested(async (savepoint) => {
    const empty = Array.from({ length: count }, () => ({ id: sql`NULL` }));
    await savepoint.changeExactly(count, 'generating ids', insertInto(GeneratedId, empty));
    const rows = await savepoint.many(
      sql`SELECT ${pick(counter, 'id')} FROM ${counter} ORDER BY ${counter.id} DESC LIMIT ${count}`,
    );
    ids = rows.map(({ id }) => String(OFFSET + BigInt(id))).reverse();
    throw new Rollback();
  });
  await drawing.catch(ignoreRollback);
  return ids;
}
