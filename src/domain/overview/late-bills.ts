/** Decides when a bill that has not arrived is late (INB-5). */
import { cutOffOf, type PaymentCycle } from '../ledger/payment-terms.ts';
import { addMonths, earlierMonth } from '../month.ts';
import type { CountedMonth } from './month-counts.ts';
import { type Bills, sumOfBills } from './today.ts';

/** The last month whose bill should have arrived: the month has ended, and its rent is due. */
export function lastExpectedMonthOf(cycle: PaymentCycle | null, currentMonth: string): string {
  const lastEnded = addMonths(currentMonth, -1);
  return earlierMonth(lastEnded, cutOffOf(cycle, currentMonth, null) ?? lastEnded);
}

/** @param partnerOrgId left out for all partners */
export function lateBillsOf(
  { month, figures }: Pick<CountedMonth, 'month' | 'figures'>,
  currentMonth: string,
  partnerOrgId?: string,
): Bills {
  return sumOfBills(
    figures.missingByCycle
      .filter((one) => partnerOrgId === undefined || one.partnerOrgId === partnerOrgId)
      .filter(({ cycle }) => month <= lastExpectedMonthOf(cycle, currentMonth)),
  );
}
