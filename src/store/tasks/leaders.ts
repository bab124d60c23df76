/**
 * Elects the process that does what must run only once in the cluster. The leader is a row with a lease by the
 * database's clock (ENG-7, ENG-19).
 *
 * `name` says what is led, such as the scheduler. `holder` is the name of a process.
 */
import { hasLeaseExpired } from '../clock.ts';
import type { Db } from '../db.ts';
import { SchedulerLeader } from '../entities/engine.ts';
import { QUICK } from '../silent-connections.ts';
import { AS, alias, insertInto, is, pick, sql } from '../statement.ts';
import { isHolderAbsent, type Presence, setMark } from './presence.ts';

const l = alias(SchedulerLeader);

/**
 * Becomes or stays leader unless another process has a valid lease. This is one statement, so two processes cannot both
 * succeed.
 * @returns whether `holder` is the leader now
 */
export async function tryLead(db: Db, name: string, holder: string, leaseMs: number): Promise<boolean> {
  // MySQL assigns from left to right. The fence grows if another process takes over. The holder changes if the lease is
  // free or expired. The last assignment sees the new holder, so only the winner extends the lease.
  const row = {
    name,
    holder,
    fence: '1',
    leaseEnd: sql`SYSDATE(3) + INTERVAL ${leaseMs * 1000} MICROSECOND`,
  };
  await db.change(
    sql`${insertInto(SchedulerLeader, row)}
     ON DUPLICATE KEY UPDATE
       ${l.fence} = IF(${l.holder} <=> VALUES(${l.holder}), ${l.fence},
                       IF(${l.leaseEnd} IS NULL OR ${hasLeaseExpired(l.leaseEnd)}, ${l.fence} + 1, ${l.fence})),
       ${l.holder} = IF(${l.holder} <=> VALUES(${l.holder}) OR ${l.leaseEnd} IS NULL
                        OR ${hasLeaseExpired(l.leaseEnd)}, VALUES(${l.holder}), ${l.holder}),
       ${l.leaseEnd} = IF(${l.holder} <=> VALUES(${l.holder}), VALUES(${l.leaseEnd}), ${l.leaseEnd})`,
  );
  const leader = await db.maybeOne(
    sql`SELECT ${pick(l, 'name')} FROM ${l} WHERE ${is(l.name, name)} AND ${l.holder} = ${holder}
      AND ${l.leaseEnd} > SYSDATE(3)`,
  );
  return leader !== null;
}

/** Gives up the leadership, so that another process does not have to wait until the lease expires. */
export async function stepDown(db: Db, name: string, holder: string): Promise<void> {
  await db.change(
    sql`UPDATE ${l} SET ${l.leaseEnd} = NULL, ${l.holder} = NULL WHERE ${is(l.name, name)} AND ${l.holder} = ${holder}`,
  );
}

/**
 * Extends the leader's lease and locks its row until the transaction ends, so no other process can take over before the
 * commit. An expired lease is not extended. With `presence`, the lease is marked (ENG-24).
 * @returns false if the leadership is lost; then nothing may be written
 */
export async function renewLeadership(
  db: Db,
  name: string,
  holder: string,
  leaseMs: number,
  presence: Presence | null = null,
): Promise<boolean> {
  const kept = await db.change(
    sql`UPDATE ${l} SET ${l.leaseEnd} = SYSDATE(3) + INTERVAL ${leaseMs * 1000} MICROSECOND, ${setMark(l, presence)}
      WHERE ${is(l.name, name)} AND ${l.holder} = ${holder} AND ${l.leaseEnd} > SYSDATE(3)`,
  );
  return kept === 1;
}

export interface LeaderState {
  /** `ABSENT`: another process has a valid lease, but its lock is free (ENG-24). `OPEN`: `tryLead` may succeed. */
  readonly state: 'OPEN' | 'TAKEN' | 'ABSENT';
  /** The last leader, even if its lease has expired. Null if it has stepped down. */
  readonly holder: string | null;
  /** The presence lock of that leader, if it is free. */
  readonly absentLock: string | null;
}

export async function readLeaderState(
  db: Db,
  name: string,
  asker: string,
  witness: Presence | null,
): Promise<LeaderState> {
  const row = await db.maybeOne(
    sql`SELECT ${pick(l, 'holder', 'presenceLock')}, ${isHolderAbsent(l, witness)} ${AS.numericOrNull('isAbsent')},
               (${l.holder} <> ${asker} AND NOT ${hasLeaseExpired(l.leaseEnd)}) ${AS.numericOrNull('isTaken')}
          FROM ${l} WHERE ${is(l.name, name)} ${QUICK}`,
  );
  const holder = row?.holder ?? null;
  const absentLock = holder !== null && Number(row?.isAbsent) === 1 ? row!.presenceLock : null;
  if (Number(row?.isTaken) !== 1) return { state: 'OPEN', holder, absentLock };
  return { state: absentLock === null ? 'TAKEN' : 'ABSENT', holder, absentLock };
}

/** @returns whether the leader's lock was free */
export async function endLeaseIfAbsent(db: Db, name: string, witness: Presence | null): Promise<boolean> {
  const ended = await db.change(
    sql`UPDATE ${l} SET ${l.leaseEnd} = SYSDATE(3) WHERE ${is(l.name, name)} AND ${isHolderAbsent(l, witness)}`,
  );
  return ended === 1;
}

/** The leader whose lease is valid; null if there is none. */
export async function findLeader(db: Db, name: string): Promise<string | null> {
  const row = await db.maybeOne<{ holder: string }>(
    sql`SELECT ${pick(l, 'holder')} FROM ${l}
      WHERE ${is(l.name, name)} AND ${l.holder} IS NOT NULL AND NOT ${hasLeaseExpired(l.leaseEnd)}`,
  );
  return row?.holder ?? null;
}
