/**
 * A forgotten proposal moves forward, so the rent that is left is always young. Its age is that of the *shortfall*: the
 * rent that was due when a bill came, and that the bills up to this one leave unproposed (OWE-12).
 */

import { isAgreed } from '../ledger/earnings.ts';
import { dueMonthOf } from '../ledger/payment-terms.ts';
import { type Amount, amount } from '../money.ts';
import { allowanceOf, mappingOf, type RoofBill, type RoofBooks } from './roof-books.ts';
import type { Rents } from './take-rent.ts';

const IDLE_BILLS = 3;
/** A bill that lowers the shortfall by no more than this is idle. */
const IDLE_YUAN = 1;
const NOTHING = amount(null);

export interface Shortfall {
  /** By how much it exceeds what it was before it began. */
  readonly amount: Amount;
  /** The month of the bill with which it began. */
  readonly month: string;
  /** The due month of the oldest rent that this bill has left. */
  readonly dueMonth: string;
}

interface Rise extends Omit<Shortfall, 'amount'> {
  readonly before: Amount;
  /** The position of its bill. */
  readonly at: number;
}

/** @returns the shortfall of this owner and partner, if it is open work */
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
    // A partner that is always one bill behind has a lasting shortfall. Only what it has added since is its fault.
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
