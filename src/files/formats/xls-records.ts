/** Finds in the records of an XLS file (MS-XLS) what SheetJS drops: struck cells, rows of height 0, and formulas' flags. */
import { CFB } from '@e965/xlsx';

/** Rows and columns are counted from 0. Cells are named by `cellKey`. */
export interface SheetMarks {
  readonly struck: Set<number>;
  /** For each formula, whether it asks to be calculated on opening. */
  readonly formulas: Map<number, boolean>;
  readonly flatRows: Set<number>;
}

export const cellKey = (row: number, column: number): number => row * 2 ** 16 + column;

const RECORD = { formula: 0x06, end: 0x0a, font: 0x31, sheet: 0x85, numbers: 0xbd, style: 0xe0, row: 0x208 };
/** Formula, RString, LabelSst, Number, Label, BoolErr and RK begin with their row, column and style. */
const CELL_RECORDS = new Set([RECORD.formula, 0xd6, 0xfd, 0x203, 0x204, 0x205, 0x27e]);
const FONT_IS_STRUCK = 0x08;
const CALCULATE_ON_LOAD = 0x02;

/** @returns the marks in the order of the sheets */
export function readSheetMarks(file: Buffer): SheetMarks[] {
  const container = CFB.read(file, { type: 'buffer' });
  const content = (CFB.find(container, '/Workbook') ?? CFB.find(container, '/Book'))?.content ?? [];
  const stream = Buffer.from(content);
  const struckFonts: boolean[] = [];
  const struckStyles: boolean[] = [];
  const starts: number[] = [];
  for (const { type, data } of recordsFrom(stream, 0)) {
    if (type === RECORD.sheet) starts.push(data.readUInt32LE(0));
    else if (type === RECORD.style) struckStyles.push(struckFonts[data.readUInt16LE(0)] === true);
    else if (type === RECORD.font) {
      // No font has the number 4.
      if (struckFonts.length === 4) struckFonts.push(false);
      struckFonts.push((data[2]! & FONT_IS_STRUCK) !== 0);
    }
  }
  return starts.map((start) => marksOf(stream, start, struckStyles));
}

function marksOf(stream: Buffer, start: number, struckStyles: readonly boolean[]): SheetMarks {
  const marks: SheetMarks = { struck: new Set(), formulas: new Map(), flatRows: new Set() };
  for (const { type, data } of recordsFrom(stream, start)) {
    const row = data.readUInt16LE(0);
    const key = cellKey(row, data.readUInt16LE(2));
    if (CELL_RECORDS.has(type) && struckStyles[data.readUInt16LE(4)]) marks.struck.add(key);
    if (type === RECORD.formula) marks.formulas.set(key, (data[14]! & CALCULATE_ON_LOAD) !== 0);
    else if (type === RECORD.row && data[6] === 0 && data[7] === 0) marks.flatRows.add(row);
    else if (type === RECORD.numbers)
      for (let at = 0; 6 * at + 12 <= data.length; at++)
        if (struckStyles[data.readUInt16LE(4 + 6 * at)]) marks.struck.add(key + at);
  }
  return marks;
}

/** The records up to the end of their part. Those that are too short to matter here are left out. */
function* recordsFrom(stream: Buffer, start: number): Generator<{ type: number; data: Buffer }> {
  for (let at = start; at + 4 <= stream.length;) {
    const type = stream.readUInt16LE(at);
    if (type === RECORD.end) return;
    const data = stream.subarray(at + 4, at + 4 + stream.readUInt16LE(at + 2));
    if (data.length >= 6) yield { type, data };
    at += 4 + data.length;
  }
}
