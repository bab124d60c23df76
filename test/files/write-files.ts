/** Writes tables in the formats that the reader takes, independently of the product's own writers. */
import { buffer } from 'node:stream/consumers';
import { type CellObject, utils, write } from '@e965/xlsx';
import { ZipFile } from 'yazl';

/** A number may have a format: a pattern, or the number of a built-in one. */
export type TestCell = string | number | null | { readonly number: number; readonly format: string | number };
export type TestRows = readonly (readonly TestCell[])[];

export interface TestSheet {
  readonly rows: TestRows;
  readonly name?: string;
  readonly isHidden?: boolean;
  /** Such as `A2:A3`. */
  readonly merges?: readonly string[];
  /** More rows for XLSX, as XML. */
  readonly xml?: string;
}

export interface WorkbookOptions {
  readonly is1904?: boolean;
  readonly sharesStrings?: boolean;
  /** Parts of the zip file to add or replace. */
  readonly parts?: Readonly<Record<string, string>>;
}

const escaped = (text: string) =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;');
const nameOf = (sheet: TestSheet, at: number) => sheet.name ?? `Sheet${at + 1}`;
const RELATION = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships';

export function xlsxOf(sheets: readonly TestSheet[], options: WorkbookOptions = {}): Promise<Buffer> {
  const formats: (string | number)[] = [0];
  const strings: string[] = [];
  const cellXml = (cell: TestCell, address: string) => {
    if (cell === null) return '';
    if (typeof cell === 'number') return `<c r="${address}"><v>${cell}</v></c>`;
    if (typeof cell === 'object') {
      if (!formats.includes(cell.format)) formats.push(cell.format);
      return `<c r="${address}" s="${formats.indexOf(cell.format)}"><v>${cell.number}</v></c>`;
    }
    const text = `<t>${escaped(cell)}</t>`;
    return options.sharesStrings
      ? `<c r="${address}" t="s"><v>${strings.push(`<si>${text}</si>`) - 1}</v></c>`
      : `<c r="${address}" t="inlineStr"><is>${text}</is></c>`;
  };
  const parts: Record<string, string> = {};
  for (const [at, { rows, merges = [], xml = '' }] of sheets.entries()) {
    const data = rows.map(
      (cells, r) =>
        `<row r="${r + 1}">${cells.map((cell, c) => cellXml(cell, utils.encode_cell({ r, c }))).join('')}</row>`,
    );
    const ranges = merges.map((range) => `<mergeCell ref="${range}"/>`).join('');
    parts[`xl/worksheets/${at}.xml`] =
      `<worksheet><sheetData>${data.join('')}${xml}</sheetData><mergeCells>${ranges}</mergeCells></worksheet>`;
  }
  const relation = (id: string, type: string, target: string) =>
    `<Relationship Id="${id}" Type="${RELATION}/${type}" Target="${target}"/>`;
  const sheetList = sheets.map(
    (sheet, at) =>
      `<sheet name="${nameOf(sheet, at)}" r:id="s${at}"${sheet.isHidden ? ' state="hidden"' : ''}/>`,
  );
  const patterns = formats.map((format, at) =>
    typeof format === 'string' ? `<numFmt numFmtId="${200 + at}" formatCode="${escaped(format)}"/>` : '',
  );
  const styles = formats.map(
    (format, at) => `<xf numFmtId="${typeof format === 'string' ? 200 + at : format}"/>`,
  );
  return zipOf({
    ...parts,
    '_rels/.rels': `<Relationships>${relation('w', 'officeDocument', 'xl/workbook.xml')}</Relationships>`,
    'xl/_rels/workbook.xml.rels': `<Relationships>${[
      ...sheets.map((_, at) => relation(`s${at}`, 'worksheet', `/xl/worksheets/${at}.xml`)),
      relation('f', 'styles', 'styles.xml'),
      relation('t', 'sharedStrings', 'sharedStrings.xml'),
    ].join('')}</Relationships>`,
    'xl/workbook.xml': `<workbook><workbookPr date1904="${options.is1904 ? 1 : 0}"/><sheets>${sheetList.join('')}</sheets></workbook>`,
    'xl/styles.xml': `<styleSheet><numFmts>${patterns.join('')}</numFmts><cellXfs>${styles.join('')}</cellXfs></styleSheet>`,
    'xl/sharedStrings.xml': `<sst>${strings.join('')}</sst>`,
    ...options.parts,
  });
}

