/**
 * The types of the table reader (`read-table.ts`): what a caller wants from a file, and what it gets.
 *
 * A file that cannot be read, is ambiguous or exceeds a limit is refused as a whole. A wrong cell is a fault of its row
 * only, so that every row can have a receipt.
 */

import type { Answers, Question } from '../domain/imports/question.ts';
import type { Text } from '../domain/text.ts';

/**
 * Decides which spellings a cell may have, and the form of its value.
 *
 * - `text`: free text, such as a name or a remark
 * - `code`: a number or id that names something; invisible characters are removed, and full-width ones made plain
 * - `amount`: CNY with two decimals, `1234.50`; it may be negative
 * - `decimal`: any other number, such as a ratio or a count, `0.35`
 * - `month`: `2026-10`
 * - `time`: an instant in ISO 8601, in UTC; without a zone, the cell is read as Shanghai time
 */
export type ColumnKind = 'text' | 'code' | 'amount' | 'decimal' | 'month' | 'time';

export interface TableColumn {
  readonly kind: ColumnKind;
  /** The heading in templates and messages. The column's name in the API is recognised too. */
  readonly heading: Text;
  /** Further headings that mean this column and nothing else. */
  readonly otherHeadings?: readonly string[];
  /** If no other heading means this column, the first of these that the file has does. */
  readonly spareHeadings?: readonly string[];
  /** Whether every row must have a value. If not, the file may also lack the column. */
  readonly required?: boolean;
  /** The column has account numbers. Its values are stored and shown only masked (SEC-2). */
  readonly isSecret?: boolean;
  /** The column has personal details. It is masked like an unread column (REG-5). */
  readonly isPrivate?: boolean;
  /** No heading means this column for the reader. The kind of import takes it from the unread columns (REG-3). */
  readonly isReadByKind?: boolean;
  /** Only an export fills this column. So it shows the kind of a file, and the empty template lacks it. */
  readonly isOnlyExported?: boolean;
  /** The column has a bank's free texts. Long numbers in them are masked (SEC-2). */
  readonly quotesAccounts?: boolean;
  /** `-`, `/` and 无 are values here, as they are in a bank's free texts (FIL-10). */
  readonly keepsFillers?: boolean;
  /** The last month of a period: words such as 长期 mean that it is empty (FIL-10). */
  readonly isEnd?: boolean;
  /** A day that may be written as a month: its first day, or with `isEnd` its last. */
  readonly takesMonth?: boolean;
  /** A month that may be a quarter or another period instead. Its value is then `2026-10~2026-12` (IMP-60). */
  readonly takesPeriod?: boolean;
  /** A pattern for a unit beside the number, such as 块. The caller finds it in `written`. A dash is no value here. */
  readonly unitInCell?: string;
  /** An amount for each piece: a merged cell holds for all its rows, and no total is its sum. */
  readonly isRate?: boolean;
  /** A month that may stand above the rows: in a title, in the sheet's name, or as headings (FIL-12, FIL-13). */
  readonly mayStandAbove?: boolean;
  /** A pattern. A row without a value in this column that begins with it is no data, nor are the numbers below it. */
  readonly marginLabels?: string;
}

export type TableColumns<Name extends string = string> = Readonly<Record<Name, TableColumn>>;

export interface TableLimits {
  readonly rowsMax: number;
  readonly bytesMax: number;
  readonly unzippedBytesMax: number;
  readonly cellLengthMax: number;
}

export interface ReadOptions {
  /** A person's choices, by heading: the name of a column, or null to leave it unread. They override known headings. */
  readonly assignments?: Readonly<Record<string, string | null>>;
  /** Choices for earlier files. If a known heading means the same column, the column is ambiguous. */
  readonly remembered?: Readonly<Record<string, string | null>>;
  /** A person's answers to `TableLayout.questions`. */
  readonly answers?: Answers | undefined;
  /** The encoding of a text file, if the sender has named it. */
  readonly charset?: string;
  /** For files that programs write: a CSV line with fewer cells than headings is a fault, and the month needs a column. */
  readonly refuseShortRows?: boolean;
  /** Headings without rows are an empty table, not an error. */
  readonly acceptNoRows?: boolean;
  /** The folder for temporary files, if not the system's. */
  readonly temporaryDir?: string | undefined;
  readonly limits?: Partial<TableLimits>;
  /** Ends the reading early. */
  readonly signal?: AbortSignal;
  /** Called now and then with the number of rows that were read. */
  readonly onProgress?: (rowCount: number) => void;
}

