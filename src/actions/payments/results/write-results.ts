/**
 * Writes the bank results of checked rows, in the caller's transaction (PAY-10). They are judged again, because other
 * results, an approval or a revision may have arrived since the check.
 */

import type { RowRefusal } from '../../../domain/imports/import.ts';
import type { Question } from '../../../domain/imports/question.ts';
import type { BankResult } from '../../../domain/payments/results/bank-result.ts';
import { findHoldQuestion } from '../../../domain/payments/results/blamed-account.ts';
import { isUncertain } from '../../../domain/payments/results/place.ts';
import { fileOfOtherOrder } from '../../../domain/payments/results/result-refusals.ts';
import type { Ties } from '../../../domain/tasks/parts.ts';
import type { Db } from '../../../store/db.ts';
import { findOrder } from '../../../store/payments/orders/payment-orders.ts';
import { type BillWithOrder, listOrdersOfBills } from '../../../store/payments/results/named-order-bills.ts';
import { findOrderOfFile, insertFileIfNew } from '../../../store/payments/results/result-files.ts';
import type { Transaction } from '../../../store/transaction.ts';
import type { RowEnd } from '../../imports/import-kind.ts';
import type { Requester } from '../orders/second-person.ts';
import { refuse } from '../refusals.ts';
import { holdBlamedPayees } from './blame-accounts.ts';
import { doubtUncertainFailures } from './final-reasons.ts';
import { lockPayments } from './read-payments.ts';
import { endOfRow, joinEnds } from './row-ends.ts';
import { type Arrival, takeBankResults } from './take-bank-results.ts';
import { closeMisplaced, listEqualBankResults } from './unknown-payments.ts';

/** A checked row, as the import stores it until a clerk confirms the file. See `Reading` for the other fields. */
export interface ResultRequest extends Omit<Arrival, 'bankResult'> {
  /** The bank result. Stored import rows have it under this key, so the key must not be renamed. */
  readonly report: BankResult;
  readonly refusal: RowRefusal | null;
  readonly needsOrder: boolean;
  readonly needsConfirmation: boolean;
  /**
   * If the file has several rows about one bill, the first of them carries the bank results of the others here. All are
   * then judged together, even if the import writes the rows in different transactions.
   */
  readonly further: readonly BankResult[];
  /**
   * The outcome that the row had when the file was checked. A further row about a bill is stored together with the
   * bill's first row (see `further`). When its own turn comes, the uploader is shown this outcome instead of
   * "unchanged".
   */
  readonly expected: RowEnd;
  readonly isFurther: boolean;
  /** If the row is about a transfer with several bills: the requests for the other bills. */
  readonly otherBills?: readonly ResultRequest[];
}

type RequestedArrival = ResultRequest & Arrival;

/** One arrival for each bill that the row is about. */
function arrivalsOf(row: ResultRequest): RequestedArrival[] {
  return [row, ...(row.otherBills ?? [])].map((request) => ({ ...request, bankResult: request.report }));
}

interface ResultSource {
  readonly paymentOrderId: string | null;
  readonly fileDigest: string;
  readonly requester: Requester;
  /** For the audit log: the uploader's reason for accepting results that may be old. */
  readonly confirmedBecause: string | null;
  /**
   * The import asks whether to put the payees' accounts of failed or returned rows on hold. These are the questions
   * that the uploader has answered with "hold" (PYT-7).
   */
  readonly holds?: readonly Question[];
  /** The rows belong to a subtask, so other workers are writing other rows of the file at the same time. */
  readonly isPart?: boolean;
}

/**
 * A large import is divided into subtasks that run in parallel. This gives each row keys ("ties"), and rows that share
 * a key are written by the same subtask: rows about the same station, and rows with the same content. A row also gets
 * the keys of the stations that have a stored bank result with its content, because writing the row may turn that
 * result into a duplicate (TRF-8). All rows whose bill is unknown share one key.
 */
export async function tiesOfResults(db: Db, rows: readonly ResultRequest[]): Promise<Ties[]> {
  const ofRows = rows.map(arrivalsOf);
  const found = await listOrdersOfBills(
    db,
    ofRows.flat().flatMap(({ orderBillId }) => orderBillId ?? []),
  );
  const bills = new Map<string | null, BillWithOrder>(found.map((bill) => [bill.orderBillId, bill]));
  const equal = Map.groupBy(await listEqualBankResults(db, ofRows.flat()), ({ rowDigest }) => rowDigest);
  const stationOf = (one?: { readonly platformStationId: string | null }) =>
    one?.platformStationId ?? 'unknown';
  return ofRows.map((requests) => ({
    partnerOrgId: bills.get(requests[0]!.orderBillId)?.partnerOrgId ?? null,
    keys: requests.flatMap(({ orderBillId, holds = [], bankResult: { rowDigest } }) => [
      stationOf(bills.get(orderBillId)),
      ...holds,
      ...(rowDigest === null ? [] : [rowDigest, ...(equal.get(rowDigest) ?? []).map(stationOf)]),
    ]),
  }));
}

