/**
 * Lists the work of one stage by state, for Bull Board. All statements read small indexes and have limits, so that they
 * stay fast with a million waiting tasks. `unfinished-work.ts` counts the same work.
 *
 * `claimable` is a generated column: 1 if a task waits, is not stopped and may have another attempt; otherwise NULL.
 */
import type { StageName } from '../../domain/tasks/stage.ts';
import { TaskStatus } from '../../domain/tasks/task-status.ts';
import type { Db } from '../db.ts';
import { StageSlot, Task } from '../entities/engine.ts';
import { PartnerTable } from '../entities/partner.ts';
import { pushNoOf } from '../installation/short-numbers.ts';
import { AS, alias, is, joined, type Picked, pick, picked, type Statement, sql } from '../statement.ts';
import { isStopped } from './task-conditions.ts';
import { TASK_COLUMNS, type TaskRow } from './tasks.ts';
import { handover, OPEN_HANDOVERS, TASKS_THAT_ARE, task, WAITING_MAX } from './unfinished-work.ts';

const partner = alias(PartnerTable);
const stageSlot = alias(StageSlot);
const tasks = alias(Task);
/** The columns of the subqueries `waiting` and, in the next line, `latest`. */
const waiting = picked(Task);
const newest = picked(Task, 'latest');

/** `later`: due later, after a failure or by plan. `failed`: no automatic attempt is left. */
export type TaskState = 'running' | 'due' | 'later' | 'failed' | 'stopped' | 'succeeded';

/** No index finds succeeded tasks by time. So only the latest tasks of the partners that worked last are shown. */
export const SUCCEEDED_MAX = 100;
const PARTNERS_MAX = 10;

/** Tasks that are due now or later. */
const waitingAt = (
  stage: StageName,
) => sql`SELECT ${pick(task, 'id')}, ${task.nextExecuteTime} <= NOW(3) isDue
  FROM ${TASKS_THAT_ARE.waiting} AND ${task.stage} = ${stage} LIMIT ${WAITING_MAX}`;
const idsAt = (stage: StageName, kind: keyof typeof TASKS_THAT_ARE) =>
  sql`SELECT ${pick(task, 'id')} FROM ${TASKS_THAT_ARE[kind]} AND ${task.stage} = ${stage}`;

/** Waiting tasks come in the order in which they are claimed, partner by partner. The others come newest first. */
export async function listTaskIdsInState(
  db: Db,
  stage: StageName,
  state: TaskState,
  page: { readonly skip: number; readonly limit: number },
): Promise<string[]> {
  const { skip, limit } = page;
  if (state === 'running') return (await listRunning(db, stage)).slice(skip, skip + limit);
  if (state === 'succeeded') return (await listSucceeded(db, stage)).slice(skip, skip + limit);
  const range = sql`LIMIT ${limit} OFFSET ${skip}`;
  const statement =
    state === 'failed' || state === 'stopped'
      ? sql`${idsAt(stage, state)} ORDER BY ${task.id} DESC ${range}`
      : state === 'due'
        ? sql`${idsAt(stage, 'waiting')} AND ${task.nextExecuteTime} <= NOW(3) ${range}`
        : sql`SELECT ${pick(waiting, 'id')} FROM (${waitingAt(stage)}) waiting WHERE isDue = 0 ${range}`;
  return selectIds(db, statement);
}

/** Each held slot lists the ids of its running tasks (ENG-5). */
async function listRunning(db: Db, stage: StageName): Promise<string[]> {
  const slots = await db.many<{ taskIds: readonly string[] | null }>(
    sql`SELECT ${pick(stageSlot, 'taskIds')} FROM ${stageSlot}
           WHERE ${stageSlot.stage} = ${stage} AND ${stageSlot.holder} IS NOT NULL`,
  );
  return slots.flatMap((slot) => slot.taskIds ?? []);
}

