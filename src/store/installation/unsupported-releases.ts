/**
 * Keeps the releases before 0.7.0 from working beside this one (RUN-59). The runner of the migrations refuses them
 * first, and shuts them out last. A process that starts in between waits for the runner's lock.
 */
import { setTimeout as pause } from 'node:timers/promises';
import { Failure } from '../../errors/errors.ts';
import { monotonicMs } from '../../telemetry/clock.ts';
import { compareReleases, RELEASE } from '../../telemetry/release.ts';
import { listDoneMigrations, orNoneIfOlder } from '../backups/whole-database.ts';
import type { Db } from '../db.ts';
import { SchedulerLeader } from '../entities/engine.ts';
import { AllowedRelease } from '../entities/installation.ts';
import { requestWalksOfAllPartners } from '../owed/stale-stations.ts';
import { alias, insertInto, pick, sql } from '../statement.ts';
import type { Store } from '../store.ts';
import { listAllowedReleases, RUNNING_SECONDS } from './releases.ts';

/** The oldest release whose processes may work beside this one. */
const OLDEST_BESIDE = '0.7.0';
/** Releases without this migration neither record their number nor read the minimum. */
const FIRST_RECORDING = '20270220-allowed-releases';
const LOOK_EVERY_MS = 500;

const allowed = alias(AllowedRelease);
const leader = alias(SchedulerLeader);

const isUnsupported = (release: string): boolean => compareReleases(release, OLDEST_BESIDE) < 0;

/** A recent trace of a process. It changes while that process runs. */
interface Trace {
  /** Null for a release that does not record its number. */
  readonly release: string | null;
  readonly time: string;
}

/**
 * A process that has just stopped leaves a recent trace too. So this waits until each trace has expired, or until a
 * running process would have renewed it. It works on the schema of any release, and on an empty database.
 * @returns the traces that were found
 * @throws Failure `OLDER_RELEASE_RUNS`
 */
export async function refuseUnsupportedReleases(store: Store): Promise<Trace[]> {
  const first = await listTraces(store);
  const endMs = monotonicMs() + RUNNING_SECONDS * 1_000;
  for (let traces = first; traces.length > 0 && monotonicMs() < endMs;) {
    await pause(LOOK_EVERY_MS);
    traces = await listTraces(store);
    refuseRenewed(first, traces);
  }
  return first;
}

/**
 * @param stopped the result of `refuseUnsupportedReleases`
 * @throws Failure `OLDER_RELEASE_RUNS` if a process has come back since
 */
export function shutOutUnsupportedReleases(store: Store, stopped: readonly Trace[]): Promise<void> {
  return store.transaction('shut out releases', async (tx) => {
    // A process takes the same lock to record its release. So it is either seen here, or finds itself shut out.
    await tx.many(sql`SELECT ${pick(allowed, 'name')} FROM ${allowed} FOR UPDATE`);
    refuseRenewed(stopped, await listTraces(tx));
    const names = (await listAllowedReleases(tx)).map(({ name }) => name);
    // An empty table would allow every release.
    if (names.every(isUnsupported))
      await tx.change(
        sql`${insertInto(AllowedRelease, { name: RELEASE })} ON DUPLICATE KEY UPDATE ${allowed.seenTime} = NOW(3)`,
      );
    const unsupported = names.filter(isUnsupported);
    if (unsupported.length === 0) return;
    await tx.changeExactly(
      unsupported.length,
      'shutting out releases',
      sql`DELETE FROM ${allowed} WHERE ${allowed.name} IN (${unsupported})`,
    );
    // Their schedulers have calculated the owners' accounts by older rules.
    await requestWalksOfAllPartners(tx);
  });
}

async function listTraces(db: Db): Promise<Trace[]> {
  if ((await listDoneMigrations(db)).includes(FIRST_RECORDING)) {
    const rows = await db.many(
      sql`SELECT ${pick(allowed, 'name', 'seenTime')} FROM ${allowed}
           WHERE ${allowed.seenTime} > NOW(3) - INTERVAL ${RUNNING_SECONDS} SECOND`,
    );
    return rows.flatMap(({ name, seenTime }) =>
      isUnsupported(name) ? { release: name, time: seenTime } : [],
    );
  }
  // Of a release up to 0.3.0, only the scheduler leaves a regular trace.
  const leases = await orNoneIfOlder(
    db.many(sql`SELECT ${pick(leader, 'leaseEnd')} FROM ${leader} WHERE ${leader.leaseEnd} > NOW(3)`),
  );
  return leases.map(({ leaseEnd }) => ({ release: null, time: leaseEnd! }));
}

function refuseRenewed(before: readonly Trace[], now: readonly Trace[]): void {
  const renewed = now.find(
    (trace) => !before.some(({ release, time }) => release === trace.release && time === trace.time),
  );
  if (renewed === undefined) return;
  const { release } = renewed;
  throw new Failure('OLDER_RELEASE_RUNS', {
    en: `A process of Rooftally ${release ?? '0.3.0 or earlier'} is running on this database. A rolling upgrade works only from ${OLDEST_BESIDE}. Stop all older processes, then start again.`,
    zh: `此数据库上仍有 Rooftally ${release ?? '0.3.0 或更早版本'} 的进程在运行。滚动升级只能从 ${OLDEST_BESIDE} 开始。请停止所有旧版本的进程，然后重新启动。`,
  });
}
