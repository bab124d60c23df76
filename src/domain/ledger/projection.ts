/**
 * Computes the payment status and the payable amount of a station's month. They are called the *projection*, because
 * they are derived from the bill and can be computed again at any time. The first condition that matches decides
 * (ACC-8).
 */

import { amount, moneyText } from '../money.ts';
import type { PaymentStatus } from './payment-status.ts';
import { failsPreRentCheck, lacksPreRentCheck } from './pre-rent-check.ts';
import type { ProposalResult } from './proposal-check.ts';
import { lacksProposal, outstandingOf, type ValuedBill } from './worth.ts';

/** The data of the partner's bill from which the payment status is computed. */
export interface ProjectionBasis extends ValuedBill {
  /** The clerk's verification: `VERIFIED`, `UNQUALIFIED` or `NOT_VERIFIED`. Null counts as not verified. */
  readonly partnerQueryStatus: string | null;
  /** The result of `checkPreRent`; null if the check has not run. */
  readonly preRentCheckResult: string | null;
  /** The result of `checkProposals`; null if the bill has none. */
  readonly proposalCheck: ProposalResult | null;
}

export interface Projection {
  readonly paymentStatus: PaymentStatus;
  readonly paidAmount: string;
  readonly currentPayable: string;
}

/**
 * @param basis null if the partner has no bill for the month
 * @param paymentEnabled false if the partner pays its households itself. This is checked first (DEC-20).
 */
export function project(basis: ProjectionBasis | null, paymentEnabled: boolean): Projection {
  const paidAmount = moneyText(amount(basis?.paid));
  const nothingPayable = (paymentStatus: PaymentStatus): Projection => ({
    paymentStatus,
    paidAmount,
    currentPayable: '0.00',
  });
  if (!paymentEnabled) return nothingPayable('NOT_APPLICABLE');
  if (basis === null) return nothingPayable('NOT_VERIFIED');
  const outstanding = outstandingOf(basis);
  const isPaid = amount(basis.paid).greaterThan(0);
  // A push ends the verification, but not the payment (VER-10).
  if (isPaid && outstanding.isZero()) return nothingPayable('PAID');
  if (basis.partnerQueryStatus === 'UNQUALIFIED') return nothingPayable('UNQUALIFIED');
  if (basis.partnerQueryStatus !== 'VERIFIED') return nothingPayable('NOT_VERIFIED');
  if (lacksProposal(basis)) return nothingPayable('NO_PROPOSAL');
  // SETTLED: nothing is due, although nothing was paid. For example, the deduction covers the whole rent.
  if (outstanding.isZero()) return nothingPayable('SETTLED');
  const isByRent = basis.paymentBasis === 'RENT';
  if (isByRent ? lacksPreRentCheck(basis) : basis.proposalCheck === null)
    return nothingPayable('PRE_RENT_NOT_CHECKED');
  if ((isByRent && failsPreRentCheck(basis)) || basis.proposalCheck === 'HELD')
    return nothingPayable('PRE_RENT_FAILED');
  if (basis.proposalCheck === 'NOT_DUE') return nothingPayable('NOT_DUE');
  return {
    paymentStatus: isPaid ? 'PARTIALLY_PAID' : 'PAYABLE',
    paidAmount,
    currentPayable: moneyText(outstanding),
  };
}

/** The projection of a month with this paid amount. An earlier payment counts also before the bill exists (PAY-13). */
export function projectMonth(
  bill: Omit<ProjectionBasis, 'paid'> | null,
  paid: string,
  paymentEnabled: boolean,
): Projection {
  if (bill !== null) return project({ ...bill, paid }, paymentEnabled);
  return { ...project(null, paymentEnabled), paidAmount: moneyText(amount(paid)) };
}
