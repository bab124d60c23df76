/** Joins a year and a month that have a column each (FIL-12). */
import { findMonthOfYear } from '../../domain/spellings.ts';
import { normaliseHeading } from '../headings.ts';
import { type SheetRow, shownText } from '../sheet.ts';
import type { TableColumns } from '../table.ts';
import { monthText, readYear } from './month-words.ts';

const YEAR_HEADING = /^(账期|账单|所属|结算|租金|会计)?\(?年[度份]?\)?$|^(bill(ing)?)?year$/;
const MONTH_HEADING = /^(账期|账单|所属|结算|租金|会计)?\(?月[度份]?\)?$/;

type Named = readonly { readonly text: string; readonly name: string | null }[];

/** Null if several months are wanted, because a column of years could belong to any of them. */
export function findOnlyMonth(columns: TableColumns): string | null {
  const months = Object.keys(columns).filter((name) => columns[name]!.kind === 'month');
  return months.length === 1 ? months[0]! : null;
}

/** @returns its position, or -1 */
export const findYearColumn = (headings: Named): number => findUnread(headings, YEAR_HEADING);

/** 月 alone is a heading of the month only beside a year. @returns its position, or -1 */
export function findMonthBesideYear(headings: Named): number {
  return findYearColumn(headings) === -1 ? -1 : findUnread(headings, MONTH_HEADING);
}

function findUnread(headings: Named, pattern: RegExp): number {
  const found = headings.filter(({ text, name }) => name === null && pattern.test(normaliseHeading(text)));
  return found.length === 1 ? headings.indexOf(found[0]!) : -1;
}

/** @returns the same row unless its month lacks a year that the other column has */
export function joinYear(row: SheetRow, yearAt: number, monthAt: number): SheetRow {
  if (yearAt === -1 || monthAt === -1) return row;
  // A number format may show them as 2,026 and 7.00.
  const wholeAt = (at: number) =>
    (shownText(row.cells[at]) ?? '').replace(/(?<=^2)[,. ](?=0[0-9]{2})|\.0+$/g, '');
  const year = readYear(wholeAt(yearAt));
  const month = findMonthOfYear(wholeAt(monthAt));
  return year && month ? { ...row, cells: row.cells.with(monthAt, monthText(year, month)) } : row;
}
