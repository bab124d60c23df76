/**
 * Says what a partner's bill is worth (AMT-1). Everything that is paid, owed or overpaid follows from this.
 * `src/store/ledger/worth.ts` has the same rule in SQL.
 */
import { type Amount, amount, lesserOf, maxOfZeroAnd } from '../money.ts';
import type { PaymentBasis } from './payment-terms.ts';

/** The partner's own figures, and the payments. */
export interface AskingBill {
  readonly paymentBasis: PaymentBasis;
  readonly rent: string;
  /** With the basis PROPOSAL: the amount that the partner proposes to pay. */
  readonly preRent: string | null;
  readonly deduction: string | null;
  readonly freeze: string | null;
  readonly paid: string;
}

/** The figures of our own bill. A deduction or frozen amount that it does not state is null. */
export type OurAmounts = Pick<AskingBill, 'rent' | 'deduction' | 'freeze'>;

export interface ValuedBill extends AskingBill {
  /** Set while a verdict has chosen our side of a RENT bill (VER-20). */
  readonly ourAmounts: OurAmounts | null;
  /** Clerks have decided that the bill is worth at least this. It wins over a cut. */
  readonly raisedTo: string | null;
  /** Clerks have decided that the bill is worth at most this. */
  readonly cutTo: string | null;
}

export function worthOf(bill: ValuedBill): Amount {
  const asked = askedOf(countedOf(bill));
  const cut = bill.cutTo === null ? asked : lesserOf(asked, amount(bill.cutTo));
  return bill.raisedTo !== null && cut.lessThan(amount(bill.raisedTo)) ? amount(bill.raisedTo) : cut;
}

/** The bill with the figures of its chosen side. The advance is always the partner's. */
export function countedOf<Bill extends OurAmounts & Pick<ValuedBill, 'ourAmounts'>>(bill: Bill): Bill {
  if (bill.ourAmounts === null) return bill;
  const { rent, deduction, freeze } = bill.ourAmounts;
  return { ...bill, rent, deduction: deduction ?? bill.deduction, freeze: freeze ?? bill.freeze };
}

/** The amount that these figures ask for, without a raise or cut. */
export function askedOf(bill: AskingBill): Amount {
  if (bill.paymentBasis === 'RENT')
    return maxOfZeroAnd(amount(bill.rent).minus(amount(bill.deduction)).minus(amount(bill.freeze)));
  // A bill without a proposal asks for nothing more, and is not overpaid either.
  return maxOfZeroAnd(amount(bill.preRent ?? bill.paid));
}

/** The outstanding amount: the amount due less the amount paid, whether the bill can be paid now or not. */
export function outstandingOf(bill: ValuedBill): Amount {
  return maxOfZeroAnd(worthOf(bill).minus(amount(bill.paid)));
}

export function lacksProposal(bill: Pick<ValuedBill, 'paymentBasis' | 'preRent' | 'raisedTo'>): boolean {
  return bill.paymentBasis === 'PROPOSAL' && bill.preRent === null && bill.raisedTo === null;
}
