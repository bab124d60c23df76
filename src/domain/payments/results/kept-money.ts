/**
 * Works out how much of a payment the household has kept, from all of the payment's true bank results (RES-13). A bank
 * result is true if it is booked, or a clerk has confirmed it. The sequence in which the results arrived or were decided
 * does not matter. Returns, reversals and failures are called `backs`, because they can take money back.
 *
 * | true results, for a bill of 100        | kept | the return or failure                |
 * |----------------------------------------|------|--------------------------------------|
 * | 100 paid, 30 returned                  | 70   | takes 30 back                        |
 * | 30 returned                            | 0    | stays open until the payment arrives |
 * | 100 returned                           | 0    | is booked only as a failure          |
 * | 100 returned, 100 paid on a later day  | 100  | is booked only as a failure          |
 */
import { type Amount, amount, lesserOf, moneyText } from '../../money.ts';
import { dayOf, startOfDay } from '../../month.ts';
import type { BankResult } from './bank-result.ts';
import { byTime } from './payment-state.ts';
import { type BankResultPlace, book, isUnbooked, type Payment } from './place.ts';
import { isEarlier, standingPayments } from './result-history.ts';

interface Standing {
  readonly payment: BankResultPlace;
  left: Amount;
}

export interface Occasion {
  /**
   * A clerk has just decided about the bill's results. Only then may an already booked return cancel an already booked
   * payment that it did not cancel before.
   */
  readonly isDecided?: boolean;
  /**
   * If set, an open return or reversal that is not in doubt is booked automatically, provided that it cancels one whole
   * payment.
   */
  readonly believesReturns?: boolean;
}

const isTrue = ({ status, isConfirmed }: BankResultPlace) =>
  status === 'BOOKED' || (status === 'OPEN' && isConfirmed);

/**
 * Subtracts a bill's returns, reversals and failures from its payments. Only "true" bank results count: those that are
 * booked, or that a clerk has confirmed. Sets `toBook` on each result that must be booked, or booked again differently.
 * @returns what remains of each payment, oldest first
 */
export function followTrueBankResults(
  of: Payment,
  places: readonly BankResultPlace[],
  { isDecided = false, believesReturns = false }: Occasion,
): Pick<BankResult, 'amount' | 'time'>[] {
  const { payments = [], backs = [] } = Object.groupBy(places.toSorted(byTime), ({ outcome }) =>
    outcome === 'PAID' ? 'payments' : 'backs',
  );
  const standing = payments.filter(isTrue).map((payment) => ({ payment, left: amount(payment.amount) }));
  for (const { payment } of standing) if (payment.status === 'OPEN') book(payment);
  const isStored = ({ before }: BankResultPlace) => !isDecided && before?.status === 'BOOKED';
  // A return that has already cancelled a payment keeps doing so regardless of the dates, unless a payment's booking is
  // being undone.
  const areKept = !payments.some(isUnbooked);
  const reachOf = (back: BankResultPlace) =>
    standing.filter(
      ({ payment, left }) =>
        !left.isZero() &&
        ((back.takesBack && areKept) ||
          (!(isStored(back) && isStored(payment)) && mayTakeBack(of, back, payment))),
    );

  // Results that have already taken money back are handled first, so that existing bookings change only if they must.
  for (const back of backs.filter(isTrue).sort((one, other) => +other.takesBack - +one.takesBack)) {
    const taken = take(back, reachOf(back));
    const waits = taken === null && awaitsPayment(of, back, payments, reachOf(back));
    if (waits) {
      const mismatch = back.isConfirmed ? 'AWAITS_PAYMENT' : back.mismatch;
      Object.assign(back, { status: 'OPEN', mismatch, toBook: null, takesBack: false });
    } else if (back.status === 'OPEN' || back.takesBack !== (taken !== null)) bookAs(back, taken);
  }
  // Whether the books have a payment of exactly the amount that is left of this payment after its returns. If only a
  // part is left, a booking of that amount does not count when it belongs to another reported payment, because the
  // amounts are then equal only by chance.
  const isBooked = ({ payment, left }: Standing) =>
    standingPayments(of.history).some(
      (one) =>
        left.equals(one.amount) &&
        (left.equals(payment.amount!) ||
          !payments.some(({ bookedEventId }) => bookedEventId === one.eventId)),
    );
  for (const back of believesReturns ? backs : []) {
    if (back.status !== 'OPEN' || back.doubt !== null || back.outcome === 'FAILED') continue;
    const whole = reachOf(back).findLast(
      (one) => one.left.equals(back.amount ?? one.left) && (one.payment.toBook !== null || isBooked(one)),
    );
    if (whole !== undefined) bookAs(back, take(back, [whole]));
  }
  return standing.flatMap(({ payment, left }) =>
    left.isZero() ? [] : { time: payment.time, amount: moneyText(left) },
  );
}

