/** Decides whether a new bank result is a duplicate, and finds its original (RES-2). `place.ts` explains the terms. */

import type { BankResult, PlacedBankResult } from './bank-result.ts';
import { isKnownAsFinal, namesNoCause } from './final-reasons.ts';
import { type BankResultPlace, headOf, isForPerson, isUncertain } from './place.ts';
import { isSameAmount, isSameTime } from './result-history.ts';
import { areProvenTwo, hasSameId, isSameDay, isSameMovement } from './same-movement.ts';

type Places = readonly BankResultPlace[];

/**
 * Tries three cases in turn: the same id, the same content, and a failure of an attempt that has already ended.
 * @returns the original; undefined if the bank result is about a new transaction
 */
export function findOriginal(all: Places, bankResult: BankResult): BankResultPlace | undefined {
  const places = all.filter((one) => !callsIntoDoubt(bankResult, headOf(one)));
  // The "heads" are the stored results that are not duplicates. A duplicate whose original belongs to another bill
  // counts as a head too, because that original is not among this bill's results (RES-12).
  const heads = places.filter(({ original }) => original === null);
  return (
    findById(places, bankResult) ??
    heads.find((head) => isConfirmedBy(places, head, bankResult) && takesRepeat(heads, head, bankResult)) ??
    findEndedAttempt(places, heads, bankResult)
  );
}

/** A failure without a cause is booked at once, and only the bank's next file may say that its outcome is unknown (RES-15). */
function callsIntoDoubt({ outcome, doubt, bankReason }: BankResult, head: BankResultPlace): boolean {
  if (outcome !== 'FAILED' || doubt === null || isKnownAsFinal(bankReason)) return false;
  return (
    head.outcome === 'FAILED' &&
    head.status === 'BOOKED' &&
    !head.isConfirmed &&
    namesNoCause(head.bankReason)
  );
}

function findById(places: Places, bankResult: BankResult): BankResultPlace | undefined {
  const same = places.find((one) => hasSameId(one, bankResult) && isSameMovement(one, bankResult));
  return same && headOf(same);
}

/**
 * Whether the new bank result agrees with the original and with all its duplicates. Comparing with the original is not
 * enough: a row with only a date agrees with payments at 9:00 and at 15:00, but these are two payments.
 */
function isConfirmedBy(places: Places, head: BankResultPlace, bankResult: BankResult): boolean {
  // Failures that are stored as duplicates of a return are not compared, because their time and serial number may
  // differ from the return's.
  const witnesses = places.filter(
    (one) => headOf(one) === head && (one.outcome !== 'FAILED' || head.outcome === 'FAILED'),
  );
  return witnesses.every(
    (one) =>
      !areProvenTwo(one, bankResult) &&
      ((one !== head && one.outcome === 'UNCLEAR') || isSameMovement(one, bankResult)),
  );
}

/**
 * Whether this original may get the new bank result as a duplicate. A payment that was reversed or dismissed as a
 * mistake may really be made later, and that result must not be hidden as a duplicate. So a reversed payment gets no
 * duplicates, and a dismissed result only those from the same type of source.
 */
function takesRepeat(heads: Places, head: BankResultPlace, bankResult: BankResult): boolean {
  if (head.status === 'DISMISSED')
    return (
      (head.source === bankResult.source || head.source === null) &&
      head.outcome === bankResult.outcome &&
      (head.time !== null || bankResult.time === null)
    );
  const reverses = (one: BankResultPlace) =>
    one.status === 'BOOKED' && one.outcome === 'REVERSED' && one.reversedEventId === head.bookedEventId;
  return head.outcome !== 'PAID' || !heads.some(reverses);
}

/**
 * Finds the earlier failure or return of which a new failure is a duplicate. A failure moves no money, so it is
 * normally a duplicate.
 *
 * It is not a duplicate if it could cancel a payment: one that is not yet returned or reversed, or, if the failure has
 * a new serial number, one that is reported later. For example, after the results "S1 failed", "S2 failed" and "S2 paid
 * 110", the second failure may be needed to cancel the payment.
 */
function findEndedAttempt(
  places: Places,
  heads: Places,
  bankResult: BankResult,
): BankResultPlace | undefined {
  if (bankResult.outcome !== 'FAILED' || bankResult.doubt === 'OTHER_PERSON') return undefined;
  if (bankResult.serialNo !== null && places.some((one) => one.serialNo !== null && one.outcome === 'FAILED'))
    return undefined;
  const { PAID = [], others = [] } = Object.groupBy(
    heads.filter(({ status, outcome }) => status !== 'DISMISSED' && outcome !== 'UNCLEAR'),
    ({ outcome }) => (outcome === 'PAID' ? outcome : 'others'),
  );
  // A final failure says nothing about another attempt whose outcome is unknown (RES-15).
  const ended = others
    .filter((one) => one.status === 'BOOKED' || (one.outcome === 'FAILED' && !isForPerson(one)))
    .filter((one) =>
      isUncertain(bankResult) ? isUncertain(one) : one.status === 'BOOKED' || !isUncertain(one),
    );
  const takenBack = ended.filter((one) => one.outcome !== 'FAILED' && one.status === 'BOOKED');
  const isAllBack = PAID.length <= takenBack.length && PAID.every(({ status }) => status === 'BOOKED');
  if (isAllBack && takenBack.every((one) => PAID.every(({ amount }) => isSameAmount(amount, one.amount))))
    return ended[0];
  return bankResult.time === null
    ? undefined
    : takenBack.find((one) => isSameTime(one.time, bankResult.time));
}

/**
 * Finds an already booked return of which the given return may be a duplicate. After a return, the month is paid again
 * with a new order, and the bank's next file may still list the old return. If that row has no payment reference and
 * was matched only by the payee's account, it looks like a return of the new payment (TRF-8).
 * @param others the bank results of the same month in other orders
 */
export function findEarlierReturn<One extends PlacedBankResult>(
  bankResult: BankResult,
  others: readonly One[],
): One | undefined {
  if (bankResult.outcome !== 'RETURNED' || !bankResult.isByAccount) return undefined;
  return others.find(
    (one) =>
      one.status === 'BOOKED' &&
      one.outcome === 'RETURNED' &&
      isSameAmount(one.amount, bankResult.amount) &&
      isSameDay(one.time, bankResult.time) &&
      !others.some(
        (other) => (other === one || other.repeatOfId === one.id) && areProvenTwo(other, bankResult),
      ),
  );
}
