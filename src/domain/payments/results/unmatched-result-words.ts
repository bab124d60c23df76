/** Words for payment results that did not fit the books. */
import type { Words } from '../../words.ts';
import type { Mismatch, ResultOutcome, UnmatchedStatus } from './unmatched-result.ts';

export const RESULT_OUTCOME_WORDS: Words<ResultOutcome> = {
  PAID: { en: 'Paid', zh: '成功' },
  FAILED: { en: 'Failed', zh: '失败' },
  RETURNED: { en: 'Returned', zh: '退票' },
  REVERSED: { en: 'Reversed', zh: '冲销' },
};

export const UNMATCHED_STATUS_WORDS: Words<UnmatchedStatus> = {
  OPEN: { en: 'Open', zh: '待处理' },
  BOOKED: { en: 'Booked', zh: '已入账' },
  DISMISSED: { en: 'Dismissed', zh: '已忽略' },
};

export const MISMATCH_WORDS: Words<Mismatch> = {
  ORDER_VOID: { en: 'The payment order is void', zh: '付款单已作废' },
  OTHER_VERSION: { en: 'The payment order was revised', zh: '付款单已修改' },
  BILL_NOT_HELD: { en: 'The bill was excluded or released', zh: '账单已排除或已解锁' },
  PAID_AFTER_FAILURE: { en: 'Recorded as failed, returned or reversed', zh: '此前已记为失败、退票或冲销' },
  SECOND_PAYMENT: { en: 'Another payment is recorded', zh: '已录入另一笔付款' },
  MORE_THAN_THE_BILL: { en: 'More than the bill', zh: '超过账单金额' },
  FAILED_AFTER_PAYMENT: { en: 'Recorded as paid', zh: '此前已记为付款成功' },
  NO_SUCH_PAYMENT: { en: 'No such payment was recorded', zh: '当时没有对应的付款记录' },
  REFUSED_WITH_OTHERS: { en: 'Refused together with other results', zh: '与其他结果一同被拒绝' },
  UNKNOWN_BILL: { en: 'The bill or reference is unknown', zh: '找不到对应的账单或参考号' },
};
