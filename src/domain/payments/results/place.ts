/**
 * A report while it is being placed (RES-1).
 *
 * A movement is one thing that the bank has done, such as a payment or a return. Several reports may tell of it. One of
 * them, the head, is booked or waits, and the others are its repeats.
 */
import type { BankResult, PlacedBankResult } from './bank-result.ts';
import type { ResultHistory } from './result-history.ts';

export interface Payment {
  /** The amount that was ordered. */
  readonly amount: string;
  /** Why its order expects no result for it; null if it does. */
  readonly closedBecause: 'ORDER_VOID' | 'OTHER_VERSION' | 'BILL_NOT_HELD' | null;
  readonly history: ResultHistory;
  readonly bankResults: readonly PlacedBankResult[];
}

type Changeable<Of> = { -readonly [Name in keyof Of]: Of[Name] };

/** The caller stores the fields that have changed. A waiting failure or return gets the amount that it would take back. */
export interface BankResultPlace extends Changeable<PlacedBankResult> {
  /** For a repeat, the head of its movement, unless that belongs to another bill. */
  original: BankResultPlace | null;
  /** Set if the movement is to be booked now. The booking takes its event id and time from this report. */
  toBook: BankResult | null;
  /** Its booking takes money back. Otherwise a return is booked as a mere failure. */
  takesBack: boolean;
  /** The first arrival that reports this waiting movement and has no doubt itself. */
  clearedBy: BankResult | null;
  /** As it was stored; null for a report that has just come. */
  readonly before: PlacedBankResult | null;
}

export function placeOf(bankResult: BankResult, before: PlacedBankResult | null = null): BankResultPlace {
  return {
    ...{ id: null, status: 'OPEN', mismatch: null, repeatOfId: null, bookedEventId: null },
    ...bankResult,
    ...{ original: null, toBook: null, takesBack: false, clearedBy: null, before },
  };
}

export function placesOf({ bankResults, history }: Payment): BankResultPlace[] {
  const places = bankResults.map((bankResult) => placeOf(bankResult, bankResult));
  for (const place of places) {
    place.original = places.find(({ id }) => id !== null && id === place.repeatOfId) ?? null;
    place.takesBack = findTakenBack(history, place) !== undefined;
  }
  return places;
}

/** The payment that a booked report has taken back. */
export function findTakenBack(
  { payments }: ResultHistory,
  { status, bookedEventId }: PlacedBankResult,
): ResultHistory['payments'][number] | undefined {
  return payments.find(({ takenBack }) => status === 'BOOKED' && takenBack?.eventId === bookedEventId);
}

/** Whether a booked return or reversal is about the payment of this report. */
export function hasComeBack({ history, bankResults }: Payment, paid: PlacedBankResult): boolean {
  const back = history.payments.find(({ eventId }) => eventId === paid.bookedEventId)?.takenBack;
  // A return is booked against the last of two equal payments, but its serial number may name the first.
  const isAboutIt = ({ bookedEventId, outcome, serialNo }: PlacedBankResult) =>
    bookedEventId === back?.eventId ||
    (outcome === 'RETURNED' && serialNo !== null && serialNo === paid.serialNo);
  return paid.outcome === 'PAID' && bankResults.some((one) => one.status === 'BOOKED' && isAboutIt(one));
}

/** The head of the report's movement: its original if it is a repeat, and otherwise the report itself. */
export function headOf(place: BankResultPlace): BankResultPlace {
  return place.original ?? place;
}

/** Whether the booking that it has had ends now. It may get another one. */
export function isUnbooked({ before, status, toBook }: BankResultPlace): boolean {
  return before?.status === 'BOOKED' && (status !== 'BOOKED' || toBook !== null);
}

/** Only a person's decision ends these doubts. Any other doubt ends when a report without one confirms the movement. */
export function isForPerson({ doubt }: BankResult): boolean {
  return (
    doubt === 'TAKEN_BACK' || doubt === 'REOPENED' || doubt === 'OTHER_PERSON' || doubt === 'OTHER_AMOUNT'
  );
}

export function book(place: BankResultPlace): void {
  Object.assign(place, { status: 'BOOKED', toBook: place.clearedBy ?? place });
}

export function makeRepeat(
  places: readonly BankResultPlace[],
  repeat: BankResultPlace,
  original: BankResultPlace,
): void {
  for (const one of places) if (one.original === repeat) one.original = original;
  Object.assign(repeat, { status: 'REPEAT', original });
}

export function reopen(place: BankResultPlace, mismatch: BankResultPlace['mismatch'] = 'REOPENED'): void {
  Object.assign(place, { status: 'OPEN', mismatch, doubt: 'REOPENED', original: null, repeatOfId: null });
}

/**
 * A clerk enters 110 by hand, the bank's file confirms it, and the clerk takes the entry back. The bank still says that it
 * has paid, so its report is no longer a repeat, and waits (RES-7, RES-10).
 */
export function reopenWitness(
  places: readonly BankResultPlace[],
  head: BankResultPlace,
  mismatch?: BankResultPlace['mismatch'],
): void {
  // The reconciliation reports a line again that the books no longer explain.
  const [witness, ...others] = places.filter(
    (one) => one.original === head && one.source !== head.source && one.mismatch !== 'EXPLAINED',
  );
  if (witness === undefined) return;
  reopen(witness, mismatch);
  for (const other of others) other.original = witness;
}
