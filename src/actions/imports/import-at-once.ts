/** Does an import's work in the caller's own process, for callers that wait for the result. */

import type { LongWork } from '../../engine/stage-handler.ts';
import { beginCheck, lockImport, type StoredImport } from '../../store/imports/imports.ts';
import { deleteImport, removeOldImports } from '../../store/imports/old-imports.ts';
import type { Store } from '../../store/store.ts';
import { checkImport } from './check-import.ts';
import { receiveImport, type Upload } from './receive-import.ts';
import { mergeChoices, startWith } from './request-import.ts';
import { pushImport, writeNextRows } from './run-import.ts';

/**
 * Keeps and checks a file. If the process dies meanwhile, no import is ever shown.
 * @returns the id of the import
 * @throws RefusedError if the whole file is refused; then nothing is kept
 */
export async function checkAtOnce(store: Store, upload: Upload): Promise<string> {
  const importId = await receiveImport(store, upload);
  await beginCheck(store, importId, 0, await mergeChoices(store, await getImport(store, importId), {}));
  const refused = await checkImport(withoutTask(store), await getImport(store, importId));
  if (refused !== null) {
    await deleteImport(store, importId);
    throw refused;
  }
  await removeOldImports(store);
  return importId;
}

/**
 * Checks a file and writes its rows, without a task: after a crash, the file must be imported again.
 * @returns the id of the import
 * @throws RefusedError
 */
export async function importAtOnce(store: Store, upload: Upload, reason: string | null): Promise<string> {
  const { kind, importer } = upload;
  const importId = await checkAtOnce(store, upload);
  await startWith(store, { importId, importer, reason }, async () => {});
  if ('push' in kind) await pushImport(withoutTask(store), await getImport(store, importId), kind);
  else {
    const step = () =>
      store.transaction('write import', async (tx) =>
        writeNextRows(tx, (await lockImport(tx, importId))!, kind),
      );
    while ((await step()) !== null);
  }
  return importId;
}

async function getImport(store: Store, importId: string): Promise<StoredImport> {
  return (await lockImport(store, importId))!;
}

function withoutTask(store: Store): LongWork {
  const { signal } = new AbortController();
  return { store, signal, transaction: (name, work) => store.transaction(name, work) };
}
