/** Words for the states of a bill: comparison, verification, payment and lock, and how far its rent has come. */

import type { ReceivedPart } from '../overview/today.ts';
import type { LockReleaseReason } from '../payments/locks/lock-release.ts';
import type { LockStatus } from '../payments/locks/lock-status.ts';
import type { Words } from '../words.ts';
import type { DifferenceStatus, Side } from './difference.ts';
import type { PaymentStatus } from './payment-status.ts';
import type { Verification } from './verification.ts';

export const DIFFERENCE_STATUS_WORDS: Words<DifferenceStatus> = {
  MATCHED: { en: 'Equal', zh: '一致' },
  MISMATCHED: { en: 'Different', zh: '不一致' },
  PARTNER_ONLY: { en: 'Partner’s bill only', zh: '仅合作方有' },
  PLATFORM_ONLY: { en: 'Our bill only', zh: '仅我方有' },
};

export const VERIFICATION_WORDS: Words<Verification> = {
  NOT_VERIFIED: { en: 'Not verified', zh: '未核对' },
  VERIFIED: { en: 'Verified', zh: '已核对' },
  UNQUALIFIED: { en: 'Rejected', zh: '不合格' },
};

export const PAYMENT_STATUS_WORDS: Words<PaymentStatus> = {
  NOT_APPLICABLE: { en: 'Paid by the partner', zh: '合作方自行付款' },
  UNQUALIFIED: { en: 'Rejected', zh: '不合格' },
  NOT_VERIFIED: { en: 'Not verified', zh: '未核对' },
  PAID: { en: 'Paid', zh: '已付' },
  PARTIALLY_PAID: { en: 'Partially paid', zh: '部分已付' },
  SETTLED: { en: 'Nothing due', zh: '无应付' },
  PRE_RENT_NOT_CHECKED: { en: 'Payable amount not calculated yet', zh: '等待计算可付金额' },
  PRE_RENT_FAILED: { en: 'Held for approval', zh: '待批准' },
  NOT_DUE: { en: 'Not due', zh: '未到付款期' },
  NO_PROPOSAL: { en: 'No proposed amount', zh: '无拟付租金' },
  PAYABLE: { en: 'Payable', zh: '应付' },
};

/** Where the rent of a month is. */
export const RECEIVED_PART_WORDS: Words<ReceivedPart> = {
  PAID: { en: 'Paid', zh: '已付款' },
  IN_PAYMENT: { en: 'Being paid', zh: '正在付款' },
  PAYMENT_FAILED: { en: 'Payment failed', zh: '付款失败' },
  PAYABLE: { en: 'Can be paid', zh: '可以付款' },
  NOT_VERIFIED: { en: 'Awaiting verification', zh: '等待核对' },
  UNQUALIFIED: { en: 'Rejected', zh: '核对不合格' },
  WITHHELD: { en: 'Deducted, frozen, held or nothing due', zh: '抵扣、冻结、待批准或无应付' },
  NOT_DUE: { en: 'Not due', zh: '未到付款期' },
  NOT_PAID_BY_US: { en: 'Paid by the partner', zh: '合作方自行付款' },
  PROCESSING: { en: 'In progress', zh: '正在处理' },
};

export const LOCK_STATUS_WORDS: Words<LockStatus> = {
  RESERVED: { en: 'Reserved', zh: '已预占' },
  ACTIVE: { en: 'Locked', zh: '占用中' },
  RELEASED: { en: 'Released', zh: '已释放' },
};

export const RELEASE_REASON_WORDS: Words<LockReleaseReason> = {
  BUILD_FAILED: { en: 'submission failed', zh: '提交失败' },
  INVALID_REVISE_SESSION: { en: 'revision invalid', zh: '修改已失效' },
  SUBMIT_CANCEL: { en: 'submission cancelled', zh: '提交已撤销' },
  REVISE_FAILED: { en: 'revision failed', zh: '修改失败' },
  REVISE_REMOVED: { en: 'removed by a revision', zh: '修改时移除' },
  NOT_ON_PAYMENT_LIST: { en: 'left off the payment list', zh: '未列入付款清单' },
  REVIEW_REJECTED: { en: 'order rejected by the approver', zh: '审核未通过' },
  REVIEW_APPROVED_UNQUALIFIED: { en: 'bill rejected by the approver', zh: '审核发现不合格' },
  PAYMENT_SUCCESS: { en: 'paid', zh: '付款成功' },
  PARTIAL_PAYMENT: { en: 'partially paid', zh: '部分付款' },
  PAYMENT_FAIL: { en: 'payment failed', zh: '付款失败' },
  ORDER_VOID: { en: 'order void', zh: '付款单作废' },
  RESUBMIT_REFRESH: { en: 'submitted again', zh: '重新提交' },
  COMPENSATION_RELEASE: { en: 'released by an operator', zh: '人工移出' },
};

/** Which side an account belongs to. */
export const SIDE_WORDS: Words<Side> = {
  PARTNER: { en: 'Partner', zh: '合作方' },
  PLATFORM: { en: 'Ours', zh: '我方' },
};
