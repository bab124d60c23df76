/**
 * Tells the proposal check (`ledger/proposal-check.ts`) how much rent has already been paid. That check blocks a
 * partner's bill if the bill asks for more than is still owed according to our own bills:
 *
 * still owed = opening balance + our rent − deductions − paid − amounts reserved for other bills, such as ordered ones
 *
 * The check is made separately for each partner and *period*: a run of months in which the station has the same owner
 * and project company. This file supplies "paid" for one period, from the allocation of the station's payments to its
 * rent (`cover.ts`; AMT-10).
 */

import type { MonthAmount } from '../ledger/earned-sums.ts';
import { dueMonthOf } from '../ledger/payment-terms.ts';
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
   * Whether this month's rent is not due yet. It is asked about months outside the period. If one of the period's
   * payments has prepaid such a month, that money still counts as paid in this period.
   */
  isAhead(month: string): boolean;
  /**
   * Whether we have our own bill for this month. Only then does the proposal check, which limits a partner's bills to
   * the rent earned, count the month's rent as earned.
   */
  hasOurRent(month: string): boolean;
}

/**
 * Lists by month the amounts that count as paid in the period (a run of months with one owner and project company). The
 * proposal check subtracts them from the rent earned, to find how much the partner's bills may still ask for. So a
 * positive entry lowers that amount, and a negative entry raises it.
 *
 * The list has the payments and waivers that are allocated to the period's rent, and any amount by which the period's
 * owner is or will be overpaid. Unpaid bills and the period's own orders, deductions and opening balance are left out,
 * because the proposal check counts them itself.
 * @param opening the unpaid rent that the period starts with (`usableOpeningOf`). Payments for the months of earlier
 *   partners count only up to this amount.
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
  // One of the limits on a bill counts only the money paid up to the bill's month, so the month under which a payment
  // is listed matters. Normally that is the month of the payment's own bill, even if it is allocated to older rent:
  // October's payment must not lower the limit of August's unpaid bill, because once August's bill is paid, October's
  // payment moves on to later rent.
  //
  // This returns the portion that cannot move on ("fixed"), and so is listed under the older month whose rent it pays:
  // - the whole amount, if it went to the wrong owner or belongs to a bill of another period;
  // - the portion that took this rent away from another bill or payment (`displaced`), if some of the owner's rent in
  //   the months that the payment may pay went to another owner.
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
    // With a cycle that pays in advance, July's bill can already ask for September's rent.
    const firstAskingMonth = earlierMonth(month, dueMonthOf(mapping.cycle, month) ?? month);
    let approved = approvedThroughOthers(books, rent, partnerOrgId);
    for (const cover of rent.covers) {
      const { source, amount: covered, isForOtherOwner } = cover;
      // Money that is listed under this month counts as already paid for every bill that could ask for the same rent.
      const earlier = earlierMonth(firstAskingMonth, source.month);
      if (source.partnerOrgId !== partnerOrgId || source.kind === 'GIVEN_UP') {
        if (!isHere || !isChecked || !isCounted(source)) continue;
        const excused = source.kind === 'GIVEN_UP' ? NOTHING : lesserOf(approved, covered);
        approved = approved.minus(excused);
        paid.push({ month: earlier, amount: covered.minus(excused) });
        continue;
      }
      // The owner's debt from this period may be set against another period's rent that is not due yet. Nothing is
      // recovered until that rent is due. So no entry is made, and the whole debt still lowers what this period's bills
      // may ask for.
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
      // The proposal check, which reads this list, already counts an ordered amount of this period under the month of
      // its bill. The portion `fixed` must count under the older month whose rent it pays, so it is added there and
      // subtracted from the bill's month. The total stays the same.
      if (source.kind === 'ORDERED' && isOwnBill(source) && earlier < source.month)
        paid.push({ month: earlier, amount: fixed }, { month: source.month, amount: fixed.negated() });
      if (isCounted(source))
        paid.push({ month: earlier, amount: fixed }, { month: source.month, amount: here.minus(fixed) });
      // The proposal check already subtracts this period's debts and ordered amounts in full from what its bills may
      // ask for. The portion that is allocated to another period's rent must not count here too, so a negative entry
      // cancels it. If 30 yuan of a debt of 50 are set against another period's rent, the entry is −30. An ordered
      // amount gets such an entry only if that rent has the same owner, partner and project company as the order.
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
  // A deduction above its month's rent leaves the owner with a debt: 50 yuan, if 150 are deducted from a rent of 100.
  // The check that limits the partner's bills to the rent earned (the proposal check) subtracts the whole 150 from that
  // rent. If clerks have since settled the 50, for example by a refund or write-off, later bills must not be lowered by
  // them. An entry of −50 in the paid amounts lets those bills ask for 50 more.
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
 * A month that was paid through one partner is normally not paid through another, but a clerk can approve such a second
 * payment. This returns what the other partners had paid for the month at the time of that approval. That amount does
 * not count as paid when this partner's bill is checked, because it would block the approved bill. The result is 0
 * without an approval, or if the bill's amount due has risen since the approval (PAY-8).
 */
function approvedThroughOthers(books: RoofBooks, { month }: CoveredRent, partnerOrgId: string): Amount {
  const bill = billOf(books, { partnerOrgId, month });
  const isCovered = bill?.second != null && worthOf(bill).lessThanOrEqualTo(bill.second.worth);
  return amount(isCovered ? bill.second!.paidToOthers : null);
}

/**
 * How much of the opening balance the partner's bills in this period may ask for. The opening balance is the rent that
 * was still unpaid when the partner began to operate the station.
 *
 * If the station had earlier partners, that balance only repeats the rent that they left unpaid. So it counts only as
 * far as that rent has not been waived, or paid or ordered through other partners. For example, the old partner left
 * 300 yuan unpaid and the opening balance is 300. If 100 are then paid through the old partner, the result is 200.
 *
 * A negative opening balance is a debt of the owner. The result is then the part of that debt which clerks have not
 * settled, as a negative amount.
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
 * For each of the partner's unpaid bills: how much of it must not be paid, because its month's rent was waived or is
 * paid through another bill of the same partner (OWE-14). For example, August's bill was raised to 200 yuan and has
 * paid July too. If July's own bill then asks for 100, the result for July is 100.
 *
 * Payments through other partners are left out, because a separate check blocks a bill whose month another partner has
 * paid (PAY-8).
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
