/** Lists the partners' bills, and records a clerk's verdicts on them (DEC-8, DEC-25). */

import { z } from 'zod';
import { verifyBills } from '../../actions/ledger/verify-bills.ts';
import { findCountedBlockedIds } from '../../actions/overview/read-months.ts';
import { DIFFERENCE_STATUS_WORDS } from '../../domain/ledger/bill-words.ts';
import { SIDES } from '../../domain/ledger/difference.ts';
import { PAYMENT_BASIS_WORDS } from '../../domain/ledger/term-words.ts';
import { LOST_VERIFICATIONS, VERDICTS } from '../../domain/ledger/verification.ts';
import { stateFieldsOf } from '../../domain/obstacles/obstacles.ts';
import { isoInstant, isoTimes } from '../../store/instant.ts';
import { sumUndecidedBills, type UndecidedKind } from '../../store/ledger/bill-comparisons.ts';
import { listPartnerBills } from '../../store/ledger/bills.ts';
import { withHolder } from '../../store/ledger/holders.ts';
import { withVerdictMarks } from '../../store/ledger/verdict-marks.ts';
import { withNotes } from '../../store/lists/names.ts';
import * as fields from '../body-fields.ts';
import { confirms } from '../confirmations.ts';
import {
  billsAndAmount,
  count,
  holder,
  id,
  instant,
  month,
  namedSchema,
  noteFields,
  stationFields,
  text,
  times,
} from '../fields.ts';
import { filter } from '../filters.ts';
import { amountColumn, column, LAST_NOTE, STATION } from '../headings.ts';
import { acceptedOwnerWarnings } from '../owed/warnings.ts';
import { requireStationList } from '../refusals.ts';
import { command, list, show } from '../route.ts';
import { message } from '../schema-texts.ts';
import { BILL_DETAIL_COLUMNS, billDetailFields, withBillDetails } from './bill-details.ts';
import { billCursor, billFilter, billPage, partnerBillFilters } from './bill-filter.ts';
import {
  AMOUNT_COLUMNS,
  amounts,
  PARTNER_QUERY_STATUS_COLUMN,
  PAYMENT,
  PROPOSAL_APPROVAL_COLUMNS,
  paymentFields,
  VERDICT_MARK_COLUMNS,
  verdictMarks,
  verification,
} from './fields.ts';
import { STATE_COLUMNS, STATE_WORDS, stateFields } from './state-fields.ts';

const VERDICTS_MAX = 500;

export const listPartnerBillsRoute = list('GET /partner-bills', {
  id: 'listPartnerBills',
  summary: 'List current partner bills, newest month first',
  duties: ['platform'],
  filters: {
    ...partnerBillFilters,
    wait: filter.flag(
      'False: in a large company, blocked payable bills are searched only among the bills that the last count for GET /today found. Default: true.',
    ),
  },
  item: namedSchema(
    'PartnerBill',
    z.strictObject({
      id: id.meta({ description: 'The `partnerBillId` of verifications and payment sessions.' }),
      ...stationFields,
      projectCompanyId: id.nullable(),
      projectCompanyName: text.nullable(),
      billYearMonth: month,
      ...amounts,
      ...paymentFields,
      partnerQueryStatus: verification.nullable(),
      unqualifiedReason: text.nullable(),
      lostVerification: z.enum(LOST_VERIFICATIONS).nullable().meta({
        description:
          'Why a bill that had been verified is not verified any more; null once a clerk has checked it again.',
      }),
      ...verdictMarks,
      pushId: id,
      acceptNo: id.meta({
        description: 'Send it with a verification, to name the push that was checked.',
      }),
      dataVersion: id,
      lastPushTime: instant,
      ...billDetailFields,
      ...noteFields,
      heldBy: holder,
      paymentFailed: z
        .boolean()
        .meta({ description: 'The bill is payable, and its last payment failed or came back.' }),
      ...times,
      ...stateFields,
    }),
  ),
  pageName: 'PartnerBills',
  file: {
    name: { en: 'partner-bills', zh: '合作方账单' },
    columns: [
      'billYearMonth',
      ...STATION,
      ...AMOUNT_COLUMNS,
      PARTNER_QUERY_STATUS_COLUMN,
      column('unqualifiedReason', 'Reason for rejection', '不合格原因'),
      ...PAYMENT,
      'pushId',
      ...LAST_NOTE,
      ...VERDICT_MARK_COLUMNS,
      ...BILL_DETAIL_COLUMNS,
      'projectCompanyName',
      column('paymentBasis', 'Basis of payment', '付款依据'),
      amountColumn('proposalCheck.excess', 'Beyond our books', '超出我方账面'),
      column('proposalCheck.dueMonth', 'Due in', '到期付款月份'),
      ...PROPOSAL_APPROVAL_COLUMNS,
      ...STATE_COLUMNS,
      amountColumn('raisedTo', 'Adjusted upward to', '调增至'),
      amountColumn('cutTo', 'Adjusted downward to', '调减至'),
      amountColumn('ourAmounts.rent', 'Paid by our rent', '按我方租金付款'),
    ],
    words: {
      'comparison.status': DIFFERENCE_STATUS_WORDS,
      paymentBasis: PAYMENT_BASIS_WORDS,
      ...STATE_WORDS,
    },
  },
  async read({ store }, given, page) {
    const payableIds =
      given.wait === false ? await findCountedBlockedIds(store, given.billYearMonth, given) : null;
    const { rows, next } = await listPartnerBills(
      store,
      { ...billFilter(given), payableIds },
      billPage(page),
    );
    const items = rows.map((row) => ({
      ...withVerdictMarks(withHolder(withNotes(row))),
      lastPushTime: isoInstant(row.lastPushTime),
      paymentFailed: Number(row.paymentFailed) === 1,
      ...isoTimes(row),
      ...stateFieldsOf(row.obstacles),
    }));
    return { items: await withBillDetails(store, items), nextCursor: billCursor(next) };
  },
});

