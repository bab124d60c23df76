/** All versions of payees and paying accounts. With a company in the address, its account can be entered. */

import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { Tag } from 'antd';
import { Link } from 'react-router';
import {
  type BankAccount,
  type ListBankAccountsData,
  listBankAccountsInfiniteOptions,
  listBankAccountsOptions,
  showProjectCompanyOptions,
} from '../api/client.ts';
import { PAGED } from '../api/paged.ts';
import { useFilters } from '../filters.ts';
import { newImportPath, roofPath, withQuery } from '../links.ts';
import { ChoiceField, StationsFilter } from '../parts/filter-fields.tsx';
import { LinkButton } from '../parts/link-button.tsx';
import { ListPage } from '../parts/list-page.tsx';
import { WithRole } from '../parts/missing-roles.tsx';
import { useTexts } from '../texts/language.ts';
import { useAccountColumns } from './account-columns.tsx';
import { ApproveAccounts } from './approve-accounts.tsx';
import { EnterPayingAccount } from './enter-account.tsx';

const FILTERS = [
  'kind',
  'status',
  'warning',
  'importId',
  'projectCompanyId',
  'sameNumberAs',
  'stationSelection',
] as const;

export function BankAccountsPage() {
  const { bankAccounts: words, imports } = useTexts();
  const [filters, change] = useFilters(FILTERS);
  const { importId, projectCompanyId, sameNumberAs } = filters;
  const given = filters as NonNullable<ListBankAccountsData['query']>;
  const query = useInfiniteQuery({ ...listBankAccountsInfiniteOptions({ query: given }), ...PAGED });
  const { data: company } = useQuery({
    ...showProjectCompanyOptions({ path: { id: projectCompanyId ?? '' } }),
    enabled: projectCompanyId !== undefined,
  });
  const columns = useAccountColumns();
  const tags = [
    ['importId', importId && words.filters.importId(importId)],
    ['projectCompanyId', projectCompanyId && (company?.projectCompanyName ?? projectCompanyId)],
    ['sameNumberAs', sameNumberAs && words.filters.sameNumberAs],
  ] as const;
  const choices = [
    ['kind', words.filters.kind, words.kinds],
    ['status', words.status, words.statuses],
    ['warning', words.filters.warning, words.warnings],
  ] as const;
  return (
    <ListPage<BankAccount>
      words={{ ...words, empty: Object.keys(filters).length === 0 ? words.empty : words.nothingFound }}
      list="bank-accounts"
      filters={filters}
      actions={
        <>
          {(given.status ?? 'WAITING') === 'WAITING' ? <ApproveAccounts filters={given} atLeast={2} /> : null}
          {company === undefined ? (
            <>
              <WithRole role="clerk" label={words.importFile}>
                <LinkButton to={newImportPath('payees')}>{words.importFile}</LinkButton>
                <LinkButton to={newImportPath('paying-accounts')}>
                  {imports.kinds['paying-accounts'].action}
                </LinkButton>
              </WithRole>
              <LinkButton to="/project-companies">{words.ofCompanies}</LinkButton>
            </>
          ) : (
            <EnterForCompany id={company.projectCompanyId} name={company.projectCompanyName} />
          )}
        </>
      }
      query={query}
      rowKey="id"
      columns={[{ title: words.subject, render: (_, account) => <Subject account={account} /> }, ...columns]}
    >
      <div className="filters">
        {choices.map(([name, label, values]) => (
          <ChoiceField
            key={name}
            label={label}
            choices={values}
            value={filters[name]}
            onChange={(value) => change({ [name]: value })}
          />
        ))}
        <StationsFilter />
        {tags.map(([name, text]) =>
          text === undefined ? null : (
            <Tag key={name} closable onClose={() => change({ [name]: null })} style={{ alignSelf: 'center' }}>
              {text}
            </Tag>
          ),
        )}
      </div>
    </ListPage>
  );
}

function EnterForCompany({ id, name }: { id: string; name: string }) {
  const { data } = useQuery(listBankAccountsOptions({ query: { projectCompanyId: id } }));
  const hasOne = data?.items.some(({ status }) => status !== 'REJECTED') ?? false;
  return <EnterPayingAccount id={id} name={name} hasOne={hasOne} />;
}

function Subject({ account }: { account: BankAccount }) {
  const { bankAccounts: words } = useTexts();
  const { projectCompanyId, platformStationId, platformStationNo } = account;
  const path =
    platformStationId === null
      ? withQuery('/bank-accounts', { projectCompanyId })
      : withQuery(roofPath(platformStationId), { view: 'payees' });
  return (
    <div>
      <Link to={path}>{account.projectCompanyName ?? account.householdName ?? words.ofStation.unnamed}</Link>
      <div className="soft">{platformStationNo ?? words.kinds.PAYING}</div>
    </div>
  );
}
