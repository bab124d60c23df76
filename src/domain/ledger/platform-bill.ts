/**
 * Decides what a request to create, change or delete one of our own bills does, or why it is refused (DEC-4, DEC-15,
 * DEC-25).
 */

import { amount, BILL_AMOUNTS } from '../money.ts';
import type { RefusalKind } from '../refusal-kind.ts';
import { lastBillMonthOf, type PaymentCycle } from './payment-terms.ts';

export const PLATFORM_BILL_OUTCOMES = ['CREATED', 'CHANGED', 'DELETED', 'UNCHANGED'] as const;
export type PlatformBillOutcome = (typeof PLATFORM_BILL_OUTCOMES)[number];

type AmountName = (typeof BILL_AMOUNTS)[number];

/** CNY with two decimals. Null if the amount is not given; it then counts as 0 (DEC-1). */
export type PlatformBillAmounts = Readonly<Record<Exclude<AmountName, 'rent'>, string | null>> & {
  readonly rent: string;
};

export interface PlatformBillRequest {
  readonly platformStationId: string;
  readonly billYearMonth: string;
  /** Null to delete the bill. */
  readonly amounts: PlatformBillAmounts | null;
  /** The month is left to the station's rent plan. Any other request takes it from the plan (PLN-3). */
  readonly fromPlan?: boolean | undefined;
}

/** The current state, read while the guard of the station is locked. */
export interface PlatformBillFacts {
  /** The current month in Shanghai. */
  readonly currentMonth: string;
  /** The cycle of the mapping, or else of the partner. It is needed only for a later month (AMT-3). */
  readonly paymentCycle?: PaymentCycle | null;
  readonly stationExists: boolean;
  readonly stationMapped: boolean;
  /** The number of our accounts for this partner and station. More than one is an error in the data. */
  readonly accountCount: number;
  /** Whether a payment order has locked the month. */
  readonly locked: boolean;
  /** Null if there never was a bill. */
  readonly bill: {
    readonly deleted: boolean;
    readonly amounts: PlatformBillAmounts;
    readonly fromPlan?: boolean;
  } | null;
}

export type PlatformBillFaultCode =
  | 'MONTH_IN_FUTURE'
  | 'NO_SUCH_PLATFORM_STATION'
  | 'STATION_NOT_MAPPED'
  | 'DUPLICATE_ACCOUNT'
  | 'NO_SUCH_BILL'
  | 'PAYMENT_LOCKED';

export interface PlatformBillFault {
  readonly kind: RefusalKind;
  readonly code: PlatformBillFaultCode;
}

/**
 * The checks stand in their order of precedence: errors that the client must correct come before temporary ones.
 * @returns null if the request is allowed
 */
export function faultOfPlatformBill(
  requested: PlatformBillRequest,
  facts: PlatformBillFacts,
): PlatformBillFault | null {
  const isTooLate = requested.billYearMonth > lastBillMonthOf(facts.paymentCycle ?? null, facts.currentMonth);
  // A bill that an earlier cycle has allowed can still be deleted, and still follows its plan.
  const followsPlan = requested.fromPlan && facts.bill?.fromPlan && !facts.bill.deleted;
  if (isTooLate && !followsPlan && (requested.amounts !== null || facts.bill === null))
    return { kind: 'invalid', code: 'MONTH_IN_FUTURE' };
  if (!facts.stationExists) return { kind: 'invalid', code: 'NO_SUCH_PLATFORM_STATION' };
  if (!facts.stationMapped) return { kind: 'invalid', code: 'STATION_NOT_MAPPED' };
  if (facts.accountCount > 1) return { kind: 'conflict', code: 'DUPLICATE_ACCOUNT' };
  if (requested.amounts === null && facts.bill === null) return { kind: 'not-found', code: 'NO_SUCH_BILL' };
  // A request that changes nothing is allowed even during a payment.
  if (facts.locked && effectOf(requested, facts).outcome !== 'UNCHANGED')
    return { kind: 'conflict', code: 'PAYMENT_LOCKED' };
  return null;
}

export interface PlatformBillEffect {
  readonly outcome: PlatformBillOutcome;
  /** Whether the partner's bill loses its verification (DEC-8). */
  readonly resetsVerdict: boolean;
}

/**
 * Sending the same content again changes nothing (DEC-15). A deletion always resets the verification; a change resets
 * it only if a compared amount differs (DEC-25).
 */
export function effectOf(
  requested: PlatformBillRequest,
  { bill }: Pick<PlatformBillFacts, 'bill'>,
): PlatformBillEffect {
  const before = bill === null || bill.deleted ? null : bill.amounts;
  if (requested.amounts === null) {
    if (before === null) return { outcome: 'UNCHANGED', resetsVerdict: false };
    return { outcome: 'DELETED', resetsVerdict: true };
  }
  const after = requested.amounts;
  const resetsVerdict = BILL_AMOUNTS.some((name) => !amount(before?.[name]).equals(amount(after[name])));
  if (before === null) return { outcome: 'CREATED', resetsVerdict };
  // The settlement amount is compared only with a bill that is not the plan's.
  if (!bill!.fromPlan !== !requested.fromPlan) return { outcome: 'CHANGED', resetsVerdict: true };
  // Stricter than the comparison above: here a missing amount differs from 0.00.
  const same = BILL_AMOUNTS.every((name) => before[name] === after[name]);
  return same ? { outcome: 'UNCHANGED', resetsVerdict: false } : { outcome: 'CHANGED', resetsVerdict };
}
