import type { Answers } from '../domain/imports/question.ts';
import { maskLongNumbers } from '../domain/masked.ts';
import type { Text } from '../domain/text.ts';
import { findMonthHeadings, type Headings, isComplete } from './heading-rows.ts';
import { type HeadingMatcher, normaliseHeading } from './headings.ts';
import { MonthColumns } from './months/month-columns.ts';
import { FileQuestions } from './months/reshaping.ts';
import { ownText, ownTexts, type SheetComment, type SheetRow, type SheetSink, shownText } from './sheet.ts';
import { headingAt, SheetReader, type StoredRow, type TablePart } from './sheet-reader.ts';
import type { FileTable, TableLayout, TableLimits } from './table.ts';
import {
  COLUMNS_MAX,
  cellTooLong,
  monthsAsColumns,
  noRows,
  quoted,
  shortened,
  tooMany,
  tooManyColumns,
  tooManyRows,
  unreadable,
} from './table-refusals.ts';

const GROUP_ROWS_MAX = 500;
const GROUP_LENGTH_MAX = 2 ** 19;
const SHEETS_MAX = 500;
const NOTES_MAX = 30;
/** Comments wait in memory for their rows. */
const COMMENTS_MAX = 100_000;
const COMMENTS_LENGTH_MAX = 5_000_000;

/** Everything about a table except its rows, which are stored as JSON arrays of `StoredRow`. */
export interface TableIndex {
  readonly layout: TableLayout;
  readonly headingRow: FileTable['headingRow'];
  readonly titles: FileTable['titles'];
  readonly margins: FileTable['margins'];
  readonly hasUnreadParts: boolean;
  readonly rowCount: number;
  readonly groups: readonly RowGroup[];
}

export interface RowGroup {
  /** The number of the group, in the order of storing. */
  readonly no: number;
  readonly sheet: string | null;
  /** For each column of the layout, its position in the sheet, or -1. */
  readonly positions: readonly number[];
}

export interface BuilderSettings {
  readonly matcher: HeadingMatcher;
  readonly limits: TableLimits;
  readonly refuseShortRows: boolean;
  /** Null for a workbook. */
  readonly encoding: string | null;
  readonly acceptNoRows: boolean;
  readonly answers: Answers;
  /** The limit for all cells together. Many cells can share one long text, which a small file holds only once. */
  readonly textLengthMax: number;
  storeGroup(json: string): void;
}

export class TableBuilder implements SheetSink {
  rowCount = 0;
  readonly #settings: BuilderSettings;
  readonly #questions: FileQuestions | null;
  readonly #sheets: SheetReader[] = [];
  readonly #hiddenNames: string[] = [];
  /** Null while the sheet is hidden. */
  #sheet: SheetReader | null = null;
  #textLength = 0;
  #commentCount = 0;
  #commentsLength = 0;
  #hasMaskedName = false;
  /** The part of each stored group. */
  readonly #groupParts: TablePart[] = [];
  #group: { readonly part: TablePart; readonly rows: string[]; length: number } | null = null;

  constructor(settings: BuilderSettings) {
    this.#settings = settings;
    this.#questions = settings.refuseShortRows ? null : new FileQuestions(settings.answers);
  }

  get wantsRows(): boolean {
    return this.#sheet?.wantsRows ?? false;
  }

  /** Nobody can be asked about the comments in a partner's push, so they cannot make it fail. */
  get addComment(): SheetSink['addComment'] {
    return this.#questions === null ? undefined : (comment) => this.#addComment(comment);
  }

