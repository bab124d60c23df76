/** Divides counted months by the states of their bills, and by the reasons (CON-6). */
import { amount, maxOfZeroAnd, moneyText, sumOf } from '../money.ts';
import { BILL_STATES, showsReason } from '../obstacles/bill-state.ts';
import { OBSTACLE_CODES, type ObstacleCode, stateOf } from '../obstacles/obstacles.ts';
import type { CountedMonth, MonthFigures } from './month-counts.ts';
import { type Bills, billsLink, link, NO_BILLS, type ReceivedPart, sumOfBills } from './today.ts';

export function partOf({ parts }: MonthFigures, part: ReceivedPart): Bills {
  return sumOfBills(parts.filter(({ code }) => code === part));
}

/** @param obstacle null for the bills to pay */
export function billsOfReason({ reasons }: MonthFigures, obstacle: ObstacleCode | null): Bills {
  return sumOfBills(reasons.filter((one) => one.obstacle === obstacle));
}

export function sumByReason(months: readonly CountedMonth[], obstacle: ObstacleCode | null): Bills {
  return sumOfBills(months.map(({ figures }) => billsOfReason(figures, obstacle)));
}

/** The money of all months that a new selection would pay, and that which is blocked. */
export function toPayAndBlocked(months: readonly CountedMonth[]) {
  const reasons = OBSTACLE_CODES.filter((obstacle) => stateOf(obstacle) === 'BLOCKED')
    .map((obstacle) => ({ obstacle, ...sumByReason(months, obstacle), link: billsLink(null, { obstacle }) }))
    .filter(({ bills }) => bills > 0);
  return {
    toPay: { ...sumByReason(months, null), link: billsLink(null, { state: 'TO_PAY' }) },
    blocked: { ...sumOfBills(reasons), link: billsLink(null, { state: 'BLOCKED' }), reasons },
  };
}

/** All seven states, and the rent that is in none of them, because it is deducted or frozen. */
export function statesOf({ month, figures }: CountedMonth) {
  // The paid part of a bill counts as paid, also if the bill has a rest in another state.
  const paid = { ...billsOfReason(figures, 'PAID'), amount: partOf(figures, 'PAID').amount };
  const all = [null, ...OBSTACLE_CODES]
    .map((obstacle) => ({ obstacle, ...(obstacle === 'PAID' ? paid : billsOfReason(figures, obstacle)) }))
    .filter((one) => one.bills > 0 || one.amount !== NO_BILLS.amount);
  const states = BILL_STATES.map((state) => {
    if (state === 'NO_BILL') {
      const bills = sumOfBills([figures.missing, partOf(figures, 'PROCESSING')]);
      return { state, ...bills, link: link('missing-stations', { month }), reasons: [] };
    }
    const some = all.filter(({ obstacle }) => stateOf(obstacle) === state);
    const reasons = (showsReason(state) ? some : []).map(({ obstacle, ...bills }) => {
      return { obstacle: obstacle!, ...bills, link: billsLink(month, { obstacle: obstacle! }) };
    });
    return { state, ...sumOfBills(some), link: billsLink(month, { state }), reasons };
  });
  const whole = amount(sumOfBills([...figures.parts, figures.missing]).amount);
  return { states, deducted: moneyText(maxOfZeroAnd(whole.minus(sumOf(states.map((one) => one.amount))))) };
}
