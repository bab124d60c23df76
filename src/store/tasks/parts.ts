/** Statements on the parts of a divided task (ENG-23). A part has the business key of its whole. */

import { Activation, TaskStatus } from '../../domain/tasks/task-status.ts';
import type { Db } from '../db.ts';
import { StageSlot, Task, TaskStopRequest } from '../entities/engine.ts';
import { PartnerTable } from '../entities/partner.ts';
import { AS, alias, is, isNot, pick, sql } from '../statement.ts';
import type { Lane } from './slots.ts';
import { isUnfinished } from './task-conditions.ts';
import type { TaskRow } from './tasks.ts';

const t = alias(Task, 't');
const tasks = alias(Task);
const partner = alias(PartnerTable, 'p');
const request = alias(TaskStopRequest, 'r');
const slot = alias(StageSlot);

/** A part that has failed, is stopped, or belongs to a paused partner is not under way. */
const IS_UNDER_WAY = sql`(${is(t.status, TaskStatus.RUNNING)}
  OR ${is(t.status, TaskStatus.PENDING)} AND ${t.activation} = ${Activation.ACTIVE}
     AND NOT EXISTS (SELECT 1 FROM ${partner} WHERE ${partner.partnerOrgId} = ${t.partnerOrgId} AND ${partner.paused} = 1))`;

const partsOf = (whole: string) => sql`${t.by('idx_task_business_key')}
  WHERE ${t.businessKey} = ${whole} AND ${t.taskCode} <> ${whole}`;

/** The parts that have not succeeded. */
export function listParts(db: Db, whole: string) {
  return db.many(
    sql`SELECT ${pick(t, 'id', 'status')}, ${isUnfinished(t)} ${AS.numeric('isUnfinished')}, ${IS_UNDER_WAY} ${AS.numeric('isUnderWay')}
          FROM ${partsOf(whole)} AND ${isNot(t.status, TaskStatus.SUCCESS)}`,
  );
}

/** Begins with the newest, so that the parts that have ended are seldom read. */
export async function isOtherPartUnderWay(db: Db, whole: string, partId: string): Promise<boolean> {
  const other = sql`SELECT 1 FROM ${partsOf(whole)} AND ${t.id} <> ${partId} AND ${IS_UNDER_WAY} ORDER BY ${t.id} DESC LIMIT 1`;
  return (await db.maybeOne(other)) !== null;
}

/** One statement reads both kinds of stop, because a request is removed when it is carried out. */
export function findWhole(db: Db, whole: string) {
  return db.maybeOne(
    sql`SELECT ${pick(t, 'status', 'taskData')}, (${t.activation} <> ${Activation.ACTIVE}
               OR EXISTS (SELECT 1 FROM ${request} WHERE ${request.taskId} = ${t.id})) ${AS.numeric('isStopped')}
          FROM ${t} WHERE ${t.taskCode} = ${whole}`,
  );
}

/** Leaves out the task's data, because all its parts wait for this lock. */
export function lockWhole(db: Db, whole: string) {
  return db.maybeOne(
    sql`SELECT ${pick(t, 'id', 'partnerOrgId')} FROM ${t} WHERE ${t.taskCode} = ${whole} FOR UPDATE`,
  );
}

/** For polling: unlike `findTaskByCode`, it leaves out the task's data, which can be large. */
export function findTaskState(db: Db, taskCode: string) {
  return db.one(
    sql`SELECT ${pick(t, 'id', 'status', 'runningAttempt')} FROM ${t} WHERE ${t.taskCode} = ${taskCode}`,
  );
}

/** Such a task is kept for ever, so at its end it gives up data that nobody needs any more. */
export async function replaceDataIfRunning(
  db: Db,
  { id, runningAttempt }: TaskRow,
  data: object,
): Promise<void> {
  await db.changeExactly(
    1,
    'replacing the data of a task',
    sql`UPDATE ${tasks} SET ${tasks.taskData} = ${JSON.stringify(data)}
         WHERE ${tasks.id} = ${id} AND ${is(tasks.status, TaskStatus.RUNNING)} AND ${tasks.runningAttempt} = ${runningAttempt}`,
  );
}

export async function makeDueIfPending(db: Db, id: string): Promise<void> {
  await db.change(
    sql`UPDATE ${tasks} SET ${tasks.nextExecuteTime} = NOW(3) WHERE ${tasks.id} = ${id} AND ${is(tasks.status, TaskStatus.PENDING)}`,
  );
}

export async function countSlots(db: Db, { stage, partnerOrgId }: Lane): Promise<number> {
  const { count } = await db.one(
    sql`SELECT COUNT(*) ${AS.text('count')} FROM ${slot}
         WHERE ${slot.stage} = ${stage} AND ${slot.partnerOrgId} = ${partnerOrgId} AND ${slot.retired} = 0`,
  );
  return Number(count);
}
