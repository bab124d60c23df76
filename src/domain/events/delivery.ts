/** A delivery is one event on its way to one callback. These are its states and the times of its attempts (EVT-5). */

export const DELIVERY_STATES = ['PENDING', 'DELIVERED', 'FAILED'] as const;
export type DeliveryState = (typeof DELIVERY_STATES)[number];

export const CALLBACK_URL_LENGTH_MAX = 1_000;

const RETRY_DELAY_MIN_MS = 5_000;
export const RETRY_DELAY_MAX_MS = 3_600_000;
const RETRIED_FOR_MS = 3 * 24 * 3_600_000;
const JITTER_SHARE = 0.2;
/** Standard Webhooks asks a sender to slow down at these statuses. */
const OVERLOADED = new Set([429, 502, 504]);
const OVERLOADED_PAUSE_MS = 30_000;

/**
 * A failed delivery waits as long as it has existed, so the delay doubles.
 * @param ageMs the time since the delivery was created or replayed
 * @param random from 0 to 1; it spreads the retries of deliveries that failed together
 * @returns null if it is given up
 */
export function retryDelayMs(ageMs: number, random = 0): number | null {
  if (ageMs >= RETRIED_FOR_MS) return null;
  const delayMs = Math.min(RETRY_DELAY_MAX_MS, Math.max(RETRY_DELAY_MIN_MS, ageMs));
  return Math.round(delayMs * (1 + JITTER_SHARE * random));
}

/**
 * How long all waiting deliveries of a receiver are postponed after this refusal.
 * @param retryAfter the header, with seconds or an HTTP date
 */
export function receiverPauseMs(status: number, retryAfter: string | undefined, nowMs: number): number {
  const askedMs = retryAfter?.endsWith(' GMT')
    ? Date.parse(retryAfter) - nowMs
    : Number(retryAfter?.match(/^\d+$/)?.[0]) * 1_000;
  if (Number.isNaN(askedMs)) return OVERLOADED.has(status) ? OVERLOADED_PAUSE_MS : 0;
  return Math.min(RETRY_DELAY_MAX_MS, Math.max(0, askedMs));
}
