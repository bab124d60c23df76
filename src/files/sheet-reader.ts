/** Reads the table of one sheet: finds its headings, sorts out what is no data, and passes the rows on in groups. */

import { findUnitInNote, findUnitInTitle } from '../domain/declared-units.ts';
import { isOdd } from '../domain/imports/remarks.ts';
import { maskLongNumbers } from '../domain/masked.ts';
import { findOtherUnit, readAmount } from '../domain/spellings.ts';
import type { Text } from '../domain/text.ts';
import { hasLostDigits, isRounded } from './cell-values.ts';
import { ControlTotals } from './control-totals.ts';
import { fillDittos } from './filler-words.ts';
import {
  countColumnNumbers,
  findHeadings,
  type Heading,
  type Headings,
  hasLongNumber,
  headingsOf,
  isComplete,
  ROWS_ABOVE_MAX,
  withoutData,
} from './heading-rows.ts';
import type { HeadingMatcher } from './headings.ts';
import type { FileQuestions, Reshaping } from './months/reshaping.ts';
import { SheetMonths } from './months/sheet-months.ts';
import { findOnlyMonth, findYearColumn, joinYear } from './months/year-column.ts';
import { type PlacedColumn, placeColumns, type ReadRow, RowReader, type RowValues } from './row-reader.ts';
import { beginsAsTitle, findTotalLabel, hasTypedValue, isNote } from './row-roles.ts';
import { columnLetters, mergedAs, ownText, ownTexts, type SheetRow, shownText } from './sheet.ts';
import { SheetComments } from './sheet-comments.ts';
import { SheetNotes } from './sheet-notes.ts';
import { ShiftFinder } from './shifted-cells.ts';
import type { RowFault, TableRow } from './table.ts';
import { quoted, shortened, tooMany, unitBelowRows } from './table-refusals.ts';
import { type TotalLabel, totalAt } from './total-labels.ts';

/** A row as it is kept: its number, its values, its cells by their position in the sheet, its faults, and its rare properties. */
export type StoredRow = [number, (string | null)[], (string | null)[], RowFault[], RareProperties?];
type RareProperties = Pick<TableRow, 'isStruck' | 'hasLostDigits' | 'titles' | 'comments'>;

export interface SheetContext {
  readonly matcher: HeadingMatcher;
  readonly refuseShortRows: boolean;
  /** Null for a workbook. */
  readonly encoding: string | null;
  /** Null if nobody can be asked. */
  readonly questions: FileQuestions | null;
  store(part: TablePart, row: StoredRow): void;
}

/** The rows under one row of headings. A sheet has several parts if other headings follow further down. */
export interface TablePart {
  readonly headings: Headings;
  readonly reshaping: Reshaping | null;
  /** By position. */
  readonly samples: (string[] | undefined)[];
}

const SAMPLES_MAX = 3;
const UPPER_ROWS = ROWS_ABOVE_MAX + 50;
const PARTS_MAX = 1000;
const MARGINS_MAX = 10_000;

export function headingAt({ headings }: TablePart, position: number): Heading {
  return headings.columns[position] ?? { text: `(${columnLetters(position)})`, name: null, isWritten: false };
}

export class SheetReader {
  readonly name: string;
  /** Empty if the sheet is. If the first has incomplete headings, they are a guess and no row was read. */
  readonly parts: TablePart[] = [];
  readonly totals = new Map<string, ControlTotals>();
  /** Its name, and the rows above its headings. */
  readonly titles: string[];
  readonly comments = new SheetComments();
  rowCount = 0;
  wantsRows = true;
  /** Whether a row that is no data has a long number, which may be an account. */
  hasUnreadParts = false;
  readonly #context: SheetContext;
  readonly #delimiter: string | undefined;
  /** The rows that wait until the headings are found. */
  #upperRows: SheetRow[] | null = [];
  /** Titles and headings, which printed reports repeat on each page. */
  readonly #repeatable = new Set<string>();
  /** The titles since the last row of data. */
  #newTitles: string[] = [];
  #declaredUnit: string | null = null;
  #columns: PlacedColumn[] = [];
  #reader!: RowReader;
  #previous: RowValues['values'] | null = null;
  #rowAbove: SheetRow | null = null;
  /** The headings of the current part as the file has them, and its first rows. */
  #headings!: Headings;
  #sample: readonly SheetRow[] = [];
  #yearAt = -1;
  #monthAt = -1;
  /** If a part begins while `rowCount` is `titleAtCount`, the note was the title of that part. */
  #unitBelow: { unit: string; rowNo: number; titleAtCount: number | null } | null = null;
  readonly #marginLabels: { readonly at: number; readonly pattern: RegExp } | undefined;
  #isBelowLabels = false;
  readonly #months: SheetMonths;
  readonly #notes = new SheetNotes();
  readonly #margins: string[][] = [];

