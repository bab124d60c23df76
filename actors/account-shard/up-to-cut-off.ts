/**
 * The full refresh (`CUTOFF_CHANGE`): all accounts of a partner, with their months up to a given one (ACC-14). It
 * follows no push, so no pushed bill waits for it. It changes no verification and no existing result of a pre-rent
 * check (DEC-20).
 */
import type { AccountUnit, RefreshProgress } from '../../src/domain/account-refresh.ts';
import type { FullRefresh } from '../../src/domain/full-refresh.ts';
import { isMonth } from '../../src/domain/month.ts';
import { Failure } from '../../src/errors.ts';
import { listFactsUpTo } from '../../src/store/bills/account-scopes.ts';
import { listPlatformAccounts } from '../../src/store/bills/difference-inputs.ts';
import { listAccountStations, listPartnerAccountsOfStations } from '../../src/store/bills/partner-walk.ts';
import type { TaskRow } from '../../src/store/tasks/tasks.ts';
import type { Transaction } from '../../src/store/transaction.ts';
import { checkMonths } from './check-months.ts';
import type { AccountFacts, ScopeStrategy } from './strategy.ts';

export const upToCutOff: ScopeStrategy = {
  stage: 'account-full',
  auditsAccounts: false,
  currentMonth: (task) => refreshOf(task).currentMonth,
  next,
  check,
  read,
  conclude: async () => {},
  moveRows: async () => {},
  onSkip: async () => {},
  onStatusChange: async () => {},
};

/** Reads one account more than requested, to find out whether others follow. */
async function next(tx: Transaction, task: TaskRow, after: RefreshProgress, limit: number) {
  const { cutOffMonth } = refreshOf(task);
  const walk = { partnerOrgId: task.partnerOrgId, afterStationId: after.cursor, cutOffMonth };
  const found = await listAccountStations(tx, { ...walk, limit: limit + 1 });
  return { accounts: found.slice(0, limit), more: found.length > limit };
}

/** This ends the whole task, because all its accounts have the same months. @throws Failure `BAD_CUT_OFF_MONTH` */
function check(task: TaskRow): void {
  const { cutOffMonth, currentMonth } = refreshOf(task);
  if (isMonth(cutOffMonth) && isMonth(currentMonth)) return;
  const text = `The task has the invalid months ${cutOffMonth} and ${currentMonth}; request a new full refresh`;
  throw new Failure('BAD_CUT_OFF_MONTH', text, { retryable: false, affects: 'partner' });
}

async function read(
  tx: Transaction,
  task: TaskRow,
  accounts: readonly AccountUnit[],
): Promise<AccountFacts[]> {
  const { partnerOrgId } = task;
  const stations = accounts.map((account) => account.platformStationId);
  const ours = await listPlatformAccounts(tx, partnerOrgId, stations);
  const theirs = await listPartnerAccountsOfStations(tx, partnerOrgId, stations);
  const facts = await listFactsUpTo(tx, partnerOrgId, stations, refreshOf(task).cutOffMonth);
  const byStation = Map.groupBy(facts, (fact) => fact.stationId);
  return stations.map((platformStationId) => {
    const own = byStation.get(platformStationId) ?? [];
    checkMonths(own);
    const isOfStation = (account: { platformStationId: string }) =>
      account.platformStationId === platformStationId;
    return {
      platformStationId,
      ...requireSingleAccounts(platformStationId, ours.filter(isOfStation), theirs.filter(isOfStation)),
      batch: null,
      facts: own,
    };
  });
}

/**
 * Each side has at most one account of a station, and at least one side has one (DIF-11).
 * @throws Failure `DUPLICATE_ACCOUNT`, `ACCOUNT_MISSING`
 */
function requireSingleAccounts(
  platformStationId: string,
  ours: readonly { readonly accountId: string }[],
  theirs: readonly { readonly accountId: string }[],
): Pick<AccountFacts, 'partnerAccountId' | 'platformAccountId'> {
  const where = `Platform station ${platformStationId}`;
  for (const [side, accounts] of Object.entries({ platform: ours, partner: theirs })) {
    if (accounts.length > 1)
      throw new Failure(
        'DUPLICATE_ACCOUNT',
        `${where} has ${accounts.length} ${side} accounts of this partner`,
      );
  }
  const platformAccountId = ours[0]?.accountId ?? null;
  const partnerAccountId = theirs[0]?.accountId ?? null;
  if (platformAccountId === null && partnerAccountId === null)
    throw new Failure('ACCOUNT_MISSING', `${where} has differences of this partner, but no account`);
  return { platformAccountId, partnerAccountId };
}

function refreshOf(task: TaskRow): FullRefresh {
  return task.taskData as FullRefresh;
}
