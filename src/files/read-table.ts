/**
 * Reads the table in a file that a person or a partner sends: CSV, XLSX, XLS, or HTML or XML named XLS
 * (docs/clerks/reference/file-formats.md).
 *
 * The formats (`formats/`) deliver rows of cells. `sheet-reader.ts` finds the headings and reads the rows below them,
 * and `table-builder.ts` joins the sheets. The whole file is checked before the caller gets a row.
 *
 * A small CSV file is read on the spot. Every other file is read in a worker with limits on time and memory, so
 * that no file can block or crash the server; its rows wait in a temporary file (FIL-9).
 */

import { type FileHandle, open } from 'node:fs/promises';
import PQueue from 'p-queue';
import { bytesInMemory, bytesOnDisk } from './file-bytes.ts';
import type { FormSheet } from './form-builder.ts';
import { HeadingMatcher } from './headings.ts';
import { findFormat, findWorkbookFormat, type ParseRequest, parseTable } from './parse-table.ts';
import { runWorker } from './run-worker.ts';
import type { StoredRow } from './sheet-reader.ts';
import type { FileTable, ReadOptions, RowFault, Table, TableColumns, TableLayout } from './table.ts';
import { TableBuilder, type TableIndex } from './table-builder.ts';
import { headingsMissing, headingTwice, noFile, TABLE_LIMITS, tooManyBytes } from './table-refusals.ts';
import { appendToTemporaryFile, openTemporaryFile, orStorageUnavailable } from './temporary-file.ts';
import type { UpperRows } from './upper-rows.ts';

export { normaliseHeading } from './headings.ts';
export { TABLE_LIMITS, tooManyBytes } from './table-refusals.ts';

export type TableSource =
  { readonly path: string } | { readonly file: FileHandle } | { readonly bytes: Uint8Array };

const ON_THE_SPOT_BYTES_MAX = 64 * 1024;
const SMALL_BYTES_MAX = 2 ** 20;

/** Each worker needs memory, so few run at once. Small files have their own queue, and never wait for large ones. */
const QUEUES = { small: new PQueue({ concurrency: 2 }), large: new PQueue({ concurrency: 2 }) };

/** Where the groups of rows are kept. */
interface StoredRows {
  readonly index: TableIndex;
  readGroup(no: number): Promise<string>;
  close(): Promise<void>;
}

/**
 * The caller must dispose of the table. The file at `path` is not needed once the table is returned.
 * @throws RefusedError that says what to change about the file; the reason of `options.signal`
 */
export async function readTable<Name extends string>(
  source: TableSource,
  columns: TableColumns<Name>,
  options: ReadOptions = {},
): Promise<FileTable<Name>> {
  options.signal?.throwIfAborted();
  const {
    assignments = {},
    remembered = {},
    charset,
    refuseShortRows = false,
    acceptNoRows = false,
  } = options;
  const request = {
    columns,
    assigned: { assignments, remembered },
    answers: options.answers,
    charset,
    refuseShortRows,
    acceptNoRows,
    limits: { ...TABLE_LIMITS, ...options.limits },
  };
  return tableOf(await readSource(source, request, options), Object.keys(columns) as Name[]);
}

const PLAIN = { columns: {}, assigned: {}, charset: undefined, refuseShortRows: false, acceptNoRows: true };

/** @param columns those that the file may have; they only help to find the delimiter @throws RefusedError */
export async function readUpperRows(
  source: TableSource,
  columns: TableColumns,
  rowsMax: number,
): Promise<UpperRows> {
  const limits = { ...TABLE_LIMITS, rowsMax };
  const { readGroup, close } = await readSource(
    source,
    { ...PLAIN, columns, limits, only: 'upper-rows' },
    {},
  );
  return JSON.parse(await readGroup(0).finally(close));
}

/** Shows how a file's headings would be read. The format in its layout says nothing. @throws RefusedError */
export async function tableOfUpperRows(
  { sheets }: UpperRows,
  columns: TableColumns,
  { assignments = {}, remembered = {}, answers = {} }: ReadOptions,
): Promise<FileTable> {
  const groups: string[] = [];
  const builder = new TableBuilder({
    encoding: null,
    ...PLAIN,
    matcher: new HeadingMatcher(columns, { assignments, remembered }),
    limits: TABLE_LIMITS,
    answers,
    textLengthMax: Infinity,
    storeGroup: (json) => groups.push(json),
  });
  for (const [at, rows] of sheets.entries()) {
    builder.beginSheet({ name: `Sheet${at + 1}` });
    for (const row of rows) builder.addRow(row);
  }
  const index = builder.finish({ format: 'xlsx', encoding: null });
  return tableOf(
    { index, readGroup: async (no) => groups[no]!, close: async () => {} },
    Object.keys(columns),
  );
}

/** Reads the upper rows of an empty form. @throws RefusedError */
export async function readForm(
  bytes: Uint8Array,
  rowsMax: number,
): Promise<FormSheet & Pick<TableLayout, 'format' | 'encoding'>> {
  const limits = { ...TABLE_LIMITS, rowsMax, bytesMax: SMALL_BYTES_MAX };
  const { index, readGroup, close } = await readSource({ bytes }, { ...PLAIN, limits, only: 'form' }, {});
  const { format, encoding } = index.layout;
  return { ...JSON.parse(await readGroup(0).finally(close)), format, encoding };
}

