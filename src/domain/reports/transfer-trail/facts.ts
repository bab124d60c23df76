/** The facts of which a transfer's trail consists, with their words. The page and the export show the same facts (TRL-3). */
import { maskPersonalNumbers } from '../../masked.ts';
import { sameText, type Text } from '../../text.ts';
import type { Words } from '../../words.ts';

export const KNOWN_WORDS = {
  THEN: { en: 'Recorded at the time', zh: '当时记录' },
  TODAY: { en: 'As of today', zh: '截至今日' },
  NOT_RECORDED: { en: 'Not recorded', zh: '未记录' },
} satisfies Words;
export type Known = keyof typeof KNOWN_WORDS;

export const SECTION_WORDS = {
  TRANSFER: { en: 'Transfer', zh: '转账' },
  RENT: { en: 'Rent and bills', zh: '租金与账单' },
  APPROVAL: { en: 'Approvals', zh: '审核与批准' },
  BANK: { en: 'Bank file and result', zh: '银行文件与结果' },
  RECONCILIATION: { en: 'Reconciliation', zh: '银行对账' },
} satisfies Words;
export type Section = keyof typeof SECTION_WORDS;

const named = (section: Section, en: string, zh: string) => ({ section, en, zh });

export const FACT_WORDS = {
  TRANSFER: named('TRANSFER', 'Reference and purpose', '参考号和用途'),
  STATE: named('TRANSFER', 'State and paid amount', '状态和已付金额'),
  HOUSEHOLD: named('TRANSFER', 'Owner and station', '户主和电站'),
  COMPANY: named('TRANSFER', 'Project company', '项目公司'),
  PARTNER: named('TRANSFER', 'Partner', '合作方'),
  PAID_MONTHS: named('RENT', 'Months of rent', '租金所属月份'),
  CALCULATION: named('RENT', 'Rent plan', '租金计划'),
  OUR_BILL: named('RENT', 'Our bill', '我方账单'),
  PARTNER_BILL: named('RENT', 'Partner’s bill', '合作方账单'),
  VERIFICATION: named('RENT', 'Verification', '核对'),
  EXCESS_APPROVAL: named('RENT', 'Approval of a held bill', '待批准账单的批准'),
  ADJUSTMENT: named('RENT', 'Adjustment', '调增或调减'),
  ORDERED: named('RENT', 'Amount in the order', '付款单金额'),
  OPENING: named('RENT', 'Opening balance', '期初余额'),
  OTHER_PAYMENT: named('RENT', 'Other money for this bill', '该账单的其他收付款'),
  DECISION: named('APPROVAL', 'Decision requested', '处理申请'),
  DECISION_APPROVAL: named('APPROVAL', 'Decision approved', '处理批准'),
  PAYEE: named('APPROVAL', 'Payee entered', '收款账户录入'),
  PAYEE_APPROVAL: named('APPROVAL', 'Payee approved', '收款账户批准'),
  PAYEE_STATE: named('APPROVAL', 'State of this payee', '该收款账户状态'),
  ORDER: named('APPROVAL', 'Order submitted', '付款单提交'),
  ORDER_APPROVAL: named('APPROVAL', 'Order’s approval', '付款单审核'),
  LIST: named('BANK', 'Payment list made', '生成付款清单'),
  PAYING_ACCOUNT: named('BANK', 'Paying account', '付款账户'),
  BANK_FILE: named('BANK', 'Bank file and download', '银行文件及下载'),
  WITHDRAWAL: named('BANK', 'Withdrawal', '撤销'),
  RESULT: named('BANK', 'Payment result', '付款结果'),
  UNBOOKED_RESULT: named('BANK', 'Result that is not booked', '未入账的银行结果'),
  STATEMENT_LINE: named('RECONCILIATION', 'Bank statement line', '银行流水'),
  MATCH: named('RECONCILIATION', 'Match', '勾对'),
  SIGN_OFF: named('RECONCILIATION', 'Sign-off', '对账确认'),
  MONTH_STATE: named('RECONCILIATION', 'State of the month', '该月对账状态'),
} satisfies Words;
export type FactName = keyof typeof FACT_WORDS;

export interface Fact {
  readonly name: FactName;
  readonly known: Known;
  readonly month: string | null;
  readonly text: Text;
  readonly amount: string | null;
  readonly actor: string | null;
  /** ISO 8601. */
  readonly time: string | null;
}

type Part = Text | string | null | undefined | false;
type Details = { readonly [Name in 'month' | 'amount' | 'actor' | 'time']?: string | null | undefined };

/** @param parts of its text; empty parts are left out */
export function fact(name: FactName, known: Known, parts: readonly Part[], details: Details = {}): Fact {
  const { month = null, amount = null, actor = null, time = null } = details;
  const texts = parts
    .flatMap((part) => part || [])
    .map((part) => (typeof part === 'string' ? sameText(part) : part));
  const text = { en: texts.map(({ en }) => en).join(' · '), zh: texts.map(({ zh }) => zh).join(' · ') };
  return { name, known, month, text, amount, actor, time };
}

/** A value after its label. Null without a value. */
export function labelled(en: string, zh: string, value: string | number | null | undefined): Text | null {
  return value === null || value === undefined ? null : { en: `${en} ${value}`, zh: `${zh} ${value}` };
}

/** A text that a person or a bank has written, without card, ID and mobile numbers (TRL-7). */
export function freeText(text: string | null | undefined): string | null {
  return text ? maskPersonalNumbers(text) : null;
}
