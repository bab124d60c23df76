/** Statements on the row that says which month is open for bookings (STM-5). */
import type { Db } from '../db.ts';
import { StatementPeriod } from '../entities/monthly-statement.ts';
import { AS, alias, insertInto, pick, type RowOf, sql } from '../statement.ts';

const period = alias(StatementPeriod);
const IS_THE_ROW = sql`${period.id} = 1`;
const SELECT_PERIOD = sql`SELECT ${pick(period, 'firstMonth', 'openMonth', 'carriedToMonth')},
    ROUND(UNIX_TIMESTAMP(NOW(3)) * 1000) ${AS.text('databaseMs')}
  FROM ${period} WHERE ${IS_THE_ROW}`;

export type Period = RowOf<typeof SELECT_PERIOD>;

export function findPeriod(db: Db): Promise<Period | null> {
  return db.maybeOne(SELECT_PERIOD);
}

/** The open month cannot be closed until the transaction ends. The lock is shared, so bookings do not wait for each other. */
export function holdPeriod(db: Db): Promise<Period | null> {
  return db.maybeOne(sql`${SELECT_PERIOD} LOCK IN SHARE MODE`);
}

export async function insertPeriodIfMissing(db: Db, month: string): Promise<void> {
  const row = { id: 1, firstMonth: month, openMonth: month, carriedToMonth: month };
  await db.change(
    sql`${insertInto(StatementPeriod, row)} ON DUPLICATE KEY UPDATE ${period.id} = ${period.id}`,
  );
}

/** Waits for the transactions that hold the period. It never goes back. */
export async function advancePeriod(
  db: Db,
  column: 'openMonth' | 'carriedToMonth',
  month: string,
): Promise<void> {
  await db.change(sql`UPDATE ${period} SET ${period[column]} = ${month}
    WHERE ${IS_THE_ROW} AND ${period[column]} < ${month}`);
}