function zipOf(parts: Readonly<Record<string, string>>): Promise<Buffer> {
  const zip = new ZipFile();
  for (const [path, text] of Object.entries(parts))
    zip.addBuffer(Buffer.from(text), path, { mtime: new Date(2026, 0) });
  zip.end();
  return buffer(zip.outputStream);
}

/** @param format `biff8` is Excel 97-2003, and `xlml` is XML Spreadsheet 2003 */
export function legacyOf(format: 'biff8' | 'xlml', sheets: readonly TestSheet[], is1904 = false): Buffer {
  const cellOf = (cell: TestCell): CellObject | TestCell =>
    typeof cell === 'object' && cell !== null ? { t: 'n', v: cell.number, z: cell.format } : cell;
  const workbook = utils.book_new();
  for (const [at, sheet] of sheets.entries()) {
    const cells = utils.aoa_to_sheet(sheet.rows.map((row) => row.map(cellOf)));
    cells['!merges'] = (sheet.merges ?? []).map((range) => utils.decode_range(range));
    utils.book_append_sheet(workbook, cells, nameOf(sheet, at));
  }
  workbook.Workbook = {
    WBProps: { date1904: is1904 },
    Sheets: sheets.map((sheet, at) => ({ name: nameOf(sheet, at), Hidden: sheet.isHidden ? 1 : 0 })),
  };
  return write(workbook, { type: 'buffer', bookType: format, bookSST: true });
}

export function htmlOf(rows: readonly (readonly string[])[]): string {
  const cellOf = (text: string) => `<td>${escaped(text).replaceAll('\n', '<br>') || '&nbsp;'}</td>`;
  return `<html><body><table>\n${rows.map((row) => `<tr>${row.map(cellOf).join('')}</tr>\n`).join('')}</table></body></html>`;
}

export type Quoting = 'minimal' | 'always' | 'formula' | 'tab';

/** @param lineEnds are used in turn */
export function csvOf(
  rows: readonly (readonly string[])[],
  delimiter: string,
  quoting: Quoting,
  lineEnds: readonly string[],
): string {
  const cellOf = (text: string) => {
    const quoted = `"${text.replaceAll('"', '""')}"`;
    if (quoting === 'minimal') return /["\n]/.test(text) || text.includes(delimiter) ? quoted : text;
    return quoting === 'formula'
      ? `=${quoted}`
      : quoting === 'tab' && delimiter !== '\t'
        ? `${quoted}\t`
        : quoted;
  };
  return rows.map((row, at) => row.map(cellOf).join(delimiter) + lineEnds[at % lineEnds.length]).join('');
}

export const ENCODINGS = [
  'utf-8',
  'utf-8 with mark',
  'gbk',
  'utf-16le',
  'utf-16le with mark',
  'utf-16be',
  'utf-16be with mark',
] as const;

export function encode(text: string, encoding: (typeof ENCODINGS)[number]): Buffer {
  if (encoding === 'gbk') return Buffer.from([...text].flatMap(gbkOf));
  const marked = encoding.endsWith('mark') ? `\ufeff${text}` : text;
  if (encoding.startsWith('utf-8')) return Buffer.from(marked);
  const bytes = Buffer.from(marked, 'utf16le');
  return encoding.startsWith('utf-16be') ? bytes.swap16() : bytes;
}

const GBK = new Map<string, number[]>();

/** Node can only decode GBK, so its table is turned round. */
function gbkOf(character: string): number[] {
  if (character < '\x80') return [character.charCodeAt(0)];
  if (GBK.size === 0) {
    const decoder = new TextDecoder('gb18030');
    for (let first = 0x81; first < 0xff; first++)
      for (let second = 0x40; second < 0xff; second++)
        GBK.set(decoder.decode(Uint8Array.of(first, second)), [first, second]);
  }
  return GBK.get(character)!;
}

/** The number by which a workbook stores a time such as `2026-10-31T14:30:00`. */
export function dayNumber(time: string, is1904 = false): number {
  return (Date.parse(`${time}Z`) - (is1904 ? Date.UTC(1904, 0, 1) : Date.UTC(1899, 11, 30))) / 86_400_000;
}
