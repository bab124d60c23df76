/** The one state in which people see a bill, or a station's month. `obstacles.ts` decides it (OBS-2). */
import type { Words } from '../words.ts';

export const BILL_STATES = [
  'NO_BILL',
  'TO_CHECK',
  'BLOCKED',
  'NOT_DUE',
  'TO_PAY',
  'BEING_PAID',
  'DONE',
] as const;
export type BillState = (typeof BILL_STATES)[number];

export const BILL_STATE_WORDS: Words<BillState> = {
  NO_BILL: { en: 'No bill yet', zh: '未收到账单' },
  TO_CHECK: { en: 'To check', zh: '待核对' },
  BLOCKED: { en: 'Blocked', zh: '暂不能付' },
  NOT_DUE: { en: 'Not due', zh: '未到期' },
  TO_PAY: { en: 'To pay', zh: '待付款' },
  BEING_PAID: { en: 'Being paid', zh: '付款中' },
  DONE: { en: 'Done', zh: '已完成' },
};

/** These states do not explain themselves, so the obstacle's words stand beside them. */
export function showsReason(state: BillState): boolean {
  return state === 'BLOCKED' || state === 'DONE';
}
