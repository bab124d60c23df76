/** Lists the rent that the owners of a station have earned, and the deductions that exceed it (OWE-1). */

import { earningsOf, isAgreed } from '../ledger/earnings.ts';
import { countedOf, outstandingOf } from '../ledger/worth.ts';
import { type Amount, amount, lesserOf, maxOfZeroAnd, sumOf } from '../money.ts';
import { addMonths } from '../month.ts';
import { ownerIn } from '../overview/roof-periods.ts';
import { isActive } from '../stations/mapping-period.ts';
import {
  billOf,
  isSameMonth,
  ourBillOf,
  type PartnerMonth,
  periodCompanyOf,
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
   * - PLAIN and FROZEN: the portion of a month's rent that may be paid, and the portion that must not be paid yet.
   * - OPENING: unpaid rent from before the first month that is read. It is the station's opening balance, or the stored
   *   balance of its settled old months.
   * - GIVEN_BACK: money that we owe because more came back than was paid, such as a refunded payment that the bank then
   *   returned too.
   * - SECOND: extra rent because a clerk has approved paying a month a second time, through another partner.
   * - KEPT: extra rent because a bill asks for more than our own bills justify, and a clerk has allowed the household
   *   to keep the difference. It has this kind while it is unpaid and the approval lasts, and is PLAIN afterwards.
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
    // If the partner's bill asks for more than our own bills justify, a clerk can let the household keep the difference
    // (`bill.kept`). It is added as extra rent, so that it does not show as the owner's debt once it is paid.
    //
    // It must not be added twice. If the partner's bill is rent-based (it pays its own month's rent) and is verified or
    // paid, the month's rent above already comes from that bill. So if our bill says 100 yuan, the partner's says 130,
    // and the household keeps 30, the month already counts 130 (`earned` is 30), and nothing is added.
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
  const { ownerId } = ownerIn(books.owners, month);
  const projectCompanyId = periodCompanyOf(books, { partnerOrgId, month });
  return { partnerOrgId, month, ownerId, projectCompanyId, amount: value };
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
 * The amount that a partner's opening balance adds to the owner's account. The opening balance is the rent that was
 * unpaid when the partner began to operate the station; it is negative if the owner had been overpaid.
 *
 * The first partner's balance counts in full. A later partner's balance only repeats what the earlier partners left
 * unpaid, and the account already has those months, so it adds no rent. If it is negative, only the amount beyond the
 * earlier partners' overpayments is a new debt: −50 yuan after a recorded overpayment of 30 gives −20.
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
