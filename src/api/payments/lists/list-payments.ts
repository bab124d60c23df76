/** The payment list as paged JSON, for a treasury system (LST-13). */

import { z } from 'zod';
import { notingGapRefusal } from '../../../actions/payments/hold/require-no-hold.ts';
import {
  DOWNLOAD_MINUTES_MAX,
  readPaymentListPage,
} from '../../../actions/payments/lists/page-payment-list.ts';
import { noSuchOrder } from '../../../actions/payments/refusals.ts';
import { readLimit, readText } from '../../../http/query.ts';
import { count, id, money, month, namedSchema, text } from '../../fields.ts';
import { filter } from '../../filters.ts';
import { show } from '../../route.ts';
import { confirmationOf, DOWNLOAD_CONFIRMATIONS } from './download-confirmations.ts';

const PAGE_SIZES = { usual: 200, max: 1_000 };

const account = z
  .strictObject({ holder: text, accountNo: text, bankName: text, bankCode: text.nullable() })
  .nullable()
  .meta({ description: 'Null unless the partner had the term `paysToPayees` when the order was submitted.' });

const payment = namedSchema(
  'ListPayment',
  z.strictObject({
    reference: text.meta({
      description: 'No other payment of any list has it. Pay it once, and report the result with it.',
    }),
    amount: money.meta({ description: 'The sum of `bills`, to be paid as one transfer.' }),
    purpose: text.nullable().meta({
      description:
        'The remark for the bank, which begins with the reference. If it is null, use the reference.',
    }),
    payee: account,
    payingAccount: account,
    projectCompanyId: id,
    projectCompanyName: text,
    bills: z.array(
      z.strictObject({
        orderBillId: id,
        householdName: text.nullable(),
        partnerStationNo: text.nullable(),
        platformStationNo: text.nullable(),
        billYearMonth: month,
        amount: money,
      }),
    ),
  }),
);

export const listPaymentsRoute = show('GET /payment-orders/{id}/payment-list/payments', {
  id: 'downloadListPayments',
  duties: ['treasury'],
  summary:
    'Download the payment list of an order as JSON; the first page is checked and recorded as a download',
  ids: { id: noSuchOrder },
  paged: true,
  filters: {
    projectCompanyId: filter.id('Only the payments of this project company. Send it with every page.'),
    ...DOWNLOAD_CONFIRMATIONS,
  },
  answer: namedSchema(
    'ListPayments',
    z.strictObject({
      paymentOrderId: id,
      orderNo: text,
      paymentOrderVersionId: id,
      paymentCount: count.meta({ description: 'The number of items on all pages.' }),
      billCount: count.meta({ description: 'The number of bills on all pages.' }),
      amount: money.meta({ description: 'The sum of the items on all pages.' }),
      accountNumbers: z.enum(['WHOLE', 'MASKED']).nullable().meta({
        description:
          'MASKED: the caller is no clerk, cashier or treasury, and must not pay this list. Null: it has no accounts.',
      }),
      items: z.array(payment),
      nextCursor: text.nullable().meta({
        description: `Send it as \`cursor\`, without a confirmation. It works only for the same caller, and for ${DOWNLOAD_MINUTES_MAX} minutes after the first page. Null: this is the last page.`,
      }),
    }),
  ),
  read({ store }, { path, operator, request }, { projectCompanyId, ...query }) {
    const download = { paymentOrderId: path.id, projectCompanyId, ...confirmationOf(query), operator };
    const page = {
      cursor: readText(request, 'cursor'),
      limit: readLimit(request, PAGE_SIZES.usual, PAGE_SIZES.max),
    };
    return notingGapRefusal(store, readPaymentListPage(store, download, page));
  },
});