export const verificationTotalsRoute = show('GET /verification-totals', {
  id: 'showVerificationTotals',
  summary: 'Add up the compared bills that wait for a verification',
  takesLong: true,
  filters: partnerBillFilters,
  answer: namedSchema(
    'VerificationTotals',
    z.strictObject({
      matching: billsAndAmount.meta({
        description: 'Bills that match our own bills and were never rejected.',
      }),
      differing: billsAndAmount.meta({
        description: 'Bills that differ from our own bills, or for which we have no bill.',
      }),
      rejectedBefore: billsAndAmount.meta({
        description: 'Bills that match our own bills but were rejected before.',
      }),
    }),
  ),
  async read({ store }, _call, given) {
    if (given.stationSelection !== null) await requireStationList(store, given.stationSelection);
    const sums = await sumUndecidedBills(store, billFilter(given));
    const totalOf = (kind: UndecidedKind) => {
      const sum = sums.find((one) => one.kind === kind);
      return { bills: Number(sum?.bills ?? 0), amount: sum?.amount ?? '0.00' };
    };
    return {
      matching: totalOf('matching'),
      differing: totalOf('differing'),
      rejectedBefore: totalOf('rejectedBefore'),
    };
  },
});

const verdict = z
  .strictObject({
    partnerBillId: fields.id,
    /** The order number of the push that the clerk saw. If the bill was pushed again since, the verdict is refused. */
    acceptNo: fields.id,
    /** The verdict. */
    partnerQueryStatus: z.enum(VERDICTS),
    side: confirms(
      ['LARGE_EXCESS'],
      z.enum(SIDES).optional(),
      'With VERIFIED and the payment basis RENT: whose amount is paid, the partner’s or ours (PLATFORM). If omitted, the bill keeps its current choice. Needed to pay a rent that exceeds ours by at least half.',
    ),
    reason: fields.reason.nullable().default(null),
    partnerReason: fields.partnerReason,
    shown: confirms(
      ['BILL_NOT_SEEN'],
      z.string().max(64).optional(),
      '`comparison.shown` of the bill. If our own bill or the verdict has changed since, the response is 409. Needed to verify a bill that differs from ours, was rejected before, or is asked about again.',
    ),
    acceptedWarnings: acceptedOwnerWarnings,
  })
  .refine((one) => one.partnerReason === undefined || one.partnerQueryStatus === 'UNQUALIFIED', {
    error: message({ en: 'is only for a rejection', zh: '仅用于不合格的账单' }),
    path: ['partnerReason'],
  })
  .refine((one) => one.side === undefined || one.partnerQueryStatus === 'VERIFIED', {
    error: message({ en: 'is only for a verification', zh: '仅用于核对通过的账单' }),
    path: ['side'],
  });

/** The body is a single verdict, or a list of them. Either all verdicts are saved or none. */
export const verifyBillsRoute = command('POST /verifications', {
  id: 'verifyBills',
  summary: 'Verify bills',
  role: 'clerk',
  duties: ['platform'],
  body: z.union([
    verdict.transform((one) => ({ verifications: [one], isSingle: true })),
    z.strictObject({
      verifications: z
        .array(verdict)
        .min(1)
        .max(VERDICTS_MAX)
        .refine(
          (many) => new Set(many.map((one) => one.partnerBillId)).size === many.length,
          message({ en: 'must name each bill only once', zh: '账单不能重复' }),
        ),
    }),
  ]),
  // Numbers of bills, and the tasks for accounts that could not be refreshed at once (ACC-17).
  answer: namedSchema(
    'Verified',
    z.strictObject({ verified: count, unchanged: count, taskCodes: z.array(text) }),
  ),
  run: ({ store }, verdicts, { operator }) => verifyBills(store, verdicts, operator.name),
});
