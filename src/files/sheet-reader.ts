/** Reads the table of one sheet: finds its headings, sorts out what is no data, and passes the rows on in groups. */
import { maskLongNumbers } from '../domain/masked.ts';
import { findOtherUnit, readAmount } from '../domain/spellings.ts';
import { andOthers, type Text } from '../domain/text.ts';
import { readCell } from './cell-values.ts';
import { ControlTotals } from './control-totals.ts';
import {
  findHeadings,
  type Heading,
  type Headings,
  headingsOf,
  isComplete,
  ROWS_ABOVE_MAX,
} from './heading-rows.ts';
import { findDeclaredUnit, type HeadingMatcher } from './headings.ts';
import { type PlacedColumn, placeColumns, RowReader, type RowValues } from './row-reader.ts';
import { findTotalLabel, hasTypedValue, isNote } from './row-roles.ts';
import {
  columnLetters,
  mergedAs,
  ownText,
  ownTexts,
  type RichCell,
  type SheetRow,
  shownText,
} from './sheet.ts';
import { ShiftFinder } from './shifted-cells.ts';
import type { RowFault } from './table.ts';
import { quoted, shortened, tooMany } from './table-refusals.ts';
import type { TotalLabel } from './total-labels.ts';

/** A row as it is kept: its number, its values, its cells by their position in the sheet, and its faults. */
export type StoredRow = [number, (string | null)[], (string | null)[], RowFault[]];

export interface SheetContext {
  readonly matcher: HeadingMatcher;
  readonly refuseShortRows: boolean;
  store(part: TablePart, row: StoredRow): void;
}

/** The rows under one row of headings. A sheet has several parts if other headings follow further down. */
export interface TablePart {
  readonly headings: Headings;
  /** By position. */
  readonly samples: (string[] | undefined)[];
}

