/**
 * Decides whether a bill can be paid (DEC-11, DEC-24, PAY-3). This is checked twice:
 * - `reasonAgainst` checks the bill's snapshot when a clerk selects the bill.
 * - `judgeReservation` checks the bill itself, under its guard, when the submit locks (reserves) it and fixes the
 *   amount.
 */

import { isPayableStatus } from '../../ledger/payment-status.ts';
import { failsPreRentCheck, lacksPreRentCheck } from '../../ledger/pre-rent-check.ts';
import { type ProjectionBasis, project } from '../../ledger/projection.ts';
import { ACCOUNT_GAPS, type AccountGap } from '../account-gaps.ts';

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
  /** Another partner was paid for the same station and month, and no approval covers this bill (PAY-8). */
  readonly paidToOther: boolean;
  /** A payment result for the same station and month waits for a person (RES-3). */
  readonly hasOpenResult: boolean;
  /** The partner's mapping does not have the bill's month (NUM-7). */
  readonly isOutsideMapping: boolean;
  /** The station has a payment stop (AUD-5). */
  readonly hasPaymentStop?: boolean;
  /** The bill is being processed (DEC-24). */
  readonly underWay: boolean;
  readonly lock: LiveLockOwner | null;
  /** Only for a partner with the term `paysToPayees` (PYT-2). */
  readonly accountGap?: AccountGap | null;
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
  if (bill.hasPaymentStop) return refuse('PAYMENT_STOPPED');
  if (bill.isOutsideMapping) return refuse('MONTH_NOT_MAPPED');
  if (bill.hasOpenResult) return refuse('UNMATCHED_RESULT');
  if (bill.paidToOther) return refuse(PAID_TO_OTHER);
  if (bill.accountGap) return refuse(bill.accountGap);
  return isOwnLock ? { kind: 'keep' } : { kind: 'reserve', amount: currentPayable };
}

/** A bill's snapshot, and the order that has locked its station and month. */
export interface BillToSelect {
  readonly paymentStatus: string;
  /** The clerk's verification. */
  readonly partnerQueryStatus: string | null;
  readonly preRentCheckResult: string | null;
  readonly deduction: string;
  /** The order and the number of its version; both are null if the bill is not locked. */
  readonly lockOrderId: string | null;
  readonly lockDataVersion: string | null;
  /** An SQL boolean: 1 if another partner was paid for the month and no approval covers this bill (PAY-8). */
  readonly paidToOther: number | string;
  /** An SQL boolean: 1 if a payment result for the month waits for a person (RES-3). */
  readonly openResult: number | string;
  /** An SQL boolean: 1 if the partner's mapping does not have the month (NUM-7). */
  readonly outsideMapping: number | string;
  /** An SQL boolean: 1 if the station has a payment stop (AUD-5). */
  readonly stopped?: number | string;
  /** Only for a partner with the term `paysToPayees` (PYT-2). */
  readonly accountGap?: AccountGap | null;
}

/**
 * Returns why the bill cannot be selected, or null if it can. `isSelectable` is the same rule for statements;
 * `test/payments/selection/sessions.test.ts` gives both the same cases.
 * @param bill undefined if the bill has no snapshot
 * @param revised the order version that is being revised, whose own locks are no obstacle; null for a new order
 */
export function reasonAgainst(
  bill: BillToSelect | undefined,
  revised: Omit<LiveLockOwner, 'lockId'> | null,
): string | null {
  if (bill === undefined) return 'NO_SNAPSHOT';
  if (bill.paymentStatus === 'PAID') return 'PAID';
  if (bill.partnerQueryStatus !== 'VERIFIED') return bill.partnerQueryStatus ?? 'NOT_VERIFIED';
  if (!isPayableStatus(bill.paymentStatus)) return bill.paymentStatus;
  if (failsPreRentCheck(bill)) return 'PRE_RENT_FAILED';
  if (lacksPreRentCheck(bill)) return 'PRE_RENT_NOT_CHECKED';
  if (Number(bill.stopped) === 1) return 'PAYMENT_STOPPED';
  if (Number(bill.outsideMapping) === 1) return 'MONTH_NOT_MAPPED';
  if (Number(bill.openResult) === 1) return 'UNMATCHED_RESULT';
  if (Number(bill.paidToOther) === 1) return PAID_TO_OTHER;
  if (bill.lockOrderId === null) return bill.accountGap ?? null;
  const isOwnLock =
    bill.lockOrderId === revised?.paymentOrderId && bill.lockDataVersion === revised.dataVersion;
  return isOwnLock ? (bill.accountGap ?? null) : lockedBy(bill.lockOrderId);
}

/** Why a bill cannot be selected, or was left out of an order. `LOCKED_BY_ORDER` is followed by the order's id. */
export const REASONS_AGAINST = [
  'NO_SNAPSHOT',
  'BILL_GONE',
  'WORK_UNDER_WAY',
  'NOT_APPLICABLE',
  'NOT_VERIFIED',
  'UNQUALIFIED',
  'PRE_RENT_NOT_CHECKED',
  'PRE_RENT_FAILED',
  'PAID',
  'SETTLED',
  'MONTH_PAID_TO_OTHER_PARTNER',
  'LOCKED_BY_ORDER',
  'UNMATCHED_RESULT',
  'NOT_DUE',
  'NO_PROPOSAL',
  'MONTH_NOT_MAPPED',
  ...ACCOUNT_GAPS,
  'PAYMENT_STOPPED',
] as const;
export type ReasonAgainst = (typeof REASONS_AGAINST)[number];

/** The reason without the order id of `LOCKED_BY_ORDER`. */
export function codeOfReason(reason: string): ReasonAgainst {
  return reason.split(':', 1)[0] as ReasonAgainst;
}

/** The month was already paid to another partner of the same station (PAY-8). */
export const PAID_TO_OTHER = 'MONTH_PAID_TO_OTHER_PARTNER';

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
