/** Replaces the oldest months of a station's books by their sums, where that changes no judgement (ACC-19). */
import { amount, moneyText, sumOf } from '../money.ts';
import { addMonths, earlierMonth } from '../month.ts';
import { asOnePeriod } from './books-by-period.ts';
import { type CarriedBills, cutOffIn, isOpen, type StationBooks, sumWhere } from './earned-sums.ts';
import { cutOffOf } from './payment-terms.ts';

export interface CarriedBooks {
  readonly toMonth: string;
  readonly sums: CarriedBills & {
    readonly ourRent: string;
    readonly ourLastMonth: string | null;
    readonly paid: string;
  };
}

/** Every sum of the check must include all carried months, so these must not reach beyond the cut-off. */
export function isWithinCutOff(
  { toMonth, sums }: CarriedBooks,
  { cycle, currentMonth }: Pick<StationBooks, 'cycle' | 'currentMonth'>,
): boolean {
  return toMonth <= (cutOffOf(cycle, currentMonth, sums.ourLastMonth) ?? '');
}

/**
 * Adds up as many months as possible, but none after `lastMonth`.
 * @returns null if this would carry no further bill
 */
export function carryBooks(books: StationBooks, lastMonth: string): CarriedBooks | null {
  const cutOff = cutOffIn(asOnePeriod(books), books.currentMonth);
  if (books.history !== null || cutOff === null) return null;
  const toMonth = books.bills
    .filter((bill) => isOpen(bill) || bill.isInOrder || !amount(bill.kept).isZero())
    .map(({ month }) => addMonths(month, -1))
    .reduce(earlierMonth, earlierMonth(lastMonth, cutOff));
  const isCarried = (month: string) => month <= toMonth;
  const bills = books.bills.filter(({ month }) => isCarried(month));
  if (bills.length === 0) return null;
  const sums = {
    deductions: moneyText(sumOf([books.carried?.deductions, ...bills.map((bill) => bill.deduction)])),
    hasProposals: asOnePeriod({ ...books, bills }).hasProposals,
    ourRent: moneyText(sumWhere(books.ourRents, isCarried)),
    ourLastMonth: books.ourRents.findLast(({ month }) => isCarried(month))?.month ?? null,
    paid: moneyText(sumWhere(books.payments, isCarried)),
  };
  return isWithinCutOff({ toMonth, sums }, books) ? { toMonth, sums } : null;
}

/** The books with these sums in place of the carried months. */
export function withCarried<Given extends StationBooks>(
  books: Given,
  { toMonth, sums }: CarriedBooks,
): Given {
  const isLater = ({ month }: { readonly month: string }) => month > toMonth;
  const ourRent = sums.ourLastMonth === null ? [] : [{ month: sums.ourLastMonth, amount: sums.ourRent }];
  return {
    ...books,
    carried: sums,
    bills: books.bills.filter(isLater),
    ourRents: [...ourRent, ...books.ourRents.filter(isLater)],
    payments: [{ month: toMonth, amount: sums.paid }, ...books.payments.filter(isLater)],
  };
}
