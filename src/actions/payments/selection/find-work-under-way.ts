/**
 * Finds bills that are still being processed, so that their amounts may change (DEC-24). The caller has locked the
 * guards of their platform stations.
 */
import { snapshotTaskCode } from '../../../domain/tasks/task-codes.ts';
import { listPlatformChangesDue } from '../../../store/ledger/platform-changes.ts';
import type { ReservableBill } from '../../../store/payments/orders/reservations.ts';
import {
  listDifferencesAwaitingSnapshot,
  listDifferencesToRefresh,
  listRowsInProgress,
  listUnfinishedPushes,
} from '../../../store/pushes/work-under-way.ts';
import type { Transaction } from '../../../store/transaction.ts';

/**
 * A bill is being processed if a push of it is in progress, if its difference waits for an account or snapshot task, or
 * if our own bill of its month was changed and not compared yet.
 * @returns ids of partner bills
 */
export async function findWorkUnderWay(
  tx: Transaction,
  partnerOrgId: string,
  bills: readonly ReservableBill[],
): Promise<Set<string>> {
  const pushIds = await listUnfinishedPushes(tx, partnerOrgId);
  const stationNos = [...new Set(bills.flatMap((bill) => bill.partnerStationNo ?? []))];
  const snapshotTaskCodes = [
    ...new Set(bills.map(({ platformStationId }) => snapshotTaskCode(partnerOrgId, platformStationId))),
  ];
  const diffIds = bills.flatMap((bill) => bill.diffId ?? []);
  const pushedMonths = await listRowsInProgress(tx, pushIds, stationNos);
  const outdatedDiffIds = new Set([
    ...(await listDifferencesToRefresh(tx, partnerOrgId, pushIds, diffIds)),
    ...(await listDifferencesAwaitingSnapshot(tx, snapshotTaskCodes, diffIds)),
  ]);
  const changedPlatformMonths = await listPlatformChangesDue(
    tx,
    partnerOrgId,
    bills.map((bill) => ({ platformStationId: bill.platformStationId, month: bill.billYearMonth })),
  );
  const underWay = bills.filter(
    (bill) =>
      pushedMonths.has(`${bill.partnerStationNo}/${bill.billYearMonth}`) ||
      (bill.diffId !== null && outdatedDiffIds.has(bill.diffId)) ||
      changedPlatformMonths.has(`${bill.platformStationId}/${bill.billYearMonth}`),
  );
  return new Set(underWay.map((bill) => bill.partnerBillId));
}
