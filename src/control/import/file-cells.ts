/**
 * Reads the cells of an uploaded file as they are written in it: CSV, or the first sheet of an XLSX file. It runs in
 * its own thread (`file-thread.ts`), because a large or damaged file may take much time and memory.
 */
import { buffer } from 'node:stream/consumers';
import { type CsvError, parse } from 'csv-parse/sync';
import { InvalidInputError, InvalidSpreadsheetError, readSheet } from 'read-excel-file/node';
import { fromBufferPromise } from 'yauzl';
import { ZipFile } from 'yazl';
import type { Text } from '../../domain/text.ts';

/**
 * A number is the text from the file, because a float may have other digits. A date is `YYYY-MM-DDTHH:mm:ss` without a
 * zone. Null is an empty cell.
 */
export type FileCell = string | { readonly number: string } | { readonly date: string } | null;

export interface FileRefusal {
  readonly status: 413 | 415 | 422;
  readonly code: string;
  readonly detail: Text;
}

export type FileContent = { readonly rows: readonly (readonly FileCell[])[] } | FileRefusal;

/** A zip file can unpack to a thousand times its size. */
const UNZIPPED_BYTES_MAX = 80 * 2 ** 20;
/**
 * The library that reads sheets creates every row and column up to the last cell, so a single distant cell could fill
 * the memory. This finds cells from column AAA or row 100000 on, and row numbers that no sheet has:
 * `<c r="AAA1">`, `<c r="A100000">`, `<row r="10000000">`.
 */
