/**
 * Books or dismisses unmatched results, as a person has decided (RES-4). Each result is decided by itself: one that
 * cannot be booked stays open, and the others go through. After an interruption, the same request is sent again.
 *
 * Protected by: version and order, guards of the platform stations.
 */

import { amount, moneyText, sumOf } from '../../../domain/money.ts';
import { isCurrentVersion } from '../../../domain/payments/orders/payment-submit.ts';
import { restEventId } from '../../../domain/payments/results/payment-result.ts';
import {
  type ResultHistory,
  standingPayments,
  waitingPayments,
} from '../../../domain/payments/results/result-history.ts';
import type { Text } from '../../../domain/text.ts';
import { RefusedError } from '../../../errors/errors.ts';
import { recordOperation } from '../../../store/audit/operation-audit.ts';
import { markDoubtful } from '../../../store/payments/orders/doubtful-bills.ts';
import { type BillOfOrder, listBillsOfOrder } from '../../../store/payments/orders/order-bills.ts';
import { lockOrder } from '../../../store/payments/orders/payment-orders.ts';
import { insertEventsIfNew, listEvents } from '../../../store/payments/results/payment-events.ts';
import { readHistories } from '../../../store/payments/results/result-history.ts';
import {
  decideIfOpen,
  listKeptResults,
  readHolders,
  type StoredResult,
} from '../../../store/payments/results/unmatched-results.ts';
import type { Store, Transaction } from '../../../store/transaction.ts';
import { recheckStations } from '../../ledger/recheck-stations.ts';
import { lockGuardsOfBills, lockVersionAndOrder } from '../orders/lock-order.ts';
import { type Requester, requireApproved } from '../orders/second-person.ts';
import { refuse } from '../refusals.ts';
import {
  type Booking,
  bookFailure,
  bookPayment,
  bookReturn,
  bookReversal,
  type OrderContext,
  writeBookings,
} from './book-results.ts';
import { eventConflict } from './events.ts';

const RESULTS_PER_STEP = 100;

export interface Decision {
  readonly ids: readonly string[];
  readonly decision: 'BOOK' | 'DISMISS';
  readonly reason: string;
  readonly requester: Requester;
}

export interface Undecided {
  readonly id: string;
  readonly code: string;
  readonly message: Text;
}

/** @returns the results that were not decided, and why */
export async function decideUnmatchedResults(store: Store, decision: Decision): Promise<Undecided[]> {
  const results = await listKeptResults(store, decision.ids);
  const known = new Set(results.map(({ id }) => id));
  const undecided = decision.ids
    .filter((id) => !known.has(id))
    .map((id) => undecidedOf(id, noSuchResult(id)));
  for (const [orderId, ofOrder] of Map.groupBy(results, (one) => one.paymentOrderId)) {
    const billIds = ofOrder.flatMap(({ orderBillId }) => orderBillId ?? []);
    const bills = new Map(
      (await listBillsOfOrder(store, orderId, billIds)).map((one) => [one.orderBillId, one]),
    );
    for (const step of splitIntoSteps(ofOrder, bills))
      undecided.push(
        ...(await store.transaction('decide unmatched results', (tx) =>
          (decision.decision === 'BOOK' ? book : dismiss)(tx, { ...step, orderId }, decision),
        )),
      );
  }
  return undecided;
}

/** Results of one version, each for another bill. Results without a bill have no version. */
interface Step {
  readonly orderId: string;
  readonly versionId: string | null;
  readonly ids: string[];
  readonly bills: BillOfOrder[];
}

/** A bill's payments come in earlier steps than the results that take them back, in whatever order they arrived. */
function splitIntoSteps(results: readonly StoredResult[], bills: ReadonlyMap<string, BillOfOrder>) {
  const steps: Omit<Step, 'orderId'>[] = [];
  const paymentsFirst = results.toSorted(
    (a, b) => Number(b.outcome === 'PAID') - Number(a.outcome === 'PAID'),
  );
  for (const { id, orderBillId } of paymentsFirst) {
    const bill = bills.get(orderBillId ?? '');
    const versionId = bill?.paymentOrderVersionId ?? null;
    const lastWithBill = steps.findLastIndex((step) => bill !== undefined && step.bills.includes(bill));
    const step =
      steps
        .slice(lastWithBill + 1)
        .find((one) => one.versionId === versionId && one.ids.length < RESULTS_PER_STEP) ??
      steps[steps.push({ versionId, ids: [], bills: [] }) - 1]!;
    step.ids.push(id);
    if (bill !== undefined) step.bills.push(bill);
  }
  return steps;
}

