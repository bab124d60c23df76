/**
 * Decides which project company must pay an open item. The lists of owed rent and the cash forecast both show the item
 * under that company (BAL-7).
 */
import { isPayableStatus } from '../ledger/payment-status.ts';
import type { CoverSource } from './cover-sources.ts';
import type { OwedReason } from './owed-words.ts';
import type { OwnedAmount } from './rents.ts';
import { bookedCompanyOf, isByRent, type RoofBooks } from './roof-books.ts';

/** Rent that a bill asks for, or that is in an order, is paid by the company of that bill. */
export function payerOfBilledRent(books: RoofBooks, rent: OwnedAmount, source: CoverSource): string {
  if (source.kind === 'ORDERED') return source.projectCompanyId;
  // A bill that includes another company's rent is held until clerks split it. After the split, the rent's own company
  // will pay, so the item is shown under that company already.
  const awaitsSplit =
    source.kind !== 'REPORTED' &&
    source.projectCompanyId !== rent.projectCompanyId &&
    !isPayableStatus(source.bill!.paymentStatus);
  return awaitsSplit ? rent.projectCompanyId : bookedCompanyOf(books, source);
}

/**
 * The company that pays rent which no bill asks for, or which went to another owner. Unproposed rent will be paid by a
 * later proposal, so by the rent's own company. Any other rent will be paid by its own month's bill, so by that bill's
 * company.
 */
export function payerOfOtherRent(books: RoofBooks, rent: OwnedAmount, reason: OwedReason): string {
  return reason === 'NOT_PROPOSED' && !isByRent(books, rent)
    ? rent.projectCompanyId
    : bookedCompanyOf(books, rent);
}
