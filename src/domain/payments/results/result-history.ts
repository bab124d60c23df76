/** The booked payments, failures and returns of an order bill. Times are ISO 8601. */

import { amount, moneyText, sumOf } from '../../money.ts';
import { shanghaiTime } from '../../month.ts';
import type { PaidTo } from '../../owed/roof-books.ts';
import type { ResultOutcome } from './unmatched-result.ts';

/** A result in one form, whether it came from the API or from a file. */
export interface ReportedResult {
  readonly outcome: ResultOutcome;
  /** Above 0. Null if the result names none. */
  readonly amount: string | null;
  readonly time: string | null;
  readonly bankReason: string | null;
  readonly reversedEventId: string | null;
}

export interface BookedPayment {
  readonly eventId: string;
  readonly amount: string;
  readonly time: string;
  readonly paidTo: PaidTo | null;
  /** The reversal or return that has cancelled the payment. Null if the payment still counts. */
  readonly takenBack: { readonly eventId: string; readonly time: string } | null;
}

export interface BookedFailure {
  readonly eventId: string;
  readonly time: string;
  readonly reason: string | null;
  readonly isReturn: boolean;
  /**
   * Whether the return cancelled a payment. False for a return that was recorded before any payment, and for a failure.
   */
  readonly tookPaymentBack: boolean;
}

/** Both lists are sorted oldest first. Returns are listed among the failures. */
export interface ResultHistory {
  readonly payments: readonly BookedPayment[];
  readonly failures: readonly BookedFailure[];
}

export function standingPayments({ payments }: ResultHistory): BookedPayment[] {
  return payments.filter(({ takenBack }) => takenBack === null);
}

export function paidAmountOf(history: ResultHistory): string {
  return moneyText(sumOf(standingPayments(history).map((one) => one.amount)));
}

/** A missing amount counts as equal to any amount. */
export function isSameAmount(one: string | null, other: string | null): boolean {
  return one === null || other === null || amount(one).equals(other);
}

/** A missing time counts as equal to any time. */
export function isSameTime(one: string | null, other: string | null): boolean {
  return one === null || other === null || compareTimes(one, other) === 0;
}

export function isEarlier(one: string | null, other: string | null): boolean {
  return one !== null && other !== null && compareTimes(one, other) < 0;
}

/** Many banks give only the day. It is read as midnight in Shanghai, and stands for any time of that day. */
function compareTimes(one: string, other: string): number {
  const times = [shanghaiTime(one), shanghaiTime(other)];
  const length = times.some((time) => time.endsWith(' 00:00:00')) ? 'YYYY-MM-DD'.length : undefined;
  const [left, right] = times.map((time) => time.slice(0, length)) as [string, string];
  return Number(left > right) - Number(left < right);
}
