/**
 * Books the bank results of payment orders. File rows, API requests and manual entries all go through this file. One
 * transaction stores each result with its status, and books the results that fit (RES-1).
 *
 * The caller must have called `lockPayments`. It locks the payment orders, their versions and the stations, so that no
 * other transaction changes the same bills' results meanwhile.
 */

import { randomUUID } from 'node:crypto';
import { NO_PARTNER } from '../../../domain/ids.ts';
import type { BankResult } from '../../../domain/payments/results/bank-result.ts';
import { type BankResultPlace, headOf, isUnbooked } from '../../../domain/payments/results/place.ts';
import { placeBankResults } from '../../../domain/payments/results/place-bank-results.ts';
import { recordOperation } from '../../../store/audit/operation-audit.ts';
import type { Db } from '../../../store/db.ts';
import type { OrderRow } from '../../../store/payments/orders/payment-orders.ts';
import { insertHolds } from '../../../store/payments/results/bank-result-holds.ts';
import {
  type BankResultSubject,
  insertBankResult,
  insertBankResults,
  listBankResultsBy,
  moveBankResult,
  type NewBankResult,
  type StoredBankResult,
} from '../../../store/payments/results/bank-results.ts';
import { listEvents } from '../../../store/payments/results/payment-events.ts';
import { deleteFailure } from '../../../store/payments/results/payment-facts.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { announceUnmatchedResults } from '../../events/announce.ts';
import { afterPayment } from '../../ledger/after-change.ts';
import type { Requester } from '../orders/second-person.ts';
import { BillBooks, type Booking } from './bill-books.ts';
import { writeBookings } from './book-results.ts';
import type { OrderPayment, OrderPayments } from './read-payments.ts';

export interface Arrival {
  /** Null if the payment is unknown. The bank result then has `namedAs` or `reversedEventId`. */
  readonly orderBillId: string | null;
  readonly bankResult: BankResult;
  /**
   * If the payment's bill is unknown: the ids of our stations to which it may belong. They cannot be paid while its
   * bank result is open. The caller must have locked these stations against concurrent changes (`lockPayments`).
   */
  readonly holds?: readonly string[];
}

export interface Intake {
  /** The order under which the results of unknown payments are stored. */
  readonly order: OrderRow | null;
  readonly payments: OrderPayments;
  readonly requester: Requester;
  /** The reason for the audit log. */
  readonly reason: string | null;
  /** The bank results came in an API request that has passed all checks, so each is booked unless it has a `doubt`. */
  readonly isPromised?: boolean;
}

export interface Taken {
  readonly place: BankResultPlace;
  /**
   * The booking that this newly received bank result has caused; null if it stays open, is a mere duplicate, or was
   * stored before.
   */
  readonly booking: Booking | null;
}

export interface Group {
  readonly order: OrderRow | null;
  readonly payment: OrderPayment | null;
  readonly places: readonly BankResultPlace[];
}

/** @returns for each arrival, in their order, what has become of it */
export async function takeBankResults(
  tx: Transaction,
  intake: Intake,
  arrivals: readonly Arrival[],
): Promise<Taken[]> {
  const unknown = await placeUnknown(tx, intake.order?.id ?? null, arrivals);
  const groups: Group[] = unknown.groups.map((places) => ({ order: intake.order, payment: null, places }));
  const placed = unknown.placeOf;
  for (const [orderBillId, own] of Map.groupBy(arrivals, (one) => one.orderBillId)) {
    if (orderBillId === null) continue;
    const payment = intake.payments.get(orderBillId)!;
    const { places, ofArrivals } = placeBankResults(
      payment,
      own.map(({ bankResult }) => bankResult),
      intake.isPromised,
    );
    groups.push({ order: payment.order, payment, places });
    for (const [at, arrival] of own.entries()) placed.set(arrival, ofArrivals[at]!);
  }

  const holds = new Map(
    arrivals.flatMap((one) => (one.holds?.length ? [[placed.get(one)!, one.holds]] : [])),
  );
  const bookings = await writePlaces(tx, groups, { ...intake, holds });
  await auditBookings(tx, [...bookings.values()], intake);
  return arrivals.map((arrival) => {
    const place = placed.get(arrival)!;
    return { place, booking: isBookedBy(place, arrival.bankResult) ? bookings.get(headOf(place))! : null };
  });
}

