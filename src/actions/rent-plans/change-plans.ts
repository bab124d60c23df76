/**
 * Previews and changes the rent plans of stations (PLN-4, PLN-5). A change writes, changes and takes back the plan's
 * bills in the same transaction, under the stations' guards. Later months are left to `jobs/write-planned-bills.ts`.
 */

import { isDeepStrictEqual } from 'node:util';
import { earlierMonth } from '../../domain/month.ts';
import type { PaidBeyondEnd } from '../../domain/owed/paid-beyond-end.ts';
import type { RoofBooks } from '../../domain/owed/roof-books.ts';
import {
  listExcusedBills,
  sumPaidBeyondNewEnd,
  withCoveredMonths,
} from '../../domain/rent-plans/changed-plan.ts';
import type { PLAN_OUTCOMES, PlannedMonth } from '../../domain/rent-plans/planned-month.ts';
import {
  defaultBillFromMonth,
  faultOfRows,
  firstBilledMonth,
  normalRows,
  type PlanFault,
  type PlanRow,
  planIn,
  type RentPlan,
  rowText,
} from '../../domain/rent-plans/rent-plan.ts';
import { noSuchStation } from '../../domain/stations/station.ts';
import { RefusedError, unconfirmed } from '../../errors/errors.ts';
import { type Operation, recordOperations } from '../../store/audit/operation-audit.ts';
import { readCurrentMonth } from '../../store/clock.ts';
import type { Db } from '../../store/db.ts';
import { readRoofs } from '../../store/owed/roofs.ts';
import { saveEntries } from '../../store/payments/audit/standings.ts';
import { listPlans, lockPlans, type StoredPlan, savePlans } from '../../store/rent-plans/rent-plans.ts';
import { listPlatformStationIds } from '../../store/stations/station-mapping-changes.ts';
import type { Store } from '../../store/store.ts';
import { guardFromMonth, lockGuards, NO_MONTH } from '../../store/tasks/guards.ts';
import type { Transaction } from '../../store/transaction.ts';
import { comparePeriodsAgain } from '../ledger/compare-periods-again.ts';
import { type Followed, followPlans } from './planned-bills.ts';

export interface PlanRequest {
  readonly platformStationId: string;
  /** They replace all rows of the station. Without rows, the plan is removed. */
  readonly rows: readonly PlanRow[];
  /** Default: that of the station's plan, or else last month. */
  readonly billFromMonth?: string | null | undefined;
  /** The version of the plan that the author has edited. If another is stored, the request is refused (PLN-10). */
  readonly basedOn?: RentPlan | undefined;
}

export interface PlanChange {
  readonly platformStationId: string;
  readonly outcome: (typeof PLAN_OUTCOMES)[number];
  readonly fault: PlanFault | null;
  /** Null if the station had no plan. */
  readonly before: RentPlan | null;
  readonly after: RentPlan;
  /** Oldest first. Empty if the plan is unchanged or refused. */
  readonly months: readonly PlannedMonth[];
  readonly paidBeyondEnd: PaidBeyondEnd;
}

type JudgedChange = Omit<PlanChange, 'months' | 'paidBeyondEnd'>;

const PLAN_NOT_SEEN = {
  en: 'The station has a rent plan, and the request would replace all its rows. Check the stored plan first.',
  zh: '该电站已有租金计划，此请求将替换其全部内容。请先查看现有的计划。',
};

type Author = Pick<Operation, 'actor' | 'reason'>;

/** Each station occurs once. @returns in the same order */
export async function previewPlans(db: Db, requests: readonly PlanRequest[]): Promise<PlanChange[]> {
  const stored = await listPlans(db, idsOf(requests));
  const { changes, toFollow, currentMonth, roofs } = await judgeRequests(db, requests, stored);
  return withMonths(changes, roofs, await followPlans(db, toFollow, { currentMonth, isChange: true }));
}

/** Like `previewPlans`, and makes the changes that are not refused. It locks the stations' guards. */
export async function changePlans(
  tx: Transaction,
  requests: readonly PlanRequest[],
  author: Author,
): Promise<PlanChange[]> {
  await lockGuards(
    tx,
    idsOf(requests).map((id) => guardFromMonth(id, NO_MONTH)),
  );
  const stored = await lockPlans(tx, idsOf(requests));
  const { changes, toFollow, currentMonth, roofs } = await judgeRequests(tx, requests, stored);
  const followed = await followPlans(tx, toFollow, { currentMonth, isChange: true }, { tx, ...author });
  const made = changes.filter(({ platformStationId }) => followed.has(platformStationId));
  await savePlans(
    tx,
    made.map(({ platformStationId, after }) => ({
      platformStationId,
      ...after,
      ...followed.get(platformStationId)!.marks,
      changedBy: author.actor,
      reason: author.reason,
    })),
  );
  await comparePeriodsAgain(tx, idsOf(made));
  const excused = made.flatMap(({ platformStationId, before, after }) => {
    const roof = roofs.get(platformStationId);
    const entered = { platformStationId, actor: author.actor, note: author.reason };
    return roof ? listExcusedBills(roof, before!, after).map((bill) => ({ ...bill, ...entered })) : [];
  });
  await saveEntries(tx, excused);
  const shown = ({ rows, billFromMonth }: RentPlan) => ({ rentPlan: rows.map(rowText), billFromMonth });
  await recordOperations(
    tx,
    made.map(({ platformStationId: target, before, after }) => ({
      ...author,
      action: 'PLATFORM_STATION_PLAN',
      target,
      before: before && shown(before),
      after: shown(after),
    })),
  );
  return withMonths(changes, roofs, followed);
}

