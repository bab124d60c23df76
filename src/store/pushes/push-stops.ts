/** Finds the stopped tasks for which bills of a push wait (COV-7). The search begins with the stopped tasks, which are few. */
import { PLACE_MEANINGS, Place, placeName } from '../../domain/pushes/place.ts';
import { type TracedRow, waitsForStoppedTask } from '../../domain/pushes/row-trace.ts';
import type { Db } from '../db.ts';
import { PushedRowPlace } from '../entities/push.ts';
import { instantOrNull } from '../instant.ts';
import { AS, alias, sql } from '../statement.ts';
import { TASKS_THAT_ARE, task } from '../tasks/unfinished-work.ts';
import { listTracedRows } from './row-traces.ts';

const rowPlace = alias(PushedRowPlace, 'w');

/** @returns the time of the oldest stop; null without one, and for a push that is complete */
export async function findStoppedSince(
  db: Db,
  pushId: string,
  { state }: { readonly state: string },
): Promise<string | null> {
  if (state !== 'IN_PROGRESS') return null;
  // A snapshot task belongs to no push, because all pushes of its station share it.
  const { since } = await db.one(
    sql`SELECT MIN(${task.updateTime}) ${AS.textOrNull('since')} FROM ${TASKS_THAT_ARE.stopped}
           AND (${task.pushId} = ${pushId} OR (SELECT 1 FROM ${rowPlace.by('idx_place_snapshot_task')}
                 WHERE ${rowPlace.snapshotTaskId} = ${task.id} AND ${rowPlace.pushId} = ${pushId}
                   AND ${rowPlace.place} = ${Place.SNAPSHOT_PENDING} LIMIT 1))`,
  );
  return instantOrNull(since);
}

/** Reads the row's tasks only if it is still being processed. */
export async function isRowStopped(
  db: Db,
  row: Pick<TracedRow, 'pushId' | 'rowNo' | 'place'>,
): Promise<boolean> {
  if (PLACE_MEANINGS[placeName(row.place)].kind !== 'under way') return false;
  const page = {
    places: null,
    reason: null,
    reached: null,
    stationSelection: null,
    afterRowNo: row.rowNo - 1,
    limit: 1,
  };
  return (await listTracedRows(db, row.pushId, page)).some(waitsForStoppedTask);
}
