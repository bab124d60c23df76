/** Reads the purpose texts with which transfers went to the bank (TRF-9). */
import type { Db } from '../db.ts';
import { PaymentTransfer } from '../entities/payment-batch.ts';
import { alias, pick, sql } from '../statement.ts';

const transfer = alias(PaymentTransfer);

/** @returns by payment reference. A line of a payment list without a transfer has no entry. */
export async function readPurposes(db: Db, references: readonly string[]): Promise<Map<string, string>> {
  if (references.length === 0) return new Map();
  const rows = await db.many(
    sql`SELECT ${pick(transfer, 'reference', 'purpose')} FROM ${transfer.by('uk_transfer_reference')}
         WHERE ${transfer.reference} IN (${references})`,
  );
  return new Map(rows.map(({ reference, purpose }) => [reference, purpose]));
}
