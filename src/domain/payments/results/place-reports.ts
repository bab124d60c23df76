/**
 * Decides for each report of one payment whether it is booked, repeats another report, or waits for a person (RES-1,
 * RES-2, RES-9). This status is the report's place. It writes nothing.
 *
 * A movement is one thing that the bank has done, such as a payment or a return. Several reports may tell of it. One of
 * them, the head, is booked or waits, and the others are its repeats. An arrival is a report that has just come. Each
 * arrival is first assigned to its movement, and then all movements are judged together. Only a person changes the place
 * of a booked payment or of a dismissed report (RES-10). The examples are for a bill of 110 yuan.
 *
 * | booked before       | arrival                      | place of the arrival |
 * |---------------------|------------------------------|----------------------|
 * | nothing             | 110 paid                     | booked               |
 * | 110 paid, serial S1 | 110 paid, S1 in another file | repeat               |
 * | 110 paid, serial S1 | 110 paid, serial S2          | waits                |
 * | 110 paid            | 110 returned                 | booked               |
 * | 110 paid            | 40 returned, or failed       | waits                |
 */
import { amount } from '../../money.ts';
import { byTime, mayTakeBack, stateOfPayment } from './payment-state.ts';
import type { PlacedReport, Report } from './report.ts';
import {
  isEarlier,
  isSameAmount,
  isSameTime,
  type ResultHistory,
  standingPayments,
} from './result-history.ts';
import { areProvenTwo, hasSameId, isSameArrival, isSameMovement } from './same-report.ts';
import type { Mismatch } from './unmatched-result.ts';

export interface Payment {
  /** The amount that was ordered. */
  readonly amount: string;
  /** Why its order expects no result for it; null if it does. */
  readonly closedBecause: 'ORDER_VOID' | 'OTHER_VERSION' | 'BILL_NOT_HELD' | null;
  readonly history: ResultHistory;
  readonly reports: readonly PlacedReport[];
}

/** A report while it is being placed. The caller stores the fields that have changed. */
export interface ReportPlace
  extends Omit<PlacedReport, 'status' | 'mismatch' | 'doubt' | 'amount' | 'partnerReason'> {
  partnerReason: string | null;
  status: PlacedReport['status'];
  mismatch: Mismatch | null;
  doubt: Mismatch | null;
  /** A waiting failure or return gets the amount that booking it would take back. */
  amount: string | null;
  /** For a repeat, the head of its movement. */
  original: ReportPlace | null;
  /** Set if the movement is to be booked now. The booking takes its event id and time from this report. */
  toBook: Report | null;
  /** The first arrival that reports this waiting movement and has no doubt itself. */
  clearedBy: Report | null;
  /** As it was stored; null for a report that has just come. */
  readonly before: PlacedReport | null;
}

export interface Placement {
  readonly places: readonly ReportPlace[];
  /** The place of each arrival. An arrival that was stored before has that report's place. */
  readonly ofArrivals: readonly ReportPlace[];
}

/** @param isPromised the arrivals have passed the checks of the API, so they are booked without being judged again */
export function placeReports(payment: Payment, arrivals: readonly Report[], isPromised = false): Placement {
  // Reports from an account statement are left out until they are booked. The reconciliation finds their repeats (REC-6).
  const places = payment.reports
    .filter(({ source, status }) => source !== 'BANK' || status === 'BOOKED')
    .map((report) => placeOf(report, report));
  for (const place of places)
    if (place.repeatOfId !== null) place.original = places.find(({ id }) => id === place.repeatOfId) ?? null;
  const ofArrivals = arrivals.map((report) => (isPromised ? promise : admit)(places, report));
  for (const place of places)
    if (place.outcome === 'REVERSED' && place.toBook !== null) reopenWitness(places, place);
  if (arrivals.length > 0)
    settle(
      payment,
      places,
      arrivals.every(({ source }) => source === 'HAND'),
    );
  return { places, ofArrivals };
}

/** The head of the report's movement: its original if it is a repeat, and otherwise the report itself. */
export function headOf(place: ReportPlace): ReportPlace {
  return place.original ?? place;
}

