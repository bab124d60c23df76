/**
 * Adds up the rows of a push by their place, that is, by how far they have been processed.
 *
 * For a large push this takes most of a second, and clients ask for it repeatedly while the push is processed. So the
 * count of a large push is cached for some seconds; `asOf` says when it was made.
 */

import type { StationOutcome } from '../../domain/pushes/station-outcome.ts';
import type { Db } from '../../store/db.ts';
import { KeptCounts } from '../../store/kept-counts.ts';
import { type PlaceReading, readPlaces, readStationOutcome } from '../../store/pushes/coverage.ts';
import type { PushRow } from '../../store/pushes/pushes.ts';

const LARGE_PUSH_ROWS = 20_000;
/** A larger push is polled for longer, and each count costs more. Its count is kept longer: 5 s for 20,000 rows. */
const CACHE_MS_PER_ROW = 0.25;
const CACHE_MAX_MS = 15_000;

export type Counted = PlaceReading & { readonly stationOutcome: StationOutcome | null };

const keptCounts = new KeptCounts<Counted>();

export function countRows(db: Db, { pushId, counts: { accepted } }: PushRow): Promise<Counted> {
  if (accepted < LARGE_PUSH_ROWS) return count(db, pushId);
  const keptMs = Math.min(accepted * CACHE_MS_PER_ROW, CACHE_MAX_MS);
  return keptCounts.read(db, pushId, keptMs, () => count(db, pushId));
}

async function count(db: Db, pushId: string): Promise<Counted> {
  const places = await readPlaces(db, pushId);
  // The stations are read after the places, so that finished bills never appear next to an unfinished station.
  return { ...places, stationOutcome: await readStationOutcome(db, pushId) };
}
