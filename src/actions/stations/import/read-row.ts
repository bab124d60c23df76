/** Checks the cells of a row for what the table's reader does not know: lengths, ids, and the range of months. */

import { isId } from '../../../domain/ids.ts';
import type { RowRefusal } from '../../../domain/imports/import.ts';
import { FIRST_BILL_MONTH } from '../../../domain/month.ts';
import { fault } from '../../../domain/stations/naming-faults.ts';
import {
  HOUSEHOLD_NAME_LENGTH_MAX,
  NAME_LENGTH_MAX,
  STATION_NO_LENGTH_MAX,
} from '../../../domain/stations/station.ts';
import type { TableColumns, TableRow } from '../../../files/table.ts';
import { cellFaultsOf } from '../find-named.ts';

const LENGTHS_MAX: Readonly<Record<string, number>> = {
  platformStationNo: STATION_NO_LENGTH_MAX,
  partnerStationNo: STATION_NO_LENGTH_MAX,
  newStationNo: STATION_NO_LENGTH_MAX,
  partnerStationId: STATION_NO_LENGTH_MAX,
  householdName: HOUSEHOLD_NAME_LENGTH_MAX,
  platformStationName: NAME_LENGTH_MAX,
  projectCompanyName: NAME_LENGTH_MAX,
};
const ID_COLUMNS: readonly string[] = ['platformStationId', 'projectCompanyId'];

export interface ReadRow<Name extends string> {
  readonly row: TableRow<Name>;
  /** Wrong cells are null, and ids have no leading zeros. */
  readonly cells: Record<Name, string | null>;
  /** The steps of the check add to these. */
  readonly faults: RowRefusal[];
  /** Whether the cell is empty, as opposed to filled or wrong. */
  isEmpty(column: Name): boolean;
}

export function readRow<Name extends string>(
  columns: TableColumns<Name>,
  row: TableRow<Name>,
): ReadRow<Name> {
  const cells: Record<Name, string | null> = { ...row.cells };
  const faults = cellFaultsOf(row);
  for (const name of Object.keys(columns) as Name[]) {
    const value = cells[name];
    if (value == null) continue;
    const { heading, kind } = columns[name];
    const refuse = (en: string, zh: string) => {
      faults.push(fault('INVALID_FIELD', `${heading.en} ${en}.`, `“${heading.zh}”${zh}。`));
      cells[name] = null;
    };
    const lengthMax = LENGTHS_MAX[name] ?? Number.POSITIVE_INFINITY;
    if (value.length > lengthMax)
      refuse(`must have at most ${lengthMax} characters`, `不能超过 ${lengthMax} 个字符`);
    else if (kind === 'month' && value < FIRST_BILL_MONTH)
      refuse(`must not be before ${FIRST_BILL_MONTH}`, `不能早于 ${FIRST_BILL_MONTH}`);
    else if (!ID_COLUMNS.includes(name)) continue;
    else if (isId(value) && BigInt(value) > 0n) cells[name] = String(BigInt(value));
    else refuse('must be a positive whole number, or empty', '必须是正整数，或留空');
  }
  const isEmpty = (name: Name) =>
    row.cells[name] === null && !row.faults.some(({ column }) => column === name);
  return { row, cells, faults, isEmpty };
}
