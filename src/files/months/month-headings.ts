/** Finds the headings of a table with one column for each month, and puts their months in order (FIL-13). */
import { maskLongNumbers } from '../../domain/masked.ts';
import { plainText, readMonth } from '../../domain/spellings.ts';
import type { Headings } from '../heading-rows.ts';
import { mergedAs, ownText, ownTexts, type SheetCell, type SheetRow, shownText } from '../sheet.ts';
import { findMonth, type NamedMonth, readYear } from './month-words.ts';

export interface MonthHeading {
  readonly position: number;
  readonly month: number;
  /** Null if no heading has a year. */
  readonly year: number | null;
  /** Counted from the year of the first column. */
  readonly yearsLater: number;
  /** The heading without its month, such as 租金; often empty. */
  readonly label: string;
}

const LEADING_YEAR = /^(20[0-9]{2}|[0-9]{2}(?=年)) ?(年度?)?/;
const SUM = /[合小总累]计|全年|total/i;

/** The row above or below the known headings may have the months, their years or their labels. */
export function findMonthRows(headings: Headings, rows: readonly SheetRow[]): readonly SheetRow[] {
  if (headings.rows.length > 1) return headings.rows;
  const row = headings.rows[0]!;
  const keyAt = headings.columns.findIndex(({ name }) => name !== null);
  const [above, below] = [-1, 1].map((step) =>
    rows.find(
      ({ rowNo, cells }) =>
        rowNo === row.rowNo + step && cells.slice(0, keyAt + 1).every((cell) => ownText(cell) === null),
    ),
  );
  if (below && (hasMonths(below) || (hasMonths(row) && !/[0-9]/.test(ownTexts(below).join()))))
    return [row, below];
  if (above && (hasMonths(above) || (hasMonths(row) && ownTexts(above).every(readYear)))) return [above, row];
  return headings.rows;
}

/** @returns nothing unless at least two columns have months */
export function listMonthHeadings(rows: readonly SheetRow[]): MonthHeading[] {
  const monthRow = rows.find(hasMonths);
  if (monthRow === undefined) return [];
  const other = rows.find((row) => row !== monthRow);
  const months = monthsOf(monthRow);
  const found =
    other && monthRow === rows[0] ? withLabelsBelow(months, monthRow, other) : withGroupsAbove(months, other);
  return withYears(found.filter(({ rest }) => !/累计|截[至止]/.test(rest)));
}

type PlacedMonth = NamedMonth & { readonly position: number };

function withLabelsBelow(
  months: readonly (NamedMonth | null)[],
  upper: SheetRow,
  lower: SheetRow,
): PlacedMonth[] {
  const found: PlacedMonth[] = [];
  let month: NamedMonth | null = null;
  for (let position = 0; position < Math.max(months.length, lower.cells.length); position++) {
    const label = ownText(lower.cells[position]);
    const isPastGroup = upper.cells[position] == null && mergedAs(upper.cells[position - 1]) === 'beside';
    if (ownText(upper.cells[position]) !== null || label === null || isPastGroup)
      month = months[position] ?? null;
    if (month !== null) found.push({ ...month, position, rest: month.rest + (label ?? '') });
  }
  return found;
}

function withGroupsAbove(months: readonly (NamedMonth | null)[], upper: SheetRow | undefined): PlacedMonth[] {
  let group = '';
  return months.flatMap((month, position) => {
    const above = plainText(ownText(upper?.cells[position]) ?? '');
    if (above !== '')
      group = month === null && !shownText(upper?.cells[position + 1]) ? '' : above.replace(LEADING_YEAR, '');
    if (month === null) return [];
    const year = month.year ?? readYear(LEADING_YEAR.exec(above)?.[0]);
    return [{ ...month, position, year, rest: group + month.rest }];
  });
}

function hasMonths(row: SheetRow): boolean {
  return monthsOf(row).filter((month) => month !== null).length > 1;
}

function monthsOf(row: SheetRow): (NamedMonth | null)[] {
  const texts = row.cells.map((cell) => plainText(ownText(cell) ?? ''));
  const isNumbered =
    /,1,2,3,4,5,6,7,8,9,10,11,12,(?!13)/.test(`,${texts.map(Number).join()},`) && texts[0] !== '1';
  return texts.map((text, at) => {
    if (text === '') return null;
    if (isNumbered && /^(0?[1-9]|1[0-2])$/.test(text)) return { year: null, month: Number(text), rest: '' };
    // A spreadsheet shortens 2026.10 to 2026.1. Only the neighbours tell.
    const isOctober = /^[0-9]{4}\.1$/.test(text) && /\.(0?9|11),/.test(`${texts[at - 1]},${texts[at + 1]},`);
    return monthOf(row.cells[at]!, isOctober ? `${text}0` : text);
  });
}

function monthOf(cell: SheetCell, text: string): NamedMonth | null {
  const date = typeof cell === 'string' || cell?.hidesYear ? undefined : cell?.date;
  const whole = readMonth(date ?? text);
  const found = findMonth('value' in whole ? whole.value : text);
  if (found === null || found === 'several' || SUM.test(found.rest.replace('合计', ''))) return null;
  const year = readYear(LEADING_YEAR.exec(found.rest)?.[0]);
  return { ...found, year: found.year ?? year, rest: found.rest.replace(LEADING_YEAR, '') };
}

/** After 12月, 1月 is in the next year; the other way round if the newest month comes first. Each label has its own run. */
function withYears(months: readonly PlacedMonth[]): MonthHeading[] {
  const steps = months.slice(1).map(({ month }, at) => month - months[at]!.month);
  const direction =
    steps.filter((step) => step === -1).length > steps.filter((step) => step === 1).length ? -1 : 1;
  const counted: MonthHeading[] = [];
  for (const { position, year, month, rest } of months) {
    const label = labelOf(rest);
    const neighbour = counted.at(-1);
    const beginsAgain = month === counted[0]?.month && counted.every((one) => one.label !== label);
    const wraps = neighbour !== undefined && (neighbour.month - month) * direction >= 6;
    const yearsLater = beginsAgain ? 0 : (neighbour?.yearsLater ?? 0) + (wraps ? direction : 0);
    counted.push({ position, year, month, label, yearsLater });
  }
  let anchor = counted.find(({ year }) => year !== null);
  return counted.map((one) => {
    if (one.year !== null) anchor = one;
    return { ...one, year: anchor ? anchor.year! + one.yearsLater - anchor.yearsLater : null };
  });
}

function labelOf(rest: string): string {
  const label = plainText(rest.slice(0, 100)).replace(
    /\((元|CNY|yuan)\)|^(月份|账期|months?)$|^[-_/: ]+/gi,
    '',
  );
  return maskLongNumbers(label.trim().replace(/^\((.*)\)$/, '$1'));
}
