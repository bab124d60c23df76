/**
 * Numbers the completions of pushes (COV-4). When no row of a push is in progress any more, the push gets its next
 * number, together with its results. The places of its rows alone decide the state of a push; this job only records
 * when it was complete.
 *
 * The job only reads open pushes. For each it remembers one row that is in progress. While this row is in progress, the
 * job reads nothing else of the push. When no such row is left, it locks the push's row in `open_push` and adds up all
 * its rows. Because of this lock, two schedulers never number the same completion, and a retry at the same time opens
 * the push again.
 */
import { type Completion, completionOf } from '../domain/completion.ts';
import { insertCompletion } from '../store/pushes/completions.ts';
import { countStationTasks, readPlaces } from '../store/pushes/coverage.ts';
import {
  closePush,
  findWaitingRow,
  listOpenPushes,
  lockOpenPush,
  rememberWaitingRow,
} from '../store/pushes/open-pushes.ts';
import type { Store, Transaction } from '../store/transaction.ts';
import type { SchedulerJob } from './scheduler.ts';

/** Maximum number of pushes that one statement and one run read. The next run continues after them. */
const PUSHES_PER_RUN_MAX = 1_000;
/** Maximum number of pushes in one run of which more than the remembered row is read. */
const READ_MAX = 50;
const BEFORE_ALL = '0';

export interface NumberedCompletion extends Completion {
  readonly pushId: string;
  readonly number: number;
}

export interface CompletionOptions {
  readonly everyMs: number;
  /** Called after the commit, so that a reported completion is always stored. */
  readonly onCompleted: (completion: NumberedCompletion) => void;
  /** Stores messages to people in the same transaction (MSG-1). */
  readonly announce?: (tx: Transaction, completion: NumberedCompletion) => Promise<void>;
}

export function numberCompletions(options: CompletionOptions): SchedulerJob {
  let after = BEFORE_ALL;
  return {
    name: 'number-completions',
    everyMs: options.everyMs,
    runOnce: async ({ store }) => {
      const open = await listOpenPushes(store, after, PUSHES_PER_RUN_MAX);
      const moved = open.filter((push) => !push.waits);
      for (const push of moved.slice(0, READ_MAX))
        await completeIfFinished(store, push.pushId, push.waitsForRow, options);
      after = nextStart(open, moved);
    },
  };
}

/** Returns the push after which the next run starts. After the last push it starts from the beginning. */
function nextStart(open: readonly { pushId: string }[], moved: readonly { pushId: string }[]): string {
  if (moved.length > READ_MAX) return moved[READ_MAX - 1]!.pushId;
  return open.length === PUSHES_PER_RUN_MAX ? open.at(-1)!.pushId : BEFORE_ALL;
}

async function completeIfFinished(
  store: Store,
  pushId: string,
  fromRow: number,
  { onCompleted, announce }: CompletionOptions,
): Promise<void> {
  const waiting = await findWaitingRow(store, pushId, fromRow);
  if (waiting !== null) return rememberWaitingRow(store, pushId, waiting);
  await store.transaction('complete push', async (tx) => {
    const completed = await completePush(tx, pushId);
    if (completed === null) return;
    await announce?.(tx, completed);
    tx.afterCommit(() => onCompleted(completed));
  });
}

/** @returns null if another process has completed the push, or if a row is in progress */
export async function completePush(tx: Transaction, pushId: string): Promise<NumberedCompletion | null> {
  if (!(await lockOpenPush(tx, pushId))) return null;
  const { groups } = await readPlaces(tx, pushId);
  const completion = completionOf(groups);
  if (completion === null) {
    // A row before the remembered one is in progress again.
    await rememberWaitingRow(tx, pushId, (await findWaitingRow(tx, pushId, 0)) ?? 0);
    return null;
  }
  const stations = await countStationTasks(tx, pushId);
  const number = await insertCompletion(tx, pushId, completion, { groups, stations });
  await closePush(tx, pushId);
  return { pushId, number, ...completion };
}
