/** An earlier release has booked results without storing their reports. They get one when the next report comes (RES-2). */

import { type BankResult, newBankResult, type PlacedBankResult } from './bank-result.ts';
import { isRestEvent } from './payment-result.ts';
import { isSameTime, type ResultHistory } from './result-history.ts';

/** @returns a booked report for each booking that none of `bankResults` names */
export function reconstructBankResults(
  { payments, failures }: ResultHistory,
  bankResults: readonly PlacedBankResult[],
): PlacedBankResult[] {
  // This release gives every booking of a bill its report before it changes anything there.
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
    // Such a release kept a copy of an early return when its payment came.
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

/** The prefix of a booking that belongs to no report of its own, such as the one that takes a report back. */
export const CORRECTION_EVENT = 'correction-';
