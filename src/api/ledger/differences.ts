/** The difference ledger: the partner's bill and ours side by side, for each station and month. */

import { z } from 'zod';
import { AMOUNT_PATTERN } from '../../domain/decimal-text.ts';
import { DIFFERENCE_STATUS_WORDS } from '../../domain/ledger/bill-words.ts';
import { DIFFERENCE_STATUSES } from '../../domain/ledger/difference.ts';
import { basisOfMonth } from '../../domain/ledger/payment-terms.ts';
import { stateFieldsOf } from '../../domain/obstacles/obstacles.ts';
import { isoTimes } from '../../store/instant.ts';
import { listDifferences } from '../../store/ledger/bills.ts';
import { withHolder } from '../../store/ledger/holders.ts';
import { withNotes } from '../../store/lists/names.ts';
import {
  count,
  holder,
  id,
  money,
  month,
  namedSchema,
  noteFields,
  stationFields,
  text,
  times,
} from '../fields.ts';
import { filter } from '../filters.ts';
import { amountColumn, LAST_NOTE, STATION } from '../headings.ts';
import { list } from '../route.ts';
import { message } from '../schema-texts.ts';
import { billCursor, billFilter, billFilters, billPage } from './bill-filter.ts';
import {
  comparesDeductions,
  differenceStatus,
  ofOurBill,
  ofPartnerBill,
  PARTNER_QUERY_STATUS_COLUMN,
  PARTNER_RENT_COLUMN,
  PAYMENT,
  PLATFORM_RENT_COLUMN,
  paymentBasis,
  paymentFields,
  verification,
} from './fields.ts';
import { STATE_COLUMNS, STATE_WORDS, stateFields } from './state-fields.ts';

const AS_AMOUNT = { en: 'as an amount such as 100 or 0.50', zh: '金额，例如 100 或 0.50' };

const difference = namedSchema(
  'Difference',
  z.strictObject({
    id,
    ...stationFields,
    billYearMonth: month,
    projectCompanyId: id,
    projectCompanyName: text.nullable(),
    /** Null: this side has no bill for the month. */
    partnerBillId: id.nullable(),
    platformBillId: id.nullable(),
    partnerAccountId: id.nullable(),
    platformAccountId: id.nullable(),
    partnerSettlement: money,
    partnerRent: money,
    partnerPreRent: money,
    partnerFreeze: money,
    partnerDeduction: money,
    platformSettlement: money,
    platformRent: money,
    platformPreRent: money,
    platformFreeze: money,
    platformDeduction: money,
    diffSettlement: money,
    diffRent: money.meta({ description: 'The partner’s rent minus ours.' }),
    diffPreRent: money,
    diffFreeze: money,
    diffDeduction: money,
    status: differenceStatus,
    paymentBasis,
    comparesDeductions,
    lacksProposal: z.boolean().meta({
      description: 'The bill should have a proposed amount, but has none; `partnerPreRent` is then 0.00.',
    }),
    /** Whether both the partner's bill and ours exist. */
    bothSidesReady: z.boolean(),
    partnerQueryStatus: verification.nullable(),
    /** `PASS`, or `FAIL` if the station's total deduction exceeds its total pre-rent. Null: not checked. */
    preRentCheckResult: text.nullable(),
    preRentCheckReason: text.nullable(),
    ...paymentFields,
    /** `dataVersion` and `acceptNo` are the order number of the push that wrote the partner's bill. */
    acceptNo: id,
    dataVersion: id,
    /** Grows when the figures or the verification change. A snapshot with a lower number is out of date. */
    financialVersion: count,
    ...noteFields,
    heldBy: holder,
    ...stateFields,
    ...times,
  }),
);

export const listDifferencesRoute = list('GET /differences', {
  id: 'listDifferences',
  summary: 'List the difference ledger, newest month first',
  duties: ['platform'],
  filters: {
    ...billFilters,
    projectCompanyId: filter.projectCompanyId,
    status: filter.oneOf(DIFFERENCE_STATUSES, 'Only differences in this status.'),
    hideNotDue: filter.hideNotDue,
    diffAtLeast: z
      .string()
      .refine((value) => AMOUNT_PATTERN.test(value), message(AS_AMOUNT))
      .meta({
        description: 'Only where the rents differ by this much or more, in either direction.',
        examples: ['100'],
      }),
  },
  item: difference,
  pageName: 'Differences',
  file: {
    name: { en: 'differences', zh: '差异台账' },
    columns: [
      'billYearMonth',
      ...STATION,
      ofPartnerBill(PARTNER_RENT_COLUMN),
      ofOurBill(PLATFORM_RENT_COLUMN),
      amountColumn('diffRent', 'Difference of rent', '租金差异'),
      'status',
      PARTNER_QUERY_STATUS_COLUMN,
      ...PAYMENT,
      ...LAST_NOTE,
      // Each of these amounts can make two bills different, too.
      ofPartnerBill(amountColumn('partnerSettlement', 'Partner’s settlement', '合作方结算金额')),
      ofOurBill(amountColumn('platformSettlement', 'Our settlement', '我方结算金额')),
      amountColumn('diffSettlement', 'Difference of settlement', '结算金额差异'),
      ofPartnerBill(amountColumn('partnerPreRent', 'Partner’s pre-rent', '合作方预付租金')),
      ofOurBill(amountColumn('platformPreRent', 'Our pre-rent', '我方预付租金')),
      amountColumn('diffPreRent', 'Difference of pre-rent', '预付租金差异'),
      ofPartnerBill(amountColumn('partnerFreeze', 'Partner’s frozen amount', '合作方冻结金额')),
      ofOurBill(amountColumn('platformFreeze', 'Our frozen amount', '我方冻结金额')),
      amountColumn('diffFreeze', 'Difference of frozen amount', '冻结金额差异'),
      ofPartnerBill(amountColumn('partnerDeduction', 'Partner’s deduction', '合作方抵扣')),
      ofOurBill(amountColumn('platformDeduction', 'Our deduction', '我方抵扣')),
      amountColumn('diffDeduction', 'Difference of deduction', '抵扣差异'),
      'projectCompanyName',
      ...STATE_COLUMNS,
    ],
    words: { status: DIFFERENCE_STATUS_WORDS, ...STATE_WORDS },
  },
  async read({ store }, { diffAtLeast, ...given }, page) {
    const wanted = { ...billFilter(given), rentDifferenceMin: diffAtLeast };
    const { rows, next } = await listDifferences(store, wanted, billPage(page));
    const items = rows.map(({ basisChanges, ...row }) => ({
      ...withHolder(withNotes(row)),
      paymentBasis: basisOfMonth(basisChanges, row.billYearMonth),
      comparesDeductions: Number(row.comparesDeductions) === 1,
      lacksProposal: Number(row.lacksProposal) === 1,
      bothSidesReady: row.bothSidesReady === 1,
      ...(row.obstacles === null
        ? { state: 'NO_BILL' as const, obstacles: [] }
        : stateFieldsOf(row.obstacles)),
      ...isoTimes(row),
    }));
    return { items, nextCursor: billCursor(next) };
  },
});
