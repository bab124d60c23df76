/**
 * Tells whether the database has refused a transaction for its size (RUN-61). Such a transaction must not be sent again
 * unchanged, as it would be after an outage.
 */
import { errorAndCauses } from '../errors/causes.ts';
import { RELEASE } from '../telemetry/release.ts';
import type { Db } from './db.ts';
import { AllowedRelease } from './entities/installation.ts';
import { AS, alias, is, sql } from './statement.ts';

/** 1197 is above `max_binlog_cache_size`; 3231 has more changed keys than a replication group's limit allows. */
const TOO_LARGE_ERRNOS: readonly unknown[] = [1197, 3231];
/** A replication group answers this to a commit above its limit, but also to any commit while the member is leaving. */
const REFUSED_BY_GROUP_ERRNO = 3100;
/** More than the binary log needs for one row of a large transaction, on average. */
const ROW_BYTES_MAX = 16_384;

const allowed = alias(AllowedRelease);

/**
 * @param db outside the transaction, which is rolled back
 * @param changedRows how many rows the transaction had changed
 */
export async function isTransactionTooLarge(db: Db, thrown: unknown, changedRows: number): Promise<boolean> {
  const errnos = errorAndCauses(thrown).map((error) => ('errno' in error ? error.errno : null));
  if (errnos.some((errno) => TOO_LARGE_ERRNOS.includes(errno))) return true;
  if (!errnos.includes(REFUSED_BY_GROUP_ERRNO)) return false;
  try {
    return (await mayExceedGroupLimit(db, changedRows)) && (await commitsSmallWrite(db));
  } catch {
    // The group is unavailable, as the first error says.
    return false;
  }
}

/** Without this, a small transaction could be blamed if the group has a new primary a moment later. */
async function mayExceedGroupLimit(db: Db, changedRows: number): Promise<boolean> {
  const { bytesMax } = await db.one(
    sql`SELECT @@GLOBAL.group_replication_transaction_size_limit ${AS.numeric('bytesMax')}`,
  );
  return Number(bytesMax) > 0 && changedRows * ROW_BYTES_MAX > Number(bytesMax);
}

/** The group sees only writes that change a row. Every process makes this one anyway (RUN-56). */
async function commitsSmallWrite(db: Db): Promise<boolean> {
  const matched = await db.change(
    sql`UPDATE ${allowed} SET ${allowed.seenTime} = NOW(3) WHERE ${is(allowed.name, RELEASE)}`,
  );
  return matched === 1;
}
