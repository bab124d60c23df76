/**
 * Compares our bills with their stations' plans, and writes those that differ, through the path that all our bills take
 * (PLN-3). A change of a plan, its preview and the job all use it. It judges the bills as they stand, so a repeated run
 * writes nothing.
 */
import { inSteps } from '../../domain/in-steps.ts';
import { lastBillMonthOf, MONTHS_AHEAD_MAX } from '../../domain/ledger/payment-terms.ts';
import { addMonths } from '../../domain/month.ts';
import { judgeMonth, type PlannedMonth } from '../../domain/rent-plans/planned-month.ts';
import { type RentPlan, rentOfMonth } from '../../domain/rent-plans/rent-plan.ts';
import { isActive } from '../../domain/stations/mapping-period.ts';
import { readMonthTimeMs } from '../../store/clock.ts';
import type { Db } from '../../store/db.ts';
import {
  listBilledMappings,
  listBillsAhead,
  listPaidMonths,
  type PlanMarks,
} from '../../store/rent-plans/rent-plans.ts';
import { guardFromMonth, lockGuards } from '../../store/tasks/guards.ts';
import type { Transaction } from '../../store/transaction.ts';
import { newTraceId } from '../../telemetry/tracing/trace-id.ts';
import {
  keyOf,
  type RequestWithPointer,
  readPlatformBillState,
  refuseFaults,
} from '../ledger/platform-bill-state.ts';
import { applyPlatformBills } from '../ledger/write-platform-bills.ts';

/** As many as a step of the import of our own bills. */
export const BILLS_AT_ONCE = 1_000;
/** As many as their column holds. The others are found when one of these is free. */
const WAITING_MONTHS_MAX = 32;
const ONLY_RENT = { settlementAmount: null, preRent: null, freezeAmount: null, deductionAmount: null };

export interface PlanToFollow extends RentPlan {
  readonly platformStationId: string;
  /** The first month to compare. */
  readonly fromMonth: string;
  readonly enteredBy?: RequestWithPointer['enteredBy'];
}

export interface Followed {
  readonly months: PlannedMonth[];
  readonly marks: PlanMarks;
}

/** Without it, nothing is written. The transaction holds the stations' guards. */
interface Writer {
  readonly tx: Transaction;
  readonly actor: string;
  readonly reason: string | null;
}

/**
 * @param isChange also tells paid months apart
 * @returns by station
 */
export async function followPlans(
  db: Db,
  plans: readonly PlanToFollow[],
  { currentMonth, isChange }: { readonly currentMonth: string; readonly isChange: boolean },
  writer?: Writer,
): Promise<Map<string, Followed>> {
  if (plans.length === 0) return new Map();
  const found = new Map(plans.map((plan) => [plan.platformStationId, [] as PlannedMonth[]]));
  const mappings = Map.groupBy(
    await listBilledMappings(db, [...found.keys()]),
    (one) => one.platformStationId,
  );
  const billsAhead = Map.groupBy(await listBillsAhead(db, [...found.keys()], currentMonth), keyOf);
  const lastMonth = addMonths(currentMonth, MONTHS_AHEAD_MAX);
  const wanted = plans.flatMap(({ platformStationId, rows, billFromMonth, fromMonth, enteredBy }) => {
    const own = mappings.get(platformStationId) ?? [];
    const bills = [];
    for (let month = fromMonth; month <= lastMonth; month = addMonths(month, 1)) {
      const rent = month < billFromMonth ? null : rentOfMonth(rows, month);
      const ahead = billsAhead.get(keyOf({ platformStationId, billYearMonth: month })) ?? [];
      const due = own.filter(
        (one) => month <= lastBillMonthOf(one.paymentCycle ?? one.partnerCycle, currentMonth),
      );
      const needsPartner =
        month <= currentMonth || due.length > 0 || ahead.some(({ paidAmount }) => Number(paidAmount) > 0);
      if (rent !== null && needsPartner && !own.some((mapping) => isActive(mapping, month)))
        found
          .get(platformStationId)!
          .push({ partnerOrgId: null, billYearMonth: month, state: 'NO_PARTNER', before: null, after: rent });
      for (const mapping of own) {
        const { partnerOrgId } = mapping;
        const bill = { partnerOrgId, platformStationId, billYearMonth: month, enteredBy };
        // A bill that an earlier payment cycle has generated follows its plan too.
        if (due.includes(mapping) || ahead.some((one) => one.partnerOrgId === partnerOrgId))
          bills.push({ bill, rent, isMapped: isActive(mapping, month) });
      }
    }
    return bills;
  });

  for (const [partnerOrgId, ofPartner] of Map.groupBy(wanted, ({ bill }) => bill.partnerOrgId))
    for (const step of inSteps(ofPartner, BILLS_AT_ONCE)) {
      const asked = { partnerOrgId, requests: step.map(({ bill }) => bill) };
      const state = await readPlatformBillState(db, asked, currentMonth);
      // A month may be paid without a bill of ours. Only a person needs to know that.
      const paid = new Set((isChange ? await listPaidMonths(db, asked) : []).map(keyOf));
      const requests = step.flatMap(({ bill, rent, isMapped }) => {
        const stored = state.billOf(bill);
        const hasPaidBill = stored?.deleted === 0 && Number(stored.paidAmount) > 0;
        const after = isMapped || hasPaidBill ? rent : null;
        const judged = judgeMonth(after, state.factsOf(bill), paid.has(keyOf(bill)));
        if (judged === null) return [];
        found
          .get(bill.platformStationId)!
          .push({ partnerOrgId, billYearMonth: bill.billYearMonth, ...judged });
        if (judged.state === 'KEPT' || judged.state === 'IN_ORDER') return [];
        const amounts = after === null ? null : { ...ONLY_RENT, rent: after };
        return { ...bill, amounts, fromPlan: true, pointer: bill.billYearMonth };
      });
      if (writer === undefined || requests.length === 0) continue;
      const { tx, ...author } = writer;
      await lockGuards(
        tx,
        requests.map((bill) => guardFromMonth(bill.platformStationId, bill.billYearMonth)),
      );
      refuseFaults(requests, state);
      const command = { ...author, partnerOrgId, requests, traceId: newTraceId() };
      await applyPlatformBills(tx, command, state, await readMonthTimeMs(tx));
    }

  return new Map(
    plans.map((plan) => {
      const months = found.get(plan.platformStationId)!;
      months.sort((one, other) => one.billYearMonth.localeCompare(other.billYearMonth));
      return [plan.platformStationId, { months, marks: marksOf(plan, months, currentMonth) }];
    }),
  );
}

function marksOf({ rows }: RentPlan, months: readonly PlannedMonth[], currentMonth: string): PlanMarks {
  const inState = (state: PlannedMonth['state']) =>
    months.filter((one) => one.state === state).map((one) => one.billYearMonth);
  const isRunning = rows.some(({ lastDay }) => lastDay >= `${currentMonth}-01`);
  return {
    dueMonth: isRunning ? addMonths(currentMonth, 1) : null,
    waitingMonths: inState('IN_ORDER').slice(0, WAITING_MONTHS_MAX).join(',') || null,
    lacksPartner: inState('NO_PARTNER').length > 0 ? 1 : 0,
  };
}
