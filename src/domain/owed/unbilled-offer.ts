/** The supplementary payment that the console offers for a bill that includes other months (VER-33). */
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
 * Offers to pay the oldest months that have no bill. Only whole months are offered, and only up to the bill's excess,
 * because the partner has not asked for more.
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
