/** Says which project company must pay an open item. What we owe and the cash forecast both show it there (BAL-7). */
import { isPayableStatus } from '../ledger/payment-status.ts';
import type { CoverSource } from './cover-sources.ts';
import type { OwedReason } from './owed-words.ts';
import type { OwnedAmount } from './rents.ts';
import { bookedCompanyOf, isByRent, type RoofBooks } from './roof-books.ts';

/** Rent that a bill asks for, or that is in an order, is paid by the company of that bill. */
export function payerOfBilledRent(books: RoofBooks, rent: OwnedAmount, source: CoverSource): string {
  if (source.kind === 'ORDERED') return source.projectCompanyId;
  // A bill that includes another company's rent is held until clerks split it.
  const awaitsSplit =
    source.kind !== 'REPORTED' &&
    source.projectCompanyId !== rent.projectCompanyId &&
    !isPayableStatus(source.bill!.paymentStatus);
  return awaitsSplit ? rent.projectCompanyId : bookedCompanyOf(books, source);
}

/** Rent that was not proposed waits for a later proposal. All other rent waits for the bill of its own month. */
export function payerOfOtherRent(books: RoofBooks, rent: OwnedAmount, reason: OwedReason): string {
  return reason === 'NOT_PROPOSED' && !isByRent(books, rent)
    ? rent.projectCompanyId
    : bookedCompanyOf(books, rent);
}
