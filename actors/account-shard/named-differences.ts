/**
 * The strategy of the stage `account-shard`: a task names at most 25 accounts, and for each account the differences to
 * refresh (DIF-12, ACC-4 to ACC-6, ACC-8). `strategy.ts` says when each function is called.
 *
 * The task's data has one `AccountScope` for each platform station:
 * - `factIds` are the ids of the differences.
 * - `rowNos` are the pushed bills that wait for them, in the same order; empty if no push caused the refresh.
 * - The canonical account is our own account of the station, or the partner's if we have none.
 *
 * Accounts are done in the order of their platform station's id. The task's *cursor* is the last id that is done. When
 * a pushed bill ends here, `'refreshed'` names the step of the funnel that it did not reach.
 */

import { type AccountToRefresh, readNamedDifferences } from '../../src/actions/ledger/read-accounts.ts';
import type { RequestedSnapshot } from '../../src/actions/ledger/request-snapshots.ts';
import { NO_PUSH } from '../../src/domain/ids.ts';
import {
  type AccountRefresh,
  type AccountScope,
  type AccountUnit,
  type RefreshProgress,
  readRefresh,
  remainingScopes,
  SCOPE_VERSION,
  unitOf,
} from '../../src/domain/ledger/account-refresh.ts';
import { isMonth } from '../../src/domain/month.ts';
import { WAITING_FOR_ACCOUNT } from '../../src/domain/pushes/place.ts';
import type { StatusChange } from '../../src/engine/stage-handler.ts';
import { unreadableTask } from '../../src/engine/unreadable-task.ts';
import { TaskFailure } from '../../src/errors/errors.ts';
import { listExistingAccounts } from '../../src/store/ledger/account-scopes.ts';
import type { PartnerTerms } from '../../src/store/ledger/difference-inputs.ts';
import { clearPaymentConclusions } from '../../src/store/ledger/differences.ts';
import {
  listSupersededRows,
  markSuperseded,
  moveRows,
  moveRowsOfAccountTask,
  moveToSnapshot,
  type PlaceMove,
} from '../../src/store/pushes/places.ts';
import type { TaskRow } from '../../src/store/tasks/tasks.ts';
import type { Transaction } from '../../src/store/transaction.ts';
import type { RefreshStrategy } from './strategy.ts';

type NamedAccount = AccountScope & AccountUnit;

export const namedDifferences: RefreshStrategy<NamedAccount> = {
  stage: 'account-shard',
  storesSuccesses: true,
  currentMonth: (task) => refreshOf(task).currentMonth,
  next,
  check,
  read,
  clearUnusedChecks,
  moveRows: moveWaitingRows,
  onSkip,
  onStatusChange,
};

/**
 * @throws Failure `BAD_ACCOUNT_SCOPE` if an account has no platform station. It ends the whole task, because the cursor
 * would pass over this account without notice.
 */
async function next(_tx: Transaction, task: TaskRow, after: RefreshProgress, limit: number) {
  const refresh = refreshOf(task);
  if (!refresh.platformAccountScopes.every(hasPlatformStation)) {
    throw new TaskFailure(
      'BAD_ACCOUNT_SCOPE',
      { taskCode: task.taskCode },
      { retryable: false, affects: 'partner' },
    );
  }
  const remaining = remainingScopes(refresh, after);
  const accounts = remaining.slice(0, limit).map((scope) => ({ ...scope, ...unitOf(scope) }));
  return { accounts, more: remaining.length > limit };
}

/** The id 0 means that there is no platform station. Such an account cannot be refreshed (ACC-4). */
function hasPlatformStation({ platformStationId }: AccountScope): boolean {
  return BigInt(platformStationId) > 0n;
}

/** Checks the task's month and accounts (ACC-3, ACC-4). @throws Failure `BAD_CURRENT_MONTH`, `PARTNER_ONLY_SCOPE` */
function check(task: TaskRow, accounts: readonly NamedAccount[]): void {
  const { currentMonth } = refreshOf(task);
  if (!isMonth(currentMonth)) throw new TaskFailure('BAD_CURRENT_MONTH', { currentMonth });
  for (const account of accounts) {
    const partnerOnly = account.platformAccountId === null;
    // Only the current format of the task's data can describe a station without an account of ours.
    const isComplete =
      account.scopeVersion >= SCOPE_VERSION && account.canonicalAccountId === account.partnerAccountId;
    if (partnerOnly && !isComplete) {
      throw new TaskFailure('PARTNER_ONLY_SCOPE', { platformStationId: account.platformStationId });
    }
  }
}

async function read(
  tx: Transaction,
  task: TaskRow,
  accounts: readonly NamedAccount[],
): Promise<AccountToRefresh[]> {
  await requireAccounts(tx, accounts);
  const { pushId, acceptNo } = refreshOf(task);
  return readNamedDifferences(tx, task.partnerOrgId, accounts, pushId === NO_PUSH ? null : acceptNo);
}

