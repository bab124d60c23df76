/**
 * Stores the preview of a bulk action: the fixed list of bills or tasks (its items) that the user is asked to confirm.
 * Each page of items has its own transaction. A preview is only shown after all its items are stored.
 */
import type { BulkActionKind } from '../../domain/bulk/bulk-action.ts';
import { RefusedError } from '../../errors/errors.ts';
import {
  completePreview,
  insertItems,
  insertPreview,
  lockBegunPreview,
  type NewItem,
  removeOldPreviews,
  removePreview,
} from '../../store/bulk/bulk-actions.ts';
import type { Store } from '../../store/store.ts';

/** One partner's month has up to 200,000 bills. */
const ITEMS_MAX = 250_000;

export interface Preview {
  readonly kind: BulkActionKind;
  /** The filter or the list of bills, as the user gave it. */
  readonly chosenBy: object;
  readonly createdBy: string;
}

/** A preview that is being stored, with the number of its items so far. */
export interface BegunPreview {
  readonly id: string;
  readonly items: number;
}

/**
 * @returns the preview's id
 * @throws RefusedError if nothing or too much was chosen
 */
export async function createPreview(
  store: Store,
  preview: Preview,
  pages: AsyncIterable<readonly NewItem[]>,
): Promise<string> {
  let begun = await beginPreview(store, preview);
  for await (const items of pages) begun = await addToPreview(store, begun, items);
  await endPreview(store, begun);
  return begun.id;
}

/** If the preview is never ended, a later call removes it. */
export async function beginPreview(store: Store, preview: Preview): Promise<BegunPreview> {
  await removeOldPreviews(store);
  return { id: await store.transaction('create preview', (tx) => insertPreview(tx, preview)), items: 0 };
}

/** @throws RefusedError if too much was chosen, or if the preview has changed since `begun` */
export async function addToPreview(
  store: Store,
  { id, items: before }: BegunPreview,
  items: readonly NewItem[],
): Promise<BegunPreview> {
  if (before + items.length > ITEMS_MAX) return discard(store, id, tooMany());
  await store.transaction('add preview items', async (tx) => {
    if ((await lockBegunPreview(tx, id))?.items !== before) throw cannotContinue();
    await insertItems(tx, id, before + 1, items);
  });
  return { id, items: before + items.length };
}

/** @throws RefusedError if nothing was chosen */
export async function endPreview(store: Store, { id, items }: BegunPreview): Promise<void> {
  if (items === 0) return discard(store, id, nothingChosen());
  await completePreview(store, id);
}

async function discard(store: Store, id: string, refusal: RefusedError): Promise<never> {
  // If this clean-up fails, a later `removeOldPreviews` removes the incomplete preview.
  await removePreview(store, id).catch(() => undefined);
  throw refusal;
}

export function cannotContinue(): RefusedError {
  return new RefusedError('conflict', 'PREVIEW_NOT_CONTINUED', {
    en: 'This preview cannot be continued: the cursor was used already, or is not yours. Begin a new preview.',
    zh: '此预览无法继续：游标已被使用，或不属于你。请重新生成预览。',
  });
}

function tooMany(): RefusedError {
  return new RefusedError('invalid', 'TOO_MANY_ITEMS', {
    en: `A bulk action may have at most ${ITEMS_MAX} bills. Choose fewer, for example one month or one partner.`,
    zh: `每次批量操作最多 ${ITEMS_MAX} 笔账单。请缩小范围，例如只选一个账期或一个合作方。`,
  });
}

function nothingChosen(): RefusedError {
  return new RefusedError('invalid', 'NOTHING_CHOSEN', {
    en: 'No bill or task matches this choice. Change the filter.',
    zh: '没有符合条件的账单或任务。请修改筛选条件。',
  });
}
