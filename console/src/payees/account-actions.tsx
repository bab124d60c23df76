/** The buttons that approve, reject, withdraw, hold and free one version of a bank account. */

import { useMutation } from '@tanstack/react-query';
import { Alert, Checkbox, Descriptions, Flex } from 'antd';
import { type ReactNode, useState } from 'react';
import { canBeHeld, extraDetailsOf, hasEntered } from '../../../src/domain/payees/bank-account.ts';
import { isSamePerson } from '../../../src/domain/users/user-name.ts';
import {
  approveBankAccount,
  type BankAccount,
  freeBankAccount,
  holdBankAccount,
  rejectBankAccount,
  revealAccountNumber,
  revealPayeePhones,
} from '../api/client.ts';
import { optionalReason } from '../api/optional-reason.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { Refusal } from '../parts/refusal.tsx';
import { BankTemplateButton } from '../payments/lists/bank-template.tsx';
import { Phones, usePhones } from '../register/owner-phones.tsx';
import { useTexts } from '../texts/language.ts';
import { useMe } from '../use-has-role.ts';

export function AccountActions({ account }: { account: BankAccount }) {
  const { bankAccounts: words } = useTexts();
  const me = useMe();
  if (me === undefined) return null;
  const { id, status, heldBy, isOwnerUnclear } = account;
  const request = (reason: string) => ({ path: { id }, body: { reason }, throwOnError: true }) as const;
  const needsOther = <span className="soft">{words.needsOther}</span>;
  if (canBeHeld(account))
    return isOwnerUnclear ? null : (
      <Flex gap={8} justify="end" wrap>
        {account.kind === 'PAYING' && <BankTemplateButton account={account} isNext={!account.hasTemplate} />}
        <ActionButton
          {...words.hold}
          role="clerk"
          reason="required"
          button={{ size: 'small' }}
          run={(reason) => holdBankAccount(request(reason))}
        />
      </Flex>
    );
  if (status === 'HELD')
    return isSamePerson(heldBy!, me.name) ? (
      needsOther
    ) : (
      <ActionButton
        {...words.free}
        {...(isOwnerUnclear ? { about: words.ownerUnclearAbout } : {})}
        role="clerk"
        reason="required"
        button={{ size: 'small' }}
        run={(reason) => freeBankAccount({ ...request(reason), body: { reason, everywhere: true } })}
      />
    );
  if (status !== 'WAITING') return null;
  const isOwn = hasEntered(account, me.name);
  return (
    <Flex gap={8} justify="end" align="center" wrap>
      {account.kind === 'PAYING' && <BankTemplateButton account={account} isNext={!account.hasTemplate} />}
      {isOwnerUnclear ? null : isOwn ? needsOther : <Approve account={account} />}
      <ActionButton
        {...words.reject}
        {...(isOwn ? words.withdraw : {})}
        reason="required"
        button={{ size: 'small' }}
        run={(reason) => rejectBankAccount(request(reason))}
        role={isOwn && me.roles.includes('operator') ? 'operator' : 'clerk'}
      />
    </Flex>
  );
}

/** Reads the whole number when a dialog opens, which the audit log records. No cache keeps it after the page is left. */
export function useWholeNumber(reveal: () => Promise<{ data: { accountNo: string | null } }>) {
  const { data, error, mutate, isSuccess } = useMutation({ mutationFn: reveal, gcTime: 0 });
  const shown = error ? (
    <Refusal error={error} />
  ) : (
    <strong className="figure">{isSuccess ? data.data.accountNo : '…'}</strong>
  );
  return { shown, isShown: isSuccess, read: () => mutate() };
}

function Approve({ account }: { account: BankAccount }) {
  const { bankAccounts: words } = useTexts();
  // A warning that arrives while the dialog is open must be ticked anew.
  const [accepted, setAccepted] = useState<BankAccount['warnings']>([]);
  const { id, warnings, replaces } = account;
  const isAccepted = warnings.every((warning) => accepted.includes(warning));
  const number = useWholeNumber(() => revealAccountNumber({ path: { id }, body: {}, throwOnError: true }));
  const phones = usePhones();
  const subject = account.projectCompanyName ?? `${account.platformStationNo} ${account.householdName ?? ''}`;
  const facts: [string, ReactNode][] = [
    [words.subject, subject],
    [words.holder, account.holder],
    [words.accountNo, number.shown],
    [words.bankName, `${account.bankName} ${account.bankCode ?? ''}`],
    ...Object.entries(extraDetailsOf(account)).map(([name, text]): [string, ReactNode] => [
      words[name as 'city'],
      text,
    ]),
  ];
  return (
    <ActionButton
      role="clerk"
      label={words.approve.label}
      title={words.approve.title}
      about={
        <Flex vertical gap={12}>
          <Descriptions
            size="small"
            column={1}
            items={facts.map(([label, children]) => ({ key: label, label, children }))}
          />
          {replaces === null
            ? null
            : words.before(`${replaces.holder} ${replaces.accountNo} ${replaces.bankName}`)}
          <Phones phones={phones} />
          {warnings.map((warning) => (
            <Alert key={warning} type="warning" showIcon title={words.warningsAbout[warning]} />
          ))}
          {warnings.length === 0 ? null : (
            <Checkbox
              checked={isAccepted}
              onChange={({ target }) => setAccepted(target.checked ? warnings : [])}
            >
              {words.approve.accept}
            </Checkbox>
          )}
          <span>{words.approve.about}</span>
        </Flex>
      }
      reason="optional"
      ready={isAccepted && number.isShown && phones.isShown}
      button={{ size: 'small', type: 'primary' }}
      onOpen={() => {
        setAccepted([]);
        number.read();
        phones.read(() => revealPayeePhones({ body: { accountIds: [id] }, throwOnError: true }));
      }}
      run={(reason) =>
        approveBankAccount({
          path: { id },
          body: { acceptedWarnings: accepted, ...optionalReason(reason) },
          throwOnError: true,
        })
      }
    />
  );
}
