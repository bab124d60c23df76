/**
 * Records payment results of an order's bills: paid, failed, returned or reversed (PAY-6). A request is recorded whole
 * or not at all. If it is refused, its results are kept for a person, because the bank may have moved the money (RES-1).
 *
 * Each result has an event id. A result that was recorded before gets its first answer again, and changes nothing.
 */

import { amount } from '../../../domain/money.ts';
import {
  type PaymentResult,
  reportOf,
  withMaskedReason,
} from '../../../domain/payments/results/payment-result.ts';
import { isSameResult } from '../../../domain/payments/results/result-history.ts';
import { IS_KEPT } from '../../../domain/payments/results/result-refusals.ts';
import { isFinalRefusal, RefusedError } from '../../../errors/errors.ts';
import { recordOperation } from '../../../store/audit/operation-audit.ts';
import { lockOrder } from '../../../store/payments/orders/payment-orders.ts';
import { listOrderBillsById, listOrdersOfBills } from '../../../store/payments/results/named-order-bills.ts';
import { listEvents } from '../../../store/payments/results/payment-events.ts';
import { decideIfOpen, listKeptOfEvents } from '../../../store/payments/results/unmatched-results.ts';
import type { Store, Transaction } from '../../../store/transaction.ts';
import { saveReturnReasons } from '../../events/announce.ts';
import { lockVersionAndOrder } from '../orders/lock-order.ts';
import type { Requester } from '../orders/second-person.ts';
import { holdBlamedPayees } from './blame-accounts.ts';
import { type OrderContext, type PaymentAnswer, writeBookings } from './book-results.ts';
import { digestOf, findAnswers, type IncomingEvent, storeAnswers } from './events.ts';
import { keepResults } from './keep-results.ts';
import { lockBillsOfResults, planResults, type ResultWithBill } from './plan-results.ts';

export interface PaymentResults {
  readonly paymentOrderId: string;
  readonly paymentOrderVersionId: string;
  /** No two results have the same event id or the same order bill. */
  readonly results: readonly PaymentResult[];
}

/** @returns an answer for each result, in their order. @throws RefusedError; then nothing was booked */
export async function takePaymentResults(
  store: Store,
  request: PaymentResults,
  requester: Requester,
): Promise<PaymentAnswer[]> {
  try {
    return await store.transaction('record payment results', async (tx) => {
      const locked = await lockVersionAndOrder(tx, request.paymentOrderId, request.paymentOrderVersionId);
      return answerResults(tx, { ...locked, requester }, request.results);
    });
  } catch (error) {
    if (!isFinalRefusal(error)) throw error;
    const refused = error.code === 'AUDIT_NOT_APPROVED' ? await ofOtherVersions(store, request) : request;
    throw await keepRefusedRequest(store, refused, requester, error);
  }
}

async function answerResults(
  tx: Transaction,
  context: OrderContext,
  results: readonly PaymentResult[],
): Promise<PaymentAnswer[]> {
  const events = results.map((result) => eventOf(context.order.id, context.version.id, result));
  // Throws `EVENT_CONFLICT` if an event id was used before with another content.
  const answers = await findAnswers(tx, events);
  const newResults = results.filter((result) => !answers.has(result.eventId));
  if (newResults.length > 0) {
    const withBills = await lockBillsOfResults(tx, context, newResults);
    const newAnswers = await recordNewResults(
      tx,
      context,
      withBills,
      firstReason(results.map(withMaskedReason)),
    );
    for (const [eventId, answer] of newAnswers) answers.set(eventId, answer);
  }
  return results.map((result) => answers.get(result.eventId)!);
}

/** A version is not paid before its audit, but the bank may have paid an earlier one. */
async function ofOtherVersions(store: Store, request: PaymentResults): Promise<PaymentResults> {
  const named = request.results.filter((result) => 'orderBillId' in result);
  const own = await listOrderBillsById(
    store,
    request.paymentOrderVersionId,
    named.map(({ orderBillId }) => orderBillId),
  );
  const ownIds = new Set(own.map(({ orderBillId }) => orderBillId));
  return { ...request, results: named.filter(({ orderBillId }) => !ownIds.has(orderBillId)) };
}

/** For the audit. Each reversal and return also keeps its own reason. */
function firstReason(results: readonly PaymentResult[]): string | null {
  const reasons = results.map((one) =>
    one.outcome === 'REVERSED' || one.outcome === 'RETURNED' ? one.reason : undefined,
  );
  return reasons.find((reason) => reason !== undefined) ?? null;
}

/** A payment with a reference that no list has (RES-8). */
export interface UnknownPayment {
  readonly eventId: string;
  readonly reference?: string | undefined;
  readonly amount: string;
  readonly paidTime: string;
}

