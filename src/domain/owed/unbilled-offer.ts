/**
 * A partner's bill that is far above ours may include earlier months for which the partner sent no bill. The console
 * then offers to pay those months separately, as a supplementary payment. This file calculates that offer (VER-33).
 */
import { type Amount, moneyText, sumOf } from '../money.ts';
import { planDecision } from './plan-decision.ts';
import type { RoofBooks } from './roof-books.ts';

export interface UnbilledOffer {
  readonly amount: string;
  readonly months: string[];
}

const PAY_UNBILLED = {
  kind: 'PAY',
  partReason: 'NO_BILL',
  amount: null,
  month: null,
  untilMonth: null,
} as const;

/**
 * Offers to pay the owner's oldest months that have no bill from the partner. Only whole months are offered, and only
 * up to `excess`, because the partner has not asked for more. With a rent of 100 yuan and a bill of 350, the excess is
 * 250, so at most two months are offered.
 * @param excess the amount by which the partner's bills that the clerk is verifying exceed our own bills for this owner
 */
export function offerUnbilled(
  books: RoofBooks,
  ownerId: string,
  excess: Amount,
  currentMonth: string,
): UnbilledOffer | null {
  const plan = planDecision(books, { ...PAY_UNBILLED, ownerId }, currentMonth);
  if ('code' in plan) return null;
  const sumUpTo = (last: string) =>
    sumOf(plan.parts.map((item) => (item.month <= last ? item.amount : null)));
  const months = [...new Set(plan.parts.map(({ month }) => month))].filter((month) =>
    sumUpTo(month).lessThanOrEqualTo(excess),
  );
  return months.length === 0 ? null : { amount: moneyText(sumUpTo(months.at(-1)!)), months };
}
