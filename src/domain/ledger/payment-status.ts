/** The payment statuses of a bill. `projection.ts` decides which one it has. */
export const PAYMENT_STATUSES = [
  /** The partner pays its households itself. */
  'NOT_APPLICABLE',
  /** A clerk has checked the bill and rejected it. */
  'UNQUALIFIED',
  'NOT_VERIFIED',
  'PAID',
  'PARTIALLY_PAID',
  /** Nothing was paid and nothing is due, for example because the deduction covers the rent. */
  'SETTLED',
  'PAYABLE',
  /** The bill is verified, but has a deduction that was not yet compared with the station's pre-rent. */
  'PRE_RENT_NOT_CHECKED',
  /** The bill is verified but held: the station's deductions exceed its pre-rent, or the proposal exceeds our books. */
  'PRE_RENT_FAILED',
  /** The bill is verified, and waits for the cut-off of its payment cycle. */
  'NOT_DUE',
  /** The bill is verified and has the basis PROPOSAL, but the partner has proposed no amount. */
  'NO_PROPOSAL',
] as const;
export type PaymentStatus = (typeof PAYMENT_STATUSES)[number];

/** Only a bill with one of these statuses can be paid (DEC-11). */
export const PAYABLE_STATUSES: readonly PaymentStatus[] = ['PAYABLE', 'PARTIALLY_PAID'];

/** A bill with one of these statuses has nothing to pay now, and nobody needs to act (PAY-21). */
export const NOTHING_DUE_STATUSES = ['PAID', 'SETTLED', 'NOT_DUE'] as const satisfies PaymentStatus[];

export function isNothingDue(status: string): boolean {
  return NOTHING_DUE_STATUSES.some((one) => one === status);
}

export function isPayableStatus(status: string): boolean {
  return PAYABLE_STATUSES.some((payable) => payable === status);
}
