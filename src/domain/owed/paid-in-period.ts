/** Tells the check of proposals what a period of one partner has been paid, from the station's coverage (AMT-10). */

import type { MonthAmount } from '../ledger/earned-sums.ts';
import { worthOf } from '../ledger/worth.ts';
import { type Amount, amount, lesserOf, maxOfZeroAnd, moneyText } from '../money.ts';
import { earlierMonth } from '../month.ts';
import type { Coverage } from './cover.ts';
import { type CoverSource, isMoney } from './cover-sources.ts';
import { listEarlierPartners } from './rents.ts';
import { allowanceOf, billOf, type RoofBooks, type RoofMapping } from './roof-books.ts';
import type { Cover, CoveredRent } from './take-rent.ts';

const NOTHING = amount(null);

export interface CheckedPeriod {
  readonly mapping: RoofMapping;
  readonly ownerId: string;
  /** Whether money that the owner is paid too much for this month counts in this period. */
  hasDebtOf(month: string): boolean;
  includes(month: string): boolean;
  /** Whether the period's money counts as its own for now, if it covers this month of another period. */
  isAhead(month: string): boolean;
  /** Whether this month's rent is among those that the check adds up. */
  hasOurRent(month: string): boolean;
}

/**
 * The period has been paid whatever covers its months, and whatever its owner is or will be paid too much. The check itself
 * counts rests, and the period's own orders, deductions and opening balance.
 * @param opening the period's usable opening balance. Up to it, other partners' months are the period's too.
 */
export function listPaidInPeriod(
  books: RoofBooks,
  { rents, sources, debts }: Coverage,
  period: CheckedPeriod,
  opening: Amount,
): MonthAmount[] {
  const { mapping, includes, ownerId } = period;
  const { partnerOrgId } = mapping;
  const isOwnBill = (source: CoverSource) => source.partnerOrgId === partnerOrgId && includes(source.month);
  const isCounted = (source: CoverSource) =>
    source.kind !== 'NOT_ORDERED' &&
    source.kind !== 'RAISE' &&
    !(isOwnBill(source) && ['ORDERED', 'DEBT'].includes(source.kind));
  const gotByOthers = rents.filter(
    (rent) => rent.ownerId === ownerId && rent.covers.some((one) => one.isForOtherOwner),
  );
  // Money counts in its bill's month, because an earlier bill can push it on. Not so onto rent that another owner has got.
  const fixedPartOf = ({ source, isForOtherOwner, amount: covered, displaced }: Cover) => {
    if (isForOtherOwner || !includes(source.month)) return covered;
    return gotByOthers.some((rent) => rent.month <= source.reach) ? displaced : NOTHING;
  };
  const paid: { month: string; amount: Amount }[] = [];
  let toTakeOver = maxOfZeroAnd(opening);
  for (const rent of rents) {
    const { month, kind } = rent;
    const isHere = includes(month) && rent.ownerId === ownerId;
    const isChecked =
      kind === 'PLAIN' || kind === 'FROZEN' ? period.hasOurRent(month) : rent.partnerOrgId === partnerOrgId;
    if (kind === 'GIVEN_BACK' && isHere && isChecked) paid.push({ month, amount: rent.amount.negated() });
    let approved = approvedThroughOthers(books, rent, partnerOrgId);
    for (const cover of rent.covers) {
      const { source, amount: covered, isForOtherOwner } = cover;
      // Every bill that may pay this month must find it paid, also one that pays in advance.
      const earlier = earlierMonth(month, source.month);
      if (source.partnerOrgId !== partnerOrgId || source.kind === 'GIVEN_UP') {
        if (!isHere || !isChecked || !isCounted(source)) continue;
        const excused = source.kind === 'GIVEN_UP' ? NOTHING : lesserOf(approved, covered);
        approved = approved.minus(excused);
        paid.push({ month: earlier, amount: covered.minus(excused) });
        continue;
      }
      // A month of the owner's next company that is not due yet frees no rent here, and recovers no deduction.
      if (source.kind === 'DEBT' && isOwnBill(source) && !includes(month) && period.isAhead(month)) continue;
      if (
        !isHere &&
        !isForOtherOwner &&
        isOwnBill(source) &&
        isCounted(source) &&
        month > source.reach &&
        period.isAhead(month)
      )
        paid.push({ month, amount: covered });
      let here = isHere ? covered : NOTHING;
      if (!isChecked && rent.partnerOrgId !== partnerOrgId && (isCounted(source) || source.kind === 'DEBT')) {
        here = lesserOf(here, toTakeOver);
        toTakeOver = toTakeOver.minus(here);
      }
      const fixed = lesserOf(here, fixedPartOf(cover));
      // The check has the period's own order in its bill's month.
      if (source.kind === 'ORDERED' && isOwnBill(source) && earlier < source.month)
        paid.push({ month: earlier, amount: fixed }, { month: source.month, amount: fixed.negated() });
      if (isCounted(source))
        paid.push({ month: earlier, amount: fixed }, { month: source.month, amount: here.minus(fixed) });
      // The period's own deduction is subtracted in full, although a part of it may have been recovered elsewhere.
      // So is its own order, although the company that this has kept may pay its own rent of another period with it.
      else if (source.kind === 'DEBT' || (source.kind === 'ORDERED' && paysOwnCompany(source, rent, ownerId)))
        paid.push({ month: source.month, amount: here.minus(covered) });
    }
  }
  for (const source of sources) {
    if (source.ownerId !== ownerId || !isCounted(source) || (source.kind === 'GIVEN_UP' && !source.isOffset))
      continue;
    const isOthers = source.partnerOrgId !== partnerOrgId;
    const counts = !isOthers || source.left.greaterThan(allowanceOf(books, source));
    if (counts && period.hasDebtOf(source.month)) paid.push({ month: source.month, amount: source.left });
  }
  // A deduction that was refunded or written off is not taken from the rent any more.
  for (const debt of debts.filter(
    ({ id, month, ...of }) =>
      id.startsWith('deduction') && of.partnerOrgId === partnerOrgId && includes(month),
  ))
    paid.push({ month: debt.month, amount: stillOwedOf(debt.id, { rents, sources }).minus(debt.amount) });
  return paid.filter((one) => !one.amount.isZero()).map((one) => ({ ...one, amount: moneyText(one.amount) }));
}

