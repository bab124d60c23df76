/** Warnings on an order's page: results that wait for a clerk (RES-5), and overpayments that its approver should know of. */
import { useQuery } from '@tanstack/react-query';
import { Alert } from 'antd';
import { listUnmatchedResultsOptions, type PaymentOrderDetail } from '../../api/client.ts';
import { unmatchedResultsPath } from '../../links.ts';
import { LinkButton } from '../../parts/link-button.tsx';
import { useTexts } from '../../texts/language.ts';
import { OverpaidTotal } from '../overpayments/overpayments.tsx';

export function OrderDoubts({ order }: { order: PaymentOrderDetail }) {
  return (
    <>
      <OpenResults paymentOrderId={order.id} />
      {order.orderStatus === 'OPEN' ? <ResultsOfOtherOrders paymentOrderId={order.id} /> : null}
      {order.step === 'AUDIT' ? <OverpaidTotal partnerOrgId={order.partnerOrgId} isSubmitted /> : null}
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
