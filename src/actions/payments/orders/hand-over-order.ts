/**
 * Hands a payment order over to another person, who counts as its creator from then on. Only the creator may revise an
 * order, so a revision that the previous one has begun can no longer be published (PAY-1, LCK-29).
 */

import { userNameKey } from '../../../domain/users/user-name.ts';
import { RefusedError } from '../../../errors/errors.ts';
import { recordOperation } from '../../../store/audit/operation-audit.ts';
import type { Db } from '../../../store/db.ts';
import { lockOrder } from '../../../store/payments/orders/payment-orders.ts';
import type { Store } from '../../../store/store.ts';
import { findUserByName } from '../../../store/users/users.ts';
import { noSuchOrder, requireOpenOrder } from '../refusals.ts';
import type { Requester } from './second-person.ts';

/**
 * The admin token may name anybody, because a program has its own users (USR-16).
 * @throws RefusedError `ORDER_NOT_OPEN`, `NOT_AN_ACTIVE_CLERK`
 */
export async function handOverOrder(
  store: Store,
  orderId: string,
  receiver: string,
  requester: Requester & { readonly isAdminToken: boolean },
): Promise<void> {
  await store.transaction('hand over order', async (tx) => {
    const order = await lockOrder(tx, orderId);
    if (order === null) throw noSuchOrder(orderId);
    requireOpenOrder(order);
    const creatorUserId = requester.isAdminToken ? receiver : await getActiveClerk(tx, receiver);
    const before = { creatorUserId: order.createUserId };
    // The transaction saves the changes of a locked entity by itself.
    order.createUserId = creatorUserId;
    await recordOperation(tx, {
      actor: requester.name,
      action: 'PAYMENT_ORDER_HAND_OVER',
      target: orderId,
      before,
      after: { creatorUserId },
      reason: null,
    });
  });
}

/** @returns the name as the user has it, however it was typed */
export async function getActiveClerk(db: Db, name: string): Promise<string> {
  const user = await findUserByName(db, userNameKey(name));
  if (user?.disabledTime === null && user.roles.includes('clerk')) return user.name;
  throw new RefusedError('invalid', 'NOT_AN_ACTIVE_CLERK', {
    en: `${name} is not a clerk who can sign in. Choose an active user with the role "clerk".`,
    zh: `${name} 不是可以登录的财务人员。请选择具有“财务”角色且未停用的用户。`,
  });
}
