/** Finds a transfer by our reference or a bank's serial number. If several fit, the user chooses one (TRL-2). */
import { useQuery } from '@tanstack/react-query';
import { Alert, Card, Empty, Input, Table } from 'antd';
import { useState } from 'react';
import { Link } from 'react-router';
import { showTransferTrailOptions, type TrailMatch, type TransferTrail } from '../api/client.ts';
import { useFilters } from '../filters.ts';
import { useFormats } from '../formats.ts';
import { transferTrailPath } from '../links.ts';
import { ExportButtons } from '../parts/export-buttons.tsx';
import { SearchField } from '../parts/filter-fields.tsx';
import { Loaded } from '../parts/loaded.tsx';
import { Page } from '../parts/page.tsx';
import { amountColumn } from '../parts/record-table.tsx';
import { useTexts } from '../texts/language.ts';
import { PrintButton } from './report-sheet.tsx';
import { TrailSheet } from './transfer-trail-sheet.tsx';

export function TransferTrailPage() {
  const { transferTrail: words } = useTexts();
  const [{ search }, change] = useFilters(['search']);
  const query = useQuery({
    ...showTransferTrailOptions({ query: { search } }),
    enabled: search !== undefined,
  });
  const reference = query.data?.trail?.reference;
  const actions = reference && (
    <>
      <ExportButtons list="reports/transfer-trail/file" filters={{ search: reference }} />
      <PrintButton />
    </>
  );
  return (
    <Page title={words.title} about={words.about} actions={actions}>
      <div className="filters">
        <Input.Search
          key={search}
          allowClear
          defaultValue={search}
          maxLength={200}
          aria-label={words.search}
          placeholder={words.search}
          onSearch={(typed) => change({ search: typed.trim() })}
          style={{ maxWidth: 380 }}
        />
      </div>
      {search === undefined ? (
        <Notice text={words.empty} />
      ) : (
        <Loaded query={query}>{(found) => <Found {...found} />}</Loaded>
      )}
    </Page>
  );
}

function Found({ trail, matches, hasMore, madeTime }: TransferTrail) {
  const { transferTrail: words } = useTexts();
  if (trail !== null) return <TrailSheet trail={trail} madeTime={madeTime} />;
  return matches.length === 0 ? (
    <Notice text={words.notFound} />
  ) : (
    <Choice matches={matches} hasMore={hasMore} />
  );
}

function Notice({ text }: { text: string }) {
  return (
    <Card role="status">
      <Empty image={Empty.PRESENTED_IMAGE_SIMPLE} description={text} />
    </Card>
  );
}

function Choice({ matches, hasMore }: Pick<TransferTrail, 'matches' | 'hasMore'>) {
  const { transferTrail: words } = useTexts();
  const formats = useFormats();
  const [term, setTerm] = useState('');
  return (
    <>
      <Alert
        type="info"
        showIcon
        title={words.several(formats.count(matches.length))}
        description={hasMore ? words.hasMore : undefined}
      />
      <SearchField label={words.narrow} onSearch={setTerm} />
      <Table<TrailMatch>
        size="small"
        rowKey="reference"
        scroll={{ x: 'max-content' }}
        pagination={{ pageSize: 50, hideOnSinglePage: true, showSizeChanger: false }}
        // The serial number of a batch's refund concerns its failed transfers.
        dataSource={matches
          .filter(({ hasFailed: _, ...texts }) => Object.values(texts).some((value) => value?.includes(term)))
          .sort((one, other) => Number(other.hasFailed) - Number(one.hasFailed))}
        columns={[
          {
            title: words.reference,
            render: (_, { reference }) => <Link to={transferTrailPath(reference)}>{reference}</Link>,
          },
          { title: words.household, dataIndex: 'householdName' },
          { title: words.station, dataIndex: 'platformStationNo' },
          { title: words.purpose, render: (_, one) => one.purpose?.replace(one.reference, '') },
          { title: words.result, render: (_, { hasFailed }) => (hasFailed ? words.failed : '') },
          amountColumn(words.amount, (one) => one.amount),
        ]}
      />
    </>
  );
}