function placeOf(report: Report, before: PlacedReport | null): ReportPlace {
  const fresh = { id: null, status: 'OPEN', mismatch: null, repeatOfId: null, bookedEventId: null } as const;
  return { ...fresh, ...report, original: null, toBook: null, clearedBy: null, before };
}

/** Only a person's decision ends these doubts. Any other doubt ends when a report without one confirms the movement. */
function isForPerson({ doubt }: ReportPlace): boolean {
  return (
    doubt === 'TAKEN_BACK' || doubt === 'REOPENED' || doubt === 'OTHER_PERSON' || doubt === 'OTHER_AMOUNT'
  );
}

/**
 * Adds an arrival as a new movement or as a repeat, unless the same row or event is stored already. If it repeats a
 * waiting row that could not be read, the arrival becomes the head.
 */
function admit(places: ReportPlace[], report: Report): ReportPlace {
  let place = places.find((one) => isSameArrival(report, one));
  if (place === undefined) {
    const original = findOriginal(places, report);
    place = placeOf(report, null);
    places.push(place);
    if (original?.outcome === 'UNCLEAR' && original.status === 'OPEN' && report.outcome !== 'UNCLEAR')
      makeRepeat(places, Object.assign(original, { mismatch: null }), place);
    else if (original !== undefined) makeRepeat(places, place, original);
  }
  const head = headOf(place);
  if (head.status === 'OPEN') head.partnerReason = report.partnerReason ?? head.partnerReason;
  if (head.status === 'OPEN' && report.doubt === null && !isForPerson(head))
    Object.assign(head, { doubt: null, clearedBy: head.clearedBy ?? report });
  return place;
}

/** Marks an arrival of the API for booking. A waiting report of the same movement becomes its repeat. */
function promise(places: ReportPlace[], report: Report): ReportPlace {
  const waiting = places.filter(
    (one) => one.status === 'OPEN' && (one.doubt === 'REOPENED' || !isForPerson(one)),
  );
  // A sender may send a refused result again with a new event id. That is the same movement only if the times agree.
  const same =
    waiting.find((one) => isSameArrival(report, one)) ??
    waiting.find((one) => isSameMovement(report, one) || isSameMovement({ ...report, eventId: null }, one));
  const place = same !== undefined && isSameArrival(report, same) ? same : placeOf(report, null);
  if (place !== same) places.push(place);
  if (same !== undefined && place !== same) makeRepeat(places, same, place);
  return Object.assign(place, { status: 'BOOKED', doubt: null, toBook: report });
}

function makeRepeat(places: readonly ReportPlace[], repeat: ReportPlace, original: ReportPlace): void {
  for (const one of places) if (one.original === repeat) one.original = original;
  Object.assign(repeat, { status: 'REPEAT', original });
}

/** Finds the head of the movement that the report repeats, if there is one (RES-2). */
function findOriginal(places: readonly ReportPlace[], report: Report): ReportPlace | undefined {
  // The report of an unknown payment becomes a repeat when its bills are found (RES-12). Its original then belongs to
  // those bills and is not among these places, so the repeat counts as the head here.
  const heads = places.filter(
    (one) => one.status !== 'REPEAT' || (one.namedAs !== null && one.original === null),
  );
  // The witnesses of a movement are its head and its repeats. A failure that repeats a return is left out, because its
  // time and serial number need not be those of the return.
  const witnessesOf = (head: ReportPlace) =>
    places.filter((one) => headOf(one) === head && (one.outcome !== 'FAILED' || head.outcome === 'FAILED'));
  const byId = places.find((one) => hasSameId(one, report) && isSameMovement(one, report));
  if (byId !== undefined) return headOf(byId);
  const same = heads.find((head) => {
    const witnesses = witnessesOf(head);
    if (witnesses.some((one) => areProvenTwo(one, report))) return false;
    // The report must agree with every witness. A row with only a date agrees with payments at 9:00 and at 15:00, but
    // these are still two payments.
    const readable = witnesses.filter((one) => one === head || one.outcome !== 'UNCLEAR');
    if (!readable.every((one) => isSameMovement(one, report))) return false;
    // A payment of 110 that was reversed or dismissed as a mistake may really be made later, and must not vanish as a
    // repeat. So a reversed payment gets no such repeats, and a dismissed report only those of its own kind of source.
    if (head.status !== 'DISMISSED') return !isReversed(head, heads);
    const isOfSameKind = head.source === report.source || head.source === null;
    return isOfSameKind && head.outcome === report.outcome && (head.time !== null || report.time === null);
  });
  if (same !== undefined || report.outcome !== 'FAILED' || report.doubt === 'OTHER_PERSON') return same;
  // The rest is about a failure that equals no stored report. It moves no money, so it repeats an earlier failure or
  // return. But it is a movement of its own if it may take a payment back: one that still stands, or, if the failure has
  // a new serial number, one that is reported later. Failed (S1), failed (S2) and 110 paid (S2) leave nothing paid.
  if (report.serialNo !== null && places.some((one) => one.serialNo !== null && one.outcome === 'FAILED'))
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
  return report.time === null ? undefined : takenBack.find((one) => isSameTime(one.time, report.time));
}

