/**
 * Shared steps for recording approval results and payment results. Each result is an event with an id that its sender
 * chooses. The response is stored with a hash of the event's content, so a repeated event gets the first response and
 * changes nothing (PAY-6, DEC-26).
 */

import { sha256Hex } from '../../../domain/sha256.ts';
import { assert } from '../../../errors/errors.ts';
import {
  type EventRow,
  insertEventsIfNew,
  listEvents,
} from '../../../store/payments/results/payment-events.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { refuse } from '../refusals.ts';

export interface IncomingEvent {
  readonly eventId: string;
  readonly kind: EventRow['kind'];
  readonly paymentOrderId: string;
  /** Everything that must be the same if the event is sent again. */
  readonly content: unknown;
}

/**
 * Returns the answers of events that are already known.
 * @throws RefusedError `EVENT_CONFLICT` if an id was used before with other content
 */
export async function findAnswers(
  tx: Transaction,
  events: readonly IncomingEvent[],
): Promise<Map<string, Record<string, unknown>>> {
  const known = await listEvents(
    tx,
    events.map((event) => event.eventId),
  );
  const answers = new Map<string, Record<string, unknown>>();
  for (const event of events) {
    const found = known.get(event.eventId);
    if (found === undefined) continue;
    const same =
      found.kind === event.kind &&
      found.paymentOrderId === event.paymentOrderId &&
      found.contentDigest === digestOf(event);
    if (!same) throw eventConflict(event.eventId);
    answers.set(event.eventId, found.answer);
  }
  return answers;
}

/** @throws RefusedError `EVENT_CONFLICT` if one of the ids is stored already */
export async function storeAnswers(
  tx: Transaction,
  events: readonly IncomingEvent[],
  answers: ReadonlyMap<string, Record<string, unknown>>,
): Promise<void> {
  const rows = events.map((event): EventRow => {
    const { eventId, kind, paymentOrderId } = event;
    const answer = answers.get(eventId);
    assert(answer !== undefined, `event ${eventId} has no answer`);
    return { eventId, kind, paymentOrderId, contentDigest: digestOf(event), answer };
  });
  if (!(await insertEventsIfNew(tx, rows))) throw eventConflict(rows.map((row) => row.eventId).join(', '));
}

export function eventConflict(eventId: string) {
  return refuse(
    'EVENT_CONFLICT',
    {
      en: `Event ${eventId} was already received with different content. To repeat it, send its first content. Do not send it with a new eventId: it would count as a second event.`,
      zh: `事件 ${eventId} 已收到，但内容不同。如需重发，请使用首次发送的内容。请勿更换 eventId 重发，否则会被视为另一个事件。`,
    },
    { eventId },
  );
}

export function digestOf({ content }: IncomingEvent): string {
  return sha256Hex(JSON.stringify(content));
}
