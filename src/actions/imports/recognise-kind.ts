/** Reads the upper rows of a file as each kind of import would (IMP-20). */

import type { ImportChoices } from '../../domain/imports/import.ts';
import type { Fit } from '../../domain/imports/recognition.ts';
import { isUnnamed } from '../../domain/imports/text-marks.ts';
import { sha256Hex } from '../../domain/sha256.ts';
import { readCell } from '../../files/cell-values.ts';
import { findHeadings, findMonthHeadings, type Headings } from '../../files/heading-rows.ts';
import { HeadingMatcher, normaliseHeading } from '../../files/headings.ts';
import type { SheetRow } from '../../files/sheet.ts';
import type { TableColumns } from '../../files/table.ts';
import type { ImportKind } from './import-kind.ts';

type Sheets = readonly (readonly SheetRow[])[];
type Remembered = ImportChoices['remembered'];

/** The search is made for every kind, on the server's own thread. */
const HEADINGS_WITHIN_ROWS = 40;

/** The headings of each sheet, with the rows above and below them. The sheet with the most known headings comes first. */
export function findTables(sheets: Sheets, columns: TableColumns, remembered: Remembered) {
  const matcher = new HeadingMatcher(columns, { remembered });
  return sheets
    .filter((rows) => rows.length > 0)
    .map((rows) => {
      const headings = findHeadings(rows.slice(0, HEADINGS_WITHIN_ROWS), matcher);
      const above = rows.slice(0, Math.max(0, rows.indexOf(headings.rows[0]!)));
      return { headings, above, rows: rows.slice(rows.indexOf(headings.rows.at(-1)!) + 1) };
    })
    .sort((one, other) => other.headings.names.size - one.headings.names.size);
}

export function fitOf(kind: ImportKind, sheets: Sheets, remembered: Remembered): Fit[] {
  const { columns, signs = [] } = kind;
  const [table] = findTables(sheets, columns, remembered);
  if (table === undefined) return [];
  const { names, lacking, rows, columns: written } = table.headings;
  const isTelling = (name: string) =>
    columns[name]!.required === true && ['month', 'amount'].includes(columns[name]!.kind);
  const hasMonthsAbove = lacking.some((name) => columns[name]!.mayStandAbove);
  const months = hasMonthsAbove ? findMonthHeadings(rows) : [];
  const isComplete =
    lacking.every((name) => columns[name]!.mayStandAbove || (months.length > 1 && isTelling(name))) &&
    signs.every((some) => some.some((name) => names.has(name)));
  const telling = [...names].filter(
    (name) => isTelling(name) || columns[name]!.isOnlyExported || (isComplete && signs.flat().includes(name)),
  );
  return [
    {
      kind: kind.name,
      read: [...headingsOf(table.headings, [...names]), ...months],
      isComplete,
      telling: [...headingsOf(table.headings, telling), ...months],
      headings: written.flatMap(({ isWritten, text }) => (isWritten ? text : [])),
    },
  ];
}

function headingsOf({ columns, ambiguous }: Headings, names: readonly string[]): string[] {
  return [
    ...columns.flatMap(({ name, text }) => (names.includes(name!) ? text : [])),
    ...ambiguous.flatMap(({ name, headings }) => (names.includes(name) ? headings : [])),
  ];
}

/** The values of the rows by column, from all sheets that have the table. A wrong cell counts as empty. */
export function readValues(sheets: Sheets, columns: TableColumns, remembered: Remembered) {
  const tables = findTables(sheets, columns, remembered);
  return tables
    .filter(({ headings }) => headings.names.size * 2 > tables[0]!.headings.names.size)
    .flatMap(({ headings, rows }) =>
      rows.map(({ cells }) => {
        const values: Record<string, string | null> = {};
        for (const [name, { kind }] of Object.entries(columns)) {
          const cell = cells[headings.columns.findIndex((one) => one.name === name)] ?? null;
          const reading = cell === null ? null : readCell(cell, kind);
          values[name] = (reading !== null && 'value' in reading && reading.value) || null;
        }
        return values;
      }),
    );
}

/** Equal for the files of all months with these headings. A column without a heading does not count. */
export function layoutKeyOf(headings: readonly string[]): string {
  const written = headings.filter((one) => !isUnnamed(one)).map(normaliseHeading);
  return `LAYOUT_${sha256Hex(written.join('\t').replace(/[0-9]/g, '')).slice(0, 16)}`;
}
