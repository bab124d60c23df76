/**
 * Works out from all true reports of a payment how much the household has kept (RES-13). A report is true if it is
 * booked, or a person has confirmed it. Neither the order of the reports nor that of the decisions is looked at.
 *
 * | true reports, for a bill of 100        | kept | the return or failure                |
 * |----------------------------------------|------|--------------------------------------|
 * | 100 paid, 30 returned                  | 70   | takes 30 back                        |
 * | 30 returned                            | 0    | waits for the report of its payment  |
 * | 100 returned                           | 0    | is a mere failure                    |
 * | 100 returned, 100 paid on a later day  | 100  | is a mere failure                    |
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
  /** A person has decided. Otherwise two stored bookings are not set against each other. */
  readonly isDecided?: boolean;
  /** A waiting return or reversal without a doubt is booked if it takes a whole payment back. */
  readonly believesReturns?: boolean;
}

const isTrue = ({ status, isConfirmed }: BankResultPlace) =>
  status === 'BOOKED' || (status === 'OPEN' && isConfirmed);

/**
 * Marks the places whose bookings differ from what the true reports say.
 * @returns the rests of the payments, oldest first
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
  // Money that was taken back stays so, whatever the times say, unless a payment has turned out to be false.
  const areKept = !payments.some(isUnbooked);
  const reachOf = (back: BankResultPlace) =>
    standing.filter(
      ({ payment, left }) =>
        !left.isZero() &&
        ((back.takesBack && areKept) ||
          (!(isStored(back) && isStored(payment)) && mayTakeBack(of, back, payment))),
    );

  // Those that have taken money come first, so that no booking changes without need.
  for (const back of backs.filter(isTrue).sort((one, other) => +other.takesBack - +one.takesBack)) {
    const taken = take(back, reachOf(back));
    const waits = taken === null && awaitsPayment(of, back, payments, reachOf(back));
    if (waits) {
      const mismatch = back.isConfirmed ? 'AWAITS_PAYMENT' : back.mismatch;
      Object.assign(back, { status: 'OPEN', mismatch, toBook: null, takesBack: false });
    } else if (back.status === 'OPEN' || back.takesBack !== (taken !== null)) bookAs(back, taken);
  }
  // What is left of one payment may equal another payment, and is not booked for that reason.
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

/** Whether a return, reversal or failure can be about this payment. The first case that fits decides. */
export function mayTakeBack({ history }: Payment, back: BankResultPlace, payment: BankResultPlace): boolean {
  // A reversal names its payment. The rest of a payment, or one that was booked again, has no report of its own.
  if (back.outcome === 'REVERSED')
    return isNamed(back, payment) || standingPayments(history).some((one) => isNamed(back, one));
  // A failure moves no money, unless a person says so. Money that a statement shows comes back only as a return.
  if (back.outcome === 'FAILED' && (!back.isConfirmed || payment.source === 'BANK')) return false;
  // With another serial number, a failure on the day of a payment is the attempt before it.
  if (back.outcome === 'FAILED' && hasOtherSerial(back, payment)) return isEarlier(payment.time, back.time);
  // The transfer's own result, if a program or a clerk has sent it, may bear the day of its entry.
  const isOwnResult = payment.status === 'BOOKED' && payment.mismatch === null && payment.source !== 'FILE';
  if (back.outcome === 'RETURNED' && isOwnResult && !back.isByAccount) return true;
  // A later payment is a new attempt. A report without a time is about something that happened before it came.
  const time = back.time ?? (back.createTime === undefined ? null : startOfDay(dayOf(back.createTime)));
  if (isEarlier(time, payment.time)) return false;
  // A statement has only days. A debit on the day of a return that we have believed alone is a new attempt too.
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
 * Takes from the newest payments, because an older return could not reach them. Without an amount, it takes one whole.
 * @returns the amount, or null if the payments do not cover it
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

/** For a report that no true payment covers. Only a failure, or the return of the whole, says that nothing was paid. */
function awaitsPayment(
  of: Payment,
  back: BankResultPlace,
  payments: readonly BankResultPlace[],
  reach: readonly Standing[],
): boolean {
  const isPart = back.outcome === 'RETURNED' && !amount(back.amount ?? of.amount).equals(of.amount);
  // A statement's debit is not waited for, because the credit will explain it.
  const mayBeIts = (one: BankResultPlace) =>
    one.status === 'OPEN' && one.source !== 'BANK' && mayTakeBack(of, back, one);
  return back.outcome === 'REVERSED' || isPart || reach.length > 0 || payments.some(mayBeIts);
}
