/** The dialogs for a report that does not wait: take its booking back, book it as a second payment, or reopen it. */
import { App, Checkbox, Flex } from 'antd';
import { useState } from 'react';
import { decideUnmatchedResults, type PaymentReport } from '../../api/client.ts';
import { useFormats } from '../../formats.ts';
import { ActionButton } from '../../parts/action-button.tsx';
import { useTexts } from '../../texts/language.ts';
import { AddedPayments } from './decide-results.tsx';

const WARNING_SECONDS = 15;

export function ChangeReport({ report }: { report: PaymentReport }) {
  const { reports: words, resultOutcomes } = useTexts();
  const formats = useFormats();
  const { message } = App.useApp();
  const [withTransfer, setWithTransfer] = useState(true);
  const { id, status, outcome, amount } = report;
  if (status === 'OPEN') return null;
  const isTakeBack = status === 'BOOKED';
  const isSecondPayment = status === 'REPEAT' && outcome === 'PAID';
  const { label, about, done } = isTakeBack
    ? words[outcome === 'PAID' ? 'takeBackPayment' : 'takeBackOther']
    : words[isSecondPayment ? 'secondPayment' : 'reopen'];
  const facts = [
    report.householdName ?? report.partnerStationNo ?? report.namedAs,
    report.billYearMonth,
    resultOutcomes[outcome],
    amount && formats.money(amount),
  ];
  return (
    <ActionButton
      role="clerk"
      label={label}
      title={`${words.report(id)} · ${label}`}
      about={
        <Flex vertical gap={8}>
          <strong>{facts.filter((fact) => fact !== null).join(' · ')}</strong>
          {about}
          {report.wholeAmount === null || report.orderBillId === null ? null : (
            <Checkbox checked={withTransfer} onChange={({ target }) => setWithTransfer(target.checked)}>
              {words.withTransfer(formats.money(report.wholeAmount))}
            </Checkbox>
          )}
          {isSecondPayment ? <AddedPayments results={[report]} takesAll={false} /> : null}
        </Flex>
      }
      reason="required"
      danger={isTakeBack}
      button={{ size: 'small' }}
      run={async (reason) => {
        const findRefusal = async (decision: 'TAKE_BACK' | 'REOPEN' | 'BOOK') => {
          const body = { ids: [id], decision, reason, withTransfer };
          return (await decideUnmatchedResults({ body, throwOnError: true })).data.refused[0]?.message;
        };
        const refusal = await findRefusal(isTakeBack ? 'TAKE_BACK' : 'REOPEN');
        if (refusal !== undefined) throw new Error(refusal);
        // The report waits now, so the dialog must close even if the booking fails.
        const notBooked = isSecondPayment
          ? await findRefusal('BOOK').catch((error: Error) => error.message)
          : undefined;
        if (notBooked === undefined) message.success(done);
        else message.warning(words.stillWaits(notBooked), WARNING_SECONDS);
      }}
    />
  );
}
