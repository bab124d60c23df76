import type { PaymentSession } from '../../api/client.ts';

/** The project companies to which a selection is limited; null if it has all. */
export function companyNamesOf({
  projectCompanies,
}: Pick<PaymentSession, 'projectCompanies'>): string | null {
  return projectCompanies?.map((one) => one.projectCompanyName ?? one.projectCompanyId).join(', ') ?? null;
}
