/**
 * Statements on bulk actions and their items. The lists for people are in `bulk-action-lists.ts`.
 *
 * An action begins as a preview: `insertPreview`, `insertItems`, `completePreview`. A user confirms it with
 * `startAction`. A task then repeats `listPendingItems` and `endItems` until no item is pending.
 */

import { type BulkActionKind, ItemState } from '../../domain/bulk/bulk-action.ts';
import type { DifferenceStatus } from '../../domain/ledger/difference.ts';
import type { RowChoice } from '../../domain/tasks/parts.ts';
import { readClock } from '../clock.ts';
import type { Db } from '../db.ts';
import { BulkAction, BulkActionItem } from '../entities/bulk.ts';
import { alias, assign, insertInto, is, narrowed, pick, type RowOf, sql } from '../statement.ts';
import type { Transaction } from '../transaction.ts';
import { countEndedItems, recountItems } from './item-sums.ts';

// An alias without an SQL name writes its columns without a prefix. It is for statements on a single table.
const actions = alias(BulkAction);
const itemTable = alias(BulkActionItem);
const action = alias(BulkAction, 'a');
const actionItem = alias(BulkActionItem, 'i');

const CHOSEN_BY = narrowed<{ chosenBy: Record<string, string> }>(pick(action, 'chosenBy'));

/** Runs in the caller's transaction. The preview stays invisible until `completePreview`. @returns its id */
export async function insertPreview(
  db: Db,
  preview: { readonly kind: BulkActionKind; readonly chosenBy: object; readonly createdBy: string },
): Promise<string> {
  return db.insert(
    insertInto(BulkAction, {
      kind: preview.kind,
      chosenBy: JSON.stringify(preview.chosenBy),
      createdBy: preview.createdBy,
    }),
  );
}

/** @returns the number of its items; null unless the preview is incomplete */
export async function lockBegunPreview(db: Db, id: string): Promise<{ readonly items: number } | null> {
  const isBegun = sql`${action.id} = ${id} AND ${action.isComplete} = 0`;
  if ((await db.maybeOne(sql`SELECT 1 FROM ${action} WHERE ${isBegun} FOR UPDATE`)) === null) return null;
  const last = await db.maybeOne(
    sql`SELECT ${pick(actionItem, 'itemNo')} FROM ${actionItem.by('PRIMARY')}
         WHERE ${actionItem.actionId} = ${id} ORDER BY ${actionItem.itemNo} DESC LIMIT 1`,
  );
  return { items: last?.itemNo ?? 0 };
}

/** The filters of this user's preview, also of an incomplete one. */
export async function findChoice(db: Db, id: string, kind: BulkActionKind, createdBy: string) {
  const found = await db.maybeOne(
    sql`SELECT ${CHOSEN_BY} FROM ${action}
         WHERE ${action.id} = ${id} AND ${is(action.kind, kind)} AND ${action.createdBy} = ${createdBy}`,
  );
  return found?.chosenBy ?? null;
}

export async function completePreview(db: Db, actionId: string): Promise<void> {
  await recountItems(db, actionId);
  await db.changeExactly(
    1,
    'completing a preview',
    sql`UPDATE ${action} SET ${action.isComplete} = 1
    WHERE ${action.id} = ${actionId}`,
  );
}

const PREVIEW_KEPT = sql`INTERVAL 1 DAY`;
const PREVIEWS_AT_ONCE = 20;
const ITEMS_REMOVED_AT_ONCE = 5_000;

/**
 * Removes some previews that were never started, including incomplete ones of a process that died. Removes nothing
 * while the clocks disagree, because ages are unknown then (RET-1).
 */
export async function removeOldPreviews(db: Db): Promise<void> {
  if (!(await readClock(db)).agrees) return;
  const old = await db.many(
    sql`SELECT ${pick(action, 'id')} FROM ${action.by('idx_bulk_action_started')}
         WHERE ${action.startTime} IS NULL AND ${action.createTime} < NOW(3) - ${PREVIEW_KEPT}
         LIMIT ${PREVIEWS_AT_ONCE}`,
  );
  for (const { id } of old) await removePreview(db, id);
}

/** Does not remove an action that was started. */
export async function removePreview(db: Db, id: string): Promise<void> {
  // Hide the preview first, so that it cannot be started any more.
  const hide = sql`UPDATE ${action} SET ${action.isComplete} = 0
    WHERE ${action.id} = ${id} AND ${action.startTime} IS NULL`;
  if ((await db.change(hide)) === 0) return;
  const deleteSomeItems = sql`DELETE FROM ${itemTable}
    WHERE ${itemTable.actionId} = ${id} LIMIT ${ITEMS_REMOVED_AT_ONCE}`;
  let removed: number;
  do {
    removed = await db.change(deleteSomeItems);
  } while (removed === ITEMS_REMOVED_AT_ONCE);
  await db.change(sql`DELETE FROM ${actions} WHERE ${actions.id} = ${id} AND ${actions.startTime} IS NULL`);
}

/** The target that an item changes, with the values that the user saw. */
export interface NewItem {
  /** Why the item is left out from the start; null if it is to be changed. */
  readonly obstacle: string | null;
  readonly partnerOrgId: string;
  readonly partnerStationNo: string | null;
  readonly billYearMonth: string | null;
  /** CNY. */
  readonly amount: string;
  /** Set in a bulk verification. */
  readonly bill?: ShownBill;
  /** Set in a bulk retry. */
  readonly task?: ShownTask;
}

export interface ShownBill {
  readonly partnerBillId: string;
  readonly acceptNo: string;
  readonly dataVersion: string;
  /** A hash of the verification and comparison that the preview showed. */
  readonly shown: string;
  readonly diffStatus: DifferenceStatus | null;
}

