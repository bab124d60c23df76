/**
 * Writes what is payable: to both bills and the difference, with the pre-rent checks, and to the totals of both sides'
 * accounts (ACC-3, ACC-7, ACC-8, ACC-16).
 *
 * The formula is `project` in `src/domain/ledger/projection.ts`. This file collects its inputs and stores its results.
 */
import { projectMonth } from '../../domain/ledger/projection.ts';
import type { DifferenceWithBill } from '../../store/ledger/account-scopes.ts';
import type { PartnerTerms } from '../../store/ledger/difference-inputs.ts';
import { recalculateAccounts, writeProjections } from '../../store/ledger/projections.ts';
import { listPaidAmounts, monthOfDifference } from '../../store/payments/paid-amounts.ts';
import type { Transaction } from '../../store/transaction.ts';
import { bookBillsAtEnd } from '../statements/book-bills.ts';
import { makePreRentChecks, type PreRentChecks } from './make-pre-rent-checks.ts';
import type { AccountToRefresh } from './read-accounts.ts';

/**
 * Writes payment status and amounts to both bills and the difference (ACC-7, ACC-8). This uses the partner's present
 * terms: if payment was disabled after the comparison, a late refresh must not make anything payable again (DIF-6).
 */
export async function writePayable(
  tx: Transaction,
  accounts: readonly AccountToRefresh[],
  terms: PartnerTerms,
): Promise<void> {
  const paymentEnabled = terms.paymentFlow === 'ENABLED';
  const allDifferences = accounts.flatMap(({ differences }) => differences);
  const paid = await listPaidAmounts(tx, allDifferences.map(monthOfDifference));
  const paidOf = new Map(allDifferences.map(({ diffId }, at) => [diffId, paid[at]!]));
  const checks: PreRentChecks = paymentEnabled ? await makePreRentChecks(tx, accounts, paidOf) : new Map();
  await writeProjections(
    tx,
    allDifferences.map((difference, at) => {
      const preRentCheck = checks.get(difference.diffId);
      const preRentCheckResult = preRentCheck?.result ?? difference.preRentCheckResult;
      return {
        ...projectionOf({ ...difference, preRentCheckResult }, paid[at]!, paymentEnabled),
        preRentCheck,
      };
    }),
  );
  bookBillsAtEnd(
    tx,
    allDifferences.flatMap(({ diffId, partnerBillId }) => (partnerBillId === null ? [] : diffId)),
  );
}

/** A projection is the payment status, the paid and the payable amount. It is based on the partner's bill. */
function projectionOf(difference: DifferenceWithBill, paid: string, paymentEnabled: boolean) {
  // `rent` is null if the partner has no bill for the month.
  const basis =
    difference.rent === null
      ? null
      : {
          rent: difference.rent,
          deduction: difference.deduction,
          freeze: difference.freeze,
          partnerQueryStatus: difference.partnerQueryStatus,
          preRentCheckResult: difference.preRentCheckResult,
        };
  const { diffId, partnerBillId, platformBillId } = difference;
  return { diffId, partnerBillId, platformBillId, ...projectMonth(basis, paid, paymentEnabled) };
}

/** Recalculates the payable and paid totals of both sides' accounts (ACC-3, DEC-5). */
export async function writeAccountTotals(
  tx: Transaction,
  accounts: readonly AccountToRefresh[],
  currentMonth: string,
): Promise<void> {
  const ids = (pick: (account: AccountToRefresh) => string | null) =>
    accounts.flatMap((account) => pick(account) ?? []).sort();
  const partnerIds = ids((account) => account.partnerAccountId);
  await recalculateAccounts(tx, 'partner', partnerIds, currentMonth);
  const platformIds = ids((account) => account.platformAccountId);
  await recalculateAccounts(tx, 'platform', platformIds, currentMonth);
}
