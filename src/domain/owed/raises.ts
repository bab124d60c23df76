/**
 * Keeps an approved upward adjustment (a raise) payable when further proposals come (OWE-17).
 *
 * A proposal is allocated to the oldest rent, which is the rent that the raise was approved for. So the raise is
 * allocated first, in its bill's turn, and gives way only to a proposal that finds no other rent.
 */

import { keepsRulesOf050 } from '../ledger/earnings.ts';
import { dueMonthOf } from '../ledger/payment-terms.ts';
import { addMonths } from '../month.ts';
import type { CoverSource } from './cover-sources.ts';
import { allowanceOf, mappingOf, ourBillOf, type RoofBooks } from './roof-books.ts';
import { type Cover, cover, displace, type Rents, release } from './take-rent.ts';

/** Release 0.5.0 allocated every raise last, and its bills keep that order (RUN-56). */
export function comesBeforeProposals({ bills }: RoofBooks, raise: CoverSource): boolean {
  return bills.some(
    (bill) => bill.month > raise.month && bill.paymentBasis === 'PROPOSAL' && !keepsRulesOf050(bill),
  );
}

/**
 * A partner that catches up takes the raise's place. The raise then shrinks for good, so it stays while the proposal
 * may lack rent for another reason: our own bill has not come yet, or the proposal is unverified, or too high anyway.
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

/** The newest proposal bears the shortage, so that its own state decides whether a raise gives way. */
function takeFromLaterProposals(proposal: CoverSource, rents: Rents): void {
  const isLater = ({ source }: Cover) =>
    source.kind === 'NOT_ORDERED' && !source.isByRent && source.month > proposal.month;
  for (const rent of rents)
    for (const later of rent.covers.filter(isLater)) release(later, rent, later.amount);
  cover(proposal, rents);
}

/**
 * A partner that catches up in the middle of a cycle means the rent that is due. If October's 300 kept October's own
 * rent, the check would hold that bill until the quarter ends. A bill is expected in the month after its own.
 */
function releaseRentNotDue(books: RoofBooks, proposal: CoverSource, rents: Rents): void {
  const cycle = mappingOf(books, proposal.partnerOrgId)?.cycle ?? null;
  for (const rent of rents.filter(
    ({ month }) => (dueMonthOf(cycle, month) ?? month) > addMonths(proposal.month, 1),
  ))
    for (const own of rent.covers.filter(({ source }) => source === proposal)) release(own, rent, own.amount);
}
