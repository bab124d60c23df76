/** Finds the tabs that a company has never used, because their lists are empty (CON-64). */
import { useQueries, useQuery } from '@tanstack/react-query';
import {
  listBulkActions,
  listCallbacks,
  listDoublePaymentApprovals,
  listEarlierPayments,
  listFailedTransfers,
  listOverpaymentSettlements,
  listOwnerDecisions,
} from '../api/client.ts';
import { listAllPartners } from '../partners/all-partners.ts';

const ONE_ROW = { query: { limit: 1 }, throwOnError: true } as const;

/** The tabs of rare matters, each with the lists that it shows. */
const LISTS: Readonly<Record<string, () => Promise<{ data: { items: readonly unknown[] } }>[]>> = {
  '/failed-transfers': () => [listFailedTransfers(ONE_ROW)],
  '/earlier-payments': () => [listEarlierPayments(ONE_ROW)],
  '/double-payment-approvals': () => [listDoublePaymentApprovals(ONE_ROW)],
  '/owner-decisions': () => [listOwnerDecisions(ONE_ROW), listOverpaymentSettlements(ONE_ROW)],
  '/bulk-actions': () => [listBulkActions(ONE_ROW)],
  '/callbacks': () => [listCallbacks(ONE_ROW)],
};

/** A tab is hidden until its answer is there, and shown if that fails. */
export function useUnusedViews(addresses: readonly string[]): string[] {
  const rare = addresses.filter((address) => address in LISTS);
  const answers = useQueries({
    queries: rare.map((address) => ({
      queryKey: ['view is used', address],
      queryFn: async () => (await Promise.all(LISTS[address]!())).some(({ data }) => data.items.length > 0),
    })),
  });
  return rare.filter((_, at) => !answers[at]!.data && !answers[at]!.isError);
}

/** Without a key, no partner can push, so all bills come in files. False until the answer is there, and true if it fails. */
export function useMayGetPushes(enabled: boolean): boolean {
  const { data, isError } = useQuery({
    queryKey: ['a partner has a key'],
    queryFn: async () => (await listAllPartners()).some(({ liveKeyCount }) => liveKeyCount > 0),
    enabled,
  });
  return data ?? isError;
}
