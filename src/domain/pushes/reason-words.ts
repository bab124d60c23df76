/** Short texts for codes in lists: why a bill was refused, or why a task failed or was left out. */

import type { Words } from '../words.ts';
import type { RefusalReason } from './refusal.ts';

const REFUSAL_WORDS: Words<RefusalReason> = {
  INVALID_FIELD: { en: 'invalid data', zh: '数据有误' },
  UNKNOWN_STATION: { en: 'station not registered', zh: '电站未登记' },
  DUPLICATE_IN_PUSH: { en: 'this bill was sent twice in one push', zh: '同一报送中重复' },
  PAYMENT_LOCKED: { en: 'the month is being paid', zh: '该账期正在付款' },
  PAYMENT_CHECK_UNAVAILABLE: { en: 'the payment status could not be checked', zh: '暂时无法检查付款状态' },
};

/** These words say everything, so no message is shown beside them (except for `INVALID_FIELD`). */
const SELF_EXPLAINING: Words = {
  ...REFUSAL_WORDS,
  NO_PLATFORM_STATION: { en: 'not mapped to one of our stations', zh: '缺少站号对照' },
  SNAPSHOT_TASK_CANCELLED: {
    en: 'the task that prepares this station’s bills for payment was cancelled',
    zh: '快照任务已撤销',
  },
  PAYMENT_DISABLED: { en: 'the partner pays the household directly', zh: '合作方自行付款' },
  NO_SNAPSHOT: { en: 'the month is not open for payment yet', zh: '该账期尚未开放付款' },
  SUPERSEDED: { en: 'replaced by a later push', zh: '已被后来的报送替换' },
  STALE: { en: 'older than the stored bill', zh: '早于已有的报送' },
  CANCELLED: { en: 'cancelled by an operator', zh: '已由运维撤销' },
  BILL_LOCK_CONFLICT: { en: 'a bill is in another payment order', zh: '账单已在其他付款单中' },
  INVALID_REVISE_SESSION: {
    en: 'the order may no longer be revised by this person',
    zh: '修改付款单的权限已失效',
  },
  NOTHING_TO_PAY: { en: 'no bill can be paid', zh: '没有可以付款的账单' },
  ORDER_NOT_OPEN: { en: 'the payment order is void', zh: '付款单已作废' },
};

