/** Reads a feed of events from a cursor, for both APIs (EVT-2). */
import { EVENTS_KEPT_DAYS, type FeedEvent } from '../../domain/events/event.ts';
import { BEFORE_FIRST_ID } from '../../domain/ids.ts';
import { RefusedError } from '../../errors/errors.ts';
import type { Db } from '../../store/db.ts';
import { hasRemovedEventAfter, listEventsAfter } from '../../store/events/events.ts';
import type { Page } from '../../store/lists/page.ts';

/**
 * @param cursor the id of the last event that the reader has; null: from the oldest one that is kept
 * @throws RefusedError `CURSOR_EXPIRED` if an event after the cursor was removed
 */
export async function readFeed(
  db: Db,
  feedId: string,
  cursor: string | null,
  limit: number,
): Promise<Page<FeedEvent>> {
  const events = await listEventsAfter(db, feedId, cursor ?? BEFORE_FIRST_ID, limit + 1);
  // Checked after reading, so that a removal between the two statements is noticed.
  if (cursor !== null && (await hasRemovedEventAfter(db, feedId, cursor)))
    throw new RefusedError('gone', 'CURSOR_EXPIRED', {
      en: `Events after this cursor were removed, because they were older than ${EVENTS_KEPT_DAYS} days. Read the present state from the lists, and begin again without a cursor.`,
      zh: `该游标之后的部分事件已超过 ${EVENTS_KEPT_DAYS} 天并被清理。请通过列表接口读取当前状态，然后不带游标重新读取。`,
    });
  const items = events.slice(0, limit);
  return { items, nextCursor: events.length > limit ? items.at(-1)!.id : null };
}