export async function writeResults(
  tx: Transaction,
  source: ResultSource,
  rows: readonly ResultRequest[],
): Promise<RowEnd[]> {
  const ofRows = rows.map(arrivalsOf);
  const ends = await writeOfBills(tx, source, ofRows.flat());
  return ofRows.map(({ length }) => joinEnds(ends.splice(0, length)));
}

const keyOf = ({ orderBillId, bankResult }: Arrival): string => `${orderBillId} ${bankResult.fileRow}`;

async function writeOfBills(
  tx: Transaction,
  source: ResultSource,
  requests: readonly RequestedArrival[],
): Promise<RowEnd[]> {
  if (requests.length === 0) return [];
  const { paymentOrderId, requester } = source;
  const misplaced = (await listEqualBankResults(tx, requests)).filter(({ status }) => status === 'OPEN');
  const suspectedStations = requests.flatMap(({ holds = [] }) =>
    holds.map((platformStationId) => ({ platformStationId })),
  );
  const ids = [...requests, ...misplaced].flatMap(({ orderBillId }) => orderBillId ?? []);
  const payments = await lockPayments(
    tx,
    ids,
    paymentOrderId === null ? [] : [paymentOrderId],
    suspectedStations,
    // The parallel subtasks of an import take only a shared lock on the order, because the locks on the bills' stations
    // keep them apart. A row whose bill is unknown has no such station. So only an exclusive lock on the order keeps
    // two equal rows of that kind from both being stored as new.
    source.isPart && (paymentOrderId === null || requests.every(({ orderBillId }) => orderBillId !== null)),
  );
  const owner = await findOrderOfFile(tx, source.fileDigest);
  const refusal =
    owner === null || owner.paymentOrderId === paymentOrderId ? null : fileOfOtherOrder(owner.orderNo);
  const admitted = requests.filter(({ needsOrder }) => refusal === null || !needsOrder);
  const all = admitted.flatMap((request) => [
    request,
    ...request.further.map((bankResult) => ({ orderBillId: request.orderBillId, bankResult })),
  ]);
  const arrivals = await doubtUncertainFailures(
    tx,
    [...Map.groupBy(all, keyOf).values()].map(([first]) => first!),
  );
  const order = paymentOrderId === null ? null : await findOrder(tx, paymentOrderId);
  const reason = admitted.some(({ needsConfirmation }) => needsConfirmation) ? source.confirmedBecause : null;
  const taken = await takeBankResults(tx, { order, payments, requester, reason }, arrivals);
  const blaming = arrivals.flatMap(({ orderBillId, bankResult }) =>
    orderBillId !== null &&
    (bankResult.doubt === null || isUncertain(bankResult)) &&
    source.holds?.some((one) => one === findHoldQuestion(bankResult))
      ? { orderBillId, reason: bankResult.bankReason }
      : [],
  );
  await holdBlamedPayees(tx, blaming, requester.name);
  if (misplaced.length > 0) await closeMisplaced(tx, admitted, requester.name);
  if (owner === null && taken.some(({ booking }) => booking?.of.order.id === paymentOrderId))
    await claimFile(
      tx,
      source,
      requests.some(({ needsOrder }) => needsOrder),
    );
  const placed = new Map(
    arrivals.map((one, at) => [keyOf(one), { bankResult: one.bankResult, place: taken[at]!.place }]),
  );
  return requests.map((request): RowEnd => {
    if (refusal !== null && request.needsOrder) return { outcome: 'REFUSED', refusal };
    const { bankResult, place } = placed.get(keyOf(request))!;
    const isAsChecked = place.status === (request.expected.outcome === 'CREATED' ? 'BOOKED' : 'OPEN');
    if (request.isFurther && place.id !== null && isAsChecked) return request.expected;
    return endOfRow({ bankResult, place, doubt: request.refusal }, payments.get(request.orderBillId ?? ''));
  });
}

/**
 * Records that the file belongs to this order. Rows with only a station and month are accepted only for the first order
 * that books a row of their file (PAY-16).
 */
async function claimFile(
  tx: Transaction,
  { fileDigest, paymentOrderId }: ResultSource,
  isNeeded: boolean,
): Promise<void> {
  await insertFileIfNew(tx, fileDigest, paymentOrderId!);
  const owner = (await findOrderOfFile(tx, fileDigest))!;
  const { code, message } = fileOfOtherOrder(owner.orderNo);
  if (isNeeded && owner.paymentOrderId !== paymentOrderId) throw refuse(code, message);
}
