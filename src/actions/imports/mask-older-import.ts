/** Masks the receipts and samples that an earlier release has stored in the clear (SEC-2). It can be repeated. */
import { isDeepStrictEqual } from 'node:util';
import type { FileMask, RowTexts } from '../../domain/imports/file-mask.ts';
import { maskBankText, maskCardNumbers, maskLongNumbers } from '../../domain/masked.ts';
import { listRowTexts, recordMasked, replaceRowTexts } from '../../store/imports/import-secrets.ts';
import { lockImport } from '../../store/imports/imports.ts';
import type { Store } from '../../store/store.ts';
import type { Transaction } from '../../store/transaction.ts';
import { maskOf, maskText, sealSamples, withoutPrivateSamples } from './samples.ts';

const ROWS_PER_STEP = 200;

type OlderRow = RowTexts & { readonly outcome: string; readonly partnerStationNo: string | null };

/** The same row with its private values masked. */
export function maskOlderRow<Row extends OlderRow>(mask: FileMask, row: Row): Row {
  const masked = mask.maskRow(row, mask.trustOfStored(row));
  const isChanged = masked.cells?.partnerStationNo !== row.cells?.partnerStationNo;
  const partnerStationNo = isChanged ? masked.cells!.partnerStationNo!.slice(0, 64) : row.partnerStationNo;
  return { ...row, ...masked, partnerStationNo };
}

export async function maskOlderImport(store: Store, importId: string): Promise<void> {
  for (let after: number | null = 0; after !== null;) {
    const afterRowNo: number = after;
    after = await store.transaction('mask older import', (tx) => maskNextRows(tx, importId, afterRowNo));
  }
}

/** @returns the number of the last row; null once the import is masked */
async function maskNextRows(tx: Transaction, importId: string, afterRowNo: number): Promise<number | null> {
  const stored = await lockImport(tx, importId);
  if (stored === null || stored.isMasked === 1) return null;
  const rows = await listRowTexts(tx, importId, { afterRowNo, limit: ROWS_PER_STEP });
  if (rows.length > 0) {
    const mask = maskOf(stored);
    const changed = rows
      .map((row) => ({ ...maskOlderRow(mask, row), requested: maskBankTexts(row.requested) }))
      .filter((row, at) => !isDeepStrictEqual(row, rows[at]));
    await replaceRowTexts(tx, importId, changed);
    return rows.at(-1)!.rowNo;
  }
  const { layout, refusal, fileName } = stored;
  await recordMasked(tx, importId, {
    layout:
      layout &&
      (stored.fileRemovedBy === null
        ? sealSamples(tx.secretKeys, stored, layout)
        : withoutPrivateSamples(stored.kind, { ...layout, notes: layout.notes.map(maskText) })),
    refusal: refusal && { ...refusal, message: maskText(refusal.message) },
    ignoredHeadings: stored.ignoredHeadings.map(maskLongNumbers),
    fileName: fileName && maskCardNumbers(fileName),
  });
  return null;
}

/** The requests of results and of earlier payments have the bank's words. */
function maskBankTexts(requested: unknown): unknown {
  return JSON.parse(JSON.stringify(requested), (name, value) =>
    typeof value === 'string' && (name === 'bankReason' || name === 'remark') ? maskBankText(value) : value,
  );
}
