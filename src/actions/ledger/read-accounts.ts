/** Reads and checks what the refresh of an account needs (ACC-5, ACC-6). The caller holds the stations' guards. */
import type { AccountScope } from '../../domain/ledger/account-refresh.ts';
import { isMonth } from '../../domain/month.ts';
import { TaskFailure } from '../../errors/errors.ts';
import { type DifferenceWithBill, listDifferencesWithBills } from '../../store/ledger/account-scopes.ts';
import type { Transaction } from '../../store/transaction.ts';

/** The push that a refresh follows. */
export interface SourcePush {
  /** The position of the push among the pushes of its partner. */
  readonly acceptNo: string;
  /** The station's total deduction after the push; null if it had no platform station then (STA-13). */
  readonly deduction: string | null;
}

/** An account with everything that its refresh needs, read under its guard. */
export interface AccountToRefresh {
  readonly platformStationId: string;
  readonly partnerAccountId: string | null;
  readonly platformAccountId: string | null;
  /** The push that the refresh follows; null if there is none. */
  readonly push: SourcePush | null;
  /** The differences to refresh, with the amounts of their bills. */
  readonly differences: readonly DifferenceWithBill[];
}

/**
 * Reads the differences that each scope names. If one is missing, the account fails. It never falls back to all months
 * (ACC-5).
 * @param acceptNo of the push that the refresh follows; null if there is none
 * @throws Failure `FACTS_MISSING`, `BAD_SHARE_MONTH`
 */
export async function readNamedDifferences(
  tx: Transaction,
  partnerOrgId: string,
  scopes: readonly AccountScope[],
  acceptNo: string | null,
): Promise<AccountToRefresh[]> {
  const stored = await listDifferencesWithBills(
    tx,
    partnerOrgId,
    scopes.map((scope) => scope.platformStationId),
    scopes.flatMap((scope) => scope.factIds),
  );
  const byStation = Map.groupBy(stored, (difference) => difference.stationId);
  return scopes.map((scope) => {
    const { platformStationId, partnerAccountId, platformAccountId } = scope;
    const requestedIds = new Set(scope.factIds);
    const differences = (byStation.get(platformStationId) ?? []).filter((difference) =>
      requestedIds.has(difference.diffId),
    );
    requireAllFound(scope, differences);
    checkMonths(differences);
    const push = acceptNo === null ? null : { acceptNo, deduction: scope.batchDeduction };
    return { platformStationId, partnerAccountId, platformAccountId, push, differences };
  });
}

function requireAllFound(scope: AccountScope, differences: readonly DifferenceWithBill[]): void {
  const { platformStationId, factIds } = scope;
  if (differences.length === factIds.length && differences.length > 0) return;
  throw new TaskFailure('FACTS_MISSING', {
    platformStationId,
    found: differences.length,
    expected: factIds.length,
  });
}

/**
 * A refresh uses the bill month of each difference (`shareMonth`). It never replaces an invalid month by another one,
 * such as the current month (ACC-6).
 * @throws Failure `BAD_SHARE_MONTH` if a difference has no valid month
 */
export function checkMonths(differences: readonly DifferenceWithBill[]): void {
  const invalid = differences.find((difference) => !isMonth(difference.shareMonth));
  if (invalid === undefined) return;
  throw new TaskFailure('BAD_SHARE_MONTH', { diffId: invalid.diffId, month: String(invalid.shareMonth) });
}
