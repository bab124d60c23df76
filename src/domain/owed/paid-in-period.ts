/**
 * Gives the proposal check the amounts that count as paid in one period of one partner. A period is a run of months
 * with the same owner and project company. The amounts come from the station's allocation (AMT-10).
 */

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
  /** Whether an overpayment or debt that the owner has from this month counts in this period. */
  hasDebtOf(month: string): boolean;
  includes(month: string): boolean;
  /**
   * Whether this month of another period is not due yet. Money of this period that is allocated to such a month still
   * counts as paid in this period.
   */
  isAhead(month: string): boolean;
  /** Whether we have a bill for this month, so that the proposal check includes its rent. */
  hasOurRent(month: string): boolean;
}

/**
 * Lists by month the amounts that count as paid in the period: everything that is allocated to the period's rent, and
 * any amount by which its owner is or will be overpaid. Unpaid bills and the period's own orders, deductions and
 * opening balance are left out, because the proposal check counts them itself.
 * @param opening the result of `usableOpeningOf`. Payments of earlier partners' months count up to this amount.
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
  // The portion of an allocation that counts in the rent's month. Normally a payment counts in its bill's month
  // instead, because an earlier bill can still shift it to later rent. It cannot be shifted if it went to another owner
  // or comes from another period. Nor can the portion that displaced other sources, if some rent within its reach went
  // to another owner.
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
      // Use the earlier of the rent's month and the bill's month. Every bill that could pay this rent then sees it as
      // paid, even a bill that pays in advance.
      const earlier = earlierMonth(month, source.month);
      if (source.partnerOrgId !== partnerOrgId || source.kind === 'GIVEN_UP') {
        if (!isHere || !isChecked || !isCounted(source)) continue;
        const excused = source.kind === 'GIVEN_UP' ? NOTHING : lesserOf(approved, covered);
        approved = approved.minus(excused);
        paid.push({ month: earlier, amount: covered.minus(excused) });
        continue;
      }
      // Skip a debt that is set against another period's rent that is not due yet. The debt is not recovered until
      // then, so it still counts in full in this period.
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
      // The proposal check counts the period's own order in its bill's month. These two entries move the fixed portion
      // to the rent's month.
      if (source.kind === 'ORDERED' && isOwnBill(source) && earlier < source.month)
        paid.push({ month: earlier, amount: fixed }, { month: source.month, amount: fixed.negated() });
      if (isCounted(source))
        paid.push({ month: earlier, amount: fixed }, { month: source.month, amount: here.minus(fixed) });
      // The proposal check subtracts the period's own deductions and orders in full. This negative entry gives back the
      // portion that is allocated to another period's rent. For an order, that applies only if the rent has the order's
      // owner, partner and project company.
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
  // The proposal check subtracts each deduction in full. These negative entries give back the amount that clerks have
  // since settled, for example by a refund or write-off.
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

/** The amount of a debt that remains after clerks' decisions, including the portion that is set against rent. */
function stillOwedOf(debtId: string, { rents, sources }: Pick<Coverage, 'rents' | 'sources'>): Amount {
  const debt = sources.find(({ id }) => id === debtId);
  return rents
    .flatMap(({ covers }) => covers)
    .reduce((sum, one) => (one.source === debt ? sum.plus(one.amount) : sum), debt?.left ?? NOTHING);
}

/**
 * The amount of other partners' payments that the proposal check ignores, because a clerk has approved paying this
 * month a second time. It is 0 if the bill's amount due has risen since the approval (PAY-8).
 */
function approvedThroughOthers(books: RoofBooks, { month }: CoveredRent, partnerOrgId: string): Amount {
  const bill = billOf(books, { partnerOrgId, month });
  const isCovered = bill?.second != null && worthOf(bill).lessThanOrEqualTo(bill.second.worth);
  return amount(isCovered ? bill.second!.paidToOthers : null);
}

/**
 * The opening balance that the proposal check may count for this period.
 *
 * The opening balance of a later mapping only repeats the earlier partners' unpaid rent. So it counts only as far as
 * that rent is not waived, and not paid or ordered through other partners. A negative opening balance is a debt, and
 * counts with the amount that remains after clerks' decisions.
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
 * For each of the partner's unpaid bills: the amount that finds no rent, because the month's rent was waived or is paid
 * through another bill of the same partner (OWE-14). Payments through other partners are left out, because a separate
 * obstacle blocks those bills (PAY-8).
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
