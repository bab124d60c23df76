/**
 * Recognises a rent-based bill that may include other months (VER-33). Accepting it would make all of it its own month's
 * rent, and the other months would be paid again by their own bills.
 */
import { type Amount, amount } from '../money.ts';
import type { Side } from './difference.ts';
import { isPaidAhead, isYearly, type PaymentCycle } from './payment-terms.ts';

/** A clerk's answer to what the excess is. */
export const EXCESS_MEANINGS = ['OTHER_MONTHS', 'EXTRA_RENT'] as const;
export type ExcessMeaning = (typeof EXCESS_MEANINGS)[number];

export interface ComparedRents {
  readonly paymentBasis: string;
  readonly diffStatus: string | null;
  readonly rent: string;
  readonly platformRent: string | null;
}

type Rents = Pick<ComparedRents, 'rent' | 'platformRent'>;

export const excessOf = ({ rent, platformRent }: Rents): Amount => amount(rent).minus(amount(platformRent));

/** The rents are compared before deductions, because a deduction can hide the other months in the amount to pay. */
export function hasLargeExcess({ paymentBasis, diffStatus, rent, platformRent }: ComparedRents): boolean {
  if (paymentBasis !== 'RENT' || diffStatus !== 'MISMATCHED') return false;
  const excess = excessOf({ rent, platformRent });
  return excess.greaterThan(0) && excess.times(2).greaterThanOrEqualTo(amount(platformRent));
}

/** A verdict that names no side keeps the side that was chosen before (VER-20). */
export function paysPartnersAmount(side: Side | undefined, isOursChosen: boolean): boolean {
  return side === undefined ? !isOursChosen : side === 'PARTNER';
}

export const EXCESS_ADVICE = ['YEARLY_CYCLE', 'NAME_PERIOD'] as const;
export type ExcessAdvice = (typeof EXCESS_ADVICE)[number];

/**
 * How the other months of a bill can be paid in advance, which a supplementary payment cannot do.
 * @param offered the supplementary payment for its owner's earlier months
 */
export function adviceOnExcess(
  bill: Rents,
  cycle: PaymentCycle | null,
  offered: string | null,
): ExcessAdvice | null {
  if (looksLikeYear(bill) && !isYearly(cycle)) return 'YEARLY_CYCLE';
  return isPaidAhead(cycle) && excessOf(bill).greaterThan(amount(offered)) ? 'NAME_PERIOD' : null;
}

/** The bill is so large that the lease probably pays a year in advance. */
function looksLikeYear({ rent, platformRent }: Rents): boolean {
  return amount(platformRent).greaterThan(0) && amount(rent).greaterThan(amount(platformRent).times(6));
}