/** @throws Failure `ACCOUNT_MISSING` if an account no longer exists (ACC-4) */
async function requireAccounts(tx: Transaction, accounts: readonly AccountScope[]): Promise<void> {
  for (const side of ['PLATFORM', 'PARTNER'] as const) {
    const ofSide = accounts.filter((account) => account.canonicalSide === side);
    const existing = await listExistingAccounts(
      tx,
      side,
      ofSide.map((account) => account.canonicalAccountId),
    );
    const missing = ofSide.find((account) => !existing.has(account.canonicalAccountId));
    if (missing !== undefined) {
      throw new TaskFailure('ACCOUNT_MISSING.named', {
        accountId: missing.canonicalAccountId,
        platformStationId: missing.platformStationId,
      });
    }
  }
}

/**
 * If the partner's payment flow is disabled, its differences keep neither a verification nor a pre-rent check (DIF-6).
 */
async function clearUnusedChecks(
  tx: Transaction,
  loaded: readonly AccountToRefresh[],
  terms: PartnerTerms,
): Promise<void> {
  if (terms.paymentFlow === 'ENABLED') return;
  await clearPaymentConclusions(
    tx,
    loaded.flatMap(({ differences }) => differences.map((difference) => difference.diffId)),
  );
}

/**
 * A pushed bill is SUPERSEDED if its difference belongs to another push by now. The others wait for their snapshot
 * (ACC-8, ACC-9).
 */
async function moveWaitingRows(
  tx: Transaction,
  task: TaskRow,
  accounts: readonly NamedAccount[],
  loaded: readonly AccountToRefresh[],
  requested: readonly RequestedSnapshot[],
): Promise<void> {
  const refresh = refreshOf(task);
  const waiting: { rowNo: number; snapshotTaskId: string; generation: number }[] = [];
  const superseded: { rowNo: number; byPushId: string }[] = [];
  const snapshotOf = new Map(requested.map((request) => [request.platformStationId, request]));
  // `loaded[index]` is the same account after reading, and `factIds[position]` is the difference of `rowNos[position]`.
  accounts.forEach((account, index) => {
    const byId = new Map(loaded[index]!.differences.map((difference) => [difference.diffId, difference]));
    const snapshot = snapshotOf.get(account.platformStationId)!;
    account.rowNos.forEach((rowNo, position) => {
      const difference = byId.get(account.factIds[position]!);
      if (difference?.acceptNo === refresh.acceptNo)
        waiting.push({ rowNo, snapshotTaskId: snapshot.taskId, generation: snapshot.generation });
      else superseded.push({ rowNo, byPushId: difference?.billPushId ?? NO_PUSH });
    });
  });
  await moveToSnapshot(tx, refresh.pushId, waiting);
  await markSuperseded(tx, refresh.pushId, superseded, WAITING_FOR_ACCOUNT, 'refreshed');
}

/** The pushed bills of a skipped account become SKIPPED, except those that a later push has replaced. */
async function onSkip(tx: Transaction, task: TaskRow, account: NamedAccount, reason: string): Promise<void> {
  const { pushId } = refreshOf(task);
  const superseded = await listSupersededRows(tx, pushId, account.rowNos);
  await markSuperseded(tx, pushId, superseded, ['ACCOUNT_PENDING'], 'refreshed');
  const move: PlaceMove = { from: ['ACCOUNT_PENDING'], to: 'SKIPPED', leftAt: 'refreshed', reason };
  await moveRows(tx, pushId, account.rowNos, move);
}

async function onStatusChange(
  tx: Transaction,
  task: TaskRow,
  progress: RefreshProgress,
  change: StatusChange,
  reason: string,
): Promise<void> {
  const moves: Record<StatusChange, PlaceMove> = {
    FAILED: { from: ['ACCOUNT_PENDING'], to: 'ACCOUNT_FAILED', leftAt: 'refreshed', reason },
    CANCELLED: {
      from: WAITING_FOR_ACCOUNT,
      to: 'CANCELLED',
      leftAt: 'refreshed',
      reason,
    },
    REOPENED: { from: ['ACCOUNT_FAILED'], to: 'ACCOUNT_PENDING', leftAt: null, reason: null },
  };
  const refresh = readRefresh(task.taskData);
  // If the task's data is unreadable, its pushed bills are found by the task's id.
  if (refresh === null) return moveRowsOfAccountTask(tx, task, moves[change]);
  // The cursor begins at 0, so `remainingScopes` never returns an account with this station id.
  const withoutStation = refresh.platformAccountScopes.filter((scope) => !hasPlatformStation(scope));
  const waiting = [...withoutStation, ...remainingScopes(refresh, progress)];
  const rowNos = waiting.flatMap((scope) => scope.rowNos);
  await moveRows(tx, refresh.pushId, rowNos, moves[change]);
}

function refreshOf(task: TaskRow): AccountRefresh {
  const refresh = readRefresh(task.taskData);
  if (refresh === null) throw unreadableTask();
  return refresh;
}
