/**
 * Stores the gap after which data may be missing, until somebody says whether a download was lost (HLD-9).
 * `payment-holds.ts` notices gaps. Whoever opens or closes one has locked the row of the hold.
 */
import { randomBytes } from 'node:crypto';
import type { Db } from '../db.ts';
import { DataGap } from '../entities/installation.ts';
import { isoInstant } from '../instant.ts';
import { alias, assign, pick, sql } from '../statement.ts';
import { toDatetime } from '../text-in-sql.ts';

const gap = alias(DataGap);

export interface StoredGap {
  readonly version: string;
  readonly missingSince: string;
  readonly isOpen: boolean;
  /** A list or download was refused, and the gap is still open. */
  readonly isRefused: boolean;
}

/** The open gap, or else the last one that was closed. */
export async function findStoredGap(db: Db): Promise<StoredGap | null> {
  const row = await db.maybeOne(
    sql`SELECT ${pick(gap, 'version', 'missingSince', 'isOpen', 'isRefused')} FROM ${gap} WHERE ${gap.id} = 1`,
  );
  if (row === null) return null;
  const { version, missingSince, isOpen, isRefused } = row;
  return {
    version,
    missingSince: isoInstant(missingSince),
    isOpen: isOpen === 1,
    isRefused: isRefused === 1,
  };
}

/**
 * An open gap keeps the earlier time, but gets a new version. The version is random, because a counter would be set back with
 * the data, and an old answer would fit again.
 */
export async function openGap(db: Db, lastHeartbeat: string): Promise<void> {
  const before = await findStoredGap(db);
  const version = randomBytes(8).toString('hex');
  if (before?.isOpen) {
    const missingSince = toDatetime([before.missingSince, lastHeartbeat].sort()[0]!);
    return db.changeExactly(
      1,
      'renewing the data gap',
      sql`UPDATE ${gap} SET ${assign(gap, { version, missingSince })}`,
    );
  }
  const values = assign(gap, { version, missingSince: toDatetime(lastHeartbeat), isOpen: 1, isReported: 0 });
  await db.change(sql`INSERT INTO ${gap} SET ${gap.id} = 1, ${values} ON DUPLICATE KEY UPDATE ${values}`);
}

export function closeOpenGap(db: Db): Promise<void> {
  return db.changeExactly(
    1,
    'closing the data gap',
    sql`UPDATE ${gap} SET ${assign(gap, { isOpen: 0, isRefused: 0 })} WHERE ${gap.isOpen} = 1`,
  );
}

export async function markRefusedIfOpen(db: Db): Promise<void> {
  await db.change(sql`UPDATE ${gap} SET ${gap.isRefused} = 1 WHERE ${gap.isOpen} = 1`);
}

/** @returns true once for each gap that has refused a request */
export async function markReportedIfRefused(db: Db): Promise<boolean> {
  const marked = await db.change(
    sql`UPDATE ${gap} SET ${gap.isReported} = 1 WHERE ${gap.isRefused} = 1 AND ${gap.isReported} = 0`,
  );
  return marked === 1;
}
