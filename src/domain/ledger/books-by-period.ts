/**
 * Splits a station's books at each change of owner or project company, so that no proposal pays the rent of one period
 * to another (AMT-10).
 */
import { type Amount, amount, lesserOf, maxOfZeroAnd, moneyText, sumOf } from '../money.ts';
import { addMonths, earlierMonth } from '../month.ts';
import {
  type CheckedBill,
  isUpTo,
  type PeriodBooks,
  type StationBooks,
  sumByMonth,
  sumOfRests,
  sumWhere,
} from './earned-sums.ts';
import { worthOf } from './worth.ts';

export function asOnePeriod(books: StationBooks): PeriodBooks {
  return {
    ...books,
    fromMonth: null,
    toMonth: null,
    hasProposals: books.bills.some(({ paymentBasis }) => paymentBasis === 'PROPOSAL'),
    ourLastMonth: books.ourRents.at(-1)?.month ?? null,
  };
}

/** @returns at least one period, oldest first */
export function periodsOf(books: StationBooks): PeriodBooks[] {
  const whole = asOnePeriod(books);
  const { periodStarts, ourRents, bills } = books;
  if (periodStarts.length === 0) return [whole];
  // Apart from kept excesses, the opening balance was earned before the first stored month.
  const stored = [...ourRents, ...bills].map(({ month }) => month);
  const openingMonth = addMonths(stored.reduce(earlierMonth, books.currentMonth), -1);
  const entered = amount(books.opening).minus(sumOf(bills.map(({ kept }) => kept)));
  const periods = [null, ...periodStarts].map((fromMonth, at): PeriodBooks => {
    const next = periodStarts[at];
    const includes = ({ month }: { readonly month: string }) =>
      (fromMonth === null || month >= fromMonth) && (next === undefined || month < next);
    const kept = sumOf(bills.filter(includes).map((bill) => bill.kept));
    return {
      ...whole,
      fromMonth,
      toMonth: next === undefined ? null : addMonths(next, -1),
      opening: moneyText(includes({ month: openingMonth }) ? kept.plus(entered) : kept),
      ourRents: ourRents.filter(includes),
      bills: bills.filter(includes),
      payments: books.payments.filter(includes),
    };
  });
  for (const at of periods.keys()) spreadPayments(periods, at);
  return periods;
}

/**
 * A change can be recorded after a proposal has paid several months. Those months stay paid, in whichever period they
 * lie now. So what a period's proposals have taken beyond its own rent counts against the rent that they could reach:
 * the unpaid rent of earlier periods, and months that were paid in advance. An overpayment or an approved excess
 * stays in its period.
 */
function spreadPayments(periods: PeriodBooks[], at: number): void {
  const taking = periods[at]!.bills.filter(
    (bill) => bill.paymentBasis === 'PROPOSAL' && (bill.isInOrder || amount(bill.paid).greaterThan(0)),
  );
  for (const { month } of taking) {
    const own = periods[at]!;
    const upTo = own.bills.filter((bill) => bill.month <= month);
    const bill = upTo.at(-1)!;
    const owed = upTo.reduce((sum, one) => sum.plus(knownExcessOf(one)), amount(null));
    const ordered = sumOfRests(bill.isInOrder ? [bill] : []);
    const short = amount(sumByMonth(own, month, amount(null)).available)
      .plus(owed)
      .negated();
    const paidBeyond = lesserOf(
      maxOfZeroAnd(short),
      lesserOf(maxOfZeroAnd(amount(bill.paid)), worthOf(bill)),
    );
    const orderedBeyond = lesserOf(ordered, maxOfZeroAnd(short.plus(ordered)));
    const reach = sumByMonth({ ...own, toMonth: null }, month, amount(null)).upToMonth;
    const spread = takeFromOthers(periods, at, paidBeyond.plus(orderedBeyond), reach);
    // A bill in an order gets nothing from other periods, so it is still held when the list is made.
    periods[at] = withPayment(own, month, lesserOf(spread, paidBeyond).negated());
  }
}

function knownExcessOf(bill: CheckedBill): Amount {
  const overpaid = maxOfZeroAnd(amount(bill.paid).minus(worthOf(bill)));
  return bill.approval === null || bill.approval.keepsExcess ? overpaid : overpaid.plus(bill.approval.excess);
}

/** @param reach the last month whose rent the proposal could pay @returns how much the other periods have covered */
function takeFromOthers(periods: PeriodBooks[], at: number, wanted: Amount, reach: string | null): Amount {
  let left = wanted;
  for (const [index, other] of periods.entries()) {
    if (index === at || left.isZero()) continue;
    const month = index < at ? other.toMonth! : other.fromMonth!;
    const unpaid =
      index < at
        ? amount(sumByMonth(other, month, amount(null)).available)
        : sumWhere(other.ourRents, (one) => isUpTo(one, reach));
    const taken = lesserOf(left, maxOfZeroAnd(unpaid));
    periods[index] = withPayment(other, month, taken);
    left = left.minus(taken);
  }
  return wanted.minus(left);
}

function withPayment(books: PeriodBooks, month: string, paid: Amount): PeriodBooks {
  return paid.isZero()
    ? books
    : { ...books, payments: [...books.payments, { month, amount: moneyText(paid) }] };
}

/** The books after the kept excess of this month's bill, and with it the opening balance, has changed by `change`. */
export function withKept(books: StationBooks, month: string, change: Amount): StationBooks {
  return {
    ...books,
    opening: moneyText(change.plus(books.opening)),
    bills: books.bills.map((bill) =>
      bill.month === month ? { ...bill, kept: moneyText(change.plus(bill.kept)) } : bill,
    ),
  };
}
