/**
 * Records checked rows of a file of payment results, in the caller's transaction (PAY-10). Each row is compared with its
 * bill again, because results, the audit or a revision may have come since the check. A row that does not fit is kept
 * for a person (RES-1).
 *
 * Protected by: version and order. Every result, audit and release of the order's bills locks one of them first.
 */
import type { RowRefusal } from '../../domain/imports/import.ts';
import { judgeByHistory, judgeResult } from '../../domain/payments/judge-result.ts';
import type { PaymentResult } from '../../domain/payments/payment-result.ts';
import {
  findReturnedPayment,
  type ReportedResult,
  type ResultHistory,
} from '../../domain/payments/result-history.ts';
import {
  asKept,
  eventTaken,
  fileOfOtherOrder,
  isMisfit,
  joinRefusals,
} from '../../domain/payments/result-refusals.ts';
import { assert, RefusedError } from '../../errors/errors.ts';
import { readClock } from '../../store/clock.ts';
import { isoInstant } from '../../store/instant.ts';
import { listUnnamedOrderBills } from '../../store/payments/named-order-bills.ts';
import { listBillsOfOrder, listEvents, listLockedOrderBills } from '../../store/payments/payment-facts.ts';
import { findOrderOfFile, insertFileIfNew } from '../../store/payments/result-files.ts';
import { readHistories } from '../../store/payments/result-history.ts';
import type { Transaction } from '../../store/transaction.ts';
import type { RowEnd } from '../imports/import-kind.ts';
import type { OrderContext } from './book-results.ts';
import { lockVersionAndOrder, requirePublishedVersion } from './events.ts';
import { keepResults, lockGuardsOfBills } from './keep-results.ts';
import { readBillStates } from './published-order.ts';
import { type Requester, requireApproved } from './second-person.ts';
import { recordPaymentResults } from './take-payment-results.ts';

export interface ResultRequest extends ReportedResult {
  /** The version that was published when the row was checked. */
  readonly versionId: string;
  /** Null for a payment of an unknown bill. It has a `refusal` and `namedAs`. */
  readonly orderBillId: string | null;
  readonly namedAs?: string;
  /** The row may be an old result, and was accepted only because a person has confirmed it. */
  readonly needsConfirmation: boolean;
  /** The row is a return of a recorded payment. */
  readonly takesBack: boolean;
  /** Why the row does not fit. Then it is only kept for a person. */
  readonly refusal: RowRefusal | null;
}

type FittingRequest = ResultRequest & { readonly orderBillId: string };

export interface ResultSource {
  readonly paymentOrderId: string;
  readonly fileDigest: string;
  readonly requester: Requester;
  /** For the audit: why results that may be old are taken. */
  readonly confirmedBecause: string | null;
}

/** @param requests of one check; no two that fit are for the same bill */
export async function writeResults(
  tx: Transaction,
  source: ResultSource,
  requests: readonly ResultRequest[],
): Promise<RowEnd[]> {
  if (requests.length === 0) return [];
  const locked = await lockVersionAndOrder(tx, source.paymentOrderId, requests[0]!.versionId);
  const context = { ...locked, requester: source.requester };
  // Recording and keeping both need guards, which must be locked in one ascending pass.
  const ids = requests.flatMap(({ orderBillId }) => orderBillId ?? []);
  await lockGuardsOfBills(tx, await listBillsOfOrder(tx, source.paymentOrderId, ids));
  const fitting = requests.filter((request): request is FittingRequest => !request.refusal);
  const ends = await recordFitting(tx, context, source, fitting);
  for (const request of requests)
    if (request.refusal) ends.set(request, { outcome: 'REFUSED', refusal: request.refusal });

  const misfits = requests.flatMap((request) => {
    const end = ends.get(request)!;
    return end.outcome === 'REFUSED' && (request.orderBillId === null || isMisfit([end.refusal]))
      ? { request, refusal: end.refusal }
      : [];
  });
  const refused = misfits.map(({ request }) => ({ ...request, eventId: null, contentDigest: null }));
  const waits = await keepResults(tx, context.order, source.requester.name, refused);
  for (const [at, { request, refusal }] of misfits.entries())
    if (waits[at]) ends.set(request, { outcome: 'REFUSED', refusal: asKept(refusal), isKept: true });
  return requests.map((request) => ends.get(request)!);
}

