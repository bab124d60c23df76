/**
 * Finds the rent that was paid for the time after a lease has ended, or after partners have stopped operating the
 * station (the end of its station mappings; HAP-11).
 *
 * The owner's account alone would not show this money as overpaid. If a rent-based bill (one that pays its own month's
 * rent) is paid, the account treats that bill's rent as earned until a clerk reviews the bill again.
 */
import { ROUNDING_MAX } from '../ledger/period-rounding.ts';
import { type Amount, amount, maxOfZeroAnd, moneyText, sumOf } from '../money.ts';
import { daysOf } from '../month.ts';
import { lastDayOf, type PlanRow, rentOfMonth } from '../rent-plans/rent-plan.ts';
import { coverRents } from './cover.ts';
import { billOf, isSameMonth, ourBillOf, type PartnerMonth, type RoofBooks } from './roof-books.ts';

export interface PaidMonth extends PartnerMonth {
  readonly amount: string;
  /** The whole month lies after the end. False if the lease ends in the middle of this month. */
  readonly isWhole: boolean;
}

/**
 * For a month that the end of the lease or station mapping affects, returns the rent that the owner has still earned:
 * the rent up to the last day if the lease ends within the month, and 0 if the whole month lies after the end. Returns
 * null for a month that is not affected, because it was over by the end or there is no end.
 */
type RentBeforeEnd = (of: PartnerMonth) => Amount | null;

export function listPaidAfterLease(books: RoofBooks, rows: readonly PlanRow[]): PaidMonth[] {
  return listPaid(books, beforeEndOfLease(rows));
}

/**
 * The rent that would count as paid too much if this partner's mapping ended with `activeToMonth`. A month counts only
 * if all of the station's mappings have ended before it; otherwise the lease continues, and the owner has earned the
 * rent.
 */
export function listPaidAfterMapping(
  books: RoofBooks,
  partnerOrgId: string,
  activeToMonth: string,
): PaidMonth[] {
  const mappings = books.mappings.map((one) =>
    one.partnerOrgId === partnerOrgId ? { ...one, activeToMonth } : one,
  );
  return listPaid(books, beforeEndOfMapping({ mappings })).filter((one) => one.partnerOrgId === partnerOrgId);
}

export interface UndecidedMonth extends PaidMonth {
  /**
   * Our own bill still has rent for this month, although the month lies after the end. Verifying the partner's bill at
   * our amount would therefore not remove the rent.
   */
  readonly hasOurBill: boolean;
}

/**
 * The paid months after the end that a clerk must still correct: our bill still has rent, or the partner's rent-based
 * bill awaits a new verification.
 * @param rows the station's rent plan; empty if it has none
 */
export function listUndecidedAfterEnd(books: RoofBooks, rows: readonly PlanRow[]): UndecidedMonth[] {
  const [ofMapping, ofLease] = [beforeEndOfMapping(books), beforeEndOfLease(rows)];
  return listPaid(books, (of) => ofMapping(of) ?? ofLease(of)).flatMap((one) => {
    const bill = billOf(books, one);
    const hasOurBill = one.isWhole && amount(ourBillOf(books, one)?.rent).greaterThan(0);
    // The last month may carry the rounding of its period (DIF-18).
    const isRounding = !one.isWhole && amount(one.amount).lessThanOrEqualTo(ROUNDING_MAX);
    const lacksVerdict = bill?.paymentBasis === 'RENT' && bill.verdict === 'NOT_VERIFIED' && !isRounding;
    return hasOurBill || lacksVerdict ? { ...one, hasOurBill } : [];
  });
}

function beforeEndOfLease(rows: readonly PlanRow[]): RentBeforeEnd {
  const lastDay = lastDayOf(rows);
  return ({ month }) =>
    lastDay === null || daysOf(month).lastDay <= lastDay ? null : amount(rentOfMonth(rows, month));
}

function beforeEndOfMapping(books: Pick<RoofBooks, 'mappings'>): RentBeforeEnd {
  return ({ month }) =>
    books.mappings.every(({ activeToMonth }) => month > (activeToMonth ?? month)) ? amount(null) : null;
}

/** Oldest first. */
function listPaid(books: RoofBooks, rentBeforeEnd: RentBeforeEnd): PaidMonth[] {
  const { rents } = coverRents(books);
  const months = new Map(
    [...rents, ...books.bills].map(({ partnerOrgId, month }) => [
      `${month} ${partnerOrgId}`,
      { partnerOrgId, month },
    ]),
  );
  return [...months.keys()].sort().flatMap((key) => {
    const of = months.get(key)!;
    const kept = rentBeforeEnd(of);
    if (kept === null) return [];
    const bill = billOf(books, of);
    const allocated = rents
      .filter((rent) => isSameMonth(rent, of))
      .flatMap(({ covers }) => covers.filter(({ source }) => source.kind === 'PAID'))
      .reduce((sum, cover) => sum.plus(cover.amount), amount(null));
    // `allocated` is the paid money that is allocated to this month's rent. But once a clerk has verified the partner's
    // bill at the amount of our own bill, a month after the end has no rent, so nothing is allocated to it although it
    // was paid. For a rent-based bill, which pays only its own month, the bill's paid amount is therefore used if it is
    // higher.
    const ofBill = bill?.paymentBasis === 'RENT' ? amount(bill.paid).minus(bill.writtenOff) : allocated;
    const beyond = maxOfZeroAnd((ofBill.greaterThan(allocated) ? ofBill : allocated).minus(kept));
    return beyond.isZero() ? [] : { ...of, amount: moneyText(beyond), isWhole: kept.isZero() };
  });
}

export interface PaidBeyondEnd {
  readonly amount: string;
  readonly months: string[];
}

export function sumUpPaid(paid: readonly PaidMonth[]): PaidBeyondEnd {
  return {
    amount: moneyText(sumOf(paid.map((one) => one.amount))),
    months: [...new Set(paid.map(({ month }) => month))],
  };
}
