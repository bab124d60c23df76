/**
 * Tells long numbers that really end in zeros from those that Excel has rounded (REG-3). A number that is believed gets
 * the apostrophe with which Excel marks a text.
 */
import { mayBeRounded, ROUNDED, readDetail } from '../../domain/register/read-detail.ts';
import type { TableLayout, TableRow } from '../../files/table.ts';

type NumberField = 'idNumber' | 'contractNo';

export function markWholeNumbers({ format }: TableLayout, rows: TableRow[]): TableRow[] {
  const sound: NumberField[] = [];
  if (format.startsWith('xls') && hasSoundIdNumbers(rows)) sound.push('idNumber');
  if (hasSoundContractNos(rows)) sound.push('contractNo');
  return rows.map((row) => {
    const believed = sound.filter((field) => isSuspect(row, field) && !row.hasLostDigits);
    const marked = believed.map((field) => [field, `'${row.cells[field]}`]);
    return marked.length === 0 ? row : { ...row, cells: { ...row.cells, ...Object.fromEntries(marked) } };
  });
}

const isSuspect = ({ cells }: TableRow, field: NumberField): boolean => mayBeRounded(cells[field] ?? '');

/** About one real ID number in a thousand ends in 000. Its neighbours show whether the column was rounded before it became text. */
function hasSoundIdNumbers(rows: readonly TableRow[]): boolean {
  const suspects = rows.filter((row) => isSuspect(row, 'idNumber'));
  return (
    suspects.length * 2 < rows.filter(({ cells }) => cells.idNumber != null).length &&
    suspects.every(
      ({ cells, hasLostDigits }) => hasLostDigits || readDetail('idNumber', cells.idNumber!) !== ROUNDED,
    )
  );
}

/** One serial number in ten ends in 0, and there is no check digit. Most long numbers of the column must be whole. */
function hasSoundContractNos(rows: readonly TableRow[]): boolean {
  const long = rows.filter(({ cells }) => /^[1-9]\d{15,}$/.test(cells.contractNo ?? ''));
  return long.filter((row) => isSuspect(row, 'contractNo')).length * 2 <= long.length;
}
