/** Lists the rent that the owners of a station have earned, and the deductions that exceed it (OWE-1). */

import { earningsOf, isAgreed } from '../ledger/earnings.ts';
import { countedOf, outstandingOf } from '../ledger/worth.ts';
import { type Amount, amount, lesserOf, maxOfZeroAnd, sumOf } from '../money.ts';
import { addMonths } from '../month.ts';
import { ownerIn } from '../overview/roof-periods.ts';
import { isActive } from '../stations/mapping-period.ts';
import {
  billOf,
  companyIn,
  isSameMonth,
  ourBillOf,
  type PartnerMonth,
  type RoofBooks,
  type RoofMapping,
} from './roof-books.ts';

export interface OwnedAmount extends PartnerMonth {
  readonly ownerId: string;
  readonly projectCompanyId: string;
  readonly amount: Amount;
}

/**
 * An amount that an owner has earned, normally a month's rent less its deduction. A frozen amount is split off as a
 * separate `Rent`.
 */
export interface Rent extends OwnedAmount {
  /**
   * - PLAIN and FROZEN: the payable and the frozen portion of a month's rent.
   * - OPENING: an opening balance, or the balance of the carried months.
   * - GIVEN_BACK: money that we owe because more came back than was paid, such as a refunded payment that the bank then
   *   returned too.
   * - SECOND: an approved second payment of a month.
   * - KEPT: an excess that a clerk has allowed the household to keep, and that is not paid yet.
   */
  readonly kind: 'PLAIN' | 'FROZEN' | 'OPENING' | 'GIVEN_BACK' | 'SECOND' | 'KEPT';
}

/** The figures that the account uses for a month. They come from our bill or from the partner's bill (`earningsOf`). */
export interface EarnedMonth extends PartnerMonth {
  readonly rent: string;
  readonly deduction: string | null;
  readonly freeze: string | null;
}

export interface Earnings {
  /** Oldest first. */
  readonly months: readonly EarnedMonth[];
  readonly rents: readonly Rent[];
  /** Negative opening balances, and deductions above their month's rent, as positive amounts. */
  readonly debts: readonly (OwnedAmount & { readonly id: string })[];
}

export function listEarnings(books: RoofBooks): Earnings {
  const months = listEarnedMonths(books);
  const own = (of: PartnerMonth, value: Amount): OwnedAmount => ownedAmount(books, of, value);
  const rents: Rent[] = [];
  const debts: Earnings['debts'][number][] = [];
  for (const mapping of books.mappings) {
    const { partnerOrgId } = mapping;
    const of = { partnerOrgId, month: books.carried?.toMonth ?? addMonths(mapping.activeFromMonth, -1) };
    const opening = openingOf(books, mapping, months);
    rents.push({ ...own(of, opening), kind: 'OPENING' });
    debts.push({ ...own(of, opening.negated()), id: `opening ${partnerOrgId}` });
  }
  for (const one of months) {
    const net = amount(one.rent).minus(amount(one.deduction));
    const frozen = lesserOf(amount(one.freeze), maxOfZeroAnd(net));
    rents.push({ ...own(one, net.minus(frozen)), kind: 'PLAIN' }, { ...own(one, frozen), kind: 'FROZEN' });
    debts.push({ ...own(one, net.negated()), id: `deduction ${one.month}` });
  }
  for (const bill of books.bills.filter(({ kept }) => !amount(kept).isZero())) {
    // An excess that the household may keep counts as extra rent. If a rent-based bill is above ours, that difference
    // is already in the month's rent, so it is not added again.
    const ours = ourBillOf(books, bill);
    const earned =
      bill.paymentBasis === 'RENT' && isAgreed(bill)
        ? amount(countedOf(bill).rent).minus(amount(ours?.rent))
        : amount(null);
    const kept = maxOfZeroAnd(amount(bill.kept).minus(maxOfZeroAnd(earned)));
    const unpaid = lesserOf(lesserOf(kept, amount(bill.keptNow)), outstandingOf(bill));
    rents.push({ ...own(bill, kept.minus(unpaid)), kind: 'PLAIN' }, { ...own(bill, unpaid), kind: 'KEPT' });
  }
  const isPositive = (one: OwnedAmount) => one.amount.greaterThan(0);
  return { months, rents: rents.filter(isPositive), debts: debts.filter(isPositive) };
}

