/** Stands in for a roof that has no row in the file, so that its answer gets a receipt and is written (IMP-32). */
import { ABSENT_ROW_NO } from '../../domain/imports/difference.ts';
import type { TableColumns, TableRow } from '../../files/table.ts';

export function absentRow<Name extends string>(
  columns: TableColumns<Name>,
  given: Partial<Record<NoInfer<Name>, string | null>>,
): TableRow<Name> {
  const empty = Object.fromEntries(Object.keys(columns).map((name) => [name, null])) as Record<Name, null>;
  return { sheet: null, rowNo: ABSENT_ROW_NO, cells: { ...empty, ...given }, written: [], faults: [] };
}
