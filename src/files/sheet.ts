/** Sheets, rows and cells as every format delivers them, before anything is known about headings. */
import { COLUMNS_MAX, tooManyColumns } from './table-refusals.ts';

/** A cell with more to it than its text. */
export interface RichCell {
  /** The text that a spreadsheet shows. */
  readonly shown: string;
  readonly number?: number;
  /** Whether the format adds zeros or letters to a whole number, so that the shown text is the code. */
  readonly isPadded?: boolean;
  /** `YYYY-MM-DDTHH:mm:ss`, without a zone. */
  readonly date?: string;
  readonly hidesYear?: boolean;
  readonly isFormula?: boolean;
  /** A formula whose result the file does not have. */
  readonly isUncalculated?: boolean;
  /** The place in a merged range: its first cell (only if it has several rows), or a copy below or beside it. */
  readonly merged?: 'first' | 'below' | 'beside';
}

/** Texts are trimmed. Null is an empty cell. */
export type SheetCell = string | RichCell | null;

export interface SheetRow {
  readonly rowNo: number;
  /** In a CSV file, as many as the line has. */
  readonly cells: readonly SheetCell[];
  readonly isHidden?: boolean;
  /** The positions of the cells that are struck through. */
  readonly struck?: readonly number[];
  /** The positions of the sheet's hidden columns. */
  readonly hiddenColumns?: ReadonlySet<number>;
}

/** A note or a threaded comment on a cell. */
export interface SheetComment {
  readonly rowNo: number;
  readonly position: number;
  readonly text: string;
}

/** Receives the sheets of a file, and the rows of each from top to bottom. */
export interface SheetSink {
  /** @param delimiter that of a CSV file */
  beginSheet(sheet: { name: string; isHidden?: boolean; delimiter?: string }): void;
  addRow(row: SheetRow): void;
  /** If false, the rest of the sheet may be skipped. */
  readonly wantsRows: boolean;
  /** Absent if comments are not wanted. A comment must be given before its row. */
  readonly addComment?: ((comment: SheetComment) => void) | undefined;
}

/** Excel begins a note with its author's name. Any other word before a colon belongs to the note. */
export function withoutAuthor(text: string, author = ''): string {
  const [note, name] = [text.trim(), author.trim().replace(/[:：]$/, '')];
  const isSigned = name !== '' && note.startsWith(name) && /[:：]/.test(note.charAt(name.length));
  return textCell((isSigned ? note.slice(name.length + 1) : note).replace(/\r\n?/g, '\n')) ?? '';
}

export function textCell(text: string): string | null {
  const trimmed = text.trim();
  if (!/[\u200b-\u202e\u2060-\u2069\ud800-\udfff]/.test(trimmed)) return trimmed || null;
  const first = trimmed.search(/[^\s\p{Cf}]/u);
  if (first === -1) return null;
  let end = trimmed.length;
  while (/[\s\p{Cf}]/u.test(trimmed[end - 1]!)) end--;
  return trimmed.slice(first, end).toWellFormed();
}

export function shownText(cell: SheetCell | undefined): string | null {
  return typeof cell === 'string' ? cell : (cell?.shown ?? null);
}

export function mergedAs(cell: SheetCell | undefined): RichCell['merged'] {
  return typeof cell === 'string' ? undefined : cell?.merged;
}

/** The text of a cell, unless the cell only continues a merged range. */
export function ownText(cell: SheetCell | undefined): string | null {
  const merged = mergedAs(cell);
  return merged === 'below' || merged === 'beside' ? null : shownText(cell);
}

export function ownTexts(row: SheetRow): string[] {
  return row.cells.map(ownText).filter((text) => text !== null);
}

/** Puts a cell at its position. Empty cells are left out: a row may be formatted up to the last column. */
export function putCell(cells: SheetCell[], position: number, cell: SheetCell): void {
  if (cell === null) return;
  if (position >= COLUMNS_MAX) throw tooManyColumns();
  while (cells.length < position) cells.push(null);
  cells[position] = cell;
}

export function asFormula(cell: SheetCell): SheetCell {
  return cell === null || typeof cell === 'string' ? cell : { ...cell, isFormula: true };
}

export function addColumns(positions: Set<number>, first: number, last: number): void {
  for (let at = Math.max(first, 0); at <= Math.min(last, COLUMNS_MAX - 1); at++) positions.add(at);
}

/** 0 is A, 25 is Z, 26 is AA. */
export function columnLetters(position: number): string {
  const letter = String.fromCharCode(65 + (position % 26));
  return position < 26 ? letter : columnLetters(Math.floor(position / 26) - 1) + letter;
}
