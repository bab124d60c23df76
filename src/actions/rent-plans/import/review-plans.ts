/** Asks about leases that differ from their stored plans. The imports of stations and of rent plans share this (CHG-5). */
import type { AnsweredDoubt } from '../../../domain/imports/doubt.ts';
import { NO_END, readEnd } from '../../../domain/rent-plans/lease.ts';
import { type PlanRow, planIn, type RentPlan } from '../../../domain/rent-plans/rent-plan.ts';
import type { NamedStation } from '../../../domain/stations/review/booked-roof.ts';
import { applyLeaseAnswers, compareLeases } from '../../../domain/stations/review/leases.ts';
import type { TableRow } from '../../../files/table.ts';
import type { Db } from '../../../store/db.ts';
import { listPlans } from '../../../store/rent-plans/rent-plans.ts';
import type { ImportContext } from '../../imports/import-kind.ts';

export interface ReviewedPlan {
  readonly seen: RentPlan | null;
  /** The whole plan, as the answers leave it. */
  readonly rows: readonly PlanRow[];
  readonly doubts: readonly AnsweredDoubt[];
}

interface PlanInFile {
  readonly first: TableRow;
  readonly rows: readonly PlanRow[];
  reviewed?: ReviewedPlan;
}

/** Sets `reviewed` of the plans that lack it. They must have no faults. */
export async function reviewPlans(
  db: Db,
  { ask, wholeTable }: ImportContext,
  currentMonth: string,
  stations: ReadonlyMap<PlanInFile, NamedStation>,
): Promise<void> {
  const open = [...stations].filter(([plan]) => plan.reviewed === undefined);
  const plans = await listPlans(
    db,
    open.map(([, { id }]) => id),
  );
  const endColumn = wholeTable?.layout.columns.find(({ name }) => name === 'endedOn');
  const compared = open.map(([plan, station]) => {
    const stored = planIn(plans.get(station.id));
    const endHeading = readEnd(plan.first.cells.endedOn ?? '') === NO_END ? undefined : endColumn?.heading;
    const leases = stored && { stored, written: plan.rows, currentMonth, endHeading };
    const doubts = leases === null ? [] : compareLeases(station, leases);
    return { plan, leases, asked: doubts.map((doubt) => ({ ...doubt, rowNo: plan.first.rowNo })) };
  });
  const answered = await ask!(compared.flatMap(({ asked }) => asked));
  for (const { plan, leases, asked } of compared) {
    const doubts = answered.splice(0, asked.length);
    const rows = leases === null ? plan.rows : applyLeaseAnswers(leases, doubts);
    plan.reviewed = { seen: leases?.stored ?? null, rows, doubts };
  }
}
