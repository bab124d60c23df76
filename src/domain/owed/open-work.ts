/** Says from which month a part of an account is open work for a clerk (OWE-5). */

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

/** Without a cycle, a partner may collect a quarter before it proposes. */
const BILLS_WITHOUT_CYCLE = 3;

/** @returns null if it waits for something other than time, or is nobody's work */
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

/** Proposals recover a debt by themselves from later rent, so the basis of the station's newest months decides. */
function isRecovered(books: RoofBooks, item: PartnerMonth): boolean {
  return !isByRent(books, books.bills.at(-1) ?? item) && !isLeaseBilledToEnd(books, item);
}

/** The account then has all rent of the lease, even if its last month is still to come. */
function isLeaseBilledToEnd(books: RoofBooks, { partnerOrgId }: PartnerMonth): boolean {
  const lastMonth = mappingOf(books, partnerOrgId)?.leaseLastDay?.slice(0, 7);
  if (lastMonth === undefined) return false;
  const carried = { month: books.carried?.toMonth ?? '' };
  return [carried, ...books.ourBills, ...books.bills].some(({ month }) => month >= lastMonth);
}

/** Whether the partner has had its turn to propose the rent. No later bill proposes what a RENT bill has left. */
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
 * The month in which the owner's time with the partner has ended: its last month is due and has a verified bill, or
 * should have had one a month ago. A bill is expected in the month after its own.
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
