/** Reduces write-offs after a month's paid amount has fallen, or its worth has risen (OVP-5). The caller holds the guards. */
import { entriesReducingWriteOff } from '../../../domain/payments/overpayments/overpayment.ts';
import type { Transaction } from '../../transaction.ts';
import type { PartnerMonth } from '../results/paid-amounts.ts';
import { insertEntries, listWrittenOffBills } from './settlements.ts';
import { listSettlingBills } from './settling-bills.ts';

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
