/**
 * Tracks how long a partner has been behind with its proposals (OWE-12).
 *
 * Payments are allocated to the oldest rent first. So after one forgotten proposal, the unpaid rent always belongs to
 * the newest month, and never looks overdue. It is therefore aged by the *shortfall*: the rent that was due when a bill
 * arrived, and that neither this bill nor an earlier bill has proposed.
 */

import { isAgreed } from '../ledger/earnings.ts';
import { dueMonthOf } from '../ledger/payment-terms.ts';
import { type Amount, amount } from '../money.ts';
import { allowanceOf, mappingOf, type RoofBill, type RoofBooks } from './roof-books.ts';
import type { Rents } from './take-rent.ts';

const IDLE_BILLS = 3;
/**
 * A bill is "idle" if it lowers the shortfall by no more than this. After `IDLE_BILLS` idle bills in a row, clerks must
 * act.
 */
const IDLE_YUAN = 1;
const NOTHING = amount(null);

export interface Shortfall {
  /**
   * The due rent that the partner has not asked for now, less the amount that was already missing before the partner
   * fell behind. If 100 yuan were always missing and now 300 are, this is 200.
   */
  readonly amount: Amount;
  /** The month of the bill with which the partner fell behind. */
  readonly month: string;
  /** The due month of the oldest rent that was still unproposed after that bill. */
  readonly dueMonth: string;
}

interface Rise extends Omit<Shortfall, 'amount'> {
  readonly before: Amount;
  /** The index of the bill with which the shortfall rose. */
  readonly at: number;
}

/** Returns the shortfall of this owner and partner if it needs a clerk's action, and otherwise null. */
export function findOpenShortfall(
  books: RoofBooks,
  allRents: Rents,
  of: Readonly<Record<'ownerId' | 'partnerOrgId', string>>,
): Shortfall | null {
  const bills = books.bills.filter((bill) => bill.partnerOrgId === of.partnerOrgId && isAgreed(bill));
  const rents = allRents.filter(
    ({ ownerId, partnerOrgId, kind }) =>
      ownerId === of.ownerId && partnerOrgId === of.partnerOrgId && (kind === 'PLAIN' || kind === 'OPENING'),
  );
  let level = NOTHING;
  let rises: Rise[] = [];
  let open: Rise | undefined;
  let lastLowered = -1;
  for (const [at, bill] of bills.length > IDLE_BILLS ? bills.entries() : []) {
    const { sum, dueMonth } = sumLeftBy(books, rents, bill);
    if (level.minus(sum).greaterThan(IDLE_YUAN)) lastLowered = at;
    if (sum.greaterThan(level)) rises.push({ before: level, at, month: bill.month, dueMonth });
    rises = rises.filter(({ before }) => sum.greaterThan(before));
    level = sum;
    if (open !== undefined && rises.includes(open)) continue;
    const isIdle = rises.length > 0 && at - Math.max(lastLowered, rises[0]!.at) >= IDLE_BILLS;
    // `rises` are the increases of the missing rent that the partner has not made up for yet. A partner that always
    // asks for each month's rent one bill late has an old rise that never goes away, and that needs no action. So
    // prefer the first rise since the missing rent last fell, and report only what has been missed from that rise on.
    open = isIdle ? (rises.find((one) => one.at > lastLowered) ?? rises[0]) : undefined;
  }
  return open === undefined ? null : { ...open, amount: level.minus(open.before) };
}

function sumLeftBy(books: RoofBooks, rents: Rents, bill: RoofBill): { sum: Amount; dueMonth: string } {
  const cycle = mappingOf(books, bill.partnerOrgId)?.cycle ?? null;
  const left = rents.flatMap(({ month, uncovered, covers }) => {
    const dueMonth = dueMonthOf(cycle, month) ?? month;
    if (month > bill.month || dueMonth > bill.cameMonth) return [];
    const sum = covers
      .filter(
        ({ source }) => source.kind !== 'DEBT' && source.kind !== 'GIVEN_UP' && source.month > bill.month,
      )
      .reduce((all, one) => all.plus(one.amount), uncovered);
    return sum.isZero() ? [] : { sum, dueMonth };
  });
  const sum = left.reduce((all, one) => all.plus(one.sum), NOTHING);
  return {
    sum: sum.greaterThan(allowanceOf(books, bill)) ? sum : NOTHING,
    dueMonth: left[0]?.dueMonth ?? bill.month,
  };
}
