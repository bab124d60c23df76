/** Compares the lease in a roof's rows with its stored rent plan (CHG-5, CHG-6, CHG-13, CHG-14). */

import type { RowRefusal } from '../../imports/import.ts';
import { addMonths, earlierMonth } from '../../month.ts';
import { calculateAccounts } from '../../owed/accounts.ts';
import { NO_LAST_DAY } from '../../rent-plans/lease.ts';
import type { RentPlan } from '../../rent-plans/rent-plan.ts';
import { faultOfRows, planIn, rowText } from '../../rent-plans/rent-plan.ts';
import { fault, unknownStation } from '../naming-faults.ts';
import type { Roof, RoofLease, RowPlan } from '../roof.ts';
import { applyLeaseAnswers, compareLeases, endingOn } from './leases.ts';
import { LEASE_ENDS } from './questions.ts';
import type { RoofCheck } from './roof-check.ts';
import { asking, changing } from './roof-check.ts';
import { doubtOfRemovedPlan, doubtsOfPaidMonths, withPaidBeyondEnd } from './unowed-rent.ts';

export const ENDED_BEFORE_START = fault(
  'PLAN_ENDS_BEFORE_START',
  'The lease was ended before it began.',
  '解约日期早于起租日期。',
);

const NO_PLAN_TO_END = fault(
  'NO_PLAN_TO_END',
  'The row has “Ended on”, but the station has no rent plan to end. Give its last month under “Active to”.',
  '此行填有“解约日期”，但该电站没有可终止的租金计划。请在“失效月份”中填写它的最后一个账期。',
);

const otherRowWrong = (rowNo: number) =>
  fault(
    'INVALID_FIELD',
    `Row ${rowNo} of the same station is refused. Upload the rows of a station together.`,
    `同一电站的第 ${rowNo} 行被拒绝。同一电站的各行须一起上传。`,
  );

/** A lease with a wrong row is refused in all its rows. */
export function refusalOfLease(
  { faults, rows }: Pick<RoofLease, 'faults' | 'rows'>,
  rowNo: number,
): RowRefusal | null {
  const [wrongNo] = faults.keys();
  if (wrongNo !== undefined) return faults.get(rowNo) ?? otherRowWrong(wrongNo);
  return rows.length === 0 ? ENDED_BEFORE_START : faultOfRows(rows);
}

/** A stored plan that ends on another day. */
export function leaseEndingOn(first: Roof, stored: RentPlan, lastDay: string): RoofLease {
  const rows = endingOn(stored.rows, lastDay);
  return {
    first,
    rows,
    billFromMonth: stored.billFromMonth,
    faults: new Map(),
    furtherRowNos: [],
    isMonthChosen: false,
  };
}

/** A row with only an end date means the stored plan up to that date. */
export const endStoredLease: RoofCheck = ({ written, wanted, books }) => {
  const { leaseEnd, activeToMonth, projectCompanyName } = written;
  if (wanted.lease !== undefined || leaseEnd === null) return null;
  if (leaseEnd.day === null) return changing({ refusal: NO_LAST_DAY });
  const stored = planIn(books.plan);
  if (stored !== null) {
    const lease = leaseEndingOn(written, stored, leaseEnd.day);
    return changing(lease.rows.length > 0 ? { lease } : { refusal: ENDED_BEFORE_START });
  }
  if (!leaseEnd.isEarly || activeToMonth !== null) return null;
  // A row with a project company describes its station, and is of use without its end date.
  if (projectCompanyName !== null) return changing({ note: wanted.note ?? NO_PLAN_TO_END });
  return changing({
    refusal: books.roof === null ? unknownStation(written.platformStationNo ?? '') : NO_PLAN_TO_END,
  });
};

export const checkLease: RoofCheck = ({ wanted: { lease }, books }) => {
  const { roof, currentMonth } = books;
  if (roof === null || lease === undefined) return null;
  const stored = planIn(books.plan);
  if (stored === null) {
    const plan = newPlanOf(lease);
    if (books.plan === undefined) return changing({ plan });
    const doubt = doubtOfRemovedPlan(roof.station, lease, currentMonth);
    return asking(doubt, ({ answer }) => ({ plan: answer === 'take' ? plan : null }));
  }
  const endHeading = lease.first.leaseEnd?.isEarly ? books.endHeading : undefined;
  const leases = { stored, written: lease.rows, currentMonth, endHeading };
  const doubts = compareLeases(roof.station, leases);
  return {
    doubts: doubts.some(({ question }) => question === LEASE_ENDS)
      ? (money) => doubts.map((doubt) => withPaidBeyondEnd(doubt, money.books, lease.rows))
      : doubts,
    changeFor(answered) {
      const wanted = lease.isMonthChosen ? lease.billFromMonth : stored.billFromMonth;
      const after = {
        rows: applyLeaseAnswers(leases, answered),
        billFromMonth: earlierMonth(wanted, stored.billFromMonth),
      };
      return { plan: isSamePlan(stored, after) ? null : { seen: stored, after } };
    },
  };
};

export const newPlanOf = ({ rows, billFromMonth }: RoofLease): RowPlan => ({
  seen: null,
  after: { rows, billFromMonth },
});

function isSamePlan(one: RentPlan, other: RentPlan): boolean {
  const textOf = ({ rows }: RentPlan) => rows.map(rowText).join();
  return one.billFromMonth === other.billFromMonth && textOf(one) === textOf(other);
}

/** The only answer is that the file is wrong, which changes nothing. */
export const checkPaidMonths: RoofCheck = ({ wanted: { lease, paidUntil }, books: { roof, plan } }) => {
  // A row without a price has no lease.
  const unpaidFromMonth =
    lease?.unpaidFromMonth ?? (paidUntil?.day ? addMonths(paidUntil.day.slice(0, 7), 1) : '');
  if (roof === null || unpaidFromMonth <= (planIn(plan)?.billFromMonth ?? '')) return null;
  return {
    doubts({ books, listedMonths }) {
      const openItems =
        books === undefined ? [] : calculateAccounts(books).accounts.flatMap((one) => one.openItems);
      return doubtsOfPaidMonths(roof.station, openItems, unpaidFromMonth, listedMonths);
    },
    changeFor: () => ({}),
  };
};
