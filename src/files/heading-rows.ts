/** Finds the headings among the upper rows of a sheet (FIL-3). They may follow titles and notes, and take two rows. */
import { maskLongNumbers } from '../domain/masked.ts';
import { MOUNTING } from '../domain/rent-plans/lease-headings.ts';
import { readMonth } from '../domain/spellings.ts';
import { type HeadingMatcher, normaliseHeading } from './headings.ts';
import { findMonthBesideYear, findOnlyMonth } from './months/year-column.ts';
import { columnLetters, mergedAs, ownText, ownTexts, type SheetRow, shownText } from './sheet.ts';
import { shortened } from './table-refusals.ts';

/** Rows with content that may stand above the headings. */
export const ROWS_ABOVE_MAX = 100;

export interface Heading {
  /** Unique among the headings of its table. */
  readonly text: string;
  readonly name: string | null;
  /** False for a column that has only its letter. */
  readonly isWritten: boolean;
}

export interface Headings {
  /** One row or two. */
  readonly rows: readonly SheetRow[];
  /** By position. */
  readonly columns: readonly Heading[];
  /** The columns that are named, once or more often. */
  readonly names: ReadonlySet<string>;
  /** Required columns that are not named. */
  readonly lacking: readonly string[];
  readonly ambiguous: readonly { readonly name: string; readonly headings: readonly string[] }[];
}

export function isComplete({ names, lacking }: Headings): boolean {
  return names.size > 0 && lacking.length === 0;
}

/**
 * @param rows the upper rows with content, at least one
 * @returns the first complete headings, or else the best guess
 */
export function findHeadings(rows: readonly SheetRow[], matcher: HeadingMatcher): Headings {
  const width = Math.max(...rows.map((row) => row.cells.filter((cell) => ownText(cell) !== null).length));
  const tableWidth = Math.max(...rows.map((row) => row.cells.length));
  const candidates: Headings[] = [];
  for (let at = 0; at < Math.min(rows.length, ROWS_ABOVE_MAX + 1); at++) {
    const single = headingsOf([rows[at]!], matcher, tableWidth);
    const double = rows[at + 1] && findDoubleHeadings(single, rows[at + 1]!, matcher, tableWidth);
    candidates.push(double ?? single);
    if (double) at++;
  }
  const complete = candidates.filter(isComplete);
  const pool = complete.length > 0 ? complete : candidates;
  const best = Math.max(...pool.map(({ names }) => names.size));
  // A summary above the table may have a few known headings too.
  if (complete.length > 0) return complete.find(({ names }) => names.size * 2 > best)!;
  const wide = pool.filter((one) => one.columns.filter(({ isWritten }) => isWritten).length >= width * 0.6);
  return (
    (best > 1 ? pool : wide).find(({ names }) => best > 0 && names.size === best) ??
    wide.find((one) => one.rows.every(isWordsOnly)) ??
    wide[0] ??
    pool[0]!
  );
}