/**
 * @param requireReason is called if the station had a plan; it may throw
 * @throws RefusedError
 */
export function changePlan(
  store: Store,
  request: PlanRequest,
  author: Author,
  requireReason = () => {},
): Promise<PlanChange> {
  return store.transaction('change rent plan', async (tx) => {
    const change = unlessRefused(await changePlans(tx, [request], author));
    if (change.before === null || change.outcome === 'UNCHANGED') return change;
    requireReason();
    if (request.basedOn === undefined)
      throw unconfirmed('PLAN_NOT_SEEN', PLAN_NOT_SEEN, { basedOn: change.before });
    return change;
  });
}

/** @throws RefusedError */
export function unlessRefused([change]: readonly PlanChange[]): PlanChange {
  const { fault } = change!;
  if (fault === null) return change!;
  if (fault === STALE_PLAN) throw new RefusedError('conflict', fault.code, fault.message);
  throw new RefusedError(fault.code.startsWith('PLAN_') ? 'invalid' : 'not-found', fault.code, fault.message);
}

const idsOf = (requests: readonly Pick<PlanRequest, 'platformStationId'>[]) =>
  requests.map((one) => one.platformStationId);

const withMonths = (
  changes: readonly JudgedChange[],
  roofs: ReadonlyMap<string, RoofBooks>,
  followed: ReadonlyMap<string, Followed>,
) =>
  changes.map(({ platformStationId: id, before, after }, at) => ({
    ...changes[at]!,
    months: withCoveredMonths(followed.get(id)?.months ?? [], roofs.get(id)),
    paidBeyondEnd: sumPaidBeyondNewEnd(roofs.get(id), before, after),
  }));

async function judgeRequests(
  db: Db,
  requests: readonly PlanRequest[],
  stored: ReadonlyMap<string, StoredPlan>,
) {
  const currentMonth = await readCurrentMonth(db);
  const existing = new Set(await listPlatformStationIds(db, idsOf(requests)));
  const changes = requests.map(({ platformStationId, rows, billFromMonth, basedOn }): JudgedChange => {
    const before = planIn(stored.get(platformStationId));
    const after = {
      rows: normalRows(rows),
      billFromMonth: billFromMonth ?? before?.billFromMonth ?? defaultBillFromMonth(currentMonth),
    };
    const fault = existing.has(platformStationId)
      ? (faultOfVersion(basedOn, before, after) ?? faultOfRows(after.rows))
      : noSuchStation(platformStationId);
    const outcome = fault === null ? outcomeOf(before, after) : 'REFUSED';
    return { platformStationId, outcome, fault, before, after };
  });
  const toFollow = changes.flatMap(({ platformStationId, outcome, before, after }) => {
    if (outcome === 'REFUSED' || outcome === 'UNCHANGED') return [];
    const waiting = stored.get(platformStationId)?.waitingMonths?.slice(0, 7);
    const firsts = [waiting, before && firstBilledMonth(before), firstBilledMonth(after)];
    const fromMonth = firsts.filter((month) => month != null).reduce(earlierMonth);
    return { platformStationId, ...after, fromMonth };
  });
  const replaced = changes.filter(({ outcome }) => outcome === 'CHANGED' || outcome === 'REMOVED');
  return { changes, toFollow, currentMonth, roofs: await readRoofs(db, idsOf(replaced)) };
}

const STALE_PLAN: PlanFault = {
  code: 'CHANGED_MEANWHILE',
  message: {
    en: 'The rent plan has changed since you opened it. Reload the page, and make your change again.',
    zh: '打开页面之后，租金计划已被更改。请刷新页面后重新修改。',
  },
};

/** A repeated request changes nothing, so it is not stale. */
function faultOfVersion(
  basedOn: RentPlan | undefined,
  before: RentPlan | null,
  after: RentPlan,
): PlanFault | null {
  if (basedOn === undefined || outcomeOf(before, after) === 'UNCHANGED') return null;
  return isDeepStrictEqual(before, planIn({ ...basedOn, rows: normalRows(basedOn.rows) }))
    ? null
    : STALE_PLAN;
}

function outcomeOf(before: RentPlan | null, after: RentPlan): PlanChange['outcome'] {
  if (after.rows.length === 0) return before === null ? 'UNCHANGED' : 'REMOVED';
  return before === null ? 'CREATED' : isDeepStrictEqual(before, after) ? 'UNCHANGED' : 'CHANGED';
}
