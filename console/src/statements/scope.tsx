/** The month, partner and project company of a statement: their fields, and the links that keep them. */
import { Link } from 'react-router';
import type { Figure } from '../../../src/domain/statements/figures.ts';
import { useFilters } from '../filters.ts';
import { withQuery } from '../links.ts';
import { Amount } from '../parts/amount.tsx';
import { MonthField, PartnerField } from '../parts/filter-fields.tsx';
import { CompanyFilter } from '../stations/company-filter.tsx';
import { useTexts } from '../texts/language.ts';

export const SCOPE = ['month', 'partnerOrgId', 'projectCompanyId'] as const;
type Scope = Readonly<Partial<Record<(typeof SCOPE)[number], string | null>>>;

export const statementPath = ({ month, partnerOrgId, projectCompanyId }: Scope) =>
  withQuery('/statements', { month, partnerOrgId, projectCompanyId });

/** @param shownMonth the month of the answer, for an address without one */
export function ScopeFields({ shownMonth }: { shownMonth: string | undefined }) {
  const { monthlyStatement: words } = useTexts();
  const [scope, change] = useFilters(SCOPE);
  return (
    <>
      <MonthField
        label={words.month}
        value={scope.month ?? shownMonth}
        onChange={(month) => change({ month })}
      />
      <PartnerField value={scope.partnerOrgId} onChange={(partnerOrgId) => change({ partnerOrgId })} />
      <CompanyFilter />
    </>
  );
}

/** An amount that leads to its bills. A sum of 0 does too, because offsets and moves add up to 0. */
export function FigureLink({ scope, figure, amount }: { scope: Scope; figure: Figure; amount: string }) {
  const { month, partnerOrgId, projectCompanyId } = scope;
  return (
    <Link to={withQuery('/statements/bills', { month, partnerOrgId, projectCompanyId, figure })}>
      <Amount value={amount} strong={figure === 'opening' || figure === 'closing'} />
    </Link>
  );
}
