/**
 * Gives the proposal check the earnings of the owner's account (AMT-4). While a bill waits for its verdict, the check
 * takes the higher of the accepted and the pushed deduction, because either may turn out to be true.
 */
import { amount, greaterOf, lesserOf, maxOfZeroAnd, moneyText, sumOf } from '../money.ts';
import type { CheckedBill, Deduction, MonthAmount, OurRent, StationBooks } from './earned-sums.ts';
import { earningsOf, isAgreed } from './earnings.ts';
import { countedOf, type OurAmounts } from './worth.ts';

type Bills = Pick<StationBooks, 'bills' | 'ourRents'>;

export function listDeductions(books: Bills): Deduction[] {
  const ofBills = books.bills.map((bill) => ({
    month: bill.month,
    rent: countedOf(bill).rent,
    amount: checkedDeductionOf(bill, oursIn(books, bill.month)),
  }));
  // These count once the partner has billed a later month.
  const unbilled = listUnbilledDeductions(books)
    .filter(({ month }) => books.bills.some((bill) => bill.month > month))
    .map(({ month, amount: rent, deduction }) => ({ month, rent, amount: deduction! }));
  return [...ofBills, ...unbilled];
}

/** Our bills that have a deduction, in months for which the partner has sent no bill. */
export function listUnbilledDeductions({ bills, ourRents }: Bills): OurRent[] {
  return ourRents.filter(
    ({ month, deduction }) => !amount(deduction).isZero() && !bills.some((bill) => bill.month === month),
  );
}

function checkedDeductionOf(bill: CheckedBill, ours: OurAmounts | undefined): string {
  const pushed = countedOf(bill).deduction ?? '0.00';
  const earned = earningsOf(bill, ours)?.deduction ?? '0.00';
  return bill.verdict === 'UNQUALIFIED' || amount(earned).greaterThan(pushed) ? earned : pushed;
}

/**
 * By how much RENT bills have earned more or less than our own bills: 30 if their 130 was accepted for our 100. Rent
 * above ours counts only as far as it is paid or deducted, so the check still holds that bill itself.
 */
export function listAcceptedDifferences(books: Bills): MonthAmount[] {
  return books.bills
    .filter((bill) => bill.paymentBasis === 'RENT' && isAgreed(bill))
    .map((bill) => {
      const ours = amount(oursIn(books, bill.month)?.rent);
      const { rent, deduction } = countedOf(bill);
      const limit = greaterOf(ours, sumOf([bill.paid, deduction]));
      const difference = lesserOf(amount(rent), limit).minus(ours);
      // A kept excess has put this part into the opening balance already.
      const kept = lesserOf(amount(bill.kept), maxOfZeroAnd(difference));
      return { month: bill.month, amount: moneyText(difference.minus(kept)) };
    });
}

/**
 * The amount that keeping a bill's excess adds to the opening balance. A kept amount replaces the bill's accepted
 * difference, so the part that counts already moves with it, and the earnings grow by exactly the excess (AMT-5).
 */
export function amountToKeep(books: Bills, month: string, excess: string): string {
  const accepted = listAcceptedDifferences(books).find((one) => one.month === month);
  return moneyText(maxOfZeroAnd(amount(accepted?.amount)).plus(excess));
}

/** Our rents with the accepted differences. */
export function listEarnedRents(books: Bills): MonthAmount[] {
  const byMonth = Map.groupBy([...books.ourRents, ...listAcceptedDifferences(books)], ({ month }) => month);
  return [...byMonth].map(([month, same]) => ({
    month,
    amount: moneyText(sumOf(same.map((one) => one.amount))),
  }));
}

function oursIn({ ourRents }: Bills, month: string): OurAmounts | undefined {
  const ours = ourRents.find((one) => one.month === month);
  return ours && { rent: ours.amount, deduction: ours.deduction ?? null, freeze: null };
}
