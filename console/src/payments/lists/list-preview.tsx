/** The sum that an order will really pay, and the bills that its payment list will leave out (LST-12). */
import { type Query, type UseQueryResult, useQuery } from '@tanstack/react-query';
import { Alert, Flex, Progress, Spin, Table } from 'antd';
import { useState } from 'react';
import { inSteps } from '../../../../src/domain/in-steps.ts';
import { moneyText, sumOf } from '../../../../src/domain/money.ts';
import {
  type BillsAndAmount,
  type ListPreview,
  listOrderBills,
  listOrderBillsOptions,
  type PaymentList,
  type PaymentOrderBill,
  showListPreviewOptions,
} from '../../api/client.ts';
import { useProgress } from '../../api/late-answers.ts';
import { useFormats } from '../../formats.ts';
import { Amount } from '../../parts/amount.tsx';
import { LoadingFailed } from '../../parts/loaded.tsx';
import { StationCell } from '../../parts/station-cell.tsx';
import { useTexts } from '../../texts/language.ts';
import { SumLine } from '../sum-line.tsx';

const PAGE_SIZE = 5;
/** The most bills that one request may name. */
const BILL_IDS_MAX = 100;

/** The preview reads every bill of the order, so it is not repeated whenever the window gets the focus. */
export function listPreviewOptions(orderId: string) {
  return {
    ...showListPreviewOptions({ path: { id: orderId } }),
    gcTime: 0,
    staleTime: 0,
    refetchOnWindowFocus: false,
    meta: { previewedOrderId: orderId },
  };
}

export function isPreviewOfOtherOrder({ meta }: Query, orderId: string): boolean {
  return (meta?.previewedOrderId ?? orderId) !== orderId;
}

/** With equal counts, the list has the preview's bills exactly if it has none that the preview left out. */
export async function hasPreviewedBills(
  id: string,
  list: PaymentList,
  preview: ListPreview,
): Promise<boolean> {
  if (list.billCount !== preview.bills) return false;
  const leftOut = preview.leftOut.flatMap((one) => one.orderBillIds);
  for (const some of inSteps(leftOut, BILL_IDS_MAX)) {
    const query = { orderBillIds: some.join(), limit: BILL_IDS_MAX };
    const { data } = await listOrderBills({ path: { id }, query, throwOnError: true });
    if (data.items.some(({ reference }) => reference !== null)) return false;
  }
  return true;
}

interface Props {
  readonly orderId: string;
  readonly query: UseQueryResult<ListPreview, unknown>;
  /** The bills that the approver is about to exclude. */
  readonly ticked?: readonly PaymentOrderBill[];
  readonly advice: string;
}

/** Shows nothing if the order will pay all its bills. */
export function LeftOutBills({ orderId, query, ticked = [], advice }: Props) {
  const { listPreview: words } = useTexts();
  const formats = useFormats();
  if (query.isError) return <LoadingFailed error={query.error} retry={() => query.refetch()} />;
  if (query.data === undefined) return <Checking orderId={orderId} />;
  const { leftOut } = query.data;
  if (leftOut.length + ticked.length === 0) return null;
  const bills = leftOut.reduce((sum, one) => sum + one.bills, 0);
  const amount = moneyText(sumOf(leftOut.map((one) => one.amount)));
  return (
    <Flex vertical gap={8} style={{ maxWidth: 720 }}>
      {bills === 0 ? null : (
        <Alert
          type="warning"
          showIcon
          title={words.leftOut(formats.count(bills), formats.money(amount))}
          description={
            <Flex vertical gap={8}>
              <Bills key={bills} orderId={orderId} leftOut={leftOut} />
              {advice}
            </Flex>
          }
        />
      )}
      <SumLine {...withoutTicked(query.data, ticked)} strong>
        {words.willPay}
      </SumLine>
    </Flex>
  );
}

function withoutTicked(preview: ListPreview, ticked: readonly PaymentOrderBill[]): BillsAndAmount {
  const leftOut = new Set(preview.leftOut.flatMap((one) => one.orderBillIds));
  const others = ticked.filter(({ orderBillId }) => !leftOut.has(orderBillId));
  return {
    bills: preview.bills - others.length,
    amount: moneyText(sumOf([preview.amount]).minus(sumOf(others.map((one) => one.amount)))),
  };
}

function Checking({ orderId }: Pick<Props, 'orderId'>) {
  const { checking } = useTexts().listPreview;
  const share = useProgress(`/${orderId}/list-preview`);
  return (
    <div className="soft" aria-busy="true">
      <Spin size="small" /> {checking}
      {share === null ? null : <Progress aria-label={checking} percent={Math.round(100 * share)} />}
    </div>
  );
}

/** The preview has no household's data (CON-67), so the bills of each page are read by their ids. */
function Bills({ orderId, leftOut }: Pick<Props, 'orderId'> & Pick<ListPreview, 'leftOut'>) {
  const { listPreview: words, bills: labels, paymentList } = useTexts();
  const [page, setPage] = useState(1);
  const all = leftOut.flatMap(({ text, orderBillIds }) => orderBillIds.map((id) => ({ id, text })));
  const shown = all.slice((page - 1) * PAGE_SIZE, page * PAGE_SIZE);
  const orderBillIds = shown.map(({ id }) => id).join();
  const query = useQuery(listOrderBillsOptions({ path: { id: orderId }, query: { orderBillIds } }));
  const rows = shown.flatMap(({ id, text }) => {
    const bill = query.data?.items.find(({ orderBillId }) => orderBillId === id);
    return bill === undefined ? [] : { ...bill, text };
  });
  if (query.isError) return <LoadingFailed error={query.error} retry={() => query.refetch()} />;
  return (
    <>
      {(all.length > PAGE_SIZE ? leftOut : []).map((one) => (
        <SumLine key={one.reason} bills={one.bills} amount={one.amount}>
          {one.text}
        </SumLine>
      ))}
      <Table
        size="small"
        rowKey="orderBillId"
        loading={query.isPending}
        dataSource={rows}
        pagination={{
          current: page,
          pageSize: PAGE_SIZE,
          total: all.length,
          onChange: setPage,
          hideOnSinglePage: true,
          showSizeChanger: false,
        }}
        columns={[
          {
            title: labels.station,
            render: (_, bill) => <StationCell {...bill} month={bill.billYearMonth} />,
          },
          { title: labels.month, dataIndex: 'billYearMonth', className: 'figure' },
          { title: paymentList.amount, align: 'right', render: (_, bill) => <Amount value={bill.amount} /> },
          { title: words.reason, dataIndex: 'text' },
        ]}
      />
    </>
  );
}
