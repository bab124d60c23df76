/**
 * Once a station's oldest months are fully settled, their totals are stored ("carried forward"), so that later
 * calculations need not read those months again (OWE-9).
 */

import { isAgreed } from '../ledger/earnings.ts';
import { outstandingOf } from '../ledger/worth.ts';
import { amount, moneyText } from '../money.ts';
import { FIRST_OWNER } from '../stations/periods.ts';
import { advanceOf, calculateAccounts, type RoofAccounts } from './accounts.ts';
import type { Carried, RoofBooks } from './roof-books.ts';
import { isOffset } from './settled-payments.ts';

/**
 * Only a station with one owner, one partner and one project company, and without clerks' decisions, can carry months
 * forward. At other stations, an old payment may be allocated differently later, so all months are always read.
 */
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

/**
 * Whether the station's old months must be read one by one, and cannot be replaced by stored totals. That is so if the
 * partner pays its households itself, and we have nevertheless made a payment for the station. Unpaid rent under such a
 * partner is not ours to pay, so the stored totals leave it out. If our payment was for that rent, it would find no
 * rent in the totals, and would look like money that the owner owes us.
 */
export function needsAllMonths({ mappings, payments, carried }: RoofBooks): boolean {
  return mappings[0]!.paysItself && (payments.length > 0 || carried?.lastPayment != null);
}

/**
 * Replaces as many of the oldest months as possible by their totals ("carries them forward"). It stops before the first
 * month that has an open item other than rounding or an advance. If we pay this partner's households, it also stops
 * before the first bill that is in a payment order, has an amount left to pay, or is neither verified nor paid.
 * @returns the new totals; the stored totals if no further month can be added to them; null if this station must always
 *   be read in full
 */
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
  // An offset moves money that was overpaid for one month to another month. If a later month has received such money,
  // it may come from one of the old months, so their payments must still be read.
  if (books.payments.some((one) => isOffset(one) && one.month > toMonth)) return books.carried;
  const {
    accounts: [account],
    months,
  } = calculateAccounts(old);
  // A frozen amount is rent that must not be paid yet, so payments go to all other rent first. A payment that seems to
  // settle frozen rent when only the old months are read may therefore really pay a later month. So no further months
  // are replaced by totals if one of them has a frozen amount.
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
