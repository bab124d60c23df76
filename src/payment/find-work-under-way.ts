/**
 * Finds bills that are still being processed, so that their amounts may change (DEC-24). The caller has locked the
 * guards of their platform stations.
 */
import { snapshotTaskCode } from '../domain/task-codes.ts';
import { listPlatformChangesDue } from '../store/bills/platform-changes.ts';
import type { ReservableBill } from '../store/payments/reservations.ts';
import {
  listDifferencesAwaitingSnapshot,
  listDifferencesToRefresh,
  listRowsInProgress,
  listUnfinishedPushes,
} from '../store/pushes/work-under-way.ts';
import type { Transaction } from '../store/transaction.ts';

/** @returns ids of partner bills */
export async function findWorkUnderWay(
  tx: Transaction,
  partnerOrgId: string,
  bills: readonly ReservableBill[],
): Promise<Set<string>> {
  const pushes = await listUnfinishedPushes(tx, partnerOrgId);
  const stationNos = [...new Set(bills.flatMap((bill) => bill.partnerStationNo ?? []))];
  const codes = [
    ...new Set(bills.map(({ platformStationId }) => snapshotTaskCode(partnerOrgId, platformStationId))),
  ];
  const diffIds = bills.flatMap((bill) => bill.diffId ?? []);
  const rows = await listRowsInProgress(tx, pushes, stationNos);
  const differences = new Set([
    ...(await listDifferencesToRefresh(tx, partnerOrgId, pushes, diffIds)),
    ...(await listDifferencesAwaitingSnapshot(tx, codes, diffIds)),
  ]);
  const ours = await listPlatformChangesDue(
    tx,
    partnerOrgId,
    bills.map((bill) => ({ platformStationId: bill.platformStationId, month: bill.billYearMonth })),
  );
  const underWay = bills.filter(
    (bill) =>
      rows.has(`${bill.partnerStationNo}/${bill.billYearMonth}`) ||
      differences.has(bill.diffId ?? '') ||
      ours.has(`${bill.platformStationId}/${bill.billYearMonth}`),
  );
  return new Set(underWay.map((bill) => bill.partnerBillId));
}
