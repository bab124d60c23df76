/** The buttons for a whole payment order: revise it, hand it over, void it. */
import { useMutation } from '@tanstack/react-query';
import { useState } from 'react';
import { useNavigate } from 'react-router';
import {
  handOverOrder,
  openSession,
  type PaymentOrderDetail,
  selectBills,
  voidOrder,
} from '../../api/client.ts';
import { useFormats } from '../../formats.ts';
import { sessionPath } from '../../links.ts';
import { ActionButton } from '../../parts/action-button.tsx';
import { SelectField } from '../../parts/field.tsx';
import { useTexts } from '../../texts/language.ts';
import { useMe } from '../../use-has-role.ts';
import { useClerks } from '../../users/use-clerks.ts';

export function OrderActions({ order }: { order: PaymentOrderDetail }) {
  if (order.orderStatus === 'VOID') return null;
  return (
    <>
      {order.sentToBank ? null : <Revise order={order} />}
      <HandOver order={order} />
      {order.sentToBank ? null : <Void order={order} />}
    </>
  );
}

/** Opens a selection that begins with the bills of the order. */
function Revise({ order }: { order: PaymentOrderDetail }) {
  const { payments } = useTexts();
  const { order: words } = payments;
  const navigate = useNavigate();
  const me = useMe();
  const begin = useMutation({
    mutationFn: async () => {
      const { partnerOrgId, months } = order;
      const { data } = await openSession({
        throwOnError: true,
        body: { mode: 'REVISE', partnerOrgId, months, paymentOrderId: order.id },
      });
      await selectBills({ path: { id: data.id }, body: { change: 'ADD', orderBills: true } });
      return data.id;
    },
    onSuccess: (sessionId) => navigate(`${sessionPath(sessionId)}?view=selected`),
  });
  const isPublished = order.currentPublishVersion !== null;
  const isBeingChanged = order.openSessionId !== null;
  if (!isPublished || isBeingChanged || order.months.length === 0) return null;
  const isOwn = me?.name === order.creatorUserId;
  return (
    <ActionButton
      role="clerk"
      label={words.revise}
      title={words.reviseTitle}
      about={isOwn ? words.reviseAbout : words.reviseNotYours(order.creatorUserId)}
      ready={isOwn}
      reason="none"
      run={() => begin.mutateAsync()}
    />
  );
}

/** Makes another clerk responsible for the order. `creatorUserId` is the name of the responsible clerk. */
function HandOver({ order }: { order: PaymentOrderDetail }) {
  const { payments } = useTexts();
  const { order: words } = payments;
  const [name, setName] = useState<string | null>(null);
  const clerks = useClerks().filter((clerk) => clerk !== order.creatorUserId);
  return (
    <ActionButton
      role="clerk"
      label={words.handOver}
      title={words.handOverTitle}
      reason="none"
      ready={name !== null}
      onOpen={() => setName(null)}
      run={() => handOverOrder({ path: { id: order.id }, body: { creatorUserId: name! } })}
      about={
        <>
          <p>{words.handOverAbout}</p>
          <SelectField
            label={words.newOwner}
            showSearch
            value={name}
            onChange={setName}
            options={clerks.map((clerk) => ({ value: clerk, label: clerk }))}
          />
        </>
      }
    />
  );
}

/** An order can be voided only as long as nothing is paid. */
function Void({ order }: { order: PaymentOrderDetail }) {
  const { payments } = useTexts();
  const { order: words } = payments;
  const formats = useFormats();
  if (order.paidAmount !== '0.00') return null;
  return (
    <ActionButton
      role="clerk"
      label={words.void}
      title={words.voidTitle}
      about={words.voidAbout(
        formats.count(order.billCount ?? order.locks.held),
        formats.money(order.amount ?? '0.00'),
      )}
      reason="required"
      danger
      run={(reason) => voidOrder({ path: { id: order.id }, body: { reason } })}
    />
  );
}
