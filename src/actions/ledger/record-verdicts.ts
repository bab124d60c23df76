/**
 * Records verdicts: that bills are verified or unqualified. This changes what is payable, so it also refreshes the
 * bills' accounts (DEC-8).
 */

import type { DifferenceOfBill } from '../../store/ledger/difference-of-bill.ts';
import { type VerdictToWrite, writeVerdicts } from '../../store/ledger/verifications.ts';
import type { Transaction } from '../../store/transaction.ts';
import { announceRejections } from '../events/announce.ts';
import { refreshAccounts } from './refresh-accounts.ts';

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
  await writeVerdicts(tx, verdicts, origin === 'AUDIT' ? 'AUDIT' : 'CLERK');
  await announceRejections(tx, verdicts);
  const taskCodes: string[] = [];
  for (const [partnerOrgId, ofPartner] of Map.groupBy(verdicts, (verdict) => verdict.partnerOrgId))
    taskCodes.push(...(await refreshAccounts(tx, origin, partnerOrgId, ofPartner)));
  return taskCodes;
}