async function recordFitting(
  tx: Transaction,
  context: OrderContext,
  source: ResultSource,
  requests: readonly FittingRequest[],
): Promise<Map<ResultRequest, RowEnd>> {
  const ends = new Map<ResultRequest, RowEnd>();
  if (requests.length === 0) return ends;
  const fresh: Judged[] = [];
  for (const judged of await judgeAgain(tx, context, requests)) {
    ends.set(judged.request, judged.end);
    if (judged.end.outcome === 'CREATED') fresh.push(judged);
  }
  if (fresh.length === 0) return ends;

  const refusal = findOrderRefusal(context) ?? (await claimFile(tx, source));
  if (refusal !== null) {
    for (const { request } of fresh) ends.set(request, { outcome: 'REFUSED', refusal });
    return ends;
  }
  const reason = fresh.some(({ request }) => request.needsConfirmation) ? source.confirmedBecause : null;
  await recordPaymentResults(
    tx,
    context,
    fresh.map(({ result }) => result),
    reason,
    new Map(
      fresh.flatMap(({ result, request }) => (result.outcome === 'PAID' ? [[result.eventId, request]] : [])),
    ),
  );
  return ends;
}

interface Judged {
  readonly request: ResultRequest;
  /** The row as it would be recorded. */
  readonly result: PaymentResult;
  readonly end: RowEnd;
}

async function judgeAgain(
  tx: Transaction,
  { version, order }: OrderContext,
  requests: readonly FittingRequest[],
): Promise<Judged[]> {
  const ids = requests.map((request) => request.orderBillId);
  const bills = await listUnnamedOrderBills(tx, version.id, ids);
  const states = await readBillStates(tx, order.id, bills);
  const histories = await readHistories(tx, bills);
  const held = await listLockedOrderBills(tx, version, ids);
  const now = isoInstant((await readClock(tx)).now);
  const results = requests.map((request) => resultOf(request, histories.get(request.orderBillId)!, now));
  const events = await listEvents(
    tx,
    results.map(({ eventId }) => eventId),
  );
  const endOf = (request: FittingRequest, { eventId }: PaymentResult): RowEnd => {
    const { orderBillId, amount, time } = request;
    const state = states.get(orderBillId);
    assert(state !== undefined, `order bill ${orderBillId} is not in version ${version.id}`);
    const claim = {
      outcome: request.outcome === 'PAID' ? 'PAID' : 'FAILED',
      time,
      amount,
      otherAmount: null,
    } as const;
    const judged = judgeResult(claim, { ...state, isHeld: held.has(orderBillId) });
    const { isKnown, refusals } = judgeByHistory(judged, request, histories.get(orderBillId)!, state);
    if (refusals.length > 0) return { outcome: 'REFUSED', refusal: joinRefusals(refusals) };
    if (isKnown) return { outcome: 'UNCHANGED' };
    // Programs choose their own event ids.
    return events.has(eventId)
      ? { outcome: 'REFUSED', refusal: eventTaken(eventId) }
      : { outcome: 'CREATED' };
  };
  return requests.map((request, at) => ({
    request,
    result: results[at]!,
    end: endOf(request, results[at]!),
  }));
}

/** Returned and not thrown, because an error would make the import try each row by itself. */
function findOrderRefusal({ version, order, requester }: OrderContext): RowRefusal | null {
  try {
    requirePublishedVersion(version, order);
    requireApproved(order, requester);
    return null;
  } catch (error) {
    if (error instanceof RefusedError) return { code: error.code, message: error.detail };
    throw error;
  }
}

/** A file belongs to the first order that records one of its rows. */
async function claimFile(
  tx: Transaction,
  { fileDigest, paymentOrderId }: ResultSource,
): Promise<RowRefusal | null> {
  await insertFileIfNew(tx, fileDigest, paymentOrderId);
  const owner = (await findOrderOfFile(tx, fileDigest))!;
  return owner.paymentOrderId === paymentOrderId ? null : fileOfOtherOrder(owner.orderNo);
}

/** The event id is the same in every file, so that a bill takes only one payment or failure from files. */
function resultOf(request: FittingRequest, history: ResultHistory, now: string): PaymentResult {
  const { orderBillId, outcome } = request;
  const eventId = `file-${orderBillId}`;
  const time = request.time ?? now;
  if (outcome === 'PAID') return { eventId, outcome, orderBillId, amount: request.amount!, paidTime: time };
  const reason = request.bankReason ?? undefined;
  const returned = findReturnedPayment(request, history);
  if (returned === null) {
    const isReturn = outcome === 'RETURNED' ? { isReturn: true } : {};
    return { eventId, outcome: 'FAILED', orderBillId, reason, failedTime: time, ...isReturn };
  }
  const returnId = `${eventId}-return-${history.failures.length + 1}`;
  return {
    eventId: returnId,
    outcome: 'RETURNED',
    orderBillId,
    amount: returned.amount,
    reason,
    returnedTime: time,
  };
}
