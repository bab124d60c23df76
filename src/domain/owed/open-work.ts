/**
 * Decides from which month an open item needs a clerk's action, and so appears in the inbox. The code calls such an
 * item "open work" (OWE-5).
 */

import { isAgreed } from '../ledger/earnings.ts';
import { dueMonthOf } from '../ledger/payment-terms.ts';
import { addMonths, earlierMonth, laterMonth } from '../month.ts';
import { spansOf } from '../stations/mapping-period.ts';
import type { OwedReason } from './owed-words.ts';
import {
  awaitsVerdict,
  billOf,
  isByRent,
  mappingOf,
  type PartnerMonth,
  type RoofBooks,
} from './roof-books.ts';

interface OfOwner extends PartnerMonth {
  readonly ownerId: string;
  readonly reason: OwedReason;
  readonly isUnderWay?: boolean;
}

/** A partner without a payment cycle may wait this many months, and then propose a whole quarter's rent at once. */
const BILLS_WITHOUT_CYCLE = 3;

/**
 * The month from which the item appears in the inbox. Null if the normal payment run is expected to clear the item, or
 * if the item needs no action.
 */
export function workMonthOf(books: RoofBooks, item: OfOwner, dueMonth: string): string | null {
  switch (item.reason) {
    case 'PAID_TO_OTHER_OWNER':
      return item.isUnderWay ? null : AT_ONCE;
    case 'BILL_OVERPAID':
      return AT_ONCE;
    case 'NOT_PROPOSED':
      return wasPassedOver(books, item, dueMonth) ? dueMonth : endOfTime(books, item, dueMonth);
    case 'FROZEN':
    case 'NO_BILL':
    case 'ADVANCE':
      return endOfTime(books, item, dueMonth);
    case 'PAID_TOO_MUCH':
      return isRecovered(books, item) || awaitsVerdict(books, item)
        ? endOfTime(books, item, dueMonth)
        : AT_ONCE;
    default:
      return null;
  }
}

const AT_ONCE = '0000-01';

/**
 * Whether the owner's debt will be recovered without a clerk. That is so if the station's newest bill is a proposal
 * (the partner proposes the amount to pay), and the lease still has months to bill. A proposal is paid only up to the
 * rent earned less the owner's debt, so the next proposals must be lower by the debt.
 */
function isRecovered(books: RoofBooks, item: PartnerMonth): boolean {
  return !isByRent(books, books.bills.at(-1) ?? item) && !isLeaseBilledToEnd(books, item);
}

/**
 * Whether the lease's last month has a bill. No further rent will then be added to the account, even if that month is
 * still in the future.
 */
function isLeaseBilledToEnd(books: RoofBooks, { partnerOrgId }: PartnerMonth): boolean {
  const lastMonth = mappingOf(books, partnerOrgId)?.leaseLastDay?.slice(0, 7);
  if (lastMonth === undefined) return false;
  const carried = { month: books.carried?.toMonth ?? '' };
  return [carried, ...books.ourBills, ...books.bills].some(({ month }) => month >= lastMonth);
}

/**
 * Whether the partner should have proposed this month's rent by now, because the bill that was expected to include the
 * rent, or a later bill, is verified or paid. For a rent-based month, that is the month's own bill.
 */
function wasPassedOver(books: RoofBooks, { partnerOrgId, month }: PartnerMonth, dueMonth: string): boolean {
  const own = billOf(books, { partnerOrgId, month });
  if (own?.paymentBasis === 'RENT' && isAgreed(own)) return true;
  const { cycle = null } = mappingOf(books, partnerOrgId) ?? {};
  const turn = cycle === null || cycle === 'LAST_BILL' ? addMonths(month, BILLS_WITHOUT_CYCLE) : dueMonth;
  return books.bills.some(
    (bill) => bill.partnerOrgId === partnerOrgId && bill.month >= turn && isAgreed(bill),
  );
}

/**
 * The month from which no further bill is expected for this owner from this partner, because the house was sold or the
 * partner no longer operates the station. Null if neither has happened.
 *
 * If the bill of the owner's last month is verified or paid, this is the month in which that rent is due. Otherwise the
 * partner gets one more month, counted from the due month or from the month after the owner's last, whichever is later.
 * For example, if the last month is July and its rent is due in August, the result is August with a verified bill, and
 * September without one.
 */
function endOfTime(books: RoofBooks, item: OfOwner, dueMonth: string): string | null {
  const { partnerOrgId, ownerId, month } = item;
  const owner = books.owners.find((one) => one.ownerId === ownerId);
  const mapping = mappingOf(books, partnerOrgId);
  if (owner === undefined || mapping === undefined) return AT_ONCE;
  const spans = spansOf(mapping);
  const span = spans.findLast(({ activeFromMonth }) => activeFromMonth <= month) ?? spans[0]!;
  const ends = [owner.toMonth, span.activeToMonth].filter((end) => end !== null);
  if (ends.length === 0) return null;
  const last = ends.reduce(earlierMonth);
  const due = laterMonth(dueMonthOf(mapping.cycle, last) ?? last, dueMonth);
  const bill = billOf(books, { partnerOrgId, month: last });
  return bill !== undefined && isAgreed(bill) ? due : addMonths(laterMonth(due, addMonths(last, 1)), 1);
}
