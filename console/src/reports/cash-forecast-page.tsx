/** The cash forecast: how much each paying account must hold, now and in the next twelve months (RPT-1). */
import { useQuery } from '@tanstack/react-query';
import { Fragment, type ReactNode } from 'react';
import { Link } from 'react-router';
import {
  CASH_FIGURES,
  CASH_NOTES,
  CASH_WORDS,
  type CashFigures,
  dueNowOf,
  FORECAST_MONTHS,
  gapText,
} from '../../../src/domain/reports/cash-figures.ts';
import { ACCOUNT_TOTAL, IS_BEHIND, NO_ACCOUNT, TOTAL } from '../../../src/domain/reports/report-rows.ts';
import { type CashForecast, showCashForecastOptions } from '../api/client.ts';
import { useProgress } from '../api/late-answers.ts';
import { useFormats } from '../formats.ts';
import { roofPath } from '../links.ts';
import { Page } from '../parts/page.tsx';
import { useLanguage, useTexts } from '../texts/language.ts';
import { CalculatedExport } from './calculated-export.tsx';
import { CashChart } from './cash-chart.tsx';
import {
  AmountCell,
  AmountHeadings,
  Calculated,
  isReady,
  Notes,
  ON_REQUEST,
  RefreshButton,
  Warning,
} from './report-parts.tsx';
import { PrintButton, ReportSheet } from './report-sheet.tsx';

/** Twelve columns of amounts would fit neither a laptop nor A4. */
const MONTHS_PER_TABLE = FORECAST_MONTHS / 2;

export function CashForecastPage() {
  const { cashForecast: words } = useTexts();
  const query = useQuery({ ...showCashForecastOptions(), ...ON_REQUEST });
  const progress = useProgress('/cash-forecast');
  return (
    <Page
      title={words.title}
      about={words.about}
      actions={
        <>
          <RefreshButton query={query} />
          <CalculatedExport list="reports/cash-forecast/file" filters={{}} />
          <PrintButton disabled={!isReady(query)} />
        </>
      }
    >
      <Calculated query={query} progress={progress}>
        {(report) => <Sheet report={report} />}
      </Calculated>
    </Page>
  );
}

function Sheet({ report }: { report: CashForecast }) {
  const { cashForecast: words } = useTexts();
  const formats = useFormats();
  const title = words.sheet(formats.month(report.month), formats.month(report.months.at(-1)!));
  return (
    <ReportSheet title={title} madeTime={report.madeTime} isLandscape>
      {report.isBehind ? <Warning text={IS_BEHIND} /> : null}
      {report.gaps.map((gap) => (
        <Gap key={gap.cause} gap={gap} />
      ))}
      {report.accounts.length === 0 ? <p>{words.empty}</p> : <Figures report={report} />}
    </ReportSheet>
  );
}

function Gap({ gap: { cause, roofs, examples } }: { gap: CashForecast['gaps'][number] }) {
  return (
    <Warning text={gapText(cause, roofs)}>
      {examples.map(({ platformStationId: id, stationNo }, at) => (
        <Fragment key={`${id} ${stationNo}`}>
          {at === 0 ? '' : ', '}
          {id === null ? stationNo : <Link to={roofPath(id)}>{stationNo}</Link>}
        </Fragment>
      ))}
      {roofs > examples.length ? ' …' : ''}
    </Warning>
  );
}

function Figures({ report }: { report: CashForecast }) {
  const { language, texts } = useLanguage();
  const { cashForecast: words, reportSheet } = texts;
  const formats = useFormats();
  const { total } = report;
  const orderedEarly = total.orderedEarly === '0.00' ? null : formats.money(total.orderedEarly);
  return (
    <>
      <p>
        <strong>
          {words.summary(formats.money(total.neededNow), formats.money(total.future))}
          {total.atBank === '0.00' ? '' : words.atBank(formats.money(total.atBank))}
        </strong>
      </p>
      <CashChart report={report} />
      <h3>{reportSheet.inYuan(words.now)}</h3>
      <AccountTable
        report={report}
        headings={CASH_FIGURES.map((name) => CASH_WORDS[name][language])}
        cellsOf={(figures) =>
          CASH_FIGURES.map((name) => (
            <AmountCell key={name} value={figures[name]} strong={name === 'neededNow' || name === 'total'} />
          ))
        }
      />
      <h3>{reportSheet.inYuan(words.byMonth)}</h3>
      <MonthsTable report={report} first={0} />
      <MonthsTable report={report} first={MONTHS_PER_TABLE} />
      <Notes notes={CASH_NOTES}>
        <li>
          <Link to="/owner-balances?due=NOW">
            {words.agrees(formats.money(dueNowOf(total)), orderedEarly)}
          </Link>
        </li>
      </Notes>
    </>
  );
}

/** @param first the index of the table's first month */
function MonthsTable({ report, first }: { report: CashForecast; first: number }) {
  const months = report.months.slice(first, first + MONTHS_PER_TABLE);
  return (
    <AccountTable
      report={report}
      headings={months}
      cellsOf={({ byMonth }) =>
        months.map((month, at) => <AmountCell key={month} value={byMonth[first + at]!} />)
      }
    />
  );
}

interface TableProps {
  readonly report: CashForecast;
  readonly headings: readonly string[];
  readonly cellsOf: (figures: CashFigures) => ReactNode;
}

/** Only an account that several companies share has a row of its own. */
function AccountTable({ report, headings, cellsOf }: TableProps) {
  const { language, texts } = useLanguage();
  return (
    <table className="figures">
      <thead>
        <tr>
          <th scope="col">{texts.cashForecast.company}</th>
          <AmountHeadings names={headings} />
        </tr>
      </thead>
      <tbody>
        {report.accounts.map(({ account, companies, ...sums }) => {
          const label = (name: string) => (
            <th scope="row">
              {name}{' '}
              <span className="soft paying">
                {account === null ? NO_ACCOUNT[language] : `${account.bankName} ${account.accountNo}`}
              </span>
            </th>
          );
          return (
            <Fragment key={`${companies[0]!.projectCompanyId} ${account?.bankName} ${account?.accountNo}`}>
              {companies.map((one) => (
                <tr key={one.projectCompanyId}>
                  {label(one.projectCompanyName)}
                  {cellsOf(one)}
                </tr>
              ))}
              {companies.length === 1 ? null : (
                <tr className="total">
                  {label(ACCOUNT_TOTAL[language])}
                  {cellsOf(sums)}
                </tr>
              )}
            </Fragment>
          );
        })}
        <tr className="total">
          <th scope="row">{TOTAL[language]}</th>
          {cellsOf(report.total)}
        </tr>
      </tbody>
    </table>
  );
}
