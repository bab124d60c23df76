/** Compares the bills that a result file names with the batches in which they went to the bank (IMP-53). */
import { inSteps } from '../../../domain/in-steps.ts';
import { type AnsweredBatch, compareWithBatch } from '../../../domain/payments/results/answered-batches.ts';
import type { Db } from '../../../store/db.ts';
import {
  type BatchKey,
  listBatchesOfBills,
  listBillsByTransfer,
} from '../../../store/payments/lists/batches.ts';

const BILLS_AT_ONCE = 1000;

/**
 * The order is fixed, so that a second check gives an equal preview (IMP-22).
 * @param isBooked has each bill that the file has a row for; true if the row would book a result
 */
export async function listAnsweredBatches(
  db: Db,
  isBooked: ReadonlyMap<string, boolean>,
): Promise<AnsweredBatch[]> {
  const keys = new Map<string, BatchKey>();
  for (const ids of inSteps([...isBooked.keys()], BILLS_AT_ONCE))
    for (const key of await listBatchesOfBills(db, ids))
      keys.set(`${key.paymentOrderId} ${key.batchNo}`, key);
  const batches: AnsweredBatch[] = [];
  for (const name of [...keys.keys()].sort()) {
    const key = keys.get(name)!;
    batches.push({ ...key, ...compareWithBatch(await listBillsByTransfer(db, key), isBooked) });
  }
  return batches;
}
