/**
 * Gives each report of a payment its place: it is booked, repeats another, or waits for a person (RES-1, RES-2, RES-9).
 * Only a person takes back a booked payment, or reopens a dismissed report.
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

export interface ReportPlace
  extends Omit<PlacedReport, 'status' | 'mismatch' | 'doubt' | 'amount' | 'partnerReason'> {
  partnerReason: string | null;
  status: PlacedReport['status'];
  mismatch: Mismatch | null;
  doubt: Mismatch | null;
  /** A waiting failure or return gets the amount that booking it would take back. */
  amount: string | null;
  original: ReportPlace | null;
  /** The arrival that is to be booked for this movement. Its event and time count. */
  toBook: Report | null;
  /** The first arrival that reports it without a doubt. */
  clearedBy: Report | null;
  /** As it was stored; null for a report that has just come. */
  readonly before: PlacedReport | null;
}

export interface Placement {
  readonly places: readonly ReportPlace[];
  /** The place of each arrival. An arrival that was stored before has that report's place. */
  readonly ofArrivals: readonly ReportPlace[];
}

/** @param isPromised the arrivals have passed the checks of the API, and are booked like a person's decision */
export function placeReports(payment: Payment, arrivals: readonly Report[], isPromised = false): Placement {
  // Until it is booked, the report of a statement's line is compared with results by the reconciliation (REC-6).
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

/** The place that stands for the movement. */
export function headOf(place: ReportPlace): ReportPlace {
  return place.original ?? place;
}

function placeOf(report: Report, before: PlacedReport | null): ReportPlace {
  const fresh = { id: null, status: 'OPEN', mismatch: null, repeatOfId: null, bookedEventId: null } as const;
  return { ...fresh, ...report, original: null, toBook: null, clearedBy: null, before };
}

/** These doubts end only by a person's decision. */
function isForPerson({ doubt }: ReportPlace): boolean {
  return (
    doubt === 'TAKEN_BACK' || doubt === 'REOPENED' || doubt === 'OTHER_PERSON' || doubt === 'OTHER_AMOUNT'
  );
}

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

function promise(places: ReportPlace[], report: Report): ReportPlace {
  const waiting = places.filter(
    (one) => one.status === 'OPEN' && (one.doubt === 'REOPENED' || !isForPerson(one)),
  );
  // The sender may have given a refused event a new id. Then their times must agree.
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

function findOriginal(places: readonly ReportPlace[], report: Report): ReportPlace | undefined {
  // An unknown payment whose bills were found later repeats a report of those bills, and still stands for its movement.
  const heads = places.filter(
    (one) => one.status !== 'REPEAT' || (one.namedAs !== null && one.original === null),
  );
  // A further failure may repeat a return, but says nothing about which return that is.
  const witnessesOf = (head: ReportPlace) =>
    places.filter((one) => headOf(one) === head && (one.outcome !== 'FAILED' || head.outcome === 'FAILED'));
  const byId = places.find((one) => hasSameId(one, report) && isSameMovement(one, report));
  if (byId !== undefined) return headOf(byId);
  const same = heads.find((head) => {
    const witnesses = witnessesOf(head);
    if (witnesses.some((one) => areProvenTwo(one, report))) return false;
    // A row with only a day agrees with two payments of that day, but must not make them one.
    const readable = witnesses.filter((one) => one === head || one.outcome !== 'UNCLEAR');
    if (!readable.every((one) => isSameMovement(one, report))) return false;
    // The bank may really do what was dismissed or reversed as a mistake.
    if (head.status !== 'DISMISSED') return !isReversed(head, heads);
    const isOfSameKind = head.source === report.source || head.source === null;
    return isOfSameKind && head.outcome === report.outcome && (head.time !== null || report.time === null);
  });
  if (same !== undefined || report.outcome !== 'FAILED' || report.doubt === 'OTHER_PERSON') return same;
  // A further failure moves no money, unless a payment stands that it may take back, or may still be reported.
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

/** A reversal takes back a clerk's entry, but not the bank's own report that has confirmed it (RES-7). */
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

/** @param isByHand such an entry may be a mistake, which could not be reversed if a waiting return took it back */
function settle(payment: Payment, places: readonly ReportPlace[], isByHand: boolean): void {
  const { history } = payment;
  const live = places.filter(({ status }) => status === 'BOOKED' || status === 'OPEN');
  const clear = live.filter((one) => one.status === 'BOOKED' || one.doubt === null);
  const { state, accepted } = stateOfPayment(clear, payment.amount);
  const payments = live.filter(({ outcome }) => outcome === 'PAID');
  // Such a return was booked as a failure, because its payment had not been reported.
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
  // A payment whose return is booked already changes no amount, so it needs no open order.
  const isUndone =
    state === 'PAID' && payments.length === 1 && early.some((one) => mayTakeBack(one, payments[0]!));
  const isAnswer = state === 'CAME_BACK' ? isExpected && payments.length === 0 : isExpected || isUndone;
  if (isAnswer) for (const place of accepted) if (place.status === 'OPEN') book(place);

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
    // A return that was refused only because it came first is booked when its payment comes.
    if (place.mismatch === 'NO_SUCH_PAYMENT') place.doubt = null;
  }
}

/** A failure has no amount of its own. It brings back a payment from before it, as long as there is one. */
function amountOfWaiting(
  { outcome, amount, time }: ReportPlace,
  payments: readonly Pick<Report, 'amount' | 'time'>[],
): string | null {
  if (outcome === 'FAILED') return payments.findLast((one) => !isEarlier(time, one.time))?.amount ?? null;
  return outcome === 'RETURNED' ? (amount ?? payments.at(-1)?.amount ?? null) : amount;
}

/**
 * A return or reversal of a whole booked payment needs no open order. A part that comes back needs a person.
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

/** The most telling reason comes first. */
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
