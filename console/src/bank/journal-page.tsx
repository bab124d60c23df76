/** The payment journal of a month: its lines and sums, and how its total leads to the monthly statements. */

import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { Alert, Card, Flex, Tabs } from 'antd';
import { Link } from 'react-router';
import { longNumbersIn } from '../../../src/domain/overview/search-terms.ts';
import {
  type JournalDay,
  type JournalHolder,
  type JournalTotals,
  listJournalDaysInfiniteOptions,
  listJournalHoldersInfiniteOptions,
  showJournalTotalsOptions,
} from '../api/client.ts';
import { PAGED } from '../api/paged.ts';
import { pollIf } from '../api/poll.ts';
import { useFilters } from '../filters.ts';
import { roofPath, withQuery } from '../links.ts';
import { Amount } from '../parts/amount.tsx';
import { ExportButtons } from '../parts/export-buttons.tsx';
import { MonthField, SearchField } from '../parts/filter-fields.tsx';
import { Loaded } from '../parts/loaded.tsx';
import { Page } from '../parts/page.tsx';
import { amountColumn, RecordTable } from '../parts/record-table.tsx';
import { nowInShanghai } from '../shanghai-time.ts';
import { statementPath } from '../statements/scope.tsx';
import { CompanyFilter } from '../stations/company-filter.tsx';
import { useTexts } from '../texts/language.ts';
import { useMe } from '../use-has-role.ts';
import { useReloadOnChange } from '../use-reload-on-change.ts';
import { JournalTable } from './line-tables.tsx';

const VIEWS = ['lines', 'days', 'holders'] as const;
const REFRESH_MS = 2_000;
type Within = { readonly month: string; readonly projectCompanyId: string | undefined };

/** The holder goes into the URL, where a phone, ID or card number must not appear (REG-12). */
const withoutNumbers = (typed: string): string => (longNumbersIn(typed).length > 0 ? '****' : typed);

export function JournalPage() {
  const { reconciliation: words } = useTexts();
  const [
    { view = 'lines', only, holder, projectCompanyId, month = nowInShanghai().format('YYYY-MM') },
    change,
  ] = useFilters(['view', 'only', 'holder', 'projectCompanyId', 'month']);
  const scope = { month, projectCompanyId };
  const totals = useQuery({
    ...showJournalTotalsOptions({ query: scope }),
    refetchInterval: (polled) => pollIf(polled, polled.state.data?.isComplete === false, REFRESH_MS),
  });
  useReloadOnChange(totals.data === undefined ? null : `${totals.data.isComplete}`);
  const ofHolder = { ...scope, holder };
  const isClerk = useMe()?.roles.includes('clerk');
  const taxLists = [
    { name: words.taxListOfMonth, filters: { paidMonth: month, projectCompanyId, holder } },
    { name: words.taxListOfYear, filters: ofHolder },
  ].map((one) => ({ ...one, list: 'payment-journal/tax-list' }));
  const ofLines = {
    ...ofHolder,
    ...(only === 'ofOtherMonths' && { month: undefined, bookedMonth: month }),
    ...(only !== undefined && { acrossMonths: 'true' as const }),
  };
  const [list, filters] =
    view === 'days' ? ['/days', scope] : view === 'holders' ? ['/holders', ofHolder] : ['', ofLines];
  return (
    <Page
      title={words.journal}
      about={words.journalAbout}
      actions={
        <ExportButtons list={`payment-journal${list}`} filters={filters} also={isClerk ? taxLists : []} />
      }
    >
      <div className="filters">
        <MonthField label={words.month} value={month} onChange={(next) => change({ month: next })} />
        <CompanyFilter />
        <SearchField label={words.holder} onSearch={(name) => change({ holder: withoutNumbers(name) })} />
      </div>
      <Loaded query={totals}>{(answer) => <Comparison totals={answer} scope={scope} />}</Loaded>
      <Tabs
        size="small"
        tabBarStyle={{ margin: '-8px 0 0' }}
        activeKey={only ?? view}
        onChange={(key) => change({ view: key, only: null })}
        items={[
          ...VIEWS,
          ...(['bookedElsewhere', 'ofOtherMonths'] as const).filter((key) => key === only),
        ].map((key) => ({ key, label: words[key] }))}
      />
      {view === 'days' ? (
        <Days filters={scope} />
      ) : view === 'holders' ? (
        <Holders filters={ofHolder} />
      ) : (
        <JournalTable filters={ofLines} />
      )}
    </Page>
  );
}

function Comparison({ totals, scope }: { totals: JournalTotals; scope: Within }) {
  const { reconciliation: words } = useTexts();
  if (!totals.isComplete) return <Alert type="info" showIcon title={words.behind} />;
  const linesOf = (only?: string) => withQuery('/bank/journal', { ...scope, only });
  const parts = [
    ['byBankDay', linesOf()],
    ['bookedElsewhere', linesOf('bookedElsewhere')],
    ['ofOtherMonths', linesOf('ofOtherMonths')],
    ['accountRefunds', '/owner-decisions?status=APPROVED'],
    ['inStatements', statementPath(scope)],
    ['difference', statementPath(scope)],
  ] as const;
  return (
    <Card size="small">
      <Flex gap="12px 32px" wrap>
        {parts
          .filter(([name]) => name === 'byBankDay' || name === 'inStatements' || totals[name] !== '0.00')
          .map(([name, path]) => (
            <div key={name}>
              <div className="soft">{words[name]}</div>
              <Link to={path}>
                <Amount value={totals[name]} strong />
              </Link>
            </div>
          ))}
      </Flex>
    </Card>
  );
}

function Days({ filters }: { filters: Within }) {
  const { reconciliation: words } = useTexts();
  const query = useInfiniteQuery({ ...listJournalDaysInfiniteOptions({ query: filters }), ...PAGED });
  return (
    <RecordTable<JournalDay>
      query={query}
      label={words.days}
      emptyText={words.noLines}
      rowKey={(one) => one.day + one.projectCompanyId}
      columns={[
        { title: words.day, dataIndex: 'day' },
        { title: words.company, dataIndex: 'projectCompanyName' },
        { title: words.count, align: 'right', dataIndex: 'lineCount' },
        amountColumn(words.amount, (one) => one.amount),
      ]}
    />
  );
}

function Holders({ filters }: { filters: Within }) {
  const { reconciliation: words } = useTexts();
  const query = useInfiniteQuery({ ...listJournalHoldersInfiniteOptions({ query: filters }), ...PAGED });
  return (
    <RecordTable<JournalHolder>
      query={query}
      label={words.holders}
      emptyText={words.noLines}
      rowKey="id"
      columns={[
        { title: words.year, dataIndex: 'year' },
        { title: words.holder, dataIndex: 'holder' },
        {
          title: words.station,
          render: (_, one) => (
            <Link to={roofPath(one.platformStationId)}>{one.platformStationNo ?? one.platformStationId}</Link>
          ),
        },
        { title: words.count, align: 'right', dataIndex: 'lineCount' },
        amountColumn(words.amount, (one) => one.amount),
      ]}
    />
  );
}
