/**
 * A payment needs two people (PAY-12): the person who submitted a published version of an order cannot record its
 * audit result, and people record payments only after the audit has approved them. Programs with the admin token bring
 * the results of the company's own audit and of the bank, so neither applies to them. A program token is not exempt: it
 * counts as its creator, whom `isSamePerson` finds in its name (USR-20).
 */
import { isSamePerson } from '../../../domain/users/user-name.ts';
import { RefusedError } from '../../../errors/errors.ts';
import type { Db } from '../../../store/db.ts';
import { listSubmitters, type OrderRow } from '../../../store/payments/orders/payment-orders.ts';
import { refuse } from '../refusals.ts';

/** Who asks for a change of a payment order. */
export interface Requester {
  readonly name: string;
  /** Sends the admin token with each request. False for a program token. */
  readonly isAdminToken: boolean;
}

/** @throws RefusedError `SECOND_PERSON_REQUIRED` */
export async function requireSecondPerson(db: Db, order: OrderRow, requester: Requester): Promise<void> {
  if (requester.isAdminToken) return;
  const submitters = await listSubmitters(db, order.id);
  if (!submitters.some((name) => isSamePerson(name, requester.name))) return;
  throw new RefusedError('forbidden', 'SECOND_PERSON_REQUIRED', {
    en: `You submitted payment order ${order.orderNo}, so you cannot record its audit result. Ask another clerk to audit it.`,
    zh: `付款单 ${order.orderNo} 由您提交，您不能录入它的审核结果。请由其他财务人员审核。`,
  });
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
    en: `Payment order ${order.orderNo} has not passed its audit. Record payment results after another clerk has approved it.`,
    zh: `付款单 ${order.orderNo} 尚未通过审核。请在其他财务人员审核通过后录入付款结果。`,
  });
}
