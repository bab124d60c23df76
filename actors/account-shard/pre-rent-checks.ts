/** Finds the other months whose pre-rent check a push has outdated (VER-15). */
import type { AccountToRefresh } from '../../src/actions/ledger/read-accounts.ts';
import { findOutdatedChecks, requestChecks } from '../../src/actions/ledger/recheck-pre-rent.ts';
import { listDifferencesWithBills } from '../../src/store/ledger/account-scopes.ts';
import type { Transaction } from '../../src/store/transaction.ts';

/**
 * After a push, adds to each account its other months whose check is outdated, so that they are right when the push is
 * done. Bills of other partners at the same station get a refresh of their own.
 */
export async function withOutdatedChecks(
  tx: Transaction,
  partnerOrgId: string,
  accounts: readonly AccountToRefresh[],
): Promise<AccountToRefresh[]> {
  const pushed = accounts.flatMap(({ platformStationId, push }) =>
    push === null ? [] : [{ platformStationId, deduction: push.deduction }],
  );
  const named = new Set(accounts.flatMap(({ differences }) => differences.map(({ diffId }) => diffId)));
  const outdated = (await findOutdatedChecks(tx, pushed)).filter(({ diffId }) => !named.has(diffId));
  const own = outdated.filter((bill) => bill.partnerOrgId === partnerOrgId);
  await requestChecks(
    tx,
    outdated.filter((bill) => bill.partnerOrgId !== partnerOrgId),
  );
  const added = await listDifferencesWithBills(
    tx,
    partnerOrgId,
    own.map((bill) => bill.stationId),
    own.map((bill) => bill.diffId),
  );
  const addedAt = Map.groupBy(added, (difference) => difference.stationId);
  return accounts.map((account) => ({
    ...account,
    differences: [...account.differences, ...(addedAt.get(account.platformStationId) ?? [])],
  }));
}
