/** Payments are booked only after a second party has approved the order (PAY-12). */
import type { RefusedError } from '../../../errors/errors.ts';
import type { OrderRow } from '../../../store/payments/orders/payment-orders.ts';
import { refuse } from '../refusals.ts';

/** Who asks for a change of a payment order. */
export interface Requester {
  readonly name: string;
}

/** @throws RefusedError `AUDIT_NOT_APPROVED` */
export function requireApproved(order: OrderRow): void {
  const refusal = refuseUnapproved(order);
  if (refusal !== null) throw refusal;
}

/** Null if payment results of the order can be booked. */
export function refuseUnapproved(order: OrderRow): RefusedError | null {
  if (order.auditStatus === 'APPROVED') return null;
  return refuse('AUDIT_NOT_APPROVED', {
    en:
      `Payment order ${order.orderNo} has not been approved. Record ` +
      'payment results after another clerk has approved it.',
    zh: `付款单 ${order.orderNo} 尚未通过审核。请在其他财务人员审核通过后录入银行结果。`,
  });
}
