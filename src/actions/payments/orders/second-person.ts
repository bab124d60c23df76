/**
 * People record payments only after the audit has approved them (PAY-12). Programs with the admin token bring the
 * results of the company's own audit and of the bank, so this does not apply to them. A program token is not exempt.
 */
import type { RefusedError } from '../../../errors/errors.ts';
import type { OrderRow } from '../../../store/payments/orders/payment-orders.ts';
import { refuse } from '../refusals.ts';

/** Who asks for a change of a payment order. */
export interface Requester {
  readonly name: string;
  /** Sends the admin token with each request. False for a program token. */
  readonly isAdminToken: boolean;
}

/** @throws RefusedError `AUDIT_NOT_APPROVED` */
export function requireApproved(order: OrderRow, requester: Requester): void {
  const refusal = refuseUnapproved(order, requester);
  if (refusal !== null) throw refusal;
}

/** Null if the requester may record payment results of the order. */
export function refuseUnapproved(order: OrderRow, requester: Requester): RefusedError | null {
  if (requester.isAdminToken || order.auditStatus === 'APPROVED') return null;
  return refuse('AUDIT_NOT_APPROVED', {
    en:
      `Payment order ${order.orderNo} has not been approved. Record ` +
      'payment results after another clerk has approved it.',
    zh: `付款单 ${order.orderNo} 尚未通过审核。请在其他财务人员审核通过后录入银行结果。`,
  });
}
