/** Words for payment sessions and orders. */

import { OBSTACLE_WORDS } from '../obstacles/obstacles.ts';
import type { PaymentFlow } from '../partners/partner.ts';
import type { Words } from '../words.ts';
import type {
  AuditStatus,
  OrderState,
  OrderStatus,
  SessionStatus,
  VersionStatus,
} from './orders/payment-submit.ts';
import type { EarlierPaymentStatus } from './results/earlier-payment.ts';
import type { PaymentOutcome } from './results/payment-result.ts';
import type { ApprovalStatus, ReasonAgainst } from './selection/reservation.ts';

export const SESSION_STATUS_WORDS: Words<SessionStatus> = {
  SELECTING: { en: 'Selecting', zh: '选择中' },
  SUBMITTING: { en: 'Submitting', zh: '提交中' },
  SUBMIT_FAILED: { en: 'Submission failed', zh: '提交失败' },
  PUBLISHING: { en: 'Publishing', zh: '发布中' },
  PUBLISHED_LOCK_SYNCING: { en: 'Almost done', zh: '即将完成' },
  PUBLISHED: { en: 'Published', zh: '已发布' },
  CANCELLED: { en: 'Cancelled', zh: '已撤销' },
};

export const ORDER_STATUS_WORDS: Words<OrderStatus> = {
  OPEN: { en: 'Not void', zh: '未作废' },
  VOID: { en: 'Void', zh: '已作废' },
};

export const ORDER_STATE_WORDS: Words<OrderState> = {
  OPEN: { en: 'Open', zh: '有效' },
  SUBMITTING: { en: 'Being submitted', zh: '提交中' },
  SUBMIT_FAILED: { en: 'Submission failed', zh: '提交失败' },
  SUBMIT_CANCELLED: { en: 'Submission cancelled', zh: '提交已撤销' },
  VOID: { en: 'Void', zh: '已作废' },
};

export const AUDIT_STATUS_WORDS: Words<AuditStatus> = {
  PENDING: { en: 'Awaiting approval', zh: '审核中' },
  APPROVED: { en: 'Approved', zh: '审核通过' },
  REJECTED: { en: 'Rejected', zh: '审核未通过' },
};

export const VERSION_STATUS_WORDS: Words<VersionStatus> = {
  BUILDING: { en: 'being built', zh: '生成中' },
  BUILD_FAILED: { en: 'failed', zh: '生成失败' },
  BUILT: { en: 'built', zh: '已生成' },
  PUBLISHED: { en: 'published', zh: '已发布' },
  CANCELLED: { en: 'cancelled', zh: '已撤销' },
};

/** The result of a payment. A file of payment results may have the same words (PAY-10). */
export const PAYMENT_RESULT_WORDS: Words<PaymentOutcome> = {
  PAID: { en: 'Paid', zh: '已付款' },
  FAILED: { en: 'Payment failed', zh: '付款失败' },
};

/** The status of an approval of a second payment for the same station and month. */
export const APPROVAL_STATUS_WORDS: Words<ApprovalStatus> = {
  OPEN: { en: 'Open', zh: '有效' },
  USED: { en: 'Used', zh: '已使用' },
  WITHDRAWN: { en: 'Withdrawn', zh: '已撤销' },
};

/** Whether we pay a partner's households. */
export const PAYMENT_FLOW_WORDS: Words<PaymentFlow> = {
  ENABLED: { en: 'Yes', zh: '是' },
  DISABLED: { en: 'No, the partner pays', zh: '否，合作方自行付款' },
};

/** Why a bill cannot be selected for payment, or was left out of a payment order. */
export const REASON_AGAINST_WORDS: Words<ReasonAgainst> = {
  NO_SNAPSHOT: { en: 'Payment is not open for this month yet', zh: '该账期尚未开放付款' },
  BILL_GONE: { en: 'The bill no longer exists', zh: '账单已不存在' },
  ...OBSTACLE_WORDS,
};

export const EARLIER_PAYMENT_STATUS_WORDS: Words<EarlierPaymentStatus> = {
  VALID: { en: 'counts as paid', zh: '计入已付' },
  REVERSED: { en: 'reversed', zh: '已冲销' },
};
