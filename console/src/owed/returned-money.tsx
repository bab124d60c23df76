/** Books money that an owner has paid back although it was not too much. That rent is then owed again (OWE-6). */

import { Flex } from 'antd';
import { useState } from 'react';
import { requestOwnerDecisions } from '../api/client.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { TextField } from '../parts/field.tsx';
import { MonthInput } from '../stations/month-fields.tsx';
import { useTexts } from '../texts/language.ts';
import { useOutcomes } from './decisions/outcomes.tsx';

const ABOVE_ZERO = /^(?=.*[1-9])\d{1,16}(\.\d{1,2})?$/;

interface Props {
  readonly platformStationId: string;
  readonly ownerId: string;
  readonly householdName: string | null;
}

export function ReturnedMoney({ householdName, ...account }: Props) {
  const { decisions: words } = useTexts();
  const report = useOutcomes();
  const [amount, setAmount] = useState('');
  const [month, setMonth] = useState<string | null>(null);
  const isValid = ABOVE_ZERO.test(amount);
  return (
    <ActionButton
      role="clerk"
      label={words.cameBack}
      confirmLabel={words.request}
      title={words.oneTitle(householdName)}
      about={
        <Flex vertical gap={12}>
          {words.cameBackAbout}
          <TextField
            label={words.amount}
            prefix="¥"
            inputMode="decimal"
            isWrong={!isValid && amount !== ''}
            value={amount}
            onChange={setAmount}
          />
          <MonthInput label={words.cameBackMonth} value={month} onChange={setMonth} />
        </Flex>
      }
      reason="required"
      ready={isValid && month !== null}
      button={{ size: 'small', type: 'link' }}
      onOpen={() => {
        setAmount('');
        setMonth(null);
      }}
      run={async (reason) => {
        const { data } = await requestOwnerDecisions({
          body: {
            kind: 'REFUNDED',
            partReason: 'NOT_PROPOSED',
            reason,
            accounts: [{ ...account, amount, month: month! }],
          },
          throwOnError: true,
        });
        report(data, [{ householdName }], words.requested);
      }}
    />
  );
}
