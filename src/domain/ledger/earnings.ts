/**
 * Says what one month has earned. The owner's account and the proposal check both take it from here (OWE-1, OWE-16).
 *
 * | the partner's bill       | rent            | deduction and frozen amount                       |
 * |--------------------------|-----------------|---------------------------------------------------|
 * | RENT, verified or paid   | the chosen side | the chosen side                                   |
 * | PROPOSAL, verified       | ours            | the partner's                                     |
 * | PROPOSAL, not verified   | ours            | the last accepted ones; ours if there are none    |
 * | any other, or no bill    | ours            | ours                                              |
 */
import { amount } from '../money.ts';
import { countedOf, type OurAmounts, outstandingOf, type ValuedBill } from './worth.ts';

/** The amounts that a bill withholds from its rent. */
export type Withheld = Pick<OurAmounts, 'deduction' | 'freeze'>;

/** The amounts of a proposal's last verified version before the present one. Empty if there is no such version. */
export type AcceptedAmounts = Partial<Withheld>;

export interface EarningBill extends ValuedBill {
  readonly verdict: string | null;
  /** Null means the same as empty: nothing was accepted. */
  readonly acceptedAmounts: AcceptedAmounts | null;
}

const WITHHELD = ['deduction', 'freeze'] as const;

/** Whether the bill is verified or paid in full. A push ends a verification, but not a payment. */
export function isAgreed(bill: EarningBill): boolean {
  // The stored status is that from before the change which is being checked, so the figures decide.
  return bill.verdict === 'VERIFIED' || (amount(bill.paid).greaterThan(0) && outstandingOf(bill).isZero());
}

/** @returns null if neither side has a bill that counts */
export function earningsOf(bill: EarningBill | undefined, ours: OurAmounts | undefined): OurAmounts | null {
  if (bill === undefined) return ours ?? null;
  if (!isAgreed(bill) && (bill.paymentBasis === 'RENT' || !hasAccepted(bill))) return ours ?? null;
  const { rent, deduction, freeze } = countedOf(bill);
  if (bill.paymentBasis === 'RENT') return { rent, deduction, freeze };
  return { rent: ours?.rent ?? '0.00', ...withheldOf(bill, ours) };
}

type Proposal = Withheld & Pick<EarningBill, 'verdict' | 'acceptedAmounts' | 'paymentBasis'>;

/** The deduction and frozen amount that count for a proposal. */
export function withheldOf(bill: Proposal, ours: Withheld | undefined): Withheld {
  const accepted = hasAccepted(bill) ? bill.acceptedAmounts : ours;
  const { deduction = null, freeze = null } = (bill.verdict === 'VERIFIED' ? bill : accepted) ?? {};
  return { deduction, freeze };
}

export function hasAccepted({ acceptedAmounts }: Pick<EarningBill, 'acceptedAmounts'>): boolean {
  return acceptedAmounts?.deduction !== undefined;
}

/** The amounts of a proposal that its verification would change. */
export function listUnaccepted(bill: Proposal, ours: Withheld | undefined): (keyof Withheld)[] {
  if (bill.paymentBasis === 'RENT') return [];
  const counted = withheldOf(bill, ours);
  return WITHHELD.filter((name) => !amount(bill[name]).equals(amount(counted[name])));
}
