/** The months of project companies. Each figure leads to the list that it adds up. */

import { useInfiniteQuery } from '@tanstack/react-query';
import { Link } from 'react-router';
import { type CompanyMonth, listCompanyMonthsInfiniteOptions } from '../api/client.ts';
import { PAGED } from '../api/paged.ts';
import { useFilters } from '../filters.ts';
import { useFormats } from '../formats.ts';
import { withQuery } from '../links.ts';
import { Amount } from '../parts/amount.tsx';
import { MonthField } from '../parts/filter-fields.tsx';
import { LinkButton } from '../parts/link-button.tsx';
import { ListPage } from '../parts/list-page.tsx';
import { CompanyFilter } from '../stations/company-filter.tsx';
import { useTexts } from '../texts/language.ts';

/** A bill that only one side has is part of the difference, too. */
const CAUSES = [
  { status: 'MISMATCHED', count: 'mismatchedCount' },
  { status: 'PARTNER_ONLY', count: 'partnerOnlyCount' },
  { status: 'PLATFORM_ONLY', count: 'platformOnlyCount' },
] as const;

const pathOf = (list: string, { projectCompanyId, billYearMonth }: CompanyMonth, more = {}) =>
  withQuery(list, { projectCompanyId, billYearMonth, ...more });

export function CompanyMonthsPage() {
  const {
    companyMonths: words,
    ownStations,
    differences,
    bills,
    monthlyStatement,
    ownerBalances,
  } = useTexts();
  const formats = useFormats();
  const [filters, change] = useFilters(['projectCompanyId', 'billYearMonth']);
  const query = useInfiniteQuery({ ...listCompanyMonthsInfiniteOptions({ query: filters }), ...PAGED });
  const [oldestCount] = (
    query.data?.pages.flatMap(({ items }) => items.flatMap(({ asOf }) => asOf ?? [])) ?? []
  ).sort();
  const amountColumn = (title: string, amountOf: (row: CompanyMonth) => string, list: string, more = {}) => ({
    title,
    align: 'right' as const,
    total: amountOf,
    render: (_: unknown, row: CompanyMonth) => (
      <Link to={pathOf(list, row, more)}>
        <Amount value={amountOf(row)} />
      </Link>
    ),
  });
  return (
    <ListPage<CompanyMonth>
      words={words}
      list="project-company-months"
      filters={filters}
      actions={
        <>
          <LinkButton
            to={withQuery('/statements', {
              projectCompanyId: filters.projectCompanyId,
              by: 'PROJECT_COMPANY',
            })}
          >
            {monthlyStatement.title}
          </LinkButton>
          <LinkButton to={withQuery('/owner-balances', { projectCompanyId: filters.projectCompanyId })}>
            {ownerBalances.title}
          </LinkButton>
        </>
      }
      query={query}
      rowKey={({ billYearMonth, projectCompanyId }) => `${billYearMonth}.${projectCompanyId}`}
      columns={[
        { title: differences.month, dataIndex: 'billYearMonth' },
        { title: ownStations.company, render: (_, row) => row.projectCompanyName ?? row.projectCompanyId },
        { title: words.stations, align: 'right', render: (_, row) => formats.count(row.differenceCount) },
        amountColumn(differences.partnerRent, (row) => row.partnerRent, '/bills'),
        amountColumn(differences.ourRent, (row) => row.platformRent, '/differences'),
        {
          title: differences.difference,
          align: 'right',
          render: (_, row) => (
            <>
              <Link to={pathOf('/differences', row)}>
                <Amount value={row.diffRent} strong />
              </Link>
              {CAUSES.filter(({ count }) => row[count] > 0).map(({ status, count }) => (
                <div key={status}>
                  <Link className="soft" to={pathOf('/differences', row, { status })}>
                    {words.causes[status](formats.count(row[count]))}
                  </Link>
                </div>
              ))}
            </>
          ),
        },
        amountColumn(bills.payable, (row) => row.currentPayable, '/bills', { verification: 'VERIFIED' }),
        // The filter for paid bills would leave out those that are paid in part.
        amountColumn(bills.paid, (row) => row.paidAmount, '/bills'),
      ]}
    >
      <div className="filters">
        <CompanyFilter />
        <MonthField value={filters.billYearMonth} onChange={(billYearMonth) => change({ billYearMonth })} />
        {oldestCount === undefined ? null : (
          <span className="soft">{words.asOf(formats.time(oldestCount))}</span>
        )}
      </div>
    </ListPage>
  );
}
