/**
 * Makes the pre-rent checks when accounts are refreshed (ACC-16, VER-15). A check compares a station's present total
 * deduction with the rent that was paid in advance, so its result does not depend on the order of the refreshes.
 */
import { checkPreRent, hasDeduction, PASSED, type PreRentCheck } from '../../domain/ledger/pre-rent-check.ts';
import { remainderOf } from '../../domain/ledger/projection.ts';
import { amount } from '../../domain/money.ts';
import type { Db } from '../../store/db.ts';
import type { DifferenceWithBill } from '../../store/ledger/account-scopes.ts';
import { sumStationAmounts } from '../../store/ledger/partner-bills.ts';
import type { AccountToRefresh } from './read-accounts.ts';

/** By the difference's id. Contains only the differences that are checked now. */
export type PreRentChecks = ReadonlyMap<string, PreRentCheck>;

const NO_TOTALS = { deduction: '0.00', preRent: '0.00' };

/** @param paid the paid amounts, by the difference's id */
export async function makePreRentChecks(
  db: Db,
  accounts: readonly AccountToRefresh[],
  paid: ReadonlyMap<string, string>,
): Promise<PreRentChecks> {
  const due = accounts.flatMap((account) =>
    account.differences.filter((difference) => isCheckDue(account, difference, paid.get(difference.diffId)!)),
  );
  const stationIds = new Set(due.filter(hasDeduction).map((difference) => difference.stationId));
  const totals = await sumStationAmounts(db, [...stationIds]);
  return new Map(
    due.map((difference) => [
      difference.diffId,
      hasDeduction(difference)
        ? checkPreRent(totals.get(difference.stationId) ?? NO_TOTALS, difference.preRentApprovedExcess)
        : PASSED,
    ]),
  );
}

/**
 * The first check of a push is left to the refresh of that push. Afterwards every refresh repeats it, until the bill is
 * paid in full.
 */
function isCheckDue({ push }: AccountToRefresh, difference: DifferenceWithBill, paid: string): boolean {
  const { rent, preRentCheckResult } = difference;
  if (rent === null) return false;
  if (preRentCheckResult === null)
    return push === null ? hasDeduction(difference) : push.acceptNo === difference.acceptNo;
  return amount(paid).isZero() || !remainderOf({ ...difference, rent, paid }).isZero();
}
