/** The accounting summary: one row for each project company, for the month and for the year to date (RPT-5). */
import { useQuery } from '@tanstack/react-query';
import { Checkbox } from 'antd';
import { useState } from 'react';
import {
  ACCOUNTING_FIGURES,
  ACCOUNTING_NOTES,
  ACCOUNTING_WORDS,
  type AccountingFigure,
  type AccountingFigures,
  listAccountingWarnings,
  PAYMENT_WORDS,
  PERIODS,
  RENT_WORDS,
} from '../../../src/domain/reports/accounting-figures.ts';
import { TOTAL } from '../../../src/domain/reports/report-rows.ts';
import { type AccountingSummary, showAccountingSummaryOptions } from '../api/client.ts';
import { useProgress } from '../api/late-answers.ts';
import { useFilters } from '../filters.ts';
import { useFormats } from '../formats.ts';
import { MonthField } from '../parts/filter-fields.tsx';
import { Page } from '../parts/page.tsx';
import { useLanguage, useTexts } from '../texts/language.ts';
import { CalculatedExport } from './calculated-export.tsx';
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

const MAIN_FIGURES: readonly AccountingFigure[] = ['ourRent', 'netRent', 'payments', 'netPaid'];

export function AccountingSummaryPage() {
  const { accountingSummary: words } = useTexts();
  const [filters, change] = useFilters(['month']);
  const query = useQuery({ ...showAccountingSummaryOptions({ query: filters }), ...ON_REQUEST });
  const progress = useProgress('/accounting-summary');
  const month = filters.month ?? query.data?.month;
  const [showsZeros, setShowsZeros] = useState(false);
  return (
    <Page
      title={words.title}
      about={words.about}
      actions={
        <>
          <RefreshButton query={query} />
          <CalculatedExport list="reports/accounting-summary/file" filters={{ month }} />
          <PrintButton disabled={!isReady(query)} />
        </>
      }
    >
      <div className="filters">
        <MonthField label={words.month} value={month} onChange={(chosen) => change({ month: chosen })} />
        <Checkbox checked={showsZeros} onChange={({ target }) => setShowsZeros(target.checked)}>
          {words.showZeros}
        </Checkbox>
      </div>
      <Calculated query={query} progress={progress}>
        {(report) => <Sheet report={report} showsZeros={showsZeros} />}
      </Calculated>
    </Page>
  );
}

function Sheet({ report, showsZeros }: { report: AccountingSummary; showsZeros: boolean }) {
  const hasAmount = (name: AccountingFigure) =>
    report.companies.some((one) => PERIODS.some((period) => one[period][name] !== '0.00'));
  const names = ACCOUNTING_FIGURES.filter(
    (name) => showsZeros || MAIN_FIGURES.includes(name) || hasAmount(name),
  );
  const { accountingSummary: words } = useTexts();
  const formats = useFormats();
  return (
    <ReportSheet title={words.sheet(formats.month(report.month))} madeTime={report.madeTime} isLandscape>
      {listAccountingWarnings(report).map((text) => (
        <Warning key={text.en} text={text} />
      ))}
      {report.companies.length === 0 ? (
        <p>{words.empty}</p>
      ) : (
        PERIODS.map((period) => <PeriodTable key={period} report={report} period={period} names={names} />)
      )}
      <Notes notes={ACCOUNTING_NOTES} />
    </ReportSheet>
  );
}

interface TableProps {
  readonly report: AccountingSummary;
  readonly period: (typeof PERIODS)[number];
  readonly names: readonly AccountingFigure[];
}

function PeriodTable({ report, period, names }: TableProps) {
  const { language, texts } = useLanguage();
  const { accountingSummary: words, reportSheet } = texts;
  const formats = useFormats();
  const cellsOf = (figures: AccountingFigures) =>
    names.map((name) => (
      <AmountCell key={name} value={figures[name]} strong={name === 'netRent' || name === 'netPaid'} />
    ));
  return (
    <>
      <h3>{reportSheet.inYuan(words[period](formats.month(report.month)))}</h3>
      <table className="figures">
        <thead>
          <tr>
            <th scope="col" rowSpan={2}>
              {words.company}
            </th>
            <th
              scope="colgroup"
              colSpan={names.filter((name) => name in RENT_WORDS).length}
              className="group"
            >
              {words.byBillMonth}
            </th>
            <th
              scope="colgroup"
              colSpan={names.filter((name) => name in PAYMENT_WORDS).length}
              className="group"
            >
              {words.byBankDate}
            </th>
          </tr>
          <tr>
            <AmountHeadings names={names.map((name) => ACCOUNTING_WORDS[name][language])} />
          </tr>
        </thead>
        <tbody>
          {report.companies.map((one) => (
            <tr key={one.projectCompanyId}>
              <th scope="row">{one.projectCompanyName}</th>
              {cellsOf(one[period])}
            </tr>
          ))}
          <tr className="total">
            <th scope="row">{TOTAL[language]}</th>
            {cellsOf(report.total[period])}
          </tr>
        </tbody>
      </table>
    </>
  );
}
