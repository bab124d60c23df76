/** The accounting summary: what each project company books for a month, and for the year to date (RPT-5, RPT-6). */
import { z } from 'zod';
import {
  type AccountingSummary,
  readAccountingSummary,
} from '../../actions/reports/read-accounting-summary.ts';
import {
  ACCOUNTING_FIGURES,
  ACCOUNTING_NOTES,
  ACCOUNTING_WORDS,
  type AccountingFigure,
  listAccountingWarnings,
  PERIOD_WORDS,
  PERIODS,
} from '../../domain/reports/accounting-figures.ts';
import { TOTAL } from '../../domain/reports/report-rows.ts';
import { BANK_COLUMNS } from '../bank/fields.ts';
import { count, id, money, month, namedSchema, text } from '../fields.ts';
import { filter } from '../filters.ts';
import { columnOf } from '../headings.ts';
import { reportProgress } from '../late-answers.ts';
import { download, show } from '../route.ts';
import {
  described,
  FILE_FILTERS,
  isBehind,
  madeTime,
  type ReportFile,
  sendCalculatedFile,
} from './report-file.ts';

const MONTH = { month: filter.month('Default: the previous month.') };

const figures = namedSchema(
  'AccountingFigures',
  z.strictObject({
    ourRent: described('The rent of our bills, by bill month.'),
    differences: described('Rent that clerks have accepted above our bills. Negative: below them.'),
    undecided: described(
      'The paid rent less ours, of bills that await a new verdict because an amount has changed.',
    ),
    deductions: money,
    waivers: described('Rent of these bill months that is no longer owed.'),
    netRent: described('`ourRent` + `differences` + `undecided` − `deductions` − `waivers`.'),
    writeOffs: described('Overpayments, debts and advances of these bill months that owners may keep.'),
    payments: described('By the bank’s date, as are the following figures. Reversals are subtracted.'),
    earlierPayments: money,
    returns: money,
    refunds: money,
    netPaid: described('`payments` + `earlierPayments` − `returns` − `refunds`.'),
  } satisfies Record<AccountingFigure, unknown>),
);
const periods = z.strictObject({ ofMonth: figures, yearToDate: figures });

const showAccountingSummary = show('GET /reports/accounting-summary', {
  id: 'showAccountingSummary',
  summary: 'Add up each project company’s rent by bill month, and its payments by the bank’s date',
  takesLong: true,
  filters: MONTH,
  answer: namedSchema(
    'AccountingSummary',
    z.strictObject({
      madeTime,
      month,
      isMonthOver: z.boolean().meta({ description: 'Late corrections also change a month that is over.' }),
      isBehind,
      unverifiedDifferences: count.meta({
        description: 'Paid bills of the year whose difference counts although they are not verified.',
      }),
      companies: z.array(periods.extend({ projectCompanyId: id, projectCompanyName: text })),
      total: periods,
    }),
  ),
  read: ({ store }, { response }, query) =>
    readAccountingSummary(store, query.month, (share) => reportProgress(response, share)),
});

const FILE_COLUMNS = PERIODS.flatMap((period) => ACCOUNTING_FIGURES.map((figure) => ({ period, figure })));

const exportAccountingSummary = download('GET /reports/accounting-summary/file', {
  id: 'exportAccountingSummary',
  summary: 'Export the accounting summary of a month',
  filters: { ...MONTH, ...FILE_FILTERS },
  takesLong: true,
  send: (context, call, query) =>
    sendCalculatedFile(context, call, query, (onProgress) =>
      readAccountingSummary(context.store, query.month, onProgress).then(fileOf),
    ),
});

export const ACCOUNTING_SUMMARY_ROUTES = [showAccountingSummary, exportAccountingSummary] as const;

function fileOf(report: AccountingSummary): ReportFile {
  const rowOf = (name: string, sums: AccountingSummary['total']) => [
    name,
    report.month,
    ...FILE_COLUMNS.map(({ period, figure }) => sums[period][figure]),
  ];
  const amounts = FILE_COLUMNS.map(({ period, figure }) => ({
    en: `${ACCOUNTING_WORDS[figure].en} (${PERIOD_WORDS[period].en.toLowerCase()})`,
    zh: `${ACCOUNTING_WORDS[figure].zh}（${PERIOD_WORDS[period].zh}）`,
  }));
  return {
    ...report,
    name: { en: 'accounting-summary', zh: '入账汇总' },
    headings: [columnOf('projectCompanyName').heading, BANK_COLUMNS.month.heading, ...amounts],
    amounts,
    notes: [...listAccountingWarnings(report), ...ACCOUNTING_NOTES],
    rowsIn: (language) => [
      ...report.companies.map((one) => rowOf(one.projectCompanyName, one)),
      rowOf(TOTAL[language], report.total),
    ],
  };
}
