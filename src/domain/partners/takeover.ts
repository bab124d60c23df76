/** A takeover is a change from "the partner pays" to "we pay". The setting has no date, so it applies to all months (FLW-1). */
import { dueMonthOf, type PaymentCycle } from '../ledger/payment-terms.ts';

/** Whether the partner may have paid this month itself: it is over, or was due in advance. */
export function isBeforeTakeover(cycle: PaymentCycle | null, month: string, takeoverMonth: string): boolean {
  return month < takeoverMonth || (dueMonthOf(cycle, month) ?? month) < takeoverMonth;
}
