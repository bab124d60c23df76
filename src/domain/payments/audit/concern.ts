/** The fixed reasons for which an auditor should look at a bill of an order (AUD-1). */

import { amount, moneyText } from '../../money.ts';
import type { ConcernCause } from './concern-causes.ts';

export const CONCERN_REASONS = [
  'MAY_BE_PAID',
  'BEFORE_TAKEOVER',
  'DIFFERS_FROM_BOOKS',
  'OUR_BILL_CHANGED',
  'ABOVE_PLAN',
  'UNUSUAL_RENT',
  'VERIFIED_DESPITE_DIFFERENCE',
  'APPROVED_ALTHOUGH_HELD',
  'RAISED_OR_CUT',
  'OUR_AMOUNT',
  'TERMS_CHANGED',
  'EXCLUDED_BEFORE',
  'STOP_LIFTED',
  'OTHER_RECIPIENT',
  'OWNER_IN_DOUBT',
  'CARD_FAILED',
  'SHARED_ACCOUNT',
  'OTHER_HOLDER',
  'NEW_ACCOUNT',
  'NEW_PAYING_ACCOUNT',
  /** One line for the order. Its bills can be filtered, but do not show it. */
  'OUR_BILLS_LATE',
  /** One line for the order. Its bills show it only in the list that is filtered by it (AUD-10). */
  'CYCLE_SET',
  /** Concerns all bills. */
  'PARTNER_TERMS_CHANGED',
  /** Depends on who audits, and concerns all bills. It is stored only with the audit. */
  'AUDITOR_ACCOUNT',
  /** Concerns all bills, and ends without a change of the order. It is stored only with the audit (HLD-7). */
  'NOT_PROVED_BY_BANK',
  /** Only for bills that were left off the payment list (AUD-3). */
  'NOT_SELECTABLE',
] as const;
export type ConcernReason = (typeof CONCERN_REASONS)[number];

/** One fact about one bill. `CAUSE_WORDS` says what `subject`, `was` and `now` mean for each cause. */
export interface Concern {
  readonly orderBillId: string;
  readonly reason: ConcernReason;
  readonly cause: ConcernCause;
  /** Tells the facts of one cause apart, so that a second dismissal counts as new after the first was confirmed. */
  readonly fact: string;
  readonly subject: string | null;
  readonly was: string | null;
  readonly now: string | null;
  /** Who has done it, and the reason that this person or the bank gave. */
  readonly actor: string | null;
  readonly note: string | null;
  /** This user has approved the account, and is not asked again as auditor (AUD-7). */
  readonly settledFor: string | null;
}

export interface ConcernSum {
  readonly reason: ConcernReason;
  readonly bills: number;
  readonly amount: string;
}

export interface TermChange {
  readonly term: string;
  readonly was: string | boolean | null;
  readonly now: string | boolean | null;
}

export interface ConcernFigures {
  /** Facts are never removed, so the same count means the same facts. */
  readonly factCount: number;
  readonly reasons: readonly ConcernSum[];
  /** Bills that were left off the payment list for something that arose after the audit. */
  readonly leftOff: readonly ConcernSum[];
  /** The parts of `reasons` that are settled for one auditor. Figures of an earlier release lack this, and `terms`. */
  readonly settled?: readonly (ConcernSum & { readonly settledFor: string })[];
  readonly terms?: readonly TermChange[];
  readonly proof?: Proof | null;
}

/** A bill lacks the concern `MAY_BE_PAID` because the bank statements prove its failure up to this day (AUD-7). */
export interface ProvenConcern {
  readonly orderBillId: string;
  readonly untilDay: string;
}

/** `untilDay` is the earliest of the bills' days. */
export interface Proof {
  readonly bills: number;
  readonly untilDay: string;
}

export function sumProof(proven: readonly ProvenConcern[]): Proof | null {
  const [untilDay] = proven.map((one) => one.untilDay).sort();
  return untilDay === undefined
    ? null
    : { bills: new Set(proven.map((one) => one.orderBillId)).size, untilDay };
}

/** @param auditor a name of `settledFor`, or null */
export function reasonsFor({ reasons, settled }: ConcernFigures, auditor: string | null): ConcernSum[] {
  return reasons.flatMap((sum) => {
    const own = settled?.find(({ reason, settledFor }) => reason === sum.reason && settledFor === auditor);
    const [bills, rest] = [sum.bills - (own?.bills ?? 0), amount(sum.amount).minus(amount(own?.amount))];
    return bills === 0 ? [] : { reason: sum.reason, bills, amount: moneyText(rest) };
  });
}

export interface ConfirmedConcerns {
  readonly factCount: number;
  readonly reasons: readonly ConcernReason[];
}

/** A missing confirmation confirms nothing, so it is enough only for an order without concerns (AUD-2). */
export function confirmsAll(
  confirmed: ConfirmedConcerns | undefined,
  factCount: number,
  concerns: readonly ConcernSum[],
): boolean {
  if (confirmed === undefined) return concerns.length === 0;
  return (
    confirmed.factCount === factCount && concerns.every(({ reason }) => confirmed.reasons.includes(reason))
  );
}

export const NO_DETAILS = {
  subject: null,
  was: null,
  now: null,
  actor: null,
  note: null,
  settledFor: null,
} as const;

export function keyOfConcern({ orderBillId, reason, cause, fact }: Concern): string {
  return [orderBillId, reason, cause, fact].join();
}
