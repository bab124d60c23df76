/**
 * Decides for each bank result of one payment whether it is booked, is a duplicate, or stays open for a clerk (RES-1).
 * It writes nothing. New results ("arrivals") and clerks' decisions ("facts") go through the same steps:
 *
 * 1. A result is about a new transaction, or is a duplicate (`find-original.ts`). A clerk can also say which.
 * 2. A result is true if it fits the order and nothing contradicts it (`payment-state.ts`), or if a clerk says so.
 * 3. The bookings are calculated from all true results together (`kept-money.ts`).
 * 4. Every other result stays open, with a reason.
 */

import { amount } from '../../money.ts';
import type { BankResult } from './bank-result.ts';
import { namesNoCause } from './final-reasons.ts';
import { findOriginal } from './find-original.ts';
import { followTrueBankResults, mayTakeBack, type Occasion } from './kept-money.ts';
import { stateOfPayment } from './payment-state.ts';
import {
  type BankResultPlace,
  book,
  headOf,
  isForPerson,
  isUncertain,
  makeRepeat,
  type Payment,
  placeOf,
  placesOf,
  reopen,
  reopenWitness,
} from './place.ts';
import { isEarlier, isSameAmount, standingPayments } from './result-history.ts';
import { isSameArrival, isSameMovement } from './same-movement.ts';
import type { BankResultFact, Mismatch } from './unmatched-result.ts';

export interface Placement {
  readonly places: readonly BankResultPlace[];
  /**
   * For each newly received bank result ("arrival"), in the same order: its working copy, which has its new status. If
   * the same file row or API event was stored before, this is the working copy of the stored result.
   */
  readonly ofArrivals: readonly BankResultPlace[];
}

/**
 * Gives the arriving bank results their status, and updates that of the stored results.
 * @param isPromised the arrivals have passed the API's checks (`admitResults`), so those that are not in doubt are
 *   booked
 */
export function placeBankResults(
  payment: Payment,
  arrivals: readonly BankResult[],
  isPromised = false,
): Placement {
  // A line of a bank statement that contradicts our books is stored as a bank result too (source BANK). Such results
  // are left out here until they are booked, or confirmed by a clerk. Until then, their duplicates are found by the
  // reconciliation, which compares the statement with our books (REC-6).
  const bankResults = payment.bankResults.filter(
    ({ source, status, isConfirmed }) => source !== 'BANK' || status === 'BOOKED' || isConfirmed,
  );
  const places = placesOf({ ...payment, bankResults });
  const isInDoubt = places.some((one) => one.status === 'OPEN' && isUncertain(one));
  const ofArrivals = (isInDoubt ? arrivals.map(doubtWithoutCause) : arrivals).map((bankResult) =>
    (isPromised && bankResult.doubt === null ? promise : admit)(places, bankResult),
  );
  believeAnswer(payment, places);
  // When a payment arrives, an open return of that payment is normally booked with it. That is not done for a payment
  // that a clerk has entered manually. The entry may be a mistake, and could no longer be reversed once its return was
  // booked (RES-6).
  settle(payment, places, { believesReturns: arrivals.some(({ source }) => source !== 'HAND') });
  return { places, ofArrivals };
}

export interface Fact {
  readonly reportId: string;
  readonly says: BankResultFact;
  /** For REPEATS: the id of the original. It belongs to this bill, or to the same month in another order. */
  readonly repeatsId?: string | undefined;
}

/**
 * Applies a clerk's decisions ("facts") to a payment's bank results. Each replaces any earlier decision about its
 * result (RES-4).
 */
export function placeFacts(payment: Payment, facts: readonly Fact[]): readonly BankResultPlace[] {
  const places = placesOf(payment);
  const find = (id: string | undefined) => places.find((one) => one.id === id);
  for (const { reportId, says, repeatsId } of facts) {
    const place = find(reportId)!;
    if (says === 'TRUE' && (place.status === 'REPEAT' || place.status === 'DISMISSED')) reopen(place);
    if (says === 'OPEN') reopen(place);
    if (says === 'FALSE') Object.assign(place, { status: 'DISMISSED', original: null, repeatOfId: null });
    if (says === 'REPEATS') {
      Object.assign(place, { status: 'REPEAT', original: null, repeatOfId: repeatsId });
      if (find(repeatsId) !== undefined) makeRepeat(places, place, find(repeatsId)!);
    }
    place.isConfirmed = says === 'TRUE';
  }
  const isAnswered = places.some(({ status, isConfirmed }) => status === 'BOOKED' || isConfirmed);
  const undecided = places.filter((one) => !facts.some(({ reportId }) => reportId === one.id));
  for (const place of facts.flatMap(({ reportId, says }) => (says === 'FALSE' ? find(reportId)! : []))) {
    reopenWitness(undecided, place);
    // If the bill's only booked result, a failure, is marked as false, the bank may still pay the bill. So the result
    // stays open, which blocks a new payment of the month.
    if (place.before!.status === 'BOOKED' && place.outcome !== 'PAID' && !place.takesBack && !isAnswered)
      Object.assign(place, { status: 'OPEN', mismatch: 'TAKEN_BACK', doubt: 'TAKEN_BACK' });
  }
  settle(payment, places, { isDecided: true });
  return places;
}

