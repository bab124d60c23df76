/**
 * Compares a reported payment result with the results that its order bill has had: whether it is a repeat, which
 * payment it takes back, and why it does not fit (RES-2, RES-6). Times are ISO 8601.
 */
import { amount } from '../../money.ts';
import { shanghaiTime } from '../../month.ts';
import type { Mismatch, ResultOutcome, UnmatchedStatus } from './unmatched-result.ts';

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
  /** REVERSED: it may have been booked by mistake. Null: the payment stands. */
  readonly takenBack: 'RETURNED' | 'REVERSED' | null;
}

export interface KeptResult extends ReportedResult {
  readonly id: string;
  readonly status: UnmatchedStatus;
}

export interface BookedFailure {
  readonly time: string;
  readonly isReturn: boolean;
  /** False for a return that was recorded before any payment, and for a plain failure. */
  readonly tookPaymentBack: boolean;
}

/** The results of one order bill, each list oldest first. A return is among the failures. */
export interface ResultHistory {
  readonly payments: readonly BookedPayment[];
  readonly failures: readonly BookedFailure[];
  readonly kept: readonly KeptResult[];
}

export function standingPayments({ payments }: ResultHistory): BookedPayment[] {
  return payments.filter(({ takenBack }) => takenBack === null);
}

export function waitingPayments({ kept }: ResultHistory): KeptResult[] {
  return kept.filter(({ outcome, status }) => outcome === 'PAID' && status === 'OPEN');
}

export function isSameResult(one: ReportedResult, other: ReportedResult): boolean {
  if (one.outcome !== other.outcome) return false;
  if (one.outcome === 'REVERSED') return one.reversedEventId === other.reversedEventId;
  return isSameAmount(one.amount, other.amount) && isSameTime(one.time, other.time);
}

/** A dismissed result stands only for its own repeats. Without a time it would otherwise hide every later payment. */
export function findKept(
  result: ReportedResult,
  { kept }: Pick<ResultHistory, 'kept'>,
): KeptResult | undefined {
  return kept.find(
    (one) =>
      isSameResult(one, result) && !(one.status === 'DISMISSED' && one.time === null && result.time !== null),
  );
}

function isSameAmount(one: string | null, other: string | null): boolean {
  return one === null || other === null || amount(one).equals(other);
}

export function isSameTime(one: string | null, other: string | null): boolean {
  return one === null || other === null || compareTimes(one, other) === 0;
}

/** Many banks give only the day. It is read as midnight in Shanghai, and stands for any time of that day. */
function compareTimes(one: string, other: string): number {
  const times = [shanghaiTime(one), shanghaiTime(other)];
  const length = times.some((time) => time.endsWith(' 00:00:00')) ? 'YYYY-MM-DD'.length : undefined;
  const [left, right] = times.map((time) => time.slice(0, length)) as [string, string];
  return Number(left > right) - Number(left < right);
}

/** Whether the books already say what the result says. In doubt they do not, and a person decides. */
export function isBooked(result: ReportedResult, history: ResultHistory): boolean {
  const { payments, failures } = history;
  if (result.outcome === 'REVERSED')
    return payments.some(
      ({ eventId, takenBack }) => eventId === result.reversedEventId && takenBack !== null,
    );
  // After a payment that was booked by mistake, the bank may really make the same one.
  if (result.outcome === 'PAID')
    return payments.some(
      (one) =>
        one.takenBack !== 'REVERSED' &&
        isSameAmount(one.amount, result.amount) &&
        isSameTime(one.time, result.time),
    );
  const isReturn = result.outcome === 'RETURNED';
  const atSameTime = failures.filter(({ time }) => isSameTime(time, result.time));
  if (standingPayments(history).length + waitingPayments(history).length > 0)
    return result.time !== null && atSameTime.some((one) => one.isReturn || !isReturn);
  // A further return may belong to a payment that is still on its way to us. A further failure moves no money.
  return isReturn ? atSameTime.length > 0 : failures.length + payments.length > 0;
}

/**
 * The return that was recorded as a failure before this payment was reported; null if there is none. It has taken
 * nothing back, so booking the payment alone would count money that the household does not have.
 */
export function findEarlyReturn(payment: ReportedResult, history: ResultHistory): ReportedResult | null {
  if (payment.outcome !== 'PAID') return null;
  for (const { time, isReturn } of history.failures) {
    if (!isReturn || (payment.time !== null && compareTimes(time, payment.time) < 0)) continue;
    const kept = history.kept.filter((one) => one.outcome === 'RETURNED' && isSameTime(one.time, time));
    const isCounted =
      history.failures.some((one) => one.tookPaymentBack && one.time === time) ||
      kept.some(({ status }) => status !== 'BOOKED');
    if (isCounted) continue;
    const { amount: returned = null, bankReason = null } = kept[0] ?? {};
    return {
      outcome: 'RETURNED',
      amount: returned ?? payment.amount,
      time,
      bankReason,
      reversedEventId: null,
    };
  }
  return null;
}

/** The payment that a return takes back without a person's decision; null if the return does not fit. */
export function findReturnedPayment(result: ReportedResult, history: ResultHistory): BookedPayment | null {
  if (result.outcome !== 'RETURNED') return null;
  const mayBeRepeat =
    history.failures.some(({ isReturn, time }) => isReturn && isSameTime(time, result.time)) ||
    history.kept.some((one) => one.status === 'BOOKED' && isSameResult(one, result));
  if (mayBeRepeat) return null;
  return standingPayments(history).findLast((one) => isSameAmount(one.amount, result.amount)) ?? null;
}

/** The money that a result says has left the bank or come back. Null if none has, or if the amount is not known. */
export function movedAmount(result: ReportedResult, history: ResultHistory): string | null {
  if (result.outcome === 'REVERSED' || result.outcome === 'PAID' || result.amount !== null)
    return result.amount;
  const last = [...standingPayments(history), ...waitingPayments(history)].at(-1);
  if (last === undefined) return null;
  // A failure from before the payment was an earlier attempt, and has brought nothing back.
  const isEarlier = result.time !== null && last.time !== null && compareTimes(result.time, last.time) < 0;
  return result.outcome === 'FAILED' && isEarlier ? null : last.amount;
}

export interface BillStanding {
  readonly amount: string;
  readonly isOrderVoid: boolean;
  readonly isOfPublishedVersion: boolean;
  /** The published version has the bill's lock, and the audit has not excluded the bill. */
  readonly isHeld: boolean;
}

/** The most telling reason comes first. */
export function mismatchOf(result: ReportedResult, bill: BillStanding, history: ResultHistory): Mismatch {
  const standing = standingPayments(history);
  if (result.outcome === 'RETURNED' || result.outcome === 'REVERSED') {
    const fits =
      findReturnedPayment(result, history) !== null ||
      standing.some((one) => one.eventId === result.reversedEventId);
    return fits ? 'REFUSED_WITH_OTHERS' : 'NO_SUCH_PAYMENT';
  }
  if (standing.length > 0) return result.outcome === 'PAID' ? 'SECOND_PAYMENT' : 'FAILED_AFTER_PAYMENT';
  if (bill.isOrderVoid) return 'ORDER_VOID';
  if (!bill.isOfPublishedVersion) return 'OTHER_VERSION';
  if (result.outcome === 'PAID' && history.failures.length + history.payments.length > 0)
    return 'PAID_AFTER_FAILURE';
  if (!bill.isHeld) return 'BILL_NOT_HELD';
  return amount(result.amount).greaterThan(bill.amount) ? 'MORE_THAN_THE_BILL' : 'REFUSED_WITH_OTHERS';
}
