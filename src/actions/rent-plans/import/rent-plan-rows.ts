/**
 * Checks, writes and undoes the rent plans of a file (IMP-18). A station's rows make one plan, and each of
 * these rows carries the whole plan.
 */

import { isDeepStrictEqual } from 'node:util';
import type { ShownChanges } from '../../../domain/imports/import.ts';
import type { KeptChange } from '../../../domain/imports/undo.ts';
import { lastBillMonthOf, type PaymentCycle } from '../../../domain/ledger/payment-terms.ts';
import { addMonths } from '../../../domain/month.ts';
import { addedRent, type PlannedMonth } from '../../../domain/rent-plans/planned-month.ts';
import { planIn, type RentPlan, rentOfMonth, rowText } from '../../../domain/rent-plans/rent-plan.ts';
import { fault } from '../../../domain/stations/naming-faults.ts';
import { newPlanOf } from '../../../domain/stations/review/lease-checks.ts';
import type { RoofLease, RowPlan, WantedRoof } from '../../../domain/stations/roof.ts';
import { RefusedError } from '../../../errors/errors.ts';
import { keepChanges } from '../../../store/imports/import-changes.ts';
import { listPlans } from '../../../store/rent-plans/rent-plans.ts';
import { listOrderedSince } from '../../../store/stations/withdrawals.ts';
import { guardFromMonth, lockGuards, NO_MONTH } from '../../../store/tasks/guards.ts';
import type { Transaction } from '../../../store/transaction.ts';
import type { ImportContext, RowVerdict, UndoContext, UndoEnd } from '../../imports/import-kind.ts';
import type { LedgerCheck } from '../../stations/import/ledger/ledger-rows.ts';
import { authorOf } from '../../stations/import/mapping-rows.ts';
import { changePlans, previewPlans } from '../change-plans.ts';

/** Without an id, the file creates the station, and its cycle says up to which month it is billed. */
export interface PlannedStation {
  readonly roof: WantedRoof;
  readonly id: string | null;
  readonly cycle?: PaymentCycle | null | undefined;
}

/** @returns a function for the groups of rows that have a lease. Only the first row of a lease shows its change and its money. */
export function judgingPlans({ store, currentMonth }: LedgerCheck) {
  /** For the further rows of each lease, which follow its first. */
  const judged = new WeakMap<RoofLease, RowVerdict<RowPlan>>();
  // The plan of a stored roof is the result of its comparison with the books.
  const changeOf = ({ roof }: PlannedStation) =>
    roof.plan === undefined ? newPlanOf(roof.lease!) : roof.plan;

  return async (stations: readonly PlannedStation[]): Promise<RowVerdict<RowPlan>[]> => {
    const leases = Map.groupBy(stations, ({ roof }) => roof.lease!);
    const requests = [...leases].flatMap(([lease, [first]]) => {
      const change = judged.has(lease) ? null : changeOf(first!);
      return first!.id === null || change === null ? [] : { platformStationId: first!.id, ...change.after };
    });
    const previews = requests.length === 0 ? [] : await previewPlans(store, requests);

    return stations.map((station) => {
      const { roof, id, cycle = null } = station;
      const earlier = judged.get(roof.lease!);
      if (earlier !== undefined) return earlier;
      const keep = (verdict: RowVerdict<RowPlan>) => judged.set(roof.lease!, verdict).get(roof.lease!)!;
      const request = changeOf(station);
      const preview = previews.find((one) => one.platformStationId === id);
      if (preview?.fault) return keep({ outcome: 'REFUSED', refusal: preview.fault });
      if (request === null || preview?.outcome === 'UNCHANGED') return keep(UNCHANGED);
      const months = preview?.months ?? monthsOfNew(request.after, lastBillMonthOf(cycle, currentMonth));
      const byMonth = Map.groupBy(months.filter(isFollowing), (one) => one.billYearMonth);
      return {
        ...keep({ outcome: outcomeOf(request), request }),
        ...showChange(request.seen, request.after, months),
        amount: addedRent(months),
        months: Object.fromEntries([...byMonth].map(([month, own]) => [month, addedRent(own)])),
      };
    });
  };
}

const UNCHANGED = { outcome: 'UNCHANGED' } as const;

