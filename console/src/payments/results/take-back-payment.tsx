/** The dialogs that take a payment back: the bank has returned it, or it was recorded by mistake (RES-6, RES-7). */

import { useQuery } from '@tanstack/react-query';
import { Checkbox, Flex } from 'antd';
import { useState } from 'react';
import { BANK_REASON_LENGTH_MAX } from '../../../../src/domain/text-lengths.ts';
import { type Roof, type StationMonth, showRoofOptions, takePaymentResults } from '../../api/client.ts';
import { optionalPartnerReason, PartnerReasonField } from '../../events/partner-reason-field.tsx';
import { useFormats } from '../../formats.ts';
import { ActionButton } from '../../parts/action-button.tsx';
import { PastDayField, TextField } from '../../parts/field.tsx';
import { instantOf, nowInShanghai } from '../../shanghai-time.ts';
import { useTexts } from '../../texts/language.ts';
import { newEventId } from './order-results.tsx';

interface PaymentProps {
  readonly payment: StationMonth['payments'][number];
  /** The transfer that made this payment. Set only if the transfer also pays other months. */
  readonly transfer?: Roof['transfers'][number] | undefined;
}

/** Shows nothing for a payment that was taken back already. */
export function TakeBackPayment({
  payment,
  month,
  platformStationId,
}: PaymentProps & { readonly month: StationMonth; readonly platformStationId: string | null }) {
  const roof = useQuery({
    ...showRoofOptions({ path: { id: platformStationId ?? '' } }),
    enabled: payment.payeeId !== null && platformStationId !== null,
  });
  const transfer = roof.data?.transfers.findLast(
    ({ kind, paymentOrderId, months }) =>
      kind === 'PAYMENT' &&
      paymentOrderId === payment.paymentOrderId &&
      months.length > 1 &&
      months.includes(month.month),
  );
  const { takeBack: words } = useTexts();
  if (payment.reversedEventId !== null) {
    const returned = month.failedPayments.find(({ eventId }) => eventId === payment.eventId);
    return <span className="soft">{returned ? words.returned(returned.reason) : words.reversal}</span>;
  }
  if (month.payments.some(({ reversedEventId }) => reversedEventId === payment.eventId)) return null;
  return (
    <>
      <ReturnButton payment={payment} transfer={transfer} />{' '}
      <ReverseButton payment={payment} transfer={transfer} />
    </>
  );
}

function ReturnButton({ payment, transfer }: PaymentProps) {
  const { takeBack: words, paying, bankResults } = useTexts();
  const formats = useFormats();
  const [eventId, setEventId] = useState('');
  const [date, setDate] = useState(nowInShanghai());
  const [reason, setReason] = useState('');
  const [partnerReason, setPartnerReason] = useState('');
  const [blamesAccount, setBlamesAccount] = useState(false);
  const { paymentOrderId, paymentOrderVersionId, orderBillId, amount } = payment;
  const [isWhole, setWhole] = useState(true);
  const returned =
    transfer !== undefined && isWhole
      ? { reference: transfer.reference!, amount: transfer.amount }
      : { orderBillId, amount };
  return (
    <ActionButton
      role="clerk"
      label={words.return}
      title={words.returnTitle(formats.money(returned.amount))}
      reason="none"
      ready={reason.trim() !== ''}
      button={{ size: 'small' }}
      onOpen={() => {
        setEventId(newEventId());
        setDate(nowInShanghai());
        setReason('');
        setPartnerReason('');
        setBlamesAccount(false);
        setWhole(true);
      }}
      run={() => {
        // The return is recorded with its day only, so that it matches the bank's later result for the same return at
        // any time of that day.
        const returnedTime = instantOf(date.startOf('day'));
        const result = { eventId, outcome: 'RETURNED', ...returned, reason, returnedTime } as const;
        const body = {
          paymentOrderVersionId,
          results: [
            {
              ...result,
              ...optionalPartnerReason(partnerReason),
              ...(blamesAccount ? { blamesAccount } : {}),
            },
          ],
        };
        return takePaymentResults({ path: { id: paymentOrderId }, body, throwOnError: true });
      }}
      about={
        <Flex vertical gap={12}>
          {words.returnAbout}
          {transfer === undefined ? null : (
            <Checkbox checked={isWhole} onChange={({ target }) => setWhole(target.checked)}>
              {bankResults.wholeReturned(transfer.months.join(' '), formats.money(transfer.amount))}
            </Checkbox>
          )}
          <PastDayField label={words.returnDate} value={date} onChange={setDate} />
          <TextField
            label={words.bankReason}
            required
            maxLength={BANK_REASON_LENGTH_MAX}
            value={reason}
            onChange={setReason}
          />
          {payment.payeeId === null ? null : (
            <Checkbox checked={blamesAccount} onChange={({ target }) => setBlamesAccount(target.checked)}>
              {paying.blames}
            </Checkbox>
          )}
          <PartnerReasonField value={partnerReason} onChange={setPartnerReason} />
        </Flex>
      }
    />
  );
}

function ReverseButton({ payment, transfer }: PaymentProps) {
  const { takeBack: words, bankResults } = useTexts();
  const formats = useFormats();
  const [event, setEvent] = useState({ eventId: '', paidTime: '' });
  const { paymentOrderId, paymentOrderVersionId, eventId: reversedEventId } = payment;
  return (
    <ActionButton
      role="clerk"
      label={words.reverse}
      title={words.reverseTitle(formats.money(payment.amount))}
      about={
        <>
          {words.reverseAbout} {transfer && <strong>{bankResults.partOfTransfer}</strong>}
        </>
      }
      reason="required"
      danger
      button={{ size: 'small' }}
      onOpen={() => setEvent({ eventId: newEventId(), paidTime: instantOf(nowInShanghai()) })}
      run={(reason) => {
        const results = [{ ...event, outcome: 'REVERSED', reversedEventId, reason } as const];
        const body = { paymentOrderVersionId, results };
        return takePaymentResults({ path: { id: paymentOrderId }, body, throwOnError: true });
      }}
    />
  );
}
