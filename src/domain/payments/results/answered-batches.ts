/** How much of its batches a result file answers, and what it shares with the other files of an upload (IMP-53). */
import { moneyText, sumOf } from '../../money.ts';

export interface AnsweredBatch {
  readonly paymentOrderId: string;
  readonly batchNo: number;
  readonly transferCount: number;
  /** The transfers for which the file has no row. */
  readonly missingCount: number;
  readonly missingAmount: string;
  /** The transfers for which the file would book a result, as ranges of their lines in the batch. */
  readonly bookedLines: { readonly first: number; readonly last: number }[];
}

export interface BillOfTransfer {
  readonly lineNo: number;
  readonly orderBillId: string;
  readonly amount: string;
}

/**
 * @param bills all bills of the batch, by line
 * @param isBooked has each bill that the file has a row for; true if the row would book a result
 */
export function compareWithBatch(
  bills: readonly BillOfTransfer[],
  isBooked: ReadonlyMap<string, boolean>,
): Omit<AnsweredBatch, 'paymentOrderId' | 'batchNo'> {
  const linesOf = (some: readonly BillOfTransfer[]) => [...new Set(some.map(({ lineNo }) => lineNo))];
  const missing = bills.filter(({ orderBillId }) => !isBooked.has(orderBillId));
  const bookedLines: { first: number; last: number }[] = [];
  for (const lineNo of linesOf(bills.filter(({ orderBillId }) => isBooked.get(orderBillId)))) {
    const range = bookedLines.at(-1);
    if (range?.last === lineNo - 1) range.last = lineNo;
    else bookedLines.push({ first: lineNo, last: lineNo });
  }
  return {
    transferCount: linesOf(bills).length,
    missingCount: linesOf(missing).length,
    missingAmount: moneyText(sumOf(missing.map((one) => one.amount))),
    bookedLines,
  };
}

/** @returns `transfers` if both files would book a result of one transfer, so that their totals count it twice */
export function findOverlap(
  ofOne: readonly AnsweredBatch[],
  ofOther: readonly AnsweredBatch[],
): 'transfers' | 'batch' | null {
  const pairs = ofOne.flatMap((one) =>
    ofOther
      .filter((other) => other.paymentOrderId === one.paymentOrderId && other.batchNo === one.batchNo)
      .map((other) => [one.bookedLines, other.bookedLines] as const),
  );
  if (pairs.length === 0) return null;
  const sharesLine = pairs.some(([own, others]) =>
    own.some(({ first, last }) => others.some((range) => range.first <= last && first <= range.last)),
  );
  return sharesLine ? 'transfers' : 'batch';
}
