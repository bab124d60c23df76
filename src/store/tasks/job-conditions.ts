/** Checks the conditions of several scheduled jobs with one statement (RUN-37). */
import type { Db } from '../db.ts';
import { AS, joined, type Statement, sql } from '../statement.ts';

/** @returns the position of the first condition that holds, or the number of conditions if none holds */
export async function findFirstTrue(db: Db, conditions: readonly Statement[]): Promise<number> {
  if (conditions.length === 0) return 0;
  const cases = conditions.map((condition, position) => sql`WHEN ${condition} THEN ${position}`);
  const { found } = await db.one(
    sql`SELECT CASE ${joined(cases, ' ')} ELSE ${conditions.length} END ${AS.numeric('found')}`,
  );
  return Number(found);
}
