/** The rent plan, both bills and the verification of one month, as they were when the order was submitted (TRL-3, TRL-4). */
import type { ProposalApproval } from '../../ledger/earned-sums.ts';
import { amount } from '../../money.ts';
import { calculationOf, type PlanRow, rentOfMonth } from '../../rent-plans/rent-plan.ts';
import { type LogEntry, type Moment, stateAt } from './audit-log.ts';
import { type Fact, fact, freeText, type Known, labelled } from './facts.ts';

/** A deleted bill has no rent in the audit log. */
export type Amounts = {
  readonly [Name in 'rent' | 'preRent' | 'deductionAmount' | 'freezeAmount']?: string | null;
};
export type PlanState = { readonly rentPlan: readonly string[] };
export type VerdictState = {
  readonly [Name in 'partnerQueryStatus' | 'acceptNo' | 'chosenSide' | 'verifiedDespite']?: string;
};
type StoredBill = Amounts & { readonly changeTime: string; readonly delFlag: number };

export interface PlanRecords {
  readonly stored: { readonly rows: readonly PlanRow[]; readonly changeTime: string } | null;
  readonly log: readonly LogEntry<PlanState>[];
}

export interface MonthRecords {
  readonly month: string;
  readonly ours: (StoredBill & { readonly createTime: string }) | null;
  readonly ourLog: readonly LogEntry<Amounts>[];
  readonly theirs:
    | (StoredBill &
        Record<'raisedTo' | 'cutTo', string | null> & {
          acceptNo: string;
          verifiedByRule: number;
          /** A supplementary payment has entered it, and the partner has sent none (OWE-15). */
          isEntered?: boolean;
        })
    | null;
  readonly verdictLog: readonly LogEntry<VerdictState>[];
  /** The copies that the order has kept. Null for a month that another month's bill has paid. */
  readonly ordered: {
    readonly amount: string;
    readonly rent: string | null;
    readonly approval: ProposalApproval | null;
    /** These exist only if the bill was verified despite a difference. */
    readonly ourRent: string | null;
    readonly verifiedBy: string | null;
    readonly verifiedTime: string | null;
    readonly reason: string | null;
  } | null;
}

const NO_PLAN = { en: 'No rent plan for this month', zh: '该账期没有租金计划' };
const NO_BILL = { en: 'No bill', zh: '没有账单' };
const ENTERED = { en: 'Not sent by the partner; entered from our bill', zh: '合作方未报送，按我方账单补录' };
const RENT_ONLY = { en: 'Only the rent was kept', zh: '仅留存租金' };
const DESPITE = { en: 'Verified despite a difference', zh: '带差异核对' };

export function monthFacts(records: MonthRecords, plan: PlanRecords, moment: Moment): Fact[] {
  const { month, ordered, theirs } = records;
  const facts = [
    calculationFact(month, plan, moment),
    ...ourBillFacts(records, moment),
    ...partnerBillFacts(records, moment),
  ];
  if (ordered !== null) {
    facts.push(verificationFact(records, moment));
    if (ordered.approval !== null) {
      const { excess, reason, by: actor, at: time } = ordered.approval;
      facts.push(
        fact('EXCESS_APPROVAL', 'THEN', [labelled('Excess', '超出', excess), freeText(reason)], {
          actor,
          time,
        }),
      );
    }
    const limits = [
      labelled('Adjusted upward to', '调增至', theirs?.raisedTo),
      labelled('Adjusted downward to', '调减至', theirs?.cutTo),
    ];
    if (limits.some(Boolean)) facts.push(fact('ADJUSTMENT', 'TODAY', limits));
    facts.push(fact('ORDERED', 'THEN', [], { amount: ordered.amount }));
  }
  return facts.map((one) => ({ ...one, month }));
}

function calculationFact(month: string, { stored, log }: PlanRecords, moment: Moment): Fact {
  const of = (known: Known, rows: readonly PlanRow[]) =>
    fact('CALCULATION', known, [calculationOf(rows, month, { namesPeriod: true }) ?? NO_PLAN], {
      amount: rentOfMonth(rows, month),
    });
  // A removed plan keeps its row, so a station without a row has never had a plan.
  if (stored === null || stored.changeTime <= moment.time) return of('THEN', stored?.rows ?? []);
  const logged = stateAt(log, moment);
  return logged === undefined
    ? of('TODAY', stored.rows)
    : of('THEN', logged?.rentPlan.map(readPlanRow) ?? []);
}

