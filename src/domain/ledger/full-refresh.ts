/**
 * The refresh of all accounts of a partner up to a given month, and its identity (ACC-14). The task's data lists no
 * accounts, because a partner may have a million; the task finds them one after the other with its cursor.
 */

export const FULL_REFRESH = 'PARTNER_PAYMENT_CYCLE_FULL_REFRESH';
const PAYLOAD_VERSION = 1;

/** The stored data of an `account-full` task. */
export interface FullRefresh {
  readonly bulkType: typeof FULL_REFRESH;
  /** All months up to `cutOffMonth` are refreshed, not a list of differences. A task never changes this (ACC-5). */
  readonly scopeStatusStrategy: 'CUTOFF_CHANGE';
  readonly payloadVersion: number;
  /** Identifies the request: `<request id>:<partner>`. */
  readonly changeId: string;
  /** The month in which the refresh was requested; the same as `eventMonth` below. */
  readonly currentMonth: string;
  /** The last month that is refreshed, `YYYY-MM`. */
  readonly cutOffMonth: string;
  /** Only the bills whose check of proposals or due date has changed are refreshed (AMT-3). */
  readonly movesCutOffsOnly?: true;
}

export interface FullRefreshSource {
  readonly partnerOrgId: string;
  /** Identifies the request for this refresh. */
  readonly requestId: string;
  readonly eventMonth: string;
  readonly cutOffMonth: string;
}

export function buildFullRefresh(source: FullRefreshSource): FullRefresh {
  return {
    bulkType: FULL_REFRESH,
    scopeStatusStrategy: 'CUTOFF_CHANGE',
    payloadVersion: PAYLOAD_VERSION,
    changeId: `${source.requestId}:${source.partnerOrgId}`,
    currentMonth: source.eventMonth,
    cutOffMonth: source.cutOffMonth,
  };
}

export function fullRefreshBusinessKey(partnerOrgId: string, refresh: FullRefresh): string {
  const { bulkType, changeId, currentMonth, payloadVersion, cutOffMonth } = refresh;
  return [bulkType, partnerOrgId, changeId, currentMonth, `v${payloadVersion}`, cutOffMonth].join('|');
}

/** A new refresh replaces older ones that still wait, so it must also cover their months (DIF-14). */
export function furthestCutOff(
  requested: string,
  replaced: readonly Pick<FullRefresh, 'cutOffMonth'>[],
): string {
  return [requested, ...replaced.map(({ cutOffMonth }) => cutOffMonth)].sort().at(-1)!;
}
