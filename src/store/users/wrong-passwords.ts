/**
 * Slows down the guessing of passwords: after several wrong ones, each further attempt must wait longer. Attempts are
 * counted for each `key`, a hash of user name and IP address.
 */
import { delayAfter } from '../../domain/users/sign-in-delay.ts';
import type { Db } from '../db.ts';
import { WrongPassword } from '../entities/user.ts';
import { AS, alias, insertInto, sql } from '../statement.ts';
import type { Store } from '../store.ts';

const p = alias(WrongPassword);

/** Wrong passwords are forgotten if no further one follows within this time. */
const FORGOTTEN_AFTER_S = 3_600;

/**
 * Counts an attempt as wrong before its password is checked, so that several attempts at the same time cannot avoid the
 * limit.
 * @returns null if the password may be checked, otherwise the seconds to wait
 */
export function beginAttempt(store: Store, key: string): Promise<number | null> {
  return store.transaction('count sign-in attempt', async (tx) => {
    // Creates the row if it is missing, so that there is one to lock.
    await tx.change(
      sql`${insertInto(WrongPassword, { attemptKey: key })}
       ON DUPLICATE KEY UPDATE ${p.attemptKey} = ${p.attemptKey}`,
    );
    const { wrongCount, waitMs } = await tx.one(
      sql`SELECT IF(${p.updateTime} < NOW(3) - INTERVAL ${FORGOTTEN_AFTER_S} SECOND, 0,
                 ${p.wrongCount}) ${AS.text('wrongCount')},
              TIMESTAMPDIFF(MICROSECOND, NOW(3), ${p.nextTime}) / 1000 ${AS.text('waitMs')}
         FROM ${p} WHERE ${p.attemptKey} = ${key} FOR UPDATE`,
    );
    if (Number(waitMs) > 0) return Math.ceil(Number(waitMs) / 1000);
    const count = Number(wrongCount) + 1;
    await tx.changeExactly(
      1,
      'counting an attempt to sign in',
      sql`UPDATE ${p} SET ${p.wrongCount} = ${count}, ${p.nextTime} = NOW(3) + INTERVAL ${delayAfter(count)} SECOND,
              ${p.updateTime} = NOW(3)
        WHERE ${p.attemptKey} = ${key}`,
    );
    return null;
  });
}

/** Called after a correct password. */
export async function forgetAttempts(db: Db, key: string): Promise<void> {
  await db.change(sql`DELETE FROM ${p} WHERE ${p.attemptKey} = ${key}`);
}

/** @returns how many were deleted; if fewer than `limit`, there are no more for now */
export function forgetOldAttempts(db: Db, limit: number): Promise<number> {
  return db.change(
    sql`DELETE FROM ${p} WHERE ${p.updateTime} < NOW(3) - INTERVAL ${FORGOTTEN_AFTER_S} SECOND
      ORDER BY ${p.updateTime} LIMIT ${limit}`,
  );
}
