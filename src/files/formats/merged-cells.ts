/** Copies the value of a merged range into the cells that it covers, while the rows pass from top to bottom. */
import { putCell, type RichCell, type SheetCell } from '../sheet.ts';
import { COLUMNS_MAX } from '../table-refusals.ts';

/** Rows are counted from 1 and columns from 0. The last row and column belong to the range. */
export interface MergedRange {
  readonly top: number;
  readonly bottom: number;
  readonly left: number;
  readonly right: number;
}

export class MergedCells {
  /** Ranges that have not begun, the uppermost last. */
  readonly #waiting: MergedRange[];
  /** For each column, the last range that began in it. */
  readonly #open: ({ readonly bottom: number; readonly copy: RichCell | null } | undefined)[] = [];

  constructor(ranges: MergedRange[] = []) {
    this.#waiting = ranges.sort((one, other) => other.top - one.top);
  }

  /** For formats that name a range at its first cell. */
  addInNextRow(range: MergedRange): void {
    if (range.bottom > range.top || range.right > range.left) this.#waiting.push(range);
  }

  isCovered(rowNo: number, position: number): boolean {
    return (this.#open[position]?.bottom ?? 0) >= rowNo;
  }

  fill(rowNo: number, cells: SheetCell[]): SheetCell[] {
    for (let position = 0; position < this.#open.length; position++)
      if (this.isCovered(rowNo, position)) putCell(cells, position, this.#open[position]!.copy);
    while (this.#waiting.length > 0 && this.#waiting.at(-1)!.top <= rowNo) {
      const { top, bottom, left, right } = this.#waiting.pop()!;
      const first = top === rowNo ? (cells[left] ?? null) : null;
      const copyAs = (merged: NonNullable<RichCell['merged']>): RichCell | null =>
        first === null ? null : { ...(typeof first === 'string' ? { shown: first } : first), merged };
      const [below, beside] = [copyAs('below'), copyAs('beside')];
      if (bottom > top) putCell(cells, left, copyAs('first'));
      for (let position = left; position <= Math.min(right, COLUMNS_MAX - 1); position++) {
        if (position > left) putCell(cells, position, beside);
        if (bottom > top) this.#open[position] = { bottom, copy: position === left ? below : beside };
      }
    }
    return cells;
  }
}