async function dismiss(tx: Transaction, step: Step, decision: Decision): Promise<Undecided[]> {
  await lockOrder(tx, step.orderId);
  await lockGuardsOfBills(tx, step.bills);
  const results = await listKeptResults(tx, step.ids);
  const open = results.filter(({ status }) => status === 'OPEN');
  const paidIds = open.flatMap(({ outcome, orderBillId }) => (outcome === 'PAID' ? orderBillId : []));
  await markDoubtful(
    tx,
    step.bills.filter(({ orderBillId }) => paidIds.includes(orderBillId)),
  );
  await recordDecision(
    tx,
    step,
    open.map((result) => ({ ...result, bookedEventId: null })),
    decision,
  );
  await recheckStations(tx, step.bills);
  return results.filter((one) => !open.includes(one)).map(({ id }) => undecidedOf(id, ALREADY_DECIDED));
}

async function book(tx: Transaction, step: Step, decision: Decision): Promise<Undecided[]> {
  if (step.versionId === null)
    return (await listKeptResults(tx, step.ids)).map(({ id, namedAs }) =>
      undecidedOf(id, namedAs === null ? NOTHING_TO_TAKE_BACK : UNKNOWN_BILL),
    );
  const context = {
    ...(await lockVersionAndOrder(tx, step.orderId, step.versionId)),
    requester: decision.requester,
  };
  await lockGuardsOfBills(tx, step.bills);
  const results = await listKeptResults(tx, step.ids);
  const histories = await readHistories(tx, step.bills);
  const holders = await readHolders(tx, step.ids);
  const senderIds = results.flatMap(({ eventId }) => eventId ?? []);
  const takenIds = new Set((await listEvents(tx, senderIds)).keys());

  const undecided: Undecided[] = [];
  const booked: (StoredResult & { bookedEventId: string; bookings: Booking[] })[] = [];
  for (const result of results) {
    // With the sender's id, a repeat gets the answer of a recorded result, and a reversal finds its payment.
    const eventId =
      result.eventId === null || takenIds.has(result.eventId) ? `unmatched-${result.id}` : result.eventId;
    const bill = step.bills.find(({ orderBillId }) => orderBillId === result.orderBillId)!;
    const facts = {
      eventId,
      bill,
      history: histories.get(bill.orderBillId)!,
      holder: holders.get(result.id),
    };
    try {
      booked.push({
        ...result,
        bookedEventId: eventId,
        bookings: planBookings(context, result, facts, decision),
      });
      takenIds.add(eventId);
    } catch (error) {
      if (!(error instanceof RefusedError)) throw error;
      undecided.push(undecidedOf(result.id, error));
    }
  }

  const events = booked.flatMap(({ bookings, contentDigest }) =>
    bookings.map(({ eventId, answer }) => ({
      eventId,
      kind: 'PAYMENT_RESULT' as const,
      paymentOrderId: step.orderId,
      contentDigest: contentDigest ?? '',
      answer,
    })),
  );
  if (!(await insertEventsIfNew(tx, events))) throw eventConflict(events[0]!.eventId);
  // The decision comes first. Otherwise the refresh would count a payment both as booked and as unmatched (AMT-4).
  await recordDecision(tx, step, booked, decision);
  await writeBookings(
    tx,
    context,
    booked.flatMap(({ bookings }) => bookings),
  );
  return undecided;
}

interface Facts {
  readonly eventId: string;
  readonly bill: BillOfOrder;
  readonly history: ResultHistory;
  /** The live lock on the station's month. */
  readonly holder: { readonly orderBillId: string | null; readonly orderNo: string } | undefined;
}

