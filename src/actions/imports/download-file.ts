/**
 * Decides what a person gets of an uploaded file, and audits each download (SEC-3). Only the file has the private
 * values, so it is read again: for the masked copy, and for a clerk's refused rows.
 */
import type { FileMask } from '../../domain/imports/file-mask.ts';
import { maskCardNumbers } from '../../domain/masked.ts';
import { isFinalRefusal } from '../../errors/errors.ts';
import { recordOperation } from '../../store/audit/operation-audit.ts';
import type { StoredImport } from '../../store/imports/imports.ts';
import type { Store } from '../../store/store.ts';
import { type ImportTable, readImportTable, rowsAsWritten, trustOf } from './import-table.ts';
import { maskOf } from './samples.ts';

export type WrittenRow = readonly (string | null)[];

/** The table of a file without its private values. Titles, notes and unread sheets are left out. */
export interface MaskedCopy extends AsyncDisposable {
  /** Null if the file cannot be read as a table. */
  readonly headings: readonly string[] | null;
  readonly rows: AsyncIterator<readonly WrittenRow[]>;
}

/** @returns null if the whole file was read and has nothing to mask, so that anybody may get the original */
export async function openMaskedCopy(store: Store, stored: StoredImport): Promise<MaskedCopy | null> {
  await using resources = new AsyncDisposableStack();
  const table = resources.use(await readIfTable(store, stored));
  if (table === null) return { headings: null, rows: noRows(), async [Symbol.asyncDispose]() {} };
  // This release may read a column that was unread at the time of the import.
  const unread = new Set(stored.ignoredHeadings);
  const columns = table.layout.columns.map((one) => (unread.has(one.heading) ? { ...one, name: null } : one));
  const mask = maskOf({ kind: stored.kind, layout: { ...table.layout, columns } });
  if (!(await hasPrivateValues(table, mask))) return null;
  const kept = resources.move();
  async function* rows(read: ImportTable) {
    for await (const group of rowsAsWritten(stored, read))
      yield group.map(({ row, written }) => mask.maskWritten(written, trustOf(row, true)));
  }
  return {
    headings: table.layout.columns.map(({ heading }) => heading),
    rows: rows(table),
    [Symbol.asyncDispose]: () => kept.disposeAsync(),
  };
}

async function* noRows(): AsyncGenerator<WrittenRow[]> {}

async function readIfTable(store: Store, stored: StoredImport): Promise<ImportTable | null> {
  try {
    return await readImportTable(store, stored, {}, 'as-checked');
  } catch (error) {
    if (isFinalRefusal(error) && error.kind !== 'gone') return null;
    throw error;
  }
}

async function hasPrivateValues(table: ImportTable, mask: FileMask): Promise<boolean> {
  if (mask.hasPrivateColumns || table.hasUnreadParts) return true;
  for await (const group of table.rows())
    for (const row of group)
      if (mask.maskWritten(row.written, trustOf(row, true)).some((cell, at) => cell !== row.written[at]))
        return true;
  return false;
}

/** Gives a clerk the cells that receipts have only masked. The file is read when the first such row is asked for. */
export class OriginalRows implements AsyncDisposable {
  readonly #store: Store;
  readonly #stored: StoredImport;
  readonly #resources = new AsyncDisposableStack();
  #groups: ReturnType<typeof rowsAsWritten> | null = null;
  #group = new Map<number, WrittenRow>();
  #lastRowNo = 0;

  constructor(store: Store, stored: StoredImport) {
    this.#store = store;
    this.#stored = stored;
  }

  /** @param rowNo the number of the receipt; the calls must come in ascending order */
  async unmask(rowNo: number, masked: WrittenRow | null): Promise<WrittenRow | null> {
    if (!masked?.some((cell) => cell?.includes('****'))) return masked;
    this.#groups ??= rowsAsWritten(
      this.#stored,
      this.#resources.use(await readImportTable(this.#store, this.#stored, {}, 'as-checked')),
    );
    while (this.#lastRowNo < rowNo) {
      const { value: rows } = await this.#groups.next();
      if (rows === undefined) break;
      this.#group = new Map(rows.map((row) => [row.rowNo, row.written]));
      this.#lastRowNo = rows.at(-1)!.rowNo;
    }
    const original = this.#group.get(rowNo);
    // A later release may find other columns in the same file.
    return original?.length === masked.length ? original : masked;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#resources.disposeAsync();
  }
}

export interface Download {
  readonly action: 'IMPORT_FILE_DOWNLOAD' | 'IMPORT_REFUSED_DOWNLOAD';
  readonly actor: string;
  readonly isMasked: boolean;
}

/** Called before the first byte is sent. */
export function auditDownload(
  store: Store,
  { id, kind, fileName }: StoredImport,
  { action, actor, isMasked }: Download,
): Promise<void> {
  const after = { importKind: kind, fileName: fileName && maskCardNumbers(fileName), isMasked };
  return recordOperation(store, { actor, action, target: id, before: null, after, reason: null });
}
