/**
 * The strategy of the stage `account-full`: it refreshes all accounts of a partner, with their months up to the cut-off
 * month (ACC-14). `strategy.ts` says when each function is called. The last four do nothing here: no pushed bill waits
 * for a full refresh, and it changes no verification (DEC-20).
 */

import { type AccountToRefresh, checkMonths } from '../../src/actions/ledger/read-accounts.ts';
import type { AccountUnit, RefreshProgress } from '../../src/domain/ledger/account-refresh.ts';
import type { FullRefresh } from '../../src/domain/ledger/full-refresh.ts';
import { isMonth } from '../../src/domain/month.ts';
import { TaskFailure } from '../../src/errors/errors.ts';
import { listDifferencesUpTo } from '../../src/store/ledger/account-scopes.ts';
import { forgetCarriedSums } from '../../src/store/ledger/carried-sums.ts';
import { listPlatformAccounts } from '../../src/store/ledger/difference-inputs.ts';
import {
  listAccountStations,
  listPartnerAccountsOfStations,
  listStationsWithCutOffs,
} from '../../src/store/ledger/partner-walk.ts';
import type { TaskRow } from '../../src/store/tasks/tasks.ts';
import type { Transaction } from '../../src/store/transaction.ts';
import type { RefreshStrategy } from './strategy.ts';

export const upToCutOff: RefreshStrategy = {
  stage: 'account-full',
  // A result is stored only for failed and skipped accounts.
  storesSuccesses: false,
  currentMonth: (task) => refreshOf(task).currentMonth,
  next,
  check,
  read,
  clearUnusedChecks: async () => {},
  moveRows: async () => {},
  onSkip: async () => {},
  onStatusChange: async () => {},
};

/** Reads one account more than requested, to find out whether others follow. */
async function next(tx: Transaction, task: TaskRow, after: RefreshProgress, limit: number) {
  const { cutOffMonth, movesCutOffsOnly } = refreshOf(task);
  const page = { partnerOrgId: task.partnerOrgId, afterStationId: after.cursor, cutOffMonth };
  const list = movesCutOffsOnly ? listStationsWithCutOffs : listAccountStations;
  const found = await list(tx, { ...page, limit: limit + 1 });
  return { accounts: found.slice(0, limit), more: found.length > limit };
}

/** @throws Failure `BAD_CUT_OFF_MONTH`. It ends the whole task, because no account could be refreshed. */
function check(task: TaskRow): void {
  const { cutOffMonth, currentMonth } = refreshOf(task);
  if (isMonth(cutOffMonth) && isMonth(currentMonth)) return;
  throw new TaskFailure(
    'BAD_CUT_OFF_MONTH',
    { cutOffMonth, currentMonth },
    { retryable: false, affects: 'partner' },
  );
}

async function read(
  tx: Transaction,
  task: TaskRow,
  accounts: readonly AccountUnit[],
): Promise<AccountToRefresh[]> {
  const { partnerOrgId } = task;
  const stations = accounts.map((account) => account.platformStationId);
  const platformAccounts = await listPlatformAccounts(tx, partnerOrgId, stations);
  const partnerAccounts = await listPartnerAccountsOfStations(tx, partnerOrgId, stations);
  const { cutOffMonth, movesCutOffsOnly } = refreshOf(task);
  if (!movesCutOffsOnly) {
    // A full refresh is the repair for wrong totals, so it trusts no stored sum (ACC-18).
    await forgetCarriedSums(
      tx,
      'partner',
      partnerAccounts.map((one) => one.accountId),
    );
    await forgetCarriedSums(
      tx,
      'platform',
      platformAccounts.map((one) => one.accountId),
    );
  }
  // `applyTerms` adds the bills that a new cut-off changes.
  const differences = movesCutOffsOnly
    ? []
    : await listDifferencesUpTo(tx, partnerOrgId, stations, cutOffMonth);
  const byStation = Map.groupBy(differences, (difference) => difference.stationId);
  return stations.flatMap((platformStationId) => {
    const ofStation = byStation.get(platformStationId) ?? [];
    // Throws if a difference has an invalid bill month.
    checkMonths(ofStation);
    const isOfStation = (account: { platformStationId: string }) =>
      account.platformStationId === platformStationId;
    // A mapped station without any bill is visited only to wait for its guard (VER-17).
    if (ofStation.length === 0 && ![...platformAccounts, ...partnerAccounts].some(isOfStation)) return [];
    return {
      platformStationId,
      ...requireSingleAccounts(
        platformStationId,
        platformAccounts.filter(isOfStation),
        partnerAccounts.filter(isOfStation),
      ),
      push: null,
      differences: ofStation,
    };
  });
}

/**
 * Each side has at most one account of a station, and at least one side has one (DIF-11).
 * @throws Failure `DUPLICATE_ACCOUNT`, `ACCOUNT_MISSING`
 */
function requireSingleAccounts(
  platformStationId: string,
  platformAccounts: readonly { readonly accountId: string }[],
  partnerAccounts: readonly { readonly accountId: string }[],
): Pick<AccountToRefresh, 'partnerAccountId' | 'platformAccountId'> {
  if (platformAccounts.length > 1)
    throw new TaskFailure('DUPLICATE_ACCOUNT.platform', {
      platformStationId,
      count: platformAccounts.length,
    });
  if (partnerAccounts.length > 1)
    throw new TaskFailure('DUPLICATE_ACCOUNT.partner', { platformStationId, count: partnerAccounts.length });
  const platformAccountId = platformAccounts[0]?.accountId ?? null;
  const partnerAccountId = partnerAccounts[0]?.accountId ?? null;
  if (platformAccountId === null && partnerAccountId === null)
    throw new TaskFailure('ACCOUNT_MISSING.any', { platformStationId });
  return { platformAccountId, partnerAccountId };
}

function refreshOf(task: TaskRow): FullRefresh {
  return task.taskData as FullRefresh;
}
