/**
 * A file row or API event about a transfer is stored as one bank result (a "share") for each of the transfer's bills.
 * These functions find the shares that belong together (TRF-7).
 */
import { moneyText, sumOf } from '../../../domain/money.ts';
import type { Db } from '../../../store/db.ts';
import {
  listLinesByReference,
  readTransferReferences,
} from '../../../store/payments/lists/payment-list-lines.ts';
import { listBankResultsBy, type StoredBankResult } from '../../../store/payments/results/bank-results.ts';
import { wholeEventOf } from './resolve-references.ts';

/**
 * A key that is equal for all bank results ("shares") into which one file row or API event was divided, one for each
 * bill of its transfer, as long as they have the same status.
 */
export function rowKeyOf(bankResult: StoredBankResult): string {
  const { id, fileDigest, fileRow, eventId, outcome, status, wholeAmount, platformStationId } = bankResult;
  if (wholeAmount === null) return id;
  return [
    platformStationId,
    fileDigest,
    fileRow,
    eventId && wholeEventOf(eventId),
    outcome,
    status,
    wholeAmount,
  ].join();
}

/** Merges the shares of a row: returns the first share, with the total amount of all shares. */
export function joinShares(shares: readonly StoredBankResult[]): StoredBankResult {
  const first = shares[0]!;
  return { ...first, amount: first.amount && moneyText(sumOf(shares.map((one) => one.amount))) };
}

/** The ids of these results' order bills, and of the other order bills in the same transfers. */
export async function listBillsOfTransfers(
  db: Db,
  bankResults: readonly StoredBankResult[],
): Promise<string[]> {
  const own = bankResults.flatMap(({ orderBillId }) => orderBillId ?? []);
  const references = await readTransferReferences(db, own);
  const lines = [...(await listLinesByReference(db, [...references.values()])).values()].flat();
  return [...new Set([...own, ...lines.map(({ orderBillId }) => orderBillId)])];
}

/** @returns the given ids, and the ids of the other shares of the same rows or events */
export async function withOtherMonths(db: Db, ids: readonly string[]): Promise<string[]> {
  const shares = (await listBankResultsBy(db, 'id', ids)).filter(({ wholeAmount }) => wholeAmount !== null);
  const keys = new Set(shares.map(rowKeyOf));
  const all = await listBankResultsBy(db, 'orderBillId', await listBillsOfTransfers(db, shares));
  return [...new Set([...ids, ...all.flatMap((one) => (keys.has(rowKeyOf(one)) ? one.id : []))])];
}
