/**
 * Finds the order bills of API results that give a payment reference instead of an order bill id (LST-6). Such a result
 * is then treated as if it named the order bill, even if its payment list was withdrawn or belongs to another order.
 */

import { amount, moneyText, sumOf } from '../../../domain/money.ts';
import { sharesOf } from '../../../domain/payments/lists/transfer.ts';
import type { PaymentResult } from '../../../domain/payments/results/payment-result.ts';
import { sha256Hex } from '../../../domain/sha256.ts';
import type { Text } from '../../../domain/text.ts';
import { RefusedError } from '../../../errors/errors.ts';
import type { Db } from '../../../store/db.ts';
import { type ListLine, listLinesByReference } from '../../../store/payments/lists/payment-list-lines.ts';
import { listBankResultsBy } from '../../../store/payments/results/bank-results.ts';

type Named<Result> = Result extends { readonly orderBillId: string }
  ? Omit<Result, 'orderBillId'> & {
      readonly orderBillId?: string | undefined;
      readonly reference?: string | undefined;
    }
  : Result;
export type SentResult = Named<PaymentResult>;

interface Resolved {
  /**
   * For each sent result: one result for each of its bills. If the reference is unknown, it takes the place of the
   * order bill id.
   */
  readonly parts: readonly (readonly PaymentResult[])[];
  /** The refusal of the first result whose reference is unknown or belongs to another bill; null if there is none. */
  readonly refusal: RefusedError | null;
}

/**
 * Replaces each payment reference with order bill ids. The reference is dropped, so that a repeated event has the same
 * content whether it names the reference or the bill.
 */
export async function resolveResults(db: Db, sent: readonly SentResult[]): Promise<Resolved> {
  const references = sent.flatMap((one) =>
    one.outcome === 'REVERSED' ? [] : (one.reference?.toUpperCase() ?? []),
  );
  const linesOf = await listLinesByReference(db, references);
  const partCounts = await countParts(
    db,
    sent.flatMap((one) => (one.outcome === 'REVERSED' ? one.reversedEventId : [])),
  );
  const refusals: RefusedError[] = [];
  const parts = sent.map((one): PaymentResult[] => {
    if (one.outcome === 'REVERSED') {
      const length = partCounts.get(one.reversedEventId);
      if (length === undefined) return [one];
      return Array.from({ length }, (_, at) => ({
        ...one,
        eventId: partEventId(one.eventId, at),
        reversedEventId: partEventId(one.reversedEventId, at),
      }));
    }
    const { reference, orderBillId, ...result } = one;
    if (reference === undefined) return [{ ...result, orderBillId: orderBillId! }];
    const lines = linesOf.get(reference.toUpperCase());
    if (lines === undefined) {
      refusals.push(
        new RefusedError('invalid', 'NO_SUCH_REFERENCE', unknownReference(reference), { reference }),
      );
      return [{ ...result, orderBillId: reference, isUnknown: true }];
    }
    const own = lines.filter((line) => (orderBillId ?? line.orderBillId) === line.orderBillId);
    if (own.length > 0) return divide({ ...result, orderBillId: own[0]!.orderBillId }, own);
    refusals.push(
      new RefusedError('invalid', 'REFERENCE_OF_OTHER_BILL', ofOtherBill(lines[0]!), { reference }),
    );
    return [{ ...result, orderBillId: `${reference} ${orderBillId}`, isUnknown: true }];
  });
  return { parts, refusal: refusals[0] ?? null };
}

/** Divides the result of a transfer into one result for each of the transfer's bills (TRF-7). */
function divide(
  result: Exclude<PaymentResult, { outcome: 'REVERSED' }>,
  lines: readonly ListLine[],
): PaymentResult[] {
  const reported = result.outcome === 'FAILED' ? undefined : result.amount;
  if (lines[0]!.batchNo === null || (reported !== undefined && !amount(reported).greaterThan(0)))
    return [result];
  const amounts = lines.map((line) => line.amount);
  const ordered = moneyText(sumOf(amounts));
  const marked = amount(reported ?? ordered).equals(ordered) ? result : { ...result, insteadOf: ordered };
  if (lines.length === 1) return [marked];
  return sharesOf(reported ?? ordered, amounts)
    .flatMap((share, at) => (amount(share).isZero() ? [] : { share, orderBillId: lines[at]!.orderBillId }))
    .map(({ share, orderBillId }, at) => ({
      ...marked,
      ...(reported === undefined ? {} : { amount: share }),
      wholeAmount: reported ?? ordered,
      orderBillId,
      eventId: partEventId(result.eventId, at),
    }));
}

/**
 * A result for a transfer of several bills is divided into one result for each bill. This builds the event id of one of
 * these. It contains a hash of the sender's event id, because that id may already have the maximum length.
 */
function partEventId(eventId: string, at: number): string {
  return `part-${at + 1}-${sha256Hex(eventId).slice(0, 40)}`;
}

/**
 * Removes the part's number from an event id made by `partEventId`. The rest is equal for all results into which one
 * sent result was divided.
 */
export function wholeEventOf(eventId: string): string {
  return eventId.replace(/^part-\d+-/, '');
}

/** For each of these events that was divided among a transfer's bills: the number of its shares. */
async function countParts(db: Db, eventIds: readonly string[]): Promise<Map<string, number>> {
  const counts = new Map<string, number>();
  for (let left = eventIds, at = 0; left.length > 0; at++) {
    const wholeOf = new Map(left.map((id) => [partEventId(id, at), id]));
    left = (await listBankResultsBy(db, 'eventId', [...wholeOf.keys()])).map(
      ({ eventId }) => wholeOf.get(eventId!)!,
    );
    for (const id of left) counts.set(id, at + 1);
  }
  return counts;
}

export function unknownReference(reference: string): Text {
  const shown = reference.slice(0, 40).toWellFormed();
  return {
    en: `No payment list has the reference ${shown}. Check its spelling.`,
    zh: `付款清单中没有参考号 ${shown}，请检查。`,
  };
}

export function ofOtherBill({ reference, orderBillId }: ListLine): Text {
  return {
    en: `The reference ${reference} belongs to order bill ${orderBillId}, but the result names another one.`,
    zh: `参考号 ${reference} 属于付款单明细 ${orderBillId}，与所填的明细编号不一致。`,
  };
}
