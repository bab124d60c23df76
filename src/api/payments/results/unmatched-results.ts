/** Lists bank results, and records clerks' decisions about them (RES-1 to RES-5, RES-10). */

import { z } from 'zod';
import { assignBankResult } from '../../../actions/payments/results/assign-bank-result.ts';
import { withOtherMonths } from '../../../actions/payments/results/bank-results-of-transfer.ts';
import {
  decideBankResults,
  noSuchBankResult,
} from '../../../actions/payments/results/decide-bank-results.ts';
import {
  BANK_RESULT_DECISIONS,
  BANK_RESULT_SOURCES,
  BANK_RESULT_STATUSES,
  MISMATCHES,
  RESULT_OUTCOMES,
  UNMATCHED_STATUSES,
} from '../../../domain/payments/results/unmatched-result.ts';
import {
  BANK_RESULT_SOURCE_WORDS,
  BANK_RESULT_STATUS_WORDS,
  MISMATCH_WORDS,
  RESULT_OUTCOME_WORDS,
  UNMATCHED_STATUS_WORDS,
} from '../../../domain/payments/results/unmatched-result-words.ts';
import { listBankResults } from '../../../store/payments/results/unmatched-result-lists.ts';
import * as fields from '../../body-fields.ts';
import { count, id, instant, money, month, namedSchema, stationFields, text } from '../../fields.ts';
import { filter } from '../../filters.ts';
import { amountColumn, column, STATION } from '../../headings.ts';
import { readIdCursor } from '../../list-parameters.ts';
import { reasonForAudit } from '../../reason-body.ts';
import { command, list } from '../../route.ts';
import { message } from '../../schema-texts.ts';
import { FINAL_REASON_ROUTES } from './final-reasons.ts';
import { TRANSFER_BANK_RESULT_ROUTES } from './transfer-bank-results.ts';

const DECIDED_MAX = 1000;
const MONTHS_MAX = 60;

const unmatchedResult = namedSchema(
  'UnmatchedResult',
  z
    .strictObject({
      id,
      ...stationFields,
      billYearMonth: month.nullable(),
      paymentOrderId: id,
      orderNo: text,
      orderBillId: id.nullable().meta({
        description: 'Null: the bill is unknown, or the payment of a reversal has not been reported.',
      }),
      namedAs: text.nullable().meta({
        description:
          'For a payment whose bill is unknown: how the bank result identified the bill. Otherwise null.',
      }),
      billAmount: money.nullable(),
      paidAmount: money.meta({ description: 'The amount that is booked for this order bill now.' }),
      outcome: z.enum(RESULT_OUTCOMES),
      amount: money.nullable().meta({
        description:
          'For PAID, the money that left the bank; otherwise the money that came back. Null: none, or not known.',
      }),
      resultTime: instant.nullable(),
      bankReason: text.nullable(),
      eventId: text.nullable().meta({ description: 'Null: the result came in a file.' }),
      reversedEventId: text.nullable(),
      mismatch: z
        .enum(MISMATCHES)
        .meta({ description: 'Why the bank result did not match the books when it arrived.' }),
      receivedFrom: text,
      createTime: instant,
      status: z
        .enum(UNMATCHED_STATUSES)
        .meta({ description: 'While the bank result is OPEN, its month cannot be paid.' }),
      decidedBy: text.nullable(),
      decidedTime: instant.nullable(),
      decisionReason: text
        .nullable()
        .meta({ description: 'Null if the bank result was sent again and then matched the books.' }),
      bookedEventId: text.nullable(),
    })
    .meta({
      description: 'A bank result that did not match the books, and was kept for a clerk’s decision.',
    }),
);

const COLUMNS = [
  ...STATION,
  'billYearMonth',
  'orderNo',
  column('outcome', 'Bank result', '银行结果'),
  'amount',
  column('resultTime', 'Reported time', '银行处理时间'),
  column('bankReason', 'The bank’s reason', '银行说明'),
  column('mismatch', 'Why it does not fit', '不符原因'),
  amountColumn('billAmount', 'Amount of the bill', '账单金额'),
  'paidAmount',
  'createTime',
  column('status', 'State', '状态'),
  column('decidedBy', 'Decided by', '处理人'),
  column('decidedTime', 'Decided at', '处理时间'),
  column('decisionReason', 'Decided because', '处理原因'),
  column('namedAs', 'Unknown bill or reference', '找不到的账单或参考号'),
] as const;

