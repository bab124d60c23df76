/** Chooses the width of each column of a workbook from its heading and its first rows (CON-3). */

import stringWidth from 'string-width';
import { grouped } from '../../domain/decimal-text.ts';
import type { Cell } from './csv.ts';

/** Capital letters and bold headings are wider than digits. */
const ROOM = { factor: 1.1, added: 2 };
/** A longer text is still whole in its cell, but must not push the other columns out of sight. */
const WIDTH_MAX = 60;

/**
 * A spreadsheet shows a number or date that does not fit as ####. So these columns have room for a value that comes
 * only after the measured rows.
 */
const SAMPLES = { amount: '-9,999,999.99', date: '9999-12-31' };
/** Without any value to measure, a column has room for a time, or for a card number that people type. */
const UNMEASURED = { plain: 16, amount: 0, date: 21, text: 24 };

export type ColumnFormat = keyof typeof UNMEASURED;

export function fitWidths(
  headings: readonly string[],
  rows: readonly (readonly Cell[])[],
  formatOf: (column: number) => ColumnFormat,
): number[] {
  // A note below the table runs over the empty cells beside it.
  const measured = rows.filter((cells) => headings.length === 1 || cells.slice(1).some(isFilled));
  return headings.map((heading, column) => {
    const format = formatOf(column);
    const texts = measured.map((cells) => String(cells[column] ?? '')).filter(isFilled);
    const shown = format === 'amount' ? texts.map(grouped) : texts;
    const sample = format === 'amount' || format === 'date' ? SAMPLES[format] : '';
    const widest = [...shown, sample].reduce(
      (max, text) => Math.max(max, stringWidth(text)),
      stringWidth(heading),
    );
    const fitted = Math.ceil(widest * ROOM.factor) + ROOM.added;
    return Math.min(WIDTH_MAX, Math.max(fitted, texts.length === 0 ? UNMEASURED[format] : 0));
  });
}

const isFilled = (cell: Cell): boolean => cell !== null && cell !== '';