interface Writing extends Pick<Intake, 'requester' | 'reason'> {
  readonly holds?: ReadonlyMap<BankResultPlace, readonly string[]>;
  /** The ids of the bank results about which a clerk has just decided. */
  readonly decidedIds?: readonly string[];
}

/**
 * Stores the bank results with their new statuses, and writes the bookings that follow from them.
 * @returns the booking of each result that was booked
 */
export async function writePlaces(
  tx: Transaction,
  groups: readonly Group[],
  writing: Writing,
): Promise<Map<BankResultPlace, Booking>> {
  const planned = await planBookings(tx, groups, writing);
  const bookings = new Map(planned.flatMap(({ ofPlaces }) => [...ofPlaces]));
  // The statuses are stored before the bookings, because writing a booking recalculates how much of the station's rent
  // is unpaid. That calculation counts open payments too, so it would count a payment twice if its bank result were
  // still open (AMT-4).
  await storePlaces(tx, groups, bookings, writing);
  await writeBookings(
    tx,
    planned.flatMap(({ all }) => all),
    writing.requester,
  );
  await announceWaiting(tx, groups);
  return bookings;
}

/**
 * Whether this newly received bank result causes its transaction to be booked now. A duplicate can do so too: if the
 * original stayed open because of a doubt, a faultless duplicate can end that doubt.
 */
export function isBookedBy(place: BankResultPlace, bankResult: BankResult): boolean {
  const { toBook } = headOf(place);
  return toBook === bankResult || toBook === place;
}

const NO_PAYMENT = {
  amount: '0.00',
  closedBecause: 'BILL_NOT_HELD',
  history: { payments: [], failures: [] },
} as const;

function unknownKeyOf({ namedAs, reversedEventId }: BankResult): string {
  return namedAs === null ? `event ${reversedEventId}` : `name ${namedAs}`;
}

/**
 * Gives a status to the newly received bank results ("arrivals") that match none of our bills. Each stays open for a
 * clerk, unless it duplicates a stored result that identifies its payment by the same text or event id.
 */
export async function placeUnknown(db: Db, orderId: string | null, arrivals: readonly Arrival[]) {
  const unknown = arrivals.filter(({ orderBillId }) => orderBillId === null);
  const valuesOf = (name: 'namedAs' | 'reversedEventId') =>
    unknown.flatMap(({ bankResult }) => bankResult[name] ?? []);
  const stored = [
    ...(await listBankResultsBy(db, 'namedAs', valuesOf('namedAs'))),
    ...(await listBankResultsBy(db, 'reversedEventId', valuesOf('reversedEventId'))),
  ];
  // A result that is stored under another payment order can be the original of a duplicate only if it has a time or
  // serial number, or comes from the same file. Without these, equal rows in the files of two orders may be two
  // payments.
  const isKnownAnywhere = ({ rowDigest, time, serialNo, fileDigest }: BankResult) =>
    rowDigest !== null && ((time ?? serialNo) !== null || fileDigest === unknown[0]!.bankResult.fileDigest);
  const storedOf = Map.groupBy(
    stored.filter((one) => one.paymentOrderId === orderId || isKnownAnywhere(one)),
    unknownKeyOf,
  );
  const placeOf = new Map<Arrival, BankResultPlace>();
  const groups = [...Map.groupBy(unknown, ({ bankResult }) => unknownKeyOf(bankResult))].map(([key, own]) => {
    const payment = { ...NO_PAYMENT, bankResults: storedOf.get(key) ?? [] };
    const { places, ofArrivals } = placeBankResults(
      payment,
      own.map(({ bankResult }) => bankResult),
    );
    for (const [at, arrival] of own.entries()) placeOf.set(arrival, ofArrivals[at]!);
    return places;
  });
  return { groups, placeOf };
}

/**
 * Chooses an event id for each booking, and plans the bookings. The sender's event id is used if there is one, so that
 * a repeated request gets its response and a reversal finds its payment. API clients choose their ids freely, so any id
 * may already be in use; a random id then replaces it.
 */
