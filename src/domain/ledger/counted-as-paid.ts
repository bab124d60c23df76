/** Calculates the paid amounts that the check of proposals subtracts from a station's rent (AMT-4). */
import { amount, lesserOf, maxOfZeroAnd, moneyText } from '../money.ts';
import { type MonthAmount, type StationBooks, sumWhere } from './earned-sums.ts';
import { type ValuedBill, worthOf } from './worth.ts';

/** The money that has left, or may have left, for one month of a station. */
export interface MonthPayments {
  readonly paid: string;
  readonly writtenOff: string;
  /** Reported payments that wait for a person (RES-3). */
  readonly unmatched: string;
  /** Paid, unmatched or in an order through other partners. */
  readonly throughOthers: string;
  /** The part of `throughOthers` that a clerk has approved as a second payment (PAY-8). */
  readonly approvedThroughOthers: string;
}

/** @param bill the partner's bill of the month, if there is one */
export function countedAsPaid(
  month: MonthPayments,
  bill: ValuedBill | undefined,
  hasOurBill: boolean,
): string {
  const overpaid = bill === undefined ? amount(null) : maxOfZeroAnd(amount(month.paid).minus(worthOf(bill)));
  const writtenOff = lesserOf(overpaid, amount(month.writtenOff));
  const throughOthers = maxOfZeroAnd(amount(month.throughOthers).minus(month.approvedThroughOthers));
  const own = amount(month.paid).minus(writtenOff).plus(month.unmatched);
  return moneyText(hasOurBill ? own.plus(throughOthers) : own);
}

/**
 * A proposal can pay several months. What another partner has paid beyond the rent of the months that only it has may be
 * the rent of this partner's months, so it counts as paid in the first of them.
 * @param ourRents those of this partner
 */
export function paidBeyondOwnMonths(
  other: Pick<StationBooks, 'opening' | 'ourRents' | 'payments'>,
  ourRents: readonly MonthAmount[],
): MonthAmount[] {
  const isOnlyItsOwn = (month: string) => !ourRents.some((one) => one.month === month);
  const earned = maxOfZeroAnd(sumWhere(other.ourRents, isOnlyItsOwn).plus(other.opening));
  const beyond = sumWhere(other.payments, isOnlyItsOwn).minus(earned);
  const [first] = ourRents;
  return first !== undefined && beyond.greaterThan(0)
    ? [{ month: first.month, amount: moneyText(beyond) }]
    : [];
}
