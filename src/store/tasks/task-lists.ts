/**
 * Lists of tasks for operators, newest first. The ids are found with the index that fits the filter best; then the
 * rows of the page are loaded.
 */

import { NO_PUSH } from '../../domain/ids.ts';
import type { StageName } from '../../domain/tasks/stage.ts';
import { TaskStatus } from '../../domain/tasks/task-status.ts';
import type { Db } from '../db.ts';
import { StageSlot, Task, TaskStopRequest } from '../entities/engine.ts';
import { AccountOutcome } from '../entities/push.ts';
import { pushNoOf } from '../installation/short-numbers.ts';
import { findIdPage, type IdPageRequest, type IdSource } from '../lists/id-page.ts';
import { loadRows } from '../lists/load-rows.ts';
import { joinPartner, partnerName } from '../lists/names.ts';
import { OF_STATIONS, tasksOfStations } from '../lists/of-stations.ts';
import { AS, alias, is, isNot, type Picked, pick, type Statement, sql } from '../statement.ts';
import { ASKED_TEXT, askedTexts } from '../text-in-sql.ts';
import { isStopped } from './task-conditions.ts';
import type { TaskRow } from './tasks.ts';

const outcome = alias(AccountOutcome);
const stopRequest = alias(TaskStopRequest);
const stageSlot = alias(StageSlot);

/** A field that is null does not restrict the list. */
export interface TaskFilter {
  readonly taskType: string | null;
  /** The requested stage, or the stages whose tasks have the requested type. */
  readonly stages: readonly StageName[] | null;
  readonly status: TaskStatus | null;
  readonly stopped: boolean | null;
  readonly partnerOrgId: string | null;
  readonly taskCode: string | null;
  readonly businessKey: string | null;
  readonly pushId: string | null;
  /** The id of a stored list of stations that a user has chosen. */
  readonly stationSelection: string | null;
}

/** A task without its long columns. */
export type ListedTask = Omit<TaskRow, 'taskData' | 'result'>;

interface TaskNames {
  readonly partnerName: string | null;
  readonly pushNo: string;
}

const task = alias(Task, 't');

/** @param stages all stages; an index that begins with the stage is read stage by stage */
export async function listTasks(
  db: Db,
  filter: TaskFilter,
  page: IdPageRequest,
  stages: readonly StageName[],
): Promise<{
  readonly items: readonly (ListedTask & TaskNames)[];
  readonly nextCursor: string | null;
}> {
  const runningIds = filter.status === TaskStatus.RUNNING ? await listRunningIds(db, filter) : null;
  if (runningIds?.length === 0 || filter.stages?.length === 0) return { items: [], nextCursor: null };
  const {
    index,
    condition,
    outer = sql``,
    ranges,
  }: ChosenIndex = runningIds === null ? chooseIndex(filter, stages) : { index: 'PRIMARY', condition: null };
  const filters = [
    runningIds === null ? null : sql`${task.id} IN (${runningIds})`,
    ...(filter.stationSelection === null ? [condition, ...filtersInIndex(filter, index)] : filtersOf(filter)),
  ];
  // With a filter by stations, the search begins with the ids of their tasks (`of_stations`) instead of an index.
  const from =
    filter.stationSelection === null
      ? sql`${outer} ${task.by(index)}`
      : sql`(${tasksOfStations(filter.stationSelection)}) of_stations
            STRAIGHT_JOIN ${task}
                ON ${task.id} = ${OF_STATIONS.id} AND ${task.partnerOrgId} = ${OF_STATIONS.partnerOrgId}`;
  const { ids, nextCursor } = await findIdPage(db, { from, id: task.id, ranges }, filters, page);
  const items = await loadRows(
    db,
    ids,
    sql`SELECT ${pick(
      task,
      'id',
      'taskType',
      'taskCode',
      'businessKey',
      'status',
      'finalResult',
      'activation',
      'retryCount',
      'maxRetryCount',
      'nextExecuteTime',
      'runningAttempt',
      'requestGeneration',
      'crashCount',
      'stage',
      'partnerOrgId',
      'pushId',
      'slotNo',
      'slotFence',
      'worker',
      'manuallyDue',
      'busySince',
      'errorCode',
      'errorMessage',
      'errorValues',
      'startedTime',
      'finishedTime',
      'createTime',
      'updateTime',
    )}, ${partnerName}, ${pushNoOf(task.pushId)} ${AS.text('pushNo')}
      FROM ${task} ${joinPartner(task.partnerOrgId)} WHERE ${task.id} IN (${ids})`,
  );
  return { items: items as (ListedTask & TaskNames)[], nextCursor };
}

interface ChosenIndex {
  readonly index:
    | 'PRIMARY'
    | 'uk_task_code_business'
    | 'idx_task_business_key'
    | 'idx_task_push'
    | 'idx_task_failed'
    | 'idx_task_stopped'
    | 'idx_task_claim';
  /** Needed only to make the index usable, in addition to the filters. */
  readonly condition: Statement | null;
  /** A join before the tasks, whose values the condition looks up. */
  readonly outer?: Statement;
  readonly ranges?: IdSource['ranges'];
}

