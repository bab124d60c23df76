/** The top of Today: what waits for the user, and the orders that wait for others (ORD-3). */

import { useQuery } from '@tanstack/react-query';
import { Card } from 'antd';
import { Link } from 'react-router';
import { ORDER_ERRANDS } from '../../../src/domain/payments/orders/order-step.ts';
import type { Errands } from '../api/client.ts';
import { showErrandsOptions } from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { newImportPath, orderPath } from '../links.ts';
import { LoadingFailed } from '../parts/loaded.tsx';
import { useTexts } from '../texts/language.ts';

const REFRESH_MS = 15_000;

type Order = Errands['orders'][number];

export function ErrandsCard() {
  const { errands: words } = useTexts();
  const query = useQuery({ ...showErrandsOptions(), refetchInterval: REFRESH_MS, refetchOnMount: 'always' });
  const { data } = query;
  if (data === undefined)
    return query.isError ? <LoadingFailed error={query.error} retry={() => query.refetch()} /> : null;
  const { yours = [], others = [] } = Object.groupBy(data.orders, ({ isYours }) =>
    isYours ? 'yours' : 'others',
  );
  return (
    <>
      {yours.length > 0 || data.hasAccounts || data.hasSettlements ? (
        <Card size="small" title={words.title}>
          <ul className="errands">
            {ORDER_ERRANDS.map((errand) => {
              const orders = yours.filter(({ next }) => next.errand === errand);
              return orders.length === 0 ? null : (
                <Group key={errand} title={words.yours(orders.length, errand)} orders={orders} />
              );
            })}
            {data.hasAccounts ? (
              <li>
                <Link to="/bank-accounts?status=WAITING">{words.accounts}</Link>
              </li>
            ) : null}
            {data.hasSettlements ? (
              <li>
                <Link to="/overpayment-settlements?status=PENDING">{words.settlements}</Link>
              </li>
            ) : null}
          </ul>
        </Card>
      ) : null}
      {others.length === 0 ? null : (
        <Card size="small" title={words.ofOthers}>
          <ul className="errands">
            {[...Map.groupBy(others, ({ next }) => words.waitsFor(next))].map(([title, orders]) => (
              <Group key={title} title={title} orders={orders} />
            ))}
          </ul>
        </Card>
      )}
    </>
  );
}

function Group({ title, orders }: { title: string; orders: readonly Order[] }) {
  const formats = useFormats();
  return (
    <li>
      <strong>{title}</strong>
      {orders.map(({ id, orderNo, partnerName, amount, next, isYours }) => (
        <Link
          key={id}
          to={
            isYours && next.errand === 'RECORD_RESULTS'
              ? newImportPath('results', { paymentOrderId: id })
              : orderPath(id)
          }
        >
          {[orderNo, partnerName, amount && formats.money(amount)].filter(Boolean).join(' · ')}
        </Link>
      ))}
    </li>
  );
}
