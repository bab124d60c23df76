/** The pushes of all partners, with their state. */

import { useInfiniteQuery } from '@tanstack/react-query';
import { Checkbox } from 'antd';
import { Link } from 'react-router';
import { type ListedPush, listAnyPushesInfiniteOptions } from '../api/client.ts';
import { PAGED } from '../api/paged.ts';
import { useFilters } from '../filters.ts';
import { useFormats } from '../formats.ts';
import { ImportButton } from '../imports/import-button.tsx';
import { BillFilters, useBillFilters } from '../ledger/bill-filters.tsx';
import { pushPath } from '../links.ts';
import { AmountWithCount } from '../parts/amount.tsx';
import { ListPage } from '../parts/list-page.tsx';
import { BILL_STAGES, PauseNotice } from '../tasks/pause-notice.tsx';
import { useTexts } from '../texts/language.ts';
import { PushStateTag } from './push-state-tag.tsx';

const REFRESH_MS = 15_000;

export function PushesPage() {
  const { pushes, filters: words, search } = useTexts();
  const formats = useFormats();
  const { partnerOrgId, billYearMonth: month, stationSelection } = useBillFilters();
  const [filters, change] = useFilters(['needsAttention']);
  const needsAttention = filters.needsAttention === 'true' ? 'true' : undefined;
  const listFilters = { partnerOrgId, month, stationSelection, needsAttention } as const;
  const query = useInfiniteQuery({
    ...listAnyPushesInfiniteOptions({ query: listFilters }),
    ...PAGED,
    refetchInterval: REFRESH_MS,
  });
  return (
    <ListPage<ListedPush>
      words={pushes}
      list="pushes"
      filters={listFilters}
      actions={<ImportButton kind="bills" partnerOrgId={partnerOrgId} />}
      query={query}
      rowKey="pushId"
      columns={[
        {
          title: pushes.push,
          render: (_, push) => <Link to={pushPath(push.pushId)}>{search.push(push.pushNo)}</Link>,
        },
        { title: words.partner, dataIndex: 'partnerName' },
        { title: pushes.time, dataIndex: 'acceptedAt', render: (time: string) => formats.time(time) },
        { title: pushes.state, render: (_, push) => <PushStateTag push={push} /> },
        {
          title: pushes.received,
          align: 'right',
          render: (_, push) => <AmountWithCount bills={push.requestedCount} amount={push.requestedAmount} />,
        },
        {
          title: pushes.attention,
          align: 'right',
          render: (_, { pushId, attention }) =>
            attention.rows === 0 ? (
              '–'
            ) : (
              <Link to={pushPath(pushId)}>
                <AmountWithCount bills={attention.rows} amount={attention.amount} />
              </Link>
            ),
        },
      ]}
    >
      <PauseNotice partnerOrgId={partnerOrgId} stages={BILL_STAGES} />
      <BillFilters withCompany={false}>
        <Checkbox
          checked={needsAttention !== undefined}
          onChange={({ target }) => change({ needsAttention: target.checked ? 'true' : null })}
        >
          {words.needsAttention}
        </Checkbox>
      </BillFilters>
    </ListPage>
  );
}
