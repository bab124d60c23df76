/** The names of the amounts in which a partner's bill is compared with our own. */
import type { PaymentBasis } from './payment-terms.ts';

export const COMPARED_AMOUNTS = ['settlement', 'rent', 'preRent', 'freeze', 'deduction'] as const;
export type Compared = (typeof COMPARED_AMOUNTS)[number];

export interface ComparedBill {
  readonly paymentBasis: PaymentBasis;
  /** The partner's term at the time when the bill was written. */
  readonly comparesDeductions: number | boolean;
}

/**
 * The amounts that decide whether the bill matches ours (DIF-7).
 * @param isRounded the rents differ only by the rounding of a period (DIF-18)
 */
export function comparedAmountsOf(bill: ComparedBill, isRounded = false): readonly Compared[] {
  if (isRounded) return comparedAmountsOf(bill).filter((name) => name !== 'rent');
  const { paymentBasis, comparesDeductions } = bill;
  if (paymentBasis === 'RENT') return COMPARED_AMOUNTS;
  return comparesDeductions ? ['rent', 'freeze', 'deduction'] : ['rent'];
}

/** A difference has three fields for each amount, such as `partnerRent`, `platformRent` (ours) and `diffRent`. */
export const suffixOf = (name: Compared) =>
  (name.charAt(0).toUpperCase() + name.slice(1)) as Capitalize<Compared>;
export const AMOUNT_SUFFIXES = COMPARED_AMOUNTS.map(suffixOf);
