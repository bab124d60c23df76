/**
 * Splits a station's books at each change of owner or project company, so that no proposal pays the rent of one period
 * to another (AMT-10).
 */
import { type Amount, amount, lesserOf, maxOfZeroAnd, moneyText, sumOf } from '../money.ts';
import { addMonths, laterMonth } from '../month.ts';
import {
  isOpen,
  type OrderedBill,
  type PeriodBooks,
  type StationBooks,
  type StationHistory,
  sumByMonth,
  sumOfRests,
  sumWhere,
} from './earned-sums.ts';
import { lastBillMonthOf } from './payment-terms.ts';
import { remainderOf } from './worth.ts';

const NOTHING = amount(null);

export function asOnePeriod(books: StationBooks): PeriodBooks {
  return {
    ...books,
    fromMonth: null,
    toMonth: null,
    hasProposals:
      books.carried?.hasProposals || books.bills.some(({ paymentBasis }) => paymentBasis === 'PROPOSAL'),
    ourLastMonth: books.ourRents.at(-1)?.month ?? null,
  };
}

/** @returns at least one period, oldest first */
export function periodsOf(books: StationBooks): PeriodBooks[] {
  const { history } = books;
  if (history === null) return [asOnePeriod(books)];
  const periods = splitByMonth(books, history);
  // A change can be recorded after a proposal has paid several months. Those months must not be paid again.
  const reached = periods.map(() => '');
  for (const order of listOrders(books, history)) {
    const payee = moveToPayee(periods, history, order);
    reached[payee] = laterMonth(reached[payee]!, lastBillMonthOf(books.cycle, order.month));
  }
  for (const [at, month] of reached.entries()) coverLaterMonths(periods, at, month);
  return periods;
}

/** Whether money counts as paid in another period than that of its month, or of the owner who got it. */
export function splitsPayments(
  { history, payments }: StationBooks,
  periods: readonly PeriodBooks[],
): boolean {
  if (history === null) return false;
  const ownerIn = (month: string) => history.periods[indexOfMonth(history.periods, month)]!.ownerId;
  return (
    periods.some((period) => period.payments.some((one) => !payments.includes(one))) ||
    history.orders.some(
      ({ month, paid, ownerId }) => amount(paid).greaterThan(0) && ownerId !== ownerIn(month),
    )
  );
}

function splitByMonth(books: StationBooks, { periods, openingMonth }: StationHistory): PeriodBooks[] {
  const entered = amount(books.opening).minus(sumOf(books.bills.map(({ kept }) => kept)));
  return periods.map(({ fromMonth }, at) => {
    const includes = ({ month }: { readonly month: string }) => indexOfMonth(periods, month) === at;
    const next = periods[at + 1]?.fromMonth;
    const bills = books.bills.filter(includes);
    const kept = sumOf(bills.map((bill) => bill.kept));
    return {
      ...asOnePeriod(books),
      fromMonth,
      toMonth: next == null ? null : addMonths(next, -1),
      opening: moneyText(includes({ month: openingMonth }) ? kept.plus(entered) : kept),
      ourRents: books.ourRents.filter(includes),
      bills,
      payments: books.payments.filter(includes),
    };
  });
}

function indexOfMonth(periods: StationHistory['periods'], month: string): number {
  return periods.findLastIndex(({ fromMonth }) => fromMonth === null || fromMonth <= month);
}

/** Oldest first. A proposal that was paid outside Rooftally counts as an order of the period before its month's. */
function listOrders({ bills }: StationBooks, { periods, orders }: StationHistory): OrderedBill[] {
  const outside = bills.flatMap(({ month, paid, paymentBasis }) => {
    const rest = amount(paid).minus(
      sumOf(orders.filter((one) => one.month === month).map((one) => one.paid)),
    );
    const parties = periods[Math.max(0, indexOfMonth(periods, month) - 1)]!;
    return paymentBasis === 'PROPOSAL' && rest.greaterThan(0)
      ? { ...parties, month, amount: moneyText(rest), paid: moneyText(rest), isLocked: false }
      : [];
  });
  return [...orders, ...outside].toSorted((one, other) => one.month.localeCompare(other.month));
}

/** The period with the order's owner and company, or else with its owner. Of several, the one nearest to its month. */
function indexOfPayee(periods: StationHistory['periods'], order: OrderedBill): number {
  const own = indexOfMonth(periods, order.month);
  const owners = [...periods.keys()]
    .filter((at) => periods[at]!.ownerId === order.ownerId)
    .sort((one, other) => Math.abs(one - own) - Math.abs(other - own));
  return owners.find((at) => periods[at]!.projectCompanyId === order.projectCompanyId) ?? owners[0] ?? own;
}

