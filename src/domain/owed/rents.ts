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

/** A month's rent less its deduction. Its frozen amount is a rent of its own. */
export interface Rent extends OwnedAmount {
  /**
   * OPENING: an opening or carried balance. GIVEN_BACK: a refund of a payment that has then come back too. SECOND: an
   * approved second payment. KEPT: a kept excess that its bill has not paid yet.
   */
  readonly kind: 'PLAIN' | 'FROZEN' | 'OPENING' | 'GIVEN_BACK' | 'SECOND' | 'KEPT';
}

/** The figures that count for a month. */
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
    // The rent by which a RENT bill exceeds ours is earned already.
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

/** A month counts once. Of two partners' rents that is the paid one, else that of the partner who had the station. */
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

/** The mappings that began before this one, and have earned months. */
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

/** A later mapping's balance repeats what the earlier ones have left. Only a debt that they do not explain is new. */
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
