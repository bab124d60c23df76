/**
 * Requests for a station's snapshots (SNP-1). There is one task for each partner and platform station, and each request
 * increases its generation.
 */
import { parentTraceOf, type Traced } from '../../domain/parent-trace.ts';
import { TaskStatus } from '../../domain/task-status.ts';
import { traceparentFor } from '../../tracing/spans.ts';
import { Task } from '../entities/engine.ts';
import type { Sql } from '../sql.ts';
import { alias, type Picked, pick, typed } from '../statement.ts';

const t = alias(Task, 't');
const tasks = alias(Task);

export interface SnapshotTaskRow
  extends Picked<typeof tasks, 'id' | 'taskCode' | 'status' | 'requestGeneration'> {
  readonly taskData: SnapshotTaskData;
}

/** The trace is that of the latest request. */
export interface SnapshotTaskData extends Traced {
  readonly partnerOrgId: string;
  readonly platformStationId: string;
  readonly months: readonly string[];
  readonly mode: 'EXISTING_ONLY_REFRESH' | 'CREATE';
  /** Missing snapshots of these months are created. Those of other months are only refreshed (SNP-3). */
  readonly createMonths?: readonly string[];
  readonly source: string;
}

const LOCK_TASKS = typed`SELECT ${pick(tasks, 'id', 'taskCode', 'status', 'requestGeneration', 'taskData')}
  FROM ${tasks} FORCE INDEX (uk_task_code_business) WHERE ${tasks.taskCode} IN (?) ORDER BY ${tasks.id} FOR UPDATE`;

/**
 * The caller holds the stations' guards, so no other request can come in between. The index is forced: with outdated
 * statistics the database would read all tasks, and wait for every task that is locked.
 */
export async function lockSnapshotTasks(sql: Sql, codes: readonly string[]): Promise<SnapshotTaskRow[]> {
  if (codes.length === 0) return [];
  return sql.many<SnapshotTaskRow>(LOCK_TASKS, [codes]);
}

const IS_RUNNING = `${t.status} = ${TaskStatus.RUNNING}`;
const RENEW = `UPDATE JSON_TABLE(?, '$[*]' COLUMNS (id BIGINT UNSIGNED PATH '$[0]', taskData JSON PATH '$[1]',
                                     traceparent VARCHAR(55) PATH '$[2]')) v
  STRAIGHT_JOIN ${t} ON ${t.id} = v.id
  SET ${t.requestGeneration} = ${t.requestGeneration} + 1, ${t.taskData} = v.taskData,
      ${t.traceparent} = v.traceparent,
      ${t.retryCount} = IF(${IS_RUNNING}, ${t.retryCount}, 0), ${t.crashCount} = 0, ${t.outageSince} = NULL,
      ${t.claimsWithoutProgress} = IF(${IS_RUNNING}, ${t.claimsWithoutProgress}, 0),
      ${t.errorCode} = IF(${IS_RUNNING}, ${t.errorCode}, NULL),
      ${t.errorMessage} = IF(${IS_RUNNING}, ${t.errorMessage}, NULL),
      ${t.nextExecuteTime} = IF(${IS_RUNNING}, ${t.nextExecuteTime}, NOW(3)),
      ${t.status} = IF(${IS_RUNNING}, ${TaskStatus.RUNNING}, ${TaskStatus.PENDING}), ${t.updateTime} = NOW(3)
  WHERE ${t.status} <> ${TaskStatus.CANCELLED}`;

/**
 * Increases the generation and stores the new data. A task that is not running becomes PENDING and due now, with no
 * retries counted and no error. A running task continues, and notices the newer request at its end (SNP-2). The crashes
 * of that run do not count against the newer request. A cancelled task is not changed.
 */
export async function renewSnapshotTasks(
  sql: Sql,
  requests: readonly { readonly id: string; readonly data: SnapshotTaskData }[],
): Promise<void> {
  if (requests.length === 0) return;
  await sql.changeExactly(requests.length, 'asking for snapshots again', RENEW, [
    JSON.stringify(requests.map(({ id, data }) => [id, data, traceparentFor(parentTraceOf(data))])),
  ]);
}

const RESET_TRIES = `UPDATE ${tasks} SET ${tasks.retryCount} = 0, ${tasks.updateTime} = NOW(3)
  WHERE ${tasks.id} = ? AND ${tasks.status} = ${TaskStatus.RUNNING} AND ${tasks.runningAttempt} = ?
    AND ${tasks.requestGeneration} > ?`;

/**
 * For a run that failed: if there was a newer request in the meantime, it gets all its attempts (SNP-2).
 * @returns whether there was a newer request
 */
export async function resetTriesIfRenewed(
  sql: Sql,
  run: { readonly id: string; readonly runningAttempt: number; readonly requestGeneration: number },
): Promise<boolean> {
  const hit = await sql.change(RESET_TRIES, [run.id, run.runningAttempt, run.requestGeneration]);
  return hit === 1;
}
