/**
 * One payment order: its bills, and which of them it still locks.
 *
 * Each submit of the order makes a version with its own bills. The page shows the published version, unless the user
 * chooses another. A clerk ticks bills to enter their audit or payment results.
 */

import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { Alert, Checkbox, Descriptions, Select } from 'antd';
import { useState } from 'react';
import { useParams } from 'react-router';
import { isLiveLockStatus } from '../../../../src/domain/payments/locks/lock-status.ts';
import {
  listOrderBillsInfiniteOptions,
  type PaymentOrderBill,
  type PaymentOrderDetail,
  showOrderOptions,
} from '../../api/client.ts';
import { PAGED } from '../../api/paged.ts';
import { useFilters } from '../../filters.ts';
import { useFormats } from '../../formats.ts';
import { ImportButton } from '../../imports/import-button.tsx';
import { DespiteDifference, ProposalApproved } from '../../ledger/bill-facts.tsx';
import { reportsPath } from '../../links.ts';
import { Amount } from '../../parts/amount.tsx';
import { ExportButtons } from '../../parts/export-buttons.tsx';
import { StationsField } from '../../parts/filter-fields.tsx';
import { LinkButton } from '../../parts/link-button.tsx';
import { Loaded } from '../../parts/loaded.tsx';
import { Page } from '../../parts/page.tsx';
import { RecordTable } from '../../parts/record-table.tsx';
import { StateTag } from '../../parts/state-tag.tsx';
import { StationCell } from '../../parts/station-cell.tsx';
import { CompanyFilter } from '../../stations/company-filter.tsx';
import { PAYMENT_STAGES, PauseNotice } from '../../tasks/pause-notice.tsx';
import { useTexts } from '../../texts/language.ts';
import { useHasRole } from '../../use-has-role.ts';
import { useReloadOnChange } from '../../use-reload-on-change.ts';
import {
  ChangedInRevision,
  CompanyCell,
  LeftOffNotice,
  PayeeCell,
  useAccountFilter,
} from '../accounts/kept-accounts.tsx';
import { DifferingNotice, useDifferingFilter } from '../differing-bills.tsx';
import { PaymentListCards } from '../lists/payment-list.tsx';
import { AuditResult, PaymentResults } from '../results/order-results.tsx';
import { ApprovedNotice, useApprovedFilter } from './approved-bills.tsx';
import { AuditorNotice } from './auditor-notice.tsx';
import { OrderActions } from './order-actions.tsx';
import { OrderBillState } from './order-bill-state.tsx';
import { OrderDoubts } from './order-doubts.tsx';
import { OrderState } from './order-state.tsx';

const VOID_REFRESH_MS = 1_000;
const APPROVED_REFRESH_MS = 5_000;

type Version = PaymentOrderDetail['versions'][number];

export function OrderPage() {
  const { orders: words } = useTexts();
  const { orderId = '' } = useParams();
  const query = useQuery({
    ...showOrderOptions({ path: { id: orderId } }),
    refetchInterval: ({ state }) => refreshMsOf(state.data),
  });
  const order = query.data;
  // Reloads the list of bills whenever the status or the number of locks changes.
  useReloadOnChange(order === undefined ? null : `${order.orderStatus} ${order.locks.held}`);
  return (
    <Page
      title={`${words.order} ${order?.orderNo ?? ''}`}
      about={order === undefined ? undefined : (order.partnerName ?? order.partnerOrgId)}
      actions={order === undefined ? undefined : <OrderActions order={order} />}
    >
      <Loaded query={query}>{(loaded) => <Order order={loaded} />}</Loaded>
    </Page>
  );
}

/** Locks are released in the background: all of a void order, and that of each bill after its result. */
function refreshMsOf(order: PaymentOrderDetail | undefined): number | false {
  if (order === undefined || order.locks.held === 0) return false;
  if (order.orderStatus === 'VOID') return VOID_REFRESH_MS;
  return order.auditStatus === 'APPROVED' ? APPROVED_REFRESH_MS : false;
}

