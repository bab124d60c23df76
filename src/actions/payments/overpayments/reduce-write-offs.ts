/** Reduces write-offs after a month's paid amount has fallen, or its worth has risen (OVP-5). The caller holds the guards. */
import { entriesReducingWriteOff } from '../../../domain/payments/overpayments/overpayment.ts';
import { insertEntries, listWrittenOffBills } from '../../../store/payments/overpayments/settlements.ts';
import { listSettlingBills } from '../../../store/payments/overpayments/settling-bills.ts';
import type { PartnerMonth } from '../../../store/payments/results/paid-amounts.ts';
import type { Transaction } from '../../../store/transaction.ts';

export async function reduceWriteOffs(tx: Transaction, months: readonly PartnerMonth[]): Promise<void> {
  await reduceWriteOffsOfBills(tx, await listWrittenOffBills(tx, months));
}

export async function reduceWriteOffsOfBills(
  tx: Transaction,
  partnerBillIds: readonly string[],
): Promise<void> {
  const bills = await listSettlingBills(tx, partnerBillIds);
  await insertEntries(tx, null, bills.flatMap(entriesReducingWriteOff));
}
