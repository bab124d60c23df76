/**
 * The data, identity and progress of an account refresh: the task that recalculates what is payable after differences
 * have changed (DIF-12, DIF-13, ACC-10).
 *
 * The field names are stored as JSON, and use these words:
 * - A *fact* is one difference, that is, one month of a station.
 * - An *account scope* is the work for one station. In the counters (`…ScopeCount`), a scope is one difference.
 * - A *shard* is the group of up to 25 stations that one task refreshes.
 */

import { BEFORE_FIRST_ID, compareIds } from '../ids.ts';
import { inSteps } from '../in-steps.ts';
import { type Traced, tracedBy } from '../parent-trace.ts';
import { sha256Hex } from '../sha256.ts';
import type { Side } from './difference.ts';

/** The limit counts accounts, not differences (DIF-12). */
export const ACCOUNTS_PER_TASK_MAX = 25;
/** The versions of the stored formats of `AccountScope` and `AccountRefresh`. Both are part of the business key. */
export const SCOPE_VERSION = 4;
const PAYLOAD_VERSION = 1;

/** The work for one platform station: its accounts, and the differences (`factIds`) to refresh. */
export interface AccountScope {
  readonly platformStationId: string;
  readonly scopeVersion: number;
  /** The account that represents the station; see `scopeOf`. */
  readonly canonicalAccountId: string;
  readonly canonicalSide: Side;
  /** Each of the two is null if that side has no account. */
  readonly partnerAccountId: string | null;
  readonly platformAccountId: string | null;
  /** The station's total deduction when its pushed bills were written; null if the refresh has none. */
  readonly batchDeduction: string | null;
  readonly factIds: readonly string[];
  /** Row numbers of the pushed bills that wait for the refresh of this account. */
  readonly rowNos: readonly number[];
}

/** A station's accounts on both sides, and the differences to refresh. */
export type StationRefresh = Omit<AccountScope, 'scopeVersion' | 'canonicalAccountId' | 'canonicalSide'>;

/**
 * The canonical account of a station is our own account, or the partner's if we have none (DIF-11).
 * @returns null if the station has no account on either side
 */
export function scopeOf(station: StationRefresh): AccountScope | null {
  const { partnerAccountId, platformAccountId } = station;
  const canonicalAccountId = platformAccountId ?? partnerAccountId;
  if (canonicalAccountId === null) return null;
  const canonicalSide = platformAccountId === null ? 'PARTNER' : 'PLATFORM';
  return { ...station, scopeVersion: SCOPE_VERSION, canonicalAccountId, canonicalSide };
}

/** The stored data of an `account-shard` task. */
export interface AccountRefresh extends Traced {
  readonly bulkType: 'ACCOUNT_STAT_RECALCULATE';
  /** Only the listed differences are refreshed. The other strategy is in `full-refresh.ts`. */
  readonly scopeStatusStrategy: 'EXACT_FACT_CHANGE';
  readonly payloadVersion: number;
  /** Identifies the change that caused the refresh: `<request id>:<partner>:<shard number>`. */
  readonly changeId: string;
  readonly currentMonth: string;
  readonly pushId: string;
  /** The order number of the push that `batchDeduction` and the pre-rent check belong to (ACC-8). */
  readonly acceptNo: string;
  /** One for each platform station, with the accounts of both sides. */
  readonly platformAccountScopes: readonly AccountScope[];
  /** The `factIds` of all scopes together. */
  readonly differenceFactIds: readonly string[];
}

/** @returns null if the data does not describe an account refresh, for example because it lists no accounts */
export function readRefresh(data: unknown): AccountRefresh | null {
  const refresh = data as AccountRefresh | null;
  const scopes: readonly (AccountScope | null)[] | undefined = refresh?.platformAccountScopes;
  return Array.isArray(scopes) && scopes.every(isScope) ? refresh : null;
}

function isScope(scope: AccountScope | null): boolean {
  const isStation = /^\d+$/.test(String(scope?.platformStationId));
  return isStation && Array.isArray(scope?.factIds) && Array.isArray(scope.rowNos);
}

/** One account of a task, as the progress counts it. */
export interface AccountUnit {
  readonly platformStationId: string;
  /** The number of its differences that the task refreshes. */
  readonly scopeCount: number;
}

export function unitOf(scope: AccountScope): AccountUnit {
  return { platformStationId: scope.platformStationId, scopeCount: scope.factIds.length };
}

/** How far a task has come (ACC-3, ACC-10). Here, an account is identified by the id of its platform station. */
export interface RefreshProgress {
  /** The last finished account; `'0'` before the first. Accounts are refreshed in ascending order. */
  readonly cursor: string;
  /** Includes skipped accounts. */
  readonly processedAccountCount: number;
  readonly skippedAccountCount: number;
  readonly skippedScopeCount: number;
  /** These two grow with every failed attempt, even if the account succeeds later. */
  readonly failedAttemptCount: number;
  readonly failedScopeCount: number;
  /** The account that has failed and is tried again next; null if there is none. */
  readonly currentAccountId: string | null;
  readonly currentAccountRetryCount: number;
  readonly lastFailedAccountId: string | null;
  readonly lastSkippedAccountId: string | null;
}

