/** The project companies, with the numbers of their stations and mappings. */

import { useInfiniteQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { Link } from 'react-router';
import { listProjectCompaniesInfiniteOptions, type ProjectCompany } from '../api/client.ts';
import { PAGED } from '../api/paged.ts';
import { useFormats } from '../formats.ts';
import { SearchField } from '../parts/filter-fields.tsx';
import { LinkButton } from '../parts/link-button.tsx';
import { ListPage } from '../parts/list-page.tsx';
import { WithRole } from '../parts/missing-roles.tsx';
import { useTexts } from '../texts/language.ts';
import { useHasRole } from '../use-has-role.ts';
import { CreateCompany, RenameCompany } from './company-dialogs.tsx';

export function ProjectCompaniesPage() {
  const { ownStations, monthlyStatement, bankAccounts } = useTexts();
  const { companies: words } = ownStations;
  const formats = useFormats();
  const [search, setSearch] = useState('');
  const filters = { search: search === '' ? undefined : search };
  const isOperator = useHasRole('operator');
  const query = useInfiniteQuery({ ...listProjectCompaniesInfiniteOptions({ query: filters }), ...PAGED });
  return (
    <ListPage<ProjectCompany>
      words={{ ...words, empty: search === '' ? words.empty : ownStations.nothingFound }}
      list="project-companies"
      filters={filters}
      actions={
        <>
          <CreateCompany />
          <WithRole role="operator" label={ownStations.importFile}>
            <LinkButton to="/imports/new?kind=stations">{ownStations.importFile}</LinkButton>
          </WithRole>
        </>
      }
      query={query}
      rowKey="projectCompanyId"
      columns={[
        { title: words.name, dataIndex: 'projectCompanyName' },
        {
          title: words.id,
          hidden: !isOperator,
          render: (_, company) => <span className="soft">{company.projectCompanyId}</span>,
        },
        {
          title: words.stations,
          align: 'right',
          render: (_, { projectCompanyId, stationCount }) => (
            <Link className="figure" to={`/households?projectCompanyId=${projectCompanyId}`}>
              {formats.count(stationCount)}
            </Link>
          ),
        },
        {
          title: words.mappings,
          hidden: !isOperator,
          align: 'right',
          render: (_, { mappingCount }) => <span className="figure">{formats.count(mappingCount)}</span>,
        },
        {
          title: '',
          render: (_, { projectCompanyId }) => (
            <Link to={`/statements?projectCompanyId=${projectCompanyId}`}>{monthlyStatement.title}</Link>
          ),
        },
        {
          title: '',
          render: (_, { projectCompanyId }) => (
            <Link to={`/bank-accounts?projectCompanyId=${projectCompanyId}`}>
              {bankAccounts.payingAccount}
            </Link>
          ),
        },
        { title: '', align: 'right', render: (_, company) => <RenameCompany company={company} /> },
      ]}
    >
      <div className="filters">
        <SearchField label={words.search} onSearch={setSearch} />
      </div>
    </ListPage>
  );
}
