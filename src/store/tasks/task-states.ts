/**
 * Counts and lists the tasks of one stage by state, for the operators' view. All statements read small indexes and
 * have limits, so that they stay fast with a million waiting tasks. Counts and pages end at these limits.
 *
 * `claimable` is a generated column: 1 if a task waits, is not stopped and may have another attempt; otherwise NULL.
 */
import type { StageName } from '../../domain/stage.ts';
import { TaskStatus } from '../../domain/task-status.ts';
import { StageSlot, Task } from '../entities/engine.ts';
import { PartnerTable } from '../entities/partner.ts';
import type { Sql, SqlValue } from '../sql.ts';
import { AS, alias, type Picked, pick, picked, type SqlText, typed } from '../statement.ts';
import { TASK_COLUMNS, type TaskRow } from './tasks.ts';

const p = alias(PartnerTable);
const s = alias(StageSlot);
const t = alias(Task, 't');
const tasks = alias(Task);
/** The columns of the subqueries `waiting` and, in the next line, `latest`. */
const waiting = picked(Task);
const newest = picked(Task, 'latest');

/** `later`: due later, after a failure or by plan. `failed`: no automatic attempt is left. */
export type TaskState = 'running' | 'due' | 'later' | 'failed' | 'succeeded';
export type TaskStateCounts = Readonly<Record<Exclude<TaskState, 'succeeded'>, number>>;

export const WAITING_MAX = 100_000;
export const FAILED_MAX = 10_000;
/** No index finds succeeded tasks by time. So only the latest tasks of the partners that worked last are shown. */
export const SUCCEEDED_MAX = 100;
const PARTNERS_MAX = 10;

/** Tasks that are due now or later. The parameter is the stage, as in the next two statements. */
const WAITING = typed`SELECT ${pick(t, 'id')}, ${t.nextExecuteTime} <= NOW(3) isDue
    FROM ${t} FORCE INDEX (idx_task_claim)
  WHERE ${t.claimable} = 1 AND ${t.stage} = ? LIMIT ${WAITING_MAX}`;
/** Stops reading as soon as the page is full. */
const DUE = typed`SELECT ${pick(t, 'id')} FROM ${t} FORCE INDEX (idx_task_claim)
  WHERE ${t.claimable} = 1 AND ${t.stage} = ? AND ${t.nextExecuteTime} <= NOW(3)`;
const FAILED = typed`SELECT ${pick(t, 'id')} FROM ${t} FORCE INDEX (idx_task_failed)
  WHERE ${t.failed} = 1 AND ${t.stage} = ? AND ${t.claimable} IS NULL ORDER BY ${t.id} DESC`;

export async function countTaskStates(sql: Sql, stage: StageName): Promise<TaskStateCounts> {
  const row = await sql.one(
    typed`SELECT (SELECT COALESCE(SUM(JSON_LENGTH(${s.taskIds})), 0) FROM ${s}
              WHERE ${s.stage} = ? AND ${s.holder} IS NOT NULL) ${AS.text('running')},
            COALESCE(SUM(waiting.isDue), 0) ${AS.text('due')}, COALESCE(SUM(1 - waiting.isDue), 0) ${AS.text('later')},
            (SELECT COUNT(*) FROM (${FAILED} LIMIT ${FAILED_MAX}) failed) ${AS.text('failed')}
       FROM (${WAITING}) waiting`,
    [stage, stage, stage],
  );
  return {
    running: Number(row.running),
    due: Number(row.due),
    later: Number(row.later),
    failed: Number(row.failed),
  };
}

/** Waiting tasks come in the order in which they are claimed, partner by partner. Ended tasks come newest first. */
export async function listTaskIdsInState(
  sql: Sql,
  stage: StageName,
  state: TaskState,
  page: { readonly skip: number; readonly limit: number },
): Promise<string[]> {
  const { skip, limit } = page;
  if (state === 'running') return (await listRunning(sql, stage)).slice(skip, skip + limit);
  if (state === 'succeeded') return (await listSucceeded(sql, stage)).slice(skip, skip + limit);
  const range = `LIMIT ${limit} OFFSET ${skip}`;
  const statement =
    state === 'failed'
      ? typed`${FAILED} ${range}`
      : state === 'due'
        ? typed`${DUE} ${range}`
        : typed`SELECT ${pick(waiting, 'id')} FROM (${WAITING}) waiting WHERE isDue = 0 ${range}`;
  return selectIds(sql, statement, [stage]);
}

