/** The bills of an order that may have been paid before (RES-5). */
import { z } from 'zod';
import { noSuchOrder } from '../../actions/payments/refusals.ts';
import { isCurrentVersion } from '../../domain/payments/orders/payment-submit.ts';
import { listDoubtfulBills } from '../../store/payments/orders/doubtful-bills.ts';
import { findOrder, listVersions } from '../../store/payments/orders/payment-orders.ts';
import { id, money, month, namedSchema, stationFields, text } from '../fields.ts';
import { filter } from '../filters.ts';
import { amountColumn, column, STATION } from '../headings.ts';
import { readIdCursor } from '../list-parameters.ts';
import { list } from '../route.ts';

export const listDoubtful = list('GET /payment-orders/{id}/doubtful-bills', {
  id: 'listDoubtfulBills',
  successor: 'GET /payment-orders/{id}/bills',
  summary: 'List the bills of an order whose month had a dismissed payment or a reversal',
  ids: { id: noSuchOrder },
  filters: { stationSelection: filter.stationSelection },
  item: namedSchema(
    'DoubtfulBill',
    z.strictObject({
      orderBillId: id,
      billYearMonth: month,
      ...stationFields,
      amount: money,
      dismissedAmount: money.nullable().meta({ description: 'Reported as paid, and dismissed by a person.' }),
      reversedAmount: money
        .nullable()
        .meta({ description: 'Booked as paid, and then reversed or returned.' }),
      reasons: text.meta({ description: 'Who did this, and why.' }),
    }),
  ),
  pageName: 'DoubtfulBills',
  file: {
    name: { en: 'doubtful-bills', zh: '可能已付过的账单' },
    columns: [
      'billYearMonth',
      ...STATION,
      'amount',
      amountColumn('dismissedAmount', 'Dismissed payments', '已忽略的付款'),
      amountColumn('reversedAmount', 'Reversed or returned', '已冲销或退票'),
      column('reasons', 'Who and why', '处理人及原因'),
    ],
  },
  async read({ store }, { stationSelection }, { cursor, limit }, { path }) {
    const order = await findOrder(store, path.id);
    if (order === null) throw noSuchOrder(path.id);
    const page = { afterId: readIdCursor(cursor) ?? '0', limit };
    const version = (await listVersions(store, order.id)).find((one) => isCurrentVersion(order, one));
    if (version === undefined) return { items: [], nextCursor: null };
    return listDoubtfulBills(store, { versionId: version.id, stationSelection }, page);
  },
});
