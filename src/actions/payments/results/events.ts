/**
 * Shared steps for recording audit results and payment results. Each result is an event with an id that its sender
 * chooses. Its answer is stored with a hash of its content, so a repeated event gets the first answer and changes
 * nothing (PAY-6, DEC-26). The second half checks that the order's version can take a result.
 */

import { isCurrentVersion } from '../../../domain/payments/orders/payment-submit.ts';
import { sha256Hex } from '../../../domain/sha256.ts';
import { assert } from '../../../errors/errors.ts';
import { type PaymentOrder, PaymentOrderVersion } from '../../../store/entities/payment.ts';
import { lockOrder, type OrderRow, type VersionRow } from '../../../store/payments/orders/payment-orders.ts';
import {
  type EventRow,
  insertEventsIfNew,
  listEvents,
  listLockedOrderBills,
} from '../../../store/payments/results/payment-facts.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { noSuchOrder, refuse, requireOpenOrder } from '../refusals.ts';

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
      en: `Event ${eventId} was already received with different content. Use a new eventId.`,
      zh: `事件 ${eventId} 已收到，但内容不同。请使用新的 eventId。`,
    },
    { eventId },
  );
}

export function digestOf({ content }: IncomingEvent): string {
  return sha256Hex(JSON.stringify(content));
}

/** Locks the version before its order (ENG-17). @throws RefusedError */
export async function lockVersionAndOrder(
  tx: Transaction,
  orderId: string,
  versionId: string,
): Promise<{ version: PaymentOrderVersion; order: PaymentOrder }> {
  const version = await tx.lock(PaymentOrderVersion, versionId);
  const order = await lockOrder(tx, orderId);
  if (order === null) throw noSuchOrder(orderId);
  if (version === null || version.paymentOrderId !== orderId)
    throw refuse('OTHER_VERSION', {
      en: `Payment order ${order.orderNo} has no version ${versionId}.`,
      zh: `付款单 ${order.orderNo} 没有版本 ${versionId}。`,
    });
  return { version, order };
}

/** The version must be the published one of an open order (DEC-13, DEC-26). @throws RefusedError */
export function requirePublishedVersion(version: VersionRow, order: OrderRow): void {
  requireOpenOrder(order);
  if (version.versionBuildStatus !== 'PUBLISHED' || !isCurrentVersion(order, version))
    throw refuse('OTHER_VERSION', {
      en: `Version ${version.id} is not the published version of payment order ${order.orderNo}.`,
      zh: `版本 ${version.id} 不是付款单 ${order.orderNo} 的已发布版本。`,
    });
}

/** The version must still hold a lock on each of these bills (DEC-26). @throws RefusedError `BILL_NOT_LOCKED` */
export async function requireLocked(
  tx: Transaction,
  version: VersionRow,
  ids: readonly string[],
): Promise<void> {
  const locked = await listLockedOrderBills(tx, version, ids);
  const unlockedId = ids.find((id) => !locked.has(id));
  if (unlockedId !== undefined) throw billNotLocked(version, unlockedId);
}

export function billNotLocked(version: VersionRow, orderBillId: string) {
  return refuse('BILL_NOT_LOCKED', {
    en: `Version ${version.id} has no lock on order bill ${orderBillId}, or no longer.`,
    zh: `付款版本 ${version.id} 未锁定明细 ${orderBillId}，或锁已释放。`,
  });
}
