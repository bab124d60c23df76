/** Reduces the write-offs of months whose paid amount has just fallen (OVP-5). The caller holds their guards. */
import { entriesAfterReversal } from '../../../domain/payments/overpayments/overpayment.ts';
import { insertEntries, listWrittenOffBills } from '../../../store/payments/overpayments/settlements.ts';
import { listSettlingBills } from '../../../store/payments/overpayments/settling-bills.ts';
import type { PartnerMonth } from '../../../store/payments/results/paid-amounts.ts';
import type { Transaction } from '../../../store/transaction.ts';

export async function reduceWriteOffs(tx: Transaction, months: readonly PartnerMonth[]): Promise<void> {
  const bills = await listSettlingBills(tx, await listWrittenOffBills(tx, months));
  await insertEntries(tx, null, bills.flatMap(entriesAfterReversal));
}
