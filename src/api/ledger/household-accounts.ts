/** A household's account: what our own books say that it has earned, and how much of this is not paid (AMT-7). */

import { z } from 'zod';
import { PAYMENT_CYCLES } from '../../domain/ledger/payment-terms.ts';
import { PAYMENT_CYCLE_WORDS } from '../../domain/ledger/term-words.ts';
import { listHouseholdAccounts } from '../../store/ledger/household-accounts.ts';
import { id, money, month, namedSchema, stationFields, text } from '../fields.ts';
import { filter } from '../filters.ts';
import { amountColumn, column, STATION } from '../headings.ts';
import { readIdCursor } from '../list-parameters.ts';
import { list } from '../route.ts';

export const listHouseholdAccountsRoute = list('GET /household-accounts', {
  id: 'listHouseholdAccounts',
  summary:
    'List the accounts of households: our rent up to the cut-off month, deductions, paid amount and withheld rent',
  publicIn: 'other',
  filters: {
    partnerOrgId: filter.partnerOrgId,
    projectCompanyId: filter.projectCompanyId,
    stationId: filter.id('Only this station.'),
    stationSelection: filter.stationSelection,
  },
  item: namedSchema(
    'HouseholdAccount',
    z.strictObject({
      ...stationFields,
      stationId: id,
      projectCompanyId: id,
      projectCompanyName: text,
      fromMonth: month.nullable().meta({
        description:
          'A station has an account for each period of owner and project company. Null: the first period.',
      }),
      toMonth: month.nullable().meta({ description: 'Null: the present period.' }),
      paymentCycle: z.enum(PAYMENT_CYCLES).nullable().meta({
        description: 'The payment cycle of the mapping, or else of the partner. Null: there is none.',
      }),
      cutOffMonth: month
        .nullable()
        .meta({ description: 'The last month that is due. Null: no month is due.' }),
      openingBalance: money,
      ourRent: money.meta({
        description:
          'The rent of our own bills up to the cut-off month, with the accepted rounding of whole periods.',
      }),
      deductions: money,
      paid: money.meta({
        description: 'The amount paid for all months, including unmatched payments that await a decision.',
      }),
      isPaidSplit: z.boolean().meta({
        description:
          'The station’s accounts count each payment in the months to which it is allocated, so `paid` may differ from the amount that each owner received.',
      }),
      withheld: money.meta({
        description:
          'openingBalance + ourRent − deductions − paid. Negative: more was paid than is earned by the cut-off.',
      }),
    }),
  ),
  pageName: 'HouseholdAccounts',
  file: {
    name: { en: 'household-accounts', zh: '农户账户' },
    columns: [
      ...STATION,
      'projectCompanyName',
      column('fromMonth', 'From month', '起始账期'),
      column('toMonth', 'To month', '结束账期'),
      column('paymentCycle', 'Payment cycle', '付款周期'),
      column('cutOffMonth', 'Cut-off month', '截止账期'),
      amountColumn('openingBalance', 'Opening balance', '期初余额'),
      amountColumn('ourRent', 'Our rent to the cut-off', '我方累计租金'),
      amountColumn('deductions', 'Deductions', '累计抵扣'),
      amountColumn('paid', 'Paid', '累计已付'),
      amountColumn('withheld', 'Withheld rent', '累计未付租金'),
    ],
    words: { paymentCycle: PAYMENT_CYCLE_WORDS },
  },
  read: ({ store }, given, { cursor, limit }) =>
    listHouseholdAccounts(store, given, { beforeId: readIdCursor(cursor), limit }),
});
