/**
 * Decides which project company must pay an open item. The lists of owed rent and the cash forecast both show the item
 * under that company (BAL-7).
 */
import { isPayableStatus } from '../ledger/payment-status.ts';
import type { CoverSource } from './cover-sources.ts';
import type { OwedReason } from './owed-words.ts';
import type { OwnedAmount } from './rents.ts';
import { bookedCompanyOf, isByRent, periodCompanyOf, type RoofBooks } from './roof-books.ts';

/** Rent that a bill asks for, or that is in an order, is paid by the company of that bill. */
export function payerOfBilledRent(books: RoofBooks, rent: OwnedAmount, source: CoverSource): string {
  if (source.kind === 'ORDERED') return source.projectCompanyId;
  // After a plant has moved to another project company, one company's bill may ask for rent that the other company
  // owes. Such a bill cannot be paid until clerks split it, which moves that rent to a bill of the company that owes
  // it. That company will pay in the end, so the rent is shown under it already.
  const awaitsSplit =
    source.kind !== 'REPORTED' &&
    periodCompanyOf(books, source) !== rent.projectCompanyId &&
    !isPayableStatus(source.bill!.paymentStatus);
  return awaitsSplit ? rent.projectCompanyId : bookedCompanyOf(books, source);
}

/**
 * The project company that must pay rent which no bill asks for, or which went to the wrong owner.
 *
 * If the partner proposes the amounts to pay and has left this rent out, a later bill of the company that owes the rent
 * will pay it. Any other rent will be paid through the bill of its own month, and so by that bill's company. The two
 * companies differ only if the plant has moved to another company after that bill was ordered or paid.
 */
export function payerOfOtherRent(books: RoofBooks, rent: OwnedAmount, reason: OwedReason): string {
  return reason === 'NOT_PROPOSED' && !isByRent(books, rent)
    ? rent.projectCompanyId
    : bookedCompanyOf(books, rent);
}
