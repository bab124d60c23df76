/** The bulk actions: who changed how many bills, how, and why. */

import { useInfiniteQuery } from '@tanstack/react-query';
import { Link } from 'react-router';
import { shanghaiTime } from '../../../src/domain/month.ts';
import { type BulkActions, listBulkActionsInfiniteOptions } from '../api/client.ts';
import { PAGED } from '../api/paged.ts';
import { useFilters } from '../filters.ts';
import { bulkActionPath } from '../links.ts';
import { AmountWithCount } from '../parts/amount.tsx';
import { ChoiceField } from '../parts/filter-fields.tsx';
import { ListPage } from '../parts/list-page.tsx';
import { PauseNotice } from '../tasks/pause-notice.tsx';
import type { BulkActionKind } from '../texts/codes.ts';
import { useTexts } from '../texts/language.ts';
import { BulkStateTag } from './bulk-state-tag.tsx';

type ListedAction = BulkActions['items'][number];

export function BulkActionsPage() {
  const { bulk: words, filters: labels } = useTexts();
  const [filters, change] = useFilters(['kind']);
  const listFilters = { kind: filters.kind as BulkActionKind | undefined };
  const query = useInfiniteQuery({ ...listBulkActionsInfiniteOptions({ query: listFilters }), ...PAGED });
  return (
    <ListPage<ListedAction>
      words={words}
      list="bulk-actions"
      filters={filters}
      query={query}
      rowKey="id"
      columns={[
        {
          title: words.kind,
          render: (_, action) => <Link to={bulkActionPath(action.id)}>{words.kinds[action.kind]}</Link>,
        },
        { title: labels.state, render: (_, { state }) => <BulkStateTag state={state} /> },
        { title: words.person, dataIndex: 'startedBy' },
        {
          title: words.time,
          render: (_, { startTime }) => (startTime === null ? '–' : shanghaiTime(startTime)),
        },
        {
          title: words.why,
          render: (_, { reason }) => <div style={{ maxWidth: 360, whiteSpace: 'normal' }}>{reason}</div>,
        },
        { title: words.total, align: 'right', render: (_, { total }) => <ItemTotal {...total} /> },
        { title: words.done, align: 'right', render: (_, { done }) => <ItemTotal {...done} /> },
        { title: words.leftOut, align: 'right', render: (_, { leftOut }) => <ItemTotal {...leftOut} /> },
      ]}
    >
      <PauseNotice stages={['bulk-action']} />
      <div className="filters">
        <ChoiceField
          label={words.kind}
          choices={words.kinds}
          value={filters.kind}
          onChange={(kind) => change({ kind })}
        />
      </div>
    </ListPage>
  );
}

function ItemTotal({ items, amount }: { items: number; amount: string }) {
  return <AmountWithCount bills={items} amount={amount} />;
}
