/** Gathers the records of each month that a transfer pays, for the section "Rent and bills" (TRL-4). */
import { auditTargetOf } from '../../../actions/ledger/write-platform-bills.ts';
import { paymentIdOf } from '../../../domain/owed/cover-sources.ts';
import { type Fact, fact } from '../../../domain/reports/transfer-trail/facts.ts';
import {
  type Amounts,
  monthFacts,
  type PlanState,
  type VerdictState,
} from '../../../domain/reports/transfer-trail/month-facts.ts';
import { paidMonthsOf } from '../../../domain/reports/transfer-trail/paid-months.ts';
import type { Db } from '../../../store/db.ts';
import { isoInstant } from '../../../store/instant.ts';
import { readPaidMonths } from '../../../store/owed/paid-months.ts';
import { listPlans } from '../../../store/rent-plans/rent-plans.ts';
import {
  findOpeningBalance,
  listLog,
  listOurBills,
  listPartnerBills,
  reachesLogBackTo,
  type TrailLine,
} from '../../../store/reports/transfer-trail/records.ts';

const OUR_BILL_ACTIONS = ['PLATFORM_BILL_CREATED', 'PLATFORM_BILL_CHANGED', 'PLATFORM_BILL_DELETED'] as const;
const UP_TO_MONTH = {
  en: 'Unpaid rent up to this month, from before Rooftally',
  zh: '使用 Rooftally 之前、截至该月的未付租金',
};

/** @param first the line that has the transfer's reference */
export async function readRentFacts(db: Db, first: TrailLine, lines: readonly TrailLine[]): Promise<Fact[]> {
  const { partnerOrgId, platformStationId } = first;
  const billMonths = lines.map((one) => one.billYearMonth);
  const paid = paidMonthsOf({ ...first, billMonths, allocated: await readAllocatedMonths(db, lines) });
  const months = [...new Set([...paid.months, ...billMonths])].sort();
  const moment = { time: first.createTime, isLogComplete: await reachesLogBackTo(db, first.createTime) };

  const stored = (await listPlans(db, [platformStationId])).get(platformStationId);
  const plan = {
    stored: stored ? { rows: stored.rows, changeTime: isoInstant(stored.changeTime) } : null,
    log: await listLog<PlanState>(db, ['PLATFORM_STATION_PLAN'], [platformStationId]),
  };
  const ourBills = await listOurBills(db, first, months);
  const partnerBills = await listPartnerBills(db, first, months);
  // Undoing an import gives a bill the values and the time of its earlier push back.
  const restored = await listLog<{ billYearMonth: string }>(
    db,
    ['PARTNER_BILL_RESTORE'],
    [first, ...partnerBills].map((one) => `${partnerOrgId}:${one.partnerStationNo}`),
  );

  const opening = await findOpeningBalance(db, first);
  const facts = [paid.fact];
  for (const month of months) {
    const isOfMonth = (one: { readonly billYearMonth: string } | null) => one?.billYearMonth === month;
    const [ordered, theirs] = [lines.find(isOfMonth), partnerBills.find(isOfMonth)];
    if (month === opening?.month) {
      facts.push(fact('OPENING', 'TODAY', [UP_TO_MONTH], opening));
      if (theirs === undefined && !ourBills.some(isOfMonth)) continue;
    }
    const restoredTime = restored.findLast(({ after }) => isOfMonth(after))?.time ?? '';
    const records = {
      month,
      ordered: ordered ?? null,
      ours: ourBills.find(isOfMonth) ?? null,
      ourLog: await listLog<Amounts>(db, OUR_BILL_ACTIONS, [
        auditTargetOf({ ...first, billYearMonth: month }),
      ]),
      theirs: theirs ? { ...theirs, changeTime: [restoredTime, theirs.changeTime].sort()[1]! } : null,
      verdictLog: ordered
        ? await listLog<VerdictState>(db, ['BILL_VERIFICATION'], [ordered.partnerBillId])
        : [],
    };
    facts.push(...monthFacts(records, plan, moment));
  }
  return facts;
}

/** Ascending. A bill whose money is allocated to no rent, as after a return, names its own month. */
async function readAllocatedMonths(db: Db, lines: readonly TrailLine[]): Promise<string[]> {
  const paid = await readPaidMonths(
    db,
    lines,
    (source, line) => paymentIdOf(source) === `order ${line.orderBillId}`,
    {},
  );
  return [...new Set([...paid.values()].flat().map(({ month }) => month))].sort();
}
