import type { Db } from '../../../src/store/db.ts';
import { AS, sql } from '../../../src/store/statement.ts';

/** The number of deadlocks since the server was started. */
export async function countDeadlocks(db: Db): Promise<number> {
  const { n } = await db.one(
    sql`SELECT count ${AS.text('n')} FROM information_schema.innodb_metrics WHERE name = 'lock_deadlocks'`,
  );
  return Number(n);
}
