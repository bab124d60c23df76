/**
 * Reads a table that a person uploads as CSV or XLSX: headings, then rows, with cells in the form that the API uses.
 * The headings are those of exported lists, so a downloaded list can be filled in and uploaded.
 *
 * If the file cannot be read or lacks a column, the whole file is refused. A wrong cell is a fault of its row only, so
 * that every row can have a receipt.
 *
 * The file is parsed in a worker thread with limits on time and memory, so that no file can block or crash the server.
 */
import { Worker } from 'node:worker_threads';
import { LANGUAGES, type Text } from '../domain/text.ts';
import { Problem } from '../http/problem.ts';
import { type ExportColumn, headingOf } from './export/headings.ts';
import { columnName } from './export/xlsx.ts';
import { type ColumnKind, valueOfCell } from './import/column-kinds.ts';
import type { FileCell, FileContent } from './import/file-cells.ts';
import { mapInPieces } from './map-in-pieces.ts';

/** `parseBodies` refuses larger files. */
export const TABLE_FILE_BYTES_MAX = 5 * 2 ** 20;
const READ_MAX_MS = 30_000;
const HEAP_MAX_MB = 384;
/** A title may stand above the headings. */
const LINES_ABOVE_HEADINGS_MAX = 10;

export interface TableColumn {
  readonly kind: ColumnKind;
  /** Whether every row must have a value. If not, the file may also lack the column. */
  readonly required?: boolean;
}
export type TableColumns = Readonly<Partial<Record<ExportColumn, TableColumn>>>;

export interface TableFile<Name extends string> {
  readonly rows: readonly TableRow<Name>[];
  /** Headings of columns that are not read. */
  readonly ignoredHeadings: readonly string[];
}

export interface TableRow<Name extends string> {
  /** The number of the row in the spreadsheet. */
  readonly rowNo: number;
  /** Null if the cell is empty or wrong. */
  readonly cells: { readonly [Column in Name]: string | null };
  readonly faults: readonly CellFault[];
}

export interface CellFault {
  /** The address of the cell, such as `C7`. */
  readonly cell: string;
  /** Names the column and says what to change. */
  readonly message: Text;
}

/**
 * @param file the body of a request
 * @throws Problem 413, 415, 422 that says what to change about the file
 */
export async function readTableFile<Columns extends TableColumns>(
  file: unknown,
  table: { readonly columns: Columns; readonly rowsMax: number },
): Promise<TableFile<keyof Columns & ExportColumn>> {
  if (!(file instanceof Uint8Array) || file.length === 0) throw refuse('NO_FILE', NO_FILE);
  const content = await readInThread(file);
  // The thread returns either the rows or a refusal.
  if ('code' in content) throw new Problem(content.status, content.code, content.detail);
  const { rows } = content;
  const headings = findHeadings(rows, table.columns);
  const body = rows.slice(headings.rowNo);
  const rowCount = body.filter(hasContent).length;
  if (rowCount === 0) throw refuse('NO_ROWS', NO_ROWS);
  if (rowCount > table.rowsMax) throw tooManyRows(rowCount, table.rowsMax);
  // `mapInPieces` lets other requests run in between. Empty rows are dropped afterwards, to keep the row numbers.
  const read = await mapInPieces(body, (cells, at) =>
    hasContent(cells) ? readRow(cells, headings.rowNo + at + 1, table.columns, headings.positions) : null,
  );
  return { ignoredHeadings: headings.ignored, rows: read.filter((row) => row !== null) };
}

function hasContent(cells: readonly FileCell[]): boolean {
  return cells.some((cell) => cell !== null);
}

const NO_FILE = {
  en: 'The request has no file. Send the file as the body.',
  zh: '请求中没有文件。请将文件作为请求体发送。',
};
const NO_ROWS = { en: 'The file has no rows below its headings.', zh: '文件的标题行下没有数据。' };

/** Files are read one after the other, because each may need much memory. */
let lastRead: Promise<unknown> = Promise.resolve();

function readInThread(file: Uint8Array): Promise<FileContent> {
  const reading = lastRead.then(() => runThread(file));
  lastRead = reading.catch(() => {});
  return reading;
}

async function runThread(file: Uint8Array): Promise<FileContent> {
  const thread = new Worker(new URL('./import/file-thread.ts', import.meta.url), {
    workerData: file,
    resourceLimits: { maxOldGenerationSizeMb: HEAP_MAX_MB },
  });
  const timer = setTimeout(() => void thread.terminate(), READ_MAX_MS);
  try {
    return await new Promise<FileContent>((resolve, reject) => {
      thread.once('message', resolve);
      thread.once('error', reject);
      // The thread exits without a message if the timer has stopped it.
      thread.once('exit', () => reject(refuse('FILE_TOO_LARGE', TOO_LARGE, 413)));
    });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ERR_WORKER_OUT_OF_MEMORY') throw error;
    throw refuse('FILE_TOO_LARGE', TOO_LARGE, 413);
  } finally {
    clearTimeout(timer);
    await thread.terminate();
  }
}

