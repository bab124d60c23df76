/** The codes of the reconciliation and of the payment journal, with their words. */
import type { Words } from '../words.ts';

export const LINE_STATE_WORDS = {
  OPEN: { en: 'Unreconciled', zh: '未达' },
  MATCHED: { en: 'Matched', zh: '已勾对' },
  OTHER: { en: 'Other business', zh: '其他业务' },
} satisfies Words;
export type LineState = keyof typeof LINE_STATE_WORDS;

/** Why a line of the bank is open (REC-5). */
export const LINE_ISSUE_WORDS = {
  NEW: { en: 'Being matched', zh: '正在勾对' },
  RESULT_MISSING: { en: 'Bank result not recorded yet', zh: '尚未录入银行结果' },
  SECOND_DEBIT: { en: 'Debited twice by the bank', zh: '银行重复扣款' },
  NOT_BOOKED: {
    en: 'Debited and not credited back, but unpaid in the books',
    zh: '账上记为未付，银行已扣款且未退回',
  },
  OTHER_AMOUNT: { en: 'Amount differs from the payment list', zh: '金额与付款清单不符' },
  OTHER_PAYEE: { en: 'Paid to another person or account', zh: '收款人或账号与付款清单不符' },
  OTHER_ACCOUNT: { en: 'Should have been paid from another paying account', zh: '应由其他付款账户支付' },
  OUTSIDE_ORDER: { en: 'Paid outside any order', zh: '付款单以外的付款' },
  RETURN_NOT_BOOKED: {
    en: 'Returned by the bank, but not recorded in the books',
    zh: '银行已退票，账上未登记',
  },
  REFUND_NOT_BOOKED: { en: 'Money from a payee, missing in the books', zh: '收款人转入，账上未登记' },
  DEBIT_OPEN: {
    en: 'Credit for a failed transfer whose debit is missing or unreconciled',
    zh: '失败退回，对应的扣款缺失或未勾对',
  },
  SEVERAL: { en: 'Several payments match; choose one', zh: '有多笔付款相符，请选择' },
  SEVERAL_UNPAID: {
    en: 'Several transfers match, and some are unpaid in the books',
    zh: '有多笔相符，其中有账上未付的',
  },
  UNDONE: { en: 'Match or mark undone manually', zh: '已由人工撤销' },
  UNKNOWN: { en: 'No matching payment', zh: '没有相符的付款' },
} satisfies Words;
export type LineIssue = keyof typeof LINE_ISSUE_WORDS;

export const JOURNAL_KIND_WORDS = {
  PAID: { en: 'Payment', zh: '付款' },
  RETURNED: { en: 'Return', zh: '退票' },
  REVERSED: { en: 'Reversal', zh: '冲销' },
  REFUNDED: { en: 'Refund', zh: '户主退款' },
  EARLIER: { en: 'Earlier payment', zh: '历史付款' },
} satisfies Words;
export type JournalKind = keyof typeof JOURNAL_KIND_WORDS;

/** Money out is negative. Credits and debits add up to the five figures after the closing balance (REC-8). */
export const BANK_FIGURE_WORDS = {
  opening: { en: 'Opening balance', zh: '期初余额' },
  credits: { en: 'Money in', zh: '银行收入' },
  debits: { en: 'Money out', zh: '银行支出' },
  gaps: { en: 'Gap between bank statements', zh: '流水缺口' },
  closing: { en: 'Closing balance', zh: '期末余额' },
  journal: { en: 'Our payments, less returns and refunds', zh: '账上付款（已减退票和退款）' },
  other: { en: 'Other business', zh: '其他业务' },
  openLines: { en: 'At the bank, not in the books', zh: '银行已记、账上未记' },
  openJournal: { en: 'In the books, not at the bank', zh: '账上已记、银行未记' },
  timing: { en: 'Matched with another month', zh: '与其他月份勾对' },
} satisfies Words;
export type BankFigure = keyof typeof BANK_FIGURE_WORDS;

export const MONTH_STATE_WORDS = {
  NO_STATEMENT: { en: 'No bank statement', zh: '未导入流水' },
  OPEN: { en: 'Not signed off', zh: '待确认' },
  REOPENED: { en: 'Reopened', zh: '已重新打开' },
  SIGNED: { en: 'Signed off', zh: '已确认' },
} satisfies Words;
export type MonthState = keyof typeof MONTH_STATE_WORDS;

export const REOPEN_WORDS = {
  STATEMENT_ADDED: { en: 'Another bank statement was imported', zh: '又导入了银行流水' },
  STATEMENT_REMOVED: { en: 'A bank statement was removed', zh: '删除了银行流水' },
  BOOKED: {
    en: 'A payment, return or refund was booked for this month',
    zh: '账上新增了本月的付款、退票或退款',
  },
  MATCH_CHANGED: { en: 'Matches were added or undone', zh: '勾对有变动' },
  MONTH_ENDED: { en: 'The month was signed off before it had ended', zh: '确认时本月尚未结束' },
} satisfies Words;
export type ReopenCause = keyof typeof REOPEN_WORDS;

export const RULE_FIELD_WORDS = {
  counterparty: { en: 'Counterparty', zh: '对方户名' },
  remark: { en: 'Description', zh: '摘要' },
} satisfies Words;
export type RuleField = keyof typeof RULE_FIELD_WORDS;
