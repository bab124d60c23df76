/** Keeps the upper rows of a file's first visible sheets, for a caller that does not know its columns yet (IMP-20). */
import { onlyGroup } from './form-builder.ts';
import { ownText, type SheetCell, type SheetRow, type SheetSink } from './sheet.ts';
import type { TableLayout } from './table.ts';

const SHEETS_MAX = 6;
const CELLS_MAX = 80;
const TEXT_LENGTH_MAX = 200;

export interface UpperRows {
  /** Without empty rows. */
  readonly sheets: SheetRow[][];
  /** In the order of `sheets`. Empty texts for a format without sheets. */
  readonly sheetNames: string[];
  /** False if the file has further rows. */
  isWhole: boolean;
}

export class UpperRowsBuilder implements SheetSink {
  readonly rowCount = 0;
  wantsRows = false;
  readonly #found: UpperRows = { sheets: [], sheetNames: [], isWhole: true };
  readonly #rowsMax: number;
  readonly #store: (json: string) => void;

  constructor(rowsMax: number, store: (json: string) => void) {
    this.#rowsMax = rowsMax;
    this.#store = store;
  }

  beginSheet({ name, isHidden }: Parameters<SheetSink['beginSheet']>[0]): void {
    this.wantsRows = !isHidden && this.#takes(this.#found.sheets.length < SHEETS_MAX);
    if (!this.wantsRows) return;
    this.#found.sheets.push([]);
    this.#found.sheetNames.push(name);
  }

  addRow({ rowNo, cells }: SheetRow): void {
    if (!this.wantsRows || cells.every((cell) => ownText(cell) === null)) return;
    const rows = this.#found.sheets.at(-1)!;
    this.wantsRows = this.#takes(rows.length < this.#rowsMax);
    if (this.wantsRows) rows.push({ rowNo, cells: cells.slice(0, CELLS_MAX).map(cut) });
  }

  finish(source: Pick<TableLayout, 'format' | 'encoding'>) {
    this.#store(JSON.stringify(this.#found));
    return onlyGroup(source);
  }

  #takes(hasRoom: boolean): boolean {
    this.#found.isWhole &&= hasRoom;
    return hasRoom;
  }
}

function cut(cell: SheetCell): SheetCell {
  if (typeof cell === 'string') return cell.slice(0, TEXT_LENGTH_MAX);
  return cell && { ...cell, shown: cell.shown.slice(0, TEXT_LENGTH_MAX) };
}
