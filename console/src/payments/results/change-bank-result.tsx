/**
 * The dialog that undoes the booking of a bank result, or reopens it. It is for results without a transfer: earlier
 * payments and unknown payments.
 */
import { Flex } from 'antd';
import { decideUnmatchedResults, type PaymentReport } from '../../api/client.ts';
import { useFormats } from '../../formats.ts';
import { ActionButton } from '../../parts/action-button.tsx';
import { useTexts } from '../../texts/language.ts';

export function ChangeBankResult({ bankResult }: { bankResult: PaymentReport }) {
  const { bankResults: words, resultOutcomes } = useTexts();
  const formats = useFormats();
  const { id, status, outcome, amount } = bankResult;
  if (status === 'OPEN') return null;
  const isTakeBack = status === 'BOOKED';
  const { label, about, done } = isTakeBack ? words.takeBackPayment : words.reopen;
  const facts = [
    bankResult.householdName ?? bankResult.partnerStationNo ?? bankResult.namedAs,
    bankResult.billYearMonth,
    resultOutcomes[outcome],
    amount && formats.money(amount),
  ];
  return (
    <ActionButton
      role="clerk"
      label={label}
      title={`${words.bankResult(id)} · ${label}`}
      about={
        <Flex vertical gap={8}>
          <strong>{facts.filter((fact) => fact !== null).join(' · ')}</strong>
          {about}
        </Flex>
      }
      reason="required"
      danger={isTakeBack}
      button={{ size: 'small' }}
      successText={done}
      run={async (reason) => {
        const body = {
          ids: [id],
          decision: isTakeBack ? ('TAKE_BACK' as const) : ('REOPEN' as const),
          reason,
        };
        const [refused] = (await decideUnmatchedResults({ body, throwOnError: true })).data.refused;
        if (refused !== undefined) throw new Error(refused.message);
      }}
    />
  );
}
