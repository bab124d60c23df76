/** Calculates and stores the accounts of marked stations (OWE-8). It skips those whose guards are locked. */
import { listSettledMonths, type RoofBooks } from '../../domain/owed/roof-books.ts';
import { listDifferencesOfBills } from '../../store/ledger/difference-of-bill.ts';
import { clearMarks, lockStaleStations } from '../../store/owed/stale-stations.ts';
import { storeOwnerAccounts } from '../../store/owed/stored-accounts.ts';
import type { Transaction } from '../../store/transaction.ts';
import { recheck } from '../ledger/recheck-stations.ts';
import { bookBillsAtEnd } from '../statements/book-bills.ts';

/** @returns the stations that were marked and free */
export async function renewStations(tx: Transaction, stationIds: readonly string[]): Promise<string[]> {
  const changed = await lockStaleStations(tx, stationIds);
  const ids = [...changed.keys()];
  if (ids.length === 0) return [];
  const roofs = await storeOwnerAccounts(tx, ids, changed);
  await clearMarks(tx, ids);
  // A change at one partner can end the need for a raise at another. If a bill changes, it marks its station again.
  await recheck(
    tx,
    [...roofs].flatMap(([stationId, { bills }]) =>
      bills
        .filter(({ raisedTo }) => raisedTo !== null)
        .map(({ partnerOrgId }) => ({ partnerOrgId, platformStationId: stationId })),
    ),
  );
  await bookSettledMoney(tx, roofs);
  return ids;
}

/** A decision books its own refund or write-off. This is for those that an earlier release has approved (STM-9). */
async function bookSettledMoney(tx: Transaction, roofs: ReadonlyMap<string, RoofBooks>): Promise<void> {
  const months = [...roofs].flatMap(([platformStationId, { decisions }]) =>
    decisions
      .flatMap(listSettledMonths)
      .map(({ partnerOrgId, month }) => ({ partnerOrgId, platformStationId, billYearMonth: month })),
  );
  for (const [partnerOrgId, own] of Map.groupBy(months, (one) => one.partnerOrgId))
    bookBillsAtEnd(
      tx,
      (await listDifferencesOfBills(tx, partnerOrgId, own)).map(({ diffId }) => diffId),
    );
}
