/** All selection sessions: the selections from which clerks make payment orders. */
import { useInfiniteQuery } from '@tanstack/react-query';
import { Link } from 'react-router';
import { listSessionsInfiniteOptions, type PaymentSession } from '../../api/client.ts';
import { PAGED } from '../../api/paged.ts';
import { useFilters } from '../../filters.ts';
import { useFormats } from '../../formats.ts';
import { orderPath, sessionPath } from '../../links.ts';
import { ExportButtons } from '../../parts/export-buttons.tsx';
import { ChoiceField, PartnerField, StationsField } from '../../parts/filter-fields.tsx';
import { Page } from '../../parts/page.tsx';
import { RecordTable } from '../../parts/record-table.tsx';
import { StateTag } from '../../parts/state-tag.tsx';
import { PAYMENT_STAGES, PauseNotice } from '../../tasks/pause-notice.tsx';
import type { SessionStatus } from '../../texts/codes.ts';
import { useTexts } from '../../texts/language.ts';

export function SessionsPage() {
  const { sessions: words, orders, filters: labels, sessionStatuses, reason } = useTexts();
  const formats = useFormats();
  const [filters, change] = useFilters(['partnerOrgId', 'status', 'stationSelection']);
  const listFilters = { ...filters, status: filters.status as SessionStatus | undefined };
  const query = useInfiniteQuery({ ...listSessionsInfiniteOptions({ query: listFilters }), ...PAGED });
  return (
    <Page
      title={words.title}
      about={words.about}
      actions={<ExportButtons list="payment-sessions" filters={filters} />}
    >
      <PauseNotice partnerOrgId={filters.partnerOrgId} stages={PAYMENT_STAGES} />
      <div className="filters">
        <PartnerField value={filters.partnerOrgId} onChange={(partnerOrgId) => change({ partnerOrgId })} />
        <ChoiceField
          label={labels.state}
          choices={sessionStatuses}
          value={filters.status}
          onChange={(status) => change({ status })}
        />
        <StationsField
          value={filters.stationSelection}
          onChange={(stationSelection) => change({ stationSelection })}
        />
      </div>
      <RecordTable<PaymentSession>
        query={query}
        label={words.title}
        emptyText={words.empty}
        rowKey="id"
        columns={[
          {
            title: orders.order,
            render: (_, { paymentOrderId, orderNo }) =>
              paymentOrderId === null ? (
                '–'
              ) : (
                <Link to={orderPath(paymentOrderId)}>{orderNo ?? paymentOrderId}</Link>
              ),
          },
          { title: labels.partner, dataIndex: 'partnerName' },
          { title: orders.creator, dataIndex: 'creatorUserId' },
          { title: labels.month, render: (_, { months }) => months.join(', ') },
          {
            title: labels.state,
            render: (_, { id, status }) => (
              <Link to={sessionPath(id)}>
                <StateTag tone={status === 'SUBMIT_FAILED' ? 'bad' : 'neutral'}>
                  {sessionStatuses[status]}
                </StateTag>
              </Link>
            ),
          },
          {
            title: words.reason,
            // `failureReason` has the form `CODE: message`.
            render: (_, { failureReason }) =>
              failureReason === null ? '–' : reason(failureReason.split(':', 1)[0]!),
          },
          { title: orders.created, dataIndex: 'createTime', render: (time: string) => formats.time(time) },
        ]}
      />
    </Page>
  );
}
