/**
 * Finds corrections that a partner may have made inside a later RENT bill (OWE-18). If it omits May and bills 200 for
 * June, accepting June makes June's rent 200, and May stays owed. Only a clerk can tell whether this is the same money.
 */

import type { MonthAmount } from '../ledger/earned-sums.ts';
import { isAgreed } from '../ledger/earnings.ts';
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
   * Whether the difference disappears if the clerk chooses to pay our amount. False if the bill is lower and has a
   * deduction while our bill states none, because the partner's deduction then still applies (VER-20).
   */
  readonly endsWithOurAmount: boolean;
}

/**
 * Compares a rent-based bill with our own bill, by rent less deduction. Null if they agree within the rounding
 * allowance, or cannot be compared.
 * @param figures the figures to compare: the partner's own, or those that the clerk has chosen to pay
 */
export function findDifference(books: RoofBooks, bill: RoofBill, figures: OurAmounts): BillDifference | null {
  const ours = ourBillOf(books, bill);
  if (bill.paymentBasis !== 'RENT' || ours === undefined) return null;
  const difference = netOf(figures).minus(netOf(ours));
  if (difference.abs().lessThanOrEqualTo(allowanceOf(books, bill))) return null;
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

/** Finds an earlier month's supplementary payment or recovery that has exactly the amount of the difference. */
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
