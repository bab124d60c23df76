/**
 * Requests for a station's snapshots (SNP-1). There is one task for each partner and platform station, and each request
 * increases its generation.
 */
import type { Traced } from '../../domain/parent-trace.ts';
import { TaskStatus } from '../../domain/tasks/task-status.ts';
import type { Db } from '../db.ts';
import { Task } from '../entities/engine.ts';
import { alias, is, isNot, type Picked, pick, sql } from '../statement.ts';

const tasks = alias(Task);

export interface SnapshotTaskRow
  extends Picked<typeof tasks, 'id' | 'taskCode' | 'status' | 'requestGeneration'> {
  readonly taskData: SnapshotTaskData;
}

/** The data of a snapshot task. It combines all unfinished requests; trace id and `source` are those of the latest. */
export interface SnapshotTaskData extends Traced {
  readonly partnerOrgId: string;
  readonly platformStationId: string;
  readonly months: readonly string[];
  readonly mode: 'EXISTING_ONLY_REFRESH' | 'CREATE';
  /** Missing snapshots of these months are created. Those of other months are only refreshed (SNP-3). */
  readonly createMonths?: readonly string[];
  /** The cause of the request, such as `PAYMENT_SESSION`. */
  readonly source: string;
}

/**
 * The caller holds the stations' guards, so no other request can come in between. The index is forced: with outdated
 * statistics the database would read all tasks, and wait for every task that is locked.
 */
export async function lockSnapshotTasks(db: Db, codes: readonly string[]): Promise<SnapshotTaskRow[]> {
  if (codes.length === 0) return [];
  return db.many<SnapshotTaskRow>(sql`SELECT ${pick(tasks, 'id', 'taskCode', 'status', 'requestGeneration', 'taskData')}
      FROM ${tasks.by('uk_task_code_business')} WHERE ${tasks.taskCode} IN (${codes})
        ORDER BY ${tasks.id} FOR UPDATE`);
}

/**
 * Returns those of these codes whose task exists and has not succeeded. The caller holds the stations' guards, so no
 * task is requested meanwhile.
 */
export async function listOpenSnapshotTasks(db: Db, codes: readonly string[]): Promise<Set<string>> {
  if (codes.length === 0) return new Set();
  const rows = await db.many(sql`SELECT ${pick(tasks, 'taskCode')} FROM ${tasks.by('uk_task_code_business')}
      WHERE ${tasks.taskCode} IN (${codes}) AND ${isNot(tasks.status, TaskStatus.SUCCESS)}`);
  return new Set(rows.map((row) => row.taskCode));
}

/**
 * Called after a run has failed. If the task was requested again during the run, its retries count from 0 (SNP-2).
 * @returns whether there was a newer request
 */
export async function resetRetriesIfRenewed(
  db: Db,
  run: { readonly id: string; readonly runningAttempt: number; readonly requestGeneration: number },
): Promise<boolean> {
  const changedRows =
    await db.change(sql`UPDATE ${tasks} SET ${tasks.retryCount} = 0, ${tasks.updateTime} = NOW(3)
      WHERE ${tasks.id} = ${run.id} AND ${is(tasks.status, TaskStatus.RUNNING)}
        AND ${tasks.runningAttempt} = ${run.runningAttempt}
        AND ${tasks.requestGeneration} > ${run.requestGeneration}`);
  return changedRows === 1;
}
