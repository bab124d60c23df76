/** The bills behind one figure of a statement, or behind all. */

import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { Grid } from 'antd';
import { FIGURES } from '../../../src/domain/statements/figures.ts';
import {
  listStatementBillsInfiniteOptions,
  listStatementLinesOptions,
  type StatementBill,
} from '../api/client.ts';
import { PAGED } from '../api/paged.ts';
import { useFilters } from '../filters.ts';
import { useFormats } from '../formats.ts';
import { ChoiceField, StationsFilter } from '../parts/filter-fields.tsx';
import { LinkButton } from '../parts/link-button.tsx';
import { ListPage } from '../parts/list-page.tsx';
import { amountColumn } from '../parts/record-table.tsx';
import { StationCell } from '../parts/station-cell.tsx';
import { useTexts } from '../texts/language.ts';
import { SCOPE, ScopeFields, statementPath } from './scope.tsx';

export function StatementBillsPage() {
  const { monthlyStatement: words, filters: labels } = useTexts();
  const [given, change] = useFilters([...SCOPE, 'figure', 'stationSelection']);
  const figure = FIGURES.find((name) => name === given.figure);
  const filters = { ...given, figure };
  const query = useInfiniteQuery({ ...listStatementBillsInfiniteOptions({ query: filters }), ...PAGED });
  const formats = useFormats();
  const isNarrow = Grid.useBreakpoint().md === false;
  const [scope] = useFilters(SCOPE);
  const { data: statement } = useQuery(listStatementLinesOptions({ query: scope }));
  // The statement has no total for some of its stations.
  const line =
    given.stationSelection === undefined ? statement?.items.find((one) => one.figure === figure) : undefined;
  return (
    <ListPage<StatementBill>
      words={{
        title: words.bills,
        about: line && words.total(words.figures[line.figure], formats.money(line.amount)),
        empty: words.noBills,
      }}
      list="statement-bills"
      filters={filters}
      actions={<LinkButton to={statementPath(given)}>{words.back}</LinkButton>}
      query={query}
      rowKey={(bill) => `${bill.partnerBillId}.${bill.projectCompanyId}`}
      columns={[
        {
          title: words.household,
          render: (_, bill) => <StationCell {...bill} month={bill.billYearMonth} />,
        },
        { title: labels.month, dataIndex: 'billYearMonth' },
        { title: labels.partner, dataIndex: 'partnerName', hidden: isNarrow },
        { title: words.company, dataIndex: 'projectCompanyName', hidden: isNarrow },
        ...(figure === undefined ? FIGURES : [figure]).map((name) =>
          amountColumn(words.figures[name], (bill: StatementBill) => bill[name]),
        ),
      ]}
    >
      <div className="filters">
        <ScopeFields shownMonth={statement?.month} />
        <ChoiceField
          label={words.line}
          choices={words.figures}
          value={figure}
          onChange={(chosen) => change({ figure: chosen })}
        />
        <StationsFilter />
      </div>
    </ListPage>
  );
}
