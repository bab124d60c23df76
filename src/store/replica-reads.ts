/** Finds out whether the database's address sends reads to replicas, as a proxy that splits reads and writes does. */
import { SERVER_ID } from './installation/installations.ts';
import { AS, sql } from './statement.ts';
import type { Store } from './store.ts';

const READ_ID = sql`SELECT ${SERVER_ID} ${AS.text('id')}`;

/** Such a proxy sends a locking read in a transaction to the primary. A switch of the primary differs only once. */
export async function areReadsSentToReplicas(store: Store): Promise<boolean> {
  const before = await store.one(READ_ID);
  const primary = await store.transaction('find the primary', (tx) => tx.one(sql`${READ_ID} FOR UPDATE`));
  const after = await store.one(READ_ID);
  return before.id !== primary.id && after.id !== primary.id;
}
