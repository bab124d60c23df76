/** How far a payment order has come, and what a person must do next (ORD-2). */
import type { Words } from '../../words.ts';
import { isAmong } from '../audit/approvers.ts';

export const OPEN_ORDER_STEPS = ['SUBMIT', 'AUDIT', 'BANK'] as const;
export const ORDER_STEPS = [...OPEN_ORDER_STEPS, 'DONE', 'VOID'] as const;
export type OrderStep = (typeof ORDER_STEPS)[number];

export const ORDER_STEP_WORDS: Words<OrderStep> = {
  SUBMIT: { en: 'Submit', zh: '提交' },
  AUDIT: { en: 'Approval', zh: '审核' },
  BANK: { en: 'Bank', zh: '银行' },
  DONE: { en: 'Done', zh: '完成' },
  VOID: { en: 'Void or cancelled', zh: '已作废' },
};

/** How much of the approved amount is paid. */
export const PAID_SHARES = ['NOTHING', 'PART', 'ALL'] as const;
export type PaidShare = (typeof PAID_SHARES)[number];

export const ORDER_ERRANDS = [
  'AUDIT',
  'REVISE',
  'CONFIRM_WITHDRAWAL',
  'MAKE_LIST',
  'DOWNLOAD_FILES',
  'RECORD_RESULTS',
] as const;
export type OrderErrand = (typeof ORDER_ERRANDS)[number];

/** A cashier can do these too. Of the results, only the upload (USR-21). */
export const CASHIER_ERRANDS: readonly OrderErrand[] = ['MAKE_LIST', 'DOWNLOAD_FILES', 'RECORD_RESULTS'];

export const ORDER_ERRAND_WORDS: Words<OrderErrand> = {
  AUDIT: { en: 'approve or reject', zh: '审核' },
  REVISE: { en: 'revise or void', zh: '修改或作废' },
  CONFIRM_WITHDRAWAL: { en: 'handle a withdrawn batch', zh: '处理已撤销的批次' },
  MAKE_LIST: { en: 'generate the bank files', zh: '生成银行文件' },
  DOWNLOAD_FILES: { en: 'download the bank files', zh: '下载银行文件' },
  RECORD_RESULTS: { en: 'record the bank results', zh: '录入银行结果' },
};

export interface NextErrand {
  readonly errand: OrderErrand;
  /** Empty: any clerk who is not in `except`. */
  readonly people: readonly string[];
  readonly except: readonly string[];
}

export function isErrandOf({ people, except }: Omit<NextErrand, 'errand'>, clerk: string): boolean {
  return (people.length === 0 || isAmong(people, clerk)) && !isAmong(except, clerk);
}
