/** Finds the movement that a report repeats (RES-2). */

import type { BankResult, PlacedBankResult } from './bank-result.ts';
import { type BankResultPlace, headOf, isForPerson } from './place.ts';
import { isSameAmount, isSameTime } from './result-history.ts';
import { areProvenTwo, hasSameId, isSameDay, isSameMovement } from './same-movement.ts';

type Places = readonly BankResultPlace[];

/** @returns the head that the first fitting case finds */
export function findOriginal(places: Places, bankResult: BankResult): BankResultPlace | undefined {
  // A repeat whose original belongs to another bill counts as the head here (RES-12).
  const heads = places.filter(({ original }) => original === null);
  return (
    findById(places, bankResult) ??
    heads.find((head) => isConfirmedBy(places, head, bankResult) && takesRepeat(heads, head, bankResult)) ??
    findEndedAttempt(places, heads, bankResult)
  );
}

function findById(places: Places, bankResult: BankResult): BankResultPlace | undefined {
  const same = places.find((one) => hasSameId(one, bankResult) && isSameMovement(one, bankResult));
  return same && headOf(same);
}

/**
 * The report must agree with the head and all its repeats. A row with only a date agrees with payments at 9:00 and at
 * 15:00, but these are still two payments.
 */
function isConfirmedBy(places: Places, head: BankResultPlace, bankResult: BankResult): boolean {
  // A failure that repeats a return need not have its time and serial number.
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
 * A payment that was reversed or dismissed as a mistake may really be made later, and must not vanish as a repeat. So a
 * reversed payment takes none, and a dismissed report only those of its own kind of source.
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
 * A failure moves no money, so it repeats an earlier failure or return. But it is a movement of its own if it may take a
 * payment back: one that still stands, or, if the failure has a new serial number, one that is reported later. Failed
 * (S1), failed (S2) and 110 paid (S2) leave nothing paid.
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
  const ended = others.filter(
    (one) => one.status === 'BOOKED' || (one.outcome === 'FAILED' && !isForPerson(one)),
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
 * A return that was found only by its account may be the one for which the month was ordered again (TRF-8).
 * @param others the reports of the same month in other orders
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
