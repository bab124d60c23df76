/** Keeps a file with account numbers out of a database that could not encrypt it (PYE-4). */
import { isFinalRefusal } from '../../errors/errors.ts';
import { openTemporaryFile } from '../../files/file-bytes.ts';
import { readTable, TABLE_LIMITS, tooManyBytes } from '../../files/read-table.ts';
import type { TableColumn } from '../../files/table.ts';
import { listAssignments } from '../../store/imports/import-files.ts';
import type { Store } from '../../store/store.ts';
import { noSecretKey } from '../payees/refusals.ts';
import type { ImportKind } from './import-kind.ts';

type Content = AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

/** While a required column is missing, the reader stops after the headings and their samples. */
const NEVER_THERE: TableColumn = {
  kind: 'text',
  heading: { en: 'Only the headings are read', zh: '仅读取标题' },
  required: true,
};

/**
 * Yields the content unchanged. Without a key, it first holds the whole file back and looks at its headings.
 * @throws RefusedError before the first byte, if the kind needs a key for the file's columns
 */
export async function* refuseWithoutKey(
  store: Store,
  { name: kind, columns, needsKey }: ImportKind,
  partnerOrgId: string,
  content: Content,
): AsyncGenerator<Uint8Array> {
  if (needsKey === undefined || store.secretKeys.length > 0) return yield* content;
  await using file = await openTemporaryFile();
  let bytes = 0;
  for await (const chunk of content) {
    bytes += chunk.length;
    if (bytes > TABLE_LIMITS.bytesMax) throw tooManyBytes();
    await file.appendFile(chunk);
  }
  const remembered = await listAssignments(store, { kind, partnerOrgId });
  // The check refuses an unreadable file, and says why.
  await using table = await readTable(
    { file },
    { ...columns, neverThere: NEVER_THERE },
    { remembered },
  ).catch((error) => (isFinalRefusal(error) ? null : Promise.reject(error)));
  const { columns: read = [], ambiguous = [] } = table?.layout ?? {};
  // A column that several headings mean is not read yet, so it has no samples. Its headings stand in for them.
  const doubled = ambiguous.map(({ name, headings }) => ({ name, heading: name, samples: headings }));
  if (needsKey([...read, ...doubled])) throw noSecretKey();
  yield* file.createReadStream({ start: 0, autoClose: false });
}
