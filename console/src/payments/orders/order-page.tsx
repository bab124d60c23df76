/**
 * One payment order: its steps, its audit and its bills.
 *
 * Each submit of the order makes a version with its own bills. The page shows the published version, unless the user
 * chooses another.
 */

import { useQuery } from '@tanstack/react-query';
import { Descriptions, Select } from 'antd';
import { useParams } from 'react-router';
import { type PaymentOrderDetail, showOrderOptions } from '../../api/client.ts';
import { type Polled, pollAlways, pollIf } from '../../api/poll.ts';
import { useFilters } from '../../filters.ts';
import { useFormats } from '../../formats.ts';
import { Amount } from '../../parts/amount.tsx';
import { Loaded } from '../../parts/loaded.tsx';
import { Page } from '../../parts/page.tsx';
import { PAYMENT_STAGES, PauseNotice } from '../../tasks/pause-notice.tsx';
import { useTexts } from '../../texts/language.ts';
import { useReloadOnChange } from '../../use-reload-on-change.ts';
import { LeftOffNotice } from '../accounts/kept-accounts.tsx';
import { PaymentListCards } from '../lists/payment-list.tsx';
import { OrderActions } from './order-actions.tsx';
import { OrderBills } from './order-bills.tsx';
import { OrderDoubts } from './order-doubts.tsx';
import { OrderState } from './order-state.tsx';
import { CompanySums, OrderSteps } from './order-steps.tsx';

const WORKING_REFRESH_MS = 1_000;
const APPROVED_REFRESH_MS = 5_000;

export function OrderPage() {
  const { orders: words } = useTexts();
  const { orderId = '' } = useParams();
  const query = useQuery({
    ...showOrderOptions({ path: { id: orderId } }),
    refetchInterval: refreshMsOf,
  });
  const order = query.data;
  // Reloads the list of bills whenever the status or the number of locks changes.
  useReloadOnChange(order === undefined ? null : `${order.step} ${order.locks.held}`);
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

/** The audit is opened, and locks are released, in the background: all of a void order, and that of each bill after its result. */
function refreshMsOf(polled: Polled<PaymentOrderDetail>): number | false {
  const order = polled.state.data;
  if (order === undefined || order.locks.held === 0) return false;
  if (order.orderStatus === 'VOID' || order.auditStatus === null || order.paymentList?.isBeingMade)
    return pollIf(polled, true, WORKING_REFRESH_MS);
  return order.auditStatus === 'APPROVED' ? pollAlways(polled, APPROVED_REFRESH_MS) : false;
}

function Order({ order }: { order: PaymentOrderDetail }) {
  const { orders: words, payments, filters: labels, paymentList } = useTexts();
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
      <OrderSteps order={order} />
      <OrderState order={order} />
      <LeftOffNotice order={order} />
      <OrderDoubts order={order} />
      <Descriptions
        size="small"
        column={{ xs: 1, md: 2, xl: 4 }}
        items={[
          {
            key: 'bills',
            label: payments.order.bills,
            children: order.billCount === null ? '–' : formats.count(order.billCount),
          },
          { key: 'amount', label: paymentList.submitted, children: <Amount value={order.amount} /> },
          { key: 'approved', label: paymentList.approved, children: <Amount value={order.approvedAmount} /> },
          { key: 'paid', label: payments.order.paid, children: <Amount value={order.paidAmount} /> },
          {
            key: 'locked',
            label: payments.order.withoutResult,
            children: <span className="figure">{formats.count(order.locks.held)}</span>,
          },
          { key: 'creator', label: words.creator, children: order.creatorUserId },
          { key: 'created', label: words.created, children: formats.time(order.createTime) },
          { key: 'months', label: labels.month, children: order.months.join(', ') || '–' },
        ]}
      />
      <CompanySums order={order} />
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
        <OrderBills
          key={version.paymentOrderVersionId}
          order={order}
          version={version}
          acceptsResults={version === published && order.orderStatus === 'OPEN'}
        />
      )}
    </>
  );
}
