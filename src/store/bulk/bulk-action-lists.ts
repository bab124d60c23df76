/**
 * The list of bulk actions: the progress of each, in items and in CNY, and the result of each item.
 *
 * An item is one bill to verify or to retry. It is pending, done, or left out for a reason. A started action has one
 * task, which gives it its status; a preview has none.
 */

import type { BulkActionKind } from '../../domain/bulk/bulk-action.ts';
import {
  addUpGroups,
  bulkActionTaskCode,
  ItemState,
  type ItemStateName,
  type ItemSum,
  type ItemSums,
} from '../../domain/bulk/bulk-action.ts';
import { type PlaceName, placeName } from '../../domain/pushes/place.ts';
import { TaskStatus } from '../../domain/tasks/task-status.ts';
import type { Db } from '../db.ts';
import { BulkAction, BulkActionItem } from '../entities/bulk.ts';
import { Task, TaskStopRequest } from '../entities/engine.ts';
import { PartnerBill } from '../entities/income.ts';
import { PushedRowPlace } from '../entities/push.ts';
import { wanted } from '../ledger/bill-page.ts';
import { lacksProposalColumn } from '../ledger/worth.ts';
import { findIdPage, type IdPageRequest } from '../lists/id-page.ts';
import { loadRows } from '../lists/load-rows.ts';
import { stationNamesIn } from '../lists/month-names.ts';
import { joinByStationNo, mappedStationColumn } from '../lists/names.ts';
import { numbersOfSelection } from '../lists/of-stations.ts';
import { AS, alias, is, narrowed, outerAlias, pick, sql, where } from '../statement.ts';
import { presentNoOf } from '../stations/number-changes.ts';
import { textInSql } from '../text-in-sql.ts';
import { STORED_GROUPS, sumItems } from './item-sums.ts';

const stopRequest = alias(TaskStopRequest, 'r');
const rowPlace = alias(PushedRowPlace, 'w');
const bulkAction = alias(BulkAction, 'a');
const bill = alias(PartnerBill, 'shown_bill');
const item = alias(BulkActionItem, 'i');
const task = outerAlias(Task, 't');

/** The current places of the bills whose tasks the bulk retry has already run again. */
export async function sumRetriedPlaces(
  db: Db,
  actionId: string,
): Promise<(ItemSum & { readonly place: PlaceName })[]> {
  const rows = await db.many(
    sql`SELECT ${pick(rowPlace, 'place')}, COUNT(*) ${AS.text('items')}, SUM(${item.amount}) ${AS.text('amount')}
            FROM ${item.by('idx_bulk_item_state')}
            STRAIGHT_JOIN ${rowPlace.by('PRIMARY')}
              ON ${rowPlace.pushId} = ${item.pushId} AND ${rowPlace.rowNo} = ${item.pushRowNo}
           WHERE ${item.actionId} = ${actionId} AND ${is(item.state, ItemState.DONE)} GROUP BY ${rowPlace.place}
           ORDER BY ${rowPlace.place}`,
  );
  return rows.map(({ place, items, amount }) => ({ place: placeName(place), items: Number(items), amount }));
}

const STOP_REQUESTED = sql`EXISTS (SELECT 1 FROM ${stopRequest} WHERE ${stopRequest.taskId} = ${task.id})`;

/**
 * Leaves out previews whose items are not all stored yet. An action's task is found by its code, which `textInSql`
 * builds in SQL from the action's id. `narrowed` only tells the compiler the types of the JSON columns.
 */
async function loadActions(db: Db, ids: readonly string[]) {
  const rows = await loadRows(
    db,
    ids,
    sql`SELECT ${pick(bulkAction, 'id', 'kind', 'createdBy', 'createTime', 'startedBy', 'startTime', 'reason')},
               ${narrowed<{ chosenBy: Record<string, string> }>(sql`${pick(bulkAction, 'chosenBy')}`)},
               ${pick(task, 'status', 'activation', 'claimable', 'finishedTime')}, ${STORED_GROUPS},
               ${pick(task, 'errorCode', 'errorMessage', 'errorValues')},
               ${narrowed<{ stopRequested: string; result: ItemSums | null }>(
                 sql`${STOP_REQUESTED} ${AS.text('stopRequested')}, ${pick(task, 'result')}`,
               )}
          FROM ${bulkAction}
          LEFT JOIN ${task} ON ${task.taskCode} = ${textInSql(bulkActionTaskCode, bulkAction.id)}
         WHERE ${bulkAction.id} IN (${ids}) AND ${bulkAction.isComplete} = 1`,
  );
  const actions = [];
  for (const { itemGroups, ...action } of rows) {
    // A finished action has its sums in the result of its task. One of an earlier release has no other stored sums.
    const finalSums = action.status === TaskStatus.SUCCESS ? action.result : null;
    const sums = finalSums ?? (itemGroups === null ? await sumItems(db, action.id) : addUpGroups(itemGroups));
    actions.push({ ...action, sums });
  }
  return actions;
}

