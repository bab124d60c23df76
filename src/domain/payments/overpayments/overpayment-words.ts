/** Words for the settlements of overpayments. */
import type { Words } from '../../words.ts';
import type { OffsetWarning, SettlementKind, SettlementStatus } from './overpayment.ts';

export const SETTLEMENT_KIND_WORDS: Words<SettlementKind> = {
  REFUNDED: { en: 'Refunded', zh: '已退回' },
  OFFSET: { en: 'Offset', zh: '抵减' },
  WRITTEN_OFF: { en: 'Written off', zh: '核销' },
};

export const SETTLEMENT_STATUS_WORDS: Words<SettlementStatus> = {
  PENDING: { en: 'Awaiting approval', zh: '待批准' },
  APPROVED: { en: 'Approved', zh: '已批准' },
  REJECTED: { en: 'Rejected', zh: '已驳回' },
  UNDONE: { en: 'Undone', zh: '已撤销' },
};

export const OFFSET_WARNING_WORDS: Words<OffsetWarning> = {
  DEDUCTION: {
    en: 'This month has a deduction: the partner may already be recovering the money',
    zh: '该账期有抵扣：合作方可能已在扣回这笔钱',
  },
  OTHER_NAME: {
    en: 'The household name for this month differs from the name for the overpaid month',
    zh: '该账期的户主姓名与多付账期不同',
  },
  OWNER_SHORT: {
    en:
      'After this settlement we would owe the owner rent: the overpayment is ' +
      'already allocated to other rent, or was already refunded',
    zh: '处理后将欠付该户主租金：这笔款项已抵其他租金，或已登记过退回',
  },
  MAY_BE_CORRECTED_LATER: {
    en: 'The partner may have recovered this money already: a later bill was accepted below our amount',
    zh: '之后有账单按低于我方的金额核对通过：合作方可能已扣回这笔钱',
  },
  APPROVER_ACCOUNT: {
    en: 'The requester has set the approver’s password or single sign-on identity',
    zh: '申请人设置过批准人的密码或企业账号',
  },
};
