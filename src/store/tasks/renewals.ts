/**
 * Requests existing tasks again, with new data and a higher generation (SNP-1, SNP-2).
 *
 * A station has one snapshot task, which is reused for each change. Its generation counts these requests.
 */

import { inSteps } from '../../domain/in-steps.ts';
import { parentTraceOf } from '../../domain/parent-trace.ts';
import { TaskStatus } from '../../domain/tasks/task-status.ts';
import { traceparentFor } from '../../telemetry/tracing/spans.ts';
import type { Db, DeferredKind } from '../db.ts';
import { Task } from '../entities/engine.ts';
import { alias, is, isNot, type Statement, sql, valueById } from '../statement.ts';
import type { TaskRow } from './tasks.ts';

const t = alias(Task);

/** Limits the size of a statement, which contains the data of each task. */
const CHUNK_SIZE_MAX = 200;

export type Renewal = Pick<TaskRow, 'id' | 'taskData' | 'traceparent'>;

/**
 * In a transaction that runs several stages, renewals of tasks that had succeeded are kept in memory, by task id. If it
 * also runs the task, one UPDATE then does both (`inline-tasks.ts`). Otherwise they are written before the next
 * statement that names the task table, at the latest before the commit. Other transactions write them at
 * once.
 */
export const RENEWALS: DeferredKind<Renewal> = {
  changes: [t],
  write: writeRenewals,
};

/**
 * A task that is not running becomes PENDING and due now, with no retries counted and no error. A running task
 * continues, and notices the newer request at its end (SNP-2). The crashes of that run do not count against the newer
 * request. The caller has locked the tasks, and none of them is cancelled.
 */
export async function renewTasks(
  db: Db,
  requests: readonly Pick<TaskRow, 'id' | 'status' | 'taskData'>[],
): Promise<void> {
  const renewals = requests.map((one) => ({
    ...one,
    traceparent: traceparentFor(parentTraceOf(one.taskData)),
  }));
  await writeRenewals(
    db,
    renewals.filter(({ status }) => status !== TaskStatus.SUCCESS),
  );
  await db.withDeferred(RENEWALS, async (deferred) => {
    for (const { status, ...renewal } of renewals)
      if (status === TaskStatus.SUCCESS) deferred.set(renewal.id, renewal);
  });
}

async function writeRenewals(db: Db, renewals: readonly Renewal[]): Promise<void> {
  for (const chunk of inSteps(renewals, CHUNK_SIZE_MAX)) {
    await db.changeExactly(
      chunk.length,
      'requesting tasks again',
      sql`UPDATE ${t} SET ${setRenewed(chunk)}
      WHERE ${t.id} IN (${chunk.map(({ id }) => id)}) AND ${isNot(t.status, TaskStatus.CANCELLED)}`,
    );
  }
}

const IS_RUNNING = is(t.status, TaskStatus.RUNNING);
/** MySQL assigns from left to right, so the status is set after all assignments that test it. */
const START_AGAIN = sql`${t.requestGeneration} = ${t.requestGeneration} + 1,
  ${t.retryCount} = IF(${IS_RUNNING}, ${t.retryCount}, 0), ${t.crashCount} = 0, ${t.outageSince} = NULL,
  ${t.claimsWithoutProgress} = IF(${IS_RUNNING}, ${t.claimsWithoutProgress}, 0),
  ${t.errorCode} = IF(${IS_RUNNING}, ${t.errorCode}, NULL),
  ${t.errorMessage} = IF(${IS_RUNNING}, ${t.errorMessage}, NULL),
  ${t.nextExecuteTime} = IF(${IS_RUNNING}, ${t.nextExecuteTime}, NOW(3)),
  ${t.status} = IF(${IS_RUNNING}, ${TaskStatus.RUNNING}, ${TaskStatus.PENDING}), ${t.updateTime} = NOW(3)`;

/** The assignments of an UPDATE that renews these tasks. `valueById` gives each row its own value. */
export function setRenewed(renewals: readonly Renewal[]): Statement {
  return sql`${t.taskData} = ${valueById(t.id, renewals, (one) => JSON.stringify(one.taskData))},
    ${t.traceparent} = ${valueById(t.id, renewals, (one) => one.traceparent)}, ${START_AGAIN}`;
}