  beginSheet({ name, isHidden, delimiter }: Parameters<SheetSink['beginSheet']>[0]): void {
    this.#sheet?.readUpperRows();
    const { matcher, refuseShortRows, encoding } = this.#settings;
    const context = {
      matcher,
      refuseShortRows,
      encoding,
      questions: this.#questions,
      store: this.#store.bind(this),
    };
    // A bank may name a sheet by its account.
    const shownName = maskLongNumbers(name.toWellFormed());
    this.#hasMaskedName ||= shownName !== name.toWellFormed();
    this.#sheet = isHidden ? null : new SheetReader(shortened(shownName), delimiter, context);
    if (this.#sheet === null) this.#hiddenNames.push(shownName);
    else this.#sheets.push(this.#sheet);
    if (this.#sheets.length + this.#hiddenNames.length > SHEETS_MAX)
      throw tooMany({ en: 'sheets', zh: '个工作表' }, SHEETS_MAX);
  }

  addRow(row: SheetRow): void {
    if (!this.wantsRows) return;
    const { limits, textLengthMax } = this.#settings;
    let hasContent = false;
    for (const cell of row.cells) {
      const length = shownText(cell)?.length ?? 0;
      if (length > limits.cellLengthMax) throw cellTooLong(limits.cellLengthMax);
      this.#textLength += length + 1;
      hasContent ||= ownText(cell) !== null;
    }
    if (this.#textLength > textLengthMax)
      throw tooMany(
        { en: 'characters in all cells together', zh: '个字符（全部单元格合计）' },
        textLengthMax,
      );
    if (hasContent) this.#sheet!.add(row);
  }

  finish(source: Pick<TableLayout, 'format' | 'encoding'>): TableIndex {
    if (this.#sheets.length + this.#hiddenNames.length === 0) throw unreadable();
    this.#sheet?.readUpperRows();
    this.#endGroup();
    const filled = this.#sheets.filter((sheet) => sheet.parts.length > 0);
    const chosen = this.#choose(filled);
    const notes = [
      ...hiddenNotes(this.#hiddenNames),
      ...filled.flatMap((sheet) => (chosen.includes(sheet) ? [] : [this.#unreadNote(sheet)])),
    ];
    if (chosen.length === 0) throw noRows(notes.slice(0, 3));
    for (const sheet of chosen) this.#refuseMonthsAsColumns(headingsOfSheet(sheet));
    const parts = chosen.flatMap((sheet) => sheet.parts);
    const { columns, positions } = joinColumns(parts);
    const ambiguous = [
      ...new Map(parts.flatMap((part) => part.headings.ambiguous.map((one) => [one.name, one]))).values(),
    ];
    const missing = [...headingsOfSheet(chosen[0]!).lacking, ...ambiguous.map(({ name }) => name)];
    const asked = parts.flatMap(({ reshaping }) => reshaping?.questions ?? []);
    const questions = [...new Map(asked.map((question) => [question.code, question])).values()];
    const layout = {
      ...source,
      columns,
      missing,
      ...(ambiguous.length > 0 && { ambiguous }),
      ...(questions.length > 0 && { questions }),
    };
    const isSeveral = chosen.length > 1;
    const headingRow = {
      sheet: isSeveral ? chosen[0]!.name : null,
      rowNo: headingsOfSheet(chosen[0]!).rows[0]!.rowNo,
    };
    const { titles } = chosen[0]!;
    const margins = chosen.flatMap((sheet) => sheet.margins);
    if (missing.length > 0 || !isComplete(headingsOfSheet(chosen[0]!)))
      return {
        layout: { ...layout, notes: notes.slice(0, NOTES_MAX) },
        headingRow,
        titles,
        margins,
        hasUnreadParts: true,
        rowCount: 0,
        groups: [],
      };

    const centsOf = (name: string) =>
      chosen.reduce((sum, sheet) => sum + (sheet.totals.get(name)?.cents ?? 0n), 0n);
    const rowCount = chosen.reduce((sum, sheet) => sum + sheet.rowCount, 0);
    if (rowCount === 0 && !this.#settings.acceptNoRows) throw noRows(notes.slice(0, 3));
    notes.push(...chosen.flatMap((sheet) => sheet.finish(isSeveral, centsOf)));
    const sheetNames = new Map(
      chosen.flatMap((sheet) => sheet.parts.map((part) => [part, isSeveral ? sheet.name : null])),
    );
    const groups = this.#groupParts.flatMap((part, no) =>
      sheetNames.has(part)
        ? [{ no, sheet: sheetNames.get(part) ?? null, positions: positions.get(part)! }]
        : [],
    );
    const hasUnreadParts =
      this.#hasMaskedName ||
      this.#commentCount > 0 ||
      parts.some(({ reshaping }) => reshaping instanceof MonthColumns) ||
      this.#hiddenNames.length > 0 ||
      filled.some((sheet) => sheet.hasUnreadParts || !chosen.includes(sheet));
    return {
      layout: {
        ...layout,
        notes: [...new Map(notes.map((note) => [note.en, note])).values()].slice(0, NOTES_MAX),
      },
      headingRow,
      titles,
      margins,
      hasUnreadParts,
      rowCount,
      groups,
    };
  }

  #addComment(comment: SheetComment): void {
    if (this.#sheet === null || comment.text === '') return;
    if (++this.#commentCount > COMMENTS_MAX) throw tooMany({ en: 'comments', zh: '条批注' }, COMMENTS_MAX);
    this.#commentsLength += comment.text.length;
    if (this.#commentsLength > COMMENTS_LENGTH_MAX)
      throw tooMany({ en: 'characters in comments', zh: '个字符（全部批注合计）' }, COMMENTS_LENGTH_MAX);
    this.#sheet.comments.add(comment);
  }

  #store(part: TablePart, row: StoredRow): void {
    const { rowsMax } = this.#settings.limits;
    if (++this.rowCount > rowsMax) throw tooManyRows(rowsMax);
    if (this.#group?.part !== part) this.#endGroup();
    this.#group ??= { part, rows: [], length: 0 };
    const json = JSON.stringify(row);
    // The texts of a row are repeated for each of its months.
    if (part.reshaping !== null) this.#textLength += row[2].join('').length;
    this.#group.length += json.length;
    if (this.#group.rows.push(json) === GROUP_ROWS_MAX || this.#group.length > GROUP_LENGTH_MAX)
      this.#endGroup();
  }

  #endGroup(): void {
    if (this.#group === null) return;
    this.#settings.storeGroup(`[${this.#group.rows.join(',')}]`);
    this.#groupParts.push(this.#group.part);
    this.#group = null;
  }

  /** The sheets that have the table, or else the one that comes closest. */
  #choose(sheets: readonly SheetReader[]): SheetReader[] {
    const { columns } = this.#settings.matcher;
    const complete = sheets.filter((sheet) => isComplete(headingsOfSheet(sheet)));
    if (complete.length === 0) {
      const rank = ({ names, columns }: Headings) =>
        (names.size > 1 ? names.size * 1000 : names.size) +
        (columns.filter(({ isWritten }) => isWritten).length || columns.length);
      return sheets
        .toSorted((one, other) => rank(headingsOfSheet(other)) - rank(headingsOfSheet(one)))
        .slice(0, 1);
    }
    // If few columns are required, instructions and summaries have them too. They name one column, or no code.
    const strength = (sheet: SheetReader) => {
      const { names } = headingsOfSheet(sheet);
      const hasCode = [...names].some((name) => columns[name]!.kind === 'code');
      const isWide = names.size > 1 || (hasCode && headingsOfSheet(sheet).rows[0]!.rowNo === 1);
      return isWide ? (hasCode ? 2 : 1) : 0;
    };
    const best = Math.max(...complete.map(strength));
    const strongest = complete.filter((sheet) => strength(sheet) === best);
    // Beside a table with a column for the month, a table without one is usually its summary. The same holds for
    // months as columns beside one sheet for each month.
    const detail = ({ parts: [first] }: SheetReader) =>
      first!.reshaping === null ? 2 : first!.reshaping instanceof MonthColumns ? 0 : 1;
    const most = Math.max(...strongest.map(detail));
    return strongest.filter((sheet) => detail(sheet) === most);
  }

  #unreadNote(sheet: SheetReader): Text {
    const name = quoted([sheet.name]);
    const { names, lacking } = sheet.parts[0]!.reshaping?.headings ?? headingsOfSheet(sheet);
    const lacks = quoted(lacking.map((one) => this.#settings.matcher.columns[one]!.heading));
    const why =
      names.size > 0 && lacking.length > 0
        ? { en: `it lacks ${lacks.en}`, zh: `缺少${lacks.zh}` }
        : { en: 'it does not have the headings of the table', zh: '没有所需的标题' };
    return { en: `The sheet ${name.en} was not read: ${why.en}.`, zh: `工作表${name.zh}未读取：${why.zh}。` };
  }

  #refuseMonthsAsColumns({ rows, names }: Headings): void {
    const { columns } = this.#settings.matcher;
    const kindsOf = (some: Iterable<string>) => [...some].map((name) => columns[name]!.kind);
    const wanted = kindsOf(Object.keys(columns));
    if (!wanted.includes('month') || !wanted.includes('amount') || kindsOf(names).includes('month')) return;
    const months = findMonthHeadings(rows);
    // A file without headings begins with a row of data, which may have two dates.
    const isData =
      names.size === 0 && rows.flatMap(ownTexts).some((text) => /[0-9]/.test(text) && !months.includes(text));
    if (months.length > 1 && !isData) throw monthsAsColumns(months);
  }
}

function headingsOfSheet(sheet: SheetReader): Headings {
  return sheet.parts[0]!.headings;
}

function hiddenNotes(names: readonly string[]): Text[] {
  if (names.length === 0) return [];
  const list = quoted(names.slice(0, 20));
  return [{ en: `Hidden sheets were not read: ${list.en}.`, zh: `隐藏的工作表未读取：${list.zh}。` }];
}

/** Columns of different parts are the same if they have the same heading and meaning. */
function joinColumns(parts: readonly TablePart[]) {
  const columns = new Map<string, { heading: string; name: string | null; samples: string[] }>();
  const positionsByKey = parts.map((part) => {
    const positions = new Map<string, number>();
    for (
      let position = 0;
      position < Math.max(part.headings.columns.length, part.samples.length);
      position++
    ) {
      const { text, name, isWritten } = headingAt(part, position);
      const samples = part.samples[position] ?? [];
      if (!isWritten && name === null && samples.length === 0) continue;
      const key = `${name} ${normaliseHeading(text)}`;
      if (!columns.get(key)?.samples.length) columns.set(key, { heading: text, name, samples });
      positions.set(key, position);
    }
    return positions;
  });
  if (columns.size > COLUMNS_MAX) throw tooManyColumns();
  const keys = [...columns.keys()];
  return {
    columns: [...columns.values()],
    positions: new Map(
      parts.map((part, at) => [part, keys.map((key) => positionsByKey[at]!.get(key) ?? -1)]),
    ),
  };
}
