/**
 * Finds the rows of a CSV file whose cells are not under their headings (FIL-6). The usual cause is `2,086.07` without
 * quotes, which would be read as 2.00.
 */
import type { Text } from '../domain/text.ts';
import { ownTexts, type SheetRow, shownText } from './sheet.ts';
import type { ColumnKind } from './table.ts';
import { beginsAsTotal } from './total-labels.ts';

const THOUSANDS = /^[-¥￥]{0,2}[1-9][0-9]{0,2}$/;
const AFTER_THOUSANDS = /^[0-9]{3}(\.[0-9]{1,2})?元?$/;

export interface CsvShape {
  readonly delimiter: string;
  /** The number of cells in the line of the headings. */
  readonly width: number;
  /** The same without empty cells at its end. */
  readonly writtenWidth: number;
  /** By position; null for a column that is not read. */
  readonly kinds: readonly (ColumnKind | null)[];
  /** The first rows, which show what is usual in this file. */
  readonly sample: readonly SheetRow[];
  readonly refuseShortRows: boolean;
}

export class ShiftFinder {
  readonly #shape: CsvShape;
  /** More than the headings if every row ends with a delimiter. */
  readonly #widthMax: number;

  /** For each amount: whether three digits in the next cell are more likely its rest than a value of their own. */
  readonly #amounts: readonly { readonly position: number; readonly isRestLikely: boolean }[];

  constructor(shape: CsvShape) {
    this.#shape = shape;

    const filledCounts = shape.sample.map((row) => ownTexts(row).length);
    const fullest = Math.max(0, ...filledCounts);
    // Totals and notes fill fewer cells, and are often written in another way.
    const rows = shape.sample.filter((row, at) => filledCounts[at]! * 2 > fullest && !beginsAsTotal(row));
    const full = rows.filter((row) => row.cells.length >= shape.width);
    const widths = full.map((row) => row.cells.length);
    this.#widthMax = widths.length === 0 ? shape.width : Math.min(...widths);
    const positions = shape.kinds.flatMap((kind, at) =>
      kind === 'amount' && shape.delimiter === ',' ? [at] : [],
    );
    this.#amounts = positions.map((position) => ({
      position,
      isRestLikely: isRestLikely(position, rows, shape),
    }));
  }

  find(row: SheetRow): Text | null {
    const { width, refuseShortRows } = this.#shape;
    const { cells } = row;
    const isLong = cells.length > width;
    const split = this.#amounts.find(({ position, isRestLikely }) => {
      if (!looksSplit(row, position)) return false;
      // A program writes every cell. In a row of the right length, only cents in a column of no amounts are suspect.
      const fitsNext =
        this.#shape.kinds[position + 1] === 'amount' || !textAt(row, position + 1).includes('.');
      if (refuseShortRows && !isLong && fitsNext) return false;
      const hasLeadingZero = /^0.*\./.test(textAt(row, position + 1));
      return (
        isRestLikely ||
        hasLeadingZero ||
        (isLong && this.#shape.sample.every((one) => looksSplit(one, position)))
      );
    });
    if (cells.length > this.#widthMax || (isLong && cells.findLastIndex((cell) => cell !== null) >= width))
      return wrongCellCount(cells.length, width);
    const splitAt = split?.position ?? this.#findSplitBeforeAmount(row);
    if (splitAt !== -1) return splitAmount(textAt(row, splitAt), textAt(row, splitAt + 1));
    if (refuseShortRows && cells.length < this.#shape.writtenWidth)
      return wrongCellCount(cells.length, width);
    return cells.some((cell, at) => typeof cell === 'string' && this.#holdsRows(cell, at))
      ? ROWS_IN_CELL
      : null;
  }

  /** Between two stray quotes in one column stand the end of one row and the start of a later one. */
  #holdsRows(text: string, position: number): boolean {
    const { width, delimiter } = this.#shape;
    if (width < 2 || !/[\r\n]/.test(text)) return false;
    const counts = text.split(/[\r\n]+/).map((line) => line.split(delimiter).length);
    if (counts[0] === width - position && counts.at(-1) === position + 1) return true;
    return width > 2 && text.split(delimiter).length >= width && /[0-9]{4}/.test(text);
  }

  /** A split number further left moves an amount into the text column beside it. @returns -1 if there is none */
  #findSplitBeforeAmount(row: SheetRow): number {
    const { kinds, refuseShortRows, width } = this.#shape;
    if (refuseShortRows && row.cells.length <= width) return -1;
    const moved = this.#amounts.find(
      ({ position }) =>
        kinds[position + 1] === 'text' && /^[0-9]+\.[0-9]{2}$/.test(textAt(row, position + 1)),
    );
    return kinds
      .slice(0, moved?.position ?? 0)
      .findIndex((kind, at) => (kind === null || kind === 'decimal') && looksSplit(row, at));
  }
}

function textAt(row: SheetRow, position: number): string {
  return shownText(row.cells[position]) ?? '';
}

function looksSplit(row: SheetRow, position: number): boolean {
  return THOUSANDS.test(textAt(row, position)) && AFTER_THOUSANDS.test(textAt(row, position + 1));
}

/** A row that leaves out its empty last cell has no cell too many after the split. Only the other rows tell. */
function isRestLikely(position: number, rows: readonly SheetRow[], { kinds }: CsvShape): boolean {
  const others = rows.filter((row) => !looksSplit(row, position));
  const nextKind = kinds[position + 1] ?? null;
  if (others.some((row) => /^-?[0-9.,]+$/.test(textAt(row, position + 1)))) return false;
  // Hardly any file has only whole amounts below 10, each beside hundreds with cents.
  const isTiny = (row: SheetRow) =>
    textAt(row, position).length === 1 && /\.[0-9]{2}/.test(textAt(row, position + 1));
  if (others.length === 0)
    return (
      nextKind === 'text' ||
      (rows.length > 0 && rows.every(isTiny)) ||
      (nextKind === null && rows.length === 1 && textAt(rows[0]!, position + 1).includes('.'))
    );
  if (nextKind !== 'amount' && nextKind !== 'decimal' && nextKind !== 'code') return true;
  return others.every((row) => row.cells.length <= position + 1 || /\.[0-9]{2}$/.test(textAt(row, position)));
}

function wrongCellCount(count: number, width: number): Text {
  return {
    en: `The row has ${count} cells, but the headings have ${width}. Put cells that contain a comma in quotes, such as "2,086.07", and write every empty cell.`,
    zh: `该行有 ${count} 个单元格，标题行有 ${width} 个。包含逗号的单元格请加引号，例如 "2,086.07"；空单元格不能省略。`,
  };
}

function splitAmount(first: string, rest: string): Text {
  return {
    en: `The cells ${first} and ${rest} may be one amount that its comma has split. Write "${first},${rest}" in quotes, or ${first}.00 if they are two values.`,
    zh: `单元格 ${first} 和 ${rest} 可能是被逗号拆开的一个金额。请加引号写成 "${first},${rest}"；如果确实是两个值，请写成 ${first}.00。`,
  };
}

const ROWS_IN_CELL = {
  en: 'A cell in quotes seems to contain the following rows. Remove the stray quotes.',
  zh: '一个带引号的单元格似乎包含了后面的行。请删除多余的引号。',
};
