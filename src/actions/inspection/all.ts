/** The inspection's rules, in the order in which they are shown: payment, ledger, snapshots, engine, pushes. */

import { accountsNotBooks } from './checks/accounts-not-books.ts';
import { bankLinesTwice } from './checks/bank-lines-twice.ts';
import { bankResultsDiffer } from './checks/bank-results-differ.ts';
import { billWithoutDifference } from './checks/bill-without-difference.ts';
import { coverageConserved } from './checks/coverage-conserved.ts';
import { differenceWithoutTask } from './checks/difference-without-task.ts';
import { earlierPaymentIgnored } from './checks/earlier-payment-ignored.ts';
import { failedVersionWithoutRelease } from './checks/failed-version-without-release.ts';
import { guardWithoutStation } from './checks/guard-without-station.ts';
import { ledgerSides } from './checks/ledger-sides.ts';
import { listedBillReleased } from './checks/listed-bill-released.ts';
import { lockWithoutSubmit } from './checks/lock-without-submit.ts';
import { mappingsOverlap } from './checks/mappings-overlap.ts';
import { monthPaidTwice } from './checks/month-paid-twice.ts';
import { overpaid } from './checks/overpaid.ts';
import { partnerAccountTotals } from './checks/partner-account-totals.ts';
import { placeDoesNotFit } from './checks/place-does-not-fit.ts';
import { platformAccountTotals } from './checks/platform-account-totals.ts';
import { platformBillGivenUp } from './checks/platform-bill-given-up.ts';
import { preRentNotChecked } from './checks/pre-rent-not-checked.ts';
import { projectionNotFacts } from './checks/projection-not-facts.ts';
import { projectionTablesDiffer } from './checks/projection-tables-differ.ts';
import { proposalCheckOutdated } from './checks/proposal-check-outdated.ts';
import { publishedLockReleased } from './checks/published-lock-released.ts';
import { pushTotals } from './checks/push-totals.ts';
import { runningWithoutSlot } from './checks/running-without-slot.ts';
import { slotWithoutOwner } from './checks/slot-without-owner.ts';
import { snapshotBehind } from './checks/snapshot-behind.ts';
import { statementNotBills } from './checks/statement-not-bills.ts';
import { submitWithoutTask } from './checks/submit-without-task.ts';
import { summaryTotals } from './checks/summary-totals.ts';
import { taskStuck } from './checks/task-stuck.ts';
import { twoLocksForOneMonth } from './checks/two-locks-for-one-month.ts';
import { unmatchedResultIgnored } from './checks/unmatched-result-ignored.ts';
import type { InvariantRule } from './rule.ts';

export const rules: readonly InvariantRule[] = [
  lockWithoutSubmit,
  failedVersionWithoutRelease,
  submitWithoutTask,
  twoLocksForOneMonth,
  publishedLockReleased,
  listedBillReleased,
  unmatchedResultIgnored,
  bankResultsDiffer,
  bankLinesTwice,
  monthPaidTwice,
  earlierPaymentIgnored,
  mappingsOverlap,
  billWithoutDifference,
  differenceWithoutTask,
  ledgerSides,
  platformBillGivenUp,
  partnerAccountTotals,
  platformAccountTotals,
  projectionNotFacts,
  projectionTablesDiffer,
  preRentNotChecked,
  proposalCheckOutdated,
  overpaid,
  accountsNotBooks,
  statementNotBills,
  snapshotBehind,
  summaryTotals,
  taskStuck,
  slotWithoutOwner,
  runningWithoutSlot,
  guardWithoutStation,
  placeDoesNotFit,
  coverageConserved,
  pushTotals,
];