/**
 * For callers that cannot let a person assign the headings.
 * @throws RefusedError if a column is missing or there twice, or if none was recognised
 */
export function requireColumns<Name extends string>(
  { layout }: Pick<Table<Name>, 'layout'>,
  columns: TableColumns<Name>,
): void {
  const [twice] = layout.ambiguous ?? [];
  if (twice !== undefined) throw headingTwice(columns[twice.name].heading, twice.headings);
  const unknown = layout.columns.filter(({ name }) => name === null).map(({ heading }) => heading);
  if (layout.missing.length === 0 && unknown.length < layout.columns.length) return;
  const names = layout.missing.length > 0 ? layout.missing : (Object.keys(columns) as Name[]);
  throw headingsMissing(
    names.map((name) => columns[name].heading),
    unknown,
  );
}

async function readSource(
  source: TableSource,
  request: ParseRequest,
  options: ReadOptions,
): Promise<StoredRows> {
  await using opened = 'path' in source ? await open(source.path) : null;
  const given = 'file' in source ? source.file : opened;
  const size = 'bytes' in source ? source.bytes.length : (await given!.stat()).size;
  if (size === 0) throw noFile();
  if (size > request.limits.bytesMax) throw tooManyBytes(request.limits.bytesMax);
  if (size <= ON_THE_SPOT_BYTES_MAX) {
    const file = 'bytes' in source ? bytesInMemory(source.bytes) : bytesOnDisk(given!.fd, size);
    if ((await findFormat(file, request.charset)).format === 'csv') {
      const groups: string[] = [];
      const index = await parseTable(file, request, {
        storeGroup: (json) => groups.push(json),
        onProgress() {},
      });
      options.onProgress?.(index.rowCount);
      return { index, readGroup: async (no) => groups[no]!, close: async () => {} };
    }
  }
  const read = async () => {
    await using copy = 'bytes' in source ? await openTemporaryFile(options.temporaryDir) : null;
    if ('bytes' in source) await appendToTemporaryFile(copy!, source.bytes);
    return await readInWorker((given ?? copy)!, size, request, options);
  };
  let reading: Promise<StoredRows> | undefined;
  // After an abort the queue rejects at once. But a worker that has started must end before its file is closed.
  return await QUEUES[size <= SMALL_BYTES_MAX ? 'small' : 'large']
    .add(() => (reading = read()), { signal: options.signal })
    .catch((reason: unknown) => reading ?? Promise.reject(reason));
}

async function readInWorker(
  file: FileHandle,
  size: number,
  request: ParseRequest,
  options: ReadOptions,
): Promise<StoredRows> {
  await using scratch = await openTemporaryFile(options.temporaryDir);
  const rows = await openTemporaryFile(options.temporaryDir);
  try {
    const input = { request, size, fileFd: file.fd, rowsFd: rows.fd, scratchFd: scratch.fd };
    const { buffer: start } = await file.read(Buffer.alloc(8), 0, 8, 0);
    const isXls = findWorkbookFormat(bytesInMemory(start)) === 'xls';
    const { index, offsets } = await runWorker(input, isXls, options);
    options.onProgress?.(index.rowCount);
    const readGroup = async (no: number) => {
      const bytes = Buffer.allocUnsafe(offsets[no + 1]! - offsets[no]!);
      const { bytesRead } = await orStorageUnavailable(() => rows.read(bytes, 0, bytes.length, offsets[no]!));
      return bytes.toString('utf8', 0, bytesRead);
    };
    return { index, readGroup, close: () => rows.close() };
  } catch (error) {
    await rows.close();
    throw error;
  }
}

function tableOf<Name extends string>(
  { index, readGroup, close }: StoredRows,
  names: readonly Name[],
): FileTable<Name> {
  return {
    layout: index.layout as TableLayout<Name>,
    headingRow: index.headingRow,
    titles: index.titles,
    margins: index.margins,
    hasUnreadParts: index.hasUnreadParts,
    rowCount: index.rowCount,
    async *rows() {
      for (const { no, sheet, positions } of index.groups) {
        const stored: StoredRow[] = JSON.parse(await readGroup(no));
        yield stored.map(([rowNo, values, written, faults, rare]) => {
          const cells = {} as Record<Name, string | null>;
          for (const [at, name] of names.entries()) cells[name] = values[at] ?? null;
          const inLayout = positions.map((position) => written[position] ?? null);
          return {
            sheet,
            rowNo,
            cells,
            written: inLayout,
            faults: faults as RowFault<Name>[],
            ...rare,
            ...(rare?.comments && {
              comments: rare.comments.map(({ at, text }) => ({ at: nearestColumn(positions, at), text })),
            }),
          };
        });
      }
    },
    [Symbol.asyncDispose]: close,
  };
}

/** A comment may stand on an empty column, which the layout lacks. It then belongs to the column on its left. */
function nearestColumn(positions: readonly number[], position: number): number {
  const left = Math.max(...positions.filter((one) => one !== -1 && one <= position));
  return Math.max(0, positions.indexOf(left));
}