/** Each held slot lists the ids of its running tasks (ENG-5). */
async function listRunning(sql: Sql, stage: StageName): Promise<string[]> {
  const slots = await sql.many<{ taskIds: readonly string[] | null }>(
    typed`SELECT ${pick(s, 'taskIds')} FROM ${s} WHERE ${s.stage} = ? AND ${s.holder} IS NOT NULL`,
    [stage],
  );
  return slots.flatMap((slot) => slot.taskIds ?? []);
}

/** Reads the latest unclaimable tasks of each recently active partner, and keeps those that have succeeded. */
export async function listSucceeded(sql: Sql, stage: StageName): Promise<string[]> {
  const partners = await sql.many(
    typed`SELECT ${pick(s, 'partnerOrgId')} FROM ${s} WHERE ${s.stage} = ? AND ${s.takenAt} IS NOT NULL
      GROUP BY ${s.partnerOrgId} ORDER BY MAX(${s.takenAt}) DESC LIMIT ${PARTNERS_MAX}`,
    [stage],
  );
  if (partners.length === 0) return [];
  const latest = typed`(SELECT ${pick(t, 'id')}, ${t.nextExecuteTime} dueTime FROM ${t} FORCE INDEX (idx_task_claim)
    WHERE ${t.claimable} IS NULL AND ${t.stage} = ? AND ${t.partnerOrgId} = ?
    ORDER BY ${t.nextExecuteTime} DESC LIMIT ${SUCCEEDED_MAX})`;
  return selectIds(
    sql,
    typed`SELECT ${pick(t, 'id')} FROM (${partners.map(() => latest).join(' UNION ALL ')}) latest
       JOIN ${t} ON ${t.id} = ${newest.id}
      WHERE ${t.status} = ${TaskStatus.SUCCESS} ORDER BY latest.dueTime DESC, ${t.id} DESC
      LIMIT ${SUCCEEDED_MAX}`,
    partners.flatMap(({ partnerOrgId }) => [stage, partnerOrgId]),
  );
}

/** The state of a single task, read from its row. */
export type OneTaskState = TaskState | 'stopped' | 'cancelled';

export interface TaskInState extends TaskRow {
  readonly state: OneTaskState;
  readonly partnerName: string | null;
}

const { RUNNING, SUCCESS, FAILED: FAILED_STATUS, CANCELLED } = TaskStatus;

/** In the order of the given ids. Tasks that no longer exist are left out. */
export async function listTasksInState(sql: Sql, wanted: readonly string[]): Promise<TaskInState[]> {
  if (wanted.length === 0) return [];
  const rows = await sql.many<TaskInState>(
    typed`SELECT ${TASK_COLUMNS},
            CASE WHEN ${tasks.status} = ${RUNNING} THEN 'running' WHEN ${tasks.status} = ${SUCCESS} THEN 'succeeded'
                 WHEN ${tasks.status} = ${CANCELLED} THEN 'cancelled'
                 WHEN ${tasks.claimable} = 1 THEN IF(${tasks.nextExecuteTime} <= NOW(3), 'due', 'later')
                 WHEN ${tasks.status} = ${FAILED_STATUS} THEN 'failed' ELSE 'stopped' END ${AS.unknown('state')},
            (SELECT ${p.name} FROM ${p} WHERE ${p.partnerOrgId} = ${tasks}.${tasks.partnerOrgId})
                    ${AS.textOrNull('partnerName')}
       FROM ${tasks} WHERE ${tasks.id} IN (?)`,
    [wanted],
  );
  const byId = new Map(rows.map((row) => [row.id, row]));
  return wanted.flatMap((id) => byId.get(id) ?? []);
}

async function selectIds(
  sql: Sql,
  statement: SqlText<Picked<typeof t, 'id'>>,
  values: readonly SqlValue[],
): Promise<string[]> {
  return (await sql.many(statement, values)).map(({ id }) => id);
}