/** Reads the latest unclaimable tasks of each recently active partner, and keeps those that have succeeded. */
export async function listSucceeded(db: Db, stage: StageName): Promise<string[]> {
  const partners = await db.many(
    sql`SELECT ${pick(stageSlot, 'partnerOrgId')} FROM ${stageSlot}
           WHERE ${stageSlot.stage} = ${stage} AND ${stageSlot.takenAt} IS NOT NULL
      GROUP BY ${stageSlot.partnerOrgId} ORDER BY MAX(${stageSlot.takenAt}) DESC LIMIT ${PARTNERS_MAX}`,
  );
  if (partners.length === 0) return [];
  const latest = partners.map(
    ({ partnerOrgId }) => sql`(SELECT ${pick(task, 'id')}, ${task.nextExecuteTime} dueTime
                          FROM ${task.by('idx_task_claim')}
    WHERE ${task.claimable} IS NULL AND ${task.stage} = ${stage} AND ${task.partnerOrgId} = ${partnerOrgId}
    ORDER BY ${task.nextExecuteTime} DESC LIMIT ${SUCCEEDED_MAX})`,
  );
  return selectIds(
    db,
    sql`SELECT ${pick(task, 'id')} FROM (${joined(latest, ' UNION ALL ')}) latest
       JOIN ${task} ON ${task.id} = ${newest.id}
      WHERE ${is(task.status, TaskStatus.SUCCESS)} ORDER BY latest.dueTime DESC, ${task.id} DESC
      LIMIT ${SUCCEEDED_MAX}`,
  );
}

/** The state of a single task, read from its row. */
export type OneTaskState = TaskState | 'cancelled';

export interface TaskInState extends TaskRow {
  readonly state: OneTaskState;
  readonly partnerName: string | null;
  readonly pushNo: string;
}

const { RUNNING, SUCCESS, CANCELLED } = TaskStatus;

/** In the order of the given ids. Tasks that no longer exist are left out. */
export async function listTasksInState(db: Db, wanted: readonly string[]): Promise<TaskInState[]> {
  if (wanted.length === 0) return [];
  const rows = await db.many<TaskInState>(
    sql`SELECT ${TASK_COLUMNS},
            CASE WHEN ${is(tasks.status, RUNNING)} THEN 'running' WHEN ${is(tasks.status, SUCCESS)} THEN 'succeeded'
                 WHEN ${is(tasks.status, CANCELLED)} THEN 'cancelled'
                 WHEN ${tasks.claimable} = 1 THEN IF(${tasks.nextExecuteTime} <= NOW(3), 'due', 'later')
                 WHEN ${isStopped(tasks)} THEN 'stopped' ELSE 'failed' END ${AS.unknown('state')},
            (SELECT ${partner.name} FROM ${partner} WHERE ${partner.partnerOrgId} = ${tasks}.${tasks.partnerOrgId})
                    ${AS.textOrNull('partnerName')},
            ${pushNoOf(sql`${tasks}.${tasks.pushId}`)} ${AS.text('pushNo')}
       FROM ${tasks} WHERE ${tasks.id} IN (${wanted})`,
  );
  const byId = new Map(rows.map((row) => [row.id, row]));
  return wanted.flatMap((id) => byId.get(id) ?? []);
}

export type OpenHandover = Awaited<ReturnType<typeof listOpenHandovers>>[number];

/** In the order in which the comparison takes them, partner by partner. */
export function listOpenHandovers(db: Db, page: { readonly skip: number; readonly limit: number }) {
  return db.many(
    sql`SELECT ${pick(handover, 'stationTaskId', 'partnerOrgId', 'pushId', 'partnerStationNo', 'billCount', 'createTime')},
            (SELECT ${partner.name} FROM ${partner} WHERE ${partner.partnerOrgId} = ${handover.partnerOrgId})
                    ${AS.textOrNull('partnerName')},
            ${pushNoOf(handover.pushId)} ${AS.text('pushNo')}
       FROM ${OPEN_HANDOVERS} LIMIT ${page.limit} OFFSET ${page.skip}`,
  );
}

async function selectIds(db: Db, statement: Statement<Picked<typeof task, 'id'>>): Promise<string[]> {
  return (await db.many(statement)).map(({ id }) => id);
}

/** The number of running tasks at all stages, by the name of the process that has claimed them. */
export async function countRunningByWorker(db: Db): Promise<Map<string, number>> {
  const rows = await db.many(
    sql`SELECT ${pick(stageSlot, 'holder')}, COALESCE(SUM(JSON_LENGTH(${stageSlot.taskIds})), 0) ${AS.text('running')}
          FROM ${stageSlot} WHERE ${stageSlot.holder} IS NOT NULL GROUP BY ${stageSlot.holder}`,
  );
  return new Map(rows.map(({ holder, running }) => [holder!, Number(running)]));
}
