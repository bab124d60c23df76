/**
 * Makes a table refuse writes while all others accept them. A trigger answers with the same error as the server would.
 */
import type { Db } from '../../../src/store/db.ts';
import { AS, type Statement, sql } from '../../../src/store/statement.ts';
import { plain } from '../database/plain-sql.ts';
import type { AnyTable } from '../database/tables.ts';

export interface Refusal {
  /** The server's error number. Default: 1114 ("The table is full"). */
  readonly errno?: number;
  readonly sqlState?: string;
  /** An SQL condition on the new row. Default: all rows. */
  readonly when?: Statement;
  /** Default: both. */
  readonly events?: readonly (typeof EVENTS)[number][];
  readonly message?: string;
}

/** An error that Rooftally counts as a normal failure. The default error counts as an outage of the database. */
export const UNKNOWN_REFUSAL = { errno: 1644, sqlState: '45000' };

const EVENTS = ['INSERT', 'UPDATE'] as const;

export async function refuseWrites(db: Db, target: AnyTable | string, refusal: Refusal = {}): Promise<void> {
  const table = typeof target === 'string' ? plain(target) : target;
  const { errno = 1114, sqlState = 'HY000', when = sql`TRUE` } = refusal;
  const { events = EVENTS, message = 'writes are refused' } = refusal;
  for (const event of events)
    await db.change(
      sql`CREATE TRIGGER refused_${plain(event.toLowerCase())}_${table} BEFORE ${plain(event)} ON ${table} FOR EACH ROW
         BEGIN IF ${when} THEN
           SIGNAL SQLSTATE ${sqlState} SET MYSQL_ERRNO = ${errno}, MESSAGE_TEXT = ${message}; END IF; END`,
    );
}

/** Removes the refusals from all tables. */
export async function acceptWrites(db: Db): Promise<void> {
  const triggers = await db.many(
    sql`SELECT trigger_name ${AS.text('name')} FROM information_schema.triggers
         WHERE trigger_schema = DATABASE() AND trigger_name LIKE 'refused\\_%'`,
  );
  for (const { name } of triggers) await db.change(plain(`DROP TRIGGER ${name}`));
}
