/** Chooses and verifies the bills for the payment scenes: six roofs of one month, neither paid nor locked. */
import type { ApiClient } from '../../src/cli/client/api-client.ts';
import { compareIds } from '../../src/domain/ids.ts';
import { ADMIN_API, listAll, waitFor } from './payment-api.ts';

export interface SceneBill {
  readonly partnerBillId: string;
  readonly platformStationId: string;
  readonly billYearMonth: string;
  /** The number of the push that wrote the bill. A verification names it, so that it cannot confirm a newer push. */
  readonly acceptNo: string;
  /** Payment status in the snapshot at the time of the choice. */
  readonly paymentStatus: string;
}

/** In the order in which a submit processes them: by platform station, ascending. */
export type SceneBills = readonly [SceneBill, SceneBill, SceneBill, SceneBill, SceneBill, SceneBill];

export const BILLS_NEEDED = 6;
/**
 * Newest first. September and October are left out: some of their snapshots are missing on purpose (NO_SNAPSHOT), and
 * opening a session for these months would create them.
 */
const MONTHS = ['2026-08', '2026-07', '2026-06', '2026-05', '2026-03', '2026-02', '2026-01', '2025-12'];
const USABLE_STATUSES: readonly string[] = ['NOT_VERIFIED', 'PAYABLE'];

/** The fields that are read from the lists of differences, snapshots and locks. No list has all of them. */
interface Row {
  readonly id: string;
  readonly partnerBillId: string | null;
  readonly platformStationId: string;
  readonly billYearMonth: string;
  readonly diffId: string | null;
  readonly acceptNo: string;
  readonly paymentStatus: string;
  readonly paidAmount: string;
}

/** @returns null if earlier runs have used up the bills */
export async function chooseBills(
  admin: ApiClient,
  partnerOrgId: string,
  months: readonly string[] = MONTHS,
): Promise<SceneBills | null> {
  for (const month of months) {
    const found = (await listFreeBills(admin, partnerOrgId, month)).slice(0, BILLS_NEEDED);
    if (found.length === BILLS_NEEDED) return found as readonly SceneBill[] as SceneBills;
  }
  return null;
}

/** Bills that match our own, have an up-to-date snapshot, and were in no order, which would give a new one concerns. */
async function listFreeBills(admin: ApiClient, partnerOrgId: string, month: string): Promise<SceneBill[]> {
  const query = `partnerOrgId=${partnerOrgId}&billYearMonth=${month}`;
  const [matched, snapshots, locks] = await Promise.all([
    listAll<Row>(admin, `differences?${query}&status=MATCHED`),
    listAll<Row>(admin, `snapshots?${query}`),
    listAll<Row>(admin, `locks?${query}`),
  ]);
  const snapshotByDifference = new Map(snapshots.map((row) => [row.diffId, row]));
  const locked = new Set(locks.map((row) => row.platformStationId));
  return matched
    .filter((row) => {
      const snapshot = snapshotByDifference.get(row.id);
      if (snapshot === undefined || snapshot.acceptNo !== row.acceptNo) return false;
      // A bill that was pushed again after its payment has the status NOT_VERIFIED, although it is paid.
      const unpaid = USABLE_STATUSES.includes(snapshot.paymentStatus) && Number(snapshot.paidAmount) === 0;
      return unpaid && !locked.has(row.platformStationId);
    })
    .map(({ id, partnerBillId, platformStationId, billYearMonth, acceptNo }) => ({
      partnerBillId: partnerBillId!,
      platformStationId,
      billYearMonth,
      acceptNo,
      paymentStatus: snapshotByDifference.get(id)!.paymentStatus,
    }))
    .sort((left, right) => compareIds(left.platformStationId, right.platformStationId));
}

/** Verifies all bills with the same result. A bill that was rejected before needs `shown`, the proof that it was read. */
export async function verifyBills(
  admin: ApiClient,
  bills: readonly SceneBill[],
  partnerQueryStatus: 'VERIFIED' | 'UNQUALIFIED',
  reason: string | null = null,
): Promise<void> {
  const shown = await Promise.all(bills.map((bill) => readShown(admin, bill)));
  const verifications = bills.map(({ partnerBillId, acceptNo }, at) => ({
    partnerBillId,
    acceptNo,
    partnerQueryStatus,
    reason,
    shown: shown[at],
  }));
  await admin.post(`${ADMIN_API}/verifications`, { verifications });
}

/** Returns the payment status of each bill in its snapshot, in the order of the bills. */
export async function readStatuses(
  admin: ApiClient,
  partnerOrgId: string,
  bills: readonly SceneBill[],
): Promise<string[]> {
  const month = bills[0]!.billYearMonth;
  const path = `snapshots?partnerOrgId=${partnerOrgId}&billYearMonth=${month}`;
  const rows = new Map(
    (await listAll<Row>(admin, path)).map((row) => [row.partnerBillId, row.paymentStatus]),
  );
  return bills.map((bill) => rows.get(bill.partnerBillId) ?? 'NONE');
}

export async function waitForStatuses(
  admin: ApiClient,
  partnerOrgId: string,
  bills: readonly SceneBill[],
  wanted: readonly string[],
): Promise<void> {
  await waitFor(
    `the bills to be ${wanted.join(', ')} in their snapshots`,
    () => readStatuses(admin, partnerOrgId, bills),
    (seen) => seen.every((status, index) => status === wanted[index]),
  );
}

async function readShown(admin: ApiClient, bill: SceneBill): Promise<string> {
  const { partnerBillId, platformStationId, billYearMonth } = bill;
  const listed = await listAll<{ id: string; comparison: { shown: string } }>(
    admin,
    `partner-bills?platformStationId=${platformStationId}&billYearMonth=${billYearMonth}`,
  );
  return listed.find(({ id }) => id === partnerBillId)!.comparison.shown;
}
