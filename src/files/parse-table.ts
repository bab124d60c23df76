/** Recognises the format of a file by its content, never by its name, and reads its table (FIL-1). */
import { RefusedError } from '../errors/errors.ts';
import type { FileBytes } from './file-bytes.ts';
import { FormBuilder } from './form-builder.ts';
import { readCsv } from './formats/csv.ts';
import { findEncoding, textOf } from './formats/encoding.ts';
import { HeadingMatcher } from './headings.ts';
import type { ReadOptions, TableColumns, TableLayout, TableLimits } from './table.ts';
import { TableBuilder, type TableIndex } from './table-builder.ts';
import { unreadable } from './table-refusals.ts';
import { UpperRowsBuilder } from './upper-rows.ts';

/** A request to read a table. It can be sent to a thread. */
export interface ParseRequest {
  readonly columns: TableColumns;
  readonly assigned: Pick<ReadOptions, 'assignments' | 'remembered'>;
  readonly answers?: ReadOptions['answers'];
  readonly charset: string | undefined;
  readonly refuseShortRows: boolean;
  readonly acceptNoRows: boolean;
  readonly limits: TableLimits;
  /** Only the upper `limits.rowsMax` rows are wanted, as they stand: those of a form, or those of several sheets. */
  readonly only?: 'form' | 'upper-rows';
}

export interface ParseOutput {
  storeGroup(json: string): void;
  /** Called for each piece of the file. */
  onProgress(rowCount: number): void;
  /** An empty temporary file. Only XLSX needs it. */
  readonly scratchFd?: number;
}

type Source = Pick<TableLayout, 'format' | 'encoding'>;

/** A zip file, or a compound file: the old XLS format, and XLSX with a password. */
export function findWorkbookFormat(file: FileBytes): 'xlsx' | 'xls' | null {
  const start = file.read(0, 8).toString('hex');
  return start.startsWith('504b0304') ? 'xlsx' : start === 'd0cf11e0a1b11ae1' ? 'xls' : null;
}

export async function findFormat(file: FileBytes, charset: string | undefined): Promise<Source> {
  const format = findWorkbookFormat(file);
  if (format !== null) return { format, encoding: null };
  if (/^(%PDF-|MIME-Version:|\{\\rtf)/.test(file.read(0, 16).toString('latin1'))) throw unreadable();
  const encoding = await findEncoding(file, charset);
  const [start = ''] = textOf(file, encoding, () => {});
  if (!/^\s*<[?!a-z]/i.test(start)) return { format: 'csv', encoding };
  if (/<(\w+:)?Workbook[\s>]/.test(start) && !/<html/i.test(start)) return { format: 'xml', encoding };
  return {
    format: /<(\?xml|!doctype|html|head|meta|body|style|table|div)\b/i.test(start) ? 'html' : 'csv',
    encoding,
  };
}

/** @throws RefusedError */
export async function parseTable(
  file: FileBytes,
  request: ParseRequest,
  output: ParseOutput,
): Promise<TableIndex> {
  const { limits, refuseShortRows, acceptNoRows } = request;
  const matcher = new HeadingMatcher(request.columns, request.assigned);
  const textLengthMax = Math.min(200_000_000, 20_000_000 + 50 * file.size);
  const source = await findFormat(file, request.charset);
  const builder = request.only
    ? new (request.only === 'form' ? FormBuilder : UpperRowsBuilder)(limits.rowsMax, output.storeGroup)
    : new TableBuilder({
        matcher,
        limits,
        refuseShortRows,
        encoding: source.encoding,
        acceptNoRows,
        answers: request.answers ?? {},
        textLengthMax,
        storeGroup: output.storeGroup,
      });
  const onChunk = () => output.onProgress(builder.rowCount);
  const text = () => textOf(file, source.encoding!, onChunk);
  // A form may have no headings. The right delimiter then sets its example account apart.
  const countKnown = (cells: readonly string[]) =>
    request.only === 'form' ? Number(cells.some((cell) => /^\d{16,}$/.test(cell))) : matcher.count(cells);
  // The libraries of a format are loaded only when it is needed, because each thread loads them anew.
  switch (source.format) {
    case 'csv':
      readCsv(text(), builder, limits.cellLengthMax, countKnown);
      break;
    case 'html':
      await (await import('./formats/html.ts')).readHtml(text(), builder, limits.cellLengthMax);
      break;
    case 'xml':
      await (await import('./formats/spreadsheet-xml.ts')).readSpreadsheetXml(
        text(),
        builder,
        limits.cellLengthMax,
      );
      break;
    case 'xls': {
      const { readXls } = await import('./formats/xls.ts');
      await refuseIfDamaged(async () => readXls(file, builder));
      break;
    }
    case 'xlsx': {
      const [{ openZip }, { readXlsx }] = await Promise.all([
        import('./formats/zip-parts.ts'),
        import('./formats/xlsx.ts'),
      ]);
      await refuseIfDamaged(async () =>
        readXlsx(await openZip(file, limits.unzippedBytesMax, onChunk), builder, limits, output.scratchFd!),
      );
    }
  }
  return builder.finish(source);
}

/** The libraries report damage with plain errors. An error of the system, such as a full disk, is not the file's fault. */
async function refuseIfDamaged(read: () => Promise<void>): Promise<void> {
  try {
    await read();
  } catch (error) {
    throw error instanceof RefusedError || (error instanceof Error && 'syscall' in error)
      ? error
      : unreadable();
  }
}
