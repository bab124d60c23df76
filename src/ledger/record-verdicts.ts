/** Records that bills are verified or unqualified. A verdict changes what is payable, so a refresh follows (DEC-8). */
import { type VerdictToWrite, writeVerdicts } from '../store/bills/verifications.ts';
import type { DifferenceOfBill } from '../store/payments/payment-facts.ts';
import type { Transaction } from '../store/transaction.ts';
import { refreshAccounts } from './refresh-accounts.ts';

type Verdict = VerdictToWrite & DifferenceOfBill & { readonly partnerOrgId: string };

/**
 * The caller holds the guards of the platform stations.
 * @returns the codes of the tasks that refresh the accounts
 */
export async function recordVerdicts(
  tx: Transaction,
  origin: 'VERIFICATION' | 'AUDIT',
  verdicts: readonly Verdict[],
): Promise<string[]> {
  await writeVerdicts(tx, verdicts);
  const taskCodes: string[] = [];
  for (const [partnerOrgId, own] of Map.groupBy(verdicts, (verdict) => verdict.partnerOrgId))
    taskCodes.push(...(await refreshAccounts(tx, origin, partnerOrgId, own)));
  return taskCodes;
}
