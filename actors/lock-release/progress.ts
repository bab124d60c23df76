/**
 * The progress of a task that releases bill locks. It releases them in the order of their ids, one batch in each
 * transaction. The progress is stored in the task's `result` (LCK-16).
 */

import { BEFORE_FIRST_ID } from '../../src/domain/ids.ts';
import type { TaskRow } from '../../src/store/tasks/tasks.ts';

export interface ReleaseProgress {
  /** The id of the last lock that was checked; '0' before the first. */
  readonly cursor: string;
  /** The number of released locks, and of the transactions that released them. */
  readonly releasedCount: number;
  readonly batchCount: number;
}

export const NOT_STARTED: ReleaseProgress = { cursor: BEFORE_FIRST_ID, releasedCount: 0, batchCount: 0 };

export function progressOf(task: TaskRow): ReleaseProgress {
  return (task.result as ReleaseProgress | null) ?? NOT_STARTED;
}

export function afterBatch(before: ReleaseProgress, cursor: string, released: number): ReleaseProgress {
  return { cursor, releasedCount: before.releasedCount + released, batchCount: before.batchCount + 1 };
}

/**
 * Used if the cursor has passed locks that are still live. The next attempt begins with the first lock, and the counts
 * go on.
 */
export function resetCursor(progress: ReleaseProgress): ReleaseProgress {
  return { ...progress, cursor: NOT_STARTED.cursor };
}