/**
 * An order may pay another period than that of its month. What it asks beyond the rent of its month's period then
 * belongs to the payee's period, and the bank's money goes there first. The rest stays with its month.
 * @returns the index of the payee's period
 */
function moveToPayee(periods: PeriodBooks[], history: StationHistory, order: OrderedBill): number {
  const { month } = order;
  const [from, to] = [indexOfMonth(history.periods, month), indexOfPayee(history.periods, order)];
  if (from === to) return to;
  const own = periods[from]!;
  // Refunds, offsets and write-offs have lowered what counts as paid for the month.
  const paidForMonth = sumWhere(own.payments, (one) => one === month);
  const stillPaidOf = (orders: readonly OrderedBill[]) =>
    maxOfZeroAnd(lesserOf(sumOf(orders.map((one) => one.paid)), paidForMonth));
  const paid = stillPaidOf([order]);
  // An order of 100 that has paid 35 asked for no more than the rent, even after a later order has paid the other 65.
  const at = history.orders.indexOf(order);
  const later = at < 0 ? [] : history.orders.slice(at + 1).filter((one) => one.month === month);
  const before = withoutPaid(own, month, stillPaidOf([order, ...later]).minus(paid));
  const earned = maxOfZeroAnd(unpaidUpTo(before, month, order).plus(paid));
  const beyond = maxOfZeroAnd(amount(order.amount).minus(earned));
  const moved = lesserOf(beyond, paid);
  periods[from] = withPayment(own, month, moved.negated());
  // An order that has not paid yet only claims the payee's rent. Its bill is still held when the list is made.
  periods[to] = withPayment(
    periods[to]!,
    periods[to]!.toMonth ?? periods[to]!.fromMonth!,
    order.isLocked ? beyond : moved,
  );
  return to;
}

/** A period's payments beyond its rent cover the unpaid rent of the later months that its orders could reach. */
function coverLaterMonths(periods: PeriodBooks[], at: number, reached: string): void {
  const own = periods[at]!;
  if (own.toMonth === null || reached <= own.toMonth) return;
  const { available, paid } = sumByMonth({ ...own, cycle: null }, own.toMonth, NOTHING);
  // A debt from deductions or the opening balance has paid no month, so it stays with its period.
  const short = lesserOf(amount(available).negated(), amount(paid));
  const ordered = sumOfRests(own.bills.filter(({ isInOrder }) => isInOrder));
  let left = maxOfZeroAnd(short.plus(ordered));
  let covered = NOTHING;
  for (const [index, later] of periods.entries()) {
    if (index <= at || later.fromMonth! > reached) continue;
    const unpaid = unpaidUpTo({ ...later, cycle: null }, reached);
    const taken = lesserOf(left, maxOfZeroAnd(unpaid));
    periods[index] = withPayment(later, later.fromMonth!, taken);
    [left, covered] = [left.minus(taken), covered.plus(taken)];
  }
  periods[at] = withPayment(own, own.toMonth, lesserOf(covered, maxOfZeroAnd(short)).negated());
}

/**
 * What the period has earned up to this month, less its payments. Kept excesses of later bills, and those that are still
 * to be paid, are left out: the seller's order cannot have paid the 30 that the buyer was granted afterwards.
 * @param order an order for this month. A kept excess that it asks for counts, even if it is not paid yet.
 */
function unpaidUpTo(books: PeriodBooks, month: string, order?: OrderedBill): Amount {
  const stillAsked = amount(order?.amount).minus(amount(order?.paid));
  let unpaid = amount(sumByMonth(books, month, NOTHING).available);
  for (const bill of books.bills.filter(({ kept }) => !amount(kept).isZero())) {
    const [kept, rest] = [amount(bill.kept), remainderOf(bill)];
    const isAsked = bill.month === month && rest.lessThanOrEqualTo(stillAsked);
    if (bill.month > month) unpaid = unpaid.minus(kept);
    else if (isOpen(bill) && !isAsked) unpaid = unpaid.minus(lesserOf(kept, rest));
  }
  return unpaid;
}

/** The books before this amount was paid for the month's bill. */
function withoutPaid(books: PeriodBooks, month: string, paid: Amount): PeriodBooks {
  const bills = books.bills.map((bill) =>
    bill.month === month ? { ...bill, paid: moneyText(amount(bill.paid).minus(paid)) } : bill,
  );
  return withPayment({ ...books, bills }, month, paid.negated());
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