const SAMPLES_MAX = 3;
const UPPER_ROWS = ROWS_ABOVE_MAX + 50;
const PARTS_MAX = 1000;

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
  #declaredUnit: string | null = null;
  #columns: PlacedColumn[] = [];
  #reader!: RowReader;
  #previous: RowValues['values'] | null = null;
  readonly #hidden = new RowList();
  readonly #skipped = new RowList();
  readonly #unchecked = new RowList();

  constructor(name: string, delimiter: string | undefined, context: SheetContext) {
    this.name = name;
    this.titles = [name];
    this.#delimiter = delimiter;
    this.#context = context;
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
    const headings = findHeadings(rows, this.#context.matcher);
    const above = rows.slice(0, rows.indexOf(headings.rows[0]!));
    const below = rows.slice(above.length + headings.rows.length);
    for (const row of above) this.#declaredUnit ??= findDeclaredUnit(ownTexts(row).join(' '));
    this.hasUnreadParts ||= [...above, ...headings.rows].some(hasLongNumber);
    this.titles.push(...above.map((row) => shortened(ownTexts(row).map(maskLongNumbers).join(' '), 100)));
    this.#beginPart(headings, below);
    for (const row of above) {
      if (hasTypedValue(this.#columns, this.#reader.read(row).values)) this.#skipped.add(row);
      else this.#repeatable.add(signatureOf(row));
    }
    this.wantsRows = isComplete(headings) && headings.ambiguous.length === 0;
    for (const row of below) {
      if (this.wantsRows) this.#readRow(row);
      else this.#addSamples(row);
    }
  }

  /** @throws RefusedError if a total differs */
  finish(isOneOfSeveral: boolean, centsOfAllSheets: (name: string) => bigint): Text[] {
    const sheet = quoted([this.name]);
    const placeOf = (rows: Text): Text =>
      isOneOfSeveral
        ? { en: `${rows.en} of the sheet ${sheet.en}`, zh: `工作表${sheet.zh}${rows.zh}` }
        : rows;
    const note = (list: RowList, en: string, zh: string): Text[] => {
      if (list.count === 0) return [];
      const place = placeOf(list.text());
      return [{ en: `${en}: ${place.en}.`, zh: `${zh}：${place.zh}。` }];
    };
    return [
      ...[...this.totals].flatMap(([name, totals]) =>
        totals.check(
          (rowNo) => placeOf({ en: `row ${rowNo}`, zh: `第 ${rowNo} 行` }),
          centsOfAllSheets(name),
        ),
      ),
      ...note(this.#unchecked, 'Totals that could not be checked', '无法检查的合计'),
      ...note(this.#hidden, 'Hidden rows were read too', '隐藏的行也已读取'),
      ...note(
        this.#skipped,
        'Taken for titles, notes or signatures, and not read',
        '视为标题、说明或签字而未读取',
      ),
    ];
  }

  #beginPart(headings: Headings, sample: readonly SheetRow[]): void {
    const { matcher, refuseShortRows } = this.#context;
    if (this.parts.push({ headings, samples: [] }) > PARTS_MAX)
      throw tooMany({ en: 'tables', zh: '个表格' }, PARTS_MAX);
    for (const row of headings.rows) this.#repeatable.add(signatureOf(row));
    this.#columns = placeColumns(matcher.columns, headings, this.#declaredUnit);
    const width = Math.max(...headings.rows.map((row) => row.cells.length));
    const kinds = headings.columns.map(({ name }) => (name === null ? null : matcher.columns[name]!.kind));
    const writtenWidth = headings.columns.findLastIndex(({ isWritten }) => isWritten) + 1;
    const delimiter = this.#delimiter;
    const shifts =
      delimiter === undefined
        ? null
        : new ShiftFinder({ delimiter, width, writtenWidth, kinds, sample, refuseShortRows });
    this.#reader = new RowReader(this.#columns, headings, shifts);
    this.#previous = null;
    for (const { name, kind } of this.#columns) {
      if (kind === 'amount') this.totals.set(name, this.totals.get(name) ?? new ControlTotals());
      this.totals.get(name)?.beginTable();
    }
  }

  #readRow(row: SheetRow): void {
    const { rowCount } = this;
    this.#sortRow(row);
    if (this.rowCount === rowCount) this.hasUnreadParts ||= hasLongNumber(row);
  }

  #sortRow(row: SheetRow): void {
    const read = this.#reader.read(row);
    const isTyped = hasTypedValue(this.#columns, read.values);
    if (!isTyped && this.#takeAsHeadings(row)) return;
    const label = findTotalLabel(row, this.#columns, read.values, this.#previous);
    if (label !== null || this.#isUnlabelledTotal(row, read))
      this.#addTotals(row, label ?? { isOfPart: false, level: 0 });
    else if (
      (!isTyped || read.faults.length > 0 || this.#lacksValue(read)) &&
      isNote(row, this.#columns, read.values)
    ) {
      this.#skipped.add(row);
      this.#declaredUnit = findDeclaredUnit(ownTexts(row).join(' ')) ?? this.#declaredUnit;
    } else this.#addData(row, read);
  }

  #lacksValue({ values }: RowValues): boolean {
    return this.#previous?.some((value, at) => value !== null && values[at] === null) ?? false;
  }

  /** Skips a repeated title or heading, and begins a new part at other headings. */
  #takeAsHeadings(row: SheetRow): boolean {
    const { matcher } = this.#context;
    const current = this.parts.at(-1)!.headings;
    const signature = signatureOf(row);
    if (current.rows.some((one) => signatureOf(one) === signature)) return true;
    const words = ownTexts(row).filter((text) => !/[0-9]{2}/.test(text));
    if (words.length < 2 || matcher.count(words) < 2) return this.#repeatable.has(signature);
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
    const amounts = this.#columns.filter(({ kind, position }) => kind === 'amount' && position !== -1);
    const width = Math.max(...this.parts.at(-1)!.headings.rows.map(({ cells }) => cells.length));
    const isShifted = this.#delimiter !== undefined && row.cells.length > width;
    let isChecked = amounts.length === 0;
    for (const { name, position, heading, otherUnit } of amounts) {
      const amount = otherUnit === null ? totalAt(row, position, isShifted, amounts.length === 1) : null;
      if (amount === null) continue;
      this.totals.get(name)!.addTotal(amount, { rowNo: row.rowNo, heading, ...label });
      isChecked = true;
    }
    if (amounts.length === 0) this.#skipped.add(row);
    else if (!isChecked) this.#unchecked.add(row);
  }

  #addData(row: SheetRow, { values, faults }: RowValues): void {
    for (const [at, { name, kind }] of this.#columns.entries()) {
      if (kind !== 'amount') continue;
      const isUnread = faults.some(({ column }) => column === null || column === name);
      if (isUnread || values[at] !== null) this.totals.get(name)!.addRow(values[at]!);
    }
    if (row.isHidden) this.#hidden.add(row);
    this.#addSamples(row);
    this.#previous = values;
    this.rowCount++;
    const written = row.cells.map((cell) => (mergedAs(cell) === 'beside' ? null : shownText(cell)));
    this.#context.store(this.parts.at(-1)!, [row.rowNo, values, written, faults]);
  }

  #addSamples({ cells }: SheetRow): void {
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

function hasLongNumber(row: SheetRow): boolean {
  return ownTexts(row).some((text) => maskLongNumbers(text) !== text);
}

function signatureOf(row: SheetRow): string {
  return row.cells.map(ownText).join('\t').trimEnd();
}

/** @param isOnlyAmount if so, the total may be split at its commas, or stand in the label: `合计：1578.52元` */
function totalAt(row: SheetRow, position: number, isShifted: boolean, isOnlyAmount: boolean): string | null {
  const cell = row.cells[position] ?? null;
  const rest = row.cells.slice(position).map(ownText).join(',');
  const split = isShifted ? /^[1-9][0-9]{0,2}(,[0-9]{3})+(\.[0-9]+)?(?=,|$)/.exec(rest)?.[0] : undefined;
  if (split !== undefined && !isOnlyAmount) return null;
  const own =
    split ??
    (cell === null || ownText(cell) === null ? null : typeof cell === 'string' ? cell : unmerged(cell));
  const reading = own === null ? null : readCell(own, 'amount');
  if (reading !== null && 'value' in reading) return reading.value;
  const inLabel = isOnlyAmount
    ? ownTexts(row)
        .join(' ')
        .slice(0, 300)
        .match(/-?[0-9][0-9,]*\.[0-9]{2}(?![0-9.])/g)
    : null;
  const labelled = inLabel?.length === 1 && ownTexts(row).length === 1 ? readAmount(inLabel[0]) : null;
  return labelled !== null && 'value' in labelled ? labelled.value : null;
}

function unmerged({ merged: _, ...cell }: RichCell): RichCell {
  return cell;
}

/** Names the first few of some rows. */
class RowList {
  count = 0;
  readonly #first: number[] = [];

  add({ rowNo }: SheetRow): void {
    if (this.count++ < 10) this.#first.push(rowNo);
  }

  text(): Text {
    const others = andOthers(this.count, this.#first.length, '行');
    return {
      en: `${this.count === 1 ? 'row' : 'rows'} ${this.#first.join(', ')}${others.en}`,
      zh: `第 ${this.#first.join('、')} 行${others.zh}`,
    };
  }
}
