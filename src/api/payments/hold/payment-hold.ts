/** The hold of all payments after a restore, and the way out of it (HLD). */
import { z } from 'zod';
import { readBankEvidence } from '../../../actions/payments/hold/bank-evidence.ts';
import { bookLostPayments, planBankResult } from '../../../actions/payments/hold/lost-payments.ts';
import { explainEvidence, resumePayments } from '../../../actions/payments/hold/resume-payments.ts';
import {
  HOLD_CAUSES,
  LOST_PAYMENT_WORDS,
  type LostPaymentVerdict,
} from '../../../domain/payments/hold/payment-hold.ts';
import { findPaymentHold, holdPayments } from '../../../store/installation/payment-holds.ts';
import { countBankImports, listAccess, listUnansweredOrders } from '../../../store/payments/hold/recovery.ts';
import {
  countUnknownBankResults,
  listUnknownBankResults,
} from '../../../store/payments/results/bank-results.ts';
import * as fields from '../../body-fields.ts';
import { count, id, instant, money, month, namedSchema, text } from '../../fields.ts';
import { filter } from '../../filters.ts';
import { column } from '../../headings.ts';
import { readIdCursor } from '../../list-parameters.ts';
import { authorOf, reasonForAudit } from '../../reason-body.ts';
import { command, list, show } from '../../route.ts';

export const paymentHold = namedSchema(
  'PaymentHold',
  z.strictObject({
    hold: z
      .strictObject({
        cause: z.enum(HOLD_CAUSES),
        missingSince: instant.nullable().meta({
          description: 'Changes made after this time may be lost. Null: no data loss was reported.',
        }),
        heldTime: instant,
        heldBy: text,
        reason: text.nullable(),
      })
      .nullable()
      .meta({ description: 'Null: payments are not on hold.' }),
  }),
);

const showHold = show('GET /payment-hold', {
  id: 'showPaymentHold',
  summary: 'Show whether all payments are on hold',
  duties: ['treasury'],
  answer: paymentHold,
  read: async ({ store }) => ({ hold: await findPaymentHold(store) }),
});

const beginHold = command('POST /payment-hold', {
  id: 'holdPayments',
  summary: 'Hold all payments, for example after the restore of a snapshot',
  role: 'admin',
  publicIn: 'other',
  body: z.strictObject({ reason: reasonForAudit, missingSince: z.iso.datetime({ offset: true }).optional() }),
  answer: paymentHold,
  async run({ store }, { reason, missingSince }, { operator }) {
    const since =
      missingSince === undefined
        ? null
        : new Date(Math.max(0, Math.min(Date.parse(missingSince), Date.now())));
    await holdPayments(store, { cause: 'REQUEST', missingSince: since, actor: operator.name, reason });
    return { hold: await findPaymentHold(store) };
  },
});

const endHold = command('POST /payment-hold/end', {
  id: 'resumePayments',
  summary: 'Confirm that the books have all payments of the bank, and resume payments',
  role: 'admin',
  publicIn: 'other',
  body: z.strictObject({ reason: reasonForAudit }),
  answer: paymentHold,
  async run({ store }, { reason }, { operator }) {
    await resumePayments(store, operator.name, reason);
    return { hold: null };
  },
});

const bankEvidence = namedSchema(
  'BankEvidence',
  z.strictObject({
    ...{ firstDay: text, lastDay: text, isProved: z.boolean(), openDebits: count, openAmount: money },
    missingSince: text.meta({
      description: 'Only bank statements that were uploaded after this time count.',
    }),
    lacksAccount: z.boolean().meta({
      description: 'Some rent is paid without a paying account, so bank statements cannot end this hold.',
    }),
    lastLineId: id,
    version: text.meta({ description: 'Changes whenever the unreconciled debits change.' }),
    explained: z.strictObject({ actor: text, reason: text.nullable() }).nullable(),
    accounts: z.array(
      z.strictObject({
        ...{ accountId: id, holder: text, accountNo: text, openDebits: count, openAmount: money },
        firstOpenDay: text.nullable(),
        missingFromDay: text.nullable().meta({
          description:
            'The first day that the account’s bank statements do not cover, or that had not ended at their upload.',
        }),
      }),
    ),
  }),
);

const explain = command('POST /payment-hold/explanations', {
  id: 'explainOpenDebits',
  summary:
    'Explain why payments may resume although bank statements do not prove the books, so that another person can resume them',
  role: 'clerk',
  publicIn: 'other',
  body: z.strictObject({ version: z.string().max(64), reason: reasonForAudit }),
  answer: paymentHold,
  async run({ store }, { version, reason }, call) {
    await explainEvidence(store, version, authorOf(call, reason));
    return { hold: await findPaymentHold(store) };
  },
});