/**
 * A clerk enters 110 by hand, the bank's file confirms it, and the clerk reverses the entry. The bank still says that it
 * has paid, so its report is no longer a repeat, and waits (RES-7).
 */
function reopenWitness(places: readonly ReportPlace[], { reversedEventId }: ReportPlace): void {
  const [witness, ...others] = places.filter(
    ({ original, source }) =>
      original?.source === 'HAND' && original.bookedEventId === reversedEventId && source !== 'HAND',
  );
  if (witness === undefined) return;
  Object.assign(witness, {
    status: 'OPEN',
    mismatch: 'PAID_AFTER_FAILURE',
    doubt: 'REOPENED',
    original: null,
    repeatOfId: null,
  });
  for (const other of others) other.original = witness;
}

function isReversed({ outcome, bookedEventId }: ReportPlace, heads: readonly ReportPlace[]): boolean {
  return (
    outcome === 'PAID' &&
    heads.some(
      (one) => one.status === 'BOOKED' && one.outcome === 'REVERSED' && one.reversedEventId === bookedEventId,
    )
  );
}

/**
 * Judges all movements together: marks those that fit for booking, and gives each waiting one its amount and reason.
 * @param isByHand the arrivals were entered by hand. Then no waiting return is booked with them, because the entry may be
 *   a mistake, and a payment that has come back can no longer be reversed (RES-6).
 */
function settle(payment: Payment, places: readonly ReportPlace[], isByHand: boolean): void {
  const { history } = payment;
  const live = places.filter(({ status }) => status === 'BOOKED' || status === 'OPEN');
  const clear = live.filter((one) => one.status === 'BOOKED' || one.doubt === null);
  const { state, accepted } = stateOfPayment(clear, payment.amount);
  const payments = live.filter(({ outcome }) => outcome === 'PAID');
  // An early return came before the report of its payment, and so was booked as a mere failure (RES-6).
  const early = live.filter(
    (one) =>
      one.outcome === 'RETURNED' &&
      one.status === 'BOOKED' &&
      history.failures.some(
        ({ eventId, tookPaymentBack }) => eventId === one.bookedEventId && !tookPaymentBack,
      ),
  );
  const book = (place: ReportPlace) =>
    Object.assign(place, { status: 'BOOKED', toBook: place.clearedBy ?? place });

  const hasResult = history.payments.length + history.failures.length > 0 || live.some((one) => one.toBook);
  const isExpected = payment.closedBecause === null && !hasResult;
  // If 110 came back early and the payment of 110 is reported now, both are booked and nothing is paid. So the order
  // need not expect a result.
  const isUndone =
    state === 'PAID' && payments.length === 1 && early.some((one) => mayTakeBack(one, payments[0]!));
  const isAnswer = state === 'CAME_BACK' ? isExpected && payments.length === 0 : isExpected || isUndone;
  if (isAnswer) for (const place of accepted) if (place.status === 'OPEN') book(place);

  // An early return is opened again when a payment from before it is reported, so that it can take that payment back.
  const fresh = payments.filter((one) => one.before?.status !== 'BOOKED');
  for (const returned of early) {
    const its = fresh.find((one) => !isEarlier(returned.time, one.time));
    if (its !== undefined)
      Object.assign(returned, { status: 'OPEN', doubt: null, amount: returned.amount ?? its.amount });
  }
  const remaining = takeBackPayments(
    history,
    live.filter(({ status }) => !isByHand || status === 'BOOKED'),
    book,
  );

  const standing = [...standingPayments(history), ...payments.filter((one) => one.toBook !== null)];
  const waiting = payments.filter(({ status, source }) => status === 'OPEN' && source !== 'HAND');
  for (const place of live.filter(({ status }) => status === 'OPEN')) {
    if (place.doubt !== 'TAKEN_BACK') place.amount = amountOfWaiting(place, [...remaining, ...waiting]);
    if (place.before?.status === 'OPEN' || place.doubt === 'REOPENED') continue;
    place.mismatch = mismatchOf(place, payment, { isPaid: standing.length > 0, hasResult });
    // A return that was refused only because its payment was missing loses its doubt, and so is booked with that payment.
    if (place.mismatch === 'NO_SUCH_PAYMENT') place.doubt = null;
  }
}

