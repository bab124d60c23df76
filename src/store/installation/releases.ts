/** Keeps a release away from data that a later one has worked on, because it would ignore the later rules (RUN-56). */

import { setTimeout as pause } from 'node:timers/promises';
import { Failure, RefusedError } from '../../errors/errors.ts';
import { compareReleases, RELEASE } from '../../telemetry/release.ts';
import { orNoneIfOlder } from '../backups/whole-database.ts';
import type { Db } from '../db.ts';
import { AllowedRelease } from '../entities/installation.ts';
import { isoInstant } from '../instant.ts';
import { requestWalksOfAllPartners } from '../owed/stale-stations.ts';
import { noteKeys } from '../secrets/used-keys.ts';
import { AS, alias, insertInto, is, pick, sql } from '../statement.ts';
import type { Store } from '../store.ts';

const allowed = alias(AllowedRelease);
export const NOTE_EVERY_MS = 10_000;
const UNSEEN_MINUTES = 10;
/** A release counts as running until it has missed three notes. */
export const RUNNING_SECONDS = (3 * NOTE_EVERY_MS) / 1_000;
const TOO_OLD = 'RELEASE_TOO_OLD';

/** Oldest first. */
export async function listAllowedReleases(db: Db) {
  const rows = db.many(
    sql`SELECT ${pick(allowed, 'name')}, ${allowed.seenTime} > NOW(3) - INTERVAL ${UNSEEN_MINUTES} MINUTE ${AS.numeric('isSeen')}
          FROM ${allowed}`,
  );
  return (await orNoneIfOlder(rows)).sort((one, other) => compareReleases(one.name, other.name));
}

/** The newest release that has worked on the database, and the older ones that are not shut out yet, oldest first (RUN-58). */
export async function readReleasesAtWork(db: Db) {
  const rows = await db.many(
    sql`SELECT ${pick(allowed, 'name', 'seenTime')},
               ${allowed.seenTime} > NOW(3) - INTERVAL ${RUNNING_SECONDS} SECOND ${AS.numeric('isRunning')}
          FROM ${allowed}`,
  );
  rows.sort((one, other) => compareReleases(one.name, other.name));
  const newest = rows.findLast(({ name }) => compareReleases(name, RELEASE) > 0)?.name ?? RELEASE;
  const older = rows
    .filter(({ name }) => compareReleases(name, newest) < 0)
    .map((row) => ({
      release: row.name,
      lastSeenAt: isoInstant(row.seenTime),
      isRunning: Number(row.isRunning) === 1,
    }));
  const lastSeenMs = Math.max(...older.map(({ lastSeenAt }) => Date.parse(lastSeenAt)));
  const shutOutAt = older.length === 0 ? null : new Date(lastSeenMs + UNSEEN_MINUTES * 60_000).toISOString();
  return { newest, older, shutOutAt };
}

/** @throws Failure `RELEASE_TOO_OLD` */
export async function requireAllowedRelease(db: Db): Promise<void> {
  const [oldest] = await listAllowedReleases(db);
  if (oldest === undefined || compareReleases(RELEASE, oldest.name) >= 0) return;
  throw new Failure(TOO_OLD, {
    en: `The database needs Rooftally ${oldest.name} or later, and this is ${RELEASE}. Install that release, or restore a backup from before the upgrade.`,
    zh: `此数据库需要 Rooftally ${oldest.name} 或更高版本，当前版本为 ${RELEASE}。请安装该版本，或恢复升级前的备份。`,
  });
}

/** For a new feature that the previous release would ignore during a rolling upgrade. @param since its first release */
export async function findOlderReleaseRefusal(db: Db, since: string): Promise<RefusedError | null> {
  const [oldest] = await listAllowedReleases(db);
  if (oldest === undefined || compareReleases(oldest.name, since) >= 0) return null;
  return new RefusedError('conflict', 'OLDER_RELEASE_RUNS', {
    en: `A process of release ${oldest.name} may still run, and would ignore this. Try again ten minutes after the last one has stopped.`,
    zh: `${oldest.name} 版本的进程可能仍在运行，它不会遵守此项操作。请在其全部停止十分钟后再试。`,
  });
}

/** Notes that this release works, and with which keys, and shuts out the releases before the oldest one that still does. @throws Failure `RELEASE_TOO_OLD` */
export function noteRelease(store: Store): Promise<void> {
  return store.transaction('note release', async (tx) => {
    // The rows are read again after the lock, because its last holder may have added one.
    await tx.many(sql`SELECT ${pick(allowed, 'name')} FROM ${allowed} FOR UPDATE`);
    await requireAllowedRelease(tx);
    await tx.change(
      sql`${insertInto(AllowedRelease, { name: RELEASE })} ON DUPLICATE KEY UPDATE ${allowed.seenTime} = NOW(3)`,
    );
    await noteKeys(tx, store.secretKeys);
    for (const { name, isSeen } of await listAllowedReleases(tx)) {
      if (Number(isSeen) === 1) break;
      await tx.change(sql`DELETE FROM ${allowed} WHERE ${is(allowed.name, name)}`);
      // Its scheduler may have calculated owners' accounts by the older rules.
      await requestWalksOfAllPartners(tx);
    }
  });
}

/** @returns the reason if this release may no longer work; null when `stopping` is aborted */
export async function keepNotingRelease(
  store: Store,
  stopping: AbortSignal,
  onError: (error: unknown) => void,
): Promise<Failure | null> {
  while (await pause(NOTE_EVERY_MS, true, { signal: stopping }).catch(() => false))
    try {
      await noteRelease(store);
    } catch (error) {
      if (error instanceof Failure && error.code === TOO_OLD) return error;
      if (!stopping.aborted) onError(error);
    }
  return null;
}
