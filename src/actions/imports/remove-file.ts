/** Removes the stored file of an import for good. Its totals and masked receipts stay (SEC-4). */

import { maskCardNumbers } from '../../domain/masked.ts';
import { recordOperation } from '../../store/audit/operation-audit.ts';
import { deletePieces } from '../../store/imports/import-files.ts';
import { showImport } from '../../store/imports/import-lists.ts';
import { recordFileRemoved } from '../../store/imports/import-secrets.ts';
import { lockImport } from '../../store/imports/imports.ts';
import type { Store } from '../../store/store.ts';
import type { Transaction } from '../../store/transaction.ts';
import { KINDS } from './kinds.ts';
import { maskOlderImport } from './mask-older-import.ts';
import { fileInUse, fileNotKept, noSuchImport } from './refusals.ts';
import { removePrivateCells } from './reseal-import.ts';
import { withoutPrivateSamples } from './samples.ts';

/** A second request changes nothing. @throws RefusedError */
export async function removeImportFile(
  store: Store,
  importId: string,
  author: { readonly actor: string; readonly reason: string | null },
): Promise<void> {
  await store.transaction('remove import file', async (tx) => {
    const stored = await lockImport(tx, importId);
    if (stored === null) throw noSuchImport(importId);
    if (stored.fileRemovedBy !== null) return;
    if (stored.fileBytes === null) throw fileNotKept();
    if (await isFileInUse(tx, importId)) throw fileInUse();
    const { kind, layout, fileName } = stored;
    await deletePieces(tx, importId);
    await recordFileRemoved(tx, importId, author.actor, layout && withoutPrivateSamples(kind, layout));
    const after = { importKind: kind, fileName: fileName && maskCardNumbers(fileName) };
    await recordOperation(tx, {
      ...author,
      action: 'IMPORT_FILE_REMOVE',
      target: importId,
      before: null,
      after,
    });
  });
  // The receipts of an earlier release repeat every cell of the file.
  await maskOlderImport(store, importId);
  await removePrivateCells(store, importId);
}

/** A check reads the file. A push reads it again, also when its stopped task is resumed. */
async function isFileInUse(tx: Transaction, importId: string): Promise<boolean> {
  const shown = await showImport(tx, importId);
  if (shown === null) throw noSuchImport(importId);
  const isPushing = 'push' in KINDS[shown.kind] && shown.startTime !== null && shown.endTime === null;
  return isPushing || shown.state === 'CHECKING';
}
