/**
 * Counts the tasks that release bill locks of a payment order's versions. They are found by their business keys, which
 * begin with `LOCK_RELEASE:<version id>:` (LCK-1).
 */
import { type LockReleaseReason, wholeReleaseKey } from '../../../domain/payments/locks/lock-release.ts';
import type { Db } from '../../db.ts';
import { Task } from '../../entities/engine.ts';
import { AS, alias, joined, sql } from '../../statement.ts';
import { isUnfinished } from '../../tasks/task-conditions.ts';
import { beginningWith } from '../../text-in-sql.ts';

const t = alias(Task);

/** Counts releases that wait, run, or have failed and wait for a person. Reads one index range for each version. */
export async function countUnfinishedReleases(
  db: Db,
  versionIds: readonly string[],
  reason: LockReleaseReason | '' = '',
): Promise<number> {
  if (versionIds.length === 0) return 0;
  // With an empty reason, the key is the beginning that all releases of the version share.
  const ofVersions = versionIds.map(
    (id) => sql`${t.businessKey} LIKE ${beginningWith(wholeReleaseKey(id, reason))}`,
  );
  const row = await db.one(
    sql`SELECT COUNT(*) ${AS.text('releases')} FROM ${t}
      WHERE (${joined(ofVersions, ' OR ')}) AND ${t.stage} = 'lock-release' AND ${isUnfinished(t)}`,
  );
  return Number(row.releases);
}
