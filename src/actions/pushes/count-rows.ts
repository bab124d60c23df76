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
/** A larger push is polled for longer, and each count costs more. Its count is kept longer: 5 s for 20,000 rows. */
const CACHE_MS_PER_ROW = 0.25;
const CACHE_MAX_MS = 15_000;

export type Counted = PlaceReading & { readonly stationOutcome: StationOutcome | null };

interface CacheEntry {
  readonly counted: Promise<Counted>;
  /** The end of its use; infinite while the counting runs. */
  expiresMs: number;
}

/** One cache for each database. Its keys are push ids. */
const caches = new WeakMap<Db, Map<string, CacheEntry>>();

export function countRows(db: Db, { pushId, counts: { accepted } }: PushRow): Promise<Counted> {
  return accepted < LARGE_PUSH_ROWS ? count(db, pushId) : countCached(db, pushId, accepted);
}

function countCached(db: Db, pushId: string, rows: number): Promise<Counted> {
  const cache = caches.get(db) ?? new Map<string, CacheEntry>();
  caches.set(db, cache);
  for (const [id, { expiresMs }] of cache) if (monotonicMs() > expiresMs) cache.delete(id);
  const cached = cache.get(pushId);
  if (cached !== undefined) return cached.counted;
  const fresh: CacheEntry = { counted: count(db, pushId), expiresMs: Number.POSITIVE_INFINITY };
  cache.set(pushId, fresh);
  fresh.counted.then(
    () => {
      fresh.expiresMs = monotonicMs() + Math.min(rows * CACHE_MS_PER_ROW, CACHE_MAX_MS);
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
