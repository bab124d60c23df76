/**
 * Ends the sessions that a frozen or lost process has left open, and with them their row locks (ENG-28).
 *
 * Each session of a worker or scheduler holds a named lock, whose name has the process's presence lock and the session's
 * id. Only that session can hold it, whatever ids a proxy shows, or a restarted server gives out again. A database user
 * needs no privilege to list and kill its own sessions.
 */
import { setTimeout as pause } from 'node:timers/promises';
import type { Db } from '../db.ts';
import { AS, type Statement, sql } from '../statement.ts';
import { isAbsent, type Presence } from './presence.ts';

const NO_SUCH_SESSION_ERRNO = 1094;
/** A killed session first rolls back. If that takes longer, a later scan finds its rows free. */
const ROLLBACK_POLLS_MAX = 20;
const ROLLBACK_POLL_MS = 25;

const sessionLock = (lockName: string, id: Statement | string) => sql`CONCAT(${lockName}, '.', ${id})`;

export const labelSession = (lockName: string): Statement =>
  sql`DO GET_LOCK(${sessionLock(lockName, sql`CONNECTION_ID()`)}, 0)`;

/** @returns the ids of the process's sessions */
export async function listSessions(db: Db, lockName: string): Promise<string[]> {
  const rows = await db.many(
    sql`SELECT CAST(ID AS CHAR) ${AS.text('id')} FROM information_schema.PROCESSLIST
         WHERE IS_USED_LOCK(${sessionLock(lockName, sql`ID`)}) = ID`,
  );
  return rows.map(({ id }) => id);
}

/**
 * Kills nothing once the process has its presence lock again. The server itself finds the id, in the statement that
 * kills, so the id cannot belong to another session by then.
 * @returns how many sessions were killed
 */
export async function killSessionsIfAbsent(db: Db, lockName: string, witness: Presence): Promise<number> {
  const killed = new Set<string>();
  for (const id of await listSessions(db, lockName)) {
    try {
      await db.change(
        sql`KILL CONNECTION IF(${isAbsent(lockName, witness)}, IS_USED_LOCK(${sessionLock(lockName, id)}), 0)`,
      );
      killed.add(id);
    } catch (error) {
      if ((error as { readonly errno?: unknown }).errno !== NO_SUCH_SESSION_ERRNO) throw error;
    }
  }
  for (let polls = 0; killed.size > 0 && polls < ROLLBACK_POLLS_MAX; polls++) {
    if (killed.isDisjointFrom(new Set(await listSessions(db, lockName)))) break;
    await pause(ROLLBACK_POLL_MS);
  }
  return killed.size;
}
