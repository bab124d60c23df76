/** The steps of an order, who acts next, and its sums by company (ORD-2). */
import { Descriptions, Steps } from 'antd';
import { ORDER_STEPS } from '../../../../src/domain/payments/orders/order-step.ts';
import type { PaymentOrderDetail } from '../../api/client.ts';
import { useFormats } from '../../formats.ts';
import { useTexts } from '../../texts/language.ts';
import { useWaitsFor } from './use-waits-for.ts';

const SHOWN = ORDER_STEPS.filter((step) => step !== 'VOID');

export function OrderSteps({ order }: { order: PaymentOrderDetail }) {
  const { errands: words } = useTexts();
  const waitsFor = useWaitsFor();
  const { step, next, submittedBy, audits, audited, paymentList } = order;
  if (step === 'VOID') return null;
  const auditors = new Set([...audits, ...(audited === null ? [] : [audited])].map(({ actor }) => actor));
  const doneBy = {
    SUBMIT: submittedBy.join(', '),
    AUDIT: [...auditors].join(', '),
    BANK: paymentList?.madeBy,
    DONE: null,
  };
  return (
    <Steps
      size="small"
      current={SHOWN.indexOf(step)}
      status={step === 'DONE' ? 'finish' : 'process'}
      items={SHOWN.map((one, at) => ({
        title: words.steps[one],
        content: one === step ? next && waitsFor(next) : at < SHOWN.indexOf(step) && doneBy[one],
      }))}
    />
  );
}

/** The payment list has its own sums, without the bills that have left the order. */
export function CompanySums({ order: { companies, paymentList } }: { order: PaymentOrderDetail }) {
  const { auditing } = useTexts();
  const formats = useFormats();
  if (paymentList !== null || companies.length === 0) return null;
  return (
    <Descriptions
      size="small"
      column={{ xs: 1, md: 2 }}
      items={companies.map(({ projectCompanyId, projectCompanyName, bills, amount }) => ({
        key: projectCompanyId ?? '',
        label: projectCompanyName ?? '–',
        children: auditing.submitted(auditing.sum(formats.count(bills), formats.money(amount))),
      }))}
    />
  );
}
