/** Addresses of the console's pages. */
import type { ImportKindName } from '../../src/domain/imports/import.ts';
import type { Operation } from './api/client.ts';

/** @param month `YYYY-MM`; the page opens this month */
export const stationPath = (stationId: string, month?: string) =>
  `/stations/${stationId}${month === undefined ? '' : `#${month}`}`;
/** The same page, by the id of our station. */
export const roofPath = (platformStationId: string) => `/own-stations/${platformStationId}`;
export const pushPath = (pushId: string) => `/pushes/${pushId}`;
export const bulkActionPath = (id: string) => `/bulk-actions/${id}`;
export const partnerPath = (partnerOrgId: string) => `/partners/${partnerOrgId}`;
export const orderPath = (paymentOrderId: string) => `/payment-orders/${paymentOrderId}`;
export const sessionPath = (sessionId: string) => `/payment-sessions/${sessionId}`;
export const transferTrailPath = (search: string) => withQuery('/transfer-trail', { search });
export const importPath = (importId: string) => `/imports/${importId}`;

/** Adds the values that are set to the query of an address. */
export function withQuery(path: string, values: Readonly<Record<string, string | null | undefined>>): string {
  const query = new URLSearchParams(
    Object.entries(values).filter((entry): entry is [string, string] => typeof entry[1] === 'string'),
  );
  return String(query) === '' ? path : `${path}${path.includes('?') ? '&' : '?'}${query}`;
}

/** The open unmatched results, of one payment order or of all. */
export const unmatchedResultsPath = (paymentOrderId?: string | null) =>
  withQuery('/unmatched-results', { status: 'OPEN', paymentOrderId });

/** The bank results in every status. */
export const bankResultsPath = (filters: Readonly<Record<string, string | null>>) =>
  withQuery('/unmatched-results', { status: 'ALL', ...filters });

/** The partner or the payment order that a file is for, as far as it is known. */
export const reconciliationPath = (
  { accountId, month }: Readonly<Record<'accountId' | 'month', string>>,
  shown: Record<string, string> = {},
) => withQuery('/bank/reconciliation', { accountId, month, ...shown });

export interface ImportTarget {
  readonly account?: string | undefined;
  readonly partnerOrgId?: string | null | undefined;
  readonly paymentOrderId?: string | null | undefined;
}

/** The page on which a file is uploaded. */
export const newImportPath = (kind: ImportKindName | undefined, target: ImportTarget = {}) =>
  withQuery('/imports/new', {
    kind,
    partner: target.partnerOrgId,
    order: target.paymentOrderId,
    account: target.account,
  });

/** The audit page, with everything that was done to a payment order. */
export const orderHistoryPath = (paymentOrderId: string) =>
  `/audit?target=${encodeURIComponent(paymentOrderId)}&subjectKind=ORDER`;

/**
 * The page of the thing that an audited operation changed, or null if there is none. For a bill, `id` is that of its
 * station. For a selection session or a lock release, it is that of the payment order.
 * @param target the audit's own name for the thing; for a task, its code
 */
export function subjectPath({ kind, id }: Operation['subject'], target: string): string | null {
  if (kind === 'TASK') return `/tasks?code=${encodeURIComponent(target)}`;
  if (id === null) return null;
  if (kind === 'STATION' || kind === 'BILL') return stationPath(id);
  if (kind === 'OWN_STATION' || kind === 'OTHER') return roofPath(id);
  if (kind === 'COMPANY') return `/households?projectCompanyId=${id}`;
  return kind === 'ORDER' || kind === 'SESSION' || kind === 'RELEASE' ? orderPath(id) : null;
}

/** The list of bills with those of the filters that are set. */
export const billsPath = (filters: Readonly<Record<string, string | null | undefined>>) =>
  withQuery('/bills', filters);

/** The list of bills with only this one. */
export function billPath(bill: {
  partnerOrgId: string;
  platformStationId: string | null;
  billYearMonth: string;
}): string {
  const { partnerOrgId, platformStationId, billYearMonth } = bill;
  return billsPath({ partnerOrgId, platformStationId, billYearMonth });
}
