/** What waits for the caller, and which orders wait for others (ORD-3). */

import { z } from 'zod';
import { findNextErrand } from '../../actions/payments/orders/next-errand.ts';
import { hasEntered } from '../../domain/payees/bank-account.ts';
import { isErrandOf } from '../../domain/payments/orders/order-step.ts';
import { isSamePerson } from '../../domain/users/user-name.ts';
import {
  listEnterersOfWaitingAccounts,
  listRequestersOfSettlements,
} from '../../store/overview/waiting-approvals.ts';
import { listOrders } from '../../store/payments/session-and-order-lists.ts';
import { id, money, namedSchema, partnerName, text } from '../fields.ts';
import { nextErrand } from '../payments/orders/order-audit.ts';
import { show } from '../route.ts';

const ORDERS_MAX = 100;

export const showErrands = show('GET /errands', {
  id: 'showErrands',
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
        .meta({ description: `The newest ${ORDERS_MAX} that wait for a person.` }),
      hasAccounts: z.boolean().meta({ description: 'Bank accounts wait that the caller may approve.' }),
      hasSettlements: z
        .boolean()
        .meta({ description: 'Settlements of overpayments wait that the caller may approve.' }),
    }),
  ),
  async read({ store }, { operator: { name, roles } }) {
    const isClerk = roles.includes('clerk');
    const { items } = await listOrders(
      store,
      { partnerOrgId: null, status: 'OPEN', stationSelection: null, steps: ['SUBMIT', 'AUDIT', 'BANK'] },
      { beforeId: null, limit: ORDERS_MAX },
    );
    const orders = [];
    for (const order of items) {
      const next = await findNextErrand(store, order);
      const { id, orderNo, partnerName } = order;
      const amount = order.approvedAmount ?? order.amount;
      if (next !== null)
        orders.push({ id, orderNo, partnerName, amount, next, isYours: isClerk && isErrandOf(next, name) });
    }
    return {
      orders,
      hasAccounts:
        isClerk && (await listEnterersOfWaitingAccounts(store)).some((one) => !hasEntered(one, name)),
      hasSettlements:
        isClerk && (await listRequestersOfSettlements(store)).some((one) => !isSamePerson(one, name)),
    };
  },
});
