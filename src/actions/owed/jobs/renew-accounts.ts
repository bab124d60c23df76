/**
 * Keeps the stored accounts up to date: it calculates each station whose guard was locked since its last calculation
 * (OWE-8), and marks the stations that an upgrade or a change of terms concerns (OWE-10).
 *
 * Protected by: the guards of the platform stations. It skips those that are locked.
 */

import { inBackground } from '../../../engine/scheduler/in-background.ts';
import type { BackgroundJob } from '../../../engine/scheduler/scheduler.ts';
import {
  HAS_STALE_STATIONS_OR_WALKS,
  listStaleStations,
  listStationsOfWalk,
  listWalks,
  markStations,
  moveWalk,
  type Walk,
} from '../../../store/owed/stale-stations.ts';
import type { Store } from '../../../store/store.ts';
import { areWorkersBusy } from '../../../store/tasks/busy-workers.ts';
import { ALL_MONTHS, NO_MONTH } from '../../../store/tasks/guards.ts';
import { monotonicMs } from '../../../telemetry/clock.ts';
import { renewByWorkers } from '../accounts-by-workers.ts';
import { renewStations } from '../renew-stations.ts';

const RUN_EVERY_MS = 2_000;
/** A step of the month changes a station several times. So the job waits for the workers, but at most this long. */
const WAIT_MAX_MS = 120_000;
const STATIONS_AT_ONCE = 250;

export function renewStaleAccounts(): BackgroundJob {
  let waitingSinceMs: number | null = null;
  const job = inBackground('renew-accounts', RUN_EVERY_MS, async ({ store, stopping, observer }) => {
    waitingSinceMs ??= monotonicMs();
    if (monotonicMs() - waitingSinceMs < WAIT_MAX_MS && (await areWorkersBusy(store))) return;
    await renewByWorkers(store, stopping);
    await renewAllStale(store, { stopping, warn: (what, error) => observer.warn(what, error) });
    waitingSinceMs = null;
  });
  return { ...job, onlyIf: HAS_STALE_STATIONS_OR_WALKS };
}

interface Run {
  readonly stopping?: AbortSignal;
  /** Without it, the first failure is thrown. */
  readonly warn?: (what: string, error: unknown) => void;
}

/** Works until no free station is stale, and all walks have ended. */
export async function renewAllStale(store: Store, run: Run = {}): Promise<void> {
  const skipped: string[] = [];
  await renewMarked(store, run, skipped);
  for (const walk of await listWalks(store)) await walkStations(store, walk, run, skipped);
}

/** @param skipped the function adds the stations that are locked or have failed; the next run tries them again */
async function renewMarked(store: Store, { stopping, warn }: Run, skipped: string[]): Promise<void> {
  while (!stopping?.aborted && skipped.length < 20 * STATIONS_AT_ONCE) {
    const ids = await listStaleStations(store, STATIONS_AT_ONCE, skipped);
    if (ids.length === 0) return;
    const renewed = await renew(store, ids).catch(async (error: unknown) => {
      if (warn === undefined) throw error;
      const done: string[] = [];
      for (const id of ids)
        await renew(store, [id]).then(
          (own) => done.push(...own),
          (failure: unknown) => warn(`accounts of station ${id}`, failure),
        );
      return done;
    });
    skipped.push(...ids.filter((id) => !renewed.includes(id)));
  }
}

function renew(store: Store, stationIds: readonly string[]): Promise<string[]> {
  return store.transaction('renew accounts', (tx) => renewStations(tx, stationIds));
}

async function walkStations(store: Store, walk: Walk, run: Run, skipped: string[]): Promise<void> {
  for (let { reached } = walk; !run.stopping?.aborted;) {
    const next = await listStationsOfWalk(store, { ...walk, reached }, STATIONS_AT_ONCE);
    if (next.length === 0) return moveWalk(store, walk, null);
    const stationIds = [...new Set(next.map(({ stationId }) => stationId))];
    await markStations(store, stationIds, walk.cause === 'ACCOUNTS' ? NO_MONTH : ALL_MONTHS);
    await renewMarked(store, run, skipped);
    reached = next.at(-1)!.reached;
    await moveWalk(store, walk, reached);
  }
}
