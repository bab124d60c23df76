/** The stations that have sent no bill for a month, with a text for the partner and notes on what was agreed. */

import { CopyOutlined } from '@ant-design/icons';
import { useInfiniteQuery } from '@tanstack/react-query';
import { App, Button, Flex } from 'antd';
import { Link } from 'react-router';
import { listMissingStationsInfiniteOptions, type MissingStation } from '../api/client.ts';
import { PAGED } from '../api/paged.ts';
import { copyText } from '../copy-text.ts';
import { useFormats } from '../formats.ts';
import { BillFilters, useBillFilters } from '../ledger/bill-filters.tsx';
import { BillStateTag } from '../ledger/bill-state.tsx';
import { pushPath } from '../links.ts';
import { ListPage } from '../parts/list-page.tsx';
import { NoteCell } from '../parts/note-cell.tsx';
import { amountColumn } from '../parts/record-table.tsx';
import { StationCell } from '../parts/station-cell.tsx';
import { useTexts } from '../texts/language.ts';
import { NotDueFilter, useNotDueFilter } from './not-due-filter.tsx';
import { useToday } from './use-today.ts';

export function MissingPage() {
  const { missing, filters: words } = useTexts();
  const formats = useFormats();
  const { partnerOrgId, billYearMonth, stationSelection } = useBillFilters();
  const filters = { partnerOrgId, month: billYearMonth, stationSelection, ...useNotDueFilter() };
  const query = useInfiniteQuery({
    ...listMissingStationsInfiniteOptions({ query: { ...filters, limit: 200 } }),
    ...PAGED,
  });
  // Without a filter, the server chooses the month.
  const month = filters.month ?? query.data?.pages[0]?.month;
  const stations = query.data?.pages.flatMap((page) => page.items) ?? [];
  return (
    <ListPage<MissingStation>
      words={{
        ...missing,
        empty: filters.hideNotDue ? missing.noneLate : missing.empty,
        about: month === undefined ? undefined : missing.about(formats.month(month)),
      }}
      list="missing-stations"
      filters={{ ...filters, month }}
      actions={<CopyLetters stations={stations} month={month} complete={!query.hasNextPage} />}
      query={query}
      rowKey="stationId"
      columns={[
        {
          title: missing.station,
          render: (_, station) => <StationCell {...station} {...(month === undefined ? {} : { month })} />,
        },
        { title: words.partner, dataIndex: 'partnerName' },
        {
          title: words.state,
          render: (_, { refusedPush }) => <RefusedPush push={refusedPush} />,
        },
        {
          title: missing.lastMonth,
          dataIndex: 'lastMonth',
          render: (last: string | null) => (last === null ? missing.never : formats.month(last)),
        },
        amountColumn(missing.expected, (station) => station.expectedAmount),
        {
          title: missing.notes,
          render: (_, station) => <NoteCell {...station} month={month ?? ''} />,
        },
      ]}
    >
      <BillFilters month={month} withCompany={false}>
        <NotDueFilter />
      </BillFilters>
      <LateMonths shown={month} />
    </ListPage>
  );
}

/** The list has one month, but Today counts the late bills of all months (INB-5). */
function LateMonths({ shown }: { shown: string | undefined }) {
  const { missing } = useTexts();
  const formats = useFormats();
  const lines = useToday().data?.inbox.filter(({ code }) => code === 'BILLS_LATE') ?? [];
  if (lines.every(({ month }) => month === shown)) return null;
  return (
    <Flex gap="4px 16px" wrap>
      <strong>{missing.lateMonths}</strong>
      {lines.map(({ month, count, page }) => (
        <Link key={month} to={page}>
          {missing.lateIn(formats.month(month!), formats.count(count))}
        </Link>
      ))}
    </Flex>
  );
}

/** A refused bill counts as missing, but the partner must correct it before sending it again. */
function RefusedPush({ push }: { push: MissingStation['refusedPush'] }) {
  const { missing, reason } = useTexts();
  const formats = useFormats();
  if (push === null) return <BillStateTag state="NO_BILL" />;
  return (
    <div style={{ maxWidth: 420, whiteSpace: 'normal' }}>
      <Link to={pushPath(push.pushId)}>
        {missing.refused(formats.day(push.acceptedAt), push.reason === null ? '' : reason(push.reason))}
      </Link>
      {push.message === null ? null : <div className="soft">{push.message}</div>}
    </div>
  );
}

interface CopyLettersProps {
  readonly stations: readonly MissingStation[];
  readonly month: string | undefined;
  /** False if the list has more pages than were loaded, so that the letters lack some stations. */
  readonly complete: boolean;
}

/** Copies one paragraph for each partner that has not sent all bills. */
function CopyLetters({ stations, month, complete }: CopyLettersProps) {
  const { missing } = useTexts();
  const formats = useFormats();
  const { message } = App.useApp();
  const copy = async () => {
    const byPartner = Map.groupBy(stations, ({ partnerName, partnerOrgId }) => partnerName ?? partnerOrgId);
    const letters = [...byPartner].map(([partner, ofPartner]) =>
      missing.letter(partner, formats.month(month ?? ''), ofPartner.length, ofPartner.map(lineOf).join('\n')),
    );
    await copyText(letters.join('\n\n――――――\n\n'));
    message.success(complete ? missing.copied : missing.copyIncomplete(formats.count(stations.length)));
  };
  return (
    <Button type="primary" icon={<CopyOutlined />} disabled={stations.length === 0} onClick={copy}>
      {missing.copy}
    </Button>
  );
}

function lineOf({ partnerStationNo, householdName, refusedPush }: MissingStation): string {
  return [partnerStationNo, householdName, refusedPush?.message].filter((part) => part != null).join('  ');
}
