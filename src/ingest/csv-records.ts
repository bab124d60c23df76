/**
 * Reads CSV (RFC 4180) as a stream of records, each with the number of the line in which it begins. Cells are separated
 * by commas and may be in double quotes; lines end with CRLF or LF. Blank lines are skipped. Every record must have as
 * many cells as the first one.
 *
 * The library `csv-parse` does the parsing. Most of this file finds the line numbers, because a quoted cell may span
 * several lines: it notes the byte position of each line feed, and counts those that the parser has consumed.
 */
import { type CsvError, type InfoRecord, type Parser, parse } from 'csv-parse';
import { sameText, type Text } from '../domain/text.ts';
import type { Problem } from '../http/problem.ts';
import { LINE_BYTES_MAX, type LineBlock, lineTooLarge, malformedLine } from './line-blocks.ts';

export interface CsvRecord {
  readonly line: number;
  readonly cells: readonly string[];
}

/**
 * @returns the records that each block completes. If a block has an error, the records before it are returned first,
 * because the caller may find an earlier error in them.
 * @throws Problem 400 that names the line, 413 if a record is too long
 */
export async function* csvRecords(blocks: AsyncIterable<LineBlock>): AsyncGenerator<readonly CsvRecord[]> {
  const reader = new CsvRecordReader();
  for await (const block of blocks) {
    const fault = await reader.read(block);
    yield reader.take();
    if (fault !== null) throw fault;
  }
  const fault = await reader.end();
  yield reader.take();
  if (fault !== null) throw fault;
}

class CsvRecordReader {
  readonly #parser: Parser;
  #records: CsvRecord[] = [];
  #headerCellCount = 0;
  /** The positions of line feeds in the body. Those from `#nextFeed` on come after the last record that was read. */
  #lineFeeds: number[] = [];
  #nextFeed = 0;
  #readBytes = 0;
  /** How many lines were consumed so far, and how many of them were blank. */
  #consumedLineCount = 0;
  #consumedBlankCount = 0;

  constructor() {
    this.#parser = parse({
      record_delimiter: ['\r\n', '\n'],
      skip_empty_lines: true,
      max_record_size: LINE_BYTES_MAX,
      on_record: (cells: string[], info: InfoRecord) => {
        this.#addRecord(cells, info);
        // Null keeps the record out of the parser's output stream, which is never read.
        return null;
      },
    });
    // The failed write gets the error through its callback. Without a listener the error would also end the process.
    this.#parser.on('error', () => {});
  }

  async read(block: LineBlock): Promise<Problem | null> {
    // Remove old positions once per block: doing it after each record would take longer than reading the record.
    this.#lineFeeds.splice(0, this.#nextFeed);
    this.#nextFeed = 0;
    for (const end of block.ends) this.#lineFeeds.push(this.#readBytes + end - 1);
    this.#readBytes += block.bytes.length;
    const fault = await this.#runParser((callback) => this.#parser.write(block.bytes, callback));
    if (fault === null) this.#consumeBlankLines(this.#parser.info.empty_lines);
    return fault;
  }

  end(): Promise<Problem | null> {
    return this.#runParser((callback) => this.#parser.end(callback));
  }

  take(): readonly CsvRecord[] {
    const records = this.#records;
    this.#records = [];
    return records;
  }

  #runParser(step: (callback: (error?: Error | null) => void) => void): Promise<Problem | null> {
    return new Promise((resolve) => {
      step((error) => resolve(error ? this.#problem(error as CsvError) : null));
    });
  }

  /** The parser's counters (`bytes`, `empty_lines`, `records`) are totals from the start of the body. */
  #addRecord(cells: readonly string[], { bytes, empty_lines, records }: InfoRecord): void {
    if (records === 1) this.#headerCellCount = cells.length;
    this.#records.push({ line: this.#lineOfNextRecord(empty_lines), cells });
    while (this.#nextFeed < this.#lineFeeds.length && this.#lineFeeds[this.#nextFeed]! < bytes)
      this.#consumeLines(1);
    this.#consumedBlankCount = empty_lines;
  }

  /** Called after each block, so that the positions of millions of blank lines do not pile up in memory. */
  #consumeBlankLines(totalBlankCount: number): void {
    this.#consumeLines(totalBlankCount - this.#consumedBlankCount);
    this.#consumedBlankCount = totalBlankCount;
  }

  #consumeLines(lineCount: number): void {
    this.#nextFeed = Math.min(this.#nextFeed + lineCount, this.#lineFeeds.length);
    this.#consumedLineCount += lineCount;
  }

  /** The parser's own line number cannot be used: it counts a CRLF inside quotes as two lines. */
  #lineOfNextRecord(totalBlankCount: number): number {
    return this.#consumedLineCount + 1 + (totalBlankCount - this.#consumedBlankCount);
  }

  #problem(error: CsvError): Problem {
    // The parser adds its position to the error, but the type `CsvError` does not declare these properties.
    const { empty_lines: totalBlankCount, record } = error as {
      empty_lines?: number;
      record?: readonly string[];
    };
    const line = this.#lineOfNextRecord(totalBlankCount ?? this.#consumedBlankCount);
    if (error.code === 'CSV_MAX_RECORD_SIZE')
      return lineTooLarge(line, { en: 'Check for a missing closing quote.', zh: '请检查是否缺少右引号。' });
    // The error has a record only if its number of cells is wrong.
    if (record !== undefined) {
      const why = {
        en: `it has ${record.length} cells, but the header line has ${this.#headerCellCount}. Put cells that contain a comma in quotes`,
        zh: `该行有 ${record.length} 个单元格，标题行有 ${this.#headerCellCount} 个。包含逗号的单元格请加引号`,
      };
      return malformedLine(line, why, error);
    }
    return malformedLine(line, messageOf(error), error);
  }
}

function messageOf(error: CsvError): Text {
  switch (error.code) {
    case 'CSV_INVALID_CLOSING_QUOTE':
      return {
        en: 'a closing quote must be followed by a comma or the end of the line. Write a quote inside a cell twice',
        zh: '右引号后应为逗号或行尾。单元格内的引号请写两次',
      };
    case 'INVALID_OPENING_QUOTE':
      return {
        en: 'a cell contains a quote but does not begin with one. Put the whole cell in quotes, and write the quote inside it twice',
        zh: '单元格包含引号但未以引号开头。请将整个单元格加引号，其中的引号写两次',
      };
    case 'CSV_QUOTE_NOT_CLOSED':
      return { en: 'a closing quote is missing', zh: '缺少右引号' };
    default:
      return sameText(error.message);
  }
}
