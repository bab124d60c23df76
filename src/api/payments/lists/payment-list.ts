/** Previews, makes, downloads and withdraws the payment list of an order (LST-1 to LST-4, LST-12). */

import { z } from 'zod';
import { notingGapRefusal } from '../../../actions/payments/hold/require-no-hold.ts';
import { beginListDownload } from '../../../actions/payments/lists/download-payment-list.ts';
import { isListBeingMade, makeListByWorker } from '../../../actions/payments/lists/list-by-worker.ts';
import { makePaymentList } from '../../../actions/payments/lists/make-payment-list.ts';
import { previewList } from '../../../actions/payments/lists/preview-list.ts';
import { withdrawPaymentList } from '../../../actions/payments/lists/sent-to-bank.ts';
import { noSuchOrder } from '../../../actions/payments/refusals.ts';
import { wordsOfLeftOut } from '../../../domain/payments/lists/left-out-words.ts';
import { LANGUAGES } from '../../../domain/text.ts';
import { EXPORT_TYPES, type ExportFormat } from '../../../files/write/formats.ts';
import type { Db } from '../../../store/db.ts';
import { isoInstant } from '../../../store/instant.ts';
import { listCompaniesOfList, sumCompanies } from '../../../store/payments/lists/payment-list-lines.ts';
import { findPaymentListOfVersion, type PaymentListRow } from '../../../store/payments/lists/sent-orders.ts';
import * as fields from '../../body-fields.ts';
import { count, id, instant, money, namedSchema, text } from '../../fields.ts';
import { filter } from '../../filters.ts';
import { reportProgress } from '../../late-answers.ts';
import { type Answer, command, download, show } from '../../route.ts';
import { sendTable } from '../../serve-list.ts';
import { concernReason } from '../orders/order-audit.ts';
import { despiteStatement } from './batches.ts';
import { confirmationOf, DOWNLOAD_CONFIRMATIONS } from './download-confirmations.ts';
import { listPaymentsRoute } from './list-payments.ts';
import { paymentListTable } from './payment-list-file.ts';

export const paymentList = namedSchema(
  'PaymentList',
  z.strictObject({
    paymentOrderVersionId: id,
    status: z.enum(['UNFINISHED', 'SENT', 'WITHDRAWN']).meta({
      description: 'UNFINISHED: its lines are being written. If that was interrupted, make the list again.',
    }),
    isBeingMade: z.boolean().meta({ description: 'A worker is writing its lines, and billCount grows.' }),
    billCount: count,
    amount: money,
    companies: z.array(
      z.strictObject({ projectCompanyId: id, projectCompanyName: text, billCount: count, amount: money }),
    ),
    language: z.enum(LANGUAGES),
    hasAccounts: z.boolean().meta({
      description: 'The file has payees and paying accounts. Only the role `clerk` gets their full numbers.',
    }),
    madeBy: text,
    createTime: instant,
    withdrawals: z
      .array(z.strictObject({ statedBy: text, reason: text, createTime: instant }))
      .meta({ description: 'The users’ declarations that the bank has not paid the list.' }),
  }),
);

const makeRoute = command('POST /payment-orders/{id}/payment-list', {
  id: 'makePaymentList',
  summary: 'Make the payment list of an approved order, and mark the order as sent to the bank',
  role: 'clerk',
  orRoles: ['cashier'],
  duties: ['treasury'],
  status: 201,
  ids: { id: noSuchOrder },
  body: z.strictObject({
    paymentOrderVersionId: fields.id,
    language: z
      .enum(LANGUAGES)
      .optional()
      .meta({ description: 'The language of the file. Default: that of the request.' }),
    billsMax: z.number().int().min(1_000).optional().meta({
      description:
        'Respond after about this many bills, with status 200 and an UNFINISHED list; repeat the request to continue. Default: no limit.',
    }),
    byWorker: z.boolean().optional().meta({
      description:
        'Respond after the first 1,000 bills, and let a worker finish an UNFINISHED list. Repeat the request, or read the order, to follow it. billsMax is then ignored.',
    }),
  }),
  answer: paymentList,
  async run({ store }, { paymentOrderVersionId, language, billsMax, byWorker }, call) {
    const isNew = await notingGapRefusal(
      store,
      (byWorker ? makeListByWorker : makePaymentList)(store, {
        paymentOrderId: call.path.id,
        paymentOrderVersionId,
        language: language ?? call.language,
        actor: call.operator.name,
        billsMax,
      }),
    );
    if (!isNew) call.response.status(200);
    return (await showPaymentList(store, call.path.id, paymentOrderVersionId))!;
  },
});

