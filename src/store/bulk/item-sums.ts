/**
 * The sums of a bulk action's items. They are stored in the action's row, and change in the transaction that ends
 * items. So its progress costs one row, however many items it has (BLK-5).
 */
import {
  addUpGroups,
  afterEnding,
  type ItemGroup,
  type ItemSums,
  itemStateName,
} from '../../domain/bulk/bulk-action.ts';
import type { Db } from '../db.ts';
import { BulkAction, BulkActionItem } from '../entities/bulk.ts';
import { AS, alias, isNot, narrowed, pick, sql, where } from '../statement.ts';
import type { Transaction } from '../transaction.ts';

const action = alias(BulkAction, 'a');
const item = alias(BulkActionItem, 'i');

/** For a statement in which the action has the SQL name `a`. */
export const STORED_GROUPS = narrowed<{ itemGroups: ItemGroup[] | null }>(pick(action, 'itemGroups'));

export async function sumItems(db: Db, actionId: string): Promise<ItemSums> {
  return addUpGroups((await findStoredGroups(db, actionId)) ?? (await countGroups(db, actionId)));
}

/** Reads all items. @returns the sums that it has stored */
export async function recountItems(db: Db, actionId: string): Promise<ItemSums> {
  const groups = await countGroups(db, actionId);
  await storeGroups(db, actionId, groups);
  return addUpGroups(groups);
}

/** Called after these items have ended. All parts of the action need its row, so it is locked last (ENG-17). */
export async function countEndedItems(
  tx: Transaction,
  actionId: string,
  itemNos: readonly number[],
): Promise<void> {
  const ended = await countGroups(tx, actionId, itemNos);
  tx.atEnd(async (db) => {
    const before = await findStoredGroups(db, actionId, sql`FOR UPDATE`);
    if (before === null) await recountItems(db, actionId);
    else await storeGroups(db, actionId, afterEnding(before, ended));
  });
}

async function findStoredGroups(db: Db, actionId: string, lock = sql``): Promise<ItemGroup[] | null> {
  return (await db.one(sql`SELECT ${STORED_GROUPS} FROM ${action} WHERE ${action.id} = ${actionId} ${lock}`))
    .itemGroups;
}

async function storeGroups(db: Db, actionId: string, groups: readonly ItemGroup[]): Promise<void> {
  await db.changeExactly(
    1,
    'storing the sums of a bulk action',
    sql`UPDATE ${action} SET ${action.itemGroups} = ${JSON.stringify(groups)} WHERE ${action.id} = ${actionId}`,
  );
}

/** @param itemNos null: all items */
async function countGroups(
  db: Db,
  actionId: string,
  itemNos: readonly number[] | null = null,
): Promise<ItemGroup[]> {
  const chosen = itemNos === null ? null : sql`${item.itemNo} IN (${itemNos})`;
  const rows = await db.many(
    sql`SELECT ${pick(item, 'state', 'reason')},
               COALESCE(${isNot(item.differenceStatus, 'MATCHED')}, 0) ${AS.numeric('differs')},
               COUNT(*) ${AS.text('items')}, SUM(${item.amount}) ${AS.text('amount')}
          FROM ${item.by('PRIMARY')} ${where([sql`${item.actionId} = ${actionId}`, chosen])}
         GROUP BY ${item.state}, ${item.reason}, differs`,
  );
  return rows.map((one) => ({
    ...one,
    state: itemStateName(one.state),
    differs: Number(one.differs) === 1,
    items: Number(one.items),
  }));
}