function paysOwnCompany(order: CoverSource, rent: CoveredRent, ownerId: string): boolean {
  const isOwners = order.ownerId === ownerId && rent.ownerId === ownerId;
  return (
    isOwners && order.partnerOrgId === rent.partnerOrgId && order.projectCompanyId === rent.projectCompanyId
  );
}

/** A debt after the decisions about it, whether it covers rent or not. */
function stillOwedOf(debtId: string, { rents, sources }: Pick<Coverage, 'rents' | 'sources'>): Amount {
  const debt = sources.find(({ id }) => id === debtId);
  return rents
    .flatMap(({ covers }) => covers)
    .reduce((sum, one) => (one.source === debt ? sum.plus(one.amount) : sum), debt?.left ?? NOTHING);
}

/** The approval of a second payment covers the bill only up to the amount that the clerk saw (PAY-8). */
function approvedThroughOthers(books: RoofBooks, { month }: CoveredRent, partnerOrgId: string): Amount {
  const bill = billOf(books, { partnerOrgId, month });
  const isCovered = bill?.second != null && worthOf(bill).lessThanOrEqualTo(bill.second.worth);
  return amount(isCovered ? bill.second!.paidToOthers : null);
}

/**
 * The opening balance that the check may count. That of a later mapping is no rent: it counts as far as others have
 * left the rent of the earlier mappings uncovered. A negative one is among the station's debts.
 */
export function usableOpeningOf(
  books: RoofBooks,
  { months, rents, sources }: Coverage,
  period: CheckedPeriod,
): Amount {
  const { mapping, ownerId, includes } = period;
  const opening = amount(mapping.opening);
  const earlier = listEarlierPartners(books, mapping, months);
  if (opening.isNegative())
    return stillOwedOf(`opening ${mapping.partnerOrgId}`, { rents, sources }).negated();
  if (earlier.length === 0) return opening;
  const isOthers = ({ partnerOrgId, kind }: CoverSource) =>
    kind === 'GIVEN_UP' ||
    (partnerOrgId !== mapping.partnerOrgId && kind !== 'NOT_ORDERED' && kind !== 'RAISE');
  const left = rents
    .filter((rent) => earlier.includes(rent.partnerOrgId) && rent.ownerId === ownerId && includes(rent.month))
    .filter((rent) => !period.hasOurRent(rent.month))
    .flatMap((rent) => [
      rent.amount,
      ...rent.covers.filter(({ source }) => isOthers(source)).map((one) => one.amount.negated()),
    ]);
  return lesserOf(
    opening,
    left.reduce((sum, one) => sum.plus(one), NOTHING),
  );
}

/**
 * By month: the part of the partner's bill that finds no rent, because that was given up, or because the money of another
 * of its bills covers it (OWE-14). Another partner's money has its own obstacle (PAY-8).
 */
export function listTakenRent({ rents, sources }: Coverage, partnerOrgId: string): MonthAmount[] {
  const asking = sources.filter(
    (one) => one.partnerOrgId === partnerOrgId && ['NOT_ORDERED', 'ORDERED'].includes(one.kind),
  );
  return asking.map(({ month, left }) => {
    const takes = (source: CoverSource) =>
      source.kind === 'GIVEN_UP' ||
      (isMoney(source) && source.partnerOrgId === partnerOrgId && source.month !== month);
    const covers = rents.filter((rent) => rent.month === month).flatMap((rent) => rent.covers);
    const taken = covers.reduce((sum, one) => (takes(one.source) ? sum.plus(one.amount) : sum), NOTHING);
    return { month, amount: moneyText(lesserOf(taken, left)) };
  });
}
