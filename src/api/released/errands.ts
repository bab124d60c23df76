/** What waits for the caller, and which orders wait for others (ORD-3). */

import { z } from 'zod';
import { listWaitingOrders, WAITING_ORDERS_MAX } from '../../actions/payments/orders/next-errand.ts';
import { hasEntered } from '../../domain/payees/bank-account.ts';
import { CASHIER_ERRANDS, isErrandOf } from '../../domain/payments/orders/order-step.ts';
import { isSamePerson } from '../../domain/users/user-name.ts';
import { listEnterersOfWaitingAccounts, listRequestersOfSettlements } from '../../store/overview/waiting.ts';
import { id, money, namedSchema, partnerName, text } from '../fields.ts';
import { nextErrand } from '../payments/orders/order-audit.ts';
import { show } from '../route.ts';

export const showErrands = show('GET /errands', {
  id: 'showErrands',
  successor: 'GET /inbox',
  summary: 'Show what waits for the caller, and the orders that wait for others',
  answer: namedSchema(
    'Errands',
    z.strictObject({
      orders: z
        .array(
          z.strictObject({
            id,
            orderNo: text,
            partnerName,
            amount: money.nullable(),
            next: nextErrand,
            isYours: z.boolean(),
          }),
        )
        .meta({ description: `The newest ${WAITING_ORDERS_MAX} that wait for a person.` }),
      hasAccounts: z
        .boolean()
        .meta({ description: 'There are bank accounts awaiting approval that the caller may approve.' }),
      hasSettlements: z.boolean().meta({
        description: 'There are overpayment settlements awaiting approval that the caller may approve.',
      }),
    }),
  ),
  async read({ store }, { operator: { name, roles } }) {
    const isClerk = roles.includes('clerk');
    return {
      orders: (await listWaitingOrders(store)).map(({ id, orderNo, partnerName, amount, next }) => {
        const hasRole = isClerk || (roles.includes('cashier') && CASHIER_ERRANDS.includes(next.errand));
        return { id, orderNo, partnerName, amount, next, isYours: hasRole && isErrandOf(next, name) };
      }),
      hasAccounts:
        isClerk && (await listEnterersOfWaitingAccounts(store)).some((one) => !hasEntered(one, name)),
      hasSettlements:
        isClerk && (await listRequestersOfSettlements(store)).some((one) => !isSamePerson(one, name)),
    };
  },
});