function bookAs(back: BankResultPlace, taken: string | null): void {
  book(back);
  back.takesBack = taken !== null;
  back.amount = taken ?? (back.outcome === 'FAILED' ? null : back.amount);
}

/** Whether a return, reversal or failure can cancel this payment. The first case that applies decides. */
export function mayTakeBack({ history }: Payment, back: BankResultPlace, payment: BankResultPlace): boolean {
  // A reversal names its payment by event id. It may also name a booking that has no bank result of its own: the
  // remainder after a partial return, or a payment that was booked again.
  if (back.outcome === 'REVERSED')
    return isNamed(back, payment) || standingPayments(history).some((one) => isNamed(back, one));
  // A failure cancels a payment only if a clerk has confirmed the failure. It never cancels a debit on a bank
  // statement, because that money did leave and can come back only as a return.
  if (back.outcome === 'FAILED' && (!back.isConfirmed || payment.source === 'BANK')) return false;
  // A failure with a different serial number cancels only a strictly earlier payment. On the same day, the payment
  // counts as a successful second attempt.
  if (back.outcome === 'FAILED' && hasOtherSerial(back, payment)) return isEarlier(payment.time, back.time);
  // An API client or a clerk may have dated a payment with the day of data entry. So a return cancels such a payment
  // whatever its date, unless the return was matched only by the payee's account.
  const isOwnResult = payment.status === 'BOOKED' && payment.mismatch === null && payment.source !== 'FILE';
  if (back.outcome === 'RETURNED' && isOwnResult && !back.isByAccount) return true;
  // A payment after the return is a new attempt. If the return has no time, the day of its arrival is used.
  const time = back.time ?? (back.createTime === undefined ? null : startOfDay(dayOf(back.createTime)));
  if (isEarlier(time, payment.time)) return false;
  // A bank statement has dates but no times. If a return was booked without a clerk's confirmation, a debit on the same
  // day counts as a new attempt too.
  const isBelievedAlone = back.before?.status === 'BOOKED' && !back.isConfirmed;
  return !(isBelievedAlone && payment.source === 'BANK') || isEarlier(payment.time, time);
}

function hasOtherSerial({ serialNo }: BankResult, other: BankResult): boolean {
  return serialNo !== null && other.serialNo !== null && serialNo !== other.serialNo;
}

function isNamed(
  { reversedEventId }: BankResultPlace,
  payment: Pick<BankResultPlace, 'eventId'> & Partial<BankResultPlace>,
): boolean {
  return (payment.toBook?.eventId ?? payment.bookedEventId ?? payment.eventId ?? '') === reversedEventId;
}

/**
 * Subtracts a return, reversal or failure from the payments that it may cancel. The newest payments are used first,
 * which leaves the older payments for older returns. A result without an amount cancels one whole payment.
 * @returns the amount taken back, or null if the payments do not cover it
 */
function take(back: BankResultPlace, reach: readonly Standing[]): string | null {
  const stated = back.outcome === 'FAILED' && !back.takesBack ? null : back.amount;
  const rankOf = ({ payment, left }: Standing) =>
    [
      +isNamed(back, payment),
      +!isEarlier(back.time, payment.time),
      payment.time === null ? '' : dayOf(payment.time),
      +left.equals(stated ?? 0),
    ].join();
  const inTurn = reach.toSorted((one, other) => rankOf(one).localeCompare(rankOf(other))).reverse();
  const wanted = stated === null ? inTurn[0]?.left : amount(stated);
  if (!wanted?.lessThanOrEqualTo(reach.reduce((sum, { left }) => sum.plus(left), amount(null)))) return null;
  let open = wanted;
  for (const one of inTurn) {
    const part = lesserOf(open, one.left);
    [one.left, open] = [one.left.minus(part), open.minus(part)];
  }
  return moneyText(wanted);
}

/**
 * Whether a return, reversal or failure that is not covered by booked or confirmed payments must stay open until its
 * payment is reported. Only a failure, or a return of the whole amount, can be booked without a payment.
 */
function awaitsPayment(
  of: Payment,
  back: BankResultPlace,
  payments: readonly BankResultPlace[],
  reach: readonly Standing[],
): boolean {
  const isPart = back.outcome === 'RETURNED' && !amount(back.amount ?? of.amount).equals(of.amount);
  // The result also waits while a payment that it could cancel is open. An open debit on a bank statement is ignored,
  // because the reconciliation will match it with the return's credit.
  const mayBeIts = (one: BankResultPlace) =>
    one.status === 'OPEN' && one.source !== 'BANK' && mayTakeBack(of, back, one);
  return back.outcome === 'REVERSED' || isPart || reach.length > 0 || payments.some(mayBeIts);
}
