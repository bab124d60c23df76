/** A further column that only looks like a part of the lease does not refuse a row that is complete without it (IMP-28). */
import { takesLikely } from '../../../domain/imports/doubt.ts';
import { dayOf } from '../../../domain/month.ts';
import { NO_END, readLease } from '../../../domain/rent-plans/lease.ts';
import type { LeaseColumn } from '../../../domain/rent-plans/lease-columns.ts';
import { readDay } from '../../../domain/spellings.ts';
import { normaliseHeading } from '../../../files/read-table.ts';
import type { FileColumn, ReadOptions, TableRow } from '../../../files/table.ts';

export type LeaseTableRow = TableRow & { readonly ignoredHeadings?: readonly string[] };

type Place = Pick<LeaseColumn, 'at' | 'cell'>;

/** Without such a price, the rent would certainly be wrong. */
const isFurtherPrice = ({ name, years }: LeaseColumn) => name === 'panelPrice' || (years?.first ?? 1) > 1;

/** @param spareHeadings headings of panels that are read only for lack of a better one */
export function ignoringExtraColumns(
  columns: readonly FileColumn[],
  leaseColumns: readonly LeaseColumn[],
  spareHeadings: readonly string[],
  { answers, assignments, remembered }: ReadOptions,
): (row: TableRow) => LeaseTableRow {
  if (takesLikely(answers)) return (row) => row;
  const headingAt = (at: number) => normaliseHeading(columns[at]!.heading);
  const isGuessed = (at: number) => !Object.hasOwn({ ...remembered, ...assignments }, headingAt(at));
  const extras = leaseColumns.filter(
    ({ at, name, cell }) => isGuessed(at) && (cell !== name || spareHeadings.includes(headingAt(at))),
  );
  const ends = columns.flatMap(({ name }, at) =>
    name === 'endedOn' && isGuessed(at) ? { at, cell: name } : [],
  );
  const terms = { columns: leaseColumns, unit: answers?.PRICE_UNIT || null, term: NO_END };
  const isReadable = (row: TableRow) => row.faults.length === 0 && !('code' in readLease(row, terms));

  function without(row: LeaseTableRow, places: readonly Place[]): LeaseTableRow {
    if (places.length === 0) return row;
    return {
      ...row,
      cells: { ...row.cells, ...Object.fromEntries(places.map(({ cell }) => [cell, null])) },
      faults: row.faults.filter(({ column }) => places.every(({ cell }) => cell !== column)),
      ignoredHeadings: [...(row.ignoredHeadings ?? []), ...places.map(({ at }) => columns[at]!.heading)],
    };
  }

  return (given) => {
    const isFilled = ({ at }: Place) => given.written[at] != null;
    const row = without(
      given,
      ends.filter((end) => isFilled(end) && isNoEarlyEnd(headingAt(end.at), given)),
    );
    const filled = extras.filter(isFilled);
    if (filled.length === 0 || filled.some(isFurtherPrice) || isReadable(row)) return row;
    const plain = without(row, filled);
    return isReadable(plain) ? plain : row;
  };
}

/** 终止日期 may repeat the term in words, and 拆除日期 may be the day on which the roof was cleared for the panels. */
function isNoEarlyEnd(heading: string, { cells: { endedOn, firstDay } }: TableRow): boolean {
  if (endedOn == null) return false;
  const day = readDay(endedOn, true);
  if (day === null) return heading.includes('终止') && /^[^0-9]*[0-9]{1,2}周?年[^0-9]*$/.test(endedOn);
  return heading.includes('拆除') && firstDay != null && day < dayOf(firstDay);
}