/** For these codes, the message has more details, for example the station or the value. */
const FAILURE_WORDS: Words = {
  ACCOUNT_MISSING: { en: 'the station’s ledger account is missing', zh: '账户不存在' },
  ACCOUNT_TOO_SLOW: { en: 'the account update timed out', zh: '账户更新超时' },
  ACTIVE_LOCKS_LEFT: { en: 'some bills are still reserved for the payment order', zh: '仍有账单被占用' },
  BAD_ACCOUNT_SCOPE: { en: 'the task names no valid accounts', zh: '任务中的账户范围有误' },
  BAD_CURRENT_MONTH: { en: 'the task names no valid month', zh: '任务中的账期有误' },
  BAD_CUT_OFF_MONTH: { en: 'the task names no valid month', zh: '任务中的账期有误' },
  BAD_RELEASE_IDENTITY: {
    en: 'the request to remove bills from a payment order is invalid',
    zh: '释放请求有误',
  },
  BAD_SHARE_MONTH: { en: 'a bill comparison result has no valid month', zh: '差异的账期有误' },
  BAD_TASK_IDENTITY: { en: 'the data of the task is contradictory', zh: '任务内容自相矛盾' },
  BATCH_CANCELLED: { en: 'the submission of the payment order was cancelled', zh: '付款提交已撤销' },
  CLOSEOUT_REFUSED: {
    en: 'an invalid revision of a payment order could not be discarded',
    zh: '失效的修改无法收尾',
  },
  CRASHED: { en: 'the process crashed during this work', zh: '处理进程多次中断' },
  DATA_REFUSED: { en: 'the database refused a value', zh: '数据库拒绝了某个值' },
  DIFFERENCE_READ_BACK: { en: 'a bill comparison result was not saved correctly', zh: '差异写入后检查不符' },
  DUPLICATE_ACCOUNT: { en: 'the station has two accounts', zh: '电站有重复账户' },
  FACTS_MISSING: { en: 'some bill comparison results are missing', zh: '缺少差异数据' },
  IDS_EXHAUSTED: { en: 'no more ids are available', zh: '编号已用尽' },
  INFRASTRUCTURE: { en: 'a server was not available', zh: '服务器暂时不可用' },
  INTERNAL: { en: 'an error in the software', zh: '程序错误' },
  KEPT_LOCK_MISSING: {
    en: 'a bill that should stay in the revised payment order is no longer reserved for it',
    zh: '缺少账单占用锁',
  },
  LOCK_WAIT: { en: 'the data is locked in the database', zh: '数据在数据库中被锁定' },
  LOCKS_LEFT: { en: 'some bills are still reserved for the payment order', zh: '仍有账单被占用' },
  MAPPING_CHANGES: { en: 'the station mapping is being changed', zh: '站号对照正在变更' },
  NAMED_BILL_NOT_PAYABLE: { en: 'a chosen bill cannot be paid', zh: '选中的账单不能付款' },
  NO_ACCOUNT: { en: 'the station has no account', zh: '电站没有账户' },
  NO_BATCH_DEDUCTION: { en: 'the deduction must be calculated again', zh: '需要重新计算抵扣' },
  NO_EVENT_MONTH: { en: 'the request to compare bills has no valid date', zh: '消息缺少有效时间' },
  NO_SUCH_SESSION: { en: 'the selection of bills for the payment order no longer exists', zh: '选单不存在' },
  NOT_CLAIMED: { en: 'the task could not be started', zh: '任务无法开始' },
  NOT_RECORDED: { en: 'the failure could not be recorded', zh: '失败原因无法记录' },
  PARTNER_ACCOUNT_MISSING: { en: 'the partner’s account is missing', zh: '缺少合作方账户' },
  PARTNER_ONLY_SCOPE: { en: 'the task names no valid accounts', zh: '任务中的账户范围有误' },
  PAYMENT_FLOW_UNRESOLVED: {
    en: 'the partner’s terms do not say whether we or the partner pay the households',
    zh: '尚未确定是否由我方付款',
  },
  RELEASE_BATCH_CANCELLED: {
    en: 'the request to remove bills from a payment order was cancelled',
    zh: '释放已撤销',
  },
  RELEASE_CONTEXT_MISSING: {
    en: 'bills cannot be removed from the payment order, because one of the order’s records no longer exists',
    zh: '释放对象不存在',
  },
  RELEASE_NOT_IMPLIED: {
    en: 'the reason given for removing bills from the payment order does not match the order’s status',
    zh: '没有释放占用的依据',
  },
  RESERVED_LOCK_INCOMPLETE: {
    en: 'some of the selected bills are not reserved for the payment order',
    zh: '部分账单未被占用',
  },
  REVIEW_REJECTED: { en: 'order rejected by the approver', zh: '审核未通过' },
  SNAPSHOT_CAPACITY: { en: 'too many months for one task', zh: '一个任务中的账期过多' },
  STORAGE_UNAVAILABLE: { en: 'the server cannot write temporary files', zh: '服务器无法写入临时文件' },
  TRANSACTION_TOO_LARGE: {
    en: 'too much data for one database transaction',
    zh: '数据量超过数据库单个事务的上限',
  },
  SUBMIT_CANCEL: { en: 'submission cancelled', zh: '提交已撤销' },
  SUBMIT_CONTEXT_MISSING: {
    en: 'a record needed to submit the payment order no longer exists',
    zh: '付款提交不存在',
  },
  SUBMIT_GIVEN_UP: { en: 'the submission of the payment order was cancelled', zh: '付款提交已撤销' },
  UNREADABLE_TASK: { en: 'the data of the task cannot be read', zh: '任务数据无法识别' },
  TASK_IDENTITY_CONFLICT: { en: 'another task already uses this task code', zh: '任务编码已用于其他工作' },
};

export const REASON_WORDS: Words = { ...FAILURE_WORDS, ...SELF_EXPLAINING };

/** Whether the message has more details than the code, for example the field or the value. */
export function needsErrorText(code: string | null): boolean {
  return code === null || code === 'INVALID_FIELD' || !(code in SELF_EXPLAINING);
}