/** Writes nothing. @throws RefusedError */
function planBookings(
  { order, version, requester }: OrderContext,
  result: StoredResult,
  { eventId, bill, history, holder }: Facts,
  { reason }: Decision,
): Booking[] {
  if (result.status !== 'OPEN') throw ALREADY_DECIDED;
  const entry = { eventId, bill };
  const time = result.time ?? result.createTime;
  const standing = standingPayments(history);
  const hasOwnLock = holder?.orderBillId === bill.orderBillId && isCurrentVersion(order, version);
  // The void has requested the release of its locks.
  const mustRelease = hasOwnLock && order.orderStatus === 'OPEN';
  if (mustRelease) requireApproved(order, requester);

  if (result.outcome === 'PAID') {
    // The other order has fixed its amount without this payment, and would pay the month again.
    if (holder !== undefined && !hasOwnLock) throw heldByOrder(holder.orderNo);
    const paid = sumOf([result.amount, ...standing.map((one) => one.amount)]);
    const release = paid.lessThan(bill.amount) ? 'PARTIAL_PAYMENT' : 'PAYMENT_SUCCESS';
    return [
      bookPayment(
        entry,
        { amount: result.amount!, time, paid: moneyText(paid) },
        mustRelease ? release : null,
      ),
    ];
  }

  const takingBack = { time, actor: requester.name, reason: result.bankReason };
  if (result.outcome === 'REVERSED') {
    const payment = standing.find((one) => one.eventId === result.reversedEventId);
    if (payment === undefined) throw NOTHING_TO_TAKE_BACK;
    return [bookReversal(entry, payment, { ...takingBack, reason: result.bankReason ?? reason })];
  }

  const isReturn = result.outcome === 'RETURNED';
  const takesMoneyBack = isReturn || result.amount !== null;
  if (!takesMoneyBack || standing.length === 0) {
    if (takesMoneyBack && waitingPayments(history).length > 0) throw NOTHING_TO_TAKE_BACK;
    const release = mustRelease && standing.length === 0 ? 'PAYMENT_FAIL' : null;
    return [bookFailure(entry, { reason: result.bankReason, time, isReturn }, release)];
  }
  const returned = amount(result.amount ?? standing.at(-1)!.amount);
  const payment =
    standing.findLast((one) => returned.equals(one.amount)) ??
    standing.findLast((one) => returned.lessThan(one.amount));
  if (payment === undefined) throw NOTHING_TO_TAKE_BACK;
  const whole = bookReturn(entry, payment, takingBack);
  if (returned.equals(payment.amount)) return [whole];
  // A reversal takes back a whole payment. The part that did not come back is booked again.
  const rest = moneyText(amount(payment.amount).minus(returned));
  const paid = moneyText(sumOf(standing.map((one) => one.amount)).minus(returned));
  return [
    bookPayment({ bill, eventId: restEventId(result.id) }, { amount: rest, time: payment.time, paid }, null),
    whole,
  ];
}

async function recordDecision(
  tx: Transaction,
  { orderId }: Step,
  results: readonly (StoredResult & { readonly bookedEventId: string | null })[],
  { decision, reason, requester }: Decision,
): Promise<void> {
  if (results.length === 0) return;
  await decideIfOpen(tx, results, { actor: requester.name, reason });
  await recordOperation(tx, {
    actor: requester.name,
    action: decision === 'BOOK' ? 'PAYMENT_RESULTS_BOOK' : 'PAYMENT_RESULTS_DISMISS',
    target: orderId,
    before: null,
    after: {
      results: results.map(({ id, outcome, amount, orderBillId }) => ({ id, outcome, amount, orderBillId })),
    },
    reason,
  });
}

function undecidedOf(id: string, { code, detail }: RefusedError): Undecided {
  return { id, code, message: detail };
}

const noSuchResult = (id: string) =>
  refuse('NO_SUCH_RESULT', {
    en: `There is no unmatched result ${id}.`,
    zh: `不符的付款结果 ${id} 不存在。`,
  });

const ALREADY_DECIDED = refuse('ALREADY_DECIDED', {
  en: 'This result was booked or dismissed already.',
  zh: '该结果已入账或已忽略。',
});

const NOTHING_TO_TAKE_BACK = refuse('NO_SUCH_PAYMENT', {
  en: 'No booked payment covers this amount. Book the payment first, or dismiss this result.',
  zh: '没有足额的已入账付款可以冲销。请先将对应的付款入账，或忽略该结果。',
});

const UNKNOWN_BILL = refuse('UNKNOWN_BILL', {
  en: 'The bill of this payment is unknown. Record the payment for the right bill, and then dismiss this result.',
  zh: '找不到这笔付款对应的账单。请先为正确的账单录入付款，再忽略该结果。',
});

const heldByOrder = (orderNo: string) =>
  refuse('MONTH_IN_PAYMENT', {
    en: `Payment order ${orderNo} holds this month and would pay it again. Take the bill out of that order, or record its result there. Then book this payment.`,
    zh: `该账期已在付款单 ${orderNo} 中，可能再次付款。请先将账单移出该付款单，或录入它的付款结果，再将这笔付款入账。`,
  });
