/**
 * Renews the stored results of the bills that releases up to 0.5.0 have written. For these bills, a deduction used to
 * count although nobody had accepted it (OWE-16). The job repeats their proposal checks, lets the inbox ask about their
 * undecided deductions, and marks their owners' accounts for calculation. It changes no verdict.
 *
 * It also fills the bills' empty column. So an interrupted run skips the converted stations, and a process of 0.7.0
 * calculates the same amounts during a rolling upgrade.
 *
 * Protected by: the guards of the platform stations.
 */
import { listUnaccepted } from '../../../domain/ledger/earnings.ts';
import { ourBillOf, type RoofBooks } from '../../../domain/owed/roof-books.ts';
import { convertOnce } from '../../../engine/scheduler/convert-once.ts';
import type { BackgroundJob } from '../../../engine/scheduler/scheduler.ts';
import { askVerdictsAgain } from '../../../store/ledger/chosen-sides.ts';
import {
  listPartnersThatHadProposals,
  listUnconvertedBills,
  storeNothingAccepted,
} from '../../../store/ledger/unconverted-bills.ts';
import { readRoofs } from '../../../store/owed/roofs.ts';
import { listStationsOfWalk } from '../../../store/owed/stale-stations.ts';
import type { Store } from '../../../store/store.ts';
import { lockGuards, platformStationGuard } from '../../../store/tasks/guards.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { afterConversion } from '../after-change.ts';

const STATIONS_AT_ONCE = 50;

export function convertAcceptedAmounts(): BackgroundJob {
  return convertOnce('convert-accepted-amounts', async (store, stopping) => {
    for (const partnerOrgId of await listPartnersThatHadProposals(store))
      await convertPartner(store, partnerOrgId, stopping);
  });
}

async function convertPartner(store: Store, partnerOrgId: string, stopping: AbortSignal): Promise<void> {
  for (let reached = '0'; ;) {
    stopping.throwIfAborted();
    const walk = { cause: 'TERMS', subjectId: partnerOrgId, reached } as const;
    const next = await listStationsOfWalk(store, walk, STATIONS_AT_ONCE);
    if (next.length === 0) return;
    const stationIds = next.map(({ stationId }) => stationId);
    await store.transaction('convert accepted amounts', (tx) =>
      convertStations(tx, partnerOrgId, stationIds),
    );
    reached = next.at(-1)!.reached;
  }
}

async function convertStations(
  tx: Transaction,
  partnerOrgId: string,
  stationIds: readonly string[],
): Promise<void> {
  const bills = await listUnconvertedBills(tx, partnerOrgId, stationIds);
  if (bills.length === 0) return;
  const changedIds = [...new Set(bills.map(({ platformStationId }) => platformStationId))];
  await lockGuards(
    tx,
    changedIds.map((id) => ({ key: platformStationGuard(id) })),
  );
  await storeNothingAccepted(
    tx,
    bills.map(({ partnerBillId }) => partnerBillId),
  );
  await askVerdictsAgain(tx, [...(await readRoofs(tx, changedIds)).values()].flatMap(listUndecidedBillIds));
  await afterConversion(tx, bills);
}

function listUndecidedBillIds(books: RoofBooks): string[] {
  return books.bills
    .filter(
      (bill) => bill.verdict === 'NOT_VERIFIED' && listUnaccepted(bill, ourBillOf(books, bill)).length > 0,
    )
    .map(({ partnerBillId }) => partnerBillId);
}