const FILTERS = {
  partnerOrgId: filter.partnerOrgId,
  paymentOrderId: filter.id('Only results that were reported for this payment order.'),
  inMonthsOfOrder: filter.id('Only results of other orders for a station and month that this order pays.'),
  billYearMonth: filter.billYearMonth,
  stationSelection: filter.stationSelection,
};

const listResults = list('GET /unmatched-results', {
  id: 'listUnmatchedResults',
  summary: 'List bank results that did not match the books',
  duties: ['treasury'],
  filters: {
    status: filter.oneOf(UNMATCHED_STATUSES, 'Only results in this status.'),
    ...FILTERS,
  },
  item: unmatchedResult,
  pageName: 'UnmatchedResults',
  file: {
    name: { en: 'unmatched-results', zh: '不符的银行结果' },
    columns: COLUMNS,
    words: { outcome: RESULT_OUTCOME_WORDS, mismatch: MISMATCH_WORDS, status: UNMATCHED_STATUS_WORDS },
  },
  async read({ store }, { status, ...given }, { cursor, limit }) {
    // This list has no status REPEAT. A result that was open and then became a duplicate is shown as BOOKED.
    const statuses =
      status === null ? null : status === 'BOOKED' ? (['BOOKED', 'REPEAT'] as const) : [status];
    const page = { beforeId: readIdCursor(cursor), limit };
    const { items, nextCursor } = await listBankResults(
      store,
      { ...given, statuses, onlyUnmatched: true },
      page,
    );
    return {
      nextCursor,
      items: items.map(
        ({
          source,
          serialNo,
          fileRow,
          holder,
          repeatOfId,
          originalEventId,
          wholeAmount,
          accountLastFour,
          fittingStations,
          ...one
        }) => ({
          ...one,
          paymentOrderId: one.paymentOrderId!,
          orderNo: one.orderNo!,
          mismatch: one.mismatch!,
          status: one.status === 'REPEAT' ? ('BOOKED' as const) : one.status,
          bookedEventId: one.bookedEventId ?? originalEventId,
        }),
      ),
    };
  },
});

const listAllBankResults = list('GET /payment-reports', {
  id: 'listPaymentReports',
  summary: 'List all bank results (payments, failures and returns), each with its status',
  duties: ['treasury'],
  filters: { status: filter.oneOf(BANK_RESULT_STATUSES, 'Only bank results in this status.'), ...FILTERS },
  item: namedSchema(
    'PaymentReport',
    z.strictObject({
      ...unmatchedResult.shape,
      paymentOrderId: id.nullable().meta({
        description:
          'Null for a payment made before Rooftally, and for an unknown payment in a file that belongs to no order.',
      }),
      orderNo: text.nullable(),
      mismatch: z
        .enum(MISMATCHES)
        .nullable()
        .meta({ description: 'Why the bank result needs or needed a decision.' }),
      status: z
        .enum(BANK_RESULT_STATUSES)
        .meta({ description: 'While the bank result is OPEN, its month cannot be paid.' }),
      source: z
        .enum(BANK_RESULT_SOURCES)
        .nullable()
        .meta({ description: 'Null: an earlier release has recorded the bank result.' }),
      serialNo: text.nullable(),
      fileRow: text.nullable(),
      holder: text.nullable().meta({ description: 'The person whom the row names.' }),
      repeatOfId: id.nullable(),
      accountLastFour: text.nullable(),
      wholeAmount: money.nullable().meta({
        description: 'The full amount that the bank reported, if `amount` is one month’s share of it.',
      }),
      fittingStations: z
        .array(z.strictObject({ platformStationId: id, platformStationNo: text.nullable() }))
        .meta({
          description:
            'The stations that an unknown payment may belong to. While the bank result is OPEN, no month of these stations can be paid.',
        }),
    }),
  ),
  pageName: 'PaymentReports',
  file: {
    name: { en: 'bank-results', zh: '银行结果' },
    columns: [
      column('id', 'Result', '结果编号'),
      ...COLUMNS,
      column('source', 'Source', '来源'),
      column('serialNo', 'Bank’s serial number', '银行流水号'),
      column('holder', 'Name in the row', '该行的姓名'),
      column('repeatOfId', 'Duplicate of result', '重复的结果编号'),
      amountColumn('wholeAmount', 'Whole transfer', '整笔金额'),
    ],
    words: {
      outcome: RESULT_OUTCOME_WORDS,
      mismatch: MISMATCH_WORDS,
      status: BANK_RESULT_STATUS_WORDS,
      source: BANK_RESULT_SOURCE_WORDS,
    },
  },
  async read({ store }, { status, ...given }, { cursor, limit }) {
    const wanted = { ...given, statuses: status === null ? null : [status], onlyUnmatched: false };
    const { items, nextCursor } = await listBankResults(store, wanted, {
      beforeId: readIdCursor(cursor),
      limit,
    });
    return { items: items.map(({ originalEventId, ...one }) => one), nextCursor };
  },
});