/** Reads what `rowText` has written. The factor 12 may count months or panels, so it becomes part of a yearly price. */
function readPlanRow(text: string): PlanRow {
  const [, firstDay = '', lastDay = '', factor, price = ''] = /^(\S+) – (\S+): (?:(\d+) × )?(\S+)$/.exec(
    text,
  )!;
  if (factor !== undefined && factor !== '12')
    return { firstDay, lastDay, unit: 'PANEL_YEAR', price, panels: Number(factor) };
  return {
    firstDay,
    lastDay,
    unit: 'YEAR',
    price: amount(price)
      .times(factor ?? 1)
      .toFixed(),
    panels: null,
  };
}

function billFact(
  name: 'OUR_BILL' | 'PARTNER_BILL',
  known: Known,
  bill: (Amounts & { delFlag?: number; isEntered?: boolean }) | null,
): Fact {
  if (!bill?.rent || bill.delFlag === 1) return fact(name, known, [NO_BILL]);
  const unlessZero = (value?: string | null) => (amount(value).isZero() ? null : value);
  const parts = [
    bill.isEntered && ENTERED,
    labelled('Rent', '租金', bill.rent),
    labelled('proposed amount or advance', '拟付或预付租金', unlessZero(bill.preRent)),
    labelled('deduction', '抵扣', unlessZero(bill.deductionAmount)),
    labelled('frozen amount', '冻结金额', unlessZero(bill.freezeAmount)),
  ];
  return fact(name, known, parts, { amount: bill.rent });
}

/** The order's copy of the rent, if there is one, and then the bill of today. */
function changedBillFacts(
  name: 'OUR_BILL' | 'PARTNER_BILL',
  keptRent: string | null | undefined,
  bill: StoredBill | null,
): Fact[] {
  const then = keptRent
    ? fact(name, 'THEN', [RENT_ONLY], { amount: keptRent })
    : fact(name, 'NOT_RECORDED', []);
  return [then, billFact(name, 'TODAY', bill)];
}

function ourBillFacts({ ours, ourLog, ordered }: MonthRecords, moment: Moment): Fact[] {
  if (ours === null || ours.changeTime <= moment.time) return [billFact('OUR_BILL', 'THEN', ours)];
  const logged = ours.createTime > moment.time ? null : stateAt(ourLog, moment);
  if (logged === undefined) return changedBillFacts('OUR_BILL', ordered?.ourRent, ours);
  return [billFact('OUR_BILL', 'THEN', logged), billFact('OUR_BILL', 'TODAY', ours)];
}

function partnerBillFacts({ theirs, ordered }: MonthRecords, moment: Moment): Fact[] {
  return isUnchanged(theirs, moment)
    ? [billFact('PARTNER_BILL', 'THEN', theirs)]
    : changedBillFacts('PARTNER_BILL', ordered?.rent, theirs);
}

const isUnchanged = (bill: StoredBill | null, { time }: Moment): boolean =>
  bill !== null && bill.delFlag === 0 && bill.changeTime <= time;

function verificationFact({ ours, theirs, verdictLog, ordered }: MonthRecords, moment: Moment): Fact {
  const isSameBill = isUnchanged(theirs, moment);
  const byRule = (known: Known) =>
    fact('VERIFICATION', known, [{ en: 'Automatic verification', zh: '自动核对' }]);
  // An automatic verification has no entry in the log. It is as old as the bills that it has compared.
  if (theirs?.verifiedByRule === 1 && isSameBill && isUnchanged(ours, moment)) return byRule('THEN');
  const entry = verdictLog.findLast(({ time }) => time <= moment.time);
  if (entry?.after?.partnerQueryStatus === 'VERIFIED') {
    const { verifiedDespite, chosenSide, acceptNo } = entry.after;
    const parts = [
      verifiedDespite ? DESPITE : { en: 'Verified', zh: '已核对' },
      chosenSide === 'PLATFORM' && { en: 'our amount is paid', zh: '按我方金额付款' },
      isSameBill &&
        acceptNo !== theirs!.acceptNo && {
          en: 'for an earlier push of the bill',
          zh: '核对的是此前报送的账单',
        },
      freeText(entry.reason),
    ];
    return fact('VERIFICATION', 'THEN', parts, entry);
  }
  if (ordered?.verifiedBy)
    return fact('VERIFICATION', 'THEN', [DESPITE, freeText(ordered.reason)], {
      actor: ordered.verifiedBy,
      time: ordered.verifiedTime,
    });
  return theirs?.verifiedByRule === 1 ? byRule('TODAY') : fact('VERIFICATION', 'NOT_RECORDED', []);
}
