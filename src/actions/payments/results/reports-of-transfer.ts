/** Finds the reports that one row or event has given for the other months of its transfer (TRF-7). */
import type { Db } from '../../../store/db.ts';
import {
  listLinesByReference,
  readTransferReferences,
} from '../../../store/payments/lists/payment-list-lines.ts';
import { listReportsBy, type StoredReport } from '../../../store/payments/results/reports.ts';
import { wholeEventOf } from './resolve-references.ts';

const keyOf = ({ fileDigest, fileRow, eventId, outcome, status, wholeAmount }: StoredReport): string =>
  [fileDigest, fileRow, eventId && wholeEventOf(eventId), outcome, status, wholeAmount].join();

/** @returns the ids, and those of such reports in the same place */
export async function withOtherMonths(db: Db, ids: readonly string[]): Promise<string[]> {
  const shares = (await listReportsBy(db, 'id', ids)).filter(({ wholeAmount }) => wholeAmount !== null);
  const references = await readTransferReferences(
    db,
    shares.flatMap(({ orderBillId }) => orderBillId ?? []),
  );
  const lines = [...(await listLinesByReference(db, [...references.values()])).values()].flat();
  const keys = new Set(shares.map(keyOf));
  const all = await listReportsBy(
    db,
    'orderBillId',
    lines.map(({ orderBillId }) => orderBillId),
  );
  return [...ids, ...all.flatMap((one) => (keys.has(keyOf(one)) ? one.id : []))];
}
