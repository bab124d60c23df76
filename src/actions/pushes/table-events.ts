/**
 * Turns the rows of a table into the events of a push, for the API and for a clerk's import alike (ING-12). Every row is
 * a station entry of its own, so the rows of a station need not stand together (STA-5).
 */
import { maskLongNumbers } from '../../domain/masked.ts';
import { STATION_FIELDS } from '../../domain/pushes/pushed-fields.ts';
import { type RawValue, UnreadableCell } from '../../domain/pushes/raw-value.ts';
import { pointerTo } from '../../domain/pushes/refusal.ts';
import type { Table, TableLayout, TableRow } from '../../files/table.ts';
import type { Db } from '../../store/db.ts';
import { listStationMappings, type StationMappingRow } from '../../store/stations/station-mappings.ts';
import { linePointer } from './accept/line-blocks.ts';
import type { PointerScheme, SourceEvent } from './accept/station-source.ts';
import { PUSH_COLUMNS, type PushColumn } from './push-columns.ts';

export type PushTable = Table<PushColumn>;

/** A row of the table, as the fields that it would have in a JSON push. */
export interface BillRow {
  readonly row: TableRow<PushColumn>;
  readonly station: Map<string, RawValue>;
  readonly bill: Map<string, RawValue>;
}

/** The rows in the order of the file. A cell of an unread column is an unknown field of its bill. */
export async function* billRows(db: Db, partnerOrgId: string, table: PushTable): AsyncGenerator<BillRow[]> {
  for await (const rows of table.rows()) {
    const bills = rows.map((row) => toBillRow(row, table.layout));
    await keepRegisteredCodes(db, partnerOrgId, bills, table.layout);
    yield bills;
  }
}

/** Remembers where each row stands, for pointers such as `/lines/7`. A row's step is its index in the push. */
export class TableEvents implements PointerScheme {
  readonly #rowNos: number[] = [];
  readonly #sheets: (string | null)[] = [];

  eventsOf(rows: readonly BillRow[]): SourceEvent[] {
    return rows.flatMap(({ row, station, bill }): SourceEvent[] => {
      const step = this.#rowNos.push(row.rowNo) - 1;
      this.#sheets.push(row.sheet);
      return [
        { kind: 'bill', fields: bill, stationStep: step, step: 0 },
        { kind: 'station', fields: station, step },
      ];
    });
  }

  placeOf(step: number): Pick<TableRow, 'sheet' | 'rowNo'> {
    return { sheet: this.#sheets[step] ?? null, rowNo: this.#rowNos[step]! };
  }

  station(step: number): string {
    return rowPointer(this.placeOf(step));
  }

  bill(stationStep: number): string {
    return this.station(stationStep);
  }
}

export function rowPointer({ sheet, rowNo }: Pick<TableRow, 'sheet' | 'rowNo'>): string {
  return (sheet === null ? '' : pointerTo('/sheets', sheet)) + linePointer(rowNo);
}

export const unreadFieldOf = (column: number): string => `column ${column}`;

function toBillRow(row: TableRow<PushColumn>, layout: TableLayout<PushColumn>): BillRow {
  const station = new Map<string, RawValue>();
  const bill = new Map<string, RawValue>();
  const fieldsOf = (name: PushColumn) => (Object.hasOwn(STATION_FIELDS, name) ? station : bill);
  const isShifted = row.faults.some(({ column }) => column === null);
  for (const [at, { name }] of layout.columns.entries()) {
    // An unread column is not named by its heading, which may be the name of a field.
    if (name === null && row.written[at]) bill.set(unreadFieldOf(at), row.written[at]);
    if (name === null || row.cells[name] === null) continue;
    // A negative amount is refused, and is then quoted and hashed as it was written, as in JSON (ING-2).
    const isNegative = PUSH_COLUMNS[name].kind === 'amount' && row.cells[name].startsWith('-');
    const written = isNegative ? writtenCell(row, layout, name) : null;
    const value = written?.startsWith('-') ? written : row.cells[name];
    // A refused row is stored with its push, and a shifted cell may come from a column of accounts (SEC-5).
    fieldsOf(name).set(name, isShifted ? maskLongNumbers(value) : value);
  }
  for (const { column, message } of row.faults) {
    // If the row as a whole is faulty, its cells may have moved, and its rent must not be trusted.
    const name = column ?? 'rent';
    const written = writtenCell(row, layout, name);
    const isMissing = column !== null && written === null && PUSH_COLUMNS[name].required === true;
    // The field's own check knows better than the reader which numbers it takes.
    if (PUSH_COLUMNS[name].kind === 'decimal' && written !== null && /^[a-z]+$/i.test(written))
      fieldsOf(name).set(name, written);
    else if (!isMissing) fieldsOf(name).set(name, new UnreadableCell(written ?? '', message));
  }
  return { row, station, bill };
}

const CODES = ['partnerStationNo', 'partnerStationId'] as const;

/** The reader makes full-width characters plain. A station that is registered with such characters keeps them. */
async function keepRegisteredCodes(
  db: Db,
  partnerOrgId: string,
  rows: readonly BillRow[],
  layout: TableLayout<PushColumn>,
): Promise<void> {
  const changed = rows.filter(({ row }) =>
    CODES.some((name) => writtenCell(row, layout, name) !== row.cells[name]),
  );
  const numbersOf = ({ row }: BillRow) =>
    [writtenCell(row, layout, 'partnerStationNo'), row.cells.partnerStationNo].filter((one) => one !== null);
  const mappings = new Map<string, StationMappingRow>();
  for (const mapping of await listStationMappings(db, partnerOrgId, changed.flatMap(numbersOf)))
    mappings.set(mapping.partnerStationNo, mapping);
  for (const one of changed) {
    const mapping = numbersOf(one)
      .map((stationNo) => mappings.get(stationNo))
      .find((found) => found !== undefined);
    for (const name of CODES) {
      if (mapping !== undefined && mapping[name] === writtenCell(one.row, layout, name))
        one.station.set(name, mapping[name]);
    }
  }
}

/** Sheets may have different headings for the same column, of which a row fills one. */
function writtenCell(
  row: TableRow<PushColumn>,
  layout: TableLayout<PushColumn>,
  name: PushColumn,
): string | null {
  return row.written.find((cell, at) => cell && layout.columns[at]?.name === name) ?? null;
}
