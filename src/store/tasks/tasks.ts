/** Inserts and finds tasks, the rows of `fi_async_task`. See also running-tasks.ts, held-tasks.ts, waiting-tasks.ts. */
import { parentTraceOf } from '../../domain/parent-trace.ts';
import type { StageName } from '../../domain/tasks/stage.ts';
import { storedError, type TaskError } from '../../domain/tasks/task-error.ts';
import { isTracing, traceparentFor } from '../../telemetry/tracing/spans.ts';
import type { Db } from '../db.ts';
import { hitsUniqueKey } from '../duplicate-key.ts';
import { Task } from '../entities/engine.ts';
import {
  AS,
  alias,
  assign,
  insertInto,
  type Picked,
  pick,
  type RowOf,
  type Statement,
  sql,
} from '../statement.ts';

const t = alias(Task);

/** The values of a new task (ENG-3). */
export interface TaskSeed
  extends Picked<typeof t, 'taskType' | 'taskCode' | 'businessKey' | 'maxRetryCount'> {
  readonly stage: StageName;
  readonly data: object;
  /** `NO_PARTNER` if the work belongs to no partner. */
  readonly partnerOrgId: string;
  /** `NO_PUSH` if the work comes from no push. */
  readonly pushId: string;
}

/** A task as stored. Times are text in UTC, by the database's clock. */
export interface TaskRow extends RowOf<typeof TASK_COLUMNS> {
  readonly stage: StageName;
  /** The trace context of the span that created the task; null if it was created without OpenTelemetry. */
  readonly traceparent: string | null;
  /** For how many seconds an outage has kept the task from its work; null if there is none (ENG-13). */
  readonly outageS: string | null;
}

export const TASK_COLUMNS = sql`${pick(t, 'id', 'taskType', 'taskCode', 'businessKey', 'taskData', 'status')},
                             ${pick(t, 'finalResult', 'activation', 'retryCount', 'maxRetryCount')},
                             ${pick(t, 'nextExecuteTime', 'runningAttempt', 'requestGeneration', 'crashCount')},
                             ${pick(t, 'stage', 'partnerOrgId', 'pushId', 'slotNo', 'slotFence', 'worker')},
                             ${pick(t, 'manuallyDue', 'busySince', 'traceparent')},
  TIMESTAMPDIFF(SECOND, ${t.outageSince}, NOW(3)) ${AS.textOrNull('outageS')},
         ${pick(t, 'errorCode', 'errorMessage', 'errorValues', 'result', 'startedTime', 'finishedTime')},
         ${pick(t, 'createTime', 'updateTime')}`;

function rowOf(seed: TaskSeed, traceparent: string | null) {
  const { taskType, taskCode, businessKey, data, maxRetryCount, stage, partnerOrgId, pushId } = seed;
  const task = { taskType, taskCode, businessKey, taskData: JSON.stringify(data), maxRetryCount };
  return { ...task, stage, partnerOrgId, pushId, traceparent, nextExecuteTime: sql`NOW(3)` };
}

/**
 * Inserts tasks; a task whose code exists already stays as it is (ENG-3).
 *
 * `ON DUPLICATE KEY UPDATE` is used because INSERT IGNORE hides other errors and lets two concurrent inserts deadlock.
 * It sets `task_code` to itself, not `id`: with `id = id`, a statement with both new and known codes fails on its own
 * generated ids.
 */
export async function insertTasksIfAbsent(db: Db, seeds: readonly TaskSeed[]): Promise<void> {
  if (seeds.length === 0) return;
  const rows = seeds.map((seed) => rowOf(seed, traceparentFor(parentTraceOf(seed.data))));
  await db.change(sql`${insertInto(Task, rows)} ON DUPLICATE KEY UPDATE ${t.taskCode} = ${t.taskCode}`);
}

/** For work that is always new. @returns the new task's id, or null if the code is taken */
export async function insertTaskIfNew(db: Db, seed: TaskSeed): Promise<string | null> {
  const traceparent = await traceparentOf(db, seed);
  let id: string | null = null;
  // `hitsUniqueKey` catches the error of a duplicate code. Then `id` stays null.
  await hitsUniqueKey(async () => {
    id = await db.insert(insertInto(Task, rowOf(seed, traceparent)));
  });
  return id;
}

/**
 * Finds the parent span for a new task: the active span of its trace, or else the span of the request that brought the
 * push, which the push's station tasks have stored.
 */
async function traceparentOf(db: Db, { data, pushId }: TaskSeed): Promise<string | null> {
  const traceId = parentTraceOf(data);
  if (!isTracing() || traceId === null) return null;
  const known = traceparentFor(traceId);
  if (known !== null) return known;
  const first = await db.maybeOne(
    sql`SELECT ${pick(t, 'traceparent')} FROM ${t} WHERE ${t.pushId} = ${pushId} AND ${t.stage} = 'bill-station'
      LIMIT 1`,
  );
  return first?.traceparent ?? null;
}

export type TaskIdentity = Picked<typeof t, 'id' | 'taskCode' | 'taskType' | 'businessKey' | 'status'>;

export async function listTaskIdentities(db: Db, codes: readonly string[]): Promise<TaskIdentity[]> {
  if (codes.length === 0) return [];
  return db.many(
    sql`SELECT ${pick(t, 'id', 'taskCode', 'taskType', 'businessKey', 'status')}
       FROM ${t.by('uk_task_code_business')} WHERE ${t.taskCode} IN (${codes})`,
  );
}

export async function findTaskByCode(db: Db, code: string): Promise<TaskRow | null> {
  return db.maybeOne<TaskRow>(sql`SELECT ${TASK_COLUMNS} FROM ${t} WHERE ${t.taskCode} = ${code}`);
}

export async function listTasksById(db: Db, ids: readonly string[]): Promise<TaskRow[]> {
  if (ids.length === 0) return [];
  return db.many<TaskRow>(sql`SELECT ${TASK_COLUMNS} FROM ${t} WHERE ${t.id} IN (${ids}) ORDER BY ${t.id}`);
}

export async function lockTaskByCode(db: Db, code: string): Promise<TaskRow | null> {
  return db.maybeOne<TaskRow>(sql`SELECT ${TASK_COLUMNS} FROM ${t} WHERE ${t.taskCode} = ${code} FOR UPDATE`);
}

/** The assignments of an UPDATE that stores an error, or clears it. */
export function setError(error: TaskError | undefined): Statement {
  const stored = storedError(error);
  return assign(t, { ...stored, errorValues: stored.errorValues && JSON.stringify(stored.errorValues) });
}
