/** All orders that wait for their audit, each with its sums, its concerns and the decision (AUD-8). */
import { useQuery } from '@tanstack/react-query';
import { Alert, Card, Flex } from 'antd';
import { useState } from 'react';
import { Link } from 'react-router';
import { listOrdersOptions, type PaymentOrder, showOrderOptions } from '../../api/client.ts';
import { useFilters } from '../../filters.ts';
import { useFormats } from '../../formats.ts';
import { orderPath } from '../../links.ts';
import { LinkButton } from '../../parts/link-button.tsx';
import { Loaded } from '../../parts/loaded.tsx';
import { Page } from '../../parts/page.tsx';
import { useTexts } from '../../texts/language.ts';
import { OrderDoubts } from '../orders/order-doubts.tsx';
import { OrderState } from '../orders/order-state.tsx';
import { useWaitsFor } from '../orders/use-waits-for.ts';
import { SumLine } from '../sum-line.tsx';
import { Audit } from './audit-card.tsx';

const REFRESH_MS = 5_000;

export function PaymentAuditPage() {
  const { page: words } = useTexts().auditing;
  const query = useQuery({
    ...listOrdersOptions({ query: { step: 'AUDIT', limit: 100 } }),
    refetchInterval: REFRESH_MS,
    gcTime: 0,
  });
  return (
    <Page title={words.title} about={words.about}>
      <Loaded query={query}>{({ items }) => <Orders waiting={items} />}</Loaded>
    </Page>
  );
}

function Orders({ waiting }: { waiting: readonly PaymentOrder[] }) {
  const { page: words } = useTexts().auditing;
  const [{ order: first }] = useFilters(['order']);
  // A decided order keeps its place. Otherwise a double click would approve the order that moves under the pointer.
  const [ids, setIds] = useState<readonly string[]>([]);
  const added = waiting.map(({ id }) => id).filter((id) => !ids.includes(id));
  if (added.length > 0)
    setIds([
      ...ids,
      ...added.reverse().sort((one, other) => Number(other === first) - Number(one === first)),
    ]);
  return (
    <>
      {ids.map((id) => (
        <Order key={id} id={id} />
      ))}
      <Alert
        type={waiting.length === 0 ? 'success' : 'info'}
        showIcon
        title={words.waiting(waiting.length)}
        action={<LinkButton to="/today">{words.toToday}</LinkButton>}
      />
    </>
  );
}

function Order({ id }: { id: string }) {
  const { auditing } = useTexts();
  const waitsFor = useWaitsFor();
  const formats = useFormats();
  const query = useQuery({ ...showOrderOptions({ path: { id } }), gcTime: 0 });
  return (
    <Loaded query={query}>
      {(order) => {
        const title = `${order.orderNo} · ${order.partnerName ?? order.partnerOrgId}`;
        const version = order.versions.find((one) => one.targetDataVersion === order.currentPublishVersion)!;
        return (
          <Card
            size="small"
            role="region"
            aria-label={title}
            title={title}
            extra={<Link to={orderPath(id)}>{auditing.page.bills}</Link>}
          >
            <Flex vertical gap={8}>
              <SumLine bills={order.billCount ?? 0} amount={order.amount ?? '0.00'} strong>
                {order.months.map(formats.month).join(', ')}
              </SumLine>
              {order.companies.map((sum) => (
                <SumLine key={sum.projectCompanyId} {...sum}>
                  {sum.projectCompanyName ?? '–'}
                </SumLine>
              ))}
              <div className="soft">
                {auditing.page.submittedBy(order.submittedBy.join(', '))}
                {order.next && ` · ${waitsFor(order.next)}`}
              </div>
              <OrderState order={order} isBrief />
              <OrderDoubts order={order} />
              <Audit
                order={order}
                versionId={version.paymentOrderVersionId}
                bills={[]}
                onSaved={() => {}}
                isBrief
              />
            </Flex>
          </Card>
        );
      }}
    </Loaded>
  );
}