const decideResults = command('POST /unmatched-results/decisions', {
  id: 'decideUnmatchedResults',
  summary: 'Book, dismiss or reopen bank results, or reverse their booking',
  role: 'clerk',
  body: z.strictObject({
    ids: z.array(fields.id).min(1).max(DECIDED_MAX),
    withTransfer: z
      .boolean()
      .optional()
      .meta({ description: 'True: also apply the decision to the other months of the same row or event.' }),
    decision: z.enum(BANK_RESULT_DECISIONS).meta({
      description:
        'BOOK: the bank did what the result says. DISMISS: it did not, and the books stay as they are. TAKE_BACK: reverses the booking of a bank result. REOPEN: a duplicate or dismissed bank result awaits a decision again.',
    }),
    reason: reasonForAudit,
  }),
  answer: namedSchema(
    'UnmatchedResultDecisions',
    z.strictObject({
      decided: count,
      refused: z.array(z.strictObject({ id, code: text, message: text })).meta({
        description:
          'The bank results to which the decision could not be applied. With NO_SUCH_PAYMENT, a return is booked as soon as its payment is booked.',
        examples: [
          [{ id: '7', code: 'ALREADY_DECIDED', message: 'This result was booked or dismissed already.' }],
        ],
      }),
    }),
  ),
  async run({ store }, body, { operator, language }) {
    const ids = [...new Set(body.withTransfer ? await withOtherMonths(store, body.ids) : body.ids)];
    const undecided = await decideBankResults(store, { ...body, ids, requester: operator });
    return {
      decided: ids.length - undecided.length,
      refused: undecided.map((one) => ({ ...one, message: one.message[language] })),
    };
  },
});

const assign = command('POST /payment-reports/{id}/months', {
  id: 'assignReport',
  summary: 'Book a pending bank result to months of a station',
  role: 'clerk',
  ids: { id: noSuchBankResult },
  body: z.strictObject({
    partnerOrgId: fields.id,
    platformStationId: fields.id,
    months: z
      .array(z.strictObject({ billYearMonth: fields.billMonth, amount: fields.positiveAmount.optional() }))
      .min(1)
      .max(MONTHS_MAX)
      .refine(
        (all) => new Set(all.map((one) => one.billYearMonth)).size === all.length,
        message({ en: 'must name each month only once', zh: '账期不能重复' }),
      )
      .meta({
        description: 'If the bank result has an amount, the amounts of these months must add up to it.',
      }),
    reason: reasonForAudit,
  }),
  answer: namedSchema('AssignedReports', z.strictObject({ reportIds: z.array(id) })),
  run: async ({ store }, body, { path, operator }) => ({
    reportIds: await assignBankResult(store, path.id, { ...body, requester: operator }),
  }),
});

export const UNMATCHED_RESULT_ROUTES = [
  listResults,
  listAllBankResults,
  decideResults,
  assign,
  ...TRANSFER_BANK_RESULT_ROUTES,
  ...FINAL_REASON_ROUTES,
] as const;
