/** Decides what a row in a file of payment results means for the bill that it names (DEC-13, DEC-26). */
import { amount } from './money.ts';
import { meaningOfPayment, PAYMENT_REASONS } from './payment-result.ts';
import type { Text } from './text.ts';

/** A row as it was written; null for an empty cell. */
export interface PaymentRow {
  readonly amount: string | null;
  /** An empty cell means paid. */
  readonly paymentResult: string | null;
}

/** The bill that a row names, in the published version of the payment order. */
export interface NamedOrderBill {
  readonly orderBillId: string;
  readonly amount: string;
  readonly paid: string;
  /** A result for this bill was recorded before. The bill may stay locked until that result is processed. */
  readonly hasResult: boolean;
  /** Whether the version still has a lock on the bill. */
  readonly held: boolean;
  /** Why the lock was released. */
  readonly releaseReason: string | null;
}

export type RowDecision =
  | { readonly kind: 'paid'; readonly orderBillId: string; readonly amount: string }
  | { readonly kind: 'failed'; readonly orderBillId: string }
  /** A result for this bill was recorded before, for example from the same file. */
  | { readonly kind: 'known'; readonly orderBillId: string }
  | { readonly kind: 'refused'; readonly why: Text };

const WORDS_FOR_PAID: ReadonlySet<string> = new Set([
  'paid',
  'success',
  'succeeded',
  'ok',
  '成功',
  '付款成功',
  '已付',
  '已付款',
]);

/** PAID and FAILED: the result was recorded, or would be if the file is only checked. */
export const RECEIPT_STATUSES = ['PAID', 'FAILED', 'ALREADY_RECORDED', 'REFUSED'] as const;
export type ReceiptStatus = (typeof RECEIPT_STATUSES)[number];

/**
 * “未付” (unpaid) is left out on purpose. The bank may still pay such a bill, and recording a failure would allow a
 * second payment.
 */
const WORDS_FOR_FAILED: ReadonlySet<string> = new Set(['failed', 'failure', '失败', '付款失败', '退票']);

/** @param bill undefined if the version does not contain the bill */
export function judgePaymentRow(row: PaymentRow, bill: NamedOrderBill | undefined): RowDecision {
  if (bill === undefined) return refuse('This payment order has no such bill.', '该付款单中没有这张账单。');
  const { orderBillId } = bill;
  // `PAYMENT_REASONS` are the release reasons that follow from a payment result.
  const wasReleasedByResult = !bill.held && PAYMENT_REASONS.some((reason) => reason === bill.releaseReason);
  if (bill.hasResult || wasReleasedByResult)
    return findContradiction(row, bill) ?? { kind: 'known', orderBillId };
  if (!bill.held)
    return refuse('The payment order does not hold this bill any more.', '付款单已不再占用这张账单。');
  const result = resultIn(row);
  if (WORDS_FOR_FAILED.has(result)) return { kind: 'failed', orderBillId };
  if (!WORDS_FOR_PAID.has(result))
    return refuse(
      `The payment result “${row.paymentResult}” is not known. Write “paid” or “failed”.`,
      `无法识别付款结果“${row.paymentResult}”。请填写“成功”或“失败”。`,
    );
  if (row.amount === null) return refuse('The amount is missing.', '缺少金额。');
  // The amount must be above 0, and at most the unpaid rest of the bill.
  if (meaningOfPayment(row.amount, bill).kind === 'refused')
    return refuse(
      `The amount ${row.amount} cannot be paid: the bill is ${bill.amount}, of which ${bill.paid} is paid.`,
      `金额 ${row.amount} 不能入账：账单金额 ${bill.amount}，已付 ${bill.paid}。`,
    );
  return { kind: 'paid', orderBillId, amount: row.amount };
}

function resultIn({ paymentResult }: PaymentRow): string {
  return (paymentResult ?? 'paid').toLowerCase();
}

/**
 * Refuses a row that contradicts the recorded result. If such a row were ignored as a repetition, a returned payment
 * would stay recorded as paid, and a bill that the bank has paid after all would be paid again.
 */
function findContradiction(row: PaymentRow, bill: NamedOrderBill): RowDecision | null {
  const { paid } = bill;
  const isPaid = !amount(paid).isZero();
  const result = resultIn(row);
  if (WORDS_FOR_FAILED.has(result) && isPaid)
    return refuse(
      `The file says that the payment failed, but ${paid} is recorded as paid. If the money came back, the payment must be reversed.`,
      `文件写明付款失败，但系统已录入付款 ${paid}。如款项已退回，须冲销该付款。`,
    );
  if (!WORDS_FOR_PAID.has(result)) return null;
  if (isPaid) return findOtherAmount(row, bill);
  return refuse(
    'The file says that the bill was paid, but its payment is recorded as failed or reversed. Ask the bank before you pay the bill again.',
    '文件写明已付款，但系统记录为付款失败或已冲销。再次付款前请先与银行核实。',
  );
}

/** The amount of the bill is no contradiction: the order's downloaded list has it even if only a part was paid. */
function findOtherAmount(row: PaymentRow, bill: NamedOrderBill): RowDecision | null {
  if (row.amount === null) return null;
  const inFile = amount(row.amount);
  if (inFile.equals(bill.paid) || inFile.equals(bill.amount)) return null;
  return refuse(
    `The file says that ${row.amount} was paid, but ${bill.paid} is recorded as paid. Ask the bank how much it has paid.`,
    `文件写明已付款 ${row.amount}，但系统已录入付款 ${bill.paid}。请与银行核实实际付款金额。`,
  );
}

function refuse(en: string, zh: string): RowDecision {
  return { kind: 'refused', why: { en, zh } };
}
