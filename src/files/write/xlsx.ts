/**
 * Writes a list as XLSX, which is a zip file of XML documents. The rows arrive in pages, and each page goes into the
 * zip at once, so memory does not grow with the list. Texts are inline strings, which are never formulas; amounts and
 * dates are numbers.
 */
import { PassThrough, type Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { ZipFile } from 'yazl';
import { columnLetters } from '../sheet.ts';
import { type ColumnFormat, fitWidths } from './column-widths.ts';
import type { Cell } from './csv.ts';
import { SHEET_NAME_LENGTH_MAX, safeName } from './names.ts';
import { ClientDisconnectedError, write } from './write.ts';

/** A new sheet begins after the page that reaches this number. Excel can show 1,048,576 rows of a sheet. */
const ROWS_OF_SHEET_MAX = 1_000_000;
/** Excel reports a file with a longer cell as damaged. */
const CELL_LENGTH_MAX = 32_767;
/** A spreadsheet keeps 15 digits of a number, so a longer amount stays text. */
const AMOUNT = /^-?[0-9]{1,13}\.[0-9]{2}$/;
const DAY_OR_TIME = /^\d{4}-\d\d-\d\d( \d\d:\d\d:\d\d)?$/;
/** Spreadsheet programs disagree about the numbers of earlier days. */
const FIRST_DAY = '1900-03-01';
const DAY_ZERO_MS = Date.UTC(1899, 11, 30);
const DAY_MS = 86_400_000;
/** The widths of the columns fit at least so many rows. */
const MEASURED_ROWS = 500;

const TYPES = 'application/vnd.openxmlformats-officedocument.spreadsheetml';
const RELATIONS = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships';
const PACKAGE = 'http://schemas.openxmlformats.org/package/2006';
const MAIN = 'http://schemas.openxmlformats.org/spreadsheetml/2006/main';
const DECLARATION = '<?xml version="1.0" encoding="UTF-8" standalone="yes"?>\n';

/** Positions in the list `cellXfs` of `xl/styles.xml` below. Amounts look like 1,234.50, and headings are bold. */
const STYLE = { plain: 0, amount: 1, heading: 2, text: 3, day: 4, time: 5 } as const;

const DATE_FORMATS =
  '<numFmts count="2"><numFmt numFmtId="164" formatCode="yyyy\\-mm\\-dd"/>' +
  '<numFmt numFmtId="165" formatCode="yyyy\\-mm\\-dd\\ hh:mm:ss"/></numFmts>';
const TEXT_AND_DATE_STYLES = [49, 164, 165]
  .map((id) => `<xf numFmtId="${id}" applyNumberFormat="1"/>`)
  .join('');

/** The parts have a fixed time without a time zone, so that the same rows always give the same bytes (LST-2). */
export const UNDATED = { mtime: new Date(2000, 0, 1), forceDosTimestamp: true };

/** Some rows of the list. */
type Page = readonly (readonly Cell[])[];
type FormatOf = (column: number) => ColumnFormat;
type CellFormat = ColumnFormat | 'heading';

export interface SheetLayout {
  /** For each column. In other columns, text such as the station number `123.40` stays text. */
  readonly hasAmounts?: readonly boolean[];
  /** The name of the first sheet. Without it, all sheets are numbered, as in older payment lists (LST-2). */
  readonly sheetName?: string | undefined;
  /**
   * The positions of columns that people fill in. They are formatted as text, so that a spreadsheet does not round a card
   * number.
   */
  readonly textColumns?: readonly number[];
  /** The positions of columns whose days and times become date cells. Any other text in them stays text. */
  readonly dateColumns?: readonly number[];
  /** All columns have the default width, because a payment list must keep its bytes (LST-2). */
  readonly hasEqualWidths?: boolean;
}

export async function writeXlsx(
  output: Writable,
  headings: readonly string[],
  rows: AsyncIterable<Page>,
  layout: SheetLayout = {},
): Promise<void> {
  const zip = new ZipFile();
  const sending = pipeline(zip.outputStream, output);
  // This is awaited at the end. An earlier failure must not count as an unhandled rejection.
  sending.catch(() => {});
  // The pages are read by hand, because each sheet continues where the one before has stopped.
  const pages = rows[Symbol.asyncIterator]();
  let sheets = 0;
  try {
    const formatOf = formatsOf(layout);
    const firstRows = layout.hasEqualWidths ? [] : await readFirstRows(pages);
    const widths = layout.hasEqualWidths ? [] : fitWidths(headings, firstRows, formatOf);
    let next: IteratorResult<Page> = { value: firstRows };
    // An empty list also gets a sheet, with the headings.
    do {
      sheets += 1;
      const sheet = new PassThrough();
      // If the client disconnects, a write that waits for room in the sheet must end.
      sending.catch(() => sheet.destroy());
      zip.addReadStream(sheet, `xl/worksheets/sheet${sheets}.xml`, UNDATED);
      await write(sheet, beginSheet(headings, widths, formatOf));
      next = await writeRows(sheet, formatOf, pages, next);
      sheet.end('</sheetData></worksheet>');
    } while (!next.done);
    for (const [path, xml] of Object.entries(workbookParts(sheets, layout)))
      zip.addBuffer(Buffer.from(DECLARATION + xml), path, UNDATED);
    zip.end();
    await sending;
  } catch (error) {
    const hasDisconnected = output.destroyed;
    output.destroy();
    throw hasDisconnected ? new ClientDisconnectedError() : error;
  } finally {
    await pages.return?.();
  }
}

/** Joins the first pages, because the widths stand before the rows, and a filtered page may have few rows. */
async function readFirstRows(pages: AsyncIterator<Page>): Promise<Page> {
  let rows: Page = [];
  while (rows.length < MEASURED_ROWS) {
    const next = await pages.next();
    if (next.done) break;
    rows = rows.concat(next.value);
  }
  return rows;
}

function formatsOf({ hasAmounts = [], textColumns = [], dateColumns = [] }: SheetLayout): FormatOf {
  return (column) => {
    if (textColumns.includes(column)) return 'text';
    if (dateColumns.includes(column)) return 'date';
    return hasAmounts[column] ? 'amount' : 'plain';
  };
}

/** The XML of a sheet up to its row of headings. */
function beginSheet(headings: readonly string[], widths: readonly number[], formatOf: FormatOf): string {
  const frozenHeadings = '<pane ySplit="1" topLeftCell="A2" activePane="bottomLeft" state="frozen"/>';
  const columns = widths
    .map((width, at) => {
      const style = formatOf(at) === 'text' ? ` style="${STYLE.text}"` : '';
      return `<col min="${at + 1}" max="${at + 1}" width="${width}" customWidth="1"${style}/>`;
    })
    .join('');
  return (
    `${DECLARATION}<worksheet xmlns="${MAIN}"><sheetViews><sheetView workbookViewId="0">${frozenHeadings}</sheetView></sheetViews>` +
    `<sheetFormatPr defaultColWidth="16" defaultRowHeight="15"/>${columns && `<cols>${columns}</cols>`}<sheetData>${rowOf(headings, 1, () => 'heading')}`
  );
}

/** Writes `first` and the following pages until the sheet is full. @returns the first page that was not written */
async function writeRows(
  sheet: PassThrough,
  formatOf: FormatOf,
  pages: AsyncIterator<Page>,
  first: IteratorResult<Page>,
): Promise<IteratorResult<Page>> {
  let next = first;
  for (let written = 0; !next.done && written < ROWS_OF_SHEET_MAX; next = await pages.next()) {
    // Row 1 has the headings.
    const firstRowNo = written + 2;
    await write(sheet, next.value.map((cells, index) => rowOf(cells, firstRowNo + index, formatOf)).join(''));
    written += next.value.length;
  }
  return next;
}

/** @param number from 1 */
function rowOf(cells: readonly Cell[], number: number, formatOf: (column: number) => CellFormat): string {
  const cellsXml = cells.map((cell, column) =>
    cellOf(cell, `${columnLetters(column)}${number}`, formatOf(column)),
  );
  return `<row r="${number}">${cellsXml.join('')}</row>`;
}

/** In the XML, `r` is the address (such as B7), `s` the style, `t` the type, `v` a number and `is` an inline string. */
function cellOf(cell: Cell, address: string, format: CellFormat): string {
  if (cell === null || cell === '') return '';
  if (typeof cell === 'number') return `<c r="${address}"><v>${cell}</v></c>`;
  if (format === 'amount' && AMOUNT.test(cell))
    return `<c r="${address}" s="${STYLE.amount}"><v>${cell}</v></c>`;
  const days = format === 'date' ? findDayNumber(cell) : null;
  if (days !== null)
    return `<c r="${address}" s="${cell.includes(' ') ? STYLE.time : STYLE.day}"><v>${days}</v></c>`;
  // A cell's own format replaces the format of its column.
  const style = format === 'heading' || format === 'text' ? STYLE[format] : STYLE.plain;
  return `<c r="${address}" t="inlineStr" s="${style}"><is><t xml:space="preserve">${escapeXml(shorten(cell))}</t></is></c>`;
}

/** A workbook stores a date as a number of days, without a time zone. @returns null for any other text */
function findDayNumber(text: string): number | null {
  if (!DAY_OR_TIME.test(text) || text < FIRST_DAY) return null;
  const [day, time = '00:00:00'] = text.split(' ');
  const date = new Date(`${day}T${time}Z`);
  // `Date` takes 30 February for a day in March.
  return date.toJSON()?.startsWith(day!) ? (date.getTime() - DAY_ZERO_MS) / DAY_MS : null;
}

function shorten(text: string): string {
  if (text.length <= CELL_LENGTH_MAX) return text;
  return `${text.slice(0, CELL_LENGTH_MAX - 1).replace(/[\ud800-\udbff]$/, '')}…`;
}

const ESCAPES: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;' };

/**
 * XML allows no control characters, but a partner may have sent some. They are replaced. A spreadsheet reads `_x0041_`
 * as the character A, unless its first underscore is itself written in this way.
 */
function escapeXml(text: string): string {
  return text
    .toWellFormed()
    .replace(/_(?=x[0-9a-f]{4}_)/gi, '_x005F_')
    .replace(/[^\t\n\r\u0020-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu, '\ufffd')
    .replace(/[&<>]/g, (character) => ESCAPES[character]!);
}

/** The parts of the file that are not sheets: content types, relationships, workbook and styles. */
function workbookParts(
  sheets: number,
  { sheetName: name, textColumns = [], dateColumns = [] }: SheetLayout,
): Record<string, string> {
  // A payment list must keep its bytes, so only a workbook that may use these styles has them (LST-2).
  const hasAllStyles = textColumns.length + dateColumns.length > 0;
  const nameOf = (number: number) =>
    number === 1 && name ? escapeXml(safeName(name, SHEET_NAME_LENGTH_MAX)) : number;
  // Without a view of the workbook, the view of a sheet can crash Excel on printing.
  const views = '<bookViews><workbookView/></bookViews>';
  const numbers = Array.from({ length: sheets }, (_, index) => index + 1);
  const relation = (number: number, type: string, target: string) =>
    `<Relationship Id="r${number}" Type="${RELATIONS}/${type}" Target="${target}"/>`;
  const part = (path: string, type: string) =>
    `<Override PartName="${path}" ContentType="${TYPES}.${type}+xml"/>`;
  return {
    '[Content_Types].xml':
      `<Types xmlns="${PACKAGE}/content-types">` +
      `<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>` +
      `${part('/xl/workbook.xml', 'sheet.main')}${part('/xl/styles.xml', 'styles')}` +
      `${numbers.map((number) => part(`/xl/worksheets/sheet${number}.xml`, 'worksheet')).join('')}</Types>`,
    '_rels/.rels': `<Relationships xmlns="${PACKAGE}/relationships">${relation(1, 'officeDocument', 'xl/workbook.xml')}</Relationships>`,
    'xl/workbook.xml':
      `<workbook xmlns="${MAIN}" xmlns:r="${RELATIONS}">${views}<sheets>` +
      `${numbers.map((number) => `<sheet name="${nameOf(number)}" sheetId="${number}" r:id="r${number}"/>`).join('')}</sheets></workbook>`,
    'xl/_rels/workbook.xml.rels':
      `<Relationships xmlns="${PACKAGE}/relationships">` +
      `${numbers.map((number) => relation(number, 'worksheet', `worksheets/sheet${number}.xml`)).join('')}` +
      `${relation(sheets + 1, 'styles', 'styles.xml')}</Relationships>`,
    'xl/styles.xml':
      `<styleSheet xmlns="${MAIN}">${hasAllStyles ? DATE_FORMATS : ''}<fonts count="2"><font><sz val="11"/></font><font><b/><sz val="11"/></font></fonts>` +
      '<fills count="2"><fill><patternFill patternType="none"/></fill><fill><patternFill patternType="gray125"/></fill></fills>' +
      `<borders count="1"><border/></borders><cellStyleXfs count="1"><xf/></cellStyleXfs><cellXfs count="${hasAllStyles ? 6 : 3}"><xf/>` +
      '<xf numFmtId="4" applyNumberFormat="1"/><xf fontId="1" applyFont="1"/>' +
      `${hasAllStyles ? TEXT_AND_DATE_STYLES : ''}</cellXfs></styleSheet>`,
  };
}
