/**
 * Searches the XML of sheets before it is parsed, which takes many times longer. Merged ranges stand after the rows but
 * are needed before them, and a workbook with far too many rows is refused at once.
 */
import { TABLE_LIMITS, tooMany, tooManyRows, unreadable } from '../table-refusals.ts';
import type { MergedRange } from './merged-cells.ts';

const MERGED_RANGES_MAX = 1_000_000;
/** For titles, headings, totals and notes. The exact number of rows is known only after parsing. */
const OTHER_ROWS_MAX = 1_000;
const MERGED_RANGE = /[<:]mergeCell\s[^<>]{0,200}?ref=["']([A-Z]{1,3})([0-9]+):([A-Z]{1,3})([0-9]+)["']/g;

export class SheetSurvey {
  readonly #rowsMax: number;
  #rangeCount = 0;

  constructor(rowsMax: number) {
    this.#rowsMax = rowsMax;
  }

  /** @returns the merged ranges of one sheet */
  async search(chunks: AsyncIterable<string>): Promise<MergedRange[]> {
    const ranges: MergedRange[] = [];
    let filledRowCount = 0;
    let rest = '';
    for await (const chunk of chunks) {
      const text = rest + chunk;
      let end = text.length - 300;
      for (const found of text.includes('mergeCell') ? text.matchAll(MERGED_RANGE) : []) {
        const [whole, left, top, right, bottom] = found;
        ranges.push({
          top: Number(top),
          bottom: Number(bottom),
          left: positionOf(left!),
          right: positionOf(right!),
        });
        end = Math.max(end, found.index + whole.length);
        if (++this.#rangeCount > MERGED_RANGES_MAX)
          throw tooMany({ en: 'merged cells', zh: '个合并单元格' }, MERGED_RANGES_MAX);
      }
      rest = text.slice(Math.max(0, end));
      // A row that two chunks share may be missed, but is never counted twice.
      filledRowCount += chunk
        .split('</row>')
        .slice(0, -1)
        .filter((row) => /<v>[^<]|[^>]<\/t>/.test(row)).length;
      if (filledRowCount > Math.max(this.#rowsMax, TABLE_LIMITS.rowsMax) + OTHER_ROWS_MAX)
        throw tooManyRows(this.#rowsMax);
    }
    return ranges;
  }
}

/** The column of an address such as `B7`, counted from 0. */
export function positionOf(address: string): number {
  let number = 0;
  for (let at = 0; address.charCodeAt(at) >= 65; at++) number = number * 26 + (address.charCodeAt(at) & 31);
  if (number === 0) throw unreadable();
  return number - 1;
}