export const NOT_STARTED: RefreshProgress = {
  cursor: BEFORE_FIRST_ID,
  processedAccountCount: 0,
  skippedAccountCount: 0,
  skippedScopeCount: 0,
  failedAttemptCount: 0,
  failedScopeCount: 0,
  currentAccountId: null,
  currentAccountRetryCount: 0,
  lastFailedAccountId: null,
  lastSkippedAccountId: null,
};

/** Splits the accounts into groups for one task each: sorted by platform station, at most 25 accounts (DIF-12). */
export function shardScopes(scopes: readonly AccountScope[]): AccountScope[][] {
  const sorted = [...scopes].sort((left, right) =>
    compareIds(left.platformStationId, right.platformStationId),
  );
  return [...inSteps(sorted, ACCOUNTS_PER_TASK_MAX)];
}

/** The change that causes a refresh. */
export interface RefreshSource extends Traced {
  readonly partnerOrgId: string;
  readonly requestId: string;
  /** The month in which the change happened, `YYYY-MM`. */
  readonly eventMonth: string;
  readonly pushId: string;
  readonly acceptNo: string;
}

/** Builds the data of the tasks for one change, one for each shard. Their numbers in `changeId` start at 1. */
export function buildRefreshes(source: RefreshSource, scopes: readonly AccountScope[]): AccountRefresh[] {
  return shardScopes(scopes).map((shard, index) => ({
    bulkType: 'ACCOUNT_STAT_RECALCULATE',
    scopeStatusStrategy: 'EXACT_FACT_CHANGE',
    payloadVersion: PAYLOAD_VERSION,
    changeId: `${source.requestId}:${source.partnerOrgId}:${index + 1}`,
    currentMonth: source.eventMonth,
    pushId: source.pushId,
    acceptNo: source.acceptNo,
    ...tracedBy(source.parentTraceId),
    platformAccountScopes: shard,
    differenceFactIds: [...new Set(shard.flatMap((scope) => scope.factIds))],
  }));
}

/** The same change always gives the same key, and a new push gives a new one (DIF-13). At most 400 characters. */
export function refreshBusinessKey(partnerOrgId: string, refresh: AccountRefresh): string {
  const scopes = refresh.platformAccountScopes.map((scope) => [
    scope.platformStationId,
    scope.canonicalAccountId,
    scope.scopeVersion,
  ]);
  const parts = [
    refresh.bulkType,
    partnerOrgId,
    refresh.changeId,
    refresh.currentMonth,
    `v${refresh.payloadVersion}`,
    shortDigest(JSON.stringify(scopes)),
    shortDigest(JSON.stringify([...refresh.differenceFactIds].sort())),
  ];
  return parts.join('|');
}

/** The unique code of the task: a fixed prefix for this type of task, and a hash of the key. */
export function refreshTaskCode(businessKey: string): string {
  return `RIPSBR:${shortDigest(businessKey)}`;
}

/** The accounts that are not finished yet. */
export function remainingScopes(refresh: AccountRefresh, progress: RefreshProgress): AccountScope[] {
  return refresh.platformAccountScopes
    .filter((scope) => compareIds(scope.platformStationId, progress.cursor) > 0)
    .sort((left, right) => compareIds(left.platformStationId, right.platformStationId));
}

/** Moves the cursor past the finished accounts and clears the failures of the current account. */
export function afterSuccess(
  progress: RefreshProgress,
  done: readonly Pick<AccountUnit, 'platformStationId'>[],
): RefreshProgress {
  return {
    ...progress,
    cursor: done.at(-1)?.platformStationId ?? progress.cursor,
    processedAccountCount: progress.processedAccountCount + done.length,
    currentAccountId: null,
    currentAccountRetryCount: 0,
  };
}

/** Records a failure of an account. The failure that reaches `limit` skips the account (ACC-10). */
export function afterFailure(
  progress: RefreshProgress,
  account: AccountUnit,
  limit: number,
): { progress: RefreshProgress; skipped: boolean } {
  const failures =
    (progress.currentAccountId === account.platformStationId ? progress.currentAccountRetryCount : 0) + 1;
  const counted = {
    ...progress,
    failedAttemptCount: progress.failedAttemptCount + 1,
    failedScopeCount: progress.failedScopeCount + account.scopeCount,
    lastFailedAccountId: account.platformStationId,
  };
  if (failures < limit) {
    const current = { currentAccountId: account.platformStationId, currentAccountRetryCount: failures };
    return { progress: { ...counted, ...current }, skipped: false };
  }
  return {
    skipped: true,
    progress: {
      ...counted,
      cursor: account.platformStationId,
      processedAccountCount: counted.processedAccountCount + 1,
      skippedAccountCount: counted.skippedAccountCount + 1,
      skippedScopeCount: counted.skippedScopeCount + account.scopeCount,
      lastSkippedAccountId: account.platformStationId,
      currentAccountId: null,
      currentAccountRetryCount: 0,
    },
  };
}

function shortDigest(text: string): string {
  return sha256Hex(text).slice(0, 32);
}
