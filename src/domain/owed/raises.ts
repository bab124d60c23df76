/**
 * Keeps an approved upward adjustment (a raise) payable when further proposals arrive (OWE-17).
 *
 * A proposal is allocated to the oldest rent, which is the rent that the raise was approved for. So the raise is
 * allocated together with its bill, before later proposals. A later proposal takes over the raise's rent only if it
 * finds no other rent.
 */

import { keepsRulesOf050 } from '../ledger/earnings.ts';
import { dueMonthOf } from '../ledger/payment-terms.ts';
import { addMonths } from '../month.ts';
import type { CoverSource } from './cover-sources.ts';
import { allowanceOf, mappingOf, ourBillOf, type RoofBooks } from './roof-books.ts';
import { type Cover, cover, displace, type Rents, release } from './take-rent.ts';

/**
 * Whether the raise is allocated before the later proposals. Release 0.5.0 allocated every raise last, and that order
 * still applies if all later proposals follow the rules of that release (RUN-56).
 */
export function comesBeforeProposals({ bills }: RoofBooks, raise: CoverSource): boolean {
  return bills.some(
    (bill) => bill.month > raise.month && bill.paymentBasis === 'PROPOSAL' && !keepsRulesOf050(bill),
  );
}

/**
 * Lets a proposal take over the rent of raises, when the partner proposes the forgotten rent after all.
 *
 * This reduces the raise permanently. So it is not done while the proposal may lack rent for another reason: our own
 * bill is still missing, the proposal is not verified, or the proposal would be too high even without the raise.
 * @param rents the owner's rents that the proposal may pay
 */
export function takeOverRaises(books: RoofBooks, proposal: CoverSource, rents: Rents): void {
  const raises = rents.flatMap(({ covers }) => covers).filter(({ source }) => source.kind === 'RAISE');
  if (proposal.left.isZero() || raises.length === 0) return;
  takeFromLaterProposals(proposal, rents);
  if (proposal.left.isZero()) return;
  const waitsForOurBill = books.bills.some(
    (bill) =>
      bill.month <= proposal.month &&
      bill.verdict !== 'UNQUALIFIED' &&
      raises.some(({ source }) => source.month < bill.month) &&
      ourBillOf(books, bill) === undefined,
  );
  const excess = raises.reduce((left, one) => left.minus(one.amount), proposal.left);
  const fits = excess.lessThanOrEqualTo(allowanceOf(books, proposal));
  if (!fits || waitsForOurBill || proposal.bill!.verdict !== 'VERIFIED') return;
  releaseRentNotDue(books, proposal, rents);
  displace(proposal, rents, ['RAISE']);
}

/**
 * Lets the proposal take rent from later unpaid proposals. In the end only the newest proposal lacks rent, so the state
 * of that bill decides whether a raise is reduced.
 */
function takeFromLaterProposals(proposal: CoverSource, rents: Rents): void {
  const isLater = ({ source }: Cover) =>
    source.kind === 'NOT_ORDERED' && !source.isByRent && source.month > proposal.month;
  for (const rent of rents)
    for (const later of rent.covers.filter(isLater)) release(later, rent, later.amount);
  cover(proposal, rents);
}

/**
 * Frees the proposal's rent that is not due when the bill is expected, in the month after the bill's own.
 *
 * A partner that proposes forgotten rent in the middle of a payment cycle means rent that is due. For example,
 * October's bill proposes 300 for the third quarter. If it stayed allocated to October's rent, it would be held until
 * the quarter ends.
 */
function releaseRentNotDue(books: RoofBooks, proposal: CoverSource, rents: Rents): void {
  const cycle = mappingOf(books, proposal.partnerOrgId)?.cycle ?? null;
  for (const rent of rents.filter(
    ({ month }) => (dueMonthOf(cycle, month) ?? month) > addMonths(proposal.month, 1),
  ))
    for (const own of rent.covers.filter(({ source }) => source === proposal)) release(own, rent, own.amount);
}
