/** The filters that all views of Bills share. They stay when the view changes (CON-64). */
import type { ReactNode } from 'react';
import { useFilters } from '../filters.ts';
import { MonthField, PartnerField, StationsFilter } from '../parts/filter-fields.tsx';
import { CompanyFilter } from '../stations/company-filter.tsx';

/** Links to missing bills and to pushes name the month `month`, as their lists in the API do. */
export const BILL_FILTERS = [
  'partnerOrgId',
  'projectCompanyId',
  'billYearMonth',
  'month',
  'stationSelection',
] as const;

export function useBillFilters() {
  const [{ month, ...filters }] = useFilters(BILL_FILTERS);
  return { ...filters, billYearMonth: filters.billYearMonth ?? month };
}

interface BillFiltersProps {
  /** The month that the server has chosen, because the address has none. */
  readonly month?: string | undefined;
  readonly withCompany?: boolean;
  /** The fields that only this view has. */
  readonly children?: ReactNode;
}

export function BillFilters({ month, withCompany = true, children }: BillFiltersProps) {
  const filters = useBillFilters();
  const [, change] = useFilters(BILL_FILTERS);
  return (
    <div className="filters">
      <PartnerField value={filters.partnerOrgId} onChange={(partnerOrgId) => change({ partnerOrgId })} />
      {withCompany ? <CompanyFilter /> : null}
      <MonthField
        value={filters.billYearMonth ?? month}
        onChange={(billYearMonth) => change({ billYearMonth, month: null })}
      />
      {children}
      <StationsFilter />
    </div>
  );
}
