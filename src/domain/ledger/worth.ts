/**
 * Says what a partner's bill is worth (AMT-1). Everything that is paid, owed or overpaid follows from this.
 * `src/store/ledger/worth.ts` has the same rule in SQL.
 */
import { type Amount, amount, maxOfZeroAnd } from '../money.ts';
import type { PaymentBasis } from './payment-terms.ts';

export interface ValuedBill {
  readonly paymentBasis: PaymentBasis;
  readonly rent: string;
  /** With the basis PROPOSAL: the amount that the partner proposes to pay. */
  readonly preRent: string | null;
  readonly deduction: string | null;
  readonly freeze: string | null;
  readonly paid: string;
}

export function worthOf(bill: ValuedBill): Amount {
  if (bill.paymentBasis === 'RENT')
    return maxOfZeroAnd(amount(bill.rent).minus(amount(bill.deduction)).minus(amount(bill.freeze)));
  // A bill without a proposal asks for nothing more, and is not overpaid either.
  return maxOfZeroAnd(amount(bill.preRent ?? bill.paid));
}

/** The amount of the bill that is not paid yet, whether it can be paid now or not. */
export function remainderOf(bill: ValuedBill): Amount {
  return maxOfZeroAnd(worthOf(bill).minus(amount(bill.paid)));
}

export function lacksProposal(bill: Pick<ValuedBill, 'paymentBasis' | 'preRent'>): boolean {
  return bill.paymentBasis === 'PROPOSAL' && bill.preRent === null;
}
