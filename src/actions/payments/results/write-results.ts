/**
 * Records checked rows of a file of payment results, in the caller's transaction (PAY-10). Each row is compared with its
 * bill again, because results, the audit or a revision may have come since the check. A row that does not fit is kept
 * for a person (RES-1).
 *
 * Protected by: version and order. Every result, audit and release of the order's bills locks one of them first.
 */
import type { RowRefusal } from '../../../domain/imports/import.ts';
import { judgeByHistory, judgeResult, stateOfBill } from '../../../domain/payments/results/judge-result.ts';
import type { PaymentResult } from '../../../domain/payments/results/payment-result.ts';
import {
  findReturnedPayment,
  type ReportedResult,
  type ResultHistory,
} from '../../../domain/payments/results/result-history.ts';
import {
  asKept,
  eventTaken,
  fileOfOtherOrder,
  isMisfit,
  joinRefusals,
} from '../../../domain/payments/results/result-refusals.ts';
import { assert, RefusedError } from '../../../errors/errors.ts';
import { readClock } from '../../../store/clock.ts';
import { isoInstant } from '../../../store/instant.ts';
import { listOrderBillsById } from '../../../store/payments/results/named-order-bills.ts';
import { listEvents } from '../../../store/payments/results/payment-events.ts';
import { findOrderOfFile, insertFileIfNew } from '../../../store/payments/results/result-files.ts';
import type { Transaction } from '../../../store/transaction.ts';
import type { RowEnd } from '../../imports/import-kind.ts';
import { lockVersionAndOrder, requirePublishedVersion } from '../orders/lock-order.ts';
import { type Requester, requireApproved } from '../orders/second-person.ts';
import type { OrderContext } from './book-results.ts';
import { keepResults } from './keep-results.ts';
import { lockResultBills, type ResultBills } from './lock-result-bills.ts';
import type { ResultWithBill } from './plan-results.ts';
import { recordNewResults } from './take-payment-results.ts';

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
  const bills = await lockResultBills(tx, context, ids);
  const fitting = requests.filter((request): request is FittingRequest => !request.refusal);
  const ends = await recordFitting(tx, context, source, fitting, bills);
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
  bills: ResultBills,
): Promise<Map<ResultRequest, RowEnd>> {
  const ends = new Map<ResultRequest, RowEnd>();
  if (requests.length === 0) return ends;
  const fresh: Judged[] = [];
  for (const judged of await judgeAgain(tx, context, requests, bills)) {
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
  await recordNewResults(tx, context, fresh, reason);
  return ends;
}

/** `result` is the row as it would be recorded. */
interface Judged extends ResultWithBill {
  readonly request: ResultRequest;
  readonly end: RowEnd;
}

async function judgeAgain(
  tx: Transaction,
  { version }: OrderContext,
  requests: readonly FittingRequest[],
  bills: ResultBills,
): Promise<Judged[]> {
  const now = isoInstant((await readClock(tx)).now);
  const rows = requests.map((request) => {
    const found = bills.get(request.orderBillId);
    assert(
      found?.bill.paymentOrderVersionId === version.id,
      `order bill ${request.orderBillId} is not in version ${version.id}`,
    );
    return { ...found, request, result: resultOf(request, found.history, now) };
  });
  const releasedIds = rows.flatMap(({ bill, isHeld }) => (isHeld ? [] : bill.orderBillId));
  const released = releasedIds.length === 0 ? [] : await listOrderBillsById(tx, version.id, releasedIds);
  const releaseReasons = new Map(released.map((bill) => [bill.orderBillId, bill.releaseReason]));
  const events = await listEvents(
    tx,
    rows.map(({ result }) => result.eventId),
  );
  const endOf = ({
    request,
    result: { eventId },
    bill,
    history,
    ...standing
  }: Omit<Judged, 'end'>): RowEnd => {
    const releaseReason = releaseReasons.get(bill.orderBillId) ?? null;
    const state = stateOfBill(
      { ...standing, amount: bill.amount, releaseReason, earlierResult: null },
      history,
    );
    const claim = {
      outcome: request.outcome === 'PAID' ? 'PAID' : 'FAILED',
      time: request.time,
      amount: request.amount,
      otherAmount: null,
    } as const;
    const { isKnown, refusals } = judgeByHistory(judgeResult(claim, state), request, history, state);
    if (refusals.length > 0) return { outcome: 'REFUSED', refusal: joinRefusals(refusals) };
    if (isKnown) return { outcome: 'UNCHANGED' };
    // Programs choose their own event ids.
    return events.has(eventId)
      ? { outcome: 'REFUSED', refusal: eventTaken(eventId) }
      : { outcome: 'CREATED' };
  };
  return rows.map((row) => ({ ...row, end: endOf(row) }));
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
  if (outcome === 'PAID')
    return { eventId, outcome, orderBillId, amount: request.amount!, paidTime: request.time };
  const time = request.time ?? now;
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
