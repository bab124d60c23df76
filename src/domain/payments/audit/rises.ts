/** Tells the concerns that only say that more rent is owed. They cannot make a checked amount too high (AUD-3, OBS-4). */

import { amount } from '../../money.ts';
import type { Concern } from './concern.ts';

type Figures = Pick<Concern, 'cause' | 'was' | 'now'>;

/**
 * The approver has confirmed 100 against a plan of 30. A plan of 50 is then no news, but a plan of 20 is.
 * @param confirmed the concerns of the same bill that the approver saw
 */
export function isWithinConfirmedPlan({ cause, was, now }: Figures, confirmed: readonly Figures[]): boolean {
  return (
    cause === 'PLAN' &&
    confirmed.some(
      (one) =>
        one.cause === 'PLAN' &&
        amount(one.was).lessThanOrEqualTo(amount(was)) &&
        amount(one.now).greaterThanOrEqualTo(amount(now)),
    )
  );
}

/**
 * A rise may be the reason why a bill passes the list's checks, so the list asks about it. A bill that is on the list
 * has passed them without the rise.
 */
export function isRise({ reason, cause, was, now }: Concern): boolean {
  if (reason === 'OUR_BILL_CHANGED' || reason === 'OUR_BILLS_LATE' || cause === 'OUR_RENT') return true;
  if (cause === 'NET_RENT') return was !== null && amount(was).greaterThan(amount(now));
  return cause === 'OPENING_BALANCE' && amount(now).greaterThan(amount(was));
}
