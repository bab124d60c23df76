/** A delivery is one event on its way to one callback. These are its states and the times of its attempts (EVT-5). */

export const DELIVERY_STATES = ['PENDING', 'DELIVERED', 'FAILED'] as const;
export type DeliveryState = (typeof DELIVERY_STATES)[number];

export const CALLBACK_URL_LENGTH_MAX = 1_000;

const RETRY_DELAY_MIN_MS = 5_000;
export const RETRY_DELAY_MAX_MS = 3_600_000;
const RETRIED_FOR_MS = 3 * 24 * 3_600_000;

/**
 * A failed delivery waits as long as it has existed, so the delay doubles.
 * @param ageMs the time since the delivery was created or replayed
 * @returns null if it is given up
 */
export function retryDelayMs(ageMs: number): number | null {
  if (ageMs >= RETRIED_FOR_MS) return null;
  return Math.min(RETRY_DELAY_MAX_MS, Math.max(RETRY_DELAY_MIN_MS, ageMs));
}
