/**
 * A process shows that it lives by holding a named lock, which MySQL frees when the process's socket closes (ENG-24).
 * This file has the SQL that writes and reads this evidence; `presence-lock.ts` holds the lock.
 *
 * A holder *marks* its lease with the name of its lock. The process that judges a mark is the *witness*.
 */
import type { Db } from '../db.ts';
import { AS, type Columns, joined, type Statement, sql } from '../statement.ts';

export interface Presence {
  /** Unique to this start of the process. */
  readonly lockName: string;
  /**
   * False without the lock, and soon after its loss or a late beat: other processes may then lack their locks although
   * they live.
   */
  mayJudge(): boolean;
  /** Until the result is disposed, the process loses its lock if it goes silent (ENG-28). */
  beat(): Disposable;
}

type MarkedLease = Columns<'fence' | 'presenceLock' | 'presenceFence'>;

/**
 * The assignments that mark a lease; they must follow that of the fence. The mark stays empty unless this very statement
 * sees the lock. So a process that has lost its lock, or holds it on another server, is judged by its lease alone.
 */
export function setMark(lease: MarkedLease, presence: Presence | null): Statement {
  if (presence === null) return sql`${lease.presenceLock} = NULL`;
  const { lockName } = presence;
  return sql`${lease.presenceLock} = IF(IS_FREE_LOCK(${lockName}) = 0, ${lockName}, NULL),
    ${lease.presenceFence} = ${lease.fence}`;
}

/**
 * SQL condition: the lease is marked with a lock that is free. A new holder raises the fence before it replaces
 * the previous holder's mark, so a mark counts only at its own fence.
 */
export function isHolderAbsent(lease: MarkedLease, witness: Presence | null): Statement {
  return sql`(${lease.presenceFence} = ${lease.fence} AND ${isAbsent(lease.presenceLock, witness)})`;
}

/** A server that does not know the witness's own lock was restarted or is another one, and proves nothing. */
export function isAbsent(lockName: Statement | string, witness: Presence | null): Statement {
  if (!witness?.mayJudge()) return sql`FALSE`;
  // Some servers answer a lock name of NULL with an error.
  return sql`(IS_FREE_LOCK(COALESCE(${lockName}, ${witness.lockName})) = 1 AND IS_FREE_LOCK(${witness.lockName}) = 0)`;
}

/** @returns the names whose locks are free */
export async function listAbsent(db: Db, lockNames: readonly string[], witness: Presence): Promise<string[]> {
  if (lockNames.length === 0) return [];
  const selects = lockNames.map(
    (name) => sql`SELECT ${name} ${AS.text('name')} FROM DUAL WHERE ${isAbsent(name, witness)}`,
  );
  const rows = await db.many(
    sql`SELECT name ${AS.text('name')} FROM (${joined(selects, ' UNION ALL ')}) absent`,
  );
  return rows.map(({ name }) => name);
}
