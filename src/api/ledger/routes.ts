/** The routes for bills, accounts, snapshots and bill locks. */

import { listLockReleasesRoute, listLocksRoute, releaseLocksRoute } from '../payments/locks/bill-locks.ts';
import { billTotalsRoute } from './bill-totals.ts';
import { listDifferencesRoute } from './differences.ts';
import { fullRefreshRoute } from './full-refreshes.ts';
import { listHouseholdAccountsRoute } from './household-accounts.ts';
import { listPartnerBillsRoute, verificationTotalsRoute, verifyBillsRoute } from './partner-bills.ts';
import { listPartnerDifferencesRoute } from './partner-differences.ts';
import { changePlatformBillsRoute, listPlatformBillsRoute } from './platform-bills.ts';
import { approveDeductionRoute, showPreRentCheckRoute } from './pre-rent-checks.ts';
import { approveProposalsRoute } from './proposal-checks.ts';
import { createSnapshotsRoute, listSnapshotsRoute } from './snapshots.ts';
import { withdrawBillRoute } from './withdrawals.ts';

export const LEDGER_ROUTES = [
  listDifferencesRoute,
  listPartnerDifferencesRoute,
  listPartnerBillsRoute,
  listPlatformBillsRoute,
  changePlatformBillsRoute,
  withdrawBillRoute,
  listHouseholdAccountsRoute,
  listSnapshotsRoute,
  createSnapshotsRoute,
  listLocksRoute,
  listLockReleasesRoute,
  releaseLocksRoute,
  fullRefreshRoute,
  billTotalsRoute,
  verificationTotalsRoute,
  verifyBillsRoute,
  showPreRentCheckRoute,
  approveDeductionRoute,
  approveProposalsRoute,
] as const;
