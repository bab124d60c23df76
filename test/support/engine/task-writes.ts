/** For tests of single statements on tasks: which rows a statement finds, and which columns it writes. */

import { expect } from 'chai';
import { TaskStatus } from '../../../src/domain/tasks/task-status.ts';
import type { Db } from '../../../src/store/db.ts';
import { makeTask, makeTasks, type TaskColumns } from './engine.ts';
import { listTasks, removeTasks, type StoredTask } from './tasks.ts';

const LONG_AGO = '2020-01-01 00:00:00.000';

/** A running task with a value in each column that a write may reset or must keep. */
const WITH_HISTORY: TaskColumns = {
  status: TaskStatus.RUNNING,
  final_result: 'RUNNING',
  retry_count: 2,
  running_attempt: 4,
  crash_count: 1,
  claims_without_progress: 3,
  manually_due: 1,
  slot_no: 1,
  slot_fence: '5',
  worker: 'earlier',
  error_code: 'EARLIER',
  error_message: 'earlier',
  result: '{"step": 1}',
  busy_since: LONG_AGO,
  outage_since: LONG_AGO,
  next_execute_time: LONG_AGO,
  started_time: LONG_AGO,
  finished_time: LONG_AGO,
  update_time: LONG_AGO,
};

/** In the result of `columnsWrittenBy`: the time of the write. */
export const NOW = 0;

/**
 * Replaces all tasks by two equal ones, and runs the write for the first. The second must stay as it is.
 * @returns the columns that have changed, without derived ones. Times are milliseconds after the write.
 */
export async function columnsWrittenBy(
  db: Db,
  write: (task: StoredTask) => Promise<unknown>,
  columns: TaskColumns = {},
): Promise<Record<string, unknown>> {
  await removeTasks(db);
  await makeTasks(db, ['written', 'other'], { ...WITH_HISTORY, ...columns });
  const [before, otherBefore] = await listTasks(db);
  await write(before!);
  const [after, otherAfter] = await listTasks(db);
  expect(changesBetween(otherBefore!, otherAfter!), 'another task').to.deep.equal({});
  const { updateTime, ...changes } = changesBetween(before!, after!);
  expect(updateTime === NOW, 'a change sets the update time').to.equal(Object.keys(changes).length > 0);
  return changes;
}

function changesBetween(before: StoredTask, after: StoredTask): Record<string, unknown> {
  const { claimable: _claimable, outageS: _outageS, ...stored } = after;
  const msAfterWrite = (time: unknown) => Date.parse(`${time}Z`) - Date.parse(`${after.updateTime}Z`);
  return Object.fromEntries(
    Object.entries(stored)
      .filter(([name, value]) => JSON.stringify(value) !== JSON.stringify(before[name as keyof StoredTask]))
      .map(([name, value]) => [
        name,
        /(Time|Since)$/.test(name) && value !== null ? msAfterWrite(value) : value,
      ]),
  );
}

/** Creates one task for each code, with the shared columns and its own. @returns their ids */
export async function makeTaskVariants(
  db: Db,
  shared: TaskColumns,
  variants: Record<string, TaskColumns>,
): Promise<string[]> {
  const ids = [];
  for (const [code, own] of Object.entries(variants))
    ids.push(await makeTask(db, code, { ...shared, ...own }));
  return ids;
}

/** Variants whose codes are the names of their statuses. */
export const EACH_STATUS = Object.fromEntries(
  Object.entries(TaskStatus).map(([name, status]) => [name, { status }]),
);

export function codesOf(tasks: readonly { readonly taskCode: string }[]): string[] {
  return tasks.map((task) => task.taskCode);
}