const names = z.array(text);

const showOpenItems = show('GET /payment-hold/open-items', {
  id: 'showHoldItems',
  summary:
    'Show orders without bank results, the number of unknown payments, the evidence from bank statements, and who has access',
  publicIn: 'other',
  answer: namedSchema(
    'HoldItems',
    z.strictObject({
      orders: z.array(z.strictObject({ id, orderNo: text, partnerName: text })),
      unknownReports: count,
      importedFiles: count.meta({ description: 'Result files and bank statements since the hold began.' }),
      evidence: bankEvidence
        .nullable()
        .meta({ description: 'Null: no period of lost data remains to be checked against bank statements.' }),
      access: z.strictObject({ users: names, tokens: names, keys: names, callbacks: names }),
    }),
  ),
  read: async ({ store }) => ({
    orders: await listUnansweredOrders(store),
    unknownReports: await countUnknownBankResults(store),
    importedFiles: await countBankImports(store),
    evidence: await readBankEvidence(store),
    access: await listAccess(store),
  }),
});

const listUnknown = list('GET /unknown-payments', {
  id: 'listUnknownPayments',
  summary: 'List the pending bank results of unknown payments, with the bill months that they match',
  publicIn: 'other',
  filters: { stationSelection: filter.stationSelection },
  item: namedSchema(
    'UnknownPayment',
    z.strictObject({
      id,
      namedAs: text,
      holder: text.nullable(),
      amount: money.nullable(),
      verdict: z.enum(Object.keys(LOST_PAYMENT_WORDS) as LostPaymentVerdict[]),
      platformStationId: id.nullable(),
      months: z.array(month),
    }),
  ),
  pageName: 'UnknownPayments',
  file: {
    name: { en: 'unknown-payments', zh: '找不到账单的付款' },
    columns: [
      column('id', 'Report', '结果编号'),
      column('namedAs', 'Unknown bill or reference', '找不到的账单或参考号'),
      column('holder', 'Name in the row', '该行的姓名'),
      'amount',
      column('months', 'Months that fit', '吻合的账期'),
      column('verdict', 'Finding', '比对结果'),
    ],
    words: { verdict: LOST_PAYMENT_WORDS },
  },
  async read({ store }, { stationSelection }, { cursor, limit }) {
    const hold = await findPaymentHold(store);
    const bankResults = await listUnknownBankResults(
      store,
      readIdCursor(cursor) ?? '0',
      limit + 1,
      stationSelection,
    );
    const items = [];
    for (const bankResult of bankResults.slice(0, limit)) {
      const { verdict, months } = await planBankResult(store, hold, bankResult);
      const { namedAs, holder, amount } = bankResult;
      const found = {
        platformStationId: months[0]?.platformStationId ?? null,
        months: months.map((one) => one.billYearMonth),
      };
      items.push({ id: bankResult.id, namedAs: namedAs!, holder, amount, verdict, ...found });
    }
    return { items, nextCursor: bankResults.length > limit ? items.at(-1)!.id : null };
  },
});

const bookUnknown = command('POST /unknown-payments/bookings', {
  id: 'bookUnknownPayments',
  summary:
    'While payments are on hold, examine the next 100 unknown payments and book those that match bill months',
  role: 'clerk',
  publicIn: 'other',
  body: z.strictObject({
    reason: reasonForAudit,
    takesOldest: z
      .boolean()
      .optional()
      .meta({ description: 'True: also book payments with the verdict OLDEST_FITS.' }),
    cursor: fields.id.optional().meta({ description: '`nextCursor` of the previous response.' }),
  }),
  answer: namedSchema(
    'UnknownPaymentBookings',
    z.strictObject({
      booked: count,
      dismissed: count,
      left: count,
      refused: z.array(z.strictObject({ id, code: text, message: text })),
      nextCursor: id.nullable(),
    }),
  ),
  async run({ store }, { reason, takesOldest = false, cursor = '0' }, { operator, language }) {
    const step = await bookLostPayments(store, { reason, takesOldest, afterId: cursor, requester: operator });
    return { ...step, refused: step.refused.map((one) => ({ ...one, message: one.message[language] })) };
  },
});

export const PAYMENT_HOLD_ROUTES = [
  showHold,
  beginHold,
  endHold,
  explain,
  showOpenItems,
  listUnknown,
  bookUnknown,
] as const;
