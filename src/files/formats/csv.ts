/** Reads CSV as spreadsheets and banks write it (FIL-2). Papa Parse splits the lines. */
import Papa from 'papaparse';
import { type SheetCell, type SheetSink, textCell } from '../sheet.ts';
import { COLUMNS_MAX, cellTooLong, lineTooLong, malformedCsv, tooManyColumns } from '../table-refusals.ts';

/** In order of preference. */
const DELIMITERS = [',', '\t', ';', '|', '，'];
const LINE_END = /\r\n|\r|\n/g;
/** A carriage return at the end of a value belongs to the end of its line. */
const INNER_LINE_END = /\n|\r(?!\n|$)/g;
/** The tab that our own exports put before a sign within a cell (`write/csv.ts`). It is no part of the value. */
const FORMULA_GUARD = /(;[ "]*)\t(?=[=+\-@＝＋－＠])/g;
const SAMPLE_LINES = 200;
const RECORD_LENGTH_MAX = 2 ** 20;

/** @param countHeadings says how many known headings a line has */
export function readCsv(
  chunks: Iterable<string>,
  sink: SheetSink,
  cellLengthMax: number,
  countHeadings: (cells: readonly string[]) => number,
): void {
  const [start = ''] = chunks;
  const [hint = '', named] = /^"?sep=([^"\r\n])"?[,;\t]*(?=[\r\n])/i.exec(start) ?? [];
  const delimiter = named ?? findDelimiter(start, countHeadings);
  sink.beginSheet({ name: '', delimiter });
  let line = 1;
  const addRecord = (values: readonly string[]) => {
    sink.addRow({ rowNo: line, cells: cellsOf(values, line, cellLengthMax) });
    line += 1 + values.reduce((count, value) => count + (value.match(INNER_LINE_END)?.length ?? 0), 0);
  };
  const parser = new Papa.Parser({ delimiter, newline: '\n' });
  /** @returns the start of a record that the next chunk continues */
  const readRecords = (text: string): string => {
    const standard = asStandardCsv(text, delimiter);
    const wholeLines = standard.slice(0, standard.lastIndexOf('\n') + 1);
    const { data, errors, meta }: Papa.ParseResult<string[]> = parser.parse(wholeLines, 0, true);
    // After a wrong quote, Papa Parse joins cells and lines. So nothing from that record on is read.
    for (const values of data.slice(0, errors[0]?.row)) addRecord(values);
    if (errors.length > 0) throw malformedCsv(line);
    return text.slice(meta.cursor);
  };
  let rest = '';
  let skippedLength = hint.length;
  for (const chunk of chunks) {
    rest = readRecords(rest + chunk.slice(skippedLength));
    if (rest.length > RECORD_LENGTH_MAX) throw lineTooLong(line, RECORD_LENGTH_MAX);
    skippedLength = 0;
    if (!sink.wantsRows) return;
  }
  if (readRecords(`${rest}\n`) !== '') throw malformedCsv(line);
}

/** The delimiter that gives the most known headings, or else the most lines with the same number of cells. */
function findDelimiter(start: string, countHeadings: (cells: readonly string[]) => number): string {
  const lines = start.split(LINE_END, SAMPLE_LINES);
  const rated = DELIMITERS.filter((one) => one === ',' || start.includes(one)).map((delimiter) => {
    const rows = lines.map((line) => line.split(delimiter).map((cell) => cell.replace(/^\s*=?"|"\s*$/g, '')));
    const widths = lines.map((line) => line.replace(/"[^"]*"/g, '').split(delimiter).length);
    const groups = Map.groupBy(
      widths.filter((width) => width > 1),
      (width) => width,
    );
    // Of two signs that are in equally many lines, the more frequent one wins.
    const evenCount = Math.max(0, ...[...groups].map(([width, { length }]) => length + 1 - 1 / width));
    const headingCounts = rows.map(countHeadings);
    const headingCount = Math.max(...headingCounts);
    // In a table of one column, other signs belong to the values.
    const isOneColumn = headingCount > 0 && widths[headingCounts.indexOf(headingCount)] === 1;
    return { delimiter, headingCount, evenCount: isOneColumn ? 0 : evenCount };
  });
  rated.sort((one, other) => other.headingCount - one.headingCount || other.evenCount - one.evenCount);
  return rated[0]!.delimiter;
}

/**
 * Papa Parse knows one line end, and a quote only at the very start of a cell. So it would split `="1,234.50"` and
 * ` "1,234.50"` at the comma, without an error. The text keeps its length, so that positions in it stay valid.
 */
function asStandardCsv(text: string, delimiter: string): string {
  // Old programs end a file with Ctrl-Z.
  const otherLineEnd = '\\r(?=[^\\n])|\\x1a(?=\\s*$)';
  if (!new RegExp(`[= \\t\\ufeff]"|${otherLineEnd}`).test(text)) return text;
  const sign = `\\u${delimiter.charCodeAt(0).toString(16).padStart(4, '0')}`;
  const quotedCell = `(?<=^|[${sign}\\r\\n])((?:(?!${sign})[ \\t\\ufeff])*=?)("[^"]*(?:""[^"]*)*"?)`;
  return text.replace(
    new RegExp(`${quotedCell}|${otherLineEnd}`, 'g'),
    (found, before: string, quoted?: string) => {
      if (quoted !== undefined) return quoted + ' '.repeat(before.length);
      return found === '\r' ? '\n' : ' ';
    },
  );
}

function cellsOf(values: readonly string[], line: number, lengthMax: number): SheetCell[] {
  const cells = values.map((written) => {
    const value = written.includes('\t') ? written.replace(FORMULA_GUARD, '$1') : written;
    // A spreadsheet shows the formula ="007" as 007.
    const cell = textCell(value[0] === '=' ? value.replace(/^="([^"]*)"$/, '$1') : value);
    if (cell === null || cell.length <= lengthMax) return cell;
    throw /[\r\n]/.test(cell) ? malformedCsv(line) : cellTooLong(lengthMax);
  });
  if (cells.splice(COLUMNS_MAX).some((cell) => cell !== null)) throw tooManyColumns();
  return cells;
}
