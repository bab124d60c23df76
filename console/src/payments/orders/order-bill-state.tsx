/** The state of a bill in an order: the bank's result or, without one, whether it is still in the order. */

import { PAYMENT_REASONS } from '../../../../src/domain/payments/results/payment-result.ts';
import type { PaymentOrderBill } from '../../api/client.ts';
import { useFormats } from '../../formats.ts';
import { Reasons } from '../../ledger/bill-state.tsx';
import { StateTag, type Tone } from '../../parts/state-tag.tsx';
import { useTexts } from '../../texts/language.ts';
import { LockReleasesButton } from '../locks/lock-releases-button.tsx';

export function OrderBillState({ bill }: { bill: PaymentOrderBill }) {
  const state = useStateOf(bill);
  if (state === null) return '–';
  const [tone, name, detail] = state;
  return (
    <>
      <StateTag tone={tone}>{name}</StateTag> <span className="soft">{detail}</span>
      {bill.paymentResult === null ? <Reasons {...bill} /> : null}
      {bill.lockStatus === 'RELEASED' && bill.paymentResult === null ? (
        <div>
          <LockReleasesButton lock={{ orderBillId: bill.orderBillId }} />
        </div>
      ) : null}
    </>
  );
}

function useStateOf(bill: PaymentOrderBill): [Tone, name: string, detail: string | null] | null {
  const { orders: words, releaseReason, billStates } = useTexts();
  const formats = useFormats();
  const { paymentResult, paidTime, lockStatus, releaseReason: why, failureReason } = bill;
  if (paymentResult === 'PAID') {
    const name = bill.paidAmount === bill.amount ? words.paid : words.partlyPaid;
    return ['good', name, paidTime === null ? null : formats.day(paidTime)];
  }
  // The release keeps its first reason. After a payment, a failure is a return, and no result is a reversal.
  const wasPaid = why !== 'PAYMENT_FAIL' && (PAYMENT_REASONS as readonly unknown[]).includes(why);
  if (paymentResult === 'FAILED') return ['bad', wasPaid ? words.returned : words.failed, failureReason];
  if (wasPaid) return ['neutral', words.reversed, null];
  if (lockStatus === null) return null;
  return [
    'neutral',
    lockStatus === 'RELEASED' ? words.leftOrder : billStates.BEING_PAID,
    why && releaseReason(why),
  ];
}
