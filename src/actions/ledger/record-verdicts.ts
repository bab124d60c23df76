/**
 * Records verdicts: that bills are verified or unqualified. This changes what is payable, so it also refreshes the
 * bills' accounts (DEC-8).
 */

import { readOurBills } from '../../store/ledger/chosen-sides.ts';
import { listBillsChangedByVerdict } from '../../store/ledger/counted-pre-rent.ts';
import type { DifferenceOfBill } from '../../store/ledger/difference-of-bill.ts';
import { type VerdictToWrite, writeVerdicts } from '../../store/ledger/verifications.ts';
import type { Transaction } from '../../store/transaction.ts';
import { announceRejections } from '../events/announce.ts';
import { afterBillChange } from './after-change.ts';

type Verdict = VerdictToWrite & DifferenceOfBill & { readonly partnerOrgId: string };

/**
 * The caller holds the guards of the platform stations.
 * @param origin the source of the verdicts: a clerk's verification, or the audit of a payment order
 * @returns the codes of the tasks for accounts that could not be refreshed at once
 */
export async function recordVerdicts(
  tx: Transaction,
  origin: 'VERIFICATION' | 'AUDIT',
  verdicts: readonly Verdict[],
): Promise<string[]> {
  const totals = await listStationsWithNewTotals(tx, verdicts);
  await writeVerdicts(tx, await withOurDeductions(tx, verdicts), origin === 'AUDIT' ? 'AUDIT' : 'CLERK');
  await announceRejections(tx, verdicts);
  return afterBillChange(tx, { origin, bills: verdicts, totals });
}

async function withOurDeductions(tx: Transaction, verdicts: readonly Verdict[]): Promise<Verdict[]> {
  const monthOf = ({ partnerOrgId, stationId, shareMonth }: Verdict) => ({
    partnerOrgId,
    platformStationId: stationId,
    billYearMonth: shareMonth,
  });
  const rejections = verdicts.filter((one) => one.partnerQueryStatus === 'UNQUALIFIED');
  const ourBillOf = await readOurBills(tx, rejections.map(monthOf));
  return verdicts.map((one) => {
    const ours = ourBillOf(monthOf(one));
    return { ...one, ourDeduction: ours?.delFlag === 0 ? ours.deduction : null };
  });
}

/** A verdict can change how much of a bill's pre-rent counts, and so hold or free the station's other bills (VER-19). */
async function listStationsWithNewTotals(
  tx: Transaction,
  verdicts: readonly Verdict[],
): Promise<{ platformStationId: string }[]> {
  const stationIds = new Set<string>();
  for (const [verdict, equal] of Map.groupBy(verdicts, (one) => one.partnerQueryStatus)) {
    const stationOf = new Map(equal.map(({ partnerBillId, stationId }) => [partnerBillId, stationId]));
    for (const id of await listBillsChangedByVerdict(tx, [...stationOf.keys()], verdict))
      stationIds.add(stationOf.get(id)!);
  }
  return [...stationIds].map((platformStationId) => ({ platformStationId }));
}