const previewRoute = show('GET /payment-orders/{id}/list-preview', {
  id: 'showListPreview',
  summary:
    'Show what the payment list of an order would pay if it were made now, and what it would leave out',
  duties: ['treasury'],
  takesLong: true,
  ids: { id: noSuchOrder },
  answer: namedSchema(
    'ListPreview',
    z.strictObject({
      bills: count,
      amount: money.meta({
        description:
          'An order that awaits approval is judged as if it were approved now. A finished list gives its own sum. Zero if the order is void, rejected or being submitted, or if its list was withdrawn.',
      }),
      bankFileAmount: money.meta({
        description: 'The part of `amount` that goes to payees, from paying accounts with a bank template.',
      }),
      leftOut: z
        .array(
          z.strictObject({
            reason: text.meta({
              description: 'The code of the first reason, such as an obstacle or a concern.',
            }),
            text,
            bills: count,
            amount: money,
            orderBillIds: z.array(id),
          }),
        )
        .meta({
          description:
            'The bills that the list has not reached yet and would leave out. After the approval, excluded bills are not listed.',
        }),
      newConcerns: z.array(concernReason).meta({
        description:
          'Reasons of the concerns that the next approval decision will add to the order’s `concerns`.',
      }),
    }),
  ),
  async read({ store }, { path, language, response }) {
    const preview = await previewList(store, path.id, (share) => reportProgress(response, share));
    const leftOut = preview.leftOut.map((one) => ({ ...one, text: wordsOfLeftOut(one.reason)[language] }));
    return { ...preview, leftOut };
  },
});

const downloadRoute = download('GET /payment-orders/{id}/payment-list', {
  id: 'downloadPaymentList',
  summary: 'Download the payment list of an order; each download is recorded in the audit log',
  duties: ['treasury'],
  ids: { id: noSuchOrder },
  filters: {
    format: filter.oneOf(Object.keys(EXPORT_TYPES) as [ExportFormat], 'Default: xlsx.'),
    projectCompanyId: filter.id('Only the lines that this project company pays.'),
    ...DOWNLOAD_CONFIRMATIONS,
  },
  async send({ store }, { path, operator, response }, { format, projectCompanyId, ...query }) {
    const list = await notingGapRefusal(
      store,
      beginListDownload(store, {
        paymentOrderId: path.id,
        projectCompanyId,
        ...confirmationOf(query),
        operator,
      }),
    );
    await sendTable(response, {
      ...paymentListTable(store, list, projectCompanyId),
      format: format ?? 'xlsx',
    });
  },
});

const withdrawRoute = command('POST /payment-orders/{id}/payment-list/withdrawals', {
  id: 'withdrawPaymentList',
  summary: 'State that the bank has not paid the list, so that another person can revise or void the order',
  role: 'clerk',
  duties: ['treasury'],
  needsReason: true,
  ids: { id: noSuchOrder },
  body: z.strictObject({ paymentOrderVersionId: fields.id, reason: fields.reason, despiteStatement }),
  answer: paymentList,
  async run({ store }, { paymentOrderVersionId, reason, despiteStatement }, { path, operator }) {
    const version = { paymentOrderId: path.id, paymentOrderVersionId };
    await withdrawPaymentList(store, version, { actor: operator.name, reason }, despiteStatement);
    return (await showPaymentList(store, path.id, paymentOrderVersionId))!;
  },
});

export const PAYMENT_LIST_ROUTES = [
  makeRoute,
  previewRoute,
  downloadRoute,
  listPaymentsRoute,
  withdrawRoute,
] as const;

/** Null if the version has no list. */
export async function showPaymentList(
  db: Db,
  paymentOrderId: string,
  versionId: string,
): Promise<Answer<typeof paymentList> | null> {
  const list = await findPaymentListOfVersion(db, versionId);
  if (list === null) return null;
  const companies = await listCompaniesOfList(db, versionId);
  return {
    paymentOrderVersionId: versionId,
    status: statusOf(list),
    isBeingMade:
      list.finishTime === null &&
      (await isListBeingMade(db, { paymentOrderId, paymentOrderVersionId: versionId })),
    ...sumCompanies(companies),
    companies,
    language: list.language,
    hasAccounts: list.hasAccounts === 1,
    madeBy: list.madeBy,
    createTime: isoInstant(list.createTime),
    withdrawals: list.withdrawals.map((one) => ({ ...one, createTime: isoInstant(one.createTime) })),
  };
}

function statusOf({ withdrawals, finishTime }: PaymentListRow) {
  if (withdrawals.length > 0) return 'WITHDRAWN';
  return finishTime === null ? 'UNFINISHED' : 'SENT';
}
