/** Finds out whether the database's address sends reads to replicas, as a proxy that splits reads and writes does. */
import type { Db } from './db.ts';
import { SERVER_ID } from './installation/installations.ts';
import { AS, sql } from './statement.ts';

const READ_ID = sql`SELECT ${SERVER_ID} ${AS.text('id')}`;

/** Such a proxy sends a locking read to the primary. A switch of the primary differs only once. */
export async function areReadsSentToReplicas(db: Db): Promise<boolean> {
  const before = await db.one(READ_ID);
  const primary = await db.one(sql`${READ_ID} FOR UPDATE`);
  const after = await db.one(READ_ID);
  return before.id !== primary.id && after.id !== primary.id;
}
