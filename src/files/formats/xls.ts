/** Reads a workbook of Excel 97-2003 with SheetJS, which keeps all of it in memory. */
import { runInNewContext } from 'node:vm';
import { type CellObject, read, SSF, type WorkBook } from '@e965/xlsx';
import type { FileBytes } from '../file-bytes.ts';
import { putCell, type SheetCell, type SheetSink, textCell } from '../sheet.ts';
import { unreadable, xlsTooLarge } from '../table-refusals.ts';
import { MergedCells } from './merged-cells.ts';
import { BUILT_IN, builtInPattern, type NumberFormat, numberFormats } from './number-formats.ts';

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
  // Hidden rows are reported only with the styles.
  const options = { dense: true, cellNF: true, cellText: false, cellFormula: false, cellStyles: true };
  // Damage can send the library into an endless loop, which must also end if the parent process is gone.
  const workbook: WorkBook = runInNewContext(
    'parse()',
    { parse: () => read(file.read(0, file.size), options) },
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
    // `forEach` skips the gaps of these sparse arrays.
    rows.forEach((row, index) => {
      const cells: SheetCell[] = [];
      row.forEach((cell, position) => {
        putCell(cells, position, cellOf(cell, formatOf(patternOf(cell))));
      });
      const isHidden = sheet['!rows']?.[index]?.hidden === true;
      sink.addRow({ rowNo: index + 1, cells: merged.fill(index + 1, cells), isHidden });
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
