/** The inspection's rules, in the order in which they are shown: payment, ledger, snapshots, engine, pushes. */
import { billWithoutDifference } from './bill-without-difference.ts';
import { coverageConserved } from './coverage-conserved.ts';
import { differenceWithoutTask } from './difference-without-task.ts';
import { earlierPaymentIgnored } from './earlier-payment-ignored.ts';
import { failedVersionWithoutRelease } from './failed-version-without-release.ts';
import { guardWithoutStation } from './guard-without-station.ts';
import { ledgerSides } from './ledger-sides.ts';
import { lockWithoutSubmit } from './lock-without-submit.ts';
import { mappingsOverlap } from './mappings-overlap.ts';
import { monthPaidTwice } from './month-paid-twice.ts';
import { overpaid } from './overpaid.ts';
import { partnerAccountTotals } from './partner-account-totals.ts';
import { placeDoesNotFit } from './place-does-not-fit.ts';
import { platformAccountTotals } from './platform-account-totals.ts';
import { platformBillGivenUp } from './platform-bill-given-up.ts';
import { preRentNotChecked } from './pre-rent-not-checked.ts';
import { projectionNotFacts } from './projection-not-facts.ts';
import { projectionTablesDiffer } from './projection-tables-differ.ts';
import { publishedLockReleased } from './published-lock-released.ts';
import { pushTotals } from './push-totals.ts';
import type { InvariantRule } from './rule.ts';
import { runningWithoutSlot } from './running-without-slot.ts';
import { slotWithoutOwner } from './slot-without-owner.ts';
import { snapshotBehind } from './snapshot-behind.ts';
import { submitWithoutTask } from './submit-without-task.ts';
import { summaryTotals } from './summary-totals.ts';
import { taskStuck } from './task-stuck.ts';
import { twoLocksForOneMonth } from './two-locks-for-one-month.ts';

export const rules: readonly InvariantRule[] = [
  lockWithoutSubmit,
  failedVersionWithoutRelease,
  submitWithoutTask,
  twoLocksForOneMonth,
  publishedLockReleased,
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
  overpaid,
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
