/** Checks whether the database accepts writes. */

import type { Db } from './db.ts';
import { Push } from './entities/push.ts';
import { hasMissedDeadline, QUICK } from './silent-connections.ts';
import { alias, sql } from './statement.ts';

const pushes = alias(Push);

/**
 * Sends an UPDATE that matches no row. The server checks it like any other write, but it changes and locks nothing.
 * @throws if the database cannot be reached
 */
export async function isWritable(db: Db): Promise<boolean> {
  try {
    await db.change(
      sql`UPDATE ${pushes} SET ${pushes.pushId} = ${pushes.pushId} WHERE ${pushes.pushId} = 0 ${QUICK}`,
    );
    return true;
  } catch (error) {
    if (hasMissedDeadline(error)) throw error;
    // If reading works, only writes are refused. Otherwise this throws, too.
    await db.many(sql`SELECT 1 alive ${QUICK}`);
    return false;
  }
}