export interface ShownTask {
  readonly taskId: string;
  readonly taskAttempt: number;
  readonly pushId: string | null;
  readonly pushRowNo: number | null;
}

/** The items get consecutive numbers, beginning with `firstItemNo`. */
export async function insertItems(
  db: Db,
  actionId: string,
  firstItemNo: number,
  items: readonly NewItem[],
): Promise<void> {
  if (items.length === 0) return;
  const rows = items.map(({ obstacle, bill, task, ...item }, index) => ({
    actionId,
    itemNo: firstItemNo + index,
    state: obstacle === null ? ItemState.PENDING : ItemState.LEFT_OUT,
    reason: obstacle,
    partnerOrgId: item.partnerOrgId,
    partnerStationNo: item.partnerStationNo,
    billYearMonth: item.billYearMonth,
    amount: item.amount,
    partnerBillId: bill?.partnerBillId ?? null,
    acceptNo: bill?.acceptNo ?? null,
    dataVersion: bill?.dataVersion ?? null,
    shown: bill?.shown ?? null,
    differenceStatus: bill?.diffStatus ?? null,
    taskId: task?.taskId ?? null,
    taskAttempt: task?.taskAttempt ?? null,
    pushId: task?.pushId ?? null,
    pushRowNo: task?.pushRowNo ?? null,
  }));
  await db.changeExactly(items.length, 'keeping the items of a preview', insertInto(BulkActionItem, rows));
}

/** `startedBy` is null while the action is still a preview. */
export type StoredAction = RowOf<typeof ACTION_COLUMNS>;

const ACTION_COLUMNS = pick(action, 'id', 'kind', 'chosenBy', 'startedBy', 'reason');

export async function findBulkAction(db: Db, actionId: string): Promise<StoredAction | null> {
  return db.maybeOne(
    sql`SELECT ${ACTION_COLUMNS} FROM ${action} WHERE ${action.id} = ${actionId} AND ${action.isComplete} = 1`,
  );
}

export async function lockBulkAction(db: Db, actionId: string) {
  return db.maybeOne(
    sql`SELECT ${ACTION_COLUMNS}, ${CHOSEN_BY} FROM ${action}
         WHERE ${action.id} = ${actionId} AND ${action.isComplete} = 1 FOR UPDATE`,
  );
}

/** Starts an action that this transaction has locked. */
export async function startAction(
  db: Db,
  actionId: string,
  start: { readonly startedBy: string; readonly reason: string | null },
): Promise<void> {
  await db.changeExactly(
    1,
    'starting a bulk action',
    sql`UPDATE ${action} SET ${action.startedBy} = ${start.startedBy}, ${action.startTime} = NOW(3),
      ${assign(action, { reason: start.reason })}
      WHERE ${action.id} = ${actionId} AND ${action.startTime} IS NULL`,
  );
}

/** Has the values of either `ShownBill` or `ShownTask`; the others are null. */
export type PendingItem = RowOf<typeof ITEM_COLUMNS>;

const ITEM_COLUMNS = pick(
  actionItem,
  'itemNo',
  'partnerOrgId',
  'partnerStationNo',
  'partnerBillId',
  'acceptNo',
  'shown',
  'taskId',
  'taskAttempt',
  'pushId',
  'pushRowNo',
);

/** The next items to be changed, in their order. */
export async function listPendingItems(
  db: Db,
  actionId: string,
  { limit, after = 0, among }: RowChoice,
): Promise<PendingItem[]> {
  const chosen = among ? sql`${actionItem.itemNo} IN (${among})` : sql`${actionItem.itemNo} > ${after}`;
  return db.many(
    sql`SELECT ${ITEM_COLUMNS}
          FROM ${actionItem.by('idx_bulk_item_state')}
         WHERE ${actionItem.actionId} = ${actionId} AND ${is(actionItem.state, ItemState.PENDING)} AND ${chosen}
         ORDER BY ${actionItem.itemNo} LIMIT ${limit}`,
  );
}

/** Lists all pending items with these tasks: when a task is retried, this affects every item that waits for it. */
export async function listPendingItemsOfTasks(
  db: Db,
  actionId: string,
  taskIds: readonly string[],
): Promise<PendingItem[]> {
  return db.many(
    sql`SELECT ${ITEM_COLUMNS} FROM ${actionItem.by('idx_bulk_item_task')}
         WHERE ${actionItem.actionId} = ${actionId} AND ${actionItem.taskId} IN (${taskIds})
           AND ${is(actionItem.state, ItemState.PENDING)}
         ORDER BY ${actionItem.itemNo}`,
  );
}

export interface ItemEnd {
  readonly itemNo: number;
  /** Why the item was left out; null if it was changed. */
  readonly obstacle: string | null;
}

/** Each item ends once, in the transaction that makes its change. */
export async function endItems(tx: Transaction, actionId: string, ends: readonly ItemEnd[]): Promise<void> {
  for (const [obstacle, group] of Map.groupBy(ends, (end) => end.obstacle))
    await tx.changeExactly(
      group.length,
      'ending items of a bulk action',
      sql`UPDATE ${actionItem.by('PRIMARY')}
        SET ${actionItem.state} = ${obstacle === null ? ItemState.DONE : ItemState.LEFT_OUT},
        ${assign(actionItem, { reason: obstacle })}, ${actionItem.endTime} = NOW(3)
        WHERE ${actionItem.actionId} = ${actionId} AND ${actionItem.itemNo} IN (${group.map((end) => end.itemNo)})
          AND ${is(actionItem.state, ItemState.PENDING)}`,
    );
  await countEndedItems(
    tx,
    actionId,
    ends.map((end) => end.itemNo),
  );
}
