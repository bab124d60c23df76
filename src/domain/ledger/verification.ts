/**
 * Decides whether a bill can be verified. The clerk must have seen its current data (DEC-8, DEC-25). The checks stand
 * in their order of precedence.
 */

import { amount } from '../money.ts';
import type { PaymentFlow } from '../partners/partner.ts';
import type { RefusalKind } from '../refusal-kind.ts';
import { type ComparedBill, comparedAmountsOf } from './compared-amounts.ts';
import {
  compareSides,
  DIFFERING_STATUSES,
  type DifferenceStatus,
  type Side,
  type SideAmounts,
} from './difference.ts';
import { TRACKED_FIELDS } from './push-changes.ts';

/** A clerk's decision about a bill. */
export const VERDICTS = ['VERIFIED', 'UNQUALIFIED'] as const;
export type Verdict = (typeof VERDICTS)[number];

/** The verification statuses of a partner's bill (its `partnerQueryStatus`). */
export const VERIFICATIONS = ['NOT_VERIFIED', ...VERDICTS] as const;
export type Verification = (typeof VERIFICATIONS)[number];

/** Why a bill has lost its verification. */
export const LOST_VERIFICATIONS = [
  'PUSHED_AGAIN',
  'PLATFORM_BILL_CHANGED',
  'BASIS_CHANGED',
  'PERIOD_CHANGED',
] as const;
export type LostVerification = (typeof LOST_VERIFICATIONS)[number];

/** A push that repeats all these values leaves the bill unchanged (VER-12). */
export const BILL_CONTENT = [...TRACKED_FIELDS, 'rentPayMethod'] as const;

/** Who can reject a bill: a clerk who checks it, or the audit of a payment order. */
export const REJECTERS = ['CLERK', 'AUDIT'] as const;
export type Rejecter = (typeof REJECTERS)[number];

/** How a partner's bill compares with ours. DIFFERING stands for both MISMATCHED and PARTNER_ONLY. */
export const COMPARISON_FILTERS = ['MATCHED', 'DIFFERING', 'MISMATCHED', 'PARTNER_ONLY'] as const;
export type ComparisonFilter = (typeof COMPARISON_FILTERS)[number];

export function statusesOf(comparison: ComparisonFilter): readonly DifferenceStatus[] {
  return comparison === 'DIFFERING' ? DIFFERING_STATUSES : [comparison];
}

export interface VerdictRequest {
  readonly partnerBillId: string;
  /** The order number of the push that the clerk saw. */
  readonly acceptNo: string;
  readonly partnerQueryStatus: Verdict;
  /** With VERIFIED: whose amount is paid. If absent, the chosen side stays (VER-20). */
  readonly side?: Side | undefined;
  readonly reason: string | null;
  /** The reason of a rejection that the partner may read (EVT-9). */
  readonly partnerReason?: string | undefined;
  /** `BillToVerify.shown` at the time when the clerk saw the bill. Only a plain, matching bill can be verified without it. */
  readonly shown?: string | undefined;
}

/** The current bill, read under its guard. Parts that do not exist are null. */
export interface BillToVerify {
  readonly acceptNo: string;
  /** Whether we pay for this partner; null if that is not decided. */
  readonly paymentFlow: PaymentFlow | null;
  /** Our own bill has changed and was not compared again yet. */
  readonly platformChangeDue: boolean;
  readonly difference: {
    /** The push that was compared. It differs from the bill's until the latest push was compared, too. */
    readonly acceptNo: string;
    readonly status: string;
    /** Whether both the partner and we have a bill. */
    readonly bothSidesReady: boolean;
  } | null;
  /** A digest of the verification, the difference's status, and the amounts of our own bill. */
  readonly shown: string;
}

export interface VerdictFault {
  readonly kind: RefusalKind;
  readonly code: string;
}

/** @returns null if the bill can be verified */
export function faultOfVerdict(requested: VerdictRequest, bill: BillToVerify | null): VerdictFault | null {
  if (bill === null) return { kind: 'not-found', code: 'NO_SUCH_BILL' };
  if (bill.acceptNo !== requested.acceptNo) return { kind: 'conflict', code: 'PUSHED_AGAIN' };
  const { difference } = bill;
  if (difference === null) return { kind: 'conflict', code: 'NO_DIFFERENCE' };
  if (bill.paymentFlow !== 'ENABLED') return { kind: 'conflict', code: 'PAYMENT_NOT_ENABLED' };
  if (difference.acceptNo !== bill.acceptNo || bill.platformChangeDue)
    return { kind: 'conflict', code: 'DIFFERENCE_BEHIND' };
  if (requested.shown !== undefined && requested.shown !== bill.shown)
    return { kind: 'conflict', code: 'CHANGED_SINCE' };
  // Without a reason, a clerk can only confirm a bill that matches our own.
  if (requested.reason !== null) return null;
  const matched = difference.bothSidesReady && difference.status === 'MATCHED';
  if (requested.partnerQueryStatus === 'UNQUALIFIED' || !matched)
    return { kind: 'invalid', code: 'REASON_NEEDED' };
  return null;
}

/**
 * Whether the partner's own amounts allow an automatic verification. Neither its tolerance nor a raise or cut applies
 * (VER-13).
 * @param isRounded the rents differ only by the rounding of a period (DIF-18)
 */
export function isWithinRule(
  theirs: SideAmounts & ComparedBill,
  ours: SideAmounts | null,
  upTo: string,
  isRounded = false,
): boolean {
  const limited = theirs.paymentBasis === 'RENT' ? theirs.rent : theirs.preRent;
  return (
    compareSides(theirs, ours, '0', comparedAmountsOf(theirs, isRounded)).status === 'MATCHED' &&
    amount(limited).lessThanOrEqualTo(amount(upTo))
  );
}
