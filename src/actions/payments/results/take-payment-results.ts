/**
 * Takes the payment results of an API request: paid, failed, returned or reversed (PAY-6). Either all results of a
 * request are booked, or none. If the request is refused, its results are kept as open bank results, because the bank
 * may have moved the money (RES-1). A payment that is dated after today stays open, without causing a refusal. So
 * does a failure that may not be final (RES-15).
 *
 * Each result has an event id. A result that was booked before gets its first response again, and changes nothing.
 */

import { maskCardNumbers } from '../../../domain/masked.ts';
import { amount } from '../../../domain/money.ts';
import { dayOf } from '../../../domain/month.ts';
import { type BankResult, newBankResult } from '../../../domain/payments/results/bank-result.ts';
import {
  type PaymentResult,
  reportedResultOf,
  withMaskedReason,
} from '../../../domain/payments/results/payment-result.ts';
import { headOf } from '../../../domain/payments/results/place.ts';
import { isSameAmount } from '../../../domain/payments/results/result-history.ts';
import { IS_KEPT } from '../../../domain/payments/results/result-refusals.ts';
import { isFinalRefusal, RefusedError } from '../../../errors/errors.ts';
import { readToday } from '../../../store/clock.ts';
import type { Db } from '../../../store/db.ts';
import { findOrder } from '../../../store/payments/orders/payment-orders.ts';
import {
  attachBill,
  listBankResultsBy,
  moveBankResult,
} from '../../../store/payments/results/bank-results.ts';
import { listOrdersOfBills } from '../../../store/payments/results/named-order-bills.ts';
import { listEvents } from '../../../store/payments/results/payment-events.ts';
import { listPaymentsAndReversals } from '../../../store/payments/results/payment-facts.ts';
import type { Store } from '../../../store/store.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { saveReturnReasons } from '../../events/announce.ts';
import { lockVersionAndOrder } from '../orders/lock-order.ts';
import type { Requester } from '../orders/second-person.ts';
import { admitResults, findBillsOfResults } from './admit-results.ts';
import type { PaymentAnswer } from './bill-books.ts';
import { holdBlamedPayees } from './blame-accounts.ts';
import { digestOf, findAnswers, type IncomingEvent } from './events.ts';
import { doubtUncertainFailures } from './final-reasons.ts';
import { lockPayments, type OrderPayments, readPayments } from './read-payments.ts';
import { resolveResults, type SentResult } from './resolve-references.ts';
import { type Arrival, takeBankResults } from './take-bank-results.ts';

export interface PaymentResults {
  readonly paymentOrderId: string;
  readonly paymentOrderVersionId: string;
  /** No two results have the same event id. */
  readonly results: readonly PaymentResult[];
}

export interface Sender extends Requester {
  readonly isAdminToken: boolean;
  readonly isProgramToken?: true;
}

/** @returns an answer for each result, in their order. @throws RefusedError; then none of them was booked */
export async function takePaymentResults(
  store: Store,
  sent: Omit<PaymentResults, 'results'> & { readonly results: readonly SentResult[] },
  sender: Sender,
): Promise<PaymentAnswer[]> {
  const { parts, refusal } = await resolveResults(store, sent.results);
  const request = { ...sent, results: parts.flat() };
  try {
    if (refusal !== null) throw refusal;
    const answers = await store.transaction('record payment results', (tx) =>
      answerResults(tx, request, sender),
    );
    return sent.results.map(({ eventId, outcome }, at) => {
      const bills = answers.splice(0, parts[at]!.length);
      return parts[at]![0]!.eventId === eventId ? bills[0]! : { eventId, outcome, bills };
    });
  } catch (error) {
    if (!isFinalRefusal(error)) throw error;
    const kept = new Set(await keepRefusedRequest(store, request, sender));
    const keptEventIds = sent.results.flatMap(({ eventId }, at) =>
      parts[at]!.some((part) => kept.has(part.eventId)) ? eventId : [],
    );
    if (keptEventIds.length === 0) throw error;
    const { kind, code, detail, members } = error;
    const withNote = { en: `${detail.en} ${IS_KEPT.en}`, zh: `${detail.zh}${IS_KEPT.zh}` };
    throw new RefusedError(kind, code, withNote, { ...members, keptEventIds });
  }
}

