/** Says what a change of a plan means for a month that is in a payment order (PLN-11). */
import { amount } from '../money.ts';
import type { Concern } from '../payments/audit/concern.ts';
import { isWithinConfirmedPlan } from '../payments/audit/rises.ts';
import type { Words } from '../words.ts';
import type { PlannedMonth } from './planned-month.ts';
import { expectedRentOfBill, lastDayOf, type RentPlan } from './rent-plan.ts';

export const ORDER_EFFECTS = [
  'APPROVER_ASKED',
  'LEFT_OFF',
  'KEPT_BACK',
  'CHECKED_AGAIN',
  'AT_BANK',
  'UNCHANGED',
] as const;
export type OrderEffect = (typeof ORDER_EFFECTS)[number];

export const ORDER_EFFECT_WORDS: Words<OrderEffect> = {
  APPROVER_ASKED: {
    en: 'The order keeps its amount. Its approver is warned that the bill is above the plan, and can exclude it.',
    zh: '付款单金额不变。审核人会看到该账单高于租金计划的提示，可以将其排除。',
  },
  LEFT_OFF: {
    en: 'The bill will be left off the order’s payment list. Pay the rent that is still owed with a new order.',
    zh: '该账单不会列入付款清单。仍应支付的租金请用新的付款单支付。',
  },
  KEPT_BACK: {
    en: 'The file with this bill is generated but not downloaded, and will be kept back. Withdraw it on the order’s page, and pay its bills with a new order.',
    zh: '含有该账单的文件已生成但尚未下载，下载时会被拦下。请在付款单页面撤销该文件，再用新的付款单支付其中的账单。',
  },
  CHECKED_AGAIN: {
    en: 'The proposed amount is checked again before it goes to the bank, and is kept back if our rent no longer covers it.',
    zh: '拟付租金在送银行之前会重新检查；如果超出我方租金，会被拦下。',
  },
  AT_BANK: {
    en: 'The bank may already have the file with this bill. Record the bank’s results, and then settle any overpayment.',
    zh: '含有该账单的文件可能已提交银行。请先录入银行结果，如有多付再行处理。',
  },
  UNCHANGED: { en: 'The order pays its amount unchanged.', zh: '付款单仍按原金额支付。' },
};

export interface OrderedMonth {
  readonly partnerOrgId: string;
  readonly billYearMonth: string;
  readonly step: 'AWAITS_APPROVAL' | 'APPROVED' | 'LISTED' | 'DOWNLOADED';
  readonly ourRent: string | null;
  readonly isProposal: boolean;
  /** The concerns that the order has stored for the bill. */
  readonly concerns: readonly Concern[];
}

interface Change {
  readonly before: RentPlan | null;
  readonly after: RentPlan;
  readonly months: readonly PlannedMonth[];
}

const STOPPED_AS = {
  AWAITS_APPROVAL: 'APPROVER_ASKED',
  APPROVED: 'LEFT_OFF',
  LISTED: 'KEPT_BACK',
  DOWNLOADED: 'AT_BANK',
} as const;

/** @returns null if the change does not concern the month */
export function effectOnOrder(ordered: OrderedMonth, { before, after, months }: Change): OrderEffect | null {
  const { billYearMonth: month, step, ourRent } = ordered;
  const ofPartner = months.filter(({ partnerOrgId }) => partnerOrgId === ordered.partnerOrgId);
  const isWaiting = ofPartner.some((one) => one.billYearMonth === month && one.state === 'IN_ORDER');
  const planned = expectedRentOfBill(after, month, isWaiting);
  const isChanged = planned !== expectedRentOfBill(before, month, isWaiting);

  const hasLeaseEnded = isWaiting && (lastDayOf(after.rows)?.slice(0, 7) ?? month) < month;
  if (isChanged && hasLeaseEnded) return step === 'AWAITS_APPROVAL' ? 'LEFT_OFF' : STOPPED_AS[step];
  const isConfirmed =
    step !== 'AWAITS_APPROVAL' &&
    isWithinConfirmedPlan({ cause: 'PLAN', was: planned, now: ourRent }, ordered.concerns);
  if (isChanged && planned !== null && amount(ourRent).greaterThan(planned) && !isConfirmed)
    return STOPPED_AS[step];
  // A proposal also pays the rent of other months.
  const isOtherLowered = ofPartner.some(
    (one) =>
      (one.state === 'UNPAID' || one.state === 'PAID') && amount(one.after).lessThan(amount(one.before)),
  );
  if (ordered.isProposal && isOtherLowered) return step === 'DOWNLOADED' ? 'AT_BANK' : 'CHECKED_AGAIN';
  return isChanged ? 'UNCHANGED' : null;
}
