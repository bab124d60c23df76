/** The statement of a month: of one partner or project company, or of all with a row for each. */
import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { Card, Checkbox, Empty, Flex, Segmented } from 'antd';
import { useState } from 'react';
import { Link } from 'react-router';
import { BESIDE, closingOf, type Figure, ZERO } from '../../../src/domain/statements/figures.ts';
import {
  listStatementLinesOptions,
  listStatementsInfiniteOptions,
  type MonthlyStatement,
  type StatementLine,
  type StatementLines,
} from '../api/client.ts';
import { PAGED } from '../api/paged.ts';
import { useFilters } from '../filters.ts';
import { useFormats } from '../formats.ts';
import { Bridge, UnaskedRent } from '../owed/balances/figures.tsx';
import { Amount } from '../parts/amount.tsx';
import { ExportButtons } from '../parts/export-buttons.tsx';
import { Loaded } from '../parts/loaded.tsx';
import { Page } from '../parts/page.tsx';
import { RecordTable } from '../parts/record-table.tsx';
import { StateTag } from '../parts/state-tag.tsx';
import { useTexts } from '../texts/language.ts';
import { FigureLink, SCOPE, ScopeFields, statementPath } from './scope.tsx';

/** The overview shows these figures, and the sum of all other movements, so that each row adds up. */
const MAIN_FIGURES = ['opening', 'rent', 'deductions', 'paid'] as const;
const otherMovementsOf = (row: MonthlyStatement) =>
  closingOf({ ...row, ...Object.fromEntries(MAIN_FIGURES.map((name) => [name, ZERO])) });
const isBeside = (figure: Figure) => BESIDE.some((name) => name === figure);

export function StatementPage() {
  const { monthlyStatement: words } = useTexts();
  const [scope] = useFilters(SCOPE);
  const query = useQuery(listStatementLinesOptions({ query: scope }));
  const month = query.data?.month;
  const [showsZeros, setShowsZeros] = useState(false);
  const isOfAll = scope.partnerOrgId === undefined && scope.projectCompanyId === undefined;
  return (
    <Page
      title={words.title}
      about={words.about}
      actions={<ExportButtons list="statement-lines" filters={{ month, ...scope }} />}
    >
      <div className="filters">
        <ScopeFields shownMonth={month} />
        <Checkbox checked={showsZeros} onChange={({ target }) => setShowsZeros(target.checked)}>
          {words.showZeros}
        </Checkbox>
      </div>
      <Loaded query={query}>
        {(statement) => (
          <>
            <Statement statement={statement} showsZeros={showsZeros} />
            {isOfAll && statement.items.length > 0 ? <Overview month={statement.month} /> : null}
          </>
        )}
      </Loaded>
    </Page>
  );
}

function Statement({ statement, showsZeros }: { statement: StatementLines; showsZeros: boolean }) {
  const { items, month, firstMonth, isFinal } = statement;
  const { monthlyStatement: words } = useTexts();
  const formats = useFormats();
  const [first] = items;
  if (first === undefined)
    return <Empty description={words.none(formats.month(firstMonth))} image={Empty.PRESENTED_IMAGE_SIMPLE} />;
  const amountOf = (name: StatementLine['figure']) =>
    items.find(({ figure }) => figure === name)?.amount ?? '0.00';
  const shown = items.filter(
    ({ figure, amount }) => showsZeros || amount !== ZERO || figure === 'opening' || figure === 'closing',
  );
  const beside = shown.filter(({ figure }) => isBeside(figure));
  const owner = [first.partnerName, first.projectCompanyName].filter((name) => name !== null).join(' · ');
  return (
    <Flex gap={14} wrap align="flex-start">
      <Card
        size="small"
        title={`${formats.month(month)} · ${owner || words.all}`}
        style={{ flex: '3 1 320px', minWidth: 0 }}
      >
        <Lines lines={shown.filter(({ figure }) => !isBeside(figure))} />
        <StateTag tone={isFinal ? 'good' : 'warn'}>{isFinal ? words.final : words.open}</StateTag>
      </Card>
      <Flex vertical gap={14} style={{ flex: '2 1 280px' }}>
        {beside.length === 0 ? null : (
          <Card size="small" title={words.beside}>
            <Lines lines={beside} />
          </Card>
        )}
        {isFinal ? null : (
          <Bridge
            showsZeros={showsZeros}
            figures={{
              closing: amountOf('closing'),
              frozen: amountOf('frozen'),
              overpaid: amountOf('overpaid'),
            }}
          />
        )}
        <UnaskedRent showsZeros={showsZeros} />
      </Flex>
    </Flex>
  );
}

function Lines({ lines }: { lines: readonly StatementLine[] }) {
  const { monthlyStatement: words } = useTexts();
  return (
    <dl className="statement">
      {lines.map((line) => (
        <div key={line.figure} className={line.figure}>
          <dt>{words.figures[line.figure]}</dt>
          <dd>
            <FigureLink scope={line} figure={line.figure} amount={line.amount} />
          </dd>
        </div>
      ))}
    </dl>
  );
}

function Overview({ month }: { month: string }) {
  const { monthlyStatement: words, filters: labels } = useTexts();
  const [filters, change] = useFilters(['by']);
  const by = filters.by === 'PROJECT_COMPANY' ? filters.by : 'PARTNER';
  const query = useInfiniteQuery({ ...listStatementsInfiniteOptions({ query: { month, by } }), ...PAGED });
  const columnOf = (figure: Figure) => ({
    title: words.figures[figure],
    align: 'right' as const,
    render: (_: unknown, row: MonthlyStatement) => (
      <FigureLink scope={row} figure={figure} amount={row[figure]} />
    ),
  });
  return (
    <>
      <div className="filters">
        <Segmented
          value={by}
          onChange={(chosen) => change({ by: chosen })}
          options={Object.entries(words.by).map(([value, label]) => ({ value, label }))}
        />
        <ExportButtons list="statements" filters={{ month, by }} />
      </div>
      <RecordTable<MonthlyStatement>
        query={query}
        label={words.by[by]}
        emptyText={words.empty}
        rowKey={(row) => `${row.partnerOrgId}.${row.projectCompanyId}`}
        columns={[
          {
            title: by === 'PARTNER' ? labels.partner : words.company,
            render: (_, row) => (
              <Link to={statementPath(row)}>
                {row.partnerName ?? row.projectCompanyName ?? row.projectCompanyId}
              </Link>
            ),
          },
          ...MAIN_FIGURES.map(columnOf),
          {
            title: words.otherMovements,
            align: 'right',
            render: (_, row) => (
              <Link to={statementPath(row)}>
                <Amount value={otherMovementsOf(row)} />
              </Link>
            ),
          },
          columnOf('closing'),
          columnOf('unverified'),
        ]}
      />
    </>
  );
}
