/** Decides what a plan does with our bill of one month (PLN-3, PLN-5). */
import type { PlatformBillFacts } from '../ledger/platform-bill.ts';
import { moneyText, sumOf } from '../money.ts';
import type { Words } from '../words.ts';

export const PLAN_OUTCOMES = ['CREATED', 'CHANGED', 'REMOVED', 'UNCHANGED', 'REFUSED'] as const;
export const PLANNED_STATES = ['UNPAID', 'PAID', 'IN_ORDER', 'KEPT', 'NO_PARTNER'] as const;
export type PlannedState = (typeof PLANNED_STATES)[number];

export const PLANNED_STATE_WORDS = {
  UNPAID: { en: 'Not paid', zh: '未付款' },
  PAID: { en: 'Paid already', zh: '已付款' },
  IN_ORDER: { en: 'In a payment order; updated after it leaves the order', zh: '在付款单中，结束后更新' },
  KEPT: { en: 'Entered, imported or withdrawn; stays unchanged', zh: '已录入、导入或撤销，保持不变' },
  NO_PARTNER: {
    en: 'No partner yet; created once the station is mapped',
    zh: '没有合作方，建立站号对照后生成',
  },
} satisfies Words;

/** A month whose bill differs from the plan. A rent of null means no bill. */
export interface PlannedMonth {
  /** Null only with NO_PARTNER. */
  readonly partnerOrgId: string | null;
  readonly billYearMonth: string;
  readonly state: PlannedState;
  readonly before: string | null;
  readonly after: string | null;
}

/** @returns null if the bill agrees with the plan, or is not the plan's business */
export function judgeMonth(
  after: string | null,
  { bill, locked }: Pick<PlatformBillFacts, 'bill' | 'locked'>,
  isPaid: boolean,
): Pick<PlannedMonth, 'state' | 'before' | 'after'> | null {
  const before = bill === null || bill.deleted ? null : bill.amounts.rent;
  if (before === after) return null;
  if (bill !== null && !bill.fromPlan) return after === null ? null : { state: 'KEPT', before, after };
  return { state: locked ? 'IN_ORDER' : isPaid ? 'PAID' : 'UNPAID', before, after };
}

/** By how much the rent of these months grows, now or when they follow. It may be negative. */
export function addedRent(months: readonly PlannedMonth[]): string {
  const changing = months.filter(({ state }) => state !== 'KEPT');
  return moneyText(
    sumOf(changing.map(({ after }) => after)).minus(sumOf(changing.map(({ before }) => before))),
  );
}
