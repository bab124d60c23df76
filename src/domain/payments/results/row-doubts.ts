/**
 * Finds reasons not to trust a row of a result file although its cells are readable, such as a wrong amount, a future
 * date or another person's name (PAY-10, PAY-16, RES-11).
 */
import type { RowRefusal } from '../../imports/import.ts';
import { amount } from '../../money.ts';
import { namesOrder, type OrderNames } from './name-bill.ts';
import { isWrong, type ResultClaim, type ResultFile, type ResultRow } from './result-claim.ts';
import * as why from './result-refusals.ts';

/** The bank's clock may be a little ahead of ours. */
const CLOCK_TOLERANCE_MS = 5 * 60_000;

/** The last result that the partner's bill had in another order, or in an earlier version of this one. */
export interface EarlierResult extends OrderNames {
  readonly time: string;
}

/** Refuses a paid row without an amount. The bill's full amount is never assumed. */
export function findMissingAmount(row: ResultRow, claim: ResultClaim, file: ResultFile): RowRefusal[] {
  if (claim.outcome !== 'PAID' || claim.amount !== null || isWrong(row, 'amount', 'paidAmount')) return [];
  return [file.hasAmountColumn ? why.AMOUNT_MISSING : why.AMOUNT_NOT_READ];
}

export function findFutureTime({ time }: ResultClaim, now: string): RowRefusal[] {
  return time !== null && Date.parse(time) > Date.parse(now) + CLOCK_TOLERANCE_MS
    ? [why.timeInFuture(time)]
    : [];
}

/**
 * Whether the row may be an old result, from before its bill came into this version of the order. A date without a time
 * is read as midnight, so a row dated on the day of the publication may still be old.
 */
export function mayBeOld(
  row: ResultRow,
  earlierResult: EarlierResult | null,
  order: OrderNames & { readonly publishedTime: string },
): boolean {
  if (earlierResult === null || row.cells.orderBillId !== null) return false;
  // A row that contains this order's number is not old, provided that the bill's earlier result was in another order.
  // If it was in an earlier version of this order, the order number proves nothing, because all versions share it.
  if (earlierResult.paymentOrderId !== order.paymentOrderId && namesOrder(row, order)) return false;
  const { paidTime } = row.cells;
  const isAfter = (time: string) => paidTime !== null && Date.parse(paidTime) > Date.parse(time);
  return !(isAfter(order.publishedTime) && isAfter(earlierResult.time));
}

/**
 * After a partial payment, our export of the order shows both the bill's amount and the paid amount. If the row has
 * exactly these two, it is read as the partial payment, not as a contradiction.
 */
export function withPaidPart(claim: ResultClaim, bill: Record<'amount' | 'paid', string>): ResultClaim {
  const isDownloaded =
    claim.otherAmount !== null &&
    amount(claim.amount).equals(bill.amount) &&
    amount(claim.otherAmount).equals(bill.paid);
  return isDownloaded && !amount(bill.paid).isZero()
    ? { ...claim, amount: claim.otherAmount, otherAmount: null }
    : claim;
}

export function findWrongAmount(
  { outcome, amount: paid, otherAmount }: ResultClaim,
  ordered: string,
): RowRefusal[] {
  if (outcome !== 'PAID' || paid === null) return [];
  if (otherAmount !== null) return [why.twoAmounts(paid, otherAmount)];
  return amount(paid).greaterThan(0) ? [] : [why.amountNotPayable('AMOUNT_NOT_POSITIVE', paid, ordered)];
}

/**
 * Refuses an amount that differs from the transfer, because a bank never pays part of a transfer (TRF-7). A missing or
 * zero amount and a minus sign are accepted, because banks write failures and returns in that way.
 */
export function findOtherAmount({ whole }: ResultRow, claim: ResultClaim, ofBill: string): RowRefusal[] {
  const { reported, ordered } = whole ?? { reported: claim.otherAmount ?? claim.amount, ordered: ofBill };
  const moved = amount(reported).abs();
  return moved.isZero() || moved.equals(ordered) ? [] : [why.otherAmount(reported!, ordered)];
}

/** Placeholders for a rare character that the bank's encoding lacks. One character may become two placeholders. */
const LOST = /[?\uFFFD□〓\p{Co}]/gu;

/**
 * Compares a name in a bank's file with ours. The bank may mask part of the name with stars, use a different separator
 * dot, or lose a rare character.
 */
export function isSameName(inRow: string, ours: string): boolean {
  const plain = (name: string) =>
    name
      .normalize('NFKC')
      .toLowerCase()
      .replace(/[\s\p{Cf}·.•・‧∙⋅●。]/gu, '');
  const [written, name] = [plain(inRow), plain(ours)];
  if (!written.includes('*') && [...name].length > [...written].length) return false;
  const [first, ...others] = written.replace(LOST, '*').split(/\*+/u) as [string, ...string[]];
  if (others.length === 0) return first === name;
  return (
    name.startsWith(first) && name.endsWith(others.at(-1)!) && others.every((part) => name.includes(part))
  );
}
