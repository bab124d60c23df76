/**
 * Makes the pre-rent checks when accounts are refreshed (ACC-16, VER-15). A check compares an owner's present total
 * deduction with the rent that was paid in advance, so its result does not depend on the order of the refreshes.
 */

import { checkPreRent, hasDeduction, PASSED, type PreRentCheck } from '../../domain/ledger/pre-rent-check.ts';
import type { ProposalResult } from '../../domain/ledger/proposal-check.ts';
import { outstandingOf } from '../../domain/ledger/worth.ts';
import { amount } from '../../domain/money.ts';
import type { Db } from '../../store/db.ts';
import type { DifferenceWithBill } from '../../store/ledger/account-scopes.ts';
import { readOwnerTotals } from '../../store/ledger/owner-totals.ts';
import type { AccountToRefresh } from './read-accounts.ts';

/** By the difference's id. Contains only the differences that are checked now. */
export type PreRentChecks = ReadonlyMap<string, PreRentCheck>;

/** @param paid the paid amounts, by the difference's id */
export async function makePreRentChecks(
  db: Db,
  accounts: readonly AccountToRefresh[],
  paid: ReadonlyMap<string, string>,
): Promise<PreRentChecks> {
  const due = accounts.flatMap((account) =>
    account.differences.filter((difference) => isCheckDue(account, difference, paid.get(difference.diffId)!)),
  );
  const proposals = accounts.flatMap(({ differences }) =>
    differences.filter(({ paymentBasis }) => paymentBasis === 'PROPOSAL'),
  );
  const stationIds = due.filter(hasDeduction).map((difference) => difference.stationId);
  const totalsOf = await readOwnerTotals(db, stationIds);
  const checkOf = (difference: DifferenceWithBill) =>
    hasDeduction(difference)
      ? checkPreRent(totalsOf(difference.stationId, difference.shareMonth), difference.preRentApprovedExcess)
      : PASSED;
  return new Map([
    ...due.map((difference) => [difference.diffId, checkOf(difference)] as const),
    ...proposals.map(
      ({ diffId, proposalCheck }) => [diffId, AS_PRE_RENT_CHECK[proposalCheck ?? 'PASSED']] as const,
    ),
  ]);
}

/** For a bill with the basis PROPOSAL, the check of proposals takes the place of this check (AMT-4). */
const AS_PRE_RENT_CHECK: Readonly<Record<ProposalResult, PreRentCheck>> = {
  PASSED,
  NOT_DUE: PASSED,
  HELD: { result: 'FAIL', reason: 'The proposal exceeds what the station has earned by our own bills' },
  APPROVED: { result: 'APPROVED', reason: null },
};

/**
 * The first check of a push is left to the refresh of that push. Afterwards every refresh repeats it, until the bill is
 * paid in full.
 */
function isCheckDue({ push }: AccountToRefresh, difference: DifferenceWithBill, paid: string): boolean {
  const { rent, paymentBasis, preRentCheckResult } = difference;
  if (rent === null || paymentBasis !== 'RENT') return false;
  if (preRentCheckResult === null)
    return push === null ? hasDeduction(difference) : push.acceptNo === difference.acceptNo;
  return amount(paid).isZero() || !outstandingOf({ ...difference, rent, paymentBasis, paid }).isZero();
}