/**
 * The amount that booking a waiting report would move. A failure has none of its own: after a payment of 110 it would
 * take back 110, and without a payment before it nothing.
 */
function amountOfWaiting(
  { outcome, amount, time }: ReportPlace,
  payments: readonly Pick<Report, 'amount' | 'time'>[],
): string | null {
  if (outcome === 'FAILED') return payments.findLast((one) => !isEarlier(time, one.time))?.amount ?? null;
  return outcome === 'RETURNED' ? (amount ?? payments.at(-1)?.amount ?? null) : amount;
}

/**
 * Books each return or reversal of a whole booked payment, even if the order expects no result. After a payment of 110,
 * a return of 110 is booked, and a return of 40 waits for a person.
 * @returns the booked payments that still stand
 */
function takeBackPayments(
  history: ResultHistory,
  live: readonly ReportPlace[],
  book: (place: ReportPlace) => void,
): Pick<Report, 'amount' | 'time'>[] {
  const toBook = live.flatMap((one) => (one.toBook === null ? [] : { ...one, eventId: one.toBook.eventId }));
  const standing = [...standingPayments(history), ...toBook.filter(({ outcome }) => outcome === 'PAID')];
  const takesOne = (back: Report) => {
    if (back.outcome !== 'RETURNED' && back.outcome !== 'REVERSED') return false;
    const at = standing.findLastIndex((one) =>
      back.outcome === 'REVERSED'
        ? one.eventId === back.reversedEventId
        : isSameAmount(one.amount, back.amount),
    );
    return at >= 0 && standing.splice(at, 1).length === 1;
  };
  for (const promised of toBook) takesOne(promised);
  for (const place of live.filter(({ status, doubt }) => status === 'OPEN' && doubt === null).sort(byTime))
    if (takesOne(place)) book(place);
  return standing;
}

/** Why a report waits. If several reasons apply, the first one here is the most useful for the clerk. */
function mismatchOf(
  { outcome, doubt, amount: reported }: ReportPlace,
  payment: Payment,
  { isPaid, hasResult }: { readonly isPaid: boolean; readonly hasResult: boolean },
): Mismatch {
  if (doubt !== null && doubt !== 'REFUSED_WITH_OTHERS') return doubt;
  if (outcome === 'RETURNED' || outcome === 'REVERSED') {
    const fits = standingPayments(payment.history).some((one) => isSameAmount(one.amount, reported));
    return fits && doubt !== null ? doubt : 'NO_SUCH_PAYMENT';
  }
  if (isPaid) return outcome === 'PAID' ? 'SECOND_PAYMENT' : 'FAILED_AFTER_PAYMENT';
  if (payment.closedBecause === 'ORDER_VOID' || payment.closedBecause === 'OTHER_VERSION')
    return payment.closedBecause;
  if (outcome === 'PAID' && hasResult) return 'PAID_AFTER_FAILURE';
  if (payment.closedBecause !== null) return payment.closedBecause;
  if (amount(reported).greaterThan(payment.amount)) return 'MORE_THAN_THE_BILL';
  return doubt ?? 'CONTRADICTED';
}
