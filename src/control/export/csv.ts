/**
 * Writes a list as CSV that Excel opens correctly: UTF-8 with a byte order mark, one record on each line (RFC 4180).
 */
import type { Writable } from 'node:stream';
import { write } from './write.ts';

export type Cell = string | number | null;

const BYTE_ORDER_MARK = '\ufeff';
const AMOUNT = /^-?[0-9]{1,15}\.[0-9]+$/;
/** Text that a spreadsheet would run as a formula, and digits that it would round or show as 1.23E+11. */
const UNSAFE_IN_SPREADSHEET = /^[\s\p{Cc}]*[=+\-@＝＋－＠]|^[\t\r]|^[0-9]{12,}$/u;

/** @param rows come in pieces, so that the whole list is never in memory */
export async function writeCsv(
  output: Writable,
  headings: readonly string[],
  rows: AsyncIterable<readonly (readonly Cell[])[]>,
): Promise<void> {
  await write(output, BYTE_ORDER_MARK + lineOf(headings));
  for await (const piece of rows) await write(output, piece.map(lineOf).join(''));
}

function lineOf(cells: readonly Cell[]): string {
  return `${cells.map(fieldOf).join(',')}\r\n`;
}

/** A tab at its beginning makes a spreadsheet treat a cell as text. */
export function fieldOf(cell: Cell): string {
  if (cell === null) return '';
  const text = String(cell);
  if (typeof cell !== 'string' || AMOUNT.test(text)) return text;
  const safe = UNSAFE_IN_SPREADSHEET.test(text) ? `\t${text}` : text;
  return /[",\r\n\t]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}
