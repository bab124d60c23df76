/** A partner's named approvers: they alone audit its orders, and they submit none (AUD-4). */

import { isAmong } from '../../../domain/payments/audit/approvers.ts';
import { namesUser } from '../../../domain/users/user-name.ts';
import { RefusedError } from '../../../errors/errors.ts';
import { type Operation, recordOperation } from '../../../store/audit/operation-audit.ts';
import type { Db } from '../../../store/db.ts';
import { Partner } from '../../../store/entities/partner.ts';
import { listApprovers } from '../../../store/payments/audit/audits.ts';
import type { OrderRow } from '../../../store/payments/orders/payment-orders.ts';
import type { Store } from '../../../store/store.ts';
import { noSuchPartner } from '../../ledger/refusals.ts';
import { getActiveClerk } from '../orders/hand-over-order.ts';

/** Also applies to orders that wait for their audit. @throws RefusedError `NOT_AN_ACTIVE_CLERK` */
export function nameApprovers(
  store: Store,
  partnerOrgId: string,
  names: readonly string[],
  author: Pick<Operation, 'actor' | 'reason'>,
): Promise<void> {
  return store.transaction('name approvers', async (tx) => {
    const partner = await tx.lock(Partner, partnerOrgId);
    if (partner === null) throw noSuchPartner(partnerOrgId);
    const approvers: string[] = [];
    for (const name of names) approvers.push(await getActiveClerk(tx, name));
    const before = { approvers: partner.approvers ?? [] };
    partner.approvers = approvers.length === 0 ? null : approvers;
    await recordOperation(tx, {
      ...author,
      action: 'PARTNER_APPROVERS',
      target: partnerOrgId,
      before,
      after: { approvers },
    });
  });
}

/** @throws RefusedError `NOT_AN_APPROVER`, also for the admin token with a typed name */
export function requireApprover(approvers: readonly string[], order: OrderRow, name: string): void {
  if (approvers.length === 0 || (namesUser(name) && isAmong(approvers, name))) return;
  throw new RefusedError('forbidden', 'NOT_AN_APPROVER', {
    en:
      'Only the partner’s named approvers can approve or reject payment order ' +
      `${order.orderNo}: ${approvers.join(', ')}. An admin can replace an approver.`,
    zh: `付款单 ${order.orderNo} 只能由该合作方的指定审核人审核：${approvers.join('、')}。管理员可以更换审核人。`,
  });
}

/** @param submitters who asks, and in whose name @throws RefusedError `APPROVER_CANNOT_SUBMIT` */
export async function requireNoApprover(
  db: Db,
  partnerOrgId: string,
  submitters: readonly string[],
): Promise<void> {
  const name = (await listApprovers(db, partnerOrgId)).find((one) => isAmong(submitters, one));
  if (name === undefined) return;
  throw new RefusedError('forbidden', 'APPROVER_CANNOT_SUBMIT', {
    en: `${name} is a named approver of this partner, and cannot submit its orders. Ask another clerk.`,
    zh: `${name} 是该合作方的指定审核人，不能提交其付款单。请由其他财务人员提交。`,
  });
}
