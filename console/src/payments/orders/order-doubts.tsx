/** Warnings on an order's page: results that wait for a clerk, and bills that may have been paid before (RES-5). */
import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { Alert, Skeleton } from 'antd';
import {
  type DoubtfulBill,
  listDoubtfulBillsInfiniteOptions,
  listUnmatchedResultsOptions,
  type PaymentOrderDetail,
} from '../../api/client.ts';
import { PAGED } from '../../api/paged.ts';
import { unmatchedResultsPath } from '../../links.ts';
import { Amount } from '../../parts/amount.tsx';
import { ExportButtons } from '../../parts/export-buttons.tsx';
import { LinkButton } from '../../parts/link-button.tsx';
import { LoadingFailed } from '../../parts/loaded.tsx';
import { RecordTable } from '../../parts/record-table.tsx';
import { StationCell } from '../../parts/station-cell.tsx';
import { useTexts } from '../../texts/language.ts';

export function OrderDoubts({ order }: { order: PaymentOrderDetail }) {
  return (
    <>
      <OpenResults paymentOrderId={order.id} />
      {order.orderStatus === 'OPEN' ? (
        <>
          <ResultsOfOtherOrders paymentOrderId={order.id} />
          <DoubtfulBills paymentOrderId={order.id} />
        </>
      ) : null}
    </>
  );
}

function OpenResults({ paymentOrderId }: { paymentOrderId: string }) {
  const { unmatched: words } = useTexts();
  const { data } = useQuery(
    listUnmatchedResultsOptions({ query: { paymentOrderId, status: 'OPEN', limit: 1 } }),
  );
  if (data === undefined || data.items.length === 0) return null;
  const action = <LinkButton to={unmatchedResultsPath(paymentOrderId)}>{words.handle}</LinkButton>;
  return <Alert type="warning" showIcon title={words.openOfOrder} action={action} />;
}

function ResultsOfOtherOrders({ paymentOrderId }: { paymentOrderId: string }) {
  const { unmatched: words } = useTexts();
  const { data } = useQuery(
    listUnmatchedResultsOptions({ query: { inMonthsOfOrder: paymentOrderId, status: 'OPEN', limit: 1 } }),
  );
  const result = data?.items[0];
  if (result === undefined) return null;
  const action = <LinkButton to={unmatchedResultsPath(result.paymentOrderId)}>{words.handle}</LinkButton>;
  return <Alert type="warning" showIcon title={words.openOfOtherOrder(result.orderNo)} action={action} />;
}

function useDoubtfulBills(paymentOrderId: string) {
  const path = { id: paymentOrderId };
  return useInfiniteQuery({
    ...listDoubtfulBillsInfiniteOptions({ path }),
    ...PAGED,
    initialPageParam: { path },
  });
}

/** For the auditor's dialog, which covers the table. */
export function DoubtfulBillsHint({ paymentOrderId }: { paymentOrderId: string }) {
  const { doubtful: words } = useTexts().unmatched;
  const { data, error, refetch } = useDoubtfulBills(paymentOrderId);
  if (data === undefined)
    return error ? (
      <LoadingFailed error={error} retry={() => refetch()} />
    ) : (
      <Skeleton active paragraph={false} />
    );
  return (
    <>
      <ResultsOfOtherOrders paymentOrderId={paymentOrderId} />
      {data.pages[0]?.items.length ? <Alert type="warning" showIcon title={words.inAudit} /> : null}
    </>
  );
}

function DoubtfulBills({ paymentOrderId }: { paymentOrderId: string }) {
  const { unmatched, filters: labels } = useTexts();
  const { doubtful: words } = unmatched;
  const query = useDoubtfulBills(paymentOrderId);
  // An auditor must not take a failed request for an empty list.
  if (query.isError && query.data === undefined)
    return <LoadingFailed error={query.error} retry={() => query.refetch()} />;
  if (!query.data?.pages[0]?.items.length) return null;
  return (
    <>
      <Alert type="warning" showIcon title={words.title} description={words.about} />
      <RecordTable<DoubtfulBill>
        query={query}
        label={words.title}
        emptyText=""
        rowKey="orderBillId"
        actions={<ExportButtons list={`payment-orders/${paymentOrderId}/doubtful-bills`} filters={{}} />}
        columns={[
          {
            title: unmatched.station,
            render: (_, bill) => <StationCell {...bill} month={bill.billYearMonth} />,
          },
          { title: labels.month, dataIndex: 'billYearMonth' },
          { title: unmatched.amount, align: 'right', render: (_, bill) => <Amount value={bill.amount} /> },
          {
            title: words.dismissed,
            align: 'right',
            render: (_, bill) => <Amount value={bill.dismissedAmount} />,
          },
          {
            title: words.reversed,
            align: 'right',
            render: (_, bill) => <Amount value={bill.reversedAmount} />,
          },
          { title: words.reasons, dataIndex: 'reasons' },
        ]}
      />
    </>
  );
}
