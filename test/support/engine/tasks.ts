/**
 * Reads and changes rows of the task table. Columns are named by the properties of the entity, so that the compiler finds
 * every use of a column that is renamed.
 */
import { TaskStatus } from '../../../src/domain/tasks/task-status.ts';
import type { Db } from '../../../src/store/db.ts';
import { Task } from '../../../src/store/entities/engine.ts';
import type { SqlValue } from '../../../src/store/statement.ts';
import { AS, columnNames, joined, pick, type Statement, sql, where } from '../../../src/store/statement.ts';
import { TASK_COLUMNS, type TaskRow } from '../../../src/store/tasks/tasks.ts';
import { FOR_SHARE } from '../database/shared-lock.ts';
import { Handovers, Tasks } from '../database/tables.ts';

type Property = keyof (typeof Task)['~entity'] & string;
/** A list means any of these values. A statement is the rest of a condition: `` sql`> NOW(3)` `` */
export type TaskFilter = { readonly [Name in Property]?: SqlValue | Statement };
/** An expression is given as a statement. Objects are stored as JSON. */
export type TaskChanges = { readonly [Name in Property]?: SqlValue | Statement | object };

/** A task as a test sees it; `claimable` is 1 if a worker may take it as soon as it is due. */
export type StoredTask<Data = unknown> = Omit<TaskRow, 'taskData'> & {
  readonly taskData: Data;
  readonly claimable: number | null;
  readonly claimsWithoutProgress: number;
  readonly outageSince: string | null;
};

/** The statuses of tasks that continue automatically or wait for a person. */
export const UNFINISHED = [TaskStatus.PENDING, TaskStatus.RUNNING, TaskStatus.FAILED];

/** In the order in which they were created. */
export async function listTasks<Data = unknown>(
  db: Db,
  filter: TaskFilter = {},
): Promise<StoredTask<Data>[]> {
  return db.many<StoredTask<Data>>(
    sql`SELECT ${TASK_COLUMNS}, ${pick(Tasks, 'claimable', 'claimsWithoutProgress', 'outageSince')}
          FROM ${Tasks} ${conditionsOf(filter)} ORDER BY ${Tasks.id}`,
  );
}

/** @throws Error if there is no such task, or more than one */
export async function getTask<Data = unknown>(db: Db, filter: TaskFilter): Promise<StoredTask<Data>> {
  const [task, ...others] = await listTasks<Data>(db, filter);
  if (task === undefined || others.length > 0)
    throw new Error(`${others.length + (task === undefined ? 0 : 1)} tasks are ${JSON.stringify(filter)}`);
  return task;
}

/** For statements on the rows that refer to tasks. */
export async function listTaskIds(db: Db, filter: TaskFilter): Promise<string[]> {
  return (await listTasks(db, filter)).map(({ id }) => id);
}

export async function countTasks(db: Db, filter: TaskFilter = {}): Promise<number> {
  const { tasks } = await db.one(
    sql`SELECT COUNT(*) ${AS.text('tasks')} FROM ${Tasks} ${conditionsOf(filter)}`,
  );
  return Number(tasks);
}

/** Counts the tasks whose rows no transaction has locked. */
export async function countUnlockedTasks(db: Db): Promise<number> {
  return (await db.many(sql`SELECT * FROM ${Tasks} ${FOR_SHARE} SKIP LOCKED`)).length;
}

/** Counts the tasks that run or can be claimed, and the handovers that have no task yet. */
export async function countOpenWork(db: Db): Promise<number> {
  const { open } = await db.one(sql`SELECT (SELECT COUNT(*) FROM ${Tasks}
              WHERE ${Tasks.claimable} = 1 OR ${Tasks.status} = ${TaskStatus.RUNNING})
             + (SELECT COUNT(*) FROM ${Handovers} WHERE ${Handovers.messageTaskId} = 0) ${AS.text('open')}`);
  return Number(open);
}

/** The statement that locks the rows of these tasks, for a transaction or for `holdRows`. */
export function lockStatement(filter: TaskFilter): Statement {
  return sql`SELECT ${Tasks.id} FROM ${Tasks} ${conditionsOf(filter)} FOR UPDATE`;
}

/** A condition for triggers: the task with this id has been claimed exactly once. */
export function inFirstRun(taskId: Statement): Statement {
  return sql`1 = (SELECT ${Tasks.runningAttempt} FROM ${Tasks} WHERE ${Tasks.id} = ${taskId})`;
}

/** @returns the number of tasks that match the filter */
export async function changeTasks(db: Db, filter: TaskFilter, changes: TaskChanges): Promise<number> {
  const set = joined(
    Object.entries(changes).map(([name, value]) => sql`${column(name)} = ${storable(value)}`),
    ', ',
  );
  return db.change(sql`UPDATE ${Tasks} SET ${set} ${conditionsOf(filter)}`);
}

/** Sets the due time of the tasks to now, so that a test need not wait for it. */
export function makeTasksDue(db: Db, filter: TaskFilter = {}): Promise<number> {
  return changeTasks(db, filter, { nextExecuteTime: sql`NOW(3)` });
}

/** @returns the number of removed tasks */
export function removeTasks(db: Db, filter: TaskFilter = {}): Promise<number> {
  return db.change(sql`DELETE FROM ${Tasks} ${conditionsOf(filter)}`);
}

function conditionsOf(filter: TaskFilter): Statement {
  return where(
    Object.entries(filter).map(([name, value]) => {
      if (value === null) return sql`${column(name)} IS NULL`;
      if (typeof value === 'object' && 'text' in value) return sql`${column(name)} ${value}`;
      return Array.isArray(value) ? sql`${column(name)} IN (${value})` : sql`${column(name)} = ${value}`;
    }),
  );
}

const column = (property: string): Statement => columnNames(Task, property as Property);

function storable(value: SqlValue | Statement | object): SqlValue | Statement {
  const isJson =
    typeof value === 'object' && value !== null && !('text' in value) && !(value instanceof Date);
  return isJson ? JSON.stringify(value) : (value as SqlValue | Statement);
}
