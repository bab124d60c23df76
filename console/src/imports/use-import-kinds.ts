/** The kinds of import with their columns. The server writes their headings in the language of the page. */
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { type Import, listImportKindsOptions } from '../api/client.ts';

/** The query that gives `preRent` the heading of this basis. */
export const queryOfBasis = (basis: Import['paymentBasis'] | undefined) =>
  basis === 'PROPOSAL' ? { paymentBasis: basis } : {};

export const useImportKinds = (basis: Import['paymentBasis'] | undefined) =>
  useQuery({ ...listImportKindsOptions({ query: queryOfBasis(basis) }), placeholderData: keepPreviousData });
