/** The cash forecast: how much each paying account must hold, now and in the next twelve months (RPT-1 to RPT-4). */
import { z } from 'zod';
import { type CashForecastReport, readCashForecast } from '../../actions/reports/read-cash-forecast.ts';
import {
  CASH_FIGURES,
  CASH_NOTES,
  CASH_WORDS,
  type CashFigures,
  FORECAST_GAPS,
  gapText,
} from '../../domain/reports/cash-figures.ts';
import { ACCOUNT_TOTAL, IS_BEHIND, NO_ACCOUNT, TOTAL } from '../../domain/reports/report-rows.ts';
import { type Language, sameText } from '../../domain/text.ts';
import type { Cell } from '../../files/write/csv.ts';
import { BANK_COLUMNS } from '../bank/fields.ts';
import { count, id, money, month, namedSchema, text } from '../fields.ts';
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

const figures = z.strictObject({
  toPay: described(
    'Due rent that a bill asks for, verified or not, and orders that have not gone to the bank.',
  ),
  blocked: described('Due rent that is blocked, frozen, or was paid to another owner.'),
  unbilled: described('Due rent that has no bill, or that the partner has not proposed.'),
  neededNow: described('`toPay` + `blocked` + `unbilled`.'),
  future: described('The sum of `byMonth`.'),
  total: described('`neededNow` + `future`.'),
  atBank: described('Rent that has gone to the bank, and has no booked result yet. It is in no total.'),
  orderedEarly: described(
    'The part of `toPay` and `atBank` that is not due. In `total`, `neededNow` + `atBank` − `orderedEarly` is `dueNow` of GET /owner-balance-sums.',
  ),
  byMonth: z.array(money).meta({ description: 'The rent that falls due in each of `months`.' }),
});

const showCashForecast = show('GET /reports/cash-forecast', {
  id: 'showCashForecast',
  summary:
    'Forecast the rent that each project company and paying account must pay, now and in twelve months',
  takesLong: true,
  answer: namedSchema(
    'CashForecast',
    z.strictObject({
      madeTime,
      month: month.meta({ description: 'The current month. Its rent is part of `neededNow`.' }),
      months: z.array(month).meta({ description: 'The next twelve months.' }),
      isBehind,
      accounts: z.array(
        figures.extend({
          account: z
            .strictObject({ bankName: text, accountNo: text })
            .nullable()
            .meta({ description: 'The number is masked. Null: the company has no approved paying account.' }),
          companies: z.array(figures.extend({ projectCompanyId: id, projectCompanyName: text })),
        }),
      ),
      total: figures,
      gaps: z
        .array(
          z.strictObject({
            cause: z.enum(FORECAST_GAPS),
            roofs: count,
            examples: z.array(z.strictObject({ platformStationId: id.nullable(), stationNo: text })),
          }),
        )
        .meta({ description: 'The roofs whose future rent is unknown, wholly or in part.' }),
    }),
  ),
  read: ({ store }, { response }) => readCashForecast(store, (share) => reportProgress(response, share)),
});

const exportCashForecast = download('GET /reports/cash-forecast/file', {
  id: 'exportCashForecast',
  summary: 'Export the cash forecast',
  filters: FILE_FILTERS,
  takesLong: true,
  send: (context, call, query) =>
    sendCalculatedFile(context, call, query, (onProgress) =>
      readCashForecast(context.store, onProgress).then(fileOf),
    ),
});

export const CASH_FORECAST_ROUTES = [showCashForecast, exportCashForecast] as const;

function fileOf(report: CashForecastReport): ReportFile {
  const amounts = [...CASH_FIGURES.map((name) => CASH_WORDS[name]), ...report.months.map(sameText)];
  return {
    ...report,
    name: { en: 'cash-forecast', zh: '资金预测' },
    headings: [columnOf('projectCompanyName').heading, BANK_COLUMNS.accountNo.heading, ...amounts],
    amounts,
    notes: [
      ...(report.isBehind ? [IS_BEHIND] : []),
      ...report.gaps.map(({ cause, roofs }) => gapText(cause, roofs)),
      ...CASH_NOTES,
    ],
    rowsIn: (language) => rowsOf(report, language),
  };
}

/** Only an account that several companies share has a row of its own. */
function rowsOf({ accounts, total }: CashForecastReport, language: Language): Cell[][] {
  const amountsOf = (one: CashFigures) => [...CASH_FIGURES.map((name) => one[name]), ...one.byMonth];
  const rows = accounts.flatMap(({ account, companies, ...sums }) => {
    const name = account === null ? NO_ACCOUNT[language] : `${account.bankName} ${account.accountNo}`;
    return [
      ...companies.map((one) => [one.projectCompanyName, name, ...amountsOf(one)]),
      ...(companies.length > 1 ? [[ACCOUNT_TOTAL[language], name, ...amountsOf(sums)]] : []),
    ];
  });
  return [...rows, [TOTAL[language], null, ...amountsOf(total)]];
}
