/** The partner, the payment order or the paying account that a file is for. */

import { useQuery } from '@tanstack/react-query';
import { type ImportKind, type ImportKinds, listOrdersOptions, showOrderOptions } from '../api/client.ts';
import { PayingAccountField } from '../bank/statement-fields.tsx';
import { useFormats } from '../formats.ts';
import { PartnerField } from '../parts/filter-fields.tsx';
import { Picker } from '../parts/picker.tsx';
import { useTexts } from '../texts/language.ts';

/** The largest page of orders that the server returns. */
const ORDERS_AT_ONCE = 200;

export type Subject = Readonly<Partial<Record<'partner' | 'order' | 'account', string | undefined>>>;

interface Props {
  readonly kind: ImportKind;
  readonly subject: Subject;
  readonly onChange: (changed: Partial<Record<keyof Subject, string | null>>) => void;
}

export function SubjectField({ kind, subject: { partner, order, account }, onChange }: Props) {
  if (kind.needs === 'order')
    return (
      <OrderField partnerOrgId={partner} value={order} onChange={(id) => onChange({ order: id ?? null })} />
    );
  if (kind.needs === 'account')
    return <PayingAccountField value={account} onChange={(id) => onChange({ account: id })} />;
  return <PartnerField value={partner} onChange={(id) => onChange({ partner: id })} />;
}

export const useMegabytes = ({ bytesMax }: ImportKinds) => useFormats().count(Math.floor(bytesMax / 2 ** 20));

export const useTooLarge = (limits: ImportKinds) => useTexts().imports.tooLarge(useMegabytes(limits));

interface OrderFieldProps {
  readonly partnerOrgId: string | undefined;
  readonly value: string | undefined;
  readonly onChange: (paymentOrderId: string | undefined) => void;
}

/** Offers the newest approved orders. The page of an older one links here with its id. */
function OrderField({ partnerOrgId, value, onChange }: OrderFieldProps) {
  const { imports: words, orders } = useTexts();
  const newest = useQuery(
    listOrdersOptions({ query: { partnerOrgId, status: 'OPEN', limit: ORDERS_AT_ONCE } }),
  );
  const chosen = useQuery({
    ...showOrderOptions({ path: { id: value ?? '' } }),
    enabled: value !== undefined,
  });
  const offered = [
    ...(chosen.data === undefined ? [] : [chosen.data]),
    ...(newest.data?.items ?? []).filter(
      ({ id, auditStatus }) => auditStatus === 'APPROVED' && id !== chosen.data?.id,
    ),
  ];
  return (
    <Picker
      allowClear
      showSearch={{ optionFilterProp: 'label' }}
      aria-label={orders.order}
      placeholder={orders.order}
      loading={newest.isPending}
      notFoundContent={words.noOrders}
      value={value ?? null}
      onChange={onChange}
      options={offered.map((order) => ({
        value: order.id,
        typedAs: [order.orderNo],
        label: `${order.orderNo} · ${order.partnerName ?? order.partnerOrgId}`,
      }))}
      style={{ width: 420, maxWidth: '100%' }}
    />
  );
}
