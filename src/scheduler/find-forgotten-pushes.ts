/**
 * Adds data that older versions leave out during a deployment, when they accept pushes or retry failed rows: the row in
 * `open_push`, without which a completion gets no number (COV-4), and the months of a push, by which lists find it.
 *
 * Each run checks the newest pushes and some of the others, from the newest to the oldest. A push that is not open is
 * opened if it has no completion. If it had exceptions, it is opened if its rows have changed since its latest
 * completion.
 */
import { completionOf } from '../domain/completion.ts';
import { listCompletions } from '../store/pushes/completions.ts';
import { readPlaces } from '../store/pushes/coverage.ts';
import { listUnopenedPushes, openPushes, type UnopenedPushes } from '../store/pushes/open-pushes.ts';
import { addMissingPushMonths } from '../store/pushes/push-months.ts';
import type { Sql } from '../store/sql.ts';
import type { SchedulerJob } from './scheduler.ts';

const RUN_EVERY_MS = 5_000;
const PUSHES_PER_RUN_MAX = 1_000;
/** A limit for each run, because each comparison adds up all rows of a push. */
const COMPARED_MAX = 3;

export function findForgottenPushes(everyMs = RUN_EVERY_MS): SchedulerJob {
  let before: string | null = null;
  return {
    name: 'find-forgotten-pushes',
    everyMs,
    runOnce: async ({ store }) => {
      if (before !== null) await addMissingData(store, null);
      const { unopened, lastPushId } = await addMissingData(store, before);
      const withExceptions = unopened.filter((push) => push.hadExceptions);
      for (const { pushId } of withExceptions.slice(0, COMPARED_MAX))
        if (await hasChangedSinceCompletion(store, pushId)) await openPushes(store, [pushId]);
      before = withExceptions.length > COMPARED_MAX ? withExceptions[COMPARED_MAX - 1]!.pushId : lastPushId;
    },
  };
}

/**
 * Adds what is missing, as far as this can be seen without adding up a push's rows.
 * @returns the pushes that were not open
 */
async function addMissingData(sql: Sql, beforePushId: string | null): Promise<UnopenedPushes> {
  await addMissingPushMonths(sql, beforePushId, PUSHES_PER_RUN_MAX);
  const found = await listUnopenedPushes(sql, beforePushId, PUSHES_PER_RUN_MAX);
  const forgotten = found.unopened.filter((push) => !push.hadExceptions);
  await openPushes(
    sql,
    forgotten.map((push) => push.pushId),
  );
  return found;
}

/** Whether the push's rows have changed since its latest completion. */
async function hasChangedSinceCompletion(sql: Sql, pushId: string): Promise<boolean> {
  const latest = (await listCompletions(sql, pushId)).at(-1);
  const now = completionOf((await readPlaces(sql, pushId)).groups);
  if (latest === undefined || now === null) return true;
  return (
    now.state !== latest.state ||
    now.exceptions.rows !== latest.exceptions.rows ||
    now.exceptions.amount !== latest.exceptions.amount
  );
}
