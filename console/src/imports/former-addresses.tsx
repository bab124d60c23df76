/** Addresses that people may have saved lead to the import pages. */
import { Navigate, useParams, useSearchParams } from 'react-router';
import { importPath, newImportPath, withQuery } from '../links.ts';

export function ToMappingImports() {
  const [parameters] = useSearchParams();
  const partnerOrgId = parameters.get('partnerOrgId');
  return <Navigate replace to={withQuery('/imports', { kind: 'mappings', partnerOrgId })} />;
}

export function ToImport() {
  const { importId = '' } = useParams();
  const [parameters] = useSearchParams();
  return <Navigate replace to={withQuery(importPath(importId), Object.fromEntries(parameters))} />;
}

export function ToResultsImport() {
  return <Navigate replace to={newImportPath('results', { paymentOrderId: useParams().orderId })} />;
}
