/** Tells from a station's books what a change of its plan means beyond the plan's own bills. */
import { amount } from '../money.ts';
import { coverRents } from '../owed/cover.ts';
import { listPaidAfterLease, type PaidBeyondEnd, sumUpPaid } from '../owed/paid-beyond-end.ts';
import type { RoofBooks } from '../owed/roof-books.ts';
import type { PlannedMonth } from './planned-month.ts';
import { expectedRent, lastDayOf, type RentPlan } from './rent-plan.ts';

/** A proposal pays other months than its own (PLN-5). */
export function withCoveredMonths(
  months: readonly PlannedMonth[],
  roof?: RoofBooks,
): readonly PlannedMonth[] {
  const rents = roof === undefined ? [] : coverRents(roof).rents;
  const paid = rents.filter(({ covers }) => covers.some(({ source }) => source.kind === 'PAID'));
  return months.map((one) =>
    one.state === 'UNPAID' && paid.some(({ month }) => month === one.billYearMonth)
      ? { ...one, state: 'PAID' }
      : one,
  );
}

/** Nothing, unless the change ends the lease earlier (HAP-11). */
export function sumPaidBeyondNewEnd(
  roof: RoofBooks | undefined,
  before: RentPlan | null,
  after: RentPlan,
): PaidBeyondEnd {
  const [was, now] = [lastDayOf(before?.rows ?? []), lastDayOf(after.rows)];
  const endsEarlier = was !== null && now !== null && now < was;
  return sumUpPaid(roof !== undefined && endsEarlier ? listPaidAfterLease(roof, after.rows) : []);
}

/** Our bills that were above the plan, and that the change makes less so. They count as raised from the plan (PLN-7). */
export function listExcusedBills({ ourBills }: RoofBooks, before: RentPlan, after: RentPlan) {
  return ourBills.flatMap(({ partnerOrgId, month, rent }) => {
    const [was, now] = [expectedRent(before.rows, month), expectedRent(after.rows, month)];
    const isExcused = was !== null && amount(rent).greaterThan(was) && amount(now ?? rent).greaterThan(was);
    return isExcused ? { partnerOrgId, billYearMonth: month, formerRent: was, formerWithheld: null } : [];
  });
}
