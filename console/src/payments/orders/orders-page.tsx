/** Payment orders, newest first. */

import { useInfiniteQuery } from '@tanstack/react-query';
import { Link } from 'react-router';
import type { OrderStep, PaidShare } from '../../../../src/domain/payments/orders/order-step.ts';
import { listOrdersInfiniteOptions, type PaymentOrder } from '../../api/client.ts';
import { PAGED } from '../../api/paged.ts';
import { useFilters } from '../../filters.ts';
import { useFormats } from '../../formats.ts';
import { orderPath } from '../../links.ts';
import { ChoiceField, MonthField, PartnerField, StationsFilter } from '../../parts/filter-fields.tsx';
import { LinkButton } from '../../parts/link-button.tsx';
import { ListPage } from '../../parts/list-page.tsx';
import { WithRole } from '../../parts/missing-roles.tsx';
import { amountColumn } from '../../parts/record-table.tsx';
import { StateTag, type Tone } from '../../parts/state-tag.tsx';
import { CompanyFilter } from '../../stations/company-filter.tsx';
import { PartnerCell } from '../../stations/partner-cell.tsx';
import { PAYMENT_STAGES, PauseNotice } from '../../tasks/pause-notice.tsx';
import { useTexts } from '../../texts/language.ts';

const TONES: Readonly<Record<OrderStep, Tone>> = {
  SUBMIT: 'warn',
  AUDIT: 'warn',
  BANK: 'warn',
  DONE: 'good',
  VOID: 'neutral',
};

function StepCell({ order }: { order: PaymentOrder }) {
  const { errands, orderStates, auditStatus, paymentList, orders } = useTexts();
  const { step, orderState } = order;
  const details: Partial<Record<OrderStep, string | false>> = {
    SUBMIT:
      order.auditStatus === 'REJECTED'
        ? auditStatus('REJECTED')
        : orderState !== 'OPEN' && orderStates[orderState],
    BANK:
      order.sentToBank && order.downloaded !== 'NOTHING'
        ? paymentList.statuses.SENT
        : auditStatus('APPROVED'),
    DONE: order.paidAmount !== (order.approvedAmount ?? order.amount) && orders.notAllPaid,
    VOID: orderState !== 'VOID' && orderStates[orderState],
  };
  return (
    <>
      <StateTag tone={TONES[step]}>{errands.steps[step]}</StateTag>{' '}
      <div className="soft">{details[step]}</div>
    </>
  );
}

function monthsInBrief(months: readonly string[]): string {
  return months.length > 2 ? `${months[0]} … ${months.at(-1)}` : months.join(', ');
}

const amountOf = (order: PaymentOrder) => order.approvedAmount ?? order.amount;

const COMPANIES_NAMED = 2;

function companiesInBrief(names: readonly string[]): string {
  const more = names.length - COMPANIES_NAMED;
  return names.slice(0, COMPANIES_NAMED).join(', ') + (more > 0 ? ` +${more}` : '');
}

export function OrdersPage() {
  const { orders: words, payments, filters: labels, errands } = useTexts();
  const formats = useFormats();
  const [filters, change] = useFilters([
    'partnerOrgId',
    'projectCompanyId',
    'step',
    'billYearMonth',
    'paid',
    'stationSelection',
  ]);
  const listFilters = {
    ...filters,
    step: filters.step as OrderStep | undefined,
    paid: filters.paid as PaidShare | undefined,
  };
  const query = useInfiniteQuery({ ...listOrdersInfiniteOptions({ query: listFilters }), ...PAGED });
  return (
    <ListPage<PaymentOrder>
      words={words}
      list="payment-orders"
      filters={filters}
      actions={
        <WithRole role="clerk" label={payments.start.pay}>
          <LinkButton
            type="primary"
            to={filters.partnerOrgId === undefined ? '/pay' : `/pay?partnerOrgId=${filters.partnerOrgId}`}
          >
            {payments.start.pay}
          </LinkButton>
        </WithRole>
      }
      query={query}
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
        { title: words.step, render: (_, order) => <StepCell order={order} /> },
        { title: labels.month, render: (_, order) => monthsInBrief(order.months) },
        { title: words.bills, align: 'right', render: (_, order) => order.billCount ?? '–' },
        {
          ...amountColumn(words.amount, amountOf),
          total: (order) => (order.step === 'VOID' ? null : amountOf(order)),
        },
        amountColumn(payments.order.paid, (order) => order.paidAmount),
        { title: words.created, dataIndex: 'createTime', render: (time: string) => formats.time(time) },
      ]}
    >
      <PauseNotice partnerOrgId={filters.partnerOrgId} stages={PAYMENT_STAGES} />
      <div className="filters">
        <PartnerField value={filters.partnerOrgId} onChange={(partnerOrgId) => change({ partnerOrgId })} />
        <CompanyFilter />
        <ChoiceField
          label={words.step}
          choices={errands.steps}
          value={filters.step}
          onChange={(step) => change({ step })}
        />
        <MonthField value={filters.billYearMonth} onChange={(billYearMonth) => change({ billYearMonth })} />
        <ChoiceField
          label={payments.order.paid}
          choices={words.paidShares}
          value={filters.paid}
          onChange={(paid) => change({ paid })}
        />
        <StationsFilter />
      </div>
    </ListPage>
  );
}
