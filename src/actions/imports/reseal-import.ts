/** Stores the file, the samples and the account numbers of one import under the first key (SEC-6). */
import { listPiecesNotUnder, resealPiece } from '../../store/imports/import-files.ts';
import { listRequests, replaceLayout, replaceRequests } from '../../store/imports/import-secrets.ts';
import { lockImport } from '../../store/imports/imports.ts';
import { resealNumber } from '../../store/payees/account-numbers.ts';
import { isSealedWith, type SecretKey } from '../../store/secret-box.ts';
import type { Store, Transaction } from '../../store/transaction.ts';
import { maskOlderImport } from './mask-older-import.ts';
import { maskOf, sealSamples } from './samples.ts';

const ROWS_PER_STEP = 500;

/** @returns whether it has changed anything @throws Failure `SECRET_KEY_MISSING` */
export async function resealImport(store: Store, importId: string): Promise<boolean> {
  const stored = await lockImport(store, importId);
  if (stored === null) return false;
  let hasChanged = stored.isMasked === 0;
  if (hasChanged) await maskOlderImport(store, importId);
  const [key] = store.secretKeys;
  if (key === undefined) return hasChanged;
  for (let after: number | null = maskOf(stored).hasAccounts ? 0 : null; after !== null; ) {
    const afterRowNo: number = after;
    const step = await store.transaction('encrypt import rows', (tx) =>
      resealNextRows(tx, importId, afterRowNo),
    );
    hasChanged ||= step.hasChanged;
    after = step.lastRowNo;
  }
  for (const pieceNo of await listPiecesNotUnder(store, importId, key)) {
    await resealPiece(store, importId, pieceNo);
    hasChanged = true;
  }
  return (
    (await store.transaction('encrypt import samples', (tx) => resealSamples(tx, importId, key))) ||
    hasChanged
  );
}

async function resealSamples(tx: Transaction, importId: string, key: SecretKey): Promise<boolean> {
  const stored = await lockImport(tx, importId);
  if (stored?.layout == null || stored.fileRemovedBy !== null || !maskOf(stored).hasPrivateColumns)
    return false;
  if (isSealedWith(key, stored.layout.sealedSamples ?? '')) return false;
  await replaceLayout(tx, importId, sealSamples(tx.secretKeys, stored, stored.layout));
  return true;
}

/** A kind keeps an account number in a field `sealedNumber`, anywhere in the request of its row. */
async function resealNextRows(
  tx: Transaction,
  importId: string,
  afterRowNo: number,
): Promise<{ readonly lastRowNo: number | null; readonly hasChanged: boolean }> {
  await lockImport(tx, importId);
  const rows = await listRequests(tx, importId, { afterRowNo, limit: ROWS_PER_STEP });
  const changed = rows.flatMap(({ rowNo, requested }) => {
    const resealed = JSON.stringify(requested, (name, value) =>
      name === 'sealedNumber' ? (resealNumber(tx.secretKeys, value)?.sealedNumber ?? value) : value,
    );
    return resealed === JSON.stringify(requested) ? [] : [{ rowNo, requested: JSON.parse(resealed) }];
  });
  await replaceRequests(tx, importId, changed);
  return { lastRowNo: rows.at(-1)?.rowNo ?? null, hasChanged: changed.length > 0 };
}
