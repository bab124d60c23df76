/**
 * Splits a station's books at each change of owner or project company, so that no proposal pays the rent of one period
 * to another (AMT-10).
 *
 * Rents, deductions and payments belong to the period of their month. But a sale can be recorded after one proposal has
 * paid months of both owners. Such a payment is divided between the periods, so that no month is paid twice. The
 * examples are in yuan, with a rent of 100 in each month. A change of company works like a sale.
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

/** The whole station as one period, even if its owner or company has changed. */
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
  // For each period: the last month that the orders which count in it can have paid.
  const reached = periods.map(() => '');
  for (const order of listOrders(books, history)) {
    const payee = moveToPayee(periods, history, order);
    for (const at of [payee, indexOfMonth(history.periods, order.month)])
      reached[at] = laterMonth(reached[at]!, lastBillMonthOf(books.cycle, order.month));
  }
  for (const [at, month] of reached.entries()) coverLaterMonths(periods, at, month);
  return periods;
}

/** Whether the accounts differ from what the owners got: a payment was divided, or went to another month's owner. */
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

/** A kept excess goes to the period of its bill, and the rest of the opening balance to that of `openingMonth`. */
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

/**
 * Oldest month first. A proposal that was paid outside Rooftally has no recorded payee. It counts as an order for the
 * previous period: 300 for September, the buyer's first month, have then also paid the seller's July and August.
 */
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

/** The period with the order's owner and company, or else with its owner. If several fit, the nearest to its month. */
function indexOfPayee(periods: StationHistory['periods'], order: OrderedBill): number {
  const own = indexOfMonth(periods, order.month);
  const owners = [...periods.keys()]
    .filter((at) => periods[at]!.ownerId === order.ownerId)
    .sort((one, other) => Math.abs(one - own) - Math.abs(other - own));
  return owners.find((at) => periods[at]!.projectCompanyId === order.projectCompanyId) ?? owners[0] ?? own;
}

/**
 * Divides an order that pays the seller for a month of the buyer, or the other way round. For example, September's
 * order pays 300 to the seller, and then a sale from September is recorded. The buyer's period has earned 100, which
 * stay paid there. The other 200 count as paid in the seller's period. A part payment goes to the seller's period
 * first: of 150, all count there.
 * @returns the index of the payee's period
 */
function moveToPayee(periods: PeriodBooks[], history: StationHistory, order: OrderedBill): number {
  const { month } = order;
  const [from, to] = [indexOfMonth(history.periods, month), indexOfPayee(history.periods, order)];
  if (from === to) return to;
  const own = periods[from]!;
  const paid = stillPaidOf(own, month, [order]);
  let before = own;
  for (const [paidMonth, later] of Map.groupBy(listLaterOrders(history, order), (one) => one.month)) {
    const paidBefore = paidMonth === month ? paid : NOTHING;
    const orders = paidMonth === month ? [order, ...later] : later;
    before = withoutPaid(before, paidMonth, stillPaidOf(own, paidMonth, orders).minus(paidBefore));
  }
  const earned = maxOfZeroAnd(unpaidUpTo(before, month, order).plus(paid));
  const beyond = maxOfZeroAnd(amount(order.amount).minus(earned));
  const moved = lesserOf(beyond, paid);
  periods[from] = withPayment(own, month, moved.negated());
  // An unpaid order already counts against the seller's rent, so that no other bill takes it. The buyer's period gets no
  // credit for that, so the bill stays held and is left off the payment list.
  periods[to] = withPayment(
    periods[to]!,
    periods[to]!.toMonth ?? periods[to]!.fromMonth!,
    order.isLocked ? beyond : moved,
  );
  return to;
}

/**
 * The orders that were made after this one, for its month or an earlier one. They must not change how it is divided: an
 * order of 100 that has paid 35 asked for no more than the rent, even after a later order has paid the other 65.
 */
function listLaterOrders({ periods, orders }: StationHistory, order: OrderedBill): OrderedBill[] {
  const [position, payee] = [orders.indexOf(order), indexOfPayee(periods, order)];
  const paysFormerOwner = payee < indexOfMonth(periods, order.month);
  return orders.filter((other, at) =>
    other.month === order.month
      ? position >= 0 && at > position
      : // An order for a later owner was made after the sale was recorded.
        other.month < order.month && paysFormerOwner && indexOfPayee(periods, other) > payee,
  );
}

/** The payments of these orders for the month, limited to the amount that is left after refunds, offsets and write-offs. */
function stillPaidOf(books: PeriodBooks, month: string, orders: readonly OrderedBill[]): Amount {
  const paidForMonth = sumWhere(books.payments, (one) => one === month);
  return maxOfZeroAnd(lesserOf(sumOf(orders.map(({ paid }) => paid)), paidForMonth));
}

/**
 * Counts a period's payments above its own rent as paid in later periods, up to the month `reached`. For example, July's
 * order pays the quarter's 300 in advance, and then a sale from September is recorded. The seller has earned 200. The
 * other 100 count as the buyer's September, which is not paid again. Any amount left over is the seller's debt.
 */
function coverLaterMonths(periods: PeriodBooks[], at: number, reached: string): void {
  const own = periods[at]!;
  if (own.toMonth === null || reached <= own.toMonth) return;
  const { available, paid } = sumByMonth({ ...own, cycle: null }, own.toMonth, NOTHING);
  // Only money can have paid later months. With an opening balance of −120 and 180 paid, at most 180 are moved.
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
 * The period's earnings up to this month, less its payments. Kept excesses of later bills, and those that are still to
 * be paid, are left out: the seller's order cannot have paid an excess of 30 that was approved for the buyer afterwards.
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

/** Adds `change` to the kept excess of this month's bill, and to the opening balance. It may be negative. */
export function withKept(books: StationBooks, month: string, change: Amount): StationBooks {
  return {
    ...books,
    opening: moneyText(change.plus(books.opening)),
    bills: books.bills.map((bill) =>
      bill.month === month ? { ...bill, kept: moneyText(change.plus(bill.kept)) } : bill,
    ),
  };
}
