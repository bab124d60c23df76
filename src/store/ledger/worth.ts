/** The worth of a partner's bill, as SQL expressions. `src/domain/ledger/worth.ts` has the same rule (AMT-1). */
import type { OurAmounts } from '../../domain/ledger/worth.ts';
import { PartnerBill } from '../entities/income.ts';
import { AS, alias, type Columns, is, type Statement, sql } from '../statement.ts';
import { memberText } from '../text-in-sql.ts';

const zeroBill = alias(PartnerBill, 'zero_bill');

export type ValuedColumns = Columns<
  | 'paymentBasis'
  | 'rent'
  | 'preRent'
  | 'deductionAmount'
  | 'freezeAmount'
  | 'paidAmount'
  | 'ourAmounts'
  | 'raisedTo'
  | 'cutTo'
>;

/** CNY, before any payment. */
export function payableValueOf(bill: ValuedColumns): Statement {
  const asked = askedAmountOf(bill);
  return sql`GREATEST(LEAST(${asked}, COALESCE(${bill.cutTo}, ${asked})), COALESCE(${bill.raisedTo}, 0))`;
}

export function outstandingOf(bill: ValuedColumns): Statement {
  return sql`GREATEST(0, ${payableValueOf(bill)} - ${bill.paidAmount})`;
}

/** The amount that the chosen side asks for: the worth without a raise or cut. */
export function askedAmountOf(bill: ValuedColumns): Statement {
  const withheld = sql`COALESCE(${countedOf(bill, 'deduction')}, 0) + COALESCE(${countedOf(bill, 'freeze')}, 0)`;
  return sql`GREATEST(0, ${rentOrProposalOf(bill)} - IF(${is(bill.paymentBasis, 'RENT')}, ${withheld}, 0))`;
}

/** The amount that the partner's figures of a RENT bill ask for, whichever side is chosen. */
export function theirAmountOf(bill: ValuedColumns): Statement {
  return sql`GREATEST(0, ${bill.rent} - COALESCE(${bill.deductionAmount}, 0) - COALESCE(${bill.freezeAmount}, 0))`;
}

/** A figure of the chosen side (VER-20). */
export function countedOf(bill: ValuedColumns, name: keyof OurAmounts): Statement {
  const theirs = { rent: bill.rent, deduction: bill.deductionAmount, freeze: bill.freezeAmount }[name];
  // JSON's null is read as the text "null".
  return sql`COALESCE(CAST(NULLIF(${memberText(bill.ourAmounts, name)}, 'null') AS DECIMAL(18, 2)), ${theirs})`;
}

/** The amount with which a bill counts as rent on Today and in statements: its rent or proposal, raised or cut. */
export function billedAmountOf(bill: ValuedColumns): Statement {
  return sql`(${rentOrProposalOf(bill)} + ${decidedChangeOf(bill)})`;
}

/** The worth less the amount that the chosen side asks for. */
export function decidedChangeOf(bill: ValuedColumns): Statement {
  return sql`IF(${isRaisedOrCut(bill)}, ${payableValueOf(bill)} - ${askedAmountOf(bill)}, 0)`;
}

export function isRaisedOrCut(bill: Columns<'raisedTo' | 'cutTo'>): Statement {
  return sql`(${bill.raisedTo} IS NOT NULL OR ${bill.cutTo} IS NOT NULL)`;
}

function rentOrProposalOf(bill: ValuedColumns): Statement {
  return sql`IF(${is(bill.paymentBasis, 'RENT')}, ${countedOf(bill, 'rent')}, COALESCE(${bill.preRent}, GREATEST(0, ${bill.paidAmount})))`;
}

/**
 * For lists that have a bill's amount as a copy, in which a missing proposal is 0.00. The bill is read only if that
 * amount is 0.00.
 */
export function lacksProposalColumn(partnerBillId: Statement, copied: Statement) {
  return sql`IF(${copied} = 0, EXISTS (SELECT 1 FROM ${zeroBill} WHERE ${zeroBill.id} = ${partnerBillId}
    AND ${is(zeroBill.paymentBasis, 'PROPOSAL')} AND ${zeroBill.preRent} IS NULL AND ${zeroBill.raisedTo} IS NULL), 0) ${AS.numeric('lacksProposal')}`;
}
