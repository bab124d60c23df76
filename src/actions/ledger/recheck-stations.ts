/**
 * Repeats the check of proposals after a change that refreshes no bill by itself: an unmatched payment, an order or
 * a payment through another partner, an opening balance (AMT-4). Only bills whose result changes are refreshed.
 */

import { listStationsWithProposals, type PartnerStation } from '../../store/ledger/checked-stations.ts';
import { findPartnerTerms } from '../../store/ledger/difference-inputs.ts';
import { listDifferencesOfBills } from '../../store/ledger/difference-of-bill.ts';
import type { Transaction } from '../../store/transaction.ts';
import { checkStations, isOutdated } from './check-stations.ts';
import { refreshAccounts } from './refresh-accounts.ts';

/**
 * For all partners with proposals at these stations. The caller holds the stations' guards.
 * @param except a partner whose check is up to date
 */
export async function recheckStations(
  tx: Transaction,
  stations: readonly { readonly platformStationId: string }[],
  except: string | null = null,
): Promise<void> {
  if (stations.length > 0) await recheck(tx, await listStationsWithProposals(tx, stations, except));
}

/** The caller holds the stations' guards. */
export async function recheck(tx: Transaction, stations: readonly PartnerStation[]): Promise<void> {
  for (const [partnerOrgId, ofPartner] of Map.groupBy(stations, (one) => one.partnerOrgId)) {
    const terms = await findPartnerTerms(tx, partnerOrgId);
    if (terms?.paymentFlow !== 'ENABLED') continue;
    const bills = await checkStations(
      tx,
      terms,
      ofPartner.map(({ platformStationId }) => platformStationId),
      'open months',
    );
    const differences = await listDifferencesOfBills(
      tx,
      partnerOrgId,
      [...bills.values()].filter(isOutdated),
    );
    await refreshAccounts(tx, 'PROPOSALS', partnerOrgId, differences);
  }
}
