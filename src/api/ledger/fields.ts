/**
 * Fields and columns that the answers about bills share.
 *
 * Where two fields form a pair, such as `partnerRent` and `platformRent`, "platform" is our own side. Two names are
 * easy to misread:
 * - `partnerQueryStatus` is our clerk's verification of the partner's bill.
 * - `dataVersion` beside `acceptNo` is the version that the partner sent with a bill; together they decide which push
 *   is the last. In a bill lock, it is the version number of the payment order.
 */

import { z } from 'zod';
import { DIFFERENCE_STATUSES } from '../../domain/ledger/difference.ts';
import { PAYMENT_STATUSES } from '../../domain/ledger/payment-status.ts';
import { PAYMENT_BASES, PAYMENT_CYCLES } from '../../domain/ledger/payment-terms.ts';
import { REJECTERS, VERIFICATIONS } from '../../domain/ledger/verification.ts';
import { LOCK_STATUSES } from '../../domain/payments/locks/lock-status.ts';
import { id, instant, money, namedSchema, text } from '../fields.ts';
import { amountColumn, type Column, column } from '../headings.ts';

export const DEDUCTION_AMOUNT_COLUMN = amountColumn('deductionAmount', 'Deduction', '抵扣金额');
export const FREEZE_AMOUNT_COLUMN = amountColumn('freezeAmount', 'Frozen', '冻结金额');
export const PARTNER_RENT_COLUMN = amountColumn('partnerRent', 'Partner’s rent', '合作方租金');
export const PLATFORM_RENT_COLUMN = amountColumn('platformRent', 'Our rent', '我方租金');
export const PARTNER_QUERY_STATUS_COLUMN = column('partnerQueryStatus', 'Verification', '核对状态');

/** The amounts of a missing bill are 0.00 in JSON, but empty in a file. */
export const ofPartnerBill = (amount: Column): Column => ({ ...amount, emptyWithout: 'partnerBillId' });
export const ofOurBill = (amount: Column): Column => ({ ...amount, emptyWithout: 'platformBillId' });

export const differenceStatus = namedSchema('DifferenceStatus', z.enum(DIFFERENCE_STATUSES));
export const paymentStatus = namedSchema('PaymentStatus', z.enum(PAYMENT_STATUSES));
export const paymentBasis = namedSchema(
  'PaymentBasis',
  z.enum(PAYMENT_BASES).meta({
    description:
      'RENT: a bill’s amount due is its rent less deduction and frozen amount. PROPOSAL: the amount due is the partner’s proposed amount, `preRent`.',
  }),
);
export const paymentCycle = namedSchema(
  'PaymentCycle',
  z.enum(PAYMENT_CYCLES).meta({
    description:
      'A yearly cycle’s year begins in January, or in the month that ends its code: YEAR_AHEAD_07 pays July to June in July.',
  }),
);
export const verification = namedSchema('Verification', z.enum(VERIFICATIONS));
export const lockStatus = namedSchema('LockStatus', z.enum(LOCK_STATUSES));

/** Marks of a partner's bill that a clerk must see beside its verdict. */
export const verdictMarks = {
  verifiedByRule: z.boolean().meta({
    description: 'The bill was verified automatically, by the partner’s term `autoVerifyUpTo`.',
  }),
  rejectedBefore: z
    .strictObject({ by: z.enum(REJECTERS), at: instant, reason: text.nullable() })
    .nullable()
    .meta({ description: 'The last rejection. It stays after later pushes and verdicts.' }),
  preRentApproval: z
    .strictObject({ by: text, at: instant, reason: text })
    .nullable()
    .meta({ description: 'A clerk has approved the bill although deductions exceed advances.' }),
  proposalApproval: z
    .strictObject({ by: text, at: instant, reason: text, excess: money, keepsExcess: z.boolean() })
    .nullable()
    .meta({
      description: 'A clerk approved the bill although the proposal check held it or found it not due.',
    }),
};
export const VERDICT_MARK_COLUMNS = [
  column('verifiedByRule', 'Verified by the rule', '按规则自动核对'),
  column('rejectedBefore.at', 'Last rejected at', '最近不合格时间'),
  column('rejectedBefore.reason', 'Last rejected because', '最近不合格原因'),
  column('preRentApproval.by', 'Deduction approved by', '抵扣批准人'),
  column('preRentApproval.reason', 'Deduction approved because', '抵扣批准原因'),
] as const;

export const PROPOSAL_APPROVAL_COLUMNS = [
  column('proposalApproval.by', 'Proposal approved by', '拟付租金批准人'),
  amountColumn('proposalApproval.excess', 'Approved beyond our books', '批准超出账面的金额'),
  column('proposalApproval.reason', 'Proposal approved because', '拟付租金批准原因'),
] as const;

/** The payable and paid amounts of a bill. */
export const paymentFields = { paymentStatus, paidAmount: money, currentPayable: money };
export const PAYMENT = [
  column('paymentStatus', 'Payment', '付款状态'),
  'paidAmount',
  'currentPayable',
] as const;

export const comparesDeductions = z.boolean().meta({
  description:
    'False: a difference of deduction or frozen amount does not count, because the bill has the payment basis PROPOSAL and was pushed while the partner’s `comparesDeductions` was off.',
});

/** The amounts of a bill. Only the rent is required; null means that the bill does not state the amount. */
export const amounts = {
  settlementAmount: money.nullable(),
  rent: money,
  preRent: money.nullable(),
  freezeAmount: money.nullable(),
  deductionAmount: money.nullable(),
};

export const AMOUNT_COLUMNS = [
  amountColumn('settlementAmount', 'Settlement', '结算金额'),
  'rent',
  amountColumn('preRent', 'Pre-rent', '预付租金'),
  FREEZE_AMOUNT_COLUMN,
  DEDUCTION_AMOUNT_COLUMN,
] as const;

/**
 * The payment order that holds a bill. Until the lock is released, the bill cannot be pushed again or be paid by
 * another order.
 */
export const orderFields = {
  paymentOrderId: id,
  orderNo: text.nullable().meta({ examples: ['RIPO-000000000017'] }),
  orderCreatorUserId: text
    .nullable()
    .meta({ description: 'Who is responsible for the order.', examples: ['Lin'] }),
};
