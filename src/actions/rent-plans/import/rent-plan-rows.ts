/**
 * Checks, writes and undoes the rent plans of a file (IMP-18). A station's rows make one plan, so the file is read
 * twice, and each of these rows carries the whole plan.
 */

import { isDeepStrictEqual } from 'node:util';
import { refusalOfDoubts } from '../../../domain/imports/doubt.ts';
import type { RowRefusal, ShownChanges } from '../../../domain/imports/import.ts';
import type { KeptChange } from '../../../domain/imports/undo.ts';
import { lastBillMonthOf, type PaymentCycle } from '../../../domain/ledger/payment-terms.ts';
import { addMonths, earlierMonth } from '../../../domain/month.ts';
import { addedRent, type PlannedMonth } from '../../../domain/rent-plans/planned-month.ts';
import {
  faultOfRows,
  type PlanRow,
  planIn,
  type RentPlan,
  rentOfMonth,
  rowText,
} from '../../../domain/rent-plans/rent-plan.ts';
import { fault } from '../../../domain/stations/naming-faults.ts';
import { RefusedError } from '../../../errors/errors.ts';
import type { TableRow } from '../../../files/table.ts';
import { readCurrentMonth } from '../../../store/clock.ts';
import type { Db } from '../../../store/db.ts';
import { keepChanges } from '../../../store/imports/import-changes.ts';
import { listPlans } from '../../../store/rent-plans/rent-plans.ts';
import { listStationsNamed } from '../../../store/stations/named.ts';
import { listOrderedSince } from '../../../store/stations/withdrawals.ts';
import { guardFromMonth, lockGuards, NO_MONTH } from '../../../store/tasks/guards.ts';
import type { Transaction } from '../../../store/transaction.ts';
import type { ImportContext, RowVerdict, UndoContext, UndoEnd } from '../../imports/import-kind.ts';
import { authorOf } from '../../stations/import/mapping-rows.ts';
import { changePlans, previewPlans } from '../change-plans.ts';
import { type ReviewedPlan, reviewPlans } from './review-plans.ts';

export interface RowPlan {
  readonly after: RentPlan;
  /** The stored plan that the preview has shown. */
  readonly seen: RentPlan | null;
}

/** The rows of one station. */
export interface FilePlan {
  readonly first: TableRow;
  rows: PlanRow[];
  /** By the number of the row. */
  readonly faults: Map<number, RowRefusal>;
  /** The first month to bill, if the station has no plan yet. */
  billFromMonth: string;
  /** The file says that the months before it are paid (IMP-39). */
  unpaidFromMonth?: string;
  /** The rows after the first that have added to the plan. */
  furtherRowNos?: readonly number[];
  /** For a station that exists. */
  reviewed?: ReviewedPlan;
  /** For the station's further rows, once the first is judged. */
  verdict?: PlanVerdict;
}

type PlanVerdict = RowVerdict<RowPlan>;

/** A plan with a wrong row is refused in all its rows. */
export function refusalOfPlan({ faults, rows }: FilePlan, rowNo: number): RowRefusal | null {
  const [wrongNo] = faults.keys();
  if (wrongNo !== undefined) return faults.get(rowNo) ?? otherRowWrong(wrongNo);
  return rows.length === 0 ? ENDED_BEFORE_START : faultOfRows(rows);
}

/** Without an id, the file creates the station, and its cycle says up to which month it is billed. */
export interface PlannedStation {
  readonly plan: FilePlan;
  readonly id: string | null;
  readonly cycle?: PaymentCycle | null | undefined;
}

/** Only the first row of a station shows its change and its money. */
export async function judgePlans(
  db: Db,
  context: ImportContext,
  stations: readonly PlannedStation[],
): Promise<PlanVerdict[]> {
  const { billFromMonth: chosen } = context.statements;
  const currentMonth = await readCurrentMonth(db);
  const existing = new Map(stations.flatMap(({ id, plan }) => (id === null ? [] : [[id, plan]])));
  const unreviewed = [...existing].flatMap(([id, { reviewed }]) => (reviewed ? [] : id));
  const named = await listStationsNamed(db, [], unreviewed);
  await reviewPlans(db, context, currentMonth, new Map(named.map((one) => [existing.get(one.id)!, one])));
  const requestOf = ({ rows, billFromMonth, reviewed }: FilePlan): RowPlan => {
    const seen = reviewed?.seen ?? null;
    // Only a chosen month moves a stored plan back.
    const wanted = chosen === undefined && seen !== null ? seen.billFromMonth : billFromMonth;
    return {
      seen,
      after: {
        rows: reviewed?.rows ?? rows,
        billFromMonth: earlierMonth(wanted, seen?.billFromMonth ?? wanted),
      },
    };
  };
  const requests = [...existing].flatMap(([id, plan]) => {
    const { seen, after } = requestOf(plan);
    const staysRemoved = seen === null && after.rows.length === 0;
    return staysRemoved || isDeepStrictEqual(seen, after) ? [] : { platformStationId: id, ...after };
  });
  const previews = requests.length === 0 ? [] : await previewPlans(db, requests);
  return stations.map(({ plan, id, cycle = null }) => {
    if (plan.verdict !== undefined) return plan.verdict;
    const unanswered = refusalOfDoubts(plan.reviewed?.doubts);
    if (unanswered !== null) return { outcome: 'REFUSED', refusal: unanswered };
    const request = requestOf(plan);
    const preview = previews.find((one) => one.platformStationId === id);
    if (preview?.fault) return { outcome: 'REFUSED', refusal: preview.fault };
    if (id !== null && (preview === undefined || preview.outcome === 'UNCHANGED'))
      return { outcome: 'UNCHANGED' };
    const months = preview?.months ?? monthsOfNew(request.after, lastBillMonthOf(cycle, currentMonth));
    const byMonth = Map.groupBy(months.filter(isFollowing), (one) => one.billYearMonth);
    plan.verdict = { outcome: outcomeOf(request), request };
    return {
      ...plan.verdict,
      ...showChange(request.seen, request.after, months),
      amount: addedRent(months),
      months: Object.fromEntries([...byMonth].map(([month, own]) => [month, addedRent(own)])),
    };
  });
}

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

export const ENDED_BEFORE_START = fault(
  'PLAN_ENDS_BEFORE_START',
  'The lease was ended before it began.',
  '解约日期早于起租日期。',
);

const otherRowWrong = (rowNo: number) =>
  fault(
    'INVALID_FIELD',
    `Row ${rowNo} of the same station is refused. Upload the rows of a station together.`,
    `同一电站的第 ${rowNo} 行被拒绝。同一电站的各行须一起上传。`,
  );

const CHANGED_MEANWHILE = fault(
  'CHANGED_MEANWHILE',
  'Somebody has changed this plan since it was checked. Upload the file again.',
  '检查之后，有人更改了此租金计划。请重新上传文件。',
);
