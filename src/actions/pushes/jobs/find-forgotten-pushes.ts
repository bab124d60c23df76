/**
 * Repairs pushes that an older version of Rooftally accepted or retried during a deployment. Such a version leaves out
 * the push's months, by which lists find it, and its row in `open_push`. Only pushes with this row are watched until
 * they are complete (COV-4). To open a push is to add this row.
 *
 * Each run checks the newest pushes and one page of older ones. A push is opened if no completion is recorded for it,
 * or if it completed with exceptions (such as failed bills) and its bills have changed since, after a retry. After the oldest
 * page, the job rests until a push arrives or a person changes something.
 */
import { completionOf } from '../../../domain/pushes/completion.ts';
import type { SchedulerJob } from '../../../engine/scheduler/scheduler.ts';
import { DAY_MS, watchChanges } from '../../../engine/scheduler/watch-changes.ts';
import { readRequestMark } from '../../../store/activity-marks.ts';
import type { Db } from '../../../store/db.ts';
import { listCompletions } from '../../../store/pushes/completions.ts';
import { readPlaces } from '../../../store/pushes/coverage.ts';
import { listUnopenedPushes, openPushes, type UnopenedPushes } from '../../../store/pushes/open-pushes.ts';
import { addMissingPushMonths } from '../../../store/pushes/push-months.ts';

const RUN_EVERY_MS = 5_000;
const PUSHES_PER_RUN_MAX = 1_000;
/** A limit for each run, because each comparison adds up all rows of a push. */
const COMPARED_MAX = 3;

export function findForgottenPushes(everyMs = RUN_EVERY_MS): SchedulerJob {
  /** The next page begins below this id. Null: at the newest push. */
  let beforePushId: string | null = null;
  const versionOf = watchChanges(7 * DAY_MS);
  /** The version at which the last complete pass began, and that of the current pass. */
  const pass = { done: '', current: '' };
  return {
    name: 'find-forgotten-pushes',
    everyMs,
    runOnce: async ({ store }) => {
      if (beforePushId === null) pass.current = versionOf(await readRequestMark(store));
      if (pass.current === pass.done) return;
      // Every run checks the newest page, too, so that a new push does not wait until all older pages are done.
      if (beforePushId !== null) await addMissingData(store, null);
      const { unopened, lastPushId } = await addMissingData(store, beforePushId);
      const withExceptions = unopened.filter((push) => push.hadExceptions);
      for (const { pushId } of withExceptions.slice(0, COMPARED_MAX))
        if (await hasChangedSinceCompletion(store, pushId)) await openPushes(store, [pushId]);
      // Continue after the last compared push, or after the page. After the oldest page, `lastPushId` is null.
      beforePushId =
        withExceptions.length > COMPARED_MAX ? withExceptions[COMPARED_MAX - 1]!.pushId : lastPushId;
      if (beforePushId === null) pass.done = pass.current;
    },
  };
}

/**
 * Repairs one page of pushes: adds their missing months, and opens those that have no completion.
 * @returns the pushes that were not open, although they have no completion or one with exceptions
 */
async function addMissingData(db: Db, beforePushId: string | null): Promise<UnopenedPushes> {
  await addMissingPushMonths(db, beforePushId, PUSHES_PER_RUN_MAX);
  const found = await listUnopenedPushes(db, beforePushId, PUSHES_PER_RUN_MAX);
  const forgotten = found.unopened.filter((push) => !push.hadExceptions);
  await openPushes(
    db,
    forgotten.map((push) => push.pushId),
  );
  return found;
}

/** Whether the push's rows have changed since its latest completion. */
async function hasChangedSinceCompletion(db: Db, pushId: string): Promise<boolean> {
  const latest = (await listCompletions(db, pushId)).at(-1);
  const now = completionOf((await readPlaces(db, pushId)).groups);
  // `now` is null while bills are in progress.
  if (latest === undefined || now === null) return true;
  return (
    now.state !== latest.state ||
    now.exceptions.rows !== latest.exceptions.rows ||
    now.exceptions.amount !== latest.exceptions.amount
  );
}