async function planBookings(tx: Transaction, groups: readonly Group[], { requester, reason }: Writing) {
  const wished = new Map<BankResultPlace, string>();
  for (const { payment, places } of groups)
    for (const place of places.filter(({ toBook }) => toBook !== null)) {
      const { bill, history } = payment!;
      const isBack = place.outcome === 'RETURNED' && places.some(({ outcome }) => outcome === 'PAID');
      const suffix = isBack ? `-return-${history.failures.length + 1}` : '';
      const ours = place.isConfirmed ? `unmatched-${place.id}` : `file-${bill.orderBillId}${suffix}`;
      wished.set(place, place.toBook!.eventId ?? ours);
    }
  const taken = new Set((await listEvents(tx, [...wished.values()])).keys());
  const eventIdOf = (place: BankResultPlace) => {
    const eventId = taken.has(wished.get(place)!) ? `report-${randomUUID()}` : wished.get(place)!;
    taken.add(eventId);
    return eventId;
  };
  return groups.flatMap(({ payment, places }) =>
    payment === null ? [] : new BillBooks(payment, requester.name).follow(places, eventIdOf, reason),
  );
}

export function subjectOf(order: OrderRow | null, payment: OrderPayment | null): BankResultSubject {
  const { orderBillId = null, platformStationId = null, billYearMonth = null } = payment?.bill ?? {};
  return {
    partnerOrgId: order?.partnerOrgId ?? NO_PARTNER,
    paymentOrderId: order?.id ?? null,
    orderBillId,
    platformStationId,
    billYearMonth,
  };
}

async function storePlaces(
  tx: Transaction,
  groups: readonly Group[],
  bookings: ReadonlyMap<BankResultPlace, Booking>,
  { holds = new Map(), decidedIds = [], requester: { name: actor }, reason }: Writing,
): Promise<void> {
  const fresh: NewBankResult[] = [];
  for (const { order, payment, places } of groups) {
    const ids = new Map(places.map((place) => [place, place.id]));
    for (const place of places.toSorted(
      (a, b) => Number(a.original !== null) - Number(b.original !== null),
    )) {
      const booking = bookings.get(place);
      const { before, status } = place;
      const ended = isUnbooked(place) ? before!.bookedEventId : null;
      if (payment?.history.failures.some(({ eventId }) => eventId === ended)) await deleteFailure(tx, ended!);
      // If a result's status changes, it loses its former booking's event id. The exception is a booked result that is
      // dismissed, because later approvers are warned of it (RES-5).
      const keepsEvent =
        status === before?.status || (ended !== null && status === 'DISMISSED') || place.id === null;
      const row: NewBankResult = {
        ...place,
        ...subjectOf(order, payment),
        amount: booking?.moved ?? place.amount,
        repeatOfId: place.original === null ? place.repeatOfId : ids.get(place.original)!,
        bookedEventId: booking?.eventId ?? (keepsEvent ? place.bookedEventId : null),
      };
      if (place.id !== null) {
        const isDecided = decidedIds.includes(place.id);
        if (isDecided || PLACE_FIELDS.some((name) => row[name] !== before![name]))
          await moveBankResult(tx, before as StoredBankResult, row, {
            actor,
            reason: isDecided ? reason : null,
          });
      } else if (holds.has(place) || places.some(({ original }) => original === place)) {
        ids.set(place, await insertBankResult(tx, row, actor));
        await insertHolds(tx, ids.get(place)!, holds.get(place) ?? []);
      } else fresh.push(row);
    }
  }
  await insertBankResults(tx, fresh, actor);
}

const PLACE_FIELDS = [
  'status',
  'doubt',
  'amount',
  'repeatOfId',
  'bookedEventId',
  'partnerReason',
  'isConfirmed',
] as const;

async function auditBookings(tx: Transaction, bookings: readonly Booking[], { requester, reason }: Intake) {
  for (const [paymentOrderVersionId, own] of Map.groupBy(bookings, ({ of }) => of.version.id))
    await recordOperation(tx, {
      actor: requester.name,
      action: 'PAYMENT_RESULTS',
      target: own[0]!.of.order.id,
      before: null,
      after: { paymentOrderVersionId, results: own.map(({ answer }) => answer) },
      reason,
    });
}

async function announceWaiting(tx: Transaction, groups: readonly Group[]): Promise<void> {
  const waiting = groups.flatMap(({ order, payment, places }) =>
    places
      .filter(({ status, before }) => status === 'OPEN' && before?.status !== 'OPEN')
      .map(({ outcome }) => ({ order, payment, outcome })),
  );
  for (const own of Map.groupBy(waiting, ({ order }) => order?.id).values())
    if (own[0]!.order !== null) await announceUnmatchedResults(tx, own[0]!.order, own.length);
  await afterPayment(tx, {
    pending: waiting.flatMap(({ outcome, payment }) => (outcome === 'PAID' ? (payment?.bill ?? []) : [])),
  });
}
