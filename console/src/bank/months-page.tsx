/** The months of all paying accounts, and whether they are reconciled. */

import { useInfiniteQuery } from '@tanstack/react-query';
import { Link } from 'react-router';
import { type BankMonth, listBankMonthsInfiniteOptions } from '../api/client.ts';
import { PAGED } from '../api/paged.ts';
import { useFormats } from '../formats.ts';
import { ImportButton } from '../imports/import-button.tsx';
import { reconciliationPath } from '../links.ts';
import { Page } from '../parts/page.tsx';
import { RecordTable } from '../parts/record-table.tsx';
import { StateTag } from '../parts/state-tag.tsx';
import { useTexts } from '../texts/language.ts';
import { SignOffAll } from './sign-off-all.tsx';
import { SignerTag } from './signer.tsx';

export function BankMonthsPage() {
  const { reconciliation: words } = useTexts();
  const formats = useFormats();
  const query = useInfiniteQuery({ ...listBankMonthsInfiniteOptions(), ...PAGED });
  return (
    <Page
      title={words.title}
      about={words.about}
      actions={
        <>
          <SignOffAll type="primary" />
          <ImportButton kind="bank-lines" />
        </>
      }
    >
      <RecordTable<BankMonth>
        query={query}
        label={words.title}
        emptyText={words.noAccounts}
        rowKey={(one) => reconciliationPath(one)}
        columns={[
          {
            title: words.month,
            render: (_, one) => <Link to={reconciliationPath(one)}>{formats.month(one.month)}</Link>,
          },
          { title: words.account, render: (_, one) => `${one.holder} · ${one.bankName} ${one.accountNo}` },
          {
            title: words.state,
            render: (_, { state, isDue }) => (
              <StateTag tone={state === 'SIGNED' ? 'good' : isDue ? 'warn' : 'neutral'}>
                {words.states[state]}
              </StateTag>
            ),
          },
          {
            title: words.signedBy,
            render: (_, one) => (
              <>
                {one.signedBy} <SignerTag part={one.signerPart} />
              </>
            ),
          },
        ]}
      />
    </Page>
  );
}
