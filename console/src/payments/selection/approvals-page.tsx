/**
 * Bills that cannot be selected because another partner was paid for the same station and month. A clerk can approve their
 * payment here.
 */
import { useInfiniteQuery } from '@tanstack/react-query';
import { Typography } from 'antd';
import {
  approveDoublePayment,
  type HeldBackBill,
  type ListedDoublePaymentApproval,
  listDoublePaymentApprovalsInfiniteOptions,
  listHeldBackBillsInfiniteOptions,
  withdrawDoublePaymentApproval,
} from '../../api/client.ts';
import { PAGED } from '../../api/paged.ts';
import { useFilters } from '../../filters.ts';
import { useFormats } from '../../formats.ts';
import { ActionButton } from '../../parts/action-button.tsx';
import { Amount } from '../../parts/amount.tsx';
import { ExportButtons } from '../../parts/export-buttons.tsx';
import { ChoiceField, PartnerField, StationsFilter } from '../../parts/filter-fields.tsx';
import { Page } from '../../parts/page.tsx';
import { RecordTable } from '../../parts/record-table.tsx';
import { StateTag, type Tone } from '../../parts/state-tag.tsx';
import { StationCell } from '../../parts/station-cell.tsx';
import { useTexts } from '../../texts/language.ts';

type Status = ListedDoublePaymentApproval['status'];
const TONES: Readonly<Record<Status, Tone>> = { OPEN: 'good', USED: 'good', WITHDRAWN: 'neutral' };

export function ApprovalsPage() {
  const { approvals: words } = useTexts();
  const [filters, change] = useFilters(['partnerOrgId', 'stationSelection', 'status']);
  return (
    <Page title={words.title} about={words.about}>
      <div className="filters">
        <PartnerField value={filters.partnerOrgId} onChange={(partnerOrgId) => change({ partnerOrgId })} />
        <StationsFilter />
      </div>
      <Heading>{words.waiting}</Heading>
      <BillsPaidToAnother partnerOrgId={filters.partnerOrgId} stationSelection={filters.stationSelection} />
      <Heading>{words.given}</Heading>
      <div className="filters">
        <ChoiceField
          label={words.given}
          choices={words.statuses}
          value={filters.status}
          onChange={(status) => change({ status })}
        />
      </div>
      <Approvals filters={filters as ApprovalFilters} />
    </Page>
  );
}

function Heading({ children }: { children: string }) {
  return (
    <Typography.Title level={2} style={{ fontSize: 16, fontWeight: 500, margin: 0 }}>
      {children}
    </Typography.Title>
  );
}

/** Columns that both lists show. */
function useBillColumns() {
  const { approvals: words, filters: labels } = useTexts();
  return [
    {
      title: words.station,
      render: (_: unknown, bill: HeldBackBill | ListedDoublePaymentApproval) => (
        <StationCell {...bill} month={bill.billYearMonth} />
      ),
    },
    { title: labels.partner, dataIndex: 'partnerName' },
    { title: words.month, dataIndex: 'billYearMonth' },
    {
      title: words.amount,
      align: 'right' as const,
      render: (_: unknown, bill: HeldBackBill | ListedDoublePaymentApproval) => (
        <Amount value={bill.amount} />
      ),
    },
    {
      title: words.paidToOthers,
      align: 'right' as const,
      render: (_: unknown, bill: HeldBackBill | ListedDoublePaymentApproval) => (
        <Amount value={bill.paidToOthers} />
      ),
    },
  ];
}

function nameOf({ householdName, partnerStationNo }: HeldBackBill | ListedDoublePaymentApproval): string {
  return householdName ?? partnerStationNo ?? '';
}

function BillsPaidToAnother({
  partnerOrgId,
  stationSelection,
}: {
  readonly partnerOrgId: string | undefined;
  readonly stationSelection: string | undefined;
}) {
  const { approvals: words } = useTexts();
  const columns = useBillColumns();
  const listFilters = {
    ...(partnerOrgId === undefined ? {} : { partnerOrgId }),
    ...(stationSelection === undefined ? {} : { stationSelection }),
  };
  const query = useInfiniteQuery({ ...listHeldBackBillsInfiniteOptions({ query: listFilters }), ...PAGED });
  return (
    <RecordTable<HeldBackBill>
      query={query}
      label={words.waiting}
      emptyText={words.noneWaiting}
      rowKey="partnerBillId"
      actions={<ExportButtons list="held-back-bills" filters={listFilters} />}
      columns={[...columns, { title: '', align: 'right', render: (_, bill) => <Approve bill={bill} /> }]}
    />
  );
}

function Approve({ bill }: { bill: HeldBackBill }) {
  const { approvals: words } = useTexts();
  const formats = useFormats();
  return (
    <ActionButton
      role="clerk"
      label={words.approve}
      title={words.approveTitle(nameOf(bill), formats.month(bill.billYearMonth))}
      about={words.approveAbout(formats.money(bill.amount), formats.money(bill.paidToOthers))}
      reason="required"
      button={{ size: 'small' }}
      run={(reason) =>
        approveDoublePayment({ body: { partnerBillId: bill.partnerBillId, reason }, throwOnError: true })
      }
    />
  );
}

interface ApprovalFilters {
  readonly partnerOrgId?: string;
  readonly stationSelection?: string;
  readonly status?: Status;
}

function Approvals({ filters }: { filters: ApprovalFilters }) {
  const { approvals: words } = useTexts();
  const columns = useBillColumns();
  const query = useInfiniteQuery({
    ...listDoublePaymentApprovalsInfiniteOptions({ query: filters }),
    ...PAGED,
  });
  return (
    <RecordTable<ListedDoublePaymentApproval>
      query={query}
      label={words.given}
      emptyText={words.noneGiven}
      rowKey="id"
      actions={<ExportButtons list="double-payment-approvals" filters={{ ...filters }} />}
      columns={[
        ...columns,
        { title: words.reason, dataIndex: 'reason' },
        { title: words.by, dataIndex: 'createdBy' },
        {
          title: '',
          render: (_, { status }) => <StateTag tone={TONES[status]}>{words.statuses[status]}</StateTag>,
        },
        {
          title: '',
          align: 'right',
          render: (_, approval) =>
            approval.status === 'WITHDRAWN' ? null : <Withdraw approval={approval} />,
        },
      ]}
    />
  );
}

function Withdraw({ approval }: { approval: ListedDoublePaymentApproval }) {
  const { approvals: words } = useTexts();
  const formats = useFormats();
  return (
    <ActionButton
      role="clerk"
      label={words.withdraw}
      title={words.withdrawTitle(nameOf(approval), formats.month(approval.billYearMonth))}
      about={words.withdrawAbout}
      reason="required"
      button={{ size: 'small' }}
      run={(reason) =>
        withdrawDoublePaymentApproval({ path: { id: approval.id }, body: { reason }, throwOnError: true })
      }
    />
  );
}