export function ownedAmount(
  books: RoofBooks,
  { partnerOrgId, month }: PartnerMonth,
  value: Amount,
): OwnedAmount {
  const mapping = books.mappings.find((one) => one.partnerOrgId === partnerOrgId) ?? books.mappings[0]!;
  const { ownerId } = ownerIn(books.owners, month);
  return { partnerOrgId, month, ownerId, projectCompanyId: companyIn(mapping, month), amount: value };
}

/**
 * Lists each month once. If two partners have rent for a month, the preference is: the partner through which the month
 * was paid, the partner whose mapping includes the month, a partner whose households we pay, and then the higher rent.
 */
function listEarnedMonths(books: RoofBooks): EarnedMonth[] {
  const months = [...new Set([...books.ourBills, ...books.bills].map(({ month }) => month))].sort();
  return months.flatMap((month) => {
    const candidates = books.mappings.flatMap((mapping) => {
      const earned = earnedIn(books, { partnerOrgId: mapping.partnerOrgId, month });
      if (earned === null) return [];
      const isPaid = books.payments.some(
        (one) => isSameMonth(one, earned) && one.state === 'PAID' && amount(one.amount).greaterThan(0),
      );
      const isMapped = isActive(mapping, month);
      return { earned, rank: 4 * Number(isPaid) + 2 * Number(isMapped) + Number(!mapping.paysItself) };
    });
    candidates.sort(
      (one, other) => other.rank - one.rank || amount(other.earned.rent).comparedTo(one.earned.rent),
    );
    return candidates[0]?.earned ?? [];
  });
}

function earnedIn(books: RoofBooks, of: PartnerMonth): EarnedMonth | null {
  const ours = ourBillOf(books, of);
  const earned = earningsOf(billOf(books, of), ours);
  return earned && { ...of, ...earned };
}

/** The ids of the partners whose mappings began before this mapping, and that have rent or an opening balance. */
export function listEarlierPartners(
  books: RoofBooks,
  mapping: RoofMapping,
  months: Earnings['months'],
): string[] {
  return books.mappings
    .slice(0, books.mappings.indexOf(mapping))
    .filter(
      (one) =>
        !amount(one.opening).isZero() || months.some((month) => month.partnerOrgId === one.partnerOrgId),
    )
    .map(({ partnerOrgId }) => partnerOrgId);
}

/**
 * The amount that a mapping's opening balance adds to the account. The balance of a later mapping repeats what the
 * earlier mappings left unpaid, so it adds no rent. If it is negative, only the amount beyond the earlier partners'
 * overpayments is a new debt.
 */
function openingOf(books: RoofBooks, mapping: RoofMapping, months: Earnings['months']): Amount {
  if (books.carried !== null) return maxOfZeroAnd(amount(books.carried.balance));
  const opening = amount(mapping.opening);
  const earlier = listEarlierPartners(books, mapping, months);
  if (earlier.length === 0) return opening;
  const ofEarlier = <One extends { readonly partnerOrgId: string }>(all: readonly One[]) =>
    all.filter(({ partnerOrgId }) => earlier.includes(partnerOrgId));
  const spent = sumOf([
    ...ofEarlier(books.payments).map((one) => (one.state === 'PAID' ? one.amount : null)),
    ...ofEarlier(months).map(({ deduction }) => deduction),
  ]);
  const earned = sumOf([ofEarlier(books.mappings)[0]!.opening, ...ofEarlier(months).map(({ rent }) => rent)]);
  return lesserOf(amount(null), opening.plus(maxOfZeroAnd(spent.minus(earned))));
}