function monthsOfNew({ rows, billFromMonth }: RentPlan, lastMonth: string): PlannedMonth[] {
  const months: PlannedMonth[] = [];
  for (let month = billFromMonth; month <= lastMonth; month = addMonths(month, 1)) {
    const after = rentOfMonth(rows, month);
    if (after !== null)
      months.push({ partnerOrgId: null, billYearMonth: month, state: 'UNPAID', before: null, after });
  }
  return months;
}

export const outcomeOf = ({ seen }: RowPlan) => (seen === null ? 'CREATED' : 'CHANGED');

const isFollowing = ({ state }: PlannedMonth) => state !== 'KEPT';

function showChange(before: RentPlan | null, after: RentPlan | null, months: readonly PlannedMonth[]) {
  const paid = months.filter(({ state }) => state === 'PAID');
  const textOf = (plan: RentPlan | null) => plan?.rows.map(rowText).join('; ') ?? null;
  const span = (some: readonly PlannedMonth[]) =>
    [null, [...new Set([some[0]!.billYearMonth, some.at(-1)!.billYearMonth])].join(' – ')] as const;
  const changes: ShownChanges = {
    rentPlan: [textOf(before), textOf(after)],
    ...(months.some(isFollowing) && { billedMonths: span(months.filter(isFollowing)) }),
    ...(months[0]?.after != null && { firstRent: [null, `${months[0].billYearMonth}: ${months[0].after}`] }),
    ...(paid.length > 0 && { paidMonths: span(paid) }),
  };
  return { changes, consequences: paid.length === 0 ? {} : { PAID_BILLS_CHANGE: addedRent(paid) } };
}

const SUBJECT = 'plan/';
type KeptPlan = KeptChange<RentPlan, RentPlan>;
export const isPlanChange = (change: KeptChange): change is KeptPlan => change.subject.startsWith(SUBJECT);

/** A plan that an earlier row has written stays. @throws RefusedError, so that the rows are tried again in halves */
export async function writePlans(
  tx: Transaction,
  context: ImportContext,
  rows: readonly (RowPlan & { readonly platformStationId: string })[],
): Promise<void> {
  if (rows.length === 0) return;
  const plans = new Map(rows.map((row) => [row.platformStationId, row]));
  const requests = [...plans].map(([platformStationId, { after }]) => ({ platformStationId, ...after }));
  const made = (await changePlans(tx, requests, authorOf(context))).filter(
    (one) => one.outcome !== 'UNCHANGED',
  );
  for (const { platformStationId, before, fault: refusal } of made) {
    const isAsSeen = isDeepStrictEqual(before, plans.get(platformStationId)!.seen);
    const { code, message } = refusal ?? CHANGED_MEANWHILE;
    if (refusal !== null || !isAsSeen) throw new RefusedError('conflict', code, message);
  }
  await keepChanges(
    tx,
    context.importId,
    made.map(({ platformStationId, before: former, after: written }) => ({
      subject: SUBJECT + platformStationId,
      cells: { platformStationId },
      former,
      written,
    })),
  );
}

export async function undoPlans(
  tx: Transaction,
  { undone, author }: UndoContext,
  changes: readonly KeptPlan[],
): Promise<UndoEnd[]> {
  if (changes.length === 0) return [];
  const ids = changes.map(({ cells }) => cells.platformStationId!);
  await lockGuards(
    tx,
    ids.map((id) => guardFromMonth(id, NO_MONTH)),
  );
  const stored = await listPlans(tx, ids);
  const ordered = await listOrderedSince(tx, ids, undone.startTime!);
  const obstacles = ids.map((id, at) => {
    if (!isDeepStrictEqual(planIn(stored.get(id)), changes[at]!.written)) return 'CHANGED_SINCE';
    return ordered.has(id) ? 'ORDERED_SINCE' : null;
  });
  const requests = ids.flatMap((platformStationId, at) =>
    obstacles[at] === null ? { platformStationId, rows: [], ...changes[at]!.former } : [],
  );
  const made = requests.length === 0 ? [] : await changePlans(tx, requests, author);
  return changes.map(
    ({ written, former }, at) => obstacles[at] ?? showChange(written, former, made.shift()!.months),
  );
}

const CHANGED_MEANWHILE = fault(
  'CHANGED_MEANWHILE',
  'Somebody has changed this plan since it was checked. Upload the file again.',
  '检查之后，有人更改了此租金计划。请重新上传文件。',
);