/**
 * Adds a newly received bank result to the bill's results, either as a new transaction or as the duplicate of a known
 * one. Nothing is added if the same file row or API event is already stored. If the new result corrects an open row
 * that was unreadable or had a mistyped date, the new result becomes the original, and that row becomes its duplicate.
 */
function admit(places: BankResultPlace[], bankResult: BankResult): BankResultPlace {
  let place = places.find((one) => isSameArrival(bankResult, one));
  if (place === undefined) {
    const original = findOriginal(places, bankResult);
    place = placeOf(bankResult);
    places.push(place);
    if (original?.status === 'OPEN' && corrects(bankResult, original))
      makeRepeat(places, Object.assign(original, { mismatch: null }), place);
    else if (original !== undefined) makeRepeat(places, place, original);
  }
  const head = headOf(place);
  if (head.status === 'OPEN') head.partnerReason = bankResult.partnerReason ?? head.partnerReason;
  if (head.status !== 'OPEN' || isForPerson(head)) return place;
  if (isUncertain(bankResult)) {
    if (head.mismatch === head.doubt) head.mismatch = bankResult.doubt;
    head.doubt = bankResult.doubt;
  }
  if (bankResult.doubt === null)
    Object.assign(head, { doubt: null, clearedBy: head.clearedBy ?? bankResult });
  return place;
}

/** A failure that may not be final does not become final by being reported again without its reason (RES-15). */
function doubtWithoutCause(bankResult: BankResult): BankResult {
  const { outcome, source, doubt, bankReason } = bankResult;
  const addsNothing = outcome === 'FAILED' && source !== 'BANK' && doubt === null && namesNoCause(bankReason);
  return addsNothing ? { ...bankResult, doubt: 'UNCERTAIN_FAILURE' } : bankResult;
}

function corrects(bankResult: BankResult, waiting: BankResult): boolean {
  if (waiting.outcome === 'UNCLEAR') return bankResult.outcome !== 'UNCLEAR';
  return waiting.doubt === 'BEFORE_ORDER' && bankResult.doubt === null;
}

/**
 * Marks a bank result as booked, because it came in an API request that has passed all checks. If an open result
 * reports the same transaction, that open result becomes a duplicate of the new one.
 */
function promise(places: BankResultPlace[], bankResult: BankResult): BankResultPlace {
  const waiting = places.filter(
    (one) => one.status === 'OPEN' && (one.doubt === 'REOPENED' || !isForPerson(one)),
  );
  // A sender may send a refused result again with a new event id. It is then the same transaction only if the times
  // agree.
  const same =
    waiting.find((one) => isSameArrival(bankResult, one)) ??
    waiting.find(
      (one) => isSameMovement(bankResult, one) || isSameMovement({ ...bankResult, eventId: null }, one),
    );
  const place = same !== undefined && isSameArrival(bankResult, same) ? same : placeOf(bankResult);
  if (place !== same) places.push(place);
  if (same !== undefined && place !== same) makeRepeat(places, same, place);
  const reversed = places.find(
    (one) => one.source === 'HAND' && one.bookedEventId === bankResult.reversedEventId,
  );
  if (bankResult.outcome === 'REVERSED' && reversed) reopenWitness(places, reversed, 'PAID_AFTER_FAILURE');
  const takesBack = bankResult.outcome === 'RETURNED' || bankResult.outcome === 'REVERSED';
  return Object.assign(place, {
    status: 'BOOKED',
    doubt: null,
    isConfirmed: false,
    toBook: bankResult,
    takesBack,
  });
}

const isLive = ({ status }: BankResultPlace) => status === 'BOOKED' || status === 'OPEN';

function hasResult({ history }: Payment, places: readonly BankResultPlace[]): boolean {
  return (
    history.payments.length + history.failures.length > 0 || places.some(({ toBook }) => toBook !== null)
  );
}

