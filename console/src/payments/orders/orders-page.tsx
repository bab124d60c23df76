/** Payment orders, newest first. */
import { useInfiniteQuery } from '@tanstack/react-query';
import { Link } from 'react-router';
import { listOrdersInfiniteOptions, type PaymentOrder } from '../../api/client.ts';
import { PAGED } from '../../api/paged.ts';
import { useFilters } from '../../filters.ts';
import { useFormats } from '../../formats.ts';
import { orderPath } from '../../links.ts';
import { Amount } from '../../parts/amount.tsx';
import { ExportButtons } from '../../parts/export-buttons.tsx';
import { ChoiceField, PartnerField, StationsField } from '../../parts/filter-fields.tsx';
import { LinkButton } from '../../parts/link-button.tsx';
import { WithRole } from '../../parts/missing-roles.tsx';
import { Page } from '../../parts/page.tsx';
import { RecordTable } from '../../parts/record-table.tsx';
import { StateTag, type Tone } from '../../parts/state-tag.tsx';
import { CompanyFilter } from '../../stations/company-filter.tsx';
import { PartnerCell } from '../../stations/partner-cell.tsx';
import { PAYMENT_STAGES, PauseNotice } from '../../tasks/pause-notice.tsx';
import type { OrderState, OrderStatus } from '../../texts/codes.ts';
import { useTexts } from '../../texts/language.ts';

const TONES: Readonly<Record<OrderState, Tone>> = {
  OPEN: 'good',
  SUBMITTING: 'neutral',
  SUBMIT_FAILED: 'bad',
  SUBMIT_CANCELLED: 'neutral',
  VOID: 'neutral',
};

function OrderStateTag({ state }: { state: OrderState }) {
  const { orderStates } = useTexts();
  return <StateTag tone={TONES[state]}>{orderStates[state]}</StateTag>;
}

const COMPANIES_NAMED = 2;

function companiesInBrief(names: readonly string[]): string {
  const more = names.length - COMPANIES_NAMED;
  return names.slice(0, COMPANIES_NAMED).join(', ') + (more > 0 ? ` +${more}` : '');
}

export function OrdersPage() {
  const {
    approvals,
    earlierPayments,
    reports,
    paymentList,
    orders: words,
    overpayments,
    payments,
    filters: labels,
    orderStatuses,
    auditStatus,
  } = useTexts();
  const formats = useFormats();
  const [filters, change] = useFilters(['partnerOrgId', 'projectCompanyId', 'status', 'stationSelection']);
  // The filter uses the stored status, OPEN or VOID. The table shows `orderState`, which also tells how the submit of
  // an unpublished order stands.
  const listFilters = { ...filters, status: filters.status as OrderStatus | undefined };
  const query = useInfiniteQuery({ ...listOrdersInfiniteOptions({ query: listFilters }), ...PAGED });
  return (
    <Page
      title={words.title}
      about={words.about}
      actions={
        <>
          <WithRole role="clerk" label={payments.start.pay}>
            <LinkButton
              type="primary"
              to={filters.partnerOrgId === undefined ? '/pay' : `/pay?partnerOrgId=${filters.partnerOrgId}`}
            >
              {payments.start.pay}
            </LinkButton>
          </WithRole>
          <LinkButton to="/unmatched-results">{reports.title}</LinkButton>
          <LinkButton to="/overpayments">{overpayments.title}</LinkButton>
          <LinkButton to="/earlier-payments">{earlierPayments.title}</LinkButton>
          <LinkButton to="/double-payment-approvals">{approvals.title}</LinkButton>
          <ExportButtons list="payment-orders" filters={filters} />
        </>
      }
    >
      <PauseNotice partnerOrgId={filters.partnerOrgId} stages={PAYMENT_STAGES} />
      <div className="filters">
        <PartnerField value={filters.partnerOrgId} onChange={(partnerOrgId) => change({ partnerOrgId })} />
        <CompanyFilter
          value={filters.projectCompanyId}
          onChange={(projectCompanyId) => change({ projectCompanyId })}
        />
        <ChoiceField
          label={labels.state}
          choices={orderStatuses}
          value={filters.status}
          onChange={(status) => change({ status })}
        />
        <StationsField
          value={filters.stationSelection}
          onChange={(stationSelection) => change({ stationSelection })}
        />
      </div>
      <RecordTable<PaymentOrder>
        query={query}
        label={words.title}
        emptyText={words.empty}
        rowKey="id"
        columns={[
          { title: words.order, render: (_, order) => <Link to={orderPath(order.id)}>{order.orderNo}</Link> },
          {
            title: labels.partnerAndCompany,
            render: (_, { partnerName, projectCompanyNames }) => (
              <PartnerCell
                partnerName={partnerName}
                projectCompanyName={companiesInBrief(projectCompanyNames)}
              />
            ),
          },
          { title: words.creator, dataIndex: 'creatorUserId' },
          {
            title: labels.state,
            render: (_, { orderState, sentToBank }) => (
              <>
                <OrderStateTag state={orderState} />{' '}
                {sentToBank ? <span className="soft">{paymentList.statuses.SENT}</span> : null}
              </>
            ),
          },
          { title: words.audit, render: (_, order) => auditStatus(order.auditStatus) },
          { title: words.bills, align: 'right', render: (_, order) => order.billCount ?? '–' },
          { title: words.amount, align: 'right', render: (_, order) => <Amount value={order.amount} /> },
          {
            title: paymentList.approved,
            align: 'right',
            render: (_, order) => <Amount value={order.approvedAmount} />,
          },
          { title: words.created, dataIndex: 'createTime', render: (time: string) => formats.time(time) },
        ]}
      />
    </Page>
  );
}