/** An amount, a date or a code, but no heading such as `col1`. */
const VALUE = /^(?!(col|column|field)\d)['¥￥]?[a-z_*-]*\d[\w.,:/*+-]*( [\d:]+|元)?$/i;

/**
 * If the best guess for the headings is a row of data, puts an empty row of headings before the first such row. All
 * columns can then be assigned by their letters.
 * @param rows the upper rows, which are changed
 */
export function withoutData(found: Headings, rows: SheetRow[], matcher: HeadingMatcher): Headings {
  const isData = (row: SheetRow) =>
    ownTexts(row).some((text) => VALUE.test(text) && !findMonthHeadings([row]).includes(text));
  // A result such as "paid" is a known heading too.
  const namesMax = hasLongNumber(found.rows[0]!) ? 1 : 0;
  if (found.names.size > namesMax || !isData(found.rows[0]!)) return found;
  const start = rows.findIndex(isData);
  const width = Math.max(...rows.map(({ cells }) => cells.length));
  const empty = { rowNo: rows[start]!.rowNo, cells: Array.from({ length: width }, () => null) };
  rows.splice(start, 0, empty);
  return headingsOf([empty], matcher, width);
}

const FIRST_OF_NUMBERING = /^([(（-]?0?[1１][)）]?|[①⑴A]|栏次?|列次|甲)$/;

/** The count of numbers in a row such as `1,2,3`, `甲,(1),(2),3=1+2` or `A,B,C`, or else 0. Excel turns (1) into -1. */
export function countColumnNumbers(row: SheetRow): number {
  if (!FIRST_OF_NUMBERING.test(shownText(row.cells.find((cell) => cell !== null)) ?? '')) return 0;
  const texts = ownTexts(row).map((text) => text.normalize('NFKC').replace(/[()栏列次]|^[-0]|=.*/g, ''));
  const numbers = texts.filter((text) => !/^[甲乙丙丁]?$/.test(text));
  const counts = (text: string, at: number) => text === String(at + 1) || text === columnLetters(at);
  return numbers.every(counts) || texts.every((text, at) => !at || counts(text, at)) ? numbers.length : 0;
}

export function hasLongNumber(row: SheetRow): boolean {
  return ownTexts(row).some((text) => maskLongNumbers(text) !== text);
}

/** The years of a lease and the power of a panel are words of headings: 前10年, 1-5年, 550W. */
const STEP_OR_POWER =
  /(?<=[前后中第])[0-9]{1,2}年|(?<![0-9])[0-9]{1,2}年?[-~～—–至][0-9]{1,2}年|(?<![\w-])[0-9]{3}Wp?(?!\w)/gi;

const isPartOfLease = (text: string) =>
  text.length < 8 &&
  (MOUNTING.test(text) || text.search(STEP_OR_POWER) === 0 || /^[前后].{1,3}年$/.test(text));

/** Whether a row has no number, date or code, and no label such as `制表人：张三`. */
function isWordsOnly(row: SheetRow): boolean {
  return ownTexts(row).every(
    (text) => !/[0-9]{2}|^[0-9]|^[^(（]*[:：]/.test(text.replace(STEP_OR_POWER, '')),
  );
}

function findDoubleHeadings(
  upper: Headings,
  lower: SheetRow,
  matcher: HeadingMatcher,
  width: number,
): Headings | null {
  const top = upper.rows[0]!;
  const startOf = (row: SheetRow) => row.cells.findIndex((cell) => cell !== null);
  const isTitle = ownTexts(top).length === 1 && startOf(top) <= startOf(lower) && upper.names.size === 0;
  if (lower.rowNo !== top.rowNo + 1 || isTitle || countColumnNumbers(lower) > 1) return null;
  // A known heading that is merged with the cell below it leaves no room for data there.
  const spansDown = upper.columns.filter(({ name }, at) => name && mergedAs(lower.cells[at]) === 'below');
  if (spansDown.length > 1) return headingsOf([top, lower], matcher, width);
  if (!isWordsOnly(top)) return null;
  const continues = lower.cells.some((cell) => mergedAs(cell) === 'below');
  if (!isWordsOnly(lower) && !(continues && findMonthHeadings([lower]).length > 1)) return null;
  const double = headingsOf([top, lower], matcher, width);
  const lowerCount = matcher.count(ownTexts(lower));
  const hasGroups = top.cells.some(
    (cell, at) => mergedAs(cell) === 'beside' && ownText(lower.cells[at]) !== null,
  );
  // Saved as CSV, merged headings leave gaps: below the single ones, and above the later ones of a group.
  const interlocks =
    upper.columns.some(({ isWritten }, at) => isWritten && ownText(lower.cells[at]) === null) &&
    upper.columns.some(({ isWritten }, at) => !isWritten && ownText(lower.cells[at]) !== null) &&
    (lowerCount > 0 ||
      ownTexts(lower).every(isPartOfLease) ||
      upper.columns.every(({ name }, at) => name === null || ownText(lower.cells[at]) === null));
  const hasOnlyUnits = ownTexts(lower).every((text) =>
    /^[(（[].*[)）\]]$|^([万千]?元|CNY|RMB|yuan)$/i.test(text),
  );
  const gains = double.names.size > Math.max(upper.names.size, lowerCount);
  const isGroupAbove = hasGroups && (lowerCount > 0 || upper.names.size === 0);
  return gains || continues || isGroupAbove || interlocks || (hasOnlyUnits && upper.names.size > 0)
    ? double
    : null;
}

/** @param width columns up to here can be assigned by their letter */
export function headingsOf(rows: readonly SheetRow[], matcher: HeadingMatcher, width: number): Headings {
  const seen = new Set<string>();
  const meanings = Array.from(
    { length: Math.max(width, ...rows.map((row) => row.cells.length)) },
    (_, at) => {
      const lower = rows[1] ? ownText(rows[1].cells[at]) : null;
      const upper = (lower === null ? ownText : shownText)(rows[0]!.cells[at]);
      // In a file without headings, this is a row of data (SEC-2).
      const texts = [upper, lower].filter((text) => text !== null).map(maskLongNumbers);
      const written = shortened(texts.join(' '), 200);
      const key = written && normaliseHeading(written);
      const text = key === '' || seen.has(key) ? `${written} (${columnLetters(at)})`.trim() : written;
      const parts = upper !== null && lower !== null ? { upper, lower } : undefined;
      const meaning = matcher.meaningOf(text, parts);
      const isRepeated = key !== '' && seen.has(key) && !meaning.isAssigned && parts === undefined;
      seen.add(key);
      return {
        ...meaning,
        ...(isRepeated && { name: matcher.findKnown(written) }),
        text,
        isWritten: key !== '',
      };
    },
  );
  const texts = meanings.map(({ text }) => text);
  for (const name of Object.keys(matcher.columns)) {
    const spare = meanings[matcher.findSpare(name, texts)];
    if (spare !== undefined && meanings.every((one) => one.name !== name)) spare.name = name;
  }
  const month = findOnlyMonth(matcher.columns);
  const besideYear = meanings[findMonthBesideYear(meanings)];
  if (besideYear?.isAssigned === false && meanings.every(({ name }) => name !== month))
    besideYear.name = month;
  const named = Map.groupBy(
    meanings.filter(({ name }) => name !== null),
    ({ name }) => name!,
  );
  const ambiguous: { name: string; headings: string[] }[] = [];
  for (const [name, rivals] of named) {
    const assigned = rivals.filter(({ isAssigned }) => isAssigned);
    const chosen = assigned.length > 0 ? assigned : rivals;
    if (chosen.length > 1) ambiguous.push({ name, headings: chosen.map(({ text }) => text) });
    for (const rival of rivals) if (chosen.length > 1 || rival !== chosen[0]) rival.name = null;
  }
  const isEmpty = rows[0]!.cells.every((cell) => cell === null);
  // A column that is assigned by its letter does not show that a written row has the headings.
  const isHeadingRow =
    meanings.some(({ isWritten, name }) => (isWritten || isEmpty) && name !== null) || ambiguous.length > 0;
  const names = new Set(isHeadingRow ? named.keys() : []);
  return {
    rows,
    columns: meanings.map(({ text, name, isWritten }) => ({
      text,
      name: isHeadingRow ? name : null,
      isWritten,
    })),
    names,
    lacking: Object.keys(matcher.columns).filter(
      (name) => matcher.columns[name]!.required && !names.has(name),
    ),
    ambiguous,
  };
}

/** Headings such as `2026年8月`, `8月租金` and `Aug`. */
export function findMonthHeadings(rows: readonly SheetRow[]): string[] {
  const isMonth = (text: string) =>
    /^([0-9]{2,4}年)?([0-9]{1,2}|[一二三四五六七八九十]{1,2})月/.test(text) ||
    'value' in readMonth(/^[a-z]+$/i.test(text) ? `${text} 2000` : text);
  return rows.flatMap(ownTexts).filter(isMonth);
}