export type ListedAction = Awaited<ReturnType<typeof loadActions>>[number];

export async function findListedAction(db: Db, actionId: string): Promise<ListedAction | null> {
  return (await loadActions(db, [actionId]))[0] ?? null;
}

/** Without previews that nobody has confirmed. */
export async function listStartedActions(
  db: Db,
  { kind, startedBy }: { readonly kind: BulkActionKind | null; readonly startedBy: string | null },
  page: IdPageRequest,
) {
  const filters = [
    sql`${bulkAction.startTime} IS NOT NULL`,
    kind === null ? null : is(bulkAction.kind, kind),
    startedBy === null ? null : sql`${bulkAction.startedBy} = ${startedBy}`,
  ];
  const { ids, nextCursor } = await findIdPage(db, { from: bulkAction, id: bulkAction.id }, filters, page);
  return { items: await loadActions(db, ids), nextCursor };
}

/** Properties that are null do not filter. */
export interface ItemFilter {
  readonly state: ItemStateName | null;
  readonly reason: string | null;
  /** The id of a stored list of stations. */
  readonly stationSelection: string | null;
}

export interface ItemPageRequest {
  /** The last item of the previous page; 0 for the first page. */
  readonly afterItemNo: number;
  readonly limit: number;
}

/** In the order in which they are changed. */
export async function listItems(db: Db, actionId: string, filter: ItemFilter, page: ItemPageRequest) {
  // Only items that were left out have a reason.
  const state = filter.state ?? (filter.reason === null ? null : 'LEFT_OUT');
  const index = state === null ? item.by('PRIMARY') : item.by('idx_bulk_item_state');
  // `numbersOfSelection` is a subquery with the stations of the selection; `wanted` names its columns.
  const conditions = [
    sql`${item.actionId} = ${actionId} AND ${item.itemNo} > ${page.afterItemNo}`,
    state === null ? null : sql`${item.state} = ${ItemState[state]}`,
    filter.reason === null ? null : is(item.reason, filter.reason),
    filter.stationSelection === null
      ? null
      : sql`(${item.partnerOrgId}, ${item.partnerStationNo}) IN
          (SELECT ${wanted.partnerOrgId}, ${wanted.partnerStationNo}
             FROM ${numbersOfSelection(filter.stationSelection)})`,
  ];
  // The page is cut before the names are joined. The subquery is named `i` like its table, so `item` fits both.
  const rows = await db.many(
    sql`SELECT ${pick(item, 'itemNo', 'state', 'reason', 'partnerOrgId', 'billYearMonth', 'amount')},
               ${pick(item, 'partnerBillId', 'differenceStatus', 'pushId', 'pushRowNo', 'endTime')},
               (SELECT ${bill.rent} FROM ${bill.by('PRIMARY')} WHERE ${bill.id} = ${item.partnerBillId}
                   AND ${bill.acceptNo} = ${item.acceptNo}) ${AS.textOrNull('partnerRent')},
               ${stationNamesIn(item.billYearMonth)}, ${mappedStationColumn}, ${lacksProposalColumn(item.partnerBillId, item.amount)}
          FROM (SELECT * FROM ${index} ${where(conditions)} ORDER BY ${item.itemNo}
                 LIMIT ${page.limit + 1}) i
          ${joinByStationNo(item.partnerOrgId, presentNoOf(item.partnerOrgId, item.partnerStationNo))} ORDER BY ${item.itemNo}`,
  );
  const items = rows.slice(0, page.limit);
  return { items, nextCursor: rows.length > page.limit ? String(items.at(-1)!.itemNo) : null };
}
