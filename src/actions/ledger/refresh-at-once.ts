/**
 * Refreshes accounts and snapshots in the transaction of a verdict, a payment or the comparison of our own bills, with
 * the functions that the stages `account-shard` and `bill-snapshot` use (ACC-17). It writes no task, and needs no
 * slot.
 *
 * Like `src/engine/go-on.ts`, this is only a shortcut. Anything unusual is left to tasks, so that pauses, failures and
 * retries are handled by the stages alone.
 */

import type { AccountScope, RefreshSource } from '../../domain/ledger/account-refresh.ts';
import { snapshotTaskCode } from '../../domain/tasks/task-codes.ts';
import { Failure } from '../../errors/errors.ts';
import { findPartnerTerms, type PartnerTerms } from '../../store/ledger/difference-inputs.ts';
import { listOpenSnapshotTasks } from '../../store/ledger/snapshot-requests.ts';
import { refreshExistingSnapshots } from '../../store/ledger/snapshots.ts';
import { isConflict } from '../../store/store.ts';
import { guardFromMonth, lockGuards, NO_MONTH, noteChangedMonths } from '../../store/tasks/guards.ts';
import { isAnyPaused } from '../../store/tasks/pauses.ts';
import type { Transaction } from '../../store/transaction.ts';
import { applyTerms } from './apply-terms.ts';
import { readNamedDifferences } from './read-accounts.ts';
import { writeAccountTotals, writePayable } from './write-payable.ts';

/** @returns the scopes that were not refreshed, and need a task */
export async function tryRefreshAtOnce(
  tx: Transaction,
  { partnerOrgId, eventMonth }: RefreshSource,
  scopes: readonly AccountScope[],
): Promise<readonly AccountScope[]> {
  const { combining } = tx;
  if (combining === null || (await isAnyPaused(tx, partnerOrgId, ['account-shard', 'bill-snapshot'])))
    return scopes;
  const terms = await findPartnerTerms(tx, partnerOrgId);
  if (terms?.paymentFlow !== 'ENABLED') return scopes;

  // Callers hold the guards already, and then this sends no statement.
  await lockGuards(
    tx,
    scopes.map(({ platformStationId }) => guardFromMonth(platformStationId, NO_MONTH)),
  );
  // A snapshot task that has failed or was cancelled must learn of the request (SNP-1).
  const codeOf = (scope: AccountScope) => snapshotTaskCode(partnerOrgId, scope.platformStationId);
  const open = await listOpenSnapshotTasks(tx, scopes.map(codeOf));
  const { left = [], now = [] } = Object.groupBy(scopes, (scope) =>
    open.has(codeOf(scope)) ? 'left' : 'now',
  );
  if (now.length === 0) return scopes;

  try {
    await tx.nested((inner) => refresh(inner, terms, now, eventMonth));
    return left;
  } catch (error) {
    // The tasks find the station that fails, and record why. A fault of the shortcut itself would be seen nowhere else.
    if (!(error instanceof Failure) && !isConflict(error))
      combining.warn('refreshing accounts at once', error);
    return scopes;
  }
}

async function refresh(
  tx: Transaction,
  terms: PartnerTerms,
  scopes: readonly AccountScope[],
  currentMonth: string,
): Promise<void> {
  const { partnerOrgId } = terms;
  const accounts = await applyTerms(tx, terms, await readNamedDifferences(tx, partnerOrgId, scopes, null));
  await noteChangedMonths(
    tx,
    accounts.flatMap(({ differences }) => differences),
  );
  const written = await writePayable(tx, accounts, terms);
  await writeAccountTotals(tx, accounts, currentMonth, written);
  await refreshExistingSnapshots(
    tx,
    accounts.map(({ platformStationId, differences }) => ({
      taskId: null,
      generation: null,
      partnerOrgId,
      platformStationId,
      months: differences.map((difference) => difference.shareMonth),
    })),
  );
}
