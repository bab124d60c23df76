/**
 * The English and Chinese labels for the outcomes, statuses and sources of bank results, and for the reasons why a
 * result could not be booked.
 */
import type { Words } from '../../words.ts';
import type {
  BankResultSource,
  BankResultStatus,
  Mismatch,
  ResultOutcome,
  UnmatchedStatus,
} from './unmatched-result.ts';

export const RESULT_OUTCOME_WORDS: Words<ResultOutcome> = {
  PAID: { en: 'Paid', zh: '成功' },
  FAILED: { en: 'Failed', zh: '失败' },
  RETURNED: { en: 'Returned', zh: '退票' },
  REVERSED: { en: 'Reversed', zh: '冲销' },
  UNCLEAR: { en: 'Unreadable', zh: '无法识别' },
};

export const UNMATCHED_STATUS_WORDS: Words<UnmatchedStatus> = {
  OPEN: { en: 'Open', zh: '待处理' },
  BOOKED: { en: 'Booked', zh: '已入账' },
  DISMISSED: { en: 'Dismissed', zh: '已忽略' },
};

export const BANK_RESULT_STATUS_WORDS: Words<BankResultStatus> = {
  ...UNMATCHED_STATUS_WORDS,
  REPEAT: { en: 'Duplicate', zh: '重复' },
};

export const BANK_RESULT_SOURCE_WORDS: Words<BankResultSource> = {
  FILE: { en: 'Result file', zh: '结果文件' },
  API: { en: 'Sent by an API client', zh: '接口' },
  HAND: { en: 'Entered by hand', zh: '手工录入' },
  EARLIER: { en: 'Earlier payment', zh: '历史付款' },
  BANK: { en: 'Bank statement', zh: '银行流水' },
};

export const MISMATCH_WORDS: Words<Mismatch> = {
  ORDER_VOID: { en: 'The payment order is void', zh: '付款单已作废' },
  OTHER_VERSION: { en: 'The payment order was revised', zh: '付款单已修改' },
  BILL_NOT_HELD: { en: 'The bill was excluded or has left the order', zh: '账单已排除或已移出付款单' },
  PAID_AFTER_FAILURE: {
    en: 'The bank reports a payment that our books show as failed, returned or reversed',
    zh: '此前已记为失败、退票或冲销',
  },
  SECOND_PAYMENT: { en: 'Another payment is recorded', zh: '已录入另一笔付款' },
  MORE_THAN_THE_BILL: { en: 'More than the bill', zh: '超过账单金额' },
  FAILED_AFTER_PAYMENT: {
    en: 'The bank reports a failure, but our books show the payment as made',
    zh: '此前已记为付款成功',
  },
  NO_SUCH_PAYMENT: { en: 'No such payment was recorded', zh: '当时没有对应的付款记录' },
  REFUSED_WITH_OTHERS: {
    en: 'This bank result was sent in a request that was refused as a whole',
    zh: '与其他结果一同被拒绝',
  },
  UNKNOWN_BILL: { en: 'The bill or reference is unknown', zh: '找不到对应的账单或参考号' },
  CONTRADICTED: {
    en: 'The bank results for this payment contradict each other',
    zh: '同一笔付款的结果互相矛盾',
  },
  OTHER_PERSON: { en: 'The row names another person or account', zh: '该行的姓名或账号与付款单不符' },
  OTHER_ORDER: {
    en: 'This bank result was uploaded for a different payment order',
    zh: '在其他付款单中上传',
  },
  UNREADABLE: { en: 'The row could not be read', zh: '该行无法识别' },
  MAY_BE_OLD: { en: 'This bank result may belong to an earlier payment order', zh: '可能是此前付款单的结果' },
  MONTH_IN_PAYMENT: { en: 'The month is in a payment order', zh: '该账期已在付款单中' },
  NOT_SAVED: { en: 'An error occurred while this bank result was being booked', zh: '入账时出错' },
  TAKEN_BACK: { en: 'The booking was reversed', zh: '入账已冲销' },
  OTHER_AMOUNT: { en: 'Amount differs from the transfer', zh: '金额与转账金额不符' },
  ASSIGNED: {
    en: 'This money was already booked to specific bill months by a clerk',
    zh: '已由人工指定账期',
  },
  IN_STATEMENT: { en: 'The bank statement differs from the books', zh: '银行流水与账上不符' },
  MARKED_UNPAID: {
    en: 'The row is marked as unpaid or returned, is struck through, or has a value that is not understood',
    zh: '该行标为未付或退回、带删除线，或有未被理解的内容',
  },
  OTHER_HOUSEHOLD: { en: 'The row names another household', zh: '该行的户主与电站不符' },
  AWAITS_PAYMENT: {
    en: 'The clerk has confirmed that this payment was returned or reversed, but the original payment must be booked first',
    zh: '已认定属实，须先有对应的付款',
  },
  IN_FUTURE: { en: 'Dated in the future', zh: '日期晚于今天' },
  BEFORE_ORDER: { en: 'Dated before the payment order', zh: '日期早于付款单' },
  UNCERTAIN_FAILURE: {
    en: 'The reason does not show that the failure is final. The bank may still have paid',
    zh: '无法根据该原因确定付款最终失败，银行仍可能已付款',
  },
  EXPLAINED: {
    en: 'The bank statement line behind this result is already reconciled',
    zh: '该笔银行流水已有解释',
  },
  REOPENED: { en: 'Reopened by a clerk', zh: '已由人工重新打开' },
};
