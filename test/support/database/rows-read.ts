import type { Db } from '../../../src/store/db.ts';
import { row, sql } from '../../../src/store/statement.ts';

/** Counts the rows that the database server has read so far, on all connections. */
export async function countRowsRead(db: Db): Promise<number> {
  const rows = await db.many(row<{ Value: string }>(sql`SHOW GLOBAL STATUS LIKE 'Handler_read%'`));
  return rows.reduce((sum, { Value }) => sum + Number(Value), 0);
}