function Order({ order }: { order: PaymentOrderDetail }) {
  const { orders: words, payments, filters: labels, orderStates, auditStatus, paymentList } = useTexts();
  const formats = useFormats();
  const [{ version: chosen }, change] = useFilters(['version']);
  // `targetDataVersion` and `currentPublishVersion` are version numbers within the order, not ids.
  const published = order.versions.find(
    ({ targetDataVersion }) => targetDataVersion === order.currentPublishVersion,
  );
  const version =
    order.versions.find(({ paymentOrderVersionId }) => paymentOrderVersionId === chosen) ??
    published ??
    order.versions[0];
  return (
    <>
      <PauseNotice partnerOrgId={order.partnerOrgId} stages={PAYMENT_STAGES} />
      <OrderState order={order} />
      <DifferingNotice sum={order.differing} />
      <ApprovedNotice order={order} />
      <ChangedInRevision order={order} />
      <LeftOffNotice order={order} />
      <AuditorNotice order={order} />
      <OrderDoubts order={order} />
      <Descriptions
        size="small"
        column={{ xs: 1, md: 2, xl: 4 }}
        items={[
          { key: 'bills', label: payments.order.bills, children: order.billCount ?? '–' },
          { key: 'amount', label: paymentList.submitted, children: <Amount value={order.submittedAmount} /> },
          { key: 'approved', label: paymentList.approved, children: <Amount value={order.approvedAmount} /> },
          { key: 'paid', label: payments.order.paid, children: <Amount value={order.paidAmount} /> },
          { key: 'held', label: payments.order.held, children: formats.count(order.locks.held) },
          { key: 'creator', label: words.creator, children: order.creatorUserId },
          { key: 'created', label: words.created, children: formats.time(order.createTime) },
          { key: 'status', label: labels.state, children: orderStates[order.orderState] },
          { key: 'audit', label: words.audit, children: auditStatus(order.auditStatus) },
        ]}
      />
      {published === undefined ? null : (
        <PaymentListCards order={order} versionId={published.paymentOrderVersionId} />
      )}
      {order.versions.length < 2 ? null : (
        <Select
          aria-label={words.version}
          value={version?.paymentOrderVersionId ?? null}
          onChange={(id) => change({ version: id })}
          options={order.versions.map((option) => ({
            value: option.paymentOrderVersionId,
            label: `${words.version} ${option.targetDataVersion} · ${words.versionStatuses[option.versionBuildStatus]}`,
          }))}
          style={{ width: 260 }}
        />
      )}
      {version === undefined ? null : (
        <Bills
          key={version.paymentOrderVersionId}
          order={order}
          version={version}
          acceptsResults={version === published && order.orderStatus === 'OPEN'}
        />
      )}
    </>
  );
}

interface BillsProps {
  readonly order: PaymentOrderDetail;
  readonly version: Version;
  /** Whether results can be entered for the version. */
  readonly acceptsResults: boolean;
}

