/**
 * The books of a station, and the two sums that limit a proposal: what the station has earned by a bill's month, and by
 * today (AMT-4, AMT-7). The examples are in yuan.
 */

import { type Amount, amount, lesserOf, moneyText, sumOf } from '../money.ts';
import { earlierMonth, laterMonth } from '../month.ts';
import type { RoofBooks } from '../owed/roof-books.ts';
import { isActive, type MappingPeriod } from '../stations/mapping-period.ts';
import type { EarningBill } from './earnings.ts';
import { cutOffOf, type PaymentCycle } from './payment-terms.ts';
import { lacksProposal, outstandingOf } from './worth.ts';

/** The figures that an approval covers. It ends when one of the first three grows, or the excess does (AMT-5). */
export interface ApprovedFigures {
  readonly worth: string;
  /** By how much the bill's outstanding amount exceeds the sum by its month. */
  readonly overByMonth: string;
  /** By how much it exceeds the sum by today. */
  readonly overByToday: string;
  /** The part of `overByToday` that no later cut-off will cover. The excess is this or `overByMonth`, if larger. */
  readonly overForGood: string;
}

export interface ProposalApproval extends ApprovedFigures {
  /** The excess that the clerk saw. */
  readonly excess: string;
  /** Whether the excess was added to the opening balance. */
  readonly keepsExcess: boolean;
  /** How much of the excess is still in the opening balance. */
  readonly kept: string;
  /** It approves nothing any more, and is stored only for `kept`. */
  readonly isEnded?: true;
  readonly by: string;
  /** ISO 8601. */
  readonly at: string;
  readonly reason: string;
}

export interface CheckedBill extends EarningBill {
  readonly month: string;
  readonly isInOrder: boolean;
  readonly approval: ProposalApproval | null;
  /** The part of the opening balance that is a kept excess of this bill. */
  readonly kept: string;
  /** Set while an approval is added or ended: the part of `kept` that the bill's approval then has added. */
  readonly keptNow?: string;
}

export interface MonthAmount {
  readonly month: string;
  readonly amount: string;
}

export interface OurRent extends MonthAmount {
  readonly deduction?: string | null;
}

export interface Deduction extends MonthAmount {
  /** The rent of the bill that has the deduction. */
  readonly rent: string;
}

/** Replaces the oldest bills, which are due and have nothing left to pay (ACC-19). */
export interface CarriedBills {
  readonly deductions: string;
  readonly acceptedDifferences: string;
  readonly hasProposals: boolean;
}

/** Everything that the books say about one partner at one of our stations. */
export interface StationBooks<Bill extends CheckedBill = CheckedBill> {
  readonly cycle: PaymentCycle | null;
  /** The month whose cut-off applies. */
  readonly currentMonth: string;
  readonly opening: string;
  /** The rents of our own bills, oldest first. */
  readonly ourRents: readonly OurRent[];
  /** Oldest first. */
  readonly bills: readonly Bill[];
  readonly carried?: CarriedBills;
  /** The partner's own payments, unless the books are shared. In any order; a month can have several. */
  readonly payments: readonly MonthAmount[];
  /** An outstanding amount may exceed our books by this amount in all (OWE-7). */
  readonly allowance: string;
  /** Set if several owners, companies or partners, or a decision, have a part in the station's money (AMT-10). */
  readonly shared: { readonly roof: RoofBooks; readonly partnerOrgId: string } | null;
}

/** The part of a station's books that belongs to one owner and one project company (AMT-10). */
export interface PeriodBooks extends Omit<StationBooks, 'shared'> {
  /** In any order. At a station with proposals, they include the accepted differences of RENT bills. */
  readonly ourRents: readonly MonthAmount[];
  readonly deductions: readonly Deduction[];
  /** Null for the first period. */
  readonly fromMonth: string | null;
  /** Null for the last period. */
  readonly toMonth: string | null;
  /** Whether the station has a bill with the basis PROPOSAL, in any period. */
  readonly hasProposals: boolean;
  /** The month of our newest bill, in any period. */
  readonly ourLastMonth: string | null;
  /** Rent that its own bill may not pay, because it was given up or another bill pays it. It is among the payments too. */
  readonly taken: readonly MonthAmount[];
}

/** opening + ourRent − deductions − paid − claimed = available */
export interface EarnedSum {
  /** The first month that the sum covers; null unless the station had another owner or company before. */
  readonly fromMonth: string | null;
  /** The last month of `ourRent`; null if no month is due. */
  readonly upToMonth: string | null;
  readonly opening: string;
  readonly ourRent: string;
  readonly deductions: string;
  readonly paid: string;
  /** The outstanding amounts of other bills that have priority over this one. */
  readonly claimed: string;
  readonly available: string;
}

