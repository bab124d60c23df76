/** The columns of a table with versions of bank accounts. */
import { EyeOutlined } from '@ant-design/icons';
import { Button, Flex, type TableProps } from 'antd';
import { useState } from 'react';
import { Link } from 'react-router';
import { type BankAccount, revealAccountNumber } from '../api/client.ts';
import { optionalReason } from '../api/optional-reason.ts';
import { useFormats } from '../formats.ts';
import { importPath, withQuery } from '../links.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { StateTag, type Tone } from '../parts/state-tag.tsx';
import { useTexts } from '../texts/language.ts';
import { AccountActions } from './account-actions.tsx';

export const ACCOUNT_TONES: Readonly<Record<BankAccount['status'], Tone>> = {
  WAITING: 'warn',
  APPROVED: 'good',
  HELD: 'bad',
  REJECTED: 'neutral',
  REPLACED: 'neutral',
};

export function useAccountColumns(): NonNullable<TableProps<BankAccount>['columns']> {
  const { bankAccounts: words } = useTexts();
  return [
    { title: words.holder, dataIndex: 'holder' },
    { title: words.accountNo, render: (_, account) => <AccountCell account={account} /> },
    { title: words.status, render: (_, account) => <StatusCell account={account} /> },
    { title: words.history, render: (_, account) => <HistoryCell account={account} /> },
    { title: '', align: 'right', render: (_, account) => <AccountActions account={account} /> },
  ];
}

/** The whole number stays in this component only, so no cache has it after the page is left. */
function AccountCell({ account }: { account: BankAccount }) {
  const { bankAccounts: words } = useTexts();
  const [whole, setWhole] = useState<string | null>(null);
  const { id, accountNo, bankName, bankCode, replaces } = account;
  return (
    <div>
      <span className="figure">{whole ?? accountNo}</span>{' '}
      {whole === null ? (
        <ActionButton
          role="clerk"
          label={words.reveal.label}
          about={words.reveal.about}
          reason="optional"
          button={{ size: 'small', type: 'link', icon: <EyeOutlined aria-hidden /> }}
          run={async (reason) => {
            const body = optionalReason(reason);
            setWhole((await revealAccountNumber({ path: { id }, body, throwOnError: true })).data.accountNo);
          }}
        />
      ) : (
        <Button size="small" type="link" onClick={() => setWhole(null)}>
          {words.reveal.hide}
        </Button>
      )}
      <div className="soft">
        {bankName} {bankCode} {account.province} {account.city}
        {account.customerNo && `${words.customerNo} ${account.customerNo}`}
      </div>
      {replaces === null ? null : (
        <div className="soft">
          {words.before(`${replaces.holder} ${replaces.accountNo} ${replaces.bankName}`)}
        </div>
      )}
    </div>
  );
}

function StatusCell({ account: { id, status, warnings, isOwnerUnclear } }: { account: BankAccount }) {
  const { bankAccounts: words } = useTexts();
  return (
    <div>
      <Flex gap={4} wrap>
        <StateTag tone={isOwnerUnclear ? 'neutral' : ACCOUNT_TONES[status]}>
          {words.statuses[status]}
        </StateTag>
        {isOwnerUnclear ? <StateTag tone="bad">{words.ownerUnclear}</StateTag> : null}
        {warnings.map((warning) => (
          <StateTag key={warning} tone={status === 'WAITING' ? 'bad' : 'neutral'}>
            {words.warnings[warning]}
          </StateTag>
        ))}
      </Flex>
      {warnings.includes('SHARED') ? (
        <Link to={withQuery('/bank-accounts', { sameNumberAs: id })}>{words.sameNumber}</Link>
      ) : null}
    </div>
  );
}

function HistoryCell({ account }: { account: BankAccount }) {
  const { bankAccounts: words } = useTexts();
  const formats = useFormats();
  const { enteredBy, createTime, importId, decidedBy, decidedTime, heldBy } = account;
  return (
    <div className="soft wraps">
      <div>
        {words.entered(enteredBy, formats.time(createTime))}{' '}
        {importId === null ? null : <Link to={importPath(importId)}>{words.fromImport}</Link>}
      </div>
      {decidedBy === null ? null : <div>{words.decided(decidedBy, formats.time(decidedTime!))}</div>}
      {heldBy === null ? null : <div>{words.heldBy(heldBy)}</div>}
    </div>
  );
}
