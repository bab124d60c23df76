/**
 * Early releases booked payment results without storing bank results. The missing bank results are reconstructed from
 * the bookings when the bill's next result arrives (RES-2).
 */

import { type BankResult, newBankResult, type PlacedBankResult } from './bank-result.ts';
import { isRestEvent } from './payment-result.ts';
import { isSameTime, type ResultHistory } from './result-history.ts';

/** @returns a booked bank result for each booking to which none of `bankResults` refers */
export function reconstructBankResults(
  { payments, failures }: ResultHistory,
  bankResults: readonly PlacedBankResult[],
): PlacedBankResult[] {
  // Only newer Rooftally releases store a bank result's `source`, or write bookings whose event id marks them as
  // corrections. If the bill has either, a newer release has handled it, and has already stored the missing bank
  // results.
  const eventIds = payments.flatMap(({ eventId, takenBack }) => [eventId, takenBack?.eventId ?? '']);
  if (
    bankResults.some(({ source }) => source !== null) ||
    eventIds.some((id) => id.startsWith(CORRECTION_EVENT))
  )
    return [];
  const booked = (
    bookedEventId: string,
    values: Pick<BankResult, 'outcome'> & Partial<BankResult>,
  ): PlacedBankResult => ({
    ...newBankResult({ ...values, source: null }),
    id: null,
    status: 'BOOKED',
    mismatch: null,
    repeatOfId: null,
    bookedEventId,
  });
  const found = payments.flatMap(({ eventId, amount, time, takenBack }) => {
    const paid = isRestEvent(eventId) ? [] : [booked(eventId, { outcome: 'PAID', amount, time })];
    if (takenBack === null) return paid;
    const failure = failures.find((one) => one.eventId === takenBack.eventId);
    const back =
      failure === undefined
        ? ({ outcome: 'REVERSED', reversedEventId: eventId } as const)
        : ({ outcome: 'RETURNED', bankReason: failure.reason } as const);
    return [...paid, booked(takenBack.eventId, { ...back, amount, time: takenBack.time })];
  });
  for (const { eventId, time, reason, isReturn, tookPaymentBack } of failures) {
    // If a return was booked before its payment was reported, an early Rooftally release stored a bank result for that
    // return when the payment arrived. The return then needs no reconstructed bank result.
    const hasCopy =
      isReturn &&
      bankResults.some(
        (one) => one.source === null && one.outcome === 'RETURNED' && isSameTime(one.time, time),
      );
    if (!tookPaymentBack && !hasCopy)
      found.push(booked(eventId, { outcome: isReturn ? 'RETURNED' : 'FAILED', time, bankReason: reason }));
  }
  return found.filter(({ bookedEventId }) => !bankResults.some((one) => one.bookedEventId === bookedEventId));
}

/** The event id prefix of a booking that has no bank result of its own, such as the booking that undoes a result. */
export const CORRECTION_EVENT = 'correction-';
