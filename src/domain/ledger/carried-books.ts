/**
 * Replaces the oldest months of a station's books by their sums, so that a refresh need not read them. This changes no
 * judgement (ACC-19). For example, June to August have 300 yuan of rent, 10 of deductions and 250 paid. From these three
 * sums, September's bill with a rent of 100 may propose 140.
 */
import { amount, moneyText } from '../money.ts';
import { addMonths, earlierMonth } from '../month.ts';
import { asOnePeriod, includesProposals } from './books-by-period.ts';
import { listAcceptedDifferences, listDeductions, listUnbilledDeductions } from './checked-earnings.ts';
import {
  type CarriedBills,
  cutOffIn,
  isOpen,
  type MonthAmount,
  type StationBooks,
  sumWhere,
} from './earned-sums.ts';
import { cutOffOf } from './payment-terms.ts';

export interface CarriedBooks {
  readonly toMonth: string;
  readonly sums: CarriedBills & {
    readonly ourRent: string;
    readonly ourLastMonth: string | null;
    readonly paid: string;
  };
}

/**
 * Whether the sums can be used. They cannot be divided again, so all their months must be due. Sums up to August are
 * useless in September if the cycle has changed to LAST_QUARTER, whose cut-off is then June.
 */
export function isWithinCutOff(
  { toMonth, sums }: CarriedBooks,
  { cycle, currentMonth }: Pick<StationBooks, 'cycle' | 'currentMonth'>,
): boolean {
  return toMonth <= (cutOffOf(cycle, currentMonth, sums.ourLastMonth) ?? '');
}

/**
 * Adds up as many months as possible, but none after `lastMonth` or the cut-off. It stops before the first bill that the
 * check needs by itself: one with an outstanding amount, an order or a kept excess, or ours with a deduction that the
 * partner has not billed. Shared books are never carried.
 * @returns null if this would carry no further bill
 */
export function carryBooks(books: StationBooks, lastMonth: string): CarriedBooks | null {
  const cutOff = books.shared === null ? cutOffIn(asOnePeriod(books), books.currentMonth) : null;
  if (cutOff === null) return null;
  const needed = books.bills.filter((bill) => isOpen(bill) || bill.isInOrder || !amount(bill.kept).isZero());
  const toMonth = [...needed, ...listUnbilledDeductions(books)]
    .map(({ month }) => addMonths(month, -1))
    .reduce(earlierMonth, earlierMonth(lastMonth, cutOff));
  const isCarried = (month: string) => month <= toMonth;
  const bills = books.bills.filter(({ month }) => isCarried(month));
  if (bills.length === 0) return null;
  const addTo = (sum: string | undefined, amounts: readonly MonthAmount[]) =>
    moneyText(sumWhere(amounts, isCarried).plus(amount(sum)));
  const sums = {
    deductions: addTo(books.carried?.deductions, listDeductions(books)),
    acceptedDifferences: addTo(books.carried?.acceptedDifferences, listAcceptedDifferences(books)),
    hasProposals: includesProposals({ ...books, bills }),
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
