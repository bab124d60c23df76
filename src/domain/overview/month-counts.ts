/**
 * The figures of a month, and when they are counted (CON-14). Counting reads every station of the month, so a request
 * counts only a small month. A job counts the others and stores the result.
 */

import type { PaymentCycle } from '../ledger/payment-terms.ts';
import { earlierMonth, monthsUpTo } from '../month.ts';
import { isLookedUp, OBSTACLES, type ObstacleCode, stateOf } from '../obstacles/obstacles.ts';
import type { Bills, ReceivedPart } from './today.ts';

/** A request counts the month that it shows if there are at most this many stations. */
export const STATIONS_IN_REQUEST_MAX = 5_000;
/** A request also counts all other months if stations × months is at most this. */
export const STATION_MONTHS_IN_REQUEST_MAX = 1_000;
export const MONTHS_IN_CHART = 12;

export interface PartnerFigures {
  readonly billed: Bills;
  readonly received: Bills;
  readonly missing: Bills;
  readonly underWay: Bills;
  readonly failed: Bills;
  readonly pushesWithExceptions: number;
}

/** `amount` is what is left to pay, or what was paid for a bill that is done. Without an obstacle, a bill is to pay. */
export interface BillsOfReason extends Bills {
  readonly obstacle: ObstacleCode | null;
}

export interface MissingBills extends Bills {
  readonly partnerOrgId: string;
  readonly cycle: PaymentCycle | null;
}

export interface MonthFigures {
  /** The stored bills with the rent that they state. Figures of release 0.4.0 lack this, and are counted again. */
  readonly billed: Bills;
  readonly received: Bills;
  readonly missing: Bills;
  /** The date decides which of them are late. Figures of release 0.5.0 lack this, and are counted again. */
  readonly missingByCycle: readonly MissingBills[];
  /** The rent that owners have earned in the month, after deductions. */
  readonly earned: string;
  readonly parts: readonly (Bills & { readonly code: ReceivedPart })[];
  /** Pushed rows that were refused or have failed. */
  readonly failed: Bills;
  readonly pushesWithExceptions: number;
  /** The bills with the status `PRE_RENT_FAILED`. Not used. It is stored because a running release 0.7.0 reads it. */
  readonly held: Bills;
  /** Each stored bill once, under its first obstacle. Figures of release 0.3.0 lack this, and are counted again. */
  readonly reasons: readonly BillsOfReason[];
  /** Those of them that are payable and in no order, and whose last payment failed. */
  readonly failedPayments: readonly BillsOfReason[];
  /** The bills in an order that have another obstacle too, by the first such. */
  readonly arisenInOrders: readonly BillsOfReason[];
  /** The bills of `blockedByLookUps(figures).rare`. Only stored figures have them. */
  readonly rareBlockedIds?: readonly string[];
  /** The activity mark at which stored figures were known to be right (INB-7). */
  readonly activityMark?: string;
  /** Bills that differ from our own. The amount is the sum of the differences, without their signs. */
  readonly mismatched: Bills;
  /** Those of them without a verdict. */
  readonly mismatchedToCheck: Bills;
  /** The number of bills that equal ours and wait for a verdict. Figures of release 0.3.0 lack it. */
  readonly matchingToCheck?: number;
  /** Unpaid bills that were pushed again after they had been verified. */
  readonly pushedAgain: Bills;
  /** The key is the partner's id. A partner without any figure is left out. */
  readonly partners: Readonly<Record<string, PartnerFigures>>;
}

export interface CountedMonth {
  readonly month: string;
  /** ISO 8601. */
  readonly asOf: string;
  readonly figures: MonthFigures;
}

/** The amounts of one project company and month that its summary lacks. */
export interface CompanyPayments {
  readonly projectCompanyId: string;
  readonly payable: string;
  readonly paid: string;
}

/**
 * The months that can have open work, newest first: those with bills or owed rent, and the recent ones between them.
 * @param unbilled the past months with owed rent for which no partner has sent any bill
 */
export function monthsToCount(
  withBills: readonly string[],
  unbilled: readonly string[],
  defaultMonth: string,
): string[] {
  const known = [...withBills, ...unbilled, defaultMonth];
  const first = known.reduce(earlierMonth);
  const recent = monthsUpTo(defaultMonth, MONTHS_IN_CHART).filter((month) => month >= first);
  return [...new Set([...known, ...recent])].sort().reverse();
}

const PAUSE_MIN_MS = 10_000;
/** The pause after a count, in multiples of its duration. This limits the share of the database's time. */
const PAUSE_FACTOR = { recentWhenIdle: 5, recent: 30, older: 200 };
/** Work goes on for a while after the last known change: it is known only to five minutes, and tasks follow it. */
const SETTLED_AFTER_MS = 15 * 60_000;
/** A count of this age is confirmed or repeated. */
const AGE_MAX_MS = 60 * 60_000;

export interface CountAge {
  readonly ageMs: number;
  readonly durationMs: number;
}

/**
 * @param quietMs the time since anything was last known to change
 * @param isIdle the workers have ended their work, so a clerk now waits for its result
 */
export function isCountDue(
  count: CountAge | undefined,
  isRecent: boolean,
  quietMs: number,
  isIdle = false,
): boolean {
  // A negative age means that the clock was set back.
  if (count === undefined || count.ageMs < 0 || count.ageMs >= AGE_MAX_MS) return true;
  if (wasQuietSince(count, quietMs)) return false;
  const factor = isRecent ? PAUSE_FACTOR[isIdle ? 'recentWhenIdle' : 'recent'] : PAUSE_FACTOR.older;
  return count.ageMs >= Math.max(PAUSE_MIN_MS, count.durationMs * factor);
}

export function wasQuietSince(count: CountAge, quietMs: number): boolean {
  return quietMs - count.ageMs >= SETTLED_AFTER_MS;
}

/** These figures also depend on orders and bank accounts, whose changes name no month. */
export function hasOpenPayments({ reasons }: MonthFigures): boolean {
  return reasons.some(({ obstacle }) => obstacle === null || OBSTACLES[obstacle].when !== 'status');
}

export function hasOpenWork({ reasons, missing }: MonthFigures): boolean {
  return missing.bills > 0 || reasons.some(({ obstacle }) => stateOf(obstacle) !== 'DONE');
}

/** Whether something has happened since a month with open work was counted and stored (INB-7). */
export function awaitsRecount(figures: MonthFigures, presentMark: string): boolean {
  return hasOpenWork(figures) && figures.activityMark !== undefined && figures.activityMark !== presentMark;
}

/** With more, a page of their list fills soon. */
const RARE_BILLS_MAX = 2_000;

/** The obstacles of the month that only a look-up for each bill can find. */
export function blockedByLookUps({ reasons }: MonthFigures): Record<'rare' | 'common', ObstacleCode[]> {
  const codesOf = (isRare: boolean) =>
    reasons.flatMap(({ obstacle, bills }) =>
      obstacle !== null && isLookedUp(obstacle) && bills <= RARE_BILLS_MAX === isRare ? obstacle : [],
    );
  return { rare: codesOf(true), common: codesOf(false) };
}
