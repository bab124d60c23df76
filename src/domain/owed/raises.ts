/**
 * If a partner leaves out some rent, clerks can add it to one of the partner's bills. This upward adjustment is called
 * a *raise* in the code. This file keeps an approved raise payable when the partner sends further *proposals*: bills
 * for an amount that the partner chooses, which are not tied to one month's rent (OWE-17).
 *
 * A proposal is allocated to the oldest unpaid rent, and that is the very rent which the raise is meant to pay. So the
 * raise is allocated together with its bill, before later proposals. A later proposal gets that rent only if no other
 * unpaid rent is left for it.
 */

import { dueMonthOf } from '../ledger/payment-terms.ts';
import { addMonths } from '../month.ts';
import type { CoverSource } from './cover-sources.ts';
import { allowanceOf, mappingOf, ourBillOf, type RoofBooks } from './roof-books.ts';
import { type Cover, cover, displace, type Rents, release } from './take-rent.ts';

/** Whether a later month has a proposal. The raise is then allocated before it, and otherwise after all bills. */
export function comesBeforeProposals({ bills }: RoofBooks, raise: CoverSource): boolean {
  return bills.some((bill) => bill.month > raise.month && bill.paymentBasis === 'PROPOSAL');
}

/**
 * Handles a partner that left out some rent, and asks for it in a later bill (`proposal`) after clerks have already
 * added it to an earlier bill (a raise). The rent must be paid only once, so it moves from the raise to the proposal.
 *
 * For example, the rent is 100 yuan, the partner left out July, and clerks have raised August's bill by 100.
 * September's bill then asks for 200, but only 100 of rent are free. It gets the other 100 from the raise.
 *
 * A raise that loses its rent is reduced permanently. So it gives up rent only if nothing but the left-out rent can
 * explain the high proposal. The raise keeps its rent if:
 * - our own bill is missing for a month after the raised bill, up to the proposal's month, so that the proposal may be
 *   asking for rent that we have not recorded yet;
 * - no clerk has verified the proposal; or
 * - the proposal would ask for more than is owed even if it got all the rent of the raises.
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
 * If the unpaid proposals together ask for more rent than is free, the older ones are served first: this proposal takes
 * rent away from the unpaid proposals of later months. In the end only the newest proposal asks for more than it has
 * got. So it is the newest bill that must be verified before rent is taken from a raise (an amount that clerks have
 * added to a bill).
 */
function takeFromLaterProposals(proposal: CoverSource, rents: Rents): void {
  const isLater = ({ source }: Cover) =>
    source.kind === 'NOT_ORDERED' && !source.isByRent && source.month > proposal.month;
  for (const rent of rents)
    for (const later of rent.covers.filter(isLater)) release(later, rent, later.amount);
  cover(proposal, rents);
}

/**
 * Takes the proposal off any rent that is not yet due in the month after the proposal's own, when its bill normally
 * arrives. The caller then gives the proposal older rent instead, which clerks had added to an earlier bill (a raise).
 *
 * For example, a rent of 100 yuan is paid after each quarter, and the partner left out the third quarter. October's
 * bill then proposes 300, and means July to September. If 100 of it stayed allocated to October's rent, the bill could
 * not be paid until the fourth quarter had ended.
 */
function releaseRentNotDue(books: RoofBooks, proposal: CoverSource, rents: Rents): void {
  const cycle = mappingOf(books, proposal.partnerOrgId)?.cycle ?? null;
  for (const rent of rents.filter(
    ({ month }) => (dueMonthOf(cycle, month) ?? month) > addMonths(proposal.month, 1),
  ))
    for (const own of rent.covers.filter(({ source }) => source === proposal)) release(own, rent, own.amount);
}
