/** The components that show an earlier payment, both in its list and on the household's page. */
import { type EarlierPayment, reverseEarlierPayment } from '../../api/client.ts';
import { useFormats } from '../../formats.ts';
import { ActionButton } from '../../parts/action-button.tsx';
import { Amount } from '../../parts/amount.tsx';
import { StateTag } from '../../parts/state-tag.tsx';
import { useTexts } from '../../texts/language.ts';

interface PaymentProps {
  readonly payment: EarlierPayment;
}

export function EarlierPaymentLine({ payment }: PaymentProps) {
  const { earlierPayments: words } = useTexts();
  const formats = useFormats();
  return (
    <div>
      {payment.paidTime === null ? null : formats.day(payment.paidTime)} <Amount value={payment.amount} />{' '}
      {words.one} {payment.remark === null ? null : <span className="soft">{payment.remark}</span>}{' '}
      <ReverseButton payment={payment} /> <EarlierPaymentState payment={payment} />
    </div>
  );
}

export function EarlierPaymentState({ payment }: PaymentProps) {
  const { earlierPayments: words, earlierPaymentStatuses } = useTexts();
  const formats = useFormats();
  const { status, reversedBy, reversedTime, reversalReason } = payment;
  return (
    <>
      <StateTag tone={status === 'VALID' ? 'good' : 'neutral'}>{earlierPaymentStatuses[status]}</StateTag>
      {reversedTime === null ? null : (
        <div className="soft">
          {words.reversed(reversedBy ?? '', formats.time(reversedTime), reversalReason ?? '')}
        </div>
      )}
    </>
  );
}

export function ReverseButton({ payment }: PaymentProps) {
  const { earlierPayments: words } = useTexts();
  const formats = useFormats();
  if (payment.status === 'REVERSED') return null;
  const station = payment.householdName ?? payment.partnerStationNo ?? '';
  return (
    <ActionButton
      role="clerk"
      label={words.reverse}
      title={words.reverseTitle(station, formats.month(payment.billYearMonth))}
      about={words.reverseAbout(formats.money(payment.amount))}
      reason="required"
      danger
      button={{ size: 'small' }}
      run={(reason) =>
        reverseEarlierPayment({ path: { id: payment.id }, body: { reason }, throwOnError: true })
      }
    />
  );
}
