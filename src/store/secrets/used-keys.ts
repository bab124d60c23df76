/** Each process notes its keys, so that `give-up-key` can tell a lost key from a forgotten variable (SEC-9). */
import type { Db } from '../db.ts';
import { UsedKey } from '../entities/installation.ts';
import { checkOf, type SecretKey } from '../secret-box.ts';
import { alias, insertInto, pick, sql } from '../statement.ts';

const used = alias(UsedKey);

export async function noteKeys(db: Db, keys: readonly SecretKey[]): Promise<void> {
  const rows = keys.map((key) => ({ keyCheck: checkOf(key), name: key.name }));
  await db.change(sql`${insertInto(UsedKey, rows)} ON DUPLICATE KEY UPDATE ${used.seenTime} = NOW(3)`);
}

export function listKeysSeenLately(db: Db, seconds: number) {
  return db.many(
    sql`SELECT ${pick(used, 'keyCheck', 'name', 'seenTime')} FROM ${used}
         WHERE ${used.seenTime} > NOW(3) - INTERVAL ${seconds} SECOND`,
  );
}
