/** The books of a station, and what it has earned by them: by a bill's month, and by today (AMT-4, AMT-7). */
import { type Amount, amount, lesserOf, moneyText, sumOf } from '../money.ts';
import { earlierMonth, laterMonth } from '../month.ts';
import { isActive, type MappingPeriod } from '../stations/mapping-period.ts';
import { cutOffOf, type PaymentCycle } from './payment-terms.ts';
import { lacksProposal, remainderOf, type ValuedBill } from './worth.ts';

/** The figures that an approval covers. It ends when one of them grows (AMT-5). */
export interface ApprovedFigures {
  readonly worth: string;
  readonly overByMonth: string;
  readonly overByToday: string;
  /** The part of `overByToday` that no later cut-off will cover. */
  readonly overForGood: string;
}

export interface ProposalApproval extends ApprovedFigures {
  /** The excess that the clerk saw. */
  readonly excess: string;
  /** Whether the excess was added to the opening balance. */
  readonly keepsExcess: boolean;
  /** How much of the excess is still in the opening balance. */
  readonly kept: string;
  readonly by: string;
  /** ISO 8601. */
  readonly at: string;
  readonly reason: string;
}

export interface CheckedBill extends ValuedBill {
  readonly month: string;
  readonly isRejected: boolean;
  readonly isInOrder: boolean;
  readonly approval: ProposalApproval | null;
  /** The part of the opening balance that is a kept excess of this bill. */
  readonly kept: string;
}

export interface MonthAmount {
  readonly month: string;
  readonly amount: string;
}

/** Who gets the rent, and who pays it. */
export interface Parties {
  readonly ownerId: string;
  readonly projectCompanyId: string | null;
}

/** A bill in an order, with the parties that the order has kept. */
export interface OrderedBill extends Parties, MonthAmount {
  readonly paid: string;
  readonly isLocked: boolean;
}

export interface StationHistory {
  /** Oldest first. The first period has no first month. */
  readonly periods: readonly (Parties & { readonly fromMonth: string | null })[];
  /** The month whose owner has earned the opening balance. */
  readonly openingMonth: string;
  readonly orders: readonly OrderedBill[];
}

/** Stands for bills before all others that have no rest and are within the cut-off (ACC-19). */
export interface CarriedBills {
  readonly deductions: string;
  readonly hasProposals: boolean;
}

/** Everything that the books say about one partner at one of our stations. */
export interface StationBooks<Bill extends CheckedBill = CheckedBill> {
  readonly cycle: PaymentCycle | null;
  /** The month whose cut-off applies. */
  readonly currentMonth: string;
  readonly opening: string;
  /** The rents of our own bills, oldest first. */
  readonly ourRents: readonly MonthAmount[];
  /** Oldest first. */
  readonly bills: readonly Bill[];
  readonly carried?: CarriedBills;
  /** The paid amounts, as `counted-as-paid.ts` calculates them. */
  readonly payments: readonly MonthAmount[];
  /** Null if the station has never changed its owner or project company. */
  readonly history: StationHistory | null;
}

/** The part of a station's books that belongs to one owner and one project company (AMT-10). */
export interface PeriodBooks extends Omit<StationBooks, 'history'> {
  /** Null for the first period. */
  readonly fromMonth: string | null;
  /** Null for the last period. */
  readonly toMonth: string | null;
  /** Whether the station has a bill with the basis PROPOSAL, in any period. */
  readonly hasProposals: boolean;
  /** The month of our newest bill, in any period. */
  readonly ourLastMonth: string | null;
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
  /** The rests of other bills, which come first. */
  readonly claimed: string;
  readonly available: string;
}

export function isOpen(bill: CheckedBill): boolean {
  return (!bill.isRejected || bill.isInOrder) && !lacksProposal(bill) && !remainderOf(bill).isZero();
}

export function sumOfRests(bills: readonly CheckedBill[]): Amount {
  return bills.reduce((sum, bill) => sum.plus(remainderOf(bill)), amount(null));
}

export function sumByMonth(books: PeriodBooks, billMonth: string, claimed: Amount): EarnedSum {
  const upToMonth = laterMonth(billMonth, cutOffIn(books, billMonth) ?? billMonth);
  const deductions = sumOf(
    books.bills.filter(({ month }) => month <= billMonth).map((bill) => bill.deduction),
  );
  const paid = sumWhere(books.payments, (month) => month <= billMonth);
  return sumOfParts(books, upToMonth, deductions, paid, claimed);
}

/** Without claims, this is the household's account: `available` is the rent that is withheld (AMT-7). */
export function sumByToday(books: PeriodBooks, claimed: Amount = amount(null)): EarnedSum {
  const cutOff = cutOffIn(books, books.currentMonth);
  const uncoveredOf = (bill: CheckedBill) => amount(bill.deduction).minus(coveredDeductionOf(books, bill));
  const deductions = books.bills.reduce(
    (sum, bill) => sum.plus(isUpTo(bill.month, cutOff) ? amount(bill.deduction) : uncoveredOf(bill)),
    amount(null),
  );
  return sumOfParts(books, cutOff, deductions, sumOf(books.payments.map((one) => one.amount)), claimed);
}

/**
 * A deduction after the cut-off is first taken from the rent of its own month, which does not count yet. Of the two
 * sides' rents, the lower one applies: with a deduction of 150 and rents of 100 and 200, 100 are covered.
 */
function coveredDeductionOf({ ourRents }: PeriodBooks, { month, deduction, rent }: CheckedBill): Amount {
  const ours = ourRents.find((one) => one.month === month)?.amount ?? rent;
  return lesserOf(amount(deduction), lesserOf(amount(ours), amount(rent)));
}

/** What these months after the cut-off will add to the sum by today: 70 for our rent of 100 with a deduction of 30. */
export function netRentOf(books: PeriodBooks, includes: (month: string) => boolean): Amount {
  const rents = books.ourRents.filter(({ month }) => includes(month));
  return books.bills
    .filter((bill) => rents.some(({ month }) => month === bill.month))
    .reduce((sum, bill) => sum.minus(coveredDeductionOf(books, bill)), sumOf(rents.map((one) => one.amount)));
}

function sumOfParts(
  { opening, ourRents, fromMonth, toMonth, carried }: PeriodBooks,
  upToMonth: string | null,
  deductionsOfBills: Amount,
  paid: Amount,
  claimed: Amount,
): EarnedSum {
  const deductions = deductionsOfBills.plus(amount(carried?.deductions));
  const ourRent = sumWhere(ourRents, (month) => isUpTo(month, upToMonth));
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

/** A month that the mapping has given up is paid by the next partner, so its rent covers no proposal of this one. */
export function coveringRents(
  ourRents: readonly MonthAmount[],
  period: MappingPeriod,
  bills: readonly { readonly month: string; readonly partnerQueryStatus: string | null }[],
): MonthAmount[] {
  return ourRents.filter(
    ({ month }) =>
      month < period.activeFromMonth ||
      isActive(period, month) ||
      bills.some((one) => one.month === month && one.partnerQueryStatus !== 'UNQUALIFIED'),
  );
}
