/**
 * Reads CSV as spreadsheets and banks write it (FIL-2). `csv-parse` cannot read `="1,234.50"`, and its mode for stray
 * quotes joins rows without an error.
 */
import { type SheetCell, type SheetSink, textCell } from '../sheet.ts';
import { COLUMNS_MAX, cellTooLong, lineTooLong, malformedCsv, tooManyColumns } from '../table-refusals.ts';

/** In order of preference. */
const DELIMITERS = [',', '\t', ';', '|', '，'];
const LINE_END = /\r\n|\r|\n/g;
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
  const records = new Records(delimiter, cellLengthMax, sink);
  let skippedLength = hint.length;
  for (const chunk of chunks) {
    records.read(chunk.slice(skippedLength), false);
    skippedLength = 0;
    if (!sink.wantsRows) return;
  }
  records.read('', true);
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

const withoutGuards = (value: string): string =>
  value.includes('\t') ? value.replace(FORMULA_GUARD, '$1') : value;

class Records {
  readonly #delimiter: string;
  readonly #cellLengthMax: number;
  readonly #sink: SheetSink;
  /** The start of a record that the next chunk continues. */
  #rest = '';
  #line = 1;

  constructor(delimiter: string, cellLengthMax: number, sink: SheetSink) {
    this.#delimiter = delimiter;
    this.#cellLengthMax = cellLengthMax;
    this.#sink = sink;
  }

  read(chunk: string, isLast: boolean): void {
    // Old programs end a file with Ctrl-Z.
    const text = isLast ? `${this.#rest.replace('\x1a', '')}\n\n` : this.#rest + chunk;
    let at = 0;
    for (let end = this.#readRecord(text, at); end !== null; end = this.#readRecord(text, at)) at = end;
    this.#rest = text.slice(at);
    if (isLast && this.#rest.trim() !== '') throw malformedCsv(this.#line);
    if (this.#rest.length > RECORD_LENGTH_MAX) throw lineTooLong(this.#line, RECORD_LENGTH_MAX);
  }

  /** @returns where the next record begins; null if the text ends first */
  #readRecord(text: string, start: number): number | null {
    const cells: SheetCell[] = [];
    let line = this.#line;
    let at = start;
    for (; ; at++) {
      const quoted = this.#readQuoted(text, at, line);
      if (quoted === 'unfinished') return null;
      const end = quoted?.end ?? this.#endOfPlain(text, at);
      const value = withoutGuards(quoted?.value ?? text.slice(at, end));
      if (value.length > this.#cellLengthMax) throw cellTooLong(this.#cellLengthMax);
      // One more character shows whether a carriage return is followed by a line feed.
      if (end + 1 >= text.length) return null;
      // A spreadsheet shows the formula ="007" as 007.
      const cell = textCell(value[0] === '=' ? value.replace(/^="([^"]*)"$/, '$1') : value);
      if (cell !== null && cells.length >= COLUMNS_MAX) throw tooManyColumns();
      if (cells.length < COLUMNS_MAX) cells.push(cell);
      if (quoted !== null) line += value.match(LINE_END)?.length ?? 0;
      at = end;
      if (text[at] !== this.#delimiter) break;
    }
    this.#sink.addRow({ rowNo: this.#line, cells });
    this.#line = line + 1;
    return at + (text.startsWith('\r\n', at) ? 2 : 1);
  }

  #endOfPlain(text: string, start: number): number {
    let at = start;
    while (at < text.length && !this.#endsCell(text[at])) at++;
    return at;
  }

  #endsCell(character: string | undefined): boolean {
    return character === this.#delimiter || character === '\n' || character === '\r';
  }

  #afterBlanks(text: string, start: number): number {
    let at = start;
    while ((text[at] === ' ' || text[at] === '\t' || text[at] === '\ufeff') && text[at] !== this.#delimiter)
      at++;
    return at;
  }

  /** @returns null if the cell is not in quotes */
  #readQuoted(
    text: string,
    start: number,
    line: number,
  ): { value: string; end: number } | 'unfinished' | null {
    let open = this.#afterBlanks(text, start);
    if (text[open] === '=') open++;
    if (text[open] !== '"') return null;
    let close = text.indexOf('"', open + 1);
    while (close !== -1 && text[close + 1] === '"') close = text.indexOf('"', close + 2);
    const inner = text.slice(open + 1, close === -1 ? undefined : close);
    const value = inner.replaceAll('""', '"');
    if (value.length > this.#cellLengthMax)
      throw /[\r\n]/.test(value) ? malformedCsv(line) : cellTooLong(this.#cellLengthMax);
    const end = this.#afterBlanks(text, close + 1);
    if (close === -1 || end >= text.length) return 'unfinished';
    if (this.#endsCell(text[end])) return { value, end };
    // The quotes belong to the text, as in `"Sun" Ltd`, unless that would change where the cell ends.
    if (inner.includes(this.#delimiter) || /[\r\n]/.test(inner)) throw malformedCsv(line);
    return null;
  }
}
