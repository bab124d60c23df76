/** Finds the bills of a transfer, and the reports that one row or event has given for its months (TRF-7). */
import { moneyText, sumOf } from '../../../domain/money.ts';
import type { Db } from '../../../store/db.ts';
import {
  listLinesByReference,
  readTransferReferences,
} from '../../../store/payments/lists/payment-list-lines.ts';
import { listBankResultsBy, type StoredBankResult } from '../../../store/payments/results/bank-results.ts';
import { wholeEventOf } from './resolve-references.ts';

/** Equal for the shares of one row or event that are in the same place. */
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

/** The first share of a row, with the amount of all. */
export function joinShares(shares: readonly StoredBankResult[]): StoredBankResult {
  const first = shares[0]!;
  return { ...first, amount: first.amount && moneyText(sumOf(shares.map((one) => one.amount))) };
}

/** The order bills of these reports, and the others of their transfers. */
export async function listBillsOfTransfers(
  db: Db,
  bankResults: readonly StoredBankResult[],
): Promise<string[]> {
  const own = bankResults.flatMap(({ orderBillId }) => orderBillId ?? []);
  const references = await readTransferReferences(db, own);
  const lines = [...(await listLinesByReference(db, [...references.values()])).values()].flat();
  return [...new Set([...own, ...lines.map(({ orderBillId }) => orderBillId)])];
}

/** @returns the ids, and those of the other shares of their rows */
export async function withOtherMonths(db: Db, ids: readonly string[]): Promise<string[]> {
  const shares = (await listBankResultsBy(db, 'id', ids)).filter(({ wholeAmount }) => wholeAmount !== null);
  const keys = new Set(shares.map(rowKeyOf));
  const all = await listBankResultsBy(db, 'orderBillId', await listBillsOfTransfers(db, shares));
  return [...new Set([...ids, ...all.flatMap((one) => (keys.has(rowKeyOf(one)) ? one.id : []))])];
}