/** @returns the refusal for the sender. It names the results that wait for a person. */
export async function keepRefusedRequest(
  store: Store,
  request: PaymentResults,
  requester: Requester,
  refusal: RefusedError,
  unknown: readonly UnknownPayment[] = [],
): Promise<RefusedError> {
  const { paymentOrderId, paymentOrderVersionId, results } = request;
  const recorded = await listEvents(
    store,
    results.map(({ eventId }) => eventId),
  );
  const ofKnown = results
    .map((result) => ({
      ...reportOf(result),
      partnerReason: result.outcome === 'RETURNED' ? result.partnerReason : undefined,
      orderBillId: 'orderBillId' in result ? result.orderBillId : null,
      eventId: result.eventId,
      contentDigest: digestOf(eventOf(paymentOrderId, paymentOrderVersionId, result)),
    }))
    .filter((one) => recorded.get(one.eventId)?.contentDigest !== one.contentDigest);
  const ofUnknown = unknown.map(({ eventId, reference, amount, paidTime }) => ({
    outcome: 'PAID' as const,
    amount,
    time: paidTime,
    bankReason: null,
    reversedEventId: null,
    orderBillId: null,
    namedAs: reference!.toWellFormed(),
    eventId,
    contentDigest: null,
  }));
  const refused = [...ofUnknown, ...ofKnown].filter(
    (one) => one.amount === null || amount(one.amount).greaterThan(0),
  );
  // A late result may be sent to the order that has its month now. It is kept with the order of the bill that it names.
  const billIds = refused.flatMap(({ orderBillId }) => orderBillId ?? []);
  const owners = billIds.length === 0 ? [] : await listOrdersOfBills(store, billIds);
  const orderOf = new Map<string | null, string>(owners.map((one) => [one.orderBillId, one.paymentOrderId]));
  const keptEventIds: string[] = [];
  for (const [orderId, ofOrder] of Map.groupBy(
    refused,
    (one) => orderOf.get(one.orderBillId) ?? paymentOrderId,
  )) {
    const waits = await store.transaction('keep unmatched results', async (tx) => {
      const order = await lockOrder(tx, orderId);
      return order === null ? [] : keepResults(tx, order, requester.name, ofOrder);
    });
    keptEventIds.push(...ofOrder.filter((_, at) => waits[at]).map(({ eventId }) => eventId));
  }
  if (keptEventIds.length === 0) return refusal;
  const { kind, code, detail, members } = refusal;
  const withNote = { en: `${detail.en} ${IS_KEPT.en}`, zh: `${detail.zh}${IS_KEPT.zh}` };
  return new RefusedError(kind, code, withNote, { ...members, keptEventIds });
}

/**
 * Records results whose event ids are not known yet. The caller has locked the version, the order and the bills.
 * @param reason for the audit
 * @returns the answers by event id
 * @throws RefusedError
 */
export async function recordNewResults(
  tx: Transaction,
  context: OrderContext,
  withBills: readonly ResultWithBill[],
  reason: string | null,
): Promise<ReadonlyMap<string, PaymentAnswer>> {
  const { version, order, requester } = context;
  const results = withBills.map(({ result }) => result);
  const bookings = planResults(
    context,
    withBills.map((one) => ({ ...one, result: withMaskedReason(one.result) })),
  );
  await writeBookings(tx, context, bookings);
  await saveReturnReasons(tx, results);
  await holdBlamedPayees(tx, results, requester.name);
  await closeKeptResults(tx, context, withBills);
  const answers = new Map(bookings.map(({ eventId, answer }) => [eventId, answer]));
  await storeAnswers(
    tx,
    results.map((result) => eventOf(order.id, version.id, result)),
    answers,
  );
  await recordOperation(tx, {
    actor: requester.name,
    action: 'PAYMENT_RESULTS',
    target: order.id,
    before: null,
    after: { paymentOrderVersionId: version.id, results: [...answers.values()] },
    reason,
  });
  return answers;
}

function eventOf(paymentOrderId: string, versionId: string, result: PaymentResult): IncomingEvent {
  // The fields are sorted, so that their order does not matter when an event is repeated.
  const content = [versionId, ...Object.entries(result).sort()];
  return { eventId: result.eventId, kind: 'PAYMENT_RESULT', paymentOrderId, content };
}

/**
 * A kept result that is sent again and now fits needs no person any more (RES-2). Its event id finds it even if it now
 * names the bill of a later version, or has named an unknown one (RES-8).
 */
async function closeKeptResults(
  tx: Transaction,
  { order, requester }: OrderContext,
  booked: readonly ResultWithBill[],
): Promise<void> {
  const eventIds = booked.map(({ result }) => result.eventId);
  const byEvent = Map.groupBy(
    await listKeptOfEvents(tx, order.id, 'eventId', eventIds),
    (one) => one.eventId,
  );
  const closed = booked.flatMap(({ result, bill, history }) => {
    const { eventId } = result;
    const ofSameMonth = (byEvent.get(eventId) ?? []).filter(
      (one) =>
        one.namedAs !== null ||
        (one.platformStationId === bill.platformStationId && one.billYearMonth === bill.billYearMonth),
    );
    const same = [...ofSameMonth, ...history.kept].find(
      (one) => one.status === 'OPEN' && isSameResult(one, reportOf(result)),
    );
    return same === undefined ? [] : { id: same.id, bookedEventId: eventId };
  });
  await decideIfOpen(tx, closed, { actor: requester.name, reason: null });
}