async function answerResults(
  tx: Transaction,
  request: PaymentResults,
  requester: Sender,
): Promise<PaymentAnswer[]> {
  const { version, order } = await lockVersionAndOrder(
    tx,
    request.paymentOrderId,
    request.paymentOrderVersionId,
  );
  // Throws `EVENT_CONFLICT` if an event id was used before with another content.
  const answers = await findAnswers(
    tx,
    request.results.map((result) => eventOf(request, result)),
  );
  const results = request.results.filter((result) => !answers.has(result.eventId));
  if (results.length > 0) {
    const ids = await findBillsOfResults(tx, order, results);
    const locked = await lockPayments(tx, ids);
    admitResults(
      { version, order },
      results,
      ids.map((id) => locked.get(id)!),
    );
    const today = await readToday(tx);
    const arrivals = await doubtUncertainFailures(
      tx,
      results.map((result, at) => ({
        orderBillId: ids[at]!,
        bankResult: asBankResult(request, result, requester, today),
      })),
    );
    const payments = await attachEarlyReversals(tx, arrivals, locked);
    const masked = results.map(withMaskedReason);
    const intake = { order, payments, requester, reason: firstReason(masked), isPromised: true };
    for (const [at, { booking }] of (await takeBankResults(tx, intake, arrivals)).entries()) {
      const { eventId, outcome } = results[at]!;
      const { orderBillId, bankResult } = arrivals[at]!;
      // A result without a doubt of its own stays open only beside a failure that may not be final (RES-15).
      const waits = bankResult.doubt ?? 'UNCERTAIN_FAILURE';
      answers.set(eventId, booking?.answer ?? { eventId, outcome, orderBillId, waits });
    }
    await saveReturnReasons(tx, results);
    const blaming = results.flatMap((one) => ('blamesAccount' in one && one.blamesAccount ? one : []));
    await holdBlamedPayees(tx, blaming, requester.name);
    await closeMisnamed(tx, order.id, arrivals, requester.name);
  }
  return request.results.map((result) => answers.get(result.eventId)!);
}

/** The reason for the audit log. Each reversal and return also stores its own reason. */
function firstReason(results: readonly PaymentResult[]): string | null {
  const reasons = results.map((one) =>
    one.outcome === 'REVERSED' || one.outcome === 'RETURNED' ? one.reason : undefined,
  );
  return reasons.find((reason) => reason !== undefined) ?? null;
}

/**
 * Stores the results of a refused request as bank results.
 * @returns the event ids of those that are now open
 */
function keepRefusedRequest(store: Store, request: PaymentResults, requester: Sender): Promise<string[]> {
  return store.transaction('keep refused results', async (tx) => {
    const order = await findOrder(tx, request.paymentOrderId);
    if (order === null) return [];
    const arrivals = await arrivalsOfRefused(tx, request, requester);
    const locked = await lockPayments(
      tx,
      arrivals.flatMap(({ orderBillId }) => orderBillId ?? []),
      [order.id],
    );
    const payments = await attachEarlyReversals(tx, arrivals, locked);
    const taken = await takeBankResults(tx, { order, payments, requester, reason: null }, arrivals);
    return arrivals.flatMap(({ bankResult }, at) =>
      headOf(taken[at]!.place).status === 'OPEN' ? bankResult.eventId! : [],
    );
  });
}

/**
 * Converts the results of a refused request into bank results to keep. A late result may have been sent to the order
 * that contains its month now; it is stored with the order of the bill that it names.
 */
async function arrivalsOfRefused(db: Db, request: PaymentResults, sender: Sender): Promise<Arrival[]> {
  const { paymentOrderId, results } = request;
  const booked = await listEvents(
    db,
    results.map(({ eventId }) => eventId),
  );
  const named = results.flatMap((result) =>
    'orderBillId' in result && !result.isUnknown ? result.orderBillId : [],
  );
  const known = new Set((await listOrdersOfBills(db, named)).map(({ orderBillId }) => orderBillId));
  const reversedIds = results.flatMap((result) =>
    result.outcome === 'REVERSED' ? result.reversedEventId : [],
  );
  const reversible = [
    ...(await listPaymentsAndReversals(db, paymentOrderId, reversedIds)).filter(
      (one) => one.reversedEventId === null,
    ),
    ...(await listBankResultsBy(db, 'eventId', reversedIds)).filter(
      (one) => one.outcome === 'PAID' && one.paymentOrderId === paymentOrderId,
    ),
  ];
  const today = await readToday(db);
  return results.flatMap((result): Arrival | [] => {
    const sent = asBankResult(request, result, sender, today);
    const bankResult: BankResult = {
      ...sent,
      doubt: 'insteadOf' in result ? 'OTHER_AMOUNT' : (sent.doubt ?? 'REFUSED_WITH_OTHERS'),
    };
    if (booked.get(result.eventId)?.contentDigest === bankResult.contentDigest) return [];
    if (bankResult.amount !== null && !amount(bankResult.amount).greaterThan(0)) return [];
    if (result.outcome === 'REVERSED') {
      const payment = reversible.find(({ eventId }) => eventId === result.reversedEventId);
      return {
        orderBillId: payment?.orderBillId ?? null,
        bankResult: { ...bankResult, amount: payment?.amount ?? null },
      };
    }
    if (!result.isUnknown && known.has(result.orderBillId))
      return { orderBillId: result.orderBillId, bankResult };
    // A failure of an unknown bill is not kept, because no money has moved.
    if (result.outcome === 'FAILED') return [];
    return {
      orderBillId: null,
      bankResult: {
        ...bankResult,
        namedAs: maskCardNumbers(result.orderBillId.toWellFormed()),
        doubt: 'UNKNOWN_BILL',
      },
    };
  });
}

