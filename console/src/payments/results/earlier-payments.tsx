/** Payments that were made before Rooftally, newest first. A clerk imports and reverses them here. */

import { useInfiniteQuery } from '@tanstack/react-query';
import { type EarlierPayment, listEarlierPaymentsInfiniteOptions } from '../../api/client.ts';
import { PAGED } from '../../api/paged.ts';
import { useFilters } from '../../filters.ts';
import { useFormats } from '../../formats.ts';
import { ChoiceField, MonthField, PartnerField, StationsFilter } from '../../parts/filter-fields.tsx';
import { LinkButton } from '../../parts/link-button.tsx';
import { ListPage } from '../../parts/list-page.tsx';
import { WithRole } from '../../parts/missing-roles.tsx';
import { amountColumn } from '../../parts/record-table.tsx';
import { StationCell } from '../../parts/station-cell.tsx';
import { useTexts } from '../../texts/language.ts';
import { EarlierPaymentState, ReverseButton } from './earlier-payment.tsx';

export function EarlierPaymentsPage() {
  const { earlierPayments: words, earlierPaymentStatuses, filters: labels } = useTexts();
  const formats = useFormats();
  const [filters, change] = useFilters(['partnerOrgId', 'billYearMonth', 'status', 'stationSelection']);
  const listFilters = { ...filters, status: filters.status as EarlierPayment['status'] | undefined };
  const query = useInfiniteQuery({ ...listEarlierPaymentsInfiniteOptions({ query: listFilters }), ...PAGED });
  return (
    <ListPage<EarlierPayment>
      words={words}
      list="earlier-payments"
      filters={filters}
      actions={
        <WithRole role="clerk" label={words.import}>
          <LinkButton type="primary" to="/imports/new?kind=earlier-payments">
            {words.import}
          </LinkButton>
        </WithRole>
      }
      query={query}
      rowKey="id"
      columns={[
        {
          title: words.station,
          render: (_, payment) => <StationCell {...payment} month={payment.billYearMonth} />,
        },
        { title: labels.partner, dataIndex: 'partnerName' },
        { title: labels.month, dataIndex: 'billYearMonth' },
        {
          ...amountColumn<EarlierPayment>(words.amount, ({ amount }) => amount),
          // Reversed payments have a total only in a list of their own.
          total: ({ amount, status }) => (status === (listFilters.status ?? 'VALID') ? amount : null),
        },
        {
          title: words.paidTime,
          render: (_, { paidTime }) => (paidTime === null ? '–' : formats.day(paidTime)),
        },
        { title: words.remark, dataIndex: 'remark' },
        {
          title: words.recorded,
          render: (_, { recordedBy, createTime }) => (
            <>
              {recordedBy}
              <div className="soft">{formats.time(createTime)}</div>
            </>
          ),
        },
        { title: labels.state, render: (_, payment) => <EarlierPaymentState payment={payment} /> },
        { title: '', align: 'right', render: (_, payment) => <ReverseButton payment={payment} /> },
      ]}
    >
      <div className="filters">
        <PartnerField value={filters.partnerOrgId} onChange={(partnerOrgId) => change({ partnerOrgId })} />
        <MonthField value={filters.billYearMonth} onChange={(billYearMonth) => change({ billYearMonth })} />
        <ChoiceField
          label={labels.state}
          choices={earlierPaymentStatuses}
          value={filters.status}
          onChange={(status) => change({ status })}
        />
        <StationsFilter />
      </div>
    </ListPage>
  );
}