/** Whether the bill has an outstanding amount to judge. A rejected bill has one only while it is in an order. */
export function isOpen(bill: CheckedBill): boolean {
  return (
    (bill.verdict !== 'UNQUALIFIED' || bill.isInOrder) &&
    !lacksProposal(bill) &&
    !outstandingOf(bill).isZero()
  );
}

export function sumOfOutstanding(bills: readonly CheckedBill[]): Amount {
  return bills.reduce((sum, bill) => sum.plus(outstandingOf(bill)), amount(null));
}

/**
 * The most that the bill of this month may ask for. Later deductions and payments do not count, and later rent counts
 * only if the cycle pays it in advance: with 100 a month from July, July has 100, or 300 with QUARTER_AHEAD.
 */
export function sumByMonth(books: PeriodBooks, billMonth: string, claimed: Amount): EarnedSum {
  const upToMonth = laterMonth(billMonth, cutOffIn(books, billMonth) ?? billMonth);
  const deductions = sumWhere(books.deductions, (month) => month <= billMonth);
  const paid = sumWhere(books.payments, (month) => month <= billMonth);
  return sumOfParts(books, upToMonth, deductions, paid, claimed);
}

/**
 * The most that may be paid today: the rent up to today's cut-off, less the deductions and all payments. Without claims,
 * this is the household's account, and `available` is its withheld rent (AMT-7).
 */
export function sumByToday(books: PeriodBooks, claimed: Amount = amount(null)): EarnedSum {
  const cutOff = cutOffIn(books, books.currentMonth);
  const uncoveredOf = (one: Deduction) => amount(one.amount).minus(coveredDeductionOf(books, one));
  const deductions = books.deductions.reduce(
    (sum, one) => sum.plus(isUpTo(one.month, cutOff) ? one.amount : uncoveredOf(one)),
    amount(null),
  );
  return sumOfParts(books, cutOff, deductions, sumOf(books.payments.map((one) => one.amount)), claimed);
}

/**
 * A deduction after the cut-off is first taken from the rent of its own month, which does not count yet. Of the two
 * sides' rents, the lower one applies: with a deduction of 150 and rents of 100 and 200, 100 are covered.
 */
function coveredDeductionOf(
  { ourRents }: PeriodBooks,
  { month, amount: deduction, rent }: Deduction,
): Amount {
  const ours = ourRents.find((one) => one.month === month)?.amount ?? rent;
  return lesserOf(amount(deduction), lesserOf(amount(ours), amount(rent)));
}

/** The amount that these months will add to the sum by today once they are due: 70 for a rent of 100 less 30 deducted. */
export function netRentOf(books: PeriodBooks, includes: (month: string) => boolean): Amount {
  const rents = books.ourRents.filter(({ month }) => includes(month));
  return books.deductions
    .filter((one) => rents.some(({ month }) => month === one.month))
    .reduce((sum, one) => sum.minus(coveredDeductionOf(books, one)), sumOf(rents.map((one) => one.amount)));
}

function sumOfParts(
  { opening, ourRents, fromMonth, toMonth, carried, hasProposals }: PeriodBooks,
  upToMonth: string | null,
  deductionsOfBills: Amount,
  paid: Amount,
  claimed: Amount,
): EarnedSum {
  const deductions = deductionsOfBills.plus(amount(carried?.deductions));
  const carriedDifferences = amount(hasProposals ? carried?.acceptedDifferences : null);
  const ourRent = sumWhere(ourRents, (month) => isUpTo(month, upToMonth)).plus(carriedDifferences);
  return {
    fromMonth,
    upToMonth: upToMonth === null ? null : earlierMonth(upToMonth, toMonth ?? upToMonth),
    opening,
    ourRent: moneyText(ourRent),
    deductions: moneyText(deductions),
    paid: moneyText(paid),
    claimed: moneyText(claimed),
    available: moneyText(ourRent.plus(opening).minus(deductions).minus(paid).minus(claimed)),
  };
}

export function cutOffIn({ cycle, ourLastMonth }: PeriodBooks, month: string): string | null {
  return cutOffOf(cycle, month, ourLastMonth);
}

export function isUpTo(month: string, last: string | null): boolean {
  return last !== null && month <= last;
}

export function sumWhere(amounts: readonly MonthAmount[], includes: (month: string) => boolean): Amount {
  return sumOf(amounts.filter(({ month }) => includes(month)).map((one) => one.amount));
}

/**
 * Our rents that can cover this partner's proposals. Another partner pays the mapping's absent months and those after
 * its end: if it ends in August, September's 100 do not count, unless this partner has a bill for September that is not
 * rejected.
 */
export function coveringRents(
  ourRents: readonly OurRent[],
  period: MappingPeriod,
  bills: readonly { readonly month: string; readonly partnerQueryStatus: string | null }[],
): OurRent[] {
  return ourRents.filter(
    ({ month }) =>
      month < period.activeFromMonth ||
      isActive(period, month) ||
      bills.some((one) => one.month === month && one.partnerQueryStatus !== 'UNQUALIFIED'),
  );
}
