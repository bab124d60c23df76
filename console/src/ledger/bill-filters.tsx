/** The filters that all views of Bills share. They stay when the view changes (CON-64). */
import { Checkbox } from 'antd';
import type { ReactNode } from 'react';
import { useNavigate } from 'react-router';
import { useFilters } from '../filters.ts';
import { withQuery } from '../links.ts';
import { MonthField, PartnerField, StationsFilter } from '../parts/filter-fields.tsx';
import { CompanyFilter } from '../stations/company-filter.tsx';
import { useTexts } from '../texts/language.ts';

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

/** Differences below 1 yuan are hidden at first, because clerks look for larger ones. */
const DIFFERENCES = '/differences?diffAtLeast=1&hideNotDue=true';

/** The differences have their own address and columns, because they include bills that only we have. */
export function DifferencesFilter({ isSet }: { isSet: boolean }) {
  const { differences } = useTexts();
  const [kept] = useFilters(BILL_FILTERS);
  const navigate = useNavigate();
  return (
    <Checkbox checked={isSet} onChange={() => navigate(withQuery(isSet ? '/bills' : DIFFERENCES, kept))}>
      {differences.title}
    </Checkbox>
  );
}
