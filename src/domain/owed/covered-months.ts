/**
 * Answers two questions from the allocation of payments and bills to rent (`cover.ts`). Which months' rent does a bill
 * pay? And if clerks have added an amount to a bill (an upward adjustment), how much of it is still needed to pay rent?
 */
import { worthOf } from '../ledger/worth.ts';
import { amount, moneyText } from '../money.ts';
import { type Coverage, coverRents } from './cover.ts';
import { type CoverSource, isMoney } from './cover-sources.ts';
import type { PartnerMonth, RoofBooks } from './roof-books.ts';
import { allowanceOf } from './roof-books.ts';

/**
 * Says how much of each month's rent is paid or asked for by the payments and bills ("sources") that `includes`
 * selects. There is one sum for each month of rent and each partner of those sources. A sum that is small enough to
 * count as rounding for that partner is left out.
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

/**
 * Whether money is already paid or promised for this month's rent, through the bill of any month. That can be a
 * payment, an amount in a payment order, or an amount that clerks have added to a bill (an upward adjustment).
 */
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
 * Clerks can add an amount to a bill to pay rent that the partner left out (an upward adjustment). If less rent is
 * unpaid now, for example because the partner has asked for it after all, the adjustment must shrink: one of 100 yuan
 * becomes 40 if only 40 are left for it to pay. A bill that is in a payment order is not changed (OWE-6).
 * @returns by bill id, the new amount due (`raisedTo`) of each bill that changes; null removes the adjustment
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
