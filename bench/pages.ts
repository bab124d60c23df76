/** The requests that the console's pages send for their first screen, with the filters that clerks use in a month. */

export const CANDIDATE_TOTALS = '/candidate-totals?wait=false';

export function importPages(importId: string): string[] {
  return ['', '/rows', '/rows?outcome=REFUSED'].map((rest) => `/imports/${importId}${rest}`);
}

export function pushPages(pushId: string): string[] {
  return ['', '/bills', '/bills?needsAttention=true'].map((rest) => `/pushes/${pushId}${rest}`);
}

export function billPages(partnerOrgId: string, month: string): string[] {
  const ofMonth = `partnerOrgId=${partnerOrgId}&billYearMonth=${month}`;
  return [
    '/today',
    `/missing-stations?month=${month}&limit=200`,
    '/partner-bills',
    `/partner-bills?${ofMonth}&verification=NOT_VERIFIED`,
    `/verification-totals?${ofMonth}&verification=NOT_VERIFIED`,
    '/differences',
    `/partners/${partnerOrgId}/payable-months`,
    `/differences?${ofMonth}&status=MISMATCHED`,
  ];
}

export function selectionPages(actionId: string, sessionId: string): string[] {
  const ofSelection = ['', '/candidates', CANDIDATE_TOTALS, '/bills?dropped=true'];
  return [
    `/bulk-actions/${actionId}`,
    `/bulk-actions/${actionId}/items`,
    ...ofSelection.map((rest) => `/payment-sessions/${sessionId}${rest}`),
    '/payment-sessions?status=SELECTING&limit=20',
  ];
}

export function orderPages(orderId: string): string[] {
  const ofOrder = ['', '/bills', '/bills?differing=true', '/doubtful-bills'];
  return ['/payment-orders', ...ofOrder.map((rest) => `/payment-orders/${orderId}${rest}`)];
}

export function otherPages(partnerOrgId: string, month: string): string[] {
  return [
    '/first-steps',
    '/partners',
    `/partners/${partnerOrgId}`,
    '/station-mappings',
    '/station-mappings?incomplete=true',
    '/project-companies',
    '/project-company-months',
    '/statements',
    '/statement-lines',
    '/statement-bills',
    '/imports',
    '/pushes',
    `/pushes?month=${month}&needsAttention=true`,
    '/bulk-actions',
    '/payment-sessions',
    '/held-back-bills',
    '/unmatched-results',
    '/overpayments',
    '/earlier-payments',
    '/workload',
    '/tasks',
    '/findings',
    '/operations',
  ];
}