function asBankResult(
  request: PaymentResults,
  result: PaymentResult,
  sender: Sender,
  today: string,
): BankResult {
  return newBankResult({
    ...reportedResultOf(result),
    // Only the days are compared, because a sender's clock may be ahead of ours.
    doubt: result.outcome === 'PAID' && dayOf(result.paidTime ?? today) > today ? 'IN_FUTURE' : null,
    source: sender.isAdminToken || sender.isProgramToken ? 'API' : 'HAND',
    eventId: result.eventId,
    contentDigest: digestOf(eventOf(request, result)),
    wholeAmount: 'wholeAmount' in result ? result.wholeAmount : null,
    partnerReason: (result.outcome === 'RETURNED' ? result.partnerReason : null) ?? null,
  });
}

function eventOf(
  { paymentOrderId, paymentOrderVersionId }: PaymentResults,
  result: PaymentResult,
): IncomingEvent {
  // The fields are sorted, so that their order does not matter when an event is repeated.
  const content = [paymentOrderVersionId, ...Object.entries(result).sort()];
  return { eventId: result.eventId, kind: 'PAYMENT_RESULT', paymentOrderId, content };
}

/**
 * A reversal names its payment only by event id, so a reversal that arrived before its payment was stored without a
 * bill. If that payment is among the new results, this links the stored reversal to the payment's bill.
 * @returns `payments`, read again where a reversal was attached
 */
async function attachEarlyReversals(
  tx: Transaction,
  arrivals: readonly Arrival[],
  payments: OrderPayments,
): Promise<OrderPayments> {
  const paid = arrivals.filter(
    ({ orderBillId, bankResult }) => orderBillId !== null && bankResult.outcome === 'PAID',
  );
  const byEvent = new Map(paid.map((one) => [one.bankResult.eventId!, one]));
  const changed: string[] = [];
  for (const reversal of await listBankResultsBy(tx, 'reversedEventId', [...byEvent.keys()])) {
    const { orderBillId, bankResult } = byEvent.get(reversal.reversedEventId!)!;
    const { bill, order } = payments.get(orderBillId!)!;
    if (reversal.orderBillId !== null || reversal.paymentOrderId !== order.id) continue;
    await attachBill(tx, reversal.id, bill, bankResult.amount);
    changed.push(bill.orderBillId);
  }
  return new Map([...payments, ...(await readPayments(tx, changed))]);
}

/**
 * An open result may be sent again under the same event id with a corrected bill: that of a later version, or a known
 * bill instead of an unknown one. Once that is booked, the open result becomes its duplicate (RES-8).
 */
async function closeMisnamed(tx: Transaction, orderId: string, arrivals: readonly Arrival[], actor: string) {
  const eventIds = arrivals.map(({ bankResult }) => bankResult.eventId!);
  const stored = (await listBankResultsBy(tx, 'eventId', eventIds)).filter(
    (one) => one.paymentOrderId === orderId,
  );
  for (const waiting of stored.filter(({ status }) => status === 'OPEN')) {
    const booked = stored.find(
      (one) => one.eventId === waiting.eventId && one.bookedEventId === waiting.eventId,
    );
    if (booked?.outcome !== waiting.outcome || !isSameAmount(booked.amount, waiting.amount)) continue;
    const isOfMonth =
      booked.platformStationId === waiting.platformStationId &&
      booked.billYearMonth === waiting.billYearMonth;
    if (isOfMonth || waiting.namedAs !== null)
      await moveBankResult(tx, waiting, { status: 'REPEAT', repeatOfId: booked.id }, { actor, reason: null });
  }
}