const TOO_LARGE = {
  en: 'Reading the file takes too much time or memory. Copy the rows that you need into a new file.',
  zh: '读取该文件所需的时间或内存过多。请将需要的行复制到新文件。',
};

interface Headings {
  readonly rowNo: number;
  /** The position of each column, counted from 0. */
  readonly positions: ReadonlyMap<string, number>;
  readonly ignored: readonly string[];
}

/**
 * Finds the headings: the first of the upper rows that has all required columns.
 * @throws Problem 422
 */
function findHeadings(rows: readonly (readonly FileCell[])[], columns: TableColumns): Headings {
  const names = Object.keys(columns) as ExportColumn[];
  const required = names.filter((name) => columns[name]!.required === true);
  // For the error message: the required columns that the best row so far lacks.
  let missing: readonly ExportColumn[] = required;
  for (const [at, cells] of rows.slice(0, LINES_ABOVE_HEADINGS_MAX + 1).entries()) {
    // For each cell, the column that it names, or null.
    const headings = cells.map((cell) => (typeof cell === 'string' ? findColumn(cell, names) : null));
    const lacking = required.filter((name) => !headings.includes(name));
    if (lacking.length < missing.length) missing = lacking;
    if (lacking.length > 0 || headings.every((name) => name === null)) continue;
    const repeated = headings.find((name, position) => name !== null && headings.indexOf(name) !== position);
    if (repeated) throw refuse('HEADING_TWICE', headingTwice(repeated));
    return {
      rowNo: at + 1,
      positions: new Map(headings.flatMap((name, position) => (name === null ? [] : [[name, position]]))),
      ignored: cells.flatMap((cell, position) =>
        typeof cell === 'string' && headings[position] === null ? [cell] : [],
      ),
    };
  }
  throw refuse('HEADINGS_MISSING', headingsMissing(missing.length > 0 ? missing : names));
}

/** Headings of older exports, from before the columns got their present names. */
const FORMER_HEADINGS: Readonly<Partial<Record<ExportColumn, readonly string[]>>> = {
  partnerStationNo: ['合作方电站编码'],
  platformStationNo: ['我方电站编码'],
};

/** Finds a column by its heading in either language, or by its name in the API. */
function findColumn(heading: string, names: readonly ExportColumn[]): ExportColumn | null {
  const wanted = normaliseHeading(heading);
  const matchesHeading = (name: ExportColumn) =>
    [name, ...LANGUAGES.map((language) => headingOf(name, language)), ...(FORMER_HEADINGS[name] ?? [])].some(
      (one) => normaliseHeading(one) === wanted,
    );
  return names.find(matchesHeading) ?? null;
}

/** Ignores case, spaces, apostrophes, and the star with which people mark a required column. */
function normaliseHeading(heading: string): string {
  return heading.toLowerCase().replace(/[\s*＊'’]/gu, '');
}

function readRow<Columns extends TableColumns>(
  cells: readonly FileCell[],
  rowNo: number,
  columns: Columns,
  positions: ReadonlyMap<string, number>,
): TableRow<keyof Columns & ExportColumn> {
  const faults: CellFault[] = [];
  const values = Object.entries(columns as Record<ExportColumn, TableColumn>).map(([name, column]) => {
    const position = positions.get(name);
    const cell = position === undefined ? null : (cells[position] ?? null);
    if (cell === null && column.required !== true) return [name, null];
    const read = cell === null ? EMPTY : valueOfCell(cell, column.kind);
    if ('value' in read) return [name, read.value];
    const heading = (language: (typeof LANGUAGES)[number]) => headingOf(name as ExportColumn, language);
    faults.push({
      cell: `${columnName(position!)}${rowNo}`,
      message: { en: `${heading('en')} ${read.fault.en}.`, zh: `“${heading('zh')}”${read.fault.zh}。` },
    });
    return [name, null];
  });
  return { rowNo, cells: Object.fromEntries(values), faults };
}

const EMPTY = { fault: { en: 'must not be empty', zh: '不能为空' } };

function refuse(code: string, detail: Text, status = 422): Problem {
  return new Problem(status, code, detail);
}

function tooManyRows(count: number, rowsMax: number): Problem {
  const detail = {
    en: `The file has ${count} rows; at most ${rowsMax} are allowed. Divide it into several files.`,
    zh: `文件有 ${count} 行，最多允许 ${rowsMax} 行。请分成多个文件。`,
  };
  return new Problem(413, 'TOO_MANY_ROWS', detail);
}

function headingTwice(name: ExportColumn): Text {
  return {
    en: `The file has two columns “${headingOf(name, 'en')}”. Remove one of them.`,
    zh: `文件中有两列“${headingOf(name, 'zh')}”。请删除其中一列。`,
  };
}

function headingsMissing(names: readonly ExportColumn[]): Text {
  const list = (language: (typeof LANGUAGES)[number]) =>
    names.map((name) => `“${headingOf(name, language)}”`).join(language === 'en' ? ', ' : '、');
  return {
    en: `The file needs a first row with headings. These are missing: ${list('en')}.`,
    zh: `文件第一行必须是标题。缺少：${list('zh')}。`,
  };
}
