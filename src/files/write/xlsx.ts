/**
 * Writes a list as XLSX, which is a zip file of XML documents. The rows arrive in pages, and each page goes into the
 * zip at once, so memory does not grow with the list. Texts are inline strings, which are never formulas; amounts are
 * numbers.
 */
import { PassThrough, type Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { ZipFile } from 'yazl';
import type { Cell } from './csv.ts';
import { SHEET_NAME_LENGTH_MAX, safeName } from './names.ts';
import { ClientDisconnectedError, write } from './write.ts';

/** A new sheet begins after the page that reaches this number. Excel can show 1,048,576 rows of a sheet. */
const ROWS_OF_SHEET_MAX = 1_000_000;
/** Excel reports a file with a longer cell as damaged. */
const CELL_LENGTH_MAX = 32_767;
/** A spreadsheet keeps 15 digits of a number, so a longer amount stays text. */
const AMOUNT = /^-?[0-9]{1,13}\.[0-9]{2}$/;

const TYPES = 'application/vnd.openxmlformats-officedocument.spreadsheetml';
const RELATIONS = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships';
const PACKAGE = 'http://schemas.openxmlformats.org/package/2006';
const MAIN = 'http://schemas.openxmlformats.org/spreadsheetml/2006/main';
const DECLARATION = '<?xml version="1.0" encoding="UTF-8" standalone="yes"?>\n';

/** Positions in the list `cellXfs` of `xl/styles.xml` below. Amounts look like 1,234.50, and headings are bold. */
const STYLE = { plain: 0, amount: 1, heading: 2, text: 3 } as const;

/** The parts have a fixed time without a time zone, so that the same rows always give the same bytes (LST-2). */
export const UNDATED = { mtime: new Date(2000, 0, 1), forceDosTimestamp: true };

/** Some rows of the list. */
type Page = readonly (readonly Cell[])[];

/**
 * @param hasAmounts for each column. In other columns, text such as the station number `123.40` stays text.
 * @param name of the first sheet. Without it, all sheets are numbered, as in older payment lists (LST-2).
 * @param textColumns the positions of columns that people fill in. They are formatted as text, so that a spreadsheet
 * does not round a card number.
 */
export async function writeXlsx(
  output: Writable,
  headings: readonly string[],
  rows: AsyncIterable<Page>,
  hasAmounts: readonly boolean[] = [],
  name?: string,
  textColumns: readonly number[] = [],
): Promise<void> {
  const zip = new ZipFile();
  const sending = pipeline(zip.outputStream, output);
  // This is awaited at the end. An earlier failure must not count as an unhandled rejection.
  sending.catch(() => {});
  // The pages are read by hand, because each sheet continues where the one before has stopped.
  const pages = rows[Symbol.asyncIterator]();
  let sheets = 0;
  try {
    let next = await pages.next();
    // An empty list also gets a sheet, with the headings.
    do {
      sheets += 1;
      const sheet = new PassThrough();
      // If the client disconnects, a write that waits for room in the sheet must end.
      sending.catch(() => sheet.destroy());
      zip.addReadStream(sheet, `xl/worksheets/sheet${sheets}.xml`, UNDATED);
      next = await writeSheet(sheet, headings, hasAmounts, textColumns, pages, next);
    } while (!next.done);
    for (const [path, xml] of Object.entries(workbookParts(sheets, name, textColumns.length > 0)))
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

/** Writes `first` and the following pages until the sheet is full. @returns the first page that was not written */
async function writeSheet(
  sheet: PassThrough,
  headings: readonly string[],
  hasAmounts: readonly boolean[],
  textColumns: readonly number[],
  pages: AsyncIterator<Page>,
  first: IteratorResult<Page>,
): Promise<IteratorResult<Page>> {
  const frozenHeadings = '<pane ySplit="1" topLeftCell="A2" activePane="bottomLeft" state="frozen"/>';
  const formats = textColumns
    .map((at) => `<col min="${at + 1}" max="${at + 1}" width="24" customWidth="1" style="${STYLE.text}"/>`)
    .join('');
  await write(
    sheet,
    `${DECLARATION}<worksheet xmlns="${MAIN}"><sheetViews><sheetView workbookViewId="0">${frozenHeadings}</sheetView></sheetViews>` +
      `<sheetFormatPr defaultColWidth="16" defaultRowHeight="15"/>${formats && `<cols>${formats}</cols>`}<sheetData>${rowOf(headings, 1, () => STYLE.heading)}`,
  );
  // A cell's own format replaces the format of its column.
  const styleOf = (column: number) =>
    textColumns.includes(column) ? STYLE.text : hasAmounts[column] ? STYLE.amount : STYLE.plain;
  let next = first;
  for (let written = 0; !next.done && written < ROWS_OF_SHEET_MAX; next = await pages.next()) {
    // Row 1 has the headings.
    const firstRowNo = written + 2;
    await write(sheet, next.value.map((cells, index) => rowOf(cells, firstRowNo + index, styleOf)).join(''));
    written += next.value.length;
  }
  sheet.end('</sheetData></worksheet>');
  return next;
}

/** @param number from 1 */
function rowOf(cells: readonly Cell[], number: number, styleOf: (column: number) => number): string {
  const cellsXml = cells.map((cell, column) =>
    cellOf(cell, `${columnName(column)}${number}`, styleOf(column)),
  );
  return `<row r="${number}">${cellsXml.join('')}</row>`;
}

/** 0 is A, 25 is Z, 26 is AA. */
export function columnName(column: number): string {
  const letter = String.fromCharCode(65 + (column % 26));
  return column < 26 ? letter : columnName(Math.floor(column / 26) - 1) + letter;
}

/** In the XML, `r` is the address (such as B7), `s` the style, `t` the type, `v` a number and `is` an inline string. */
function cellOf(cell: Cell, address: string, style: number): string {
  if (cell === null || cell === '') return '';
  if (typeof cell === 'number') return `<c r="${address}"><v>${cell}</v></c>`;
  if (style === STYLE.amount && AMOUNT.test(cell)) return `<c r="${address}" s="${style}"><v>${cell}</v></c>`;
  const textStyle = style === STYLE.amount ? STYLE.plain : style;
  return `<c r="${address}" t="inlineStr" s="${textStyle}"><is><t xml:space="preserve">${escapeXml(shorten(cell))}</t></is></c>`;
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
  name: string | undefined,
  hasTextStyle: boolean,
): Record<string, string> {
  const nameOf = (number: number) =>
    number === 1 && name ? escapeXml(safeName(name, SHEET_NAME_LENGTH_MAX)) : number;
  // Excel is reported to crash when it prints a sheet whose workbook has no view.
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
      `<styleSheet xmlns="${MAIN}"><fonts count="2"><font><sz val="11"/></font><font><b/><sz val="11"/></font></fonts>` +
      '<fills count="2"><fill><patternFill patternType="none"/></fill><fill><patternFill patternType="gray125"/></fill></fills>' +
      `<borders count="1"><border/></borders><cellStyleXfs count="1"><xf/></cellStyleXfs><cellXfs count="${hasTextStyle ? 4 : 3}"><xf/>` +
      '<xf numFmtId="4" applyNumberFormat="1"/><xf fontId="1" applyFont="1"/>' +
      // A payment list must keep its bytes, so only a workbook that uses this style has it (LST-2).
      `${hasTextStyle ? '<xf numFmtId="49" applyNumberFormat="1"/>' : ''}</cellXfs></styleSheet>`,
  };
}
