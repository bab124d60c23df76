/** Changes who pays a partner's households. The change has no date, so the dialog first shows the rent that it affects (FLW-1). */
import { useQuery } from '@tanstack/react-query';
import { Alert, Checkbox, Flex } from 'antd';
import { useState } from 'react';
import { Link, useNavigate } from 'react-router';
import type { PaymentFlow } from '../../../src/domain/partners/partner.ts';
import { OPEN_ORDER_STEPS } from '../../../src/domain/payments/orders/order-step.ts';
import {
  changePartner,
  type FlowChange,
  type ListedPartner,
  listOrders,
  previewFlowChange,
} from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { newImportPath, orderPath, withQuery } from '../links.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { Amount } from '../parts/amount.tsx';
import { Loaded } from '../parts/loaded.tsx';
import { useTexts } from '../texts/language.ts';
import { type Flow, FlowField } from './flow-field.tsx';

const ORDERS_REFRESH_MS = 5_000;

export function ChangeFlow({ partner: { partnerOrgId, paymentFlow } }: { partner: ListedPartner }) {
  const { partners: words } = useTexts();
  const formats = useFormats();
  const navigate = useNavigate();
  const path = { partnerOrgId };
  const current: Flow = paymentFlow ?? 'NONE';
  const [flow, setFlow] = useState(current);
  const [confirmed, setConfirmed] = useState<string | null>(null);
  const [acceptedOpen, setAcceptedOpen] = useState<string | null>(null);
  const wanted = flow === current || flow === 'NONE' ? null : flow;
  // A transfer that fails afterwards could not be paid again.
  const waitsForOrders = flow !== current && flow !== 'ENABLED';
  const orders = useQuery({
    queryKey: ['open orders', partnerOrgId],
    queryFn: () => listOpenOrders(partnerOrgId),
    enabled: waitsForOrders,
    staleTime: 0,
    refetchInterval: ({ state }) => (state.data?.length ? ORDERS_REFRESH_MS : false),
    refetchIntervalInBackground: true,
  });
  const preview = useQuery({
    // The rent of an order that ends unpaid is affected too.
    queryKey: ['flow change', partnerOrgId, wanted, waitsForOrders && orders.data?.length],
    queryFn: async () =>
      (await previewFlowChange({ path, query: { paymentFlow: wanted! }, throwOnError: true })).data,
    enabled: wanted !== null && (!waitsForOrders || orders.isSuccess),
    staleTime: 0,
  });
  const affected = wanted === null || !preview.data?.stations ? null : `${wanted} ${preview.data.amount}`;
  const unsettled = wanted === 'DISABLED' && preview.data ? listUnsettled(preview.data) : [];
  const stillOpen = unsettled.length === 0 ? null : unsettled.join();
  const isConfirmed = confirmed === affected && (stillOpen === null || acceptedOpen === stillOpen);
  const isSeen = wanted === null || (preview.isSuccess && !preview.isFetching && isConfirmed);
  const change = async (reason: string) => {
    const seen = wanted === null ? undefined : preview.data;
    const body = {
      paymentFlow: flow === 'NONE' ? null : flow,
      reason,
      ...(seen && { affectedRent: seen.amount, unsettled: { ownersOwe: seen.ownersOwe, ...seen.undecided } }),
    };
    await changePartner({ path, body, throwOnError: true });
    if (wanted === 'ENABLED' && affected !== null) void navigate(newImportPath('earlier-payments', path));
  };
  const about = (
    <Flex vertical gap={12}>
      <FlowField
        value={flow}
        onChange={(chosen) => {
          setFlow(chosen);
          setConfirmed(null);
        }}
        effect={flow === current ? null : words.flowEffects[flow]}
      />
      {waitsForOrders ? <Loaded query={orders}>{(open) => <OpenOrders orders={open} />}</Loaded> : null}
      {wanted === null ? null : (
        <Loaded query={preview}>
          {(loaded) =>
            loaded.stations === 0 ? (
              <span>{words.flowChange.nothing}</span>
            ) : (
              <>
                <AffectedRent preview={loaded} wanted={wanted} partnerOrgId={partnerOrgId} />
                <Checkbox
                  checked={confirmed === affected}
                  onChange={({ target }) => setConfirmed(target.checked ? affected : null)}
                >
                  {words.flowChange[wanted].confirm(formats.money(loaded.amount))}
                </Checkbox>
              </>
            )
          }
        </Loaded>
      )}
      {stillOpen === null ? null : (
        <>
          <Unsettled sums={unsettled} partnerOrgId={partnerOrgId} />
          <Checkbox
            checked={acceptedOpen === stillOpen}
            onChange={({ target }) => setAcceptedOpen(target.checked ? stillOpen : null)}
          >
            {words.flowChange.settleFirst.confirm}
          </Checkbox>
        </>
      )}
    </Flex>
  );
  return (
    <ActionButton
      role="admin"
      label={words.changeFlow}
      title={words.flow}
      about={about}
      reason="required"
      ready={flow !== current && isSeen && (!waitsForOrders || orders.data?.length === 0)}
      button={{ size: 'small' }}
      onOpen={() => {
        setFlow(current);
        setAcceptedOpen(null);
        setConfirmed(null);
      }}
      run={change}
    />
  );
}

