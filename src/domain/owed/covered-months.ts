/**
 * Answers two questions from the allocation: which months a bill pays, and how much of an upward adjustment is still
 * needed.
 */
import { worthOf } from '../ledger/worth.ts';
import { amount, moneyText } from '../money.ts';
import { type Coverage, coverRents } from './cover.ts';
import { type CoverSource, isMoney } from './cover-sources.ts';
import type { PartnerMonth, RoofBooks } from './roof-books.ts';
import { allowanceOf } from './roof-books.ts';

/**
 * Adds up the rent to which the included sources are allocated, by the rent's month and the source's partner. Sums
 * within the rounding allowance are left out.
 */
export function listCoveredMonths(
  books: RoofBooks,
  { rents }: Coverage,
  includes: (source: CoverSource, month: string) => boolean,
): (PartnerMonth & { readonly amount: string })[] {
  const covers = rents.flatMap(({ month, covers }) =>
    covers
      .filter(({ source }) => includes(source, month))
      .map((one) => ({ month, partnerOrgId: one.source.partnerOrgId, amount: one.amount })),
  );
  return [...Map.groupBy(covers, (one) => `${one.month} ${one.partnerOrgId}`).values()].flatMap((same) => {
    const sum = same.reduce((all, one) => all.plus(one.amount), amount(null));
    return sum.greaterThan(allowanceOf(books, same[0]!)) ? { ...same[0]!, amount: moneyText(sum) } : [];
  });
}

/** Whether the payment, order or approved raise of any bill is allocated to this month. */
export function isRentCommitted(books: RoofBooks, month: string): boolean {
  if (month <= (books.carried?.toMonth ?? '')) return true;
  return (
    listCoveredMonths(
      books,
      coverRents(books),
      (source, paid) => (isMoney(source) || source.kind === 'RAISE') && paid === month,
    ).length > 0
  );
}

/**
 * The months that a partner's payment or order pays through the bill of a different month, such as a quarterly
 * proposal. No other partner may pay these months (PAY-8).
 */
export function listMonthsOfOtherBills(books: RoofBooks, coverage: Coverage) {
  if (books.mappings.length === 1) return [];
  const isPaidOrOrdered = ({ kind }: CoverSource) => kind === 'PAID' || kind === 'ORDERED';
  return listCoveredMonths(
    books,
    coverage,
    (source, month) => isPaidOrOrdered(source) && source.month !== month,
  );
}

/**
 * Reduces each upward adjustment by the amount for which no unpaid rent remains. The adjustment of a bill in a payment
 * order is not changed (OWE-6).
 * @returns the new `raisedTo` of the bills that change, by their ids; null removes the adjustment
 */
export function listShrunkRaises(books: RoofBooks): Map<string, string | null> {
  const sources = books.bills.some(({ raisedTo }) => raisedTo !== null) ? coverRents(books).sources : [];
  const unneeded = sources.filter(
    ({ kind, left, bill }) => kind === 'RAISE' && !left.isZero() && !bill!.isInOrder,
  );
  return new Map(
    unneeded.map(({ left, bill }) => {
      const raisedTo = worthOf(bill!).minus(left);
      const isRaised = raisedTo.greaterThan(worthOf({ ...bill!, raisedTo: null }));
      return [bill!.partnerBillId, isRaised ? moneyText(raisedTo) : null];
    }),
  );
}