/** Chooses the index for a filter. Almost all tasks have succeeded, so a list of these begins with the newest task. */
function chooseIndex(filter: TaskFilter, stages: readonly StageName[]): ChosenIndex {
  if (filter.taskCode !== null) return { index: 'uk_task_code_business', condition: null };
  if (filter.businessKey !== null) return { index: 'idx_task_business_key', condition: null };
  if (filter.stopped) return { index: 'idx_task_stopped', condition: null };
  // Too many tasks have no push for the index to help.
  if (filter.pushId !== null && filter.pushId !== NO_PUSH) return { index: 'idx_task_push', condition: null };
  const ofStages = sql`${task.stage} IN (${filter.stages ?? stages})`;
  if (filter.status === TaskStatus.FAILED)
    return { index: 'idx_task_failed', condition: sql`${task.failed} = 1 AND ${ofStages}` };
  // For a rare status, scanning an index that contains the status is cheaper than reading rows.
  if (filter.status !== null && filter.status !== TaskStatus.SUCCESS)
    return { index: 'idx_task_push', condition: null };
  if (filter.partnerOrgId !== null)
    return {
      index: 'idx_task_claim',
      outer: sql`${askedTexts(filter.stages ?? stages)} STRAIGHT_JOIN`,
      // These are the only two values of the index's first column. Naming them lets MySQL use the next columns.
      condition: sql`(${task.claimable} = 1 OR ${task.claimable} IS NULL) AND ${task.stage} = ${ASKED_TEXT}`,
    };
  if (filter.stages !== null && filter.stationSelection === null)
    return {
      index: 'idx_task_failed',
      condition: null,
      ranges: filter.stages.flatMap((stage) => [
        sql`${task.failed} = 1 AND ${task.stage} = ${stage}`,
        sql`${task.failed} IS NULL AND ${task.stage} = ${stage}`,
      ]),
    };
  return { index: 'PRIMARY', condition: null };
}

/** The same conditions, written so that MySQL need not read the row of each task that has succeeded. */
function filtersInIndex(filter: TaskFilter, index: ChosenIndex['index']): (Statement | null)[] {
  const other = alias(Task, 'other');
  if (index === 'idx_task_claim' && filter.status === TaskStatus.SUCCESS)
    return [
      ...filtersOf({ ...filter, status: null }),
      sql`${task.id} NOT IN (SELECT id FROM (SELECT DISTINCT ${other.id.as('id')} FROM ${other.by('idx_task_push')}
        WHERE ${isNot(other.status, TaskStatus.SUCCESS)}) unfinished)`,
    ];
  if (index === 'idx_task_push' && filter.partnerOrgId !== null)
    return [
      ...filtersOf({ ...filter, partnerOrgId: null }),
      sql`(SELECT ${other.partnerOrgId} FROM ${other.by('PRIMARY')} WHERE ${other.id} = ${task.id}) = ${filter.partnerOrgId}`,
    ];
  return filtersOf(filter);
}

function filtersOf(filter: TaskFilter): (Statement | null)[] {
  const { taskCode, businessKey, pushId, status, stopped, stages, partnerOrgId, taskType } = filter;
  return [
    taskCode === null ? null : sql`${task.taskCode} = ${taskCode}`,
    businessKey === null ? null : sql`${task.businessKey} = ${businessKey}`,
    pushId === null ? null : sql`${task.pushId} = ${pushId}`,
    status === null ? null : is(task.status, status),
    stopped === null ? null : stopped ? isStopped(task) : sql`NOT ${isStopped(task)}`,
    stages === null ? null : sql`${task.stage} IN (${stages})`,
    taskType === null ? null : sql`${task.taskType} = ${taskType}`,
    partnerOrgId === null ? null : sql`${task.partnerOrgId} = ${partnerOrgId}`,
  ];
}

/** Each held slot lists the ids of its running tasks (ENG-5), so no index on the status is needed. */
async function listRunningIds(db: Db, { stages, partnerOrgId }: TaskFilter): Promise<string[]> {
  const slots = await db.many<{ taskIds: readonly string[] | null }>(
    sql`SELECT ${pick(stageSlot, 'taskIds')} FROM ${stageSlot} WHERE ${stageSlot.holder} IS NOT NULL
       ${stages === null ? sql`` : sql`AND ${stageSlot.stage} IN (${stages})`}
       ${partnerOrgId === null ? sql`` : sql`AND ${stageSlot.partnerOrgId} = ${partnerOrgId}`}`,
  );
  return slots.flatMap((slot) => slot.taskIds ?? []);
}

export type ListedOutcome = Picked<
  typeof outcome,
  | 'platformStationId'
  | 'runningAttempt'
  | 'outcome'
  | 'scopeCount'
  | 'errorCode'
  | 'errorMessage'
  | 'errorValues'
  | 'createTime'
>;

/** The outcome of each account in a refresh (ACC-13). */
export async function listAccountOutcomes(db: Db, taskId: string, limit: number): Promise<ListedOutcome[]> {
  return db.many(
    sql`SELECT ${pick(outcome, 'platformStationId', 'runningAttempt', 'outcome', 'scopeCount', 'errorCode')},
            ${pick(outcome, 'errorMessage', 'errorValues', 'createTime')}
       FROM ${outcome} WHERE ${outcome.taskId} = ${taskId} ORDER BY ${outcome.platformStationId}, ${outcome.id}
       LIMIT ${limit}`,
  );
}

/** Whether a stop was requested that the worker has not carried out yet (ENG-14). */
export async function isStopRequested(db: Db, taskId: string): Promise<boolean> {
  return (
    (await db.maybeOne(
      sql`SELECT ${stopRequest.taskId} FROM ${stopRequest}
    WHERE ${stopRequest.taskId} = ${taskId}`,
    )) !== null
  );
}
