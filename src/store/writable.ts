/** Checks whether the database accepts writes. */
import { Push } from './entities/push.ts';
import type { Sql } from './sql.ts';
import { alias } from './statement.ts';

const pushes = alias(Push);

/**
 * Sends an UPDATE that matches no row. The server checks it like any other write, but it changes and locks nothing.
 * @throws if the database cannot be reached
 */
export async function isWritable(sql: Sql): Promise<boolean> {
  try {
    await sql.change(`UPDATE ${pushes} SET ${pushes.pushId} = ${pushes.pushId} WHERE ${pushes.pushId} = 0`);
    return true;
  } catch {
    // If reading works, only writes are refused. Otherwise this throws, too.
    await sql.many('SELECT 1 alive');
    return false;
  }
}