/** The sheets and columns that were read, and their meanings. It can be stored as JSON. */
export interface TableLayout<Name extends string = string> {
  readonly format: 'xlsx' | 'xls' | 'html' | 'xml' | 'csv';
  /** Null for a workbook. */
  readonly encoding: string | null;
  /** The headings of all sheets that were read, from left to right. */
  readonly columns: readonly FileColumn<Name>[];
  /**
   * Required columns that the file lacks, and columns that it has twice. Then no row is read, but a person can still
   * assign the headings.
   */
  readonly missing: readonly Name[];
  /** Those of `missing` that several headings mean. Assigning one of the headings settles it. */
  readonly ambiguous?: readonly { readonly name: Name; readonly headings: readonly string[] }[];
  /** Notes for a person: sheets that were not read, hidden rows, a totals row that agrees. */
  readonly notes: readonly Text[];
  /** Doubts about the whole table, answered or not. */
  readonly questions?: readonly Question[];
}

export interface FileColumn<Name extends string = string> {
  /** As written in the file; a column with values but no heading gets its letter, `(F)`, and so does a repeated heading. */
  readonly heading: string;
  /** Null: the column is not read. */
  readonly name: Name | null;
  /** Its first few values, as written. Empty if the whole column is empty. */
  readonly samples: readonly string[];
  /** Only for one of several prices or panels of a lease: the key of its value, and its years such as `1-10` (IMP-23). */
  readonly cell?: string;
  readonly years?: string;
}

export interface TableRow<Name extends string = string> {
  /** The name of the sheet, if several were read. */
  readonly sheet: string | null;
  /** The number of the row in its sheet, or of its first line in a text file. The months of one row share it. */
  readonly rowNo: number;
  /** Null if the cell is empty or wrong, or the file lacks the column. */
  readonly cells: Readonly<Record<Name, string | null>>;
  /** The cells as a person sees them, in the order of `TableLayout.columns`. */
  readonly written: readonly (string | null)[];
  /** A value that is read is struck through. */
  readonly isStruck?: true;
  /** A cell, read or not, is a number with more digits than a spreadsheet keeps. */
  readonly hasLostDigits?: true;
  /** The titles and notes between the row before and this one. They may hold for the following rows too. */
  readonly titles?: readonly string[];
  /** The comments on its cells. `at` is the column's position, as in `written` (FIL-15). */
  readonly comments?: readonly { readonly at: number; readonly text: string }[];
  /** All faults of the row. */
  readonly faults: readonly RowFault<Name>[];
}

export interface RowFault<Name extends string = string> {
  /** Null if the fault concerns the whole row, such as a cell too many. */
  readonly column: Name | null;
  /** A sentence that names the column and says what to change. */
  readonly message: Text;
}

/** The rows are kept in a temporary file until the table is disposed. */
export interface Table<Name extends string = string> extends AsyncDisposable {
  readonly layout: TableLayout<Name>;
  /** Without titles, headings, totals, notes and empty rows. */
  readonly rowCount: number;
  /** The rows in the order of the file, in groups of at most 500. It can be called more than once. */
  rows(): AsyncIterable<readonly TableRow<Name>[]>;
}

/** A table as it comes from its file. */
export interface FileTable<Name extends string = string> extends Table<Name> {
  /** Where the first headings stand. */
  readonly headingRow: Pick<TableRow, 'sheet' | 'rowNo'>;
  /** The name of that sheet, and the rows above the headings. */
  readonly titles: readonly string[];
  /**
   * The cells of the rows above and below the table, such as an account or counts. They are not masked (REC-10). Each
   * comment outside the rows follows as a row of one cell (FIL-15).
   */
  readonly margins: readonly (readonly string[])[];
  /** Whether a sheet or rows were not read, or a title, heading, note or total has a long number (SEC-3). */
  readonly hasUnreadParts: boolean;
}
