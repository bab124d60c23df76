/** The two routes that take a small file of payment results, and answer at once with a receipt for each row (PAY-17). */

import { z } from 'zod';
import { noSuchOrder } from '../../../actions/payments/refusals.ts';
import type { CheckedResult } from '../../../actions/payments/results/check-results.ts';
import { getPublishedOrder } from '../../../actions/payments/results/published-order.ts';
import { takeResultFile } from '../../../actions/payments/results/take-result-file.ts';
import type { ResultRequest } from '../../../actions/payments/results/write-results.ts';
import { maskCardNumbers } from '../../../domain/masked.ts';
import { moneyText, sumOf } from '../../../domain/money.ts';
import type { Language } from '../../../domain/text.ts';
import { billsAndAmount, count, id, instant, money, month, namedSchema, text } from '../../fields.ts';
import { filter } from '../../filters.ts';
import { readFileBody } from '../../read-body.ts';
import { reasonForAudit } from '../../reason-body.ts';
import { readPathId } from '../../refusals.ts';
import { type Answer, type Route, upload } from '../../route.ts';

const receipt = namedSchema(
  'PaymentResultReceipt',
  z.strictObject({
    rowNo: count.meta({ description: 'The row number in the file, from 1.' }),
    sheet: text.nullable().meta({ description: 'The name of the sheet, if several were read.' }),
    /** PAID, FAILED and RETURNED: the result was recorded, or would be if the file is only checked. */
    status: z.enum(['PAID', 'FAILED', 'ALREADY_RECORDED', 'REFUSED', 'RETURNED']).meta({
      description: 'RETURNED: a recorded payment came back. A return without a recorded payment is FAILED.',
    }),
    isKept: z
      .boolean()
      .meta({ description: 'The refused row is, or would be, kept as an unmatched result.' }),
    amount: money.nullable(),
    paidTime: instant.nullable().meta({ description: 'The time of a payment, if the row has one.' }),
    failureReason: text.nullable(),
    orderBillId: id.nullable(),
    partnerStationNo: text.nullable(),
    householdName: text.nullable(),
    billYearMonth: month
      .nullable()
      .meta({ description: 'The bill month. For a transfer that pays several months, the first month.' }),
    note: text.nullable().meta({ description: 'Which earlier bank result the row repeats.' }),
    code: text.nullable().meta({ description: 'The code of the refusal.', examples: ['RESULT_MAY_BE_OLD'] }),
    message: text.nullable().meta({ description: 'Why the row was refused.' }),
  }),
);
type Receipt = Answer<typeof receipt>;

const receipts = namedSchema(
  'PaymentResultReceipts',
  z.strictObject({
    paymentOrderId: id,
    paymentOrderVersionId: id,
    ignoredHeadings: z.array(text).meta({ description: 'Columns of the file that were not read.' }),
    notes: z.array(text).meta({ description: 'What else was noticed, such as a sheet that was not read.' }),
    paid: billsAndAmount,
    failed: count,
    returned: count,
    alreadyRecorded: count,
    refused: count,
    kept: count.meta({ description: 'Refused rows that are kept as unmatched results.' }),
    receipts: z.array(receipt),
  }),
);

const statements = {
  batchNo: filter.id('The batch to which rows without a payment reference belong.'),
  allPaid: filter.flag('True: the file has no result column, and lists only payments that succeeded.'),
  resultsConfirmedBecause: reasonForAudit.meta({
    description:
      'Why rows that would be refused with RESULT_MAY_BE_OLD belong to this order; kept in the audit log.',
  }),
};

type Address = `POST /payment-orders/{id}/payment-results/${'import-checks' | 'imports'}`;

function resultFileRoute(address: Address, described: Pick<Route, 'id' | 'summary'>) {
  return upload(address, {
    ...described,
    role: 'clerk',
    filters: statements,
    answer: receipts,
    async run({ store }, query, { path, operator, language, request }) {
      const bytes = await readFileBody(request);
      const order = await getPublishedOrder(store, readPathId(path.id, noSuchOrder));
      const { layout, rows } = await takeResultFile(store, order, {
        bytes,
        statements: {
          batchNo: query.batchNo === null ? undefined : Number(query.batchNo),
          allPaid: query.allPaid ?? undefined,
          resultsConfirmedBecause: query.resultsConfirmedBecause ?? undefined,
        },
        requester: operator,
        onlyCheck: address.endsWith('/import-checks'),
      });
      const all = rows.map((row) => receiptOf(row, language));
      const countOf = (status: Receipt['status']) => all.filter((one) => one.status === status).length;
      return {
        paymentOrderId: order.paymentOrderId,
        paymentOrderVersionId: order.versionId,
        ignoredHeadings: layout.columns.filter(({ name }) => name === null).map(({ heading }) => heading),
        notes: layout.notes.map((note) => note[language]),
        paid: { bills: countOf('PAID'), amount: moneyText(sumOf(all.map((one) => one.amount))) },
        failed: countOf('FAILED'),
        returned: countOf('RETURNED'),
        kept: all.filter((one) => one.isKept).length,
        alreadyRecorded: countOf('ALREADY_RECORDED'),
        refused: countOf('REFUSED'),
        receipts: all,
      };
    },
  });
}

function statusOf({ report: { outcome }, takesBack }: ResultRequest): Receipt['status'] {
  if (outcome === 'PAID') return outcome;
  return takesBack ? 'RETURNED' : 'FAILED';
}

function receiptOf({ row, verdict }: CheckedResult, language: Language): Receipt {
  const request = verdict.outcome === 'CREATED' ? verdict.request : null;
  const refusal = verdict.outcome === 'REFUSED' ? verdict.refusal : null;
  const {
    orderBillId = null,
    partnerStationNo = null,
    householdName = null,
    billYearMonth = null,
  } = verdict.found ?? {};
  return {
    rowNo: row.rowNo,
    sheet: row.sheet,
    status: request === null ? (refusal === null ? 'ALREADY_RECORDED' : 'REFUSED') : statusOf(request),
    isKept: refusal !== null && 'request' in verdict && 'isKept' in verdict.request.expected,
    amount: verdict.amount ?? null,
    paidTime: request?.report.outcome === 'PAID' ? request.report.time : null,
    failureReason: request?.report.bankReason ?? null,
    orderBillId,
    partnerStationNo,
    householdName,
    billYearMonth: billYearMonth?.split(' ')[0] ?? null,
    note: (verdict.outcome === 'UNCHANGED' ? verdict.note?.message[language] : null) ?? null,
    code: refusal?.code ?? null,
    message: refusal && maskCardNumbers(refusal.message[language]),
  };
}

export const checkResultFile = resultFileRoute('POST /payment-orders/{id}/payment-results/import-checks', {
  id: 'checkPaymentResultFile',
  summary: 'Check a file with payment results; nothing is recorded',
});

export const importResultFile = resultFileRoute('POST /payment-orders/{id}/payment-results/imports', {
  id: 'importPaymentResults',
  summary: 'Record payment results from a file, with a receipt for each row',
});
