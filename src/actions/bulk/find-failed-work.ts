/**
 * Finds the items for the preview of a bulk retry (BLK-4): pushed rows that failed, each with the task in which it
 * failed, and then the other failed tasks. Rows that were refused, cancelled or replaced are left out, because
 * running their task again does not help.
 *
 * A pushed row is one bill of a push. The items are yielded page by page.
 */

import { RETRIED_STAGES } from '../../domain/bulk/retried-stages.ts';
import { BEFORE_FIRST_ID } from '../../domain/ids.ts';
import { Place } from '../../domain/pushes/place.ts';
import { failedTaskCodeOf, type TracedRow } from '../../domain/pushes/row-trace.ts';
import type { StageName } from '../../domain/tasks/stage.ts';
import type { NewItem } from '../../store/bulk/bulk-actions.ts';
import type { Db } from '../../store/db.ts';
import { listTracedRows } from '../../store/pushes/row-traces.ts';
import {
  listPermanentlyFailedTasks,
  listPushesOfStation,
  listPushesWithFailures,
  listTasksByCode,
  type RetriableTask,
} from '../../store/tasks/failed-work.ts';
import { findRetryObstacle } from './retry-obstacle.ts';

const PAGE_SIZE = 1_000;
const FAILED_PLACES = [
  Place.STATION_FAILED,
  Place.DIFF_FAILED,
  Place.ACCOUNT_FAILED,
  // The refresh of the bill's account failed three times, and its task continued without this account.
  Place.SKIPPED,
  Place.SNAPSHOT_FAILED,
];

/** Which failed work the user wants to retry. Null accepts any value. */
export interface FailedWorkFilter {
  readonly partnerOrgId: string | null;
  readonly pushId: string | null;
  readonly station: { readonly partnerOrgId: string; readonly partnerStationNo: string } | null;
  /** Why the row failed. This is also the error code of its task. */
  readonly reason: string | null;
  readonly stage: StageName | null;
}

export async function* findFailedWork(db: Db, filter: FailedWorkFilter): AsyncGenerator<NewItem[]> {
  const listedTaskIds = new Set<string>();
  for (const pushId of await listPushes(db, filter))
    for await (const rows of listFailedRows(db, pushId, filter)) {
      const items = await withTheirTasks(db, rows, filter);
      for (const item of items) listedTaskIds.add(item.task!.taskId);
      yield items;
    }
  // A task is matched to a station only through its pushed rows.
  if (filter.station === null) yield* listOtherTasks(db, filter, listedTaskIds);
}

async function listPushes(
  db: Db,
  { pushId, station, partnerOrgId }: FailedWorkFilter,
): Promise<readonly string[]> {
  if (pushId !== null) return [pushId];
  return station === null ? listPushesWithFailures(db, partnerOrgId) : listPushesOfStation(db, station);
}

async function* listFailedRows(
  db: Db,
  pushId: string,
  { reason, station }: FailedWorkFilter,
): AsyncGenerator<TracedRow[]> {
  let afterRowNo = 0;
  for (;;) {
    const rows = await listTracedRows(db, pushId, {
      places: FAILED_PLACES,
      reason,
      reached: null,
      stationSelection: null,
      afterRowNo,
      limit: PAGE_SIZE,
    });
    yield rows.filter((row) => station === null || row.partnerStationNo === station.partnerStationNo);
    if (rows.length < PAGE_SIZE) return;
    afterRowNo = rows.at(-1)!.rowNo;
  }
}

/** Makes an item of each row and the task in which it failed. Drops rows whose task is gone or fails the filter. */
async function withTheirTasks(
  db: Db,
  rows: readonly TracedRow[],
  { partnerOrgId, stage }: FailedWorkFilter,
): Promise<NewItem[]> {
  const codes = [...new Set(rows.flatMap((row) => failedTaskCodeOf(row) ?? []))];
  const tasks = new Map((await listTasksByCode(db, codes)).map((task) => [task.taskCode, task]));
  return rows.flatMap((row): NewItem[] => {
    const task = tasks.get(failedTaskCodeOf(row) ?? '');
    if (task === undefined || (stage !== null && task.stage !== stage)) return [];
    // The given push may belong to another partner.
    if (partnerOrgId !== null && task.partnerOrgId !== partnerOrgId) return [];
    const { partnerStationNo, billYearMonth, rent: amount, pushId, rowNo: pushRowNo } = row;
    return [itemOf(task, { partnerStationNo, billYearMonth, amount }, { pushId, pushRowNo }, row.place)];
  });
}

/** Permanently failed tasks that were not already listed with one of their rows. */
async function* listOtherTasks(
  db: Db,
  { partnerOrgId, pushId, reason, stage }: FailedWorkFilter,
  listedTaskIds: ReadonlySet<string>,
): AsyncGenerator<NewItem[]> {
  const stages = RETRIED_STAGES.filter((one) => stage === null || one === stage);
  if (stages.length === 0) return;
  let afterId = BEFORE_FIRST_ID;
  for (;;) {
    const taskFilter = { stages, partnerOrgId, pushId, errorCode: reason };
    const tasks = await listPermanentlyFailedTasks(db, taskFilter, { afterId, limit: PAGE_SIZE });
    const others = tasks.filter((task) => !listedTaskIds.has(task.id));
    const noBill = { partnerStationNo: null, billYearMonth: null, amount: '0.00' };
    yield others.map((task) => itemOf(task, noBill, { pushId: null, pushRowNo: null }, null));
    if (tasks.length < PAGE_SIZE) return;
    afterId = tasks.at(-1)!.id;
  }
}

/** The item stores the task's attempt, so that a later run is noticed. `obstacle` says why it cannot be retried. */
function itemOf(
  task: RetriableTask,
  shown: Pick<NewItem, 'partnerStationNo' | 'billYearMonth' | 'amount'>,
  row: { readonly pushId: string | null; readonly pushRowNo: number | null },
  place: number | null,
): NewItem {
  return {
    obstacle: findRetryObstacle(task, task.runningAttempt, place),
    partnerOrgId: task.partnerOrgId,
    ...shown,
    task: { taskId: task.id, taskAttempt: task.runningAttempt, ...row },
  };
}
