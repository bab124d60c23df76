/** Asks about leases that differ from their stored plans. The imports of stations and of rent plans share this (CHG-5). */

import type { AnsweredDoubt } from '../../../domain/imports/doubt.ts';
import { calculateAccounts } from '../../../domain/owed/accounts.ts';
import { NO_END, readEnd } from '../../../domain/rent-plans/lease.ts';
import { type PlanRow, planIn, type RentPlan } from '../../../domain/rent-plans/rent-plan.ts';
import type { NamedStation } from '../../../domain/stations/review/booked-roof.ts';
import { applyLeaseAnswers, compareLeases } from '../../../domain/stations/review/leases.ts';
import { LEASE_ENDS } from '../../../domain/stations/review/questions.ts';
import {
  doubtOfRemovedPlan,
  doubtsOfPaidMonths,
  withPaidBeyondEnd,
} from '../../../domain/stations/review/unowed-rent.ts';
import type { TableRow } from '../../../files/table.ts';
import type { Db } from '../../../store/db.ts';
import { readRoofs } from '../../../store/owed/roofs.ts';
import { listMonthsOnLists } from '../../../store/payments/lists/listed-months.ts';
import { listPlans } from '../../../store/rent-plans/rent-plans.ts';
import type { ImportContext } from '../../imports/import-kind.ts';

export interface ReviewedPlan {
  readonly seen: RentPlan | null;
  /** The whole plan, as the answers leave it. */
  readonly rows: readonly PlanRow[];
  readonly doubts: readonly AnsweredDoubt[];
}

interface PlanInFile extends RentPlan {
  readonly first: TableRow;
  readonly unpaidFromMonth?: string;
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
    const ofRemoved =
      stored === null && plans.has(station.id) ? [doubtOfRemovedPlan(station, plan, currentMonth)] : [];
    const doubts = leases === null ? ofRemoved : compareLeases(station, leases);
    return { plan, station, leases, asked: doubts.map((doubt) => ({ ...doubt, rowNo: plan.first.rowNo })) };
  });
  const ending = compared.filter(({ asked }) => asked.some(({ question }) => question === LEASE_ENDS));
  const roofs = await readRoofs(
    db,
    ending.map(({ station }) => station.id),
  );
  for (const one of ending)
    one.asked = one.asked.map((doubt) => withPaidBeyondEnd(doubt, roofs.get(one.station.id), one.plan.rows));
  const answered = await ask!(compared.flatMap(({ asked }) => asked));
  for (const { plan, leases, asked } of compared) {
    const doubts = answered.splice(0, asked.length);
    const ofNewPlan = doubts.every(({ answer }) => answer === 'take') ? plan.rows : [];
    const rows = leases === null ? ofNewPlan : applyLeaseAnswers(leases, doubts);
    plan.reviewed = { seen: leases?.stored ?? null, rows, doubts };
  }
  await reviewPaidMonths(db, ask!, open);
}

/** Adds to the doubts of reviewed plans (CHG-13). */
async function reviewPaidMonths(
  db: Db,
  ask: NonNullable<ImportContext['ask']>,
  all: readonly (readonly [PlanInFile, NamedStation])[],
): Promise<void> {
  const paid = all.filter(
    ([{ unpaidFromMonth = '', reviewed }]) => unpaidFromMonth > (reviewed!.seen?.billFromMonth ?? ''),
  );
  if (paid.length === 0) return;
  const roofs = await readRoofs(
    db,
    paid.map(([, { id }]) => id),
  );
  const listed = await listMonthsOnLists(db, [...roofs.keys()]);
  const asked = paid.flatMap(([plan, station]) => {
    const books = roofs.get(station.id);
    const openItems =
      books === undefined ? [] : calculateAccounts(books).accounts.flatMap((one) => one.openItems);
    return doubtsOfPaidMonths(station, openItems, plan.unpaidFromMonth!, listed.get(station.id) ?? []).map(
      (doubt) => ({ plan, doubt }),
    );
  });
  const answered = await ask(asked.map(({ plan, doubt }) => ({ ...doubt, rowNo: plan.first.rowNo })));
  for (const [at, { plan }] of asked.entries())
    plan.reviewed = { ...plan.reviewed!, doubts: [...plan.reviewed!.doubts, answered[at]!] };
}
