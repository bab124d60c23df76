/**
 * Explains why two totals of what we owe differ. The monthly statement counts only what verified bills ask for, whereas
 * the owners' accounts count all rent that the owners have earned (STM-10).
 */
import { amount, moneyText, sumOf } from '../money.ts';
import type { Figures } from '../statements/figures.ts';
import { type OwedReason, REASONS_OF_RENT } from './owed-words.ts';

/** The reasons of the open items that a verified bill asks for, as they are stored (that is, without NOT_DUE). */
export const BILLED_REASONS: readonly OwedReason[] = ['TO_PAY', 'BLOCKED', 'IN_ORDER'];

export interface AccountSums {
  readonly byReason: Partial<Record<OwedReason, string | undefined>>;
  /** The total of the open items that have one of the `BILLED_REASONS`, whether they are due or not. */
  readonly billed: string;
}

/**
 * Returns the steps that lead from the monthly statement's closing balance to the total of the owners' balances:
 *
 * closing − frozen + overpaid − beyond + otherRent − debts = balances
 *
 * - `closing − frozen + overpaid` is what verified bills still ask for. The closing balance includes frozen amounts,
 *   which must not be paid yet, and was lowered by overpayments, so both are taken out again.
 * - `beyond` is what those bills ask for above the rent owed: 30 if a bill asks for 130 yuan for a rent of 100.
 * - `otherRent` is rent that we owe, but that no verified bill asks for.
 * - `debts` is money that owners owe us.
 */
export function bridgeOf(
  { closing, frozen, overpaid }: Pick<Figures, 'closing' | 'frozen' | 'overpaid'>,
  { byReason, billed }: AccountSums,
) {
  const rounding = amount(byReason.ROUNDING);
  const rent = sumOf(REASONS_OF_RENT.map((reason) => byReason[reason]));
  const otherRent = rent.minus(billed).plus(rounding.isPositive() ? rounding : 0);
  const debts = sumOf([byReason.GOT_FOR_OTHER_OWNER, byReason.BILL_OVERPAID, byReason.PAID_TOO_MUCH])
    .plus(rounding.isNegative() ? rounding : 0)
    .abs();
  return {
    closing,
    frozen,
    overpaid,
    beyond: moneyText(amount(closing).minus(frozen).plus(overpaid).minus(billed)),
    otherRent: moneyText(otherRent),
    debts: moneyText(debts),
    balances: moneyText(otherRent.plus(billed).minus(debts)),
  };
}