const OUT_OF_RANGE_CELL =
  /<(?:\w+:)?(?:row\s[^>]*?\br=["'][0-9]{8}|c\s[^>]*?\br=["'](?:[A-Z]{3}|[A-Z]+[0-9]{6}))/;
/**
 * The limit for all cells and their characters together. Cells can share one long text. The file and this thread keep
 * it only once, but the message to the main thread repeats it for each cell.
 */
const CELLS_SIZE_MAX = 20_000_000;
/** The first bytes of a zip file. An XLSX file is a zip file of XML documents. */
const ZIP_START = Buffer.from('PK\x03\x04');
/** The first bytes of files in the old XLS format, and of XLSX files with a password. */
const COMPOUND_FILE_START = Buffer.from('d0cf11e0a1b11ae1', 'hex');

export async function readFileCells(bytes: Buffer): Promise<FileContent> {
  if (bytes.subarray(0, ZIP_START.length).equals(ZIP_START)) return readXlsx(bytes);
  if (bytes.subarray(0, COMPOUND_FILE_START.length).equals(COMPOUND_FILE_START)) return NOT_READABLE;
  return readCsv(bytes);
}

const NOT_READABLE: FileRefusal = {
  status: 415,
  code: 'UNREADABLE_FILE',
  detail: {
    en: 'The file cannot be read. Save it as XLSX without a password, or as CSV, and upload it again.',
    zh: '无法读取该文件。请另存为不带密码的 XLSX 或 CSV 文件后重新上传。',
  },
};
const TOO_LARGE_UNZIPPED: FileRefusal = {
  status: 413,
  code: 'FILE_TOO_LARGE',
  detail: {
    en: 'The spreadsheet is too large. Copy the rows that you need into a new file.',
    zh: '表格内容过大。请将需要的行复制到新文件。',
  },
};

async function readXlsx(bytes: Buffer): Promise<FileContent> {
  const repacked = await repackWithin(bytes, UNZIPPED_BYTES_MAX).catch(() => NOT_READABLE);
  if (!Buffer.isBuffer(repacked)) return repacked;
  try {
    const rows = await readSheet(repacked, { parseNumber: (number) => ({ number }) });
    return withinSize(rows.map((cells) => cells.map(sheetCell)));
  } catch (error) {
    if (error instanceof InvalidInputError || error instanceof InvalidSpreadsheetError) return NOT_READABLE;
    throw error;
  }
}

function withinSize(rows: readonly (readonly FileCell[])[]): FileContent {
  let size = 0;
  for (const cells of rows) for (const cell of cells) size += typeof cell === 'string' ? cell.length + 1 : 1;
  return size > CELLS_SIZE_MAX ? TOO_LARGE_UNZIPPED : { rows };
}

/**
 * Makes a copy of the file that is safe for `readSheet`, which would unpack any amount of data. The XML parts are
 * unpacked here, up to `bytesMax`, and packed again without compression.
 */
async function repackWithin(bytes: Buffer, bytesMax: number): Promise<Buffer | FileRefusal> {
  const source = await fromBufferPromise(bytes, { lazyEntries: true });
  const result = new ZipFile();
  let unzippedBytes = 0;
  for await (const entry of source.eachEntry()) {
    if (!/\.(xml|rels)$/.test(entry.fileName)) continue;
    // The stream below fails if the entry is larger than it says.
    unzippedBytes += entry.uncompressedSize;
    if (unzippedBytes > bytesMax) return TOO_LARGE_UNZIPPED;
    const part = await buffer(await source.openReadStreamPromise(entry));
    const isSheet = entry.fileName.startsWith('xl/worksheets/');
    if (isSheet && OUT_OF_RANGE_CELL.test(part.toString('latin1'))) return TOO_LARGE_UNZIPPED;
    result.addBuffer(isSheet ? showErrors(part) : part, entry.fileName, { compress: false });
  }
  result.end();
  return buffer(result.outputStream);
}

/**
 * `readSheet` would read a formula's error, such as #N/A, as an empty cell. So the type of such cells is changed from
 * error to text: `<c t="e">` becomes `<c t="str">`. Latin-1 keeps every other byte as it is.
 */
function showErrors(sheet: Buffer): Buffer {
  const xml = sheet.toString('latin1');
  return Buffer.from(xml.replace(/(<(?:\w+:)?c\s[^>]*?\bt=)(["'])e\2/g, '$1$2str$2'), 'latin1');
}

function sheetCell(cell: unknown): FileCell {
  if (cell === null || cell === undefined) return null;
  // A number that is too large for the date format of its cell. The sheet shows it as #####.
  if (cell instanceof Date && Number.isNaN(cell.getTime())) return '#NUM!';
  if (cell instanceof Date) return { date: cell.toISOString().slice(0, 19) };
  // The only other objects are the `{ number }` that `parseNumber` has made.
  if (typeof cell === 'object') return cell as FileCell;
  return typeof cell === 'boolean' ? String(cell).toUpperCase() : cellText(String(cell));
}

/** @returns null for an empty cell */
function cellText(text: string): string | null {
  return text.toWellFormed().trim() || null;
}

function readCsv(bytes: Buffer): FileContent {
  const text = decode(bytes);
  // Only binary files, such as images, contain the character NUL.
  if (text === null || text.includes('\0')) return NOT_READABLE;
  const firstLine = text.split('\n', 1)[0]!;
  try {
    const rows: string[][] = parse(text, {
      delimiter: !firstLine.includes(',') && firstLine.includes('\t') ? '\t' : ',',
      relax_column_count: true,
    });
    return { rows: rows.map((cells) => cells.map(cellText)) };
  } catch (error) {
    return brokenCsv(error as CsvError);
  }
}

/**
 * On Chinese systems, Excel saves CSV as GB 18030, and as UTF-8 only on request. Its format "Unicode text" is UTF-16.
 * @returns null if the bytes are valid in none of these encodings
 */
function decode(bytes: Buffer): string | null {
  const isUtf16 = bytes[0] === 0xff && bytes[1] === 0xfe;
  for (const encoding of isUtf16 ? ['utf-16le'] : ['utf-8', 'gb18030']) {
    try {
      return new TextDecoder(encoding, { fatal: true }).decode(bytes);
    } catch {
      // Try the next encoding.
    }
  }
  return null;
}

function brokenCsv({ lines }: CsvError & { readonly lines?: number }): FileRefusal {
  const detail = {
    en: `Line ${lines ?? 1} of the file has a quote in the wrong place. Put the whole cell in quotes, and write a quote inside it twice.`,
    zh: `文件第 ${lines ?? 1} 行的引号有误。请将整个单元格加引号，其中的引号写两次。`,
  };
  return { status: 422, code: 'MALFORMED_CSV', detail };
}