/** Books the results that `stateOfPayment` accepts, if the order is still waiting for this bill's result (RES-9). */
function believeAnswer(payment: Payment, places: readonly BankResultPlace[]): void {
  const live = places.filter(isLive);
  const hasPayment = live.some(({ outcome, doubt }) => outcome === 'PAID' && doubt === null);
  // A failure that may not be final is never booked here, but still contradicts a payment.
  const clear = live.filter(
    (one) => one.status === 'BOOKED' || one.doubt === null || (hasPayment && isUncertain(one)),
  );
  const { state, accepted } = stateOfPayment(clear, payment.amount);
  const [paid, second] = live.filter(({ outcome }) => outcome === 'PAID');
  const isExpected = payment.closedBecause === null && !hasResult(payment, places);
  // A return may have been booked before its payment was reported. That payment is booked even though the order no
  // longer waits for a result, because the two cancel each other.
  const undoes = (one: BankResultPlace) =>
    one.outcome === 'RETURNED' &&
    one.status === 'BOOKED' &&
    !one.takesBack &&
    isSameAmount(one.amount, paid!.amount) &&
    mayTakeBack(payment, one, paid!);
  const isUndone = state === 'PAID' && second === undefined && live.some(undoes);
  if (state === 'CAME_BACK' ? isExpected && paid === undefined : isExpected || isUndone)
    for (const place of accepted) if (place.status === 'OPEN') book(place);
}

/**
 * Marks which of the bill's bank results must be booked, given those that are already booked or that a clerk has
 * confirmed. Then gives each result that stays open the amount that booking it would move, and the reason why it is
 * open.
 */
function settle(payment: Payment, places: readonly BankResultPlace[], occasion: Occasion): void {
  const live = places.filter(isLive);
  const isAnswered = hasResult(payment, places);
  const standing = followTrueBankResults(payment, places, occasion);
  const isPaid = live.some((one) => one.outcome === 'PAID' && one.toBook !== null);
  const waiting = live.filter(
    (one) => one.outcome === 'PAID' && one.status === 'OPEN' && one.source !== 'HAND',
  );
  for (const place of live.filter(({ status }) => status === 'OPEN')) {
    if (place.doubt !== 'TAKEN_BACK') place.amount = amountOfWaiting(place, [...standing, ...waiting]);
    if (place.before?.status === 'OPEN' || place.doubt === 'REOPENED' || place.isConfirmed) continue;
    place.mismatch = mismatchOf(place, payment, {
      isPaid: isPaid || standingPayments(payment.history).length > 0,
      isAnswered,
    });
    // A return that is open only because its payment is missing is no longer in doubt, so it will be booked when that
    // payment arrives.
    if (place.mismatch === 'NO_SUCH_PAYMENT') place.doubt = null;
  }
}

/**
 * The amount that booking an open result would move. A failure has no amount of its own: after a payment of 110 it
 * would take back 110, and without an earlier payment nothing.
 */
function amountOfWaiting(
  { outcome, amount, time }: BankResultPlace,
  payments: readonly Pick<BankResult, 'amount' | 'time'>[],
): string | null {
  if (outcome === 'FAILED') return payments.findLast((one) => !isEarlier(time, one.time))?.amount ?? null;
  return outcome === 'RETURNED' ? (amount ?? payments.at(-1)?.amount ?? null) : amount;
}

/** Why a bank result stays open. If several reasons apply, the first one here is the most useful for the clerk. */
function mismatchOf(
  { outcome, doubt, amount: reported }: BankResultPlace,
  payment: Payment,
  { isPaid, isAnswered }: { readonly isPaid: boolean; readonly isAnswered: boolean },
): Mismatch {
  if (doubt !== null && doubt !== 'REFUSED_WITH_OTHERS' && !isUncertain({ doubt })) return doubt;
  if (outcome === 'RETURNED' || outcome === 'REVERSED') {
    const fits = standingPayments(payment.history).some((one) => isSameAmount(one.amount, reported));
    return fits && doubt !== null ? doubt : 'NO_SUCH_PAYMENT';
  }
  if (isPaid) return outcome === 'PAID' ? 'SECOND_PAYMENT' : 'FAILED_AFTER_PAYMENT';
  if (payment.closedBecause === 'ORDER_VOID' || payment.closedBecause === 'OTHER_VERSION')
    return payment.closedBecause;
  if (outcome === 'PAID' && isAnswered) return 'PAID_AFTER_FAILURE';
  if (payment.closedBecause !== null) return payment.closedBecause;
  if (amount(reported).greaterThan(payment.amount)) return 'MORE_THAN_THE_BILL';
  return doubt ?? 'CONTRADICTED';
}
