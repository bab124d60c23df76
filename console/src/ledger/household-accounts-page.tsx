/** The accounts of all households: what each has earned up to its cut-off, and how much of this is withheld. */
import { useInfiniteQuery } from '@tanstack/react-query';
import { type HouseholdAccount, listHouseholdAccountsInfiniteOptions } from '../api/client.ts';
import { PAGED } from '../api/paged.ts';
import { useFilters } from '../filters.ts';
import { Amount } from '../parts/amount.tsx';
import { ExportButtons } from '../parts/export-buttons.tsx';
import { PartnerField, StationsField } from '../parts/filter-fields.tsx';
import { Page } from '../parts/page.tsx';
import { RecordTable } from '../parts/record-table.tsx';
import { StationCell } from '../parts/station-cell.tsx';
import { CompanyFilter } from '../stations/company-filter.tsx';
import { useTexts } from '../texts/language.ts';
import { ACCOUNT_AMOUNTS, CutOff, Period } from './station-account.tsx';

export function HouseholdAccountsPage() {
  const { householdAccounts: words, payments, filters: labels, ownStations } = useTexts();
  const [filters, change] = useFilters(['partnerOrgId', 'projectCompanyId', 'stationSelection']);
  const query = useInfiniteQuery({ ...listHouseholdAccountsInfiniteOptions({ query: filters }), ...PAGED });
  return (
    <Page
      title={words.title}
      about={words.about}
      actions={<ExportButtons list="household-accounts" filters={filters} />}
    >
      <div className="filters">
        <PartnerField value={filters.partnerOrgId} onChange={(partnerOrgId) => change({ partnerOrgId })} />
        <CompanyFilter
          value={filters.projectCompanyId}
          onChange={(projectCompanyId) => change({ projectCompanyId })}
        />
        <StationsField
          value={filters.stationSelection}
          onChange={(stationSelection) => change({ stationSelection })}
        />
      </div>
      <RecordTable<HouseholdAccount>
        query={query}
        label={words.title}
        emptyText={words.empty}
        rowKey={({ stationId, fromMonth }) => `${stationId} ${fromMonth}`}
        columns={[
          {
            title: payments.select.household,
            render: (_, account) => (
              <>
                <StationCell {...account} />
                <Period account={account} />
              </>
            ),
          },
          { title: labels.partner, dataIndex: 'partnerName' },
          { title: ownStations.company, dataIndex: 'projectCompanyName' },
          { title: words.cutOff, render: (_, account) => <CutOff account={account} /> },
          ...ACCOUNT_AMOUNTS.map((name) => ({
            title: words.amounts[name],
            align: 'right' as const,
            render: (_: unknown, account: HouseholdAccount) => (
              <Amount value={account[name]} strong={name === 'withheld'} />
            ),
          })),
        ]}
      />
    </Page>
  );
}
