/** The reasons of open items and the kinds of clerks' decisions, with their English and Chinese labels. */
import { BILL_STATE_WORDS } from '../obstacles/bill-state.ts';
import type { Words } from '../words.ts';

/** The reasons for rent that we owe. An open item has the first reason that applies (OWE-3). */
export const REASONS_OF_RENT = [
  'PAID_TO_OTHER_OWNER',
  'IN_ORDER',
  'NOT_DUE',
  'TO_CHECK',
  'BLOCKED',
  'TO_PAY',
  'FROZEN',
  'NO_BILL',
  'NOT_PROPOSED',
] as const;

/** The reasons for money that an owner owes us. These open items have negative amounts. */
export const REASONS_OF_DEBT = ['GOT_FOR_OTHER_OWNER', 'BILL_OVERPAID', 'PAID_TOO_MUCH'] as const;

/** ROUNDING has either sign. ADVANCE is negative, and is not part of the balance. */
export const OWED_REASONS = [...REASONS_OF_RENT, ...REASONS_OF_DEBT, 'ROUNDING', 'ADVANCE'] as const;
export type OwedReason = (typeof OWED_REASONS)[number];

/** Rent that no bill asks for. */
const UNASKED = ['FROZEN', 'NO_BILL', 'NOT_PROPOSED'] as const;
export type UnaskedReason = (typeof UNASKED)[number];
export const UNASKED_REASONS: readonly OwedReason[] = UNASKED;

/**
 * Open items are stored without regard to today's date. Before its due month, an item with one of these reasons is
 * displayed as NOT_DUE.
 */
export const REASONS_AFTER_DUE: readonly OwedReason[] = ['TO_CHECK', 'BLOCKED', 'TO_PAY', ...UNASKED_REASONS];

export const OWED_REASON_WORDS: Words<OwedReason> = {
  PAID_TO_OTHER_OWNER: { en: 'Paid to another owner', zh: '付给了其他户主' },
  IN_ORDER: BILL_STATE_WORDS.BEING_PAID,
  NOT_DUE: BILL_STATE_WORDS.NOT_DUE,
  TO_CHECK: BILL_STATE_WORDS.TO_CHECK,
  BLOCKED: { en: 'Rent in blocked bills', zh: '暂不能付账单中的租金' },
  TO_PAY: BILL_STATE_WORDS.TO_PAY,
  FROZEN: { en: 'Frozen', zh: '已冻结' },
  NO_BILL: BILL_STATE_WORDS.NO_BILL,
  NOT_PROPOSED: { en: 'Payment not requested by the partner', zh: '合作方未拟付' },
  GOT_FOR_OTHER_OWNER: { en: 'Received another owner’s rent', zh: '收了其他户主的租金' },
  BILL_OVERPAID: { en: 'Overpaid bill', zh: '账单多付' },
  PAID_TOO_MUCH: { en: 'Paid too much', zh: '多付' },
  ROUNDING: { en: 'Rounding', zh: '尾差' },
  ADVANCE: { en: 'Advance not deducted', zh: '预付未抵扣' },
};

export const DECISION_KINDS = [
  'PAY',
  'GIVEN_UP',
  'CUT',
  'DIVIDE',
  'SETTLED',
  'PAY_RIGHT_OWNER',
  'REFUNDED',
  'OFFSET',
  'WRITTEN_OFF',
  'WAIT',
] as const;
export type DecisionKind = (typeof DECISION_KINDS)[number];

export const DECISION_KIND_WORDS: Words<DecisionKind> = {
  PAY: { en: 'Supplementary payment', zh: '补付' },
  GIVEN_UP: { en: 'Waived', zh: '不再支付' },
  CUT: { en: 'Downward adjustment', zh: '调减' },
  DIVIDE: { en: 'Split payment', zh: '分开支付' },
  SETTLED: { en: 'Settled between the owners', zh: '户主间已结清' },
  PAY_RIGHT_OWNER: { en: 'Pay the right owner', zh: '补付给应得户主' },
  REFUNDED: { en: 'Refunded', zh: '已退回' },
  OFFSET: { en: 'Offset', zh: '抵减' },
  WRITTEN_OFF: { en: 'Written off', zh: '核销' },
  WAIT: { en: 'Postpone', zh: '延后处理' },
};
