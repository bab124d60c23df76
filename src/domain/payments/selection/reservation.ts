/**
 * Decides whether a submit can lock (reserve) a bill, and fixes its amount (DEC-11, DEC-24, PAY-3). The selection has
 * read the bill's snapshot; this reads the bill itself, under its guard.
 */

import { isPayableStatus } from '../../ledger/payment-status.ts';
import { type ProjectionBasis, project } from '../../ledger/projection.ts';
import { OBSTACLE_CODES, type ObstacleCode } from '../../obstacles/obstacles.ts';

/** The order that has an unreleased lock on the bill. */
export interface LiveLockOwner {
  readonly lockId: string;
  readonly paymentOrderId: string;
  /** The number of the order's version that has the lock. */
  readonly dataVersion: string;
}

/** The current state of a selected bill. `basis` is null if the bill or its difference no longer exists. */
export interface BillToReserve {
  /** The amounts, verification and payments from which `project` works out the status and the payable amount. */
  readonly basis: ProjectionBasis | null;
  readonly paymentEnabled: boolean;
  /** The obstacles that the look-ups have found. */
  readonly obstacles: readonly ObstacleCode[];
  /** The bill is being processed (DEC-24). */
  readonly underWay: boolean;
  readonly lock: LiveLockOwner | null;
}

/** The order that reserves the bill, and the number of its published version, if any. */
export interface ReservingOrder {
  readonly paymentOrderId: string;
  readonly publishedVersion: string | null;
}

export type Reservation =
  | { readonly kind: 'reserve'; readonly amount: string }
  /** The order's published version has the lock already (PAY-3). */
  | { readonly kind: 'keep' }
  /** A failed attempt of the same order has not released its lock yet. */
  | { readonly kind: 'wait' }
  | { readonly kind: 'refuse'; readonly reason: string };

export function judgeReservation(bill: BillToReserve, order: ReservingOrder): Reservation {
  const { basis, lock } = bill;
  if (basis === null) return refuse('BILL_GONE');
  const isOwnLock = lock !== null && lock.paymentOrderId === order.paymentOrderId;
  if (lock !== null && !isOwnLock) return refuse(lockedBy(lock.paymentOrderId));
  if (isOwnLock && lock.dataVersion !== order.publishedVersion) return { kind: 'wait' };
  if (bill.underWay) return refuse('WORK_UNDER_WAY');
  const { paymentStatus, currentPayable } = project(basis, bill.paymentEnabled);
  if (!isPayableStatus(paymentStatus)) return refuse(paymentStatus);
  const [obstacle] = bill.obstacles;
  if (obstacle !== undefined) return refuse(obstacle);
  return isOwnLock ? { kind: 'keep' } : { kind: 'reserve', amount: currentPayable };
}

/** Why a bill cannot be selected, or was left out of an order. `LOCKED_BY_ORDER` is followed by the order's id. */
export const REASONS_AGAINST = ['NO_SNAPSHOT', 'BILL_GONE', ...OBSTACLE_CODES] as const;
export type ReasonAgainst = (typeof REASONS_AGAINST)[number];

/** The reason without the order id of `LOCKED_BY_ORDER`. */
export function codeOfReason(reason: string): ReasonAgainst {
  return reason.split(':', 1)[0] as ReasonAgainst;
}

/** The reason contains the order that has the lock (PAY-3). */
export function lockedBy(paymentOrderId: string): string {
  return `LOCKED_BY_ORDER:${paymentOrderId}`;
}

/** Whether the reason may have disappeared when the build is retried. */
export function isTemporaryReason(reason: string): boolean {
  return reason === 'WORK_UNDER_WAY';
}

function refuse(reason: string): Reservation {
  return { kind: 'refuse', reason };
}

/** Of an approval to pay a month twice. USED: an order has reserved the bill; the approval is then still valid. */
export const APPROVAL_STATUSES = ['OPEN', 'USED', 'WITHDRAWN'] as const;
export type ApprovalStatus = (typeof APPROVAL_STATUSES)[number];
