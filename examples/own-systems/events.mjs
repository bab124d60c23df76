// Receives the callbacks of Rooftally: verifies each request, and keeps the newest state of each order.

import { createHmac, timingSafeEqual } from 'node:crypto';

const AGE_MAX_S = 300;

/** Verifies the bytes of a callback as Standard Webhooks describes it. */
export function isSigned(secret, headers, body) {
  const { 'webhook-id': id, 'webhook-timestamp': timestamp, 'webhook-signature': signatures = '' } = headers;
  const key = Buffer.from(secret.slice('whsec_'.length), 'base64');
  const digest = createHmac('sha256', key).update(`${id}.${timestamp}.`).update(body).digest('base64');
  const expected = Buffer.from(`v1,${digest}`);
  return (
    Math.abs(Date.now() / 1000 - Number(timestamp)) <= AGE_MAX_S &&
    signatures
      .split(' ')
      .map((signature) => Buffer.from(signature))
      .some((signature) => signature.length === expected.length && timingSafeEqual(signature, expected))
  );
}

/** A real system keeps this in its database, and commits an event before it responds to the callback. */
export class OrderInbox {
  #orders = new Map();

  /** Returns false for a repeated or late event, and for other types. */
  add({ id, type, data }) {
    if (type !== 'order.changed') return false;
    if (BigInt(id) <= (this.#orders.get(data.paymentOrderId)?.eventId ?? 0n)) return false;
    this.#orders.set(data.paymentOrderId, { eventId: BigInt(id), order: data, isHandled: false });
    return true;
  }

  /** Handles the orders that have changed. If `handle` throws, the next call has that order again. */
  async handleChanges(handle) {
    for (const entry of this.#orders.values()) {
      if (entry.isHandled) continue;
      await handle(entry.order);
      entry.isHandled = true;
    }
  }
}
