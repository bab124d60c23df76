/** Events for programs, their callbacks, and the reasons that partners may read (EVT-1 to EVT-9). */
import { p } from '@mikro-orm/core';
import type { DeliveryState } from '../../domain/events/delivery.ts';
import type { EventType } from '../../domain/events/event.ts';
import { counter, createdAt, id, instant, json, text } from './columns.ts';
import { defineTable } from './define-table.ts';

const eventColumns = () => ({
  id: id().primary(),
  /** The partner's id, or `COMPANY_FEED`. */
  feedId: id(),
  type: text(32).$type<EventType>(),
  data: json(),
  createTime: createdAt(),
});

/** An event as its cause has written it. These ids are not committed in their order, so no reader sees them. */
export const NewEvent = defineTable({
  name: 'NewEvent',
  tableName: 'new_event',
  properties: eventColumns(),
});

/** An event that can be read. One transaction at a time adds rows, so the ids are committed in their order. */
export const PublishedEvent = defineTable({
  name: 'PublishedEvent',
  tableName: 'published_event',
  indexes: [{ name: 'idx_published_event_feed', properties: ['feedId', 'id'] }],
  properties: { ...eventColumns(), publishTime: createdAt() },
});

/** The row of the company's feed is also the lock for publishing and removing the events of all feeds. */
export const EventFeed = defineTable({
  name: 'EventFeed',
  tableName: 'event_feed',
  properties: {
    feedId: id().primary().autoincrement(false),
    /** The feed's last removed event. A reader with a lower cursor has missed it. */
    lastRemovedId: id().defaultRaw('0'),
  },
});

/** An address to which the events of one feed are sent. */
export const Callback = defineTable({
  name: 'Callback',
  tableName: 'event_callback',
  properties: {
    id: id().primary(),
    feedId: id(),
    /** Scheme, host and port. The rest of the address may contain a key, so it is never shown. */
    origin: text(300),
    /** The whole address and the signing secret; see `callback-target.ts`. */
    target: p.text(),
    createdBy: text(80),
    createTime: createdAt(),
  },
});

export const CallbackDelivery = defineTable({
  name: 'CallbackDelivery',
  tableName: 'callback_delivery',
  indexes: [
    { name: 'idx_delivery_due', properties: ['callbackId', 'state', 'nextTime'] },
    { name: 'idx_delivery_event', properties: ['publishedEventId'] },
  ],
  properties: {
    id: id().primary(),
    callbackId: id(),
    publishedEventId: id(),
    state: text(16).$type<DeliveryState>().default('PENDING'),
    attempts: counter(),
    /** When it was created or replayed. The three days of retries count from here. */
    startTime: createdAt(),
    /** When the next attempt is due. During an attempt, the end of its lease. */
    nextTime: createdAt(),
    lastAttemptTime: instant().nullable(),
    /** An HTTP status or an error code, never a text of the receiver. */
    lastAnswer: text(64).nullable(),
  },
});

/** The reason for the partner of a bill's last rejection. Null: none was given. */
export const RejectionReason = defineTable({
  name: 'RejectionReason',
  tableName: 'partner_rejection_reason',
  properties: { partnerBillId: id().primary().autoincrement(false), partnerReason: text(255).nullable() },
});

/** The reason for the partner of a returned payment, by the event id of its result. */
export const ReturnReason = defineTable({
  name: 'ReturnReason',
  tableName: 'partner_return_reason',
  properties: { eventId: text(64).primary(), partnerReason: text(255) },
});
