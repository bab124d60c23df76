/**
 * Stores the events that report payment results and approval results, each with the response that its sender got
 * (DEC-26).
 */

import type { Db } from '../../db.ts';
import { hitsUniqueKey } from '../../duplicate-key.ts';
import { PaymentEvent } from '../../entities/payment-result.ts';
import { alias, insertInto, type Picked, pick, sql } from '../../statement.ts';

const paymentEvent = alias(PaymentEvent, 'e');

export interface EventRow
  extends Picked<typeof paymentEvent, 'eventId' | 'paymentOrderId' | 'contentDigest'> {
  readonly kind: 'AUDIT_RESULT' | 'PAYMENT_RESULT';
  readonly answer: Record<string, unknown>;
}

export async function listEvents(db: Db, ids: readonly string[]): Promise<Map<string, EventRow>> {
  if (ids.length === 0) return new Map();
  const rows = await db.many<EventRow>(
    sql`SELECT ${pick(paymentEvent, 'eventId', 'kind', 'paymentOrderId', 'contentDigest', 'answer')}
       FROM ${paymentEvent.by('PRIMARY')} WHERE ${paymentEvent.eventId} IN (${ids})`,
  );
  return new Map(rows.map((row) => [row.eventId, row]));
}

/**
 * Stores the events. Returns false, and stores none of them, if one of their ids is already in use, for example because
 * a request for another payment order has just stored it.
 */
export async function insertEventsIfNew(db: Db, events: readonly EventRow[]): Promise<boolean> {
  if (events.length === 0) return true;
  const isDuplicate = await hitsUniqueKey(() =>
    db.change(
      insertInto(
        PaymentEvent,
        events.map((event) => ({
          eventId: event.eventId,
          kind: event.kind,
          paymentOrderId: event.paymentOrderId,
          contentDigest: event.contentDigest,
          answer: JSON.stringify(event.answer),
        })),
      ),
    ),
  );
  return !isDuplicate;
}
