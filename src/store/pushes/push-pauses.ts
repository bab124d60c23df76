/**
 * An operator can pause a partner or a stage. This finds the pauses that hold up a push: those of its partner, and of
 * the stages that its rows wait for (ENG-14).
 */
import { placesOf } from '../../domain/pushes/funnel.ts';
import { awaitedStages, type RowsAtPlace } from '../../domain/pushes/place.ts';
import type { Db } from '../db.ts';
import { type CurrentPause, listPauses } from '../tasks/pauses.ts';
import { readPlaces } from './coverage.ts';

export async function listPushPauses(
  db: Db,
  partnerOrgId: string,
  places: readonly RowsAtPlace[],
): Promise<CurrentPause[]> {
  const stages = awaitedStages(places);
  if (stages.length === 0) return [];
  const pauses = await listPauses(db, partnerOrgId);
  // A pause without a stage applies to all stages.
  return pauses.filter(({ stage }) => stage === null || stages.includes(stage));
}

/** Since when the bills have been waiting, as shown to the partner, for whom a stopped task is a pause too. */
export function pausedSince(
  pauses: readonly CurrentPause[],
  stoppedSince: string | null = null,
): string | null {
  return (
    [...pauses.map(({ since }) => since), ...(stoppedSince === null ? [] : [stoppedSince])].sort()[0] ?? null
  );
}

/** Like `pausedSince`, if the push's places were not read yet. They are read only while something is paused. */
export async function readPausedSince(db: Db, partnerOrgId: string, pushId: string): Promise<string | null> {
  if ((await listPauses(db, partnerOrgId)).length === 0) return null;
  const { groups } = await readPlaces(db, pushId);
  return pausedSince(await listPushPauses(db, partnerOrgId, placesOf(groups)));
}