async function listOpenOrders(partnerOrgId: string) {
  const pages = await Promise.all(
    OPEN_ORDER_STEPS.map((step) => listOrders({ query: { partnerOrgId, step }, throwOnError: true })),
  );
  return pages.flatMap(({ data }) => data.items);
}

function OpenOrders({ orders }: { orders: Awaited<ReturnType<typeof listOpenOrders>> }) {
  const { partners: words } = useTexts();
  if (orders.length === 0) return null;
  const links = orders.map(({ id, orderNo }) => (
    <Link key={id} to={orderPath(id)}>
      {orderNo}
    </Link>
  ));
  return (
    <Alert
      type="error"
      showIcon
      title={words.flowChange.openOrders}
      description={
        <Flex gap={12} wrap>
          {links}
        </Flex>
      }
    />
  );
}

function listUnsettled({ ownersOwe, undecided }: FlowChange) {
  const sums = { ownersOwe, ...undecided };
  return (['ownersOwe', 'mayOwe', 'mayBeOverpaid'] as const)
    .map((name) => [name, sums[name]] as const)
    .filter(([, sum]) => Number(sum) !== 0);
}

function Unsettled({ sums, partnerOrgId }: { sums: ReturnType<typeof listUnsettled>; partnerOrgId: string }) {
  const { settleFirst: words } = useTexts().partners.flowChange;
  return (
    <Alert
      type="warning"
      title={words.title}
      description={
        <Flex vertical gap={8}>
          {words.about}
          <table className="sum">
            <tbody>
              {sums.map(([name, sum]) => (
                <tr key={name}>
                  <th scope="row">{words[name]}</th>
                  <td>
                    <Amount value={sum} />
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
          <Link to={withQuery('/owner-balances', { partnerOrgId })}>{words.link}</Link>
        </Flex>
      }
    />
  );
}

interface AffectedProps {
  readonly preview: FlowChange;
  readonly wanted: PaymentFlow;
  readonly partnerOrgId: string;
}

function AffectedRent({ preview: { stations, amount, months }, wanted, partnerOrgId }: AffectedProps) {
  const { flowChange: words } = useTexts().partners;
  const formats = useFormats();
  return (
    <Alert
      type="warning"
      title={words[wanted].title(formats.count(stations), formats.money(amount))}
      description={
        <Flex vertical gap={8}>
          {words[wanted].about}
          {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable area must be reachable by keyboard */}
          <section aria-label={words.months} tabIndex={0} style={{ maxHeight: 180, overflowY: 'auto' }}>
            <table className="sum">
              <tbody>
                {months.map((one) => (
                  <tr key={one.month}>
                    <th scope="row">{formats.month(one.month)}</th>
                    <td>
                      <Amount value={one.amount} />
                    </td>
                  </tr>
                ))}
              </tbody>
            </table>
          </section>
          {wanted === 'ENABLED' ? (
            <Link to={newImportPath('earlier-payments', { partnerOrgId })}>{words.importFirst}</Link>
          ) : null}
        </Flex>
      }
    />
  );
}
