/** The statuses of a bill lock. It is `RESERVED` during a submit, and `ACTIVE` once the version is published. */

/** A lock is live until it is released. */
export const LIVE_LOCK_STATUSES = ['RESERVED', 'ACTIVE'] as const;
export type LiveLockStatus = (typeof LIVE_LOCK_STATUSES)[number];

export const LOCK_STATUSES = [...LIVE_LOCK_STATUSES, 'RELEASED'] as const;
export type LockStatus = (typeof LOCK_STATUSES)[number];

/** @param status null or undefined if the bill has no lock */
export function isLiveLockStatus(status: string | null | undefined): status is LiveLockStatus {
  return LIVE_LOCK_STATUSES.some((live) => live === status);
}
