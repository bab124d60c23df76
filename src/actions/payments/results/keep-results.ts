/**
 * Keeps refused payment results for a person (RES-1). A result that the books already contain, or that was kept before,
 * is not kept again (RES-2).
 *
 * Protected by: the order, which the caller has locked, and the guards of the platform stations.
 */

import { isCurrentVersion } from '../../../domain/payments/orders/payment-submit.ts';
import {
  findEarlyReturn,
  findKept,
  isBooked,
  isSameResult,
  type KeptResult,
  mismatchOf,
  movedAmount,
  type ReportedResult,
} from '../../../domain/payments/results/result-history.ts';
import {
  type BillOfOrder,
  listBillsOfOrder,
  listExcludedOrderBills,
  listLockedOrderBills,
} from '../../../store/payments/orders/order-bills.ts';
import { listVersions, type OrderRow } from '../../../store/payments/orders/payment-orders.ts';
import { listPaymentsAndReversals } from '../../../store/payments/results/payment-facts.ts';
import { readHistories } from '../../../store/payments/results/result-history.ts';
import {
  insertUnmatchedResults,
  listKeptOfEvents,
  listKeptOfNames,
  type NewUnmatchedResult,
  savePartnerReason,
} from '../../../store/payments/results/unmatched-results.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { announceUnmatchedResults } from '../../events/announce.ts';
import { recheckStations } from '../../ledger/recheck-stations.ts';
import { lockGuardsOfBills } from '../orders/lock-order.ts';
import { attachEarlyReversals } from './book-results.ts';

export interface RefusedResult extends ReportedResult {
  /** Null for a reversal, which names a payment instead, and if the bill is unknown. */
  readonly orderBillId: string | null;
  /** How a payment names its unknown bill, if not by `orderBillId`. */
  readonly namedAs?: string;
  readonly partnerReason?: string | undefined;
  /** Both are null for a row of a file. */
  readonly eventId: string | null;
  readonly contentDigest: string | null;
}

/**
 * Of the results for a bill that the order never had, only payments are kept (RES-8).
 * @returns for each result, whether it waits for a person now
 */
export async function keepResults(
  tx: Transaction,
  order: OrderRow,
  receivedFrom: string,
  refused: readonly RefusedResult[],
): Promise<boolean[]> {
  if (refused.length === 0) return [];
  const { results, keptReversals } = await completeReversals(tx, order.id, refused);
  const bills = await listBillsOfOrder(
    tx,
    order.id,
    results.flatMap(({ orderBillId }) => orderBillId ?? []),
  );
  await lockGuardsOfBills(tx, bills);
  const billById = new Map(bills.map((bill) => [bill.orderBillId, bill]));
  const histories = await readHistories(tx, bills);
  const standingOf = await readStandings(tx, order, bills);

  const unknownNameOf = ({ outcome, orderBillId, namedAs }: RefusedResult) =>
    outcome !== 'PAID' || billById.has(orderBillId ?? '') ? null : (namedAs ?? orderBillId);
  const keptUnknown: (KeptResult & { readonly namedAs: string | null })[] = await listKeptOfNames(
    tx,
    order.id,
    results.flatMap((result) => unknownNameOf(result) ?? []),
  );

  const fresh: NewUnmatchedResult[] = [];
  const newReasons = new Map<string, string>();
  const waits = results.map((result) => {
    const namedAs = unknownNameOf(result);
    if (namedAs !== null) {
      const same = findKept(result, { kept: keptUnknown.filter((one) => one.namedAs === namedAs) });
      if (same !== undefined) return same.status === 'OPEN';
      keptUnknown.push({ ...result, namedAs, id: '', status: 'OPEN' });
      fresh.push({ ...result, namedAs, bill: null, mismatch: 'UNKNOWN_BILL' });
      return true;
    }
    if (result.orderBillId === null) {
      const same = keptReversals.find((one) => isSameResult(one, result));
      if (same !== undefined) return same.status === 'OPEN';
      keptReversals.push({ ...result, id: '', status: 'OPEN' });
      fresh.push({ ...result, bill: null, mismatch: 'NO_SUCH_PAYMENT' });
      return true;
    }
    const bill = billById.get(result.orderBillId);
    if (bill === undefined) return false;
    const history = histories.get(bill.orderBillId)!;
    const same = findKept(result, history);
    if (same?.id && result.partnerReason !== undefined) newReasons.set(same.id, result.partnerReason);
    if (same !== undefined) return same.status === 'OPEN';
    if (isBooked(result, history)) return false;
    const mismatch = mismatchOf(result, standingOf(bill), history);
    const kept: NewUnmatchedResult[] = [{ ...result, amount: movedAmount(result, history), bill, mismatch }];
    const early = findEarlyReturn(result, history);
    if (early !== null)
      kept.push({ ...early, eventId: null, contentDigest: null, bill, mismatch: 'NO_SUCH_PAYMENT' });
    fresh.push(...kept);
    // A later result of the same request or file is compared with these, too.
    histories.set(bill.orderBillId, {
      ...history,
      kept: [...history.kept, ...kept.map((one) => ({ ...one, id: '', status: 'OPEN' as const }))],
    });
    return true;
  });
  await insertUnmatchedResults(tx, order, receivedFrom, fresh);
  for (const [id, reason] of newReasons) await savePartnerReason(tx, id, reason);
  await announceUnmatchedResults(tx, order, fresh.length);
  await attachEarlyReversals(
    tx,
    order.id,
    fresh.flatMap(({ outcome, eventId, bill, amount }) =>
      outcome === 'PAID' && eventId !== null && bill !== null ? { eventId, bill, amount: amount! } : [],
    ),
  );
  await recheckStations(
    tx,
    fresh.flatMap(({ outcome, bill }) => (outcome === 'PAID' ? (bill ?? []) : [])),
  );
  return waits;
}

/** Gives each reversal the bill and amount of its payment, whether that is booked or kept. */
async function completeReversals(tx: Transaction, orderId: string, refused: readonly RefusedResult[]) {
  const eventIds = refused.flatMap(({ reversedEventId }) => reversedEventId ?? []);
  const payments = [
    ...(await listPaymentsAndReversals(tx, orderId, eventIds)).filter((one) => one.reversedEventId === null),
    ...(await listKeptOfEvents(tx, orderId, 'eventId', eventIds)).filter((one) => one.outcome === 'PAID'),
  ];
  const results = refused.map((result) => {
    const payment = payments.find(({ eventId }) => eventId === result.reversedEventId);
    return payment === undefined
      ? result
      : { ...result, orderBillId: payment.orderBillId, amount: payment.amount };
  });
  const keptReversals: KeptResult[] = await listKeptOfEvents(tx, orderId, 'reversedEventId', eventIds);
  return { results, keptReversals };
}

async function readStandings(tx: Transaction, order: OrderRow, bills: readonly BillOfOrder[]) {
  const ids = bills.map((bill) => bill.orderBillId);
  const published = (await listVersions(tx, order.id)).find((one) => isCurrentVersion(order, one));
  const locked = published === undefined ? new Set() : await listLockedOrderBills(tx, published, ids);
  const excluded = new Set(await listExcludedOrderBills(tx, order.id, ids));
  return ({ orderBillId, amount, paymentOrderVersionId }: BillOfOrder) => ({
    amount,
    isOrderVoid: order.orderStatus === 'VOID',
    isOfPublishedVersion: paymentOrderVersionId === published?.id,
    isHeld: locked.has(orderBillId) && !excluded.has(orderBillId),
  });
}
