/**
 * The working state of a payment's bank results while their status is decided (RES-1). These terms are used throughout
 * the folder:
 *
 * - A *place* is a changeable copy of a bank result with its status. To *place* a result is to decide that status.
 * - A *movement* is one transaction of the bank, such as a payment or a return. Several bank results may report it.
 * - The *head* is the original among these results, and is the one that is booked, open or dismissed.
 * - A *repeat* is a duplicate of the head.
 */
import type { BankResult, PlacedBankResult } from './bank-result.ts';
import type { ResultHistory } from './result-history.ts';

export interface Payment {
  /** The amount that was ordered. */
  readonly amount: string;
  /** Why the order no longer waits for this payment's result; null if it still does. */
  readonly closedBecause: 'ORDER_VOID' | 'OTHER_VERSION' | 'BILL_NOT_HELD' | null;
  readonly history: ResultHistory;
  readonly bankResults: readonly PlacedBankResult[];
}

type Changeable<Of> = { -readonly [Name in keyof Of]: Of[Name] };

/**
 * A changeable copy of a bank result; the caller stores the fields that have changed. For an open failure or return,
 * `amount` is set to the amount that it would take back.
 */
export interface BankResultPlace extends Changeable<PlacedBankResult> {
  /** For a duplicate: its original. Null for any other result, and if the original belongs to another bill. */
  original: BankResultPlace | null;
  /** Set if the transaction is to be booked now: the bank result from which the booking takes its event id and time. */
  toBook: BankResult | null;
  /** Booking this result cancels a payment. If false, a return is booked only as a failure. */
  takesBack: boolean;
  /**
   * For an open result: the first newly received result that reports the same transaction and has no fault of its own.
   * If the transaction is booked now, the booking takes its event id and time from that newer result.
   */
  clearedBy: BankResult | null;
  /** The bank result as it was stored; null if it has just arrived. */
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

/** The payment that this booked return or reversal has cancelled, if any. */
export function findTakenBack(
  { payments }: ResultHistory,
  { status, bookedEventId }: PlacedBankResult,
): ResultHistory['payments'][number] | undefined {
  return payments.find(({ takenBack }) => status === 'BOOKED' && takenBack?.eventId === bookedEventId);
}

/** Whether this bank result is a payment for which a return or reversal is booked. */
export function hasComeBack({ history, bankResults }: Payment, paid: PlacedBankResult): boolean {
  const back = history.payments.find(({ eventId }) => eventId === paid.bookedEventId)?.takenBack;
  // Of two equal payments, a return is booked against the later one, but its serial number may name the earlier one.
  const isAboutIt = ({ bookedEventId, outcome, serialNo }: PlacedBankResult) =>
    bookedEventId === back?.eventId ||
    (outcome === 'RETURNED' && serialNo !== null && serialNo === paid.serialNo);
  return paid.outcome === 'PAID' && bankResults.some((one) => one.status === 'BOOKED' && isAboutIt(one));
}

/** The original if the bank result is a duplicate, and otherwise the result itself. */
export function headOf(place: BankResultPlace): BankResultPlace {
  return place.original ?? place;
}

/** Whether the result's existing booking is being undone, either for good or to book it again differently. */
export function isUnbooked({ before, status, toBook }: BankResultPlace): boolean {
  return before?.status === 'BOOKED' && (status !== 'BOOKED' || toBook !== null);
}

/**
 * Whether the result has a doubt that only a clerk can resolve. Any other doubt ends when a result without doubts
 * confirms the same transaction.
 */
export function isForPerson({ doubt }: BankResult): boolean {
  return (
    doubt === 'TAKEN_BACK' || doubt === 'REOPENED' || doubt === 'OTHER_PERSON' || doubt === 'OTHER_AMOUNT'
  );
}

/** Whether the result is a failure whose reason is not known to be final (RES-15). */
export const isUncertain = ({ doubt }: Pick<BankResult, 'doubt'>): boolean => doubt === 'UNCERTAIN_FAILURE';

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
 * When a bank result turns out to be false, reopens its duplicate from another source (RES-7, RES-10). For example, a
 * clerk enters a payment of 110 manually, the bank's file confirms it, and the clerk reverses the entry. The bank still
 * says that it has paid, so the file's row becomes open.
 */
export function reopenWitness(
  places: readonly BankResultPlace[],
  head: BankResultPlace,
  mismatch?: BankResultPlace['mismatch'],
): void {
  // A duplicate marked EXPLAINED came from a bank statement line that has since been matched with our books. It is not
  // reopened here, because the reconciliation of the statement reports that line again when its match is lost.
  const [witness, ...others] = places.filter(
    (one) => one.original === head && one.source !== head.source && one.mismatch !== 'EXPLAINED',
  );
  if (witness === undefined) return;
  reopen(witness, mismatch);
  for (const other of others) other.original = witness;
}
