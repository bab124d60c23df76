/**
 * Writes what is payable: to both bills and the difference, with the pre-rent checks, and to the totals of both sides'
 * accounts (ACC-3, ACC-7, ACC-8, ACC-16).
 *
 * The formula is `project` in `src/domain/ledger/projection.ts`. This file collects its inputs and stores its results.
 */
import { projectMonth } from '../../domain/ledger/projection.ts';
import type { DifferenceWithBill } from '../../store/ledger/account-scopes.ts';
import type { PartnerTerms } from '../../store/ledger/difference-inputs.ts';
import {
  listOurAccountsAtMonth,
  recalculateAccounts,
  type WrittenProjections,
  writeProjections,
} from '../../store/ledger/projections.ts';
import { listPaidAmounts, monthOfDifference } from '../../store/payments/results/paid-amounts.ts';
import { noteChangedMonths } from '../../store/tasks/guards.ts';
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
): Promise<WrittenProjections> {
  const paymentEnabled = terms.paymentFlow === 'ENABLED';
  const allDifferences = accounts.flatMap(({ differences }) => differences);
  const paid = await listPaidAmounts(tx, allDifferences.map(monthOfDifference));
  const paidOf = new Map(allDifferences.map(({ diffId }, at) => [diffId, paid[at]!]));
  const checks: PreRentChecks = paymentEnabled ? await makePreRentChecks(tx, accounts, paidOf) : new Map();
  const projections = allDifferences.map((difference, at) => {
    const preRentCheck = checks.get(difference.diffId);
    const preRentCheckResult = preRentCheck?.result ?? difference.preRentCheckResult;
    return {
      ...projectionOf({ ...difference, preRentCheckResult }, paid[at]!, paymentEnabled),
      preRentCheck,
    };
  });
  // A full refresh also passes the months that are done with, and leaves them as they are.
  await noteChangedMonths(
    tx,
    allDifferences.filter((_, at) => !['PAID', 'SETTLED'].includes(projections[at]!.paymentStatus)),
  );
  const written = await writeProjections(tx, projections);
  bookBillsAtEnd(
    tx,
    allDifferences.flatMap(({ diffId, partnerBillId }) => (partnerBillId === null ? [] : diffId)),
  );
  return written;
}

/** A projection is the payment status, the paid and the payable amount. It is based on the partner's bill. */
function projectionOf(difference: DifferenceWithBill, paid: string, paymentEnabled: boolean) {
  // Both are null if the partner has no bill for the month.
  const { rent, paymentBasis } = difference;
  const basis = rent === null || paymentBasis === null ? null : { ...difference, rent, paymentBasis };
  const { diffId, partnerBillId, platformBillId } = difference;
  return { diffId, partnerBillId, platformBillId, ...projectMonth(basis, paid, paymentEnabled) };
}

/**
 * Recalculates the payable and paid totals of both sides' accounts (ACC-3, DEC-5). A push normally changes none of our
 * own bills. Our account is then left as it is, unless its current month is behind.
 */
export async function writeAccountTotals(
  tx: Transaction,
  accounts: readonly AccountToRefresh[],
  currentMonth: string,
  { changedOurBills }: WrittenProjections,
): Promise<void> {
  await recalculateAccounts(tx, 'partner', idsOf(accounts, 'partnerAccountId'), currentMonth);
  const unchanged = changedOurBills ? [] : accounts.filter(({ push }) => push !== null);
  const current = await listOurAccountsAtMonth(tx, idsOf(unchanged, 'platformAccountId'), currentMonth);
  const outdated = idsOf(accounts, 'platformAccountId').filter((id) => !current.has(id));
  await recalculateAccounts(tx, 'platform', outdated, currentMonth);
}

function idsOf(
  accounts: readonly AccountToRefresh[],
  id: 'partnerAccountId' | 'platformAccountId',
): string[] {
  return accounts.flatMap((account) => account[id] ?? []).sort();
}