  constructor(name: string, delimiter: string | undefined, context: SheetContext) {
    this.name = name;
    this.titles = [name];
    this.#delimiter = delimiter;
    this.#context = context;
    this.#declaredUnit = findUnitInTitle(name);
    [this.#marginLabels] = Object.values(context.matcher.columns).flatMap(({ marginLabels }, at) =>
      marginLabels === undefined ? [] : { at, pattern: new RegExp(marginLabels, 'iu') },
    );
    this.#months = new SheetMonths(name, context.matcher, context.questions);
  }

  /** Figures are read from the margins of a bank statement, so a comment must not pass for one. */
  get margins(): string[][] {
    return this.#marginLabels ? this.#margins : [...this.#margins, ...this.comments.listOthers()];
  }

  /** @param row has content */
  add(row: SheetRow): void {
    if (this.#upperRows === null) this.#readRow(row);
    else if (this.#upperRows.push(row) === UPPER_ROWS) this.readUpperRows();
  }

  /** Must be called at the end of the sheet. */
  readUpperRows(): void {
    const rows = this.#upperRows ?? [];
    this.#upperRows = null;
    if (rows.length === 0) return;
    const { matcher, refuseShortRows } = this.#context;
    const found = findHeadings(rows, matcher);
    const headings = this.#months.begin(refuseShortRows ? found : withoutData(found, rows, matcher), rows);
    const above = rows.slice(0, rows.indexOf(headings.rows[0]!));
    const below = rows.slice(above.length + headings.rows.length);
    for (const row of above) this.#declaredUnit ??= findUnitInTitle(ownTexts(row).join(' '));
    this.hasUnreadParts ||= [...above, ...headings.rows].some(hasLongNumber);
    this.titles.push(...above.map(titleOf));
    this.#newTitles = this.titles.slice(1);
    this.#beginPart(headings, below);
    for (const row of above) {
      this.#keepMargin(row);
      if (hasTypedValue(this.#columns, this.#reader.read(row).values)) this.#notes.add('skipped', row);
      else this.#repeatable.add(signatureOf(row));
    }
    const passedOn = this.parts[0]!.headings;
    this.wantsRows = isComplete(passedOn) && passedOn.ambiguous.length === 0;
    for (const row of below) {
      if (this.wantsRows) this.#readRow(row);
      else this.#rowsOf(row, this.#reader.read(row));
    }
  }

  /** @throws RefusedError if a total differs, or a note below the rows declares another unit */
  finish(isOneOfSeveral: boolean, centsOfAllSheets: (name: string) => bigint): Text[] {
    const sheet = quoted([this.name]);
    const placeOf = (rows: Text): Text =>
      isOneOfSeveral
        ? { en: `${rows.en} of the sheet ${sheet.en}`, zh: `工作表${sheet.zh}${rows.zh}` }
        : rows;
    const placeOfRow = (rowNo: number) => placeOf({ en: `row ${rowNo}`, zh: `第 ${rowNo} 行` });
    const below = this.#unitBelow;
    if (below !== null) throw unitBelowRows(below.unit, placeOfRow(below.rowNo), below.rowNo);
    return [
      ...this.parts.flatMap(({ reshaping }) => reshaping?.notes ?? []),
      ...[...this.totals].flatMap(([name, totals], at) =>
        // Of twelve months that agree, only the last column is named.
        totals.check(
          placeOfRow,
          centsOfAllSheets(name),
          name in this.#context.matcher.columns || at === this.totals.size - 1,
        ),
      ),
      ...this.#notes.list(placeOf),
    ];
  }

  #beginPart(written: Headings, sample: readonly SheetRow[]): void {
    const { matcher, refuseShortRows } = this.#context;
    const reshaping = this.#months.reshape(written, sample);
    const { columns, headings } = reshaping ?? { columns: matcher.columns, headings: written };
    if (this.parts.push({ headings: reshaping?.newHeadings ?? written, reshaping, samples: [] }) > PARTS_MAX)
      throw tooMany({ en: 'tables', zh: '个表格' }, PARTS_MAX);
    for (const row of headings.rows) this.#repeatable.add(signatureOf(row));
    this.#columns = placeColumns(columns, headings, this.#declaredUnit);
    if (this.#unitBelow?.titleAtCount === this.rowCount && this.#declaredUnit !== null)
      this.#unitBelow = null;
    this.#headings = written;
    this.#sample = sample;
    this.#yearAt = findYearColumn(headings.columns);
    const month = findOnlyMonth(columns);
    this.#monthAt = this.#columns.find(({ name }) => name === month)?.position ?? -1;
    const width = Math.max(...headings.rows.map((row) => row.cells.length));
    const kinds = headings.columns.map(({ name }) => (name === null ? null : columns[name]!.kind));
    const writtenWidth = headings.columns.findLastIndex(({ isWritten }) => isWritten) + 1;
    const delimiter = this.#delimiter;
    const shifts =
      delimiter === undefined
        ? null
        : new ShiftFinder({ delimiter, width, writtenWidth, kinds, sample, refuseShortRows });
    this.#reader = new RowReader(this.#columns, headings, shifts, this.#context.encoding);
    this.#previous = this.#rowAbove = null;
    for (const { name, kind } of this.#columns) {
      if (kind === 'amount') this.totals.set(name, this.totals.get(name) ?? new ControlTotals());
      this.totals.get(name)?.beginTable();
    }
  }

  #readRow(row: SheetRow): void {
    const { rowCount } = this;
    if (this.#isMargin(row)) this.#takeUnit(row);
    else if (this.#isNumbering(row)) this.#notes.add('skipped', row);
    else this.#sortRow(row);
    if (this.rowCount > rowCount) return;
    this.hasUnreadParts ||= hasLongNumber(row);
    this.#keepMargin(row);
  }

  #isMargin(row: SheetRow): boolean {
    if (this.#marginLabels === undefined) return false;
    const { at, pattern } = this.#marginLabels;
    const texts = ownTexts(row);
    // A balance may stand in its column, and its label after it.
    const label = texts.length === 2 && 'value' in readAmount(texts[0]!) && !this.#hasAmount(row) ? 1 : 0;
    const isLabelled = pattern.test(texts[label]!.replace(/\s/g, ''));
    const isNumbers = this.#isBelowLabels && !/\p{L}{2}/u.test(texts[0]!);
    const isHeadings = ({ names, lacking }: Headings) => names.size > 2 && lacking.length === 0;
    const isMargin =
      (isLabelled || isNumbers) &&
      this.#reader.read(row).values[at] === null &&
      !isHeadings(headingsOf([row], this.#context.matcher, 0));
    this.#isBelowLabels = isMargin && texts.length > 1 && !/[0-9]/.test(texts.join());
    return isMargin;
  }

  #hasAmount({ cells }: SheetRow): boolean {
    return this.#columns.some(({ kind, position }) => kind === 'amount' && cells[position] != null);
  }

  #keepMargin(row: SheetRow): void {
    if (this.#margins.length < MARGINS_MAX)
      this.#margins.push(ownTexts(row).map((text) => text.slice(0, 200)));
  }

  /** 1 and 2 may also be the two numbers of a station, but neither is a name or a month. */
  #isNumbering(row: SheetRow): boolean {
    const count = this.#context.refuseShortRows ? 0 : countColumnNumbers(row);
    const isNoNumber = ({ kind, position }: PlacedColumn) => /text|month/.test(kind) && row.cells[position];
    return count > 2 || (count === 2 && this.#columns.some(isNoNumber));
  }

  #sortRow(given: SheetRow): void {
    const filled = fillDittos(given, this.#rowAbove);
    const joined = joinYear(filled, this.#yearAt, this.#monthAt);
    const row = this.parts.at(-1)!.reshaping?.prepare?.(joined) ?? joined;
    const read = this.#reader.read(row);
    const isTyped = hasTypedValue(this.#columns, read.values);
    const isTitle = !isTyped && (this.#isLoneText(given) || isNote(given, this.#columns, read.values));
    if ((isTitle || beginsAsTitle(given)) && this.#newTitles.push(titleOf(given)) > UPPER_ROWS)
      this.#newTitles.shift();
    if (this.#months.isActive && this.#takeAsPeriod(given, read, isTyped)) return;
    if (!isTyped && this.#takeAsHeadings(given)) return;
    const label = findTotalLabel(row, this.#columns, read.values, this.#previous);
    if (label !== null || this.#isUnlabelledTotal(row, read)) {
      this.#takeUnit(row);
      this.#addTotals(row, label ?? { isOfPart: false, level: 0 });
    } else if (
      (!isTyped || read.faults.length > 0 || this.#lacksValue(read)) &&
      isNote(given, this.#columns, read.values)
    ) {
      this.#notes.add('skipped', row);
      this.#takeUnit(row);
      this.#declaredUnit = findUnitInTitle(ownTexts(row).join(' ')) ?? this.#declaredUnit;
    } else if (this.#months.hasNewTitle) {
      this.#beginPart(this.#headings, this.#sample);
      this.#sortRow(filled);
    } else {
      if (joined !== filled) this.#notes.add('joined', row);
      this.#rowAbove = filled;
      this.#addData(row, read);
    }
  }

  /** In a plain list of numbers, every row has only one cell. */
  #isLoneText(row: SheetRow): boolean {
    const texts = ownTexts(row);
    const isList = this.#headings.rows.every((one) => ownTexts(one).length === 1);
    return texts.length === 1 && (!isList || isOdd(texts[0]!));
  }

  /** Where the month stands above the rows, a further title or row of headings may name another one. */
  #takeAsPeriod(row: SheetRow, { values }: RowValues, isTyped: boolean): boolean {
    const { matcher } = this.#context;
    const texts = ownTexts(row);
    const mayBeTitle = !isTyped && (texts.length === 1 || isNote(row, this.#columns, values));
    if (mayBeTitle && this.#months.takeTitle(texts.join(' '))) {
      this.#takeUnit(row);
      this.#declaredUnit = findUnitInTitle(texts.join(' ')) ?? this.#declaredUnit;
      return true;
    }
    if (this.#isCurrentHeading(row)) return true;
    const hasHeading = this.#columns.some(
      ({ kind, heading }, at) => kind === 'code' && values[at] === heading.en,
    );
    if (hasHeading) this.#beginPart(headingsOf([row], matcher, 0), []);
    return hasHeading;
  }

  /** The rows above such a note are stored already, so the whole file is refused at its end. */
  #takeUnit(row: SheetRow): void {
    const line = ownTexts(row).join(' ');
    const unit = findUnitInNote(line);
    if (unit === null || unit === this.#declaredUnit) return;
    const { columns, headings } = this.parts.at(-1)!.reshaping ?? {
      columns: this.#context.matcher.columns,
      headings: this.#headings,
    };
    const changesUnit = placeColumns(columns, headings, unit).some(
      ({ position, otherUnit }, at) => position !== -1 && otherUnit !== this.#columns[at]!.otherUnit,
    );
    if (!changesUnit) return;
    const mayBeTitle = !/以上|上[表述]|注|above/i.test(line);
    this.#unitBelow ??= { unit, rowNo: row.rowNo, titleAtCount: mayBeTitle ? this.rowCount : null };
  }

  #isCurrentHeading(row: SheetRow): boolean {
    const signature = signatureOf(row);
    return this.#headings.rows.some((one) => signatureOf(one) === signature);
  }

  #lacksValue({ values }: RowValues): boolean {
    return this.#previous?.some((value, at) => value !== null && values[at] === null) ?? false;
  }

  /** Skips a repeated title or heading, and begins a new part at other headings. */
  #takeAsHeadings(row: SheetRow): boolean {
    const { matcher } = this.#context;
    const current = this.#headings;
    if (this.#isCurrentHeading(row)) return true;
    const words = ownTexts(row).filter((text) => !/[0-9]{2}/.test(text));
    if (words.length < 2 || matcher.count(words) < 2) return this.#repeatable.has(signatureOf(row));
    const headings = headingsOf([row], matcher, 0);
    // The same headings in another language, directly below the first ones.
    const isTranslation =
      this.#previous === null &&
      findOtherUnit(words.join(' ')) === null &&
      headings.columns.every(({ name }, at) => name === null || name === current.columns[at]?.name);
    if (!isTranslation) this.#beginPart(headings, []);
    return true;
  }

  /** A row that has nothing but the sums of the rows above it. */
  #isUnlabelledTotal(row: SheetRow, { values }: RowValues): boolean {
    const isSum = ({ name }: PlacedColumn, at: number) =>
      this.totals.get(name)?.isSumAbove(values[at]!) === true;
    if (this.rowCount < 2 || !this.#columns.every((column, at) => values[at] === null || isSum(column, at)))
      return false;
    const hasKeys = this.#columns.some(({ kind, position }) => kind !== 'amount' && position !== -1);
    return (
      hasKeys &&
      values.some((value) => value !== null) &&
      ownTexts(row).every((text) => 'value' in readAmount(text))
    );
  }

  #addTotals(row: SheetRow, label: TotalLabel): void {
    const amounts = this.#columns.filter(
      ({ kind, position, isRate }) => kind === 'amount' && position !== -1 && !isRate,
    );
    const width = Math.max(...this.parts.at(-1)!.headings.rows.map(({ cells }) => cells.length));
    const isShifted = this.#delimiter !== undefined && row.cells.length > width;
    let isChecked = amounts.length === 0;
    for (const { name, position, heading, otherUnit } of amounts) {
      const amount = otherUnit === null ? totalAt(row, position, isShifted, amounts.length === 1) : null;
      if (amount === null) continue;
      this.totals.get(name)!.addTotal(amount, { rowNo: row.rowNo, heading, ...label });
      isChecked = true;
    }
    if (amounts.length === 0) this.#notes.add('skipped', row);
    else if (!isChecked) this.#notes.add('unchecked', row);
  }

  #addData(row: SheetRow, read: RowValues): void {
    const { values, faults } = read;
    let roundedCount = 0;
    for (const [at, { name, kind, position }] of this.#columns.entries()) {
      if (kind !== 'amount') continue;
      const totals = this.totals.get(name)!;
      const isUnread = faults.some(({ column }) => column === null || column === name);
      if (isUnread || values[at] !== null) totals.addRow(values[at]!);
      if (values[at] === null || !isRounded(row.cells[position], values[at]!)) continue;
      totals.roundedCount++;
      roundedCount++;
    }
    const rows = this.#rowsOf(row, read, roundedCount);
    this.#notes.addHidden(row);
    if (roundedCount > 0) this.#notes.add('rounded', row);
    if (rows.length === 0) this.#notes.add('withoutMonths', row);
    if (rows.some(({ struck }) => struck.length > 0)) this.#notes.add('struck', row);
    this.#previous = values;
    // Reshaped rows have other positions than the sheet.
    const comments = this.parts.at(-1)!.reshaping === null ? this.comments.take(row.rowNo) : [];
    for (const { values, written, faults, struck } of rows) {
      this.rowCount++;
      const stored: StoredRow = [row.rowNo, values, written, faults];
      if (struck.length > 0) stored[4] = { isStruck: true };
      if (row.cells.some(hasLostDigits)) stored[4] = { ...stored[4], hasLostDigits: true };
      if (this.#newTitles.length > 0) stored[4] = { ...stored[4], titles: this.#newTitles.splice(0) };
      if (comments.length > 0) stored[4] = { ...stored[4], comments };
      this.#context.store(this.parts.at(-1)!, stored);
    }
  }

  /** The rows that a row of the sheet gives. Their cells become samples. */
  #rowsOf(row: SheetRow, { values, faults }: RowValues, roundedCount = 0): ReadRow[] {
    const written = row.cells.map((cell) => (mergedAs(cell) === 'beside' ? null : shownText(cell)));
    const isRead = (at: number) =>
      written[at] != null && this.#columns.some(({ position }) => position === at);
    const read = { values, faults, written, struck: row.struck?.filter(isRead) ?? [], roundedCount };
    const { reshaping } = this.parts.at(-1)!;
    const rows = reshaping?.rowsOf(read) ?? [read];
    for (const one of rows) this.#addSamples(reshaping === null ? row.cells : one.written);
    return rows;
  }

  #addSamples(cells: SheetRow['cells']): void {
    const { samples } = this.parts.at(-1)!;
    for (let position = 0; position < cells.length; position++) {
      const text = ownText(cells[position]);
      if (text === null || samples[position]?.length === SAMPLES_MAX) continue;
      samples[position] = [
        ...(samples[position] ?? []),
        text.length > 100 ? shortened(maskLongNumbers(text), 100) : text,
      ];
    }
  }
}

function titleOf(row: SheetRow): string {
  return shortened(ownTexts(row).map(maskLongNumbers).join(' '), 100);
}

function signatureOf(row: SheetRow): string {
  return row.cells.map(ownText).join('\t').trimEnd();
}
