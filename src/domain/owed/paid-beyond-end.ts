/**
 * Finds the rent that was paid for months after the end of a lease or of a station mapping (HAP-11). A paid rent-based
 * bill counts as earned until it gets a new verdict, so the owner's account alone would not show this money.
 */
import { type Amount, amount, maxOfZeroAnd, moneyText, sumOf } from '../money.ts';
import { daysOf } from '../month.ts';
import { lastDayOf, type PlanRow, rentOfMonth } from '../rent-plans/rent-plan.ts';
import { coverRents } from './cover.ts';
import { billOf, isSameMonth, ourBillOf, type PartnerMonth, type RoofBooks } from './roof-books.ts';

export interface PaidMonth extends PartnerMonth {
  readonly amount: string;
  /** False for the month in which a lease ends before the last day. */
  readonly isWhole: boolean;
}

/** The part of a month's rent that lies before the end. Null if all of it does. */
type RentBeforeEnd = (of: PartnerMonth) => Amount | null;

export function listPaidAfterLease(books: RoofBooks, rows: readonly PlanRow[]): PaidMonth[] {
  return listPaid(books, beforeEndOfLease(rows));
}

/** As long as another partner's mapping runs or will begin, the lease goes on, and the rent is the owner's. */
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
  /** Our bill still says that the whole month has rent, so a verdict at our amount would change nothing. */
  readonly hasOurBill: boolean;
}

/** @param rows the station's rent plan; empty if it has none */
export function listUndecidedAfterEnd(books: RoofBooks, rows: readonly PlanRow[]): UndecidedMonth[] {
  const [ofMapping, ofLease] = [beforeEndOfMapping(books), beforeEndOfLease(rows)];
  return listPaid(books, (of) => ofMapping(of) ?? ofLease(of)).flatMap((one) => {
    const bill = billOf(books, one);
    const hasOurBill = one.isWhole && amount(ourBillOf(books, one)?.rent).greaterThan(0);
    const lacksVerdict = bill?.paymentBasis === 'RENT' && bill.verdict === 'NOT_VERIFIED';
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
    // If a bill was paid at our amount, its month has no rent any more, and its payment is allocated to nothing.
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
