/**
 * Finds signs that a partner has corrected an earlier month inside a later bill (OWE-18). This concerns rent-based
 * bills (payment basis RENT), which pay only their own month.
 *
 * For example, the rent is 100 yuan, and the partner sends no bill for May and bills 200 for June. If a clerk accepts
 * that bill, all 200 count as June's rent, so May's 100 are still owed and could be paid again. Only a clerk can tell
 * whether June's extra 100 were meant for May.
 */

import type { MonthAmount } from '../ledger/earned-sums.ts';
import { isAgreed } from '../ledger/earnings.ts';
import { ROUNDING_MAX } from '../ledger/period-rounding.ts';
import { countedOf, type OurAmounts } from '../ledger/worth.ts';
import { type Amount, amount, sumOf } from '../money.ts';
import { ownerIn } from '../overview/roof-periods.ts';
import type { DecisionKind, OwedReason } from './owed-words.ts';
import { allowanceOf, ourBillOf, type RoofBill, type RoofBooks } from './roof-books.ts';

/** Whether a bill pays more or less than our own bill. */
export type Direction = 'MORE' | 'LESS';

/** For a bill that is higher or lower than ours: the reasons of the earlier open items that it may be correcting. */
export const CORRECTED_REASONS: Readonly<Record<Direction, readonly OwedReason[]>> = {
  MORE: ['NO_BILL', 'NOT_PROPOSED'],
  LESS: ['BILL_OVERPAID', 'PAID_TOO_MUCH'],
};

export interface BillDifference {
  readonly bill: RoofBill;
  readonly direction: Direction;
  /** Positive. */
  readonly amount: Amount;
  /**
   * Whether the difference between the partner's bill and ours disappears if the clerk chooses to pay our amount. False
   * if the partner's bill is the lower one and has a deduction, while our bill states none. The partner's deduction is
   * then subtracted from our amount too: our rent of 100 yuan with the partner's deduction of 30 still pays 70
   * (VER-20).
   */
  readonly endsWithOurAmount: boolean;
}

/**
 * Compares a rent-based bill with our own bill, by rent less deduction. Null if they agree within the rounding
 * allowance or within the rounding of a period (DIF-18), or cannot be compared.
 * @param figures the figures to compare: the partner's own, or those that the clerk has chosen to pay
 */
export function findDifference(books: RoofBooks, bill: RoofBill, figures: OurAmounts): BillDifference | null {
  const ours = ourBillOf(books, bill);
  if (bill.paymentBasis !== 'RENT' || ours === undefined) return null;
  const difference = netOf(figures).minus(netOf(ours));
  if ([allowanceOf(books, bill), ROUNDING_MAX].some((limit) => difference.abs().lessThanOrEqualTo(limit)))
    return null;
  return {
    bill,
    direction: difference.isNegative() ? 'LESS' : 'MORE',
    amount: difference.abs(),
    endsWithOurAmount: difference.isPositive() || ours.deduction !== null || amount(bill.deduction).isZero(),
  };
}

/** The differences from our own bills in the owner's verified or fully paid bills after this month, oldest first. */
export function listLaterDifferences(
  books: RoofBooks,
  { ownerId, month }: Readonly<Record<'ownerId' | 'month', string>>,
  direction: Direction,
): BillDifference[] {
  return books.bills
    .filter(
      (bill) => bill.month > month && isAgreed(bill) && ownerIn(books.owners, bill.month).ownerId === ownerId,
    )
    .flatMap((bill) => findDifference(books, bill, countedOf(bill)) ?? [])
    .filter((one) => one.direction === direction);
}

/**
 * Looks for a sign that clerks have already settled the amount by which the partner's bill differs from ours. For a
 * higher bill, that is an approved supplementary payment for earlier months. For a lower bill, it is an earlier
 * overpayment that was refunded or offset. The amount must equal the difference exactly.
 * @returns the months and amounts that were settled; undefined if nothing matches
 */
export function findSettled(
  books: RoofBooks,
  difference: BillDifference,
  ownerId: string,
): readonly MonthAmount[] | undefined {
  const { bill, direction } = difference;
  const kinds: readonly DecisionKind[] = direction === 'MORE' ? ['PAY'] : ['OFFSET', 'REFUNDED'];
  const decided = books.decisions
    .filter((one) => one.ownerId === ownerId && kinds.includes(one.kind))
    .map(({ parts: openItems }) =>
      openItems.filter(({ reason }) => CORRECTED_REASONS[direction].includes(reason)),
    );
  const recovered = (direction === 'LESS' && books.recoveries) || [];
  return [...decided, recovered.filter(({ month }) => ownerIn(books.owners, month).ownerId === ownerId)]
    .map((items: readonly MonthAmount[]) => items.filter(({ month }) => month < bill.month))
    .flatMap((items) => [items, ...items.map((one) => [one])])
    .findLast((items) => sumOf(items.map((one) => one.amount)).equals(difference.amount));
}

function netOf({ rent, deduction }: OurAmounts): Amount {
  return amount(rent).minus(amount(deduction));
}
