/** Reviews the leases of a ledger, and the end dates in rows that have no lease (CHG-5, CHG-6). */
import { dayOf } from '../../../../domain/month.ts';
import { NO_END, NO_LAST_DAY, readEnd } from '../../../../domain/rent-plans/lease.ts';
import { planIn } from '../../../../domain/rent-plans/rent-plan.ts';
import { fault, unknownStation } from '../../../../domain/stations/naming-faults.ts';
import { endingOn } from '../../../../domain/stations/review/leases.ts';
import { listPlans } from '../../../../store/rent-plans/rent-plans.ts';
import type { LeaseLayout } from '../../../rent-plans/import/lease-table.ts';
import { ENDED_BEFORE_START } from '../../../rent-plans/import/rent-plan-rows.ts';
import { reviewPlans } from '../../../rent-plans/import/review-plans.ts';
import type { ComparedRow, Review } from './compared-row.ts';

export async function reviewLeases(
  review: Review,
  layout: LeaseLayout,
  rows: readonly ComparedRow[],
): Promise<void> {
  await planEnds(review, layout, rows);
  const planned = rows.flatMap(({ row, roof, decision }) => {
    const plan = decision.plan ?? row.plan;
    return roof === null || plan === undefined ? [] : { plan, station: roof.station, decision };
  });
  const stations = new Map(planned.map(({ plan, station }) => [plan, station]));
  await reviewPlans(review.store, review.context, review.currentMonth, stations);
  for (const { plan, decision } of planned) decision.doubts.push(...plan.reviewed!.doubts);
}

/** Gives a row with only an end date the stored plan up to that date. */
async function planEnds({ store }: Review, { leaseColumns }: LeaseLayout, rows: readonly ComparedRow[]) {
  const ending = rows.flatMap((one) => {
    const { endedOn, lastDay } = one.cells;
    if (one.row.plan !== undefined) return [];
    const day = readEnd(endedOn ?? '');
    if (day !== NO_END) return { ...one, day, isEarly: true };
    return lastDay == null || leaseColumns !== undefined
      ? []
      : { ...one, day: dayOf(lastDay), isEarly: false };
  });
  const plans = await listPlans(
    store,
    ending.flatMap(({ roof }) => roof?.station.id ?? []),
  );
  for (const { row, roof, cells, decision, day, isEarly } of ending) {
    const stored = planIn(plans.get(roof?.station.id ?? ''));
    if (day === null) decision.refusal = NO_LAST_DAY;
    else if (stored !== null) {
      decision.plan = { ...stored, rows: endingOn(stored.rows, day), first: row, faults: new Map() };
      if (decision.plan.rows.length > 0) continue;
      delete decision.plan;
      decision.refusal = ENDED_BEFORE_START;
    } else if (isEarly && cells.activeToMonth == null) {
      // A row with a project company describes its station, and is of use without its end date.
      if (cells.projectCompanyName != null) decision.note ??= NO_PLAN_TO_END;
      else decision.refusal = roof === null ? unknownStation(cells.platformStationNo ?? '') : NO_PLAN_TO_END;
    }
  }
}

const NO_PLAN_TO_END = fault(
  'NO_PLAN_TO_END',
  'The row has “Ended on”, but the station has no rent plan to end. Give its last month under “Active to”.',
  '此行填有“解约日期”，但该电站没有可终止的租金计划。请在“失效月份”中填写它的最后一个账期。',
);
