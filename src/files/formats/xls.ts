/** Reads a workbook of Excel 97-2003 with SheetJS, which keeps all of it in memory. */
import { runInNewContext } from 'node:vm';
import { type CellObject, read, SSF, set_cptable, type WorkBook } from '@e965/xlsx';
import * as codePages from '@e965/xlsx/dist/cpexcel';
import type { FileBytes } from '../file-bytes.ts';
import { asFormula, putCell, type SheetCell, type SheetSink, textCell, withoutAuthor } from '../sheet.ts';
import { unreadable, xlsTooLarge } from '../table-refusals.ts';
import { MergedCells } from './merged-cells.ts';
import {
  BUILT_IN,
  builtInPattern,
  type NumberFormat,
  numberFormats,
  UNCALCULATED,
} from './number-formats.ts';
import { cellKey, readSheetMarks, type SheetMarks } from './xls-records.ts';

const BYTES_MAX = 8 * 2 ** 20;
const TIME_MAX_MS = 8_000;
const TIME_PER_MIB_MS = 6_000;
const ERRORS: Readonly<Record<number, string>> = {
  0: '#NULL!',
  7: '#DIV/0!',
  15: '#VALUE!',
  23: '#REF!',
  29: '#NAME?',
  36: '#NUM!',
};

export function readXls(file: FileBytes, sink: SheetSink): void {
  if (file.size > BYTES_MAX) throw xlsTooLarge(BYTES_MAX);
  // The library does not know the date formats that only a Chinese Excel has built in, such as 2026年10月.
  for (const [pattern, ids] of BUILT_IN) for (const id of ids) SSF.load(pattern, id);
  // Excel 5 and 95 store texts in a code page.
  set_cptable(codePages);
  const bytes = file.read(0, file.size);
  // Hidden rows are reported only with the styles.
  const options = { dense: true, cellNF: true, cellText: false, cellFormula: false, cellStyles: true };
  // Damage can send the library into an endless loop, which must also end if the parent process is gone.
  const [workbook, marks]: [WorkBook, SheetMarks[]] = runInNewContext(
    'parse()',
    { parse: () => [read(bytes, options), readSheetMarks(bytes)] },
    { timeout: Math.round(TIME_MAX_MS + (TIME_PER_MIB_MS * file.size) / 2 ** 20) },
  );
  const formatOf = numberFormats(Boolean(workbook.Workbook?.WBProps?.date1904));
  for (const [at, name] of workbook.SheetNames.entries()) {
    const sheet = workbook.Sheets[name];
    if (sheet === undefined) throw unreadable();
    sink.beginSheet({ name, isHidden: Boolean(workbook.Workbook?.Sheets?.[at]?.Hidden) });
    const merged = new MergedCells(
      (sheet['!merges'] ?? []).map(({ s, e }) => ({ top: s.r + 1, bottom: e.r + 1, left: s.c, right: e.c })),
    );
    const rows: CellObject[][] = sheet['!data'] ?? [];
    const hiddenColumns = new Set(
      sheet['!cols']?.flatMap(({ hidden, width }, position) => (hidden || width === 0 ? [position] : [])),
    );
    // `forEach` skips the gaps of these sparse arrays.
    rows.forEach((row, index) => {
      const cells: SheetCell[] = [];
      const struck: number[] = [];
      row.forEach((cell, position) => {
        for (const { a: author, t: text = '' } of cell.c ?? [])
          sink.addComment?.({ rowNo: index + 1, position, text: withoutAuthor(text, author) });
        const key = cellKey(index, position);
        const value = cellOf(cell, formatOf(patternOf(cell)));
        const asksForCalculation = marks[at]?.formulas.get(key);
        if (asksForCalculation === undefined) putCell(cells, position, value);
        else putCell(cells, position, asksForCalculation && cell.v === 0 ? UNCALCULATED : asFormula(value));
        if (marks[at]?.struck.has(key)) struck.push(position);
      });
      const isHidden = sheet['!rows']?.[index]?.hidden === true || marks[at]?.flatRows.has(index) === true;
      sink.addRow({
        rowNo: index + 1,
        cells: merged.fill(index + 1, cells),
        isHidden,
        struck,
        hiddenColumns,
      });
    });
  }
}

function patternOf({ z }: CellObject): string | undefined {
  return typeof z === 'number' ? builtInPattern(z) : z;
}

function cellOf({ t: type, v: value }: CellObject, numberFormat: NumberFormat): SheetCell {
  if (type === 'e') return ERRORS[Number(value)] ?? '#N/A';
  if (typeof value === 'number') return Number.isFinite(value) ? numberFormat(value) : '#NUM!';
  if (typeof value === 'boolean') return value ? 'TRUE' : 'FALSE';
  return typeof value === 'string' ? textCell(value) : null;
}
