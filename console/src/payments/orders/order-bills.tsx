/** The bills of one version of an order. A clerk ticks bills to exclude them in the audit, or to enter their results. */

import { useInfiniteQuery } from '@tanstack/react-query';
import { Alert, Checkbox } from 'antd';
import { useEffect, useRef, useState } from 'react';
import { isLiveLockStatus } from '../../../../src/domain/payments/locks/lock-status.ts';
import { explainTaskText } from '../../../../src/domain/tasks/explain-task-text.ts';
import {
  listOrderBillsInfiniteOptions,
  type PaymentOrderBill,
  type PaymentOrderDetail,
} from '../../api/client.ts';
import { PAGED } from '../../api/paged.ts';
import { useFilters } from '../../filters.ts';
import { useFormats } from '../../formats.ts';
import { ImportButton } from '../../imports/import-button.tsx';
import { bankResultsPath } from '../../links.ts';
import { Amount } from '../../parts/amount.tsx';
import { ExportButtons } from '../../parts/export-buttons.tsx';
import { StationsFilter } from '../../parts/filter-fields.tsx';
import { LinkButton } from '../../parts/link-button.tsx';
import { RecordTable } from '../../parts/record-table.tsx';
import { StateTag } from '../../parts/state-tag.tsx';
import { StationCell } from '../../parts/station-cell.tsx';
import { CompanyFilter } from '../../stations/company-filter.tsx';
import { useTexts } from '../../texts/language.ts';
import { useHasRole } from '../../use-has-role.ts';
import { CompanyCell, PayeeCell, useAccountFilter } from '../accounts/kept-accounts.tsx';
import { AuditCard } from '../audit/audit-card.tsx';
import { ConcernCell, useConcernFilter } from '../audit/concerns.tsx';
import { PaymentResults } from '../results/order-results.tsx';
import { OrderBillState } from './order-bill-state.tsx';

interface BillsProps {
  readonly order: PaymentOrderDetail;
  readonly version: PaymentOrderDetail['versions'][number];
  /** Whether results can be entered for the version. */
  readonly acceptsResults: boolean;
}

export function OrderBills({ order, version, acceptsResults }: BillsProps) {
  const { orders: words, payments, bills, reason, needsErrorText } = useTexts();
  const [ticked, setTicked] = useState<readonly PaymentOrderBill[]>([]);
  const { paymentList, ownStations, paying, bankResults, auditing } = useTexts();
  const formats = useFormats();
  const [{ otherName }, changeOtherName] = useFilters(['otherName']);
  const mayPay = useHasRole('clerk');
  const mayUpload = useHasRole('clerk', 'cashier');
  const path = { id: order.id };
  const [{ stationSelection, projectCompanyId }] = useFilters(['stationSelection', 'projectCompanyId']);
  const filters = {
    paymentOrderVersionId: version.paymentOrderVersionId,
    ...useConcernFilter(),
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
  // A concern's link asks for the bills. A later change of the filter must not move the page.
  const table = useRef<HTMLDivElement>(null);
  const mustScroll = useRef(filters.concern !== undefined);
  useEffect(() => {
    if (!mustScroll.current || !query.isSuccess) return;
    mustScroll.current = false;
    table.current?.scrollIntoView();
  }, [query.isSuccess]);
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
  const exclusions = new Map(
    order.audits.flatMap(({ actor, excluded }) =>
      excluded.map((one) => [one.orderBillId, auditing.excludedBy(actor, one.reason)]),
    ),
  );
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
          description={needsErrorText(failureCode) ? explainTaskText(failureMessage) : null}
        />
      )}
      {acceptsResults ? <AuditCard {...resultProps} /> : null}
      <div id="rows" ref={table}>
        <RecordTable<PaymentOrderBill>
          query={query}
          label={words.bills}
          emptyText={words.noBills}
          rowKey="orderBillId"
          actions={
            <>
              <CompanyFilter />
              <StationsFilter />
              {order.otherNameCount === 0 && otherName === undefined ? null : (
                <Checkbox
                  checked={otherName === 'true'}
                  onChange={({ target }) =>
                    changeOtherName({ otherName: target.checked ? 'true' : undefined })
                  }
                >
                  {paymentList.otherNames(formats.count(order.otherNameCount))}
                </Checkbox>
              )}
              {acceptsResults && order.auditStatus === 'APPROVED' && order.locks.held > 0 && mayPay ? (
                <PaymentResults {...resultProps} />
              ) : null}
              {/* Returns and late results also come when the order is void, revised or holds no bill any more. */}
              {order.auditStatus === 'APPROVED' || Number(order.currentPublishVersion) > 1 ? (
                <>
                  {mayUpload ? <ImportButton kind="results" paymentOrderId={order.id} /> : null}
                  <LinkButton to={bankResultsPath({ paymentOrderId: order.id })}>
                    {bankResults.title}
                  </LinkButton>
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
              title: `${words.result} / ${auditing.concerns}`,
              render: (_, bill) => (
                <div className="concern-cell">
                  <OrderBillState bill={bill} />
                  <div>{exclusions.get(bill.orderBillId)}</div>
                  <ConcernCell bill={bill} />
                </div>
              ),
            },
          ]}
        />
      </div>
    </>
  );
}
