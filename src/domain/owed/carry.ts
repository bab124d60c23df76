/** Replaces the oldest months of a station by their sums once its account is even, so that they are not read again (OWE-9). */

import { isAgreed } from '../ledger/earnings.ts';
import { outstandingOf } from '../ledger/worth.ts';
import { amount, moneyText } from '../money.ts';
import { FIRST_OWNER } from '../stations/periods.ts';
import { advanceOf, calculateAccounts, type RoofAccounts } from './accounts.ts';
import type { Carried, RoofBooks } from './roof-books.ts';
import { isOffset } from './settled-payments.ts';

/** Between owners, companies and partners, money counts across months, so such a station is always read whole. */
export function canCarry({
  owners,
  mappings,
  decisions,
  otherOwnerLimits,
}: Pick<RoofBooks, 'owners' | 'mappings' | 'decisions' | 'otherOwnerLimits'>): boolean {
  const hasOnePeriod =
    owners.length === 1 && mappings.length === 1 && mappings[0]!.companyChanges.length === 0;
  return hasOnePeriod && decisions.length === 0 && otherOwnerLimits === null;
}

/** The sums leave out the unpaid rent of a partner that pays itself, so a payment for that rent would look like a debt. */
export function needsAllMonths({ mappings, payments, carried }: RoofBooks): boolean {
  return mappings[0]!.paysItself && (payments.length > 0 || carried?.lastPayment != null);
}

/** @returns the sums up to the newest month before all open parts, or else those that the books have */
export function carryMonths(books: RoofBooks, { accounts }: RoofAccounts): Carried | null {
  if (!canCarry(books) || needsAllMonths(books) || accounts.length > 1) return null;
  const open = accounts[0]!.openItems.find(({ reason }) => reason !== 'ROUNDING' && reason !== 'ADVANCE');
  const unfinished = books.bills.find(
    (bill) =>
      !books.mappings[0]!.paysItself && (bill.isInOrder || !isAgreed(bill) || !outstandingOf(bill).isZero()),
  );
  const last = books.bills.findLast(({ month }) =>
    [open, unfinished].every((one) => !one || month < one.month),
  );
  if (last === undefined) return books.carried;
  const toMonth = last.month;
  const old = withMonths(books, (month) => month <= toMonth);
  // An offset against a later month may come from these.
  if (books.payments.some((one) => isOffset(one) && one.month > toMonth)) return books.carried;
  const {
    accounts: [account],
    months,
  } = calculateAccounts(old);
  // A frozen amount is allocated last, so its money may have to go to a later month first.
  if (months.some(({ freeze }) => !amount(freeze).isZero())) return books.carried;
  const isEven = account!.openItems.every(({ reason }) => reason === 'ROUNDING' || reason === 'ADVANCE');
  if (!isEven || old.payments.some(({ state }) => state !== 'PAID')) return books.carried;
  const { balance, lastPayment } = account!;
  return { toMonth, balance, lastPayment, advance: moneyText(advanceOf(old, FIRST_OWNER)) };
}

export function withCarried(books: RoofBooks, carried: Carried): RoofBooks {
  return { ...withMonths(books, (month) => month > carried.toMonth), carried };
}

function withMonths(books: RoofBooks, includes: (month: string) => boolean): RoofBooks {
  const only = <One extends { readonly month: string }>(all: readonly One[]) =>
    all.filter((one) => includes(one.month));
  return {
    ...books,
    ourBills: only(books.ourBills),
    bills: only(books.bills),
    payments: only(books.payments),
  };
}
