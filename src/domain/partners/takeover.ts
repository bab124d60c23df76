/** A takeover is a change from "the partner pays" to "we pay". The setting has no date, so it applies to all months (FLW-1). */
import { cutOffOf, type PaymentCycle } from '../ledger/payment-terms.ts';
import { addMonths, laterMonth } from '../month.ts';

/** The partner may have paid every month that is over, or due on the day of the takeover. */
export function lastMonthBeforeTakeover(cycle: PaymentCycle | null, takeoverMonth: string): string {
  return laterMonth(addMonths(takeoverMonth, -1), cutOffOf(cycle, takeoverMonth, takeoverMonth)!);
}