function Bills({ order, version, acceptsResults }: BillsProps) {
  const { orders: words, payments, bills, reason, needsErrorText } = useTexts();
  const [ticked, setTicked] = useState<readonly PaymentOrderBill[]>([]);
  const { paymentList, ownStations, paying, reports } = useTexts();
  const formats = useFormats();
  const [{ otherName }, changeOtherName] = useFilters(['otherName']);
  const mayPay = useHasRole('clerk');
  const path = { id: order.id };
  const [{ stationSelection, projectCompanyId }, change] = useFilters([
    'stationSelection',
    'projectCompanyId',
  ]);
  const filters = {
    paymentOrderVersionId: version.paymentOrderVersionId,
    ...useDifferingFilter(),
    ...useApprovedFilter(),
    ...useAccountFilter(),
    otherName: otherName === 'true' ? ('true' as const) : undefined,
    stationSelection,
    projectCompanyId,
  };
  const query = useInfiniteQuery({
    ...listOrderBillsInfiniteOptions({ path, query: filters }),
    ...PAGED,
    initialPageParam: { path },
  });
  const { failureCode, failureMessage, paymentOrderVersionId: versionId } = version;
  const resultProps = { order, versionId, bills: ticked, onSaved: () => setTicked([]) };
  // A result is usually that of the whole transfer, so its other months are ticked too.
  const withTransfer = (bill: PaymentOrderBill) =>
    bill.reference === null
      ? [bill]
      : query
          .data!.pages.flatMap(({ items }) => items)
          .filter((one) => one.reference === bill.reference && isLiveLockStatus(one.lockStatus));
  const tick = (bill: PaymentOrderBill, isTicked: boolean) => {
    const changed = isTicked ? withTransfer(bill) : [bill];
    setTicked((before) => [
      ...before.filter(({ orderBillId }) => changed.every((one) => one.orderBillId !== orderBillId)),
      ...(isTicked ? changed : []),
    ]);
  };
  const referenceColumn = {
    title: paymentList.reference,
    render: (_: unknown, bill: PaymentOrderBill) =>
      bill.reference ?? <span className="soft">{paymentList.notListed}</span>,
  };
  const hasAccounts = query.data?.pages.some(({ items }) =>
    items.some((bill) => bill.payee !== null || bill.accountNotice !== null),
  );
  const payeeColumn = {
    title: paying.payee,
    render: (_: unknown, bill: PaymentOrderBill) => <PayeeCell orderId={order.id} bill={bill} />,
  };
  // The holder of a paying account is usually its company, so one column shows both.
  const companyColumn = {
    title: hasAccounts ? paying.companyAndAccount : ownStations.company,
    render: (_: unknown, bill: PaymentOrderBill) => <CompanyCell bill={bill} />,
  };
  const tickColumn = {
    title: '',
    render: (_: unknown, bill: PaymentOrderBill) =>
      isLiveLockStatus(bill.lockStatus) ? (
        <Checkbox
          aria-label={payments.order.select(
            bill.householdName ?? bill.partnerStationNo ?? '',
            bill.billYearMonth,
          )}
          checked={ticked.some(({ orderBillId }) => orderBillId === bill.orderBillId)}
          onChange={({ target }) => tick(bill, target.checked)}
        />
      ) : null,
  };
  return (
    <>
      {failureCode === null ? null : (
        <Alert
          type="warning"
          showIcon
          title={reason(failureCode)}
          description={needsErrorText(failureCode) ? failureMessage : null}
        />
      )}
      <RecordTable<PaymentOrderBill>
        query={query}
        label={words.bills}
        emptyText={words.noBills}
        rowKey="orderBillId"
        actions={
          <>
            <CompanyFilter
              value={projectCompanyId}
              onChange={(chosen) => change({ projectCompanyId: chosen })}
            />
            <StationsField
              value={stationSelection}
              onChange={(chosen) => change({ stationSelection: chosen })}
            />
            {order.otherNameCount === 0 && otherName === undefined ? null : (
              <Checkbox
                checked={otherName === 'true'}
                onChange={({ target }) => changeOtherName({ otherName: target.checked ? 'true' : undefined })}
              >
                {paymentList.otherNames(formats.count(order.otherNameCount))}
              </Checkbox>
            )}
            {acceptsResults ? <AuditResult {...resultProps} /> : null}
            {acceptsResults && order.auditStatus === 'APPROVED' && order.locks.held > 0 && mayPay ? (
              <PaymentResults {...resultProps} />
            ) : null}
            {/* Returns and late results also come when the order is void, revised or holds no bill any more. */}
            {order.auditStatus === 'APPROVED' || Number(order.currentPublishVersion) > 1 ? (
              <>
                {mayPay ? <ImportButton kind="results" paymentOrderId={order.id} /> : null}
                <LinkButton to={reportsPath({ paymentOrderId: order.id })}>{reports.title}</LinkButton>
              </>
            ) : null}
            <ExportButtons list={`payment-orders/${order.id}/bills`} filters={filters} />
          </>
        }
        columns={[
          ...(acceptsResults && mayPay ? [tickColumn] : []),
          {
            title: bills.station,
            render: (_, bill) => (
              <>
                <StationCell {...bill} month={bill.billYearMonth} />
                {bill.partnerHouseholdName === null ? null : (
                  <StateTag tone="warn">{paymentList.otherName(bill.partnerHouseholdName)}</StateTag>
                )}
              </>
            ),
          },
          ...(order.paymentList?.paymentOrderVersionId === versionId ? [referenceColumn] : []),
          ...(hasAccounts ? [payeeColumn] : []),
          companyColumn,
          { title: bills.month, dataIndex: 'billYearMonth' },
          { title: words.amount, align: 'right', render: (_, bill) => <Amount value={bill.amount} /> },
          { title: bills.paid, align: 'right', render: (_, bill) => <Amount value={bill.paidAmount} /> },
          {
            title: bills.verification,
            render: (_, bill) => (
              <>
                <DespiteDifference despite={bill.verifiedDespite} />
                <ProposalApproved approval={bill.proposalApproval} />
              </>
            ),
          },
          { title: words.result, render: (_, bill) => <OrderBillState bill={bill} /> },
        ]}
      />
    </>
  );
}
