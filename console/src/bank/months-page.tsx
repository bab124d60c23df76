/** The months of all paying accounts, and whether they are reconciled. It opens on the last month that has ended (CON-68). */

import { useInfiniteQuery } from '@tanstack/react-query';
import { Checkbox } from 'antd';
import { useState } from 'react';
import { Link } from 'react-router';
import { awaitsSignOff } from '../../../src/domain/overview/steps.ts';
import { type BankMonth, listBankMonthsInfiniteOptions } from '../api/client.ts';
import { PAGED } from '../api/paged.ts';
import { useFormats } from '../formats.ts';
import { ImportButton } from '../imports/import-button.tsx';
import { reconciliationPath } from '../links.ts';
import { Page } from '../parts/page.tsx';
import { RecordTable } from '../parts/record-table.tsx';
import { StateTag } from '../parts/state-tag.tsx';
import { lastEndedMonth } from '../shanghai-time.ts';
import { useTexts } from '../texts/language.ts';
import { SignOffAll } from './sign-off-all.tsx';
import { SignerTag } from './signer.tsx';

/** The largest page that the server returns. */
const MONTHS_AT_ONCE = 1_000;

export function BankMonthsPage() {
  const { reconciliation: words } = useTexts();
  const formats = useFormats();
  const query = useInfiniteQuery({
    ...listBankMonthsInfiniteOptions({ query: { limit: MONTHS_AT_ONCE } }),
    ...PAGED,
  });
  const [showsAll, setShowsAll] = useState(false);
  const all = query.data?.pages.flatMap(({ items }) => items) ?? [];
  // The newest month comes first. In a company's first month, none has ended.
  const ended = lastEndedMonth();
  const { month } = all.find((one) => one.month <= ended) ?? all[0] ?? {};
  const isInView = (one: BankMonth) =>
    one.month === month || one.isDue || one.isAwaited || (one.month > ended && one.state === 'SIGNED');
  const maySignOff = all.some(awaitsSignOff);
  const needsStatements = !maySignOff && all.some((one) => one.isDue || one.isAwaited);
  const pages = query.data?.pages.map((page) => ({ ...page, items: page.items.filter(isInView) }));
  return (
    <Page
      title={words.title}
      about={words.about}
      actions={
        <>
          {maySignOff ? <SignOffAll type="primary" /> : null}
          <ImportButton kind="bank-lines" type={needsStatements ? 'primary' : 'default'} />
        </>
      }
    >
      {all.every(isInView) ? null : (
        <div className="filters">
          <Checkbox checked={showsAll} onChange={({ target }) => setShowsAll(target.checked)}>
            {words.ofAllMonths}
          </Checkbox>
        </div>
      )}
      <RecordTable<BankMonth>
        query={showsAll ? query : { ...query, data: pages && { pages } }}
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
