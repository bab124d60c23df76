/**
 * Adds up the rows of a push by their place, that is, by how far they have been processed.
 *
 * For a large push this takes most of a second, and clients ask for it repeatedly while the push is processed. So the
 * count of a large push is cached for some seconds; `asOf` says when it was made. Concurrent requests share one count.
 */

import type { StationOutcome } from '../../domain/pushes/station-outcome.ts';
import type { Db } from '../../store/db.ts';
import { type PlaceReading, readPlaces, readStationOutcome } from '../../store/pushes/coverage.ts';
import type { PushRow } from '../../store/pushes/pushes.ts';
import { monotonicMs } from '../../telemetry/clock.ts';

const LARGE_PUSH_ROWS = 20_000;
const CACHE_TTL_MS = 5_000;

export type Counted = PlaceReading & { readonly stationOutcome: StationOutcome | null };

interface CacheEntry {
  readonly counted: Promise<Counted>;
  /** When the counting ended; null while it runs. */
  endedMs: number | null;
}

/** One cache for each database. Its keys are push ids. */
const caches = new WeakMap<Db, Map<string, CacheEntry>>();

export function countRows(db: Db, { pushId, counts: { accepted } }: PushRow): Promise<Counted> {
  return accepted < LARGE_PUSH_ROWS ? count(db, pushId) : countCached(db, pushId);
}

function countCached(db: Db, pushId: string): Promise<Counted> {
  const cache = caches.get(db) ?? new Map<string, CacheEntry>();
  caches.set(db, cache);
  for (const [id, { endedMs }] of cache)
    if (endedMs !== null && monotonicMs() - endedMs > CACHE_TTL_MS) cache.delete(id);
  const cached = cache.get(pushId);
  if (cached !== undefined) return cached.counted;
  const fresh: CacheEntry = { counted: count(db, pushId), endedMs: null };
  cache.set(pushId, fresh);
  fresh.counted.then(
    () => {
      fresh.endedMs = monotonicMs();
    },
    () => cache.delete(pushId),
  );
  return fresh.counted;
}

async function count(db: Db, pushId: string): Promise<Counted> {
  const places = await readPlaces(db, pushId);
  // The stations are read after the places, so that finished bills never appear next to an unfinished station.
  return { ...places, stationOutcome: await readStationOutcome(db, pushId) };
}
