/** The failure reasons that clerks have taught as final (RES-15). */
import type { Db } from '../../db.ts';
import { FinalReason } from '../../entities/unmatched-result.ts';
import { alias, insertInto, pick, type RowOf, sql } from '../../statement.ts';

const taught = alias(FinalReason);

const TAUGHT = pick(taught, 'id', 'bankReason', 'createdBy');
type Taught = RowOf<typeof TAUGHT>;

export function listFinalReasons(db: Db): Promise<Taught[]> {
  return db.many(sql`SELECT ${TAUGHT} FROM ${taught} ORDER BY ${taught.id}`);
}

export function lockFinalReason(
  db: Db,
  column: 'id' | 'reasonDigest',
  value: string,
): Promise<Taught | null> {
  return db.maybeOne(sql`SELECT ${TAUGHT} FROM ${taught} WHERE ${taught[column]} = ${value} FOR UPDATE`);
}

/** @returns false if the reason was taught already */
export async function insertFinalReasonIfNew(
  db: Db,
  values: Omit<Taught, 'id'> & { readonly reasonDigest: string },
): Promise<boolean> {
  if ((await lockFinalReason(db, 'reasonDigest', values.reasonDigest)) !== null) return false;
  await db.change(
    sql`${insertInto(FinalReason, values)} ON DUPLICATE KEY UPDATE ${taught.id} = ${taught.id}`,
  );
  return true;
}

export function deleteFinalReason(db: Db, id: string): Promise<void> {
  return db.changeExactly(
    1,
    'removing a final reason',
    sql`DELETE FROM ${taught} WHERE ${taught.id} = ${id}`,
  );
}
