/**
 * Recognises a rent-based bill that may include other months (VER-33). Accepting it would make all of it its own month's
 * rent, and the other months would be paid again by their own bills.
 */
import { amount } from '../money.ts';
import type { Side } from './difference.ts';

/** A clerk's answer to what the excess is. */
export const EXCESS_MEANINGS = ['OTHER_MONTHS', 'EXTRA_RENT'] as const;
export type ExcessMeaning = (typeof EXCESS_MEANINGS)[number];

export interface ComparedRents {
  readonly paymentBasis: string;
  readonly diffStatus: string | null;
  readonly rent: string;
  readonly platformRent: string | null;
}

/** The rents are compared before deductions, because a deduction can hide the other months in the amount to pay. */
export function hasLargeExcess({ paymentBasis, diffStatus, rent, platformRent }: ComparedRents): boolean {
  if (paymentBasis !== 'RENT' || diffStatus !== 'MISMATCHED') return false;
  const excess = amount(rent).minus(amount(platformRent));
  return excess.greaterThan(0) && excess.times(2).greaterThanOrEqualTo(amount(platformRent));
}

/** A verdict that names no side keeps the side that was chosen before (VER-20). */
export function paysPartnersAmount(side: Side | undefined, isOursChosen: boolean): boolean {
  return side === undefined ? !isOursChosen : side === 'PARTNER';
}

/** The bill is so large that the lease probably pays a year in advance. */
export function looksLikeYear({ rent, platformRent }: Pick<ComparedRents, 'rent' | 'platformRent'>): boolean {
  return amount(platformRent).greaterThan(0) && amount(rent).greaterThan(amount(platformRent).times(6));
}
