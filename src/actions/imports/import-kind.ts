/**
 * The contract between the import machine and a kind of import. The machine keeps the file, reads it, stores a receipt
 * for each row, and runs the confirmed rows in steps. A kind only says which columns it has, what would become of each
 * row, and how a row is written.
 */

import type { AnsweredDoubt, Doubt } from '../../domain/imports/doubt.ts';
import type {
  Continuation,
  ImportKindName,
  ImportStatements,
  RowOutcome,
  RowRefusal,
  ShownChanges,
} from '../../domain/imports/import.ts';
import type { Consequences } from '../../domain/imports/outlook.ts';
import type { Question } from '../../domain/imports/question.ts';
import type { KeptChange, UndoObstacle } from '../../domain/imports/undo.ts';
import type { PaymentBasis } from '../../domain/ledger/payment-terms.ts';
import type { Ties } from '../../domain/tasks/parts.ts';
import type { Text } from '../../domain/text.ts';
import type { UserRole } from '../../domain/users/user-role.ts';
import type { LongWork } from '../../engine/stage-handler.ts';
import type {
  FileColumn,
  FileTable,
  ReadOptions,
  TableColumns,
  TableLayout,
  TableRow,
} from '../../files/table.ts';
import type { Db } from '../../store/db.ts';
import type { StoredImport, StoredLayout } from '../../store/imports/imports.ts';
import type { MatchingBatch } from '../../store/payments/results/batches-of-results.ts';
import type { Store } from '../../store/store.ts';
import type { Transaction } from '../../store/transaction.ts';

export interface Importer {
  /** The name in the audit. */
  readonly name: string;
}

/** The partner or payment order of an import, and its importer. */
export interface ImportSubject {
  /** For a payment order, this is the order's partner. */
  readonly partnerOrgId: string | null;
  readonly paymentOrderId: string | null;
  /** Who has uploaded the file; once the import is started, who has started it. */
  readonly importer: Importer;
}

export interface ImportContext extends ImportSubject {
  readonly importId: string;
  /** The SHA-256 of the file. */
  readonly fileDigest: string;
  readonly statements: ImportStatements;
  readonly continues?: Continuation | undefined;
  /** Why the import was started. Null before the start, or if no reason was given. */
  readonly reason: string | null;
  /** Other parts of the import are written at the same time (ENG-23). */
  readonly isPart?: boolean;
}

/** During the check of a file. */
export interface CheckContext extends ImportContext {
  /**
   * Asks about rows: lists each question in the preview, and finds its answer. In a ledger, a question that waits
   * stops its roof's payments (IMP-65). The kind carries out the answers, and refuses a row that lacks one.
   * @returns in the same order
   */
  ask(doubts: readonly PlacedDoubt[]): Promise<AnsweredDoubt[]>;
  /** The answers that `ask` would find. It asks nothing. */
  findAnswers(doubts: readonly Doubt[]): Promise<AnsweredDoubt[]>;
  /** Adds to the preview and its warnings, also if the file is then refused. */
  show(findings: Findings): void;
}

/** The doubts of one row share this object. A row of a table is one. */
export interface RowPlace {
  readonly rowNo: number;
  readonly cells: RowNames;
  /** While the row's number is in doubt: the names of the stored roof that it resembles. */
  readonly likely?: RowNames;
  /** All values of a row that a doubt keeps from being compared with the books. */
  readonly values?: Readonly<Record<string, string | null>>;
}

export type RowNames = Partial<
  Readonly<
    Record<
      | 'platformStationId'
      | 'platformStationNo'
      | 'partnerName'
      | 'partnerStationNo'
      | 'projectCompanyName'
      | 'billYearMonth',
      string | null
    >
  >
>;

/** Names what a row is about, also in later files: its station or project company, and the month of a bill. */
export function rowKeyOf(cells: RowNames): string | null {
  const subject = cells.platformStationNo ?? cells.partnerStationNo ?? cells.projectCompanyName ?? null;
  return subject === null || cells.billYearMonth == null ? subject : `${subject} ${cells.billYearMonth}`;
}

export type PlacedDoubt = Doubt & { readonly about: RowPlace | 'absent roof' | 'file' };

/** For a question that concerns no particular row. @returns its answer */
export async function askAboutFile(context: CheckContext, question: Question): Promise<string | null> {
  const [asked] = await context.ask([{ question, finding: question.text, about: 'file' }]);
  return asked!.answer;
}

export type Findings = Pick<
  StoredLayout,
  | 'warnings'
  | 'bankStatement'
  | 'wholeMonths'
  | 'doubles'
  | 'billFromMonth'
  | 'unknownPartners'
  | 'settlesEarlier'
  | 'fittingBatchNos'
  | 'answeredBatches'
>;
export type ReadColumns = (columns: TableColumns, options: ReadOptions) => Promise<FileTable>;
/** For each row, the values by column name. */
export type UpperValues = readonly Readonly<Record<string, string | null>>[];

export interface FoundSubject {
  readonly partnerOrgId?: string | null;
  readonly paymentOrderId?: string;
  readonly batchNo?: number;
  /** A person must name this. */
  readonly lacks?: 'kind' | 'partner' | 'order';
  /** The batches among which the person chooses. */
  readonly batches?: readonly (Omit<MatchingBatch, 'transfers'> & { readonly hasResults: boolean })[];
}

/** The upper rows of a file, as one kind reads them. */
export interface UpperTable {
  readonly rows: UpperValues;
  /** The rows as they are written. */
  readonly texts: readonly string[];
  readonly columns: readonly Pick<FileColumn, 'heading' | 'name'>[];
  /** False if the file has further rows. */
  readonly isWhole: boolean;
}

/** The expected outcome of a row. Only a row that is written has a `request`, which must be plain JSON. */
export type RowVerdict<Request> = (
  | {
      readonly outcome: 'CREATED' | 'CHANGED';
      readonly request: Request;
      readonly changes?: ShownChanges;
      readonly note?: RowRefusal;
    }
  | { readonly outcome: 'UNCHANGED'; readonly note?: RowRefusal }
  /** The row changes nothing, but `write` stores it as a repeat. */
  | { readonly outcome: 'UNCHANGED'; readonly note?: RowRefusal; readonly request: Request }
  | { readonly outcome: 'REFUSED'; readonly refusal: RowRefusal }
  /** The row changes nothing, but `write` keeps it for a person. */
  | { readonly outcome: 'REFUSED'; readonly refusal: RowRefusal; readonly request: Request }
) & {
  /** The money of the row, for the import's totals. */
  readonly amount?: string | null;
  /** The money of a failed or returned payment. It is not part of `amount`. */
  readonly failedAmount?: string;
  /** The consequences for money, besides those that `changes` shows (IMP-13). */
  readonly consequences?: Consequences;
  /** The money of a row that concerns several months, by month. */
  readonly months?: Readonly<Record<string, string>>;
  /** Values by column name that the check has found out, such as the household of a bill. They are shown with the row. */
  readonly found?: Readonly<Record<string, string | null>>;
};

export interface CheckedRow<Name extends string, Request> {
  readonly row: TableRow<Name>;
  readonly verdict: RowVerdict<Request>;
}

export interface TableInContext<Name extends string = string> extends FileTable<Name> {
  /** Headings that are read, but may mean something else. Their cells must not refuse a row (IMP-12). */
  readonly uncertainHeadings?: readonly string[];
  /** For the bills of one partner (AMT-9). */
  readonly basis?: PaymentBasis;
}

/** The result shares the rows of the given table, and needs no disposal of its own. */
export type TablePreparer = (
  store: Store,
  partnerOrgId: string | null,
  table: TableInContext,
) => Promise<{ readonly table: TableInContext; readonly warnings: readonly Text[] }>;

export type RowEnd =
  | { readonly outcome: Exclude<RowOutcome, 'REFUSED'>; readonly note?: RowRefusal }
  | { readonly outcome: 'REFUSED'; readonly refusal: RowRefusal; readonly isKept?: true };

export interface UndoContext {
  readonly undone: StoredImport;
  readonly importer: Importer;
  readonly author: { readonly actor: string; readonly reason: string };
}

/** The restored values, or the reason why the change stays. */
export type UndoEnd =
  { readonly changes?: ShownChanges; readonly consequences?: Consequences } | UndoObstacle;

interface KindBase<Name extends string, Request> {
  readonly name: ImportKindName;
  readonly role: UserRole;
  /** May upload a file, and check or decline it. Only `role` starts it (USR-21). */
  readonly uploadRole?: UserRole;
  /** The upload must name this. With `partner-or-column`, the rows may name their partners instead, and with `order` their references. */
  readonly needs: 'partner' | 'partner-or-column' | 'order' | 'account';
  readonly columns: TableColumns<Name>;
  /** If `required` says too little: a file is recognised as this kind only with a column of each group (IMP-20). */
  readonly signs?: readonly (readonly Name[])[];
  /**
   * Finds the subject in the upper rows of a file, if it is no partner (IMP-21).
   * @returns null if a person must name it
   */
  findSubject?(db: Store, table: UpperTable): Promise<FoundSubject | null>;
  /** If the columns to read depend on the file or on an answer. */
  readTable?(read: ReadColumns, options: ReadOptions): Promise<FileTable>;
  /** For a ledger whose remarks may affect the payment (IMP-67). The caller holds the station's guard. */
  stopPayments?(tx: Transaction, stationId: string, author: UndoContext['author']): Promise<unknown>;
  /** A file without rows is checked as one empty row. */
  readonly mayBeEmpty?: true;
  /** A sentence for people about each column that needs one. */
  readonly hints?: Readonly<Partial<Record<Name, Text>>>;
  /** Further hints for a partner with proposals. */
  readonly proposalHints?: Readonly<Partial<Record<Name, Text>>>;
  /** Shown first in the preview. @param basis present for the bills of one partner (AMT-9) */
  warningsOf?(layout: TableLayout<Name>, basis: PaymentBasis | undefined): Text[];
  /** Whether a signed-in person must give a reason at the start. */
  readonly needsReason?: boolean;
  /** Like `needsReason`, but only if a row changes stored data. */
  readonly needsReasonToChange?: boolean;
  /**
   * Called before a file is stored, and again before its import starts.
   * @throws RefusedError if the subject takes no such file now
   */
  admit?(store: Store, subject: ImportSubject): Promise<void>;
  /**
   * Yields a verdict for every row, in the order of the file, and writes nothing. A row with `faults` must be refused;
   * its message names these and all further faults. Verdicts on an `absentRow` may follow the last row. After a crash
   * the check begins again.
   * @throws RefusedError to refuse the whole file
   */
  check(
    store: Store,
    context: CheckContext,
    table: TableInContext<Name>,
  ): AsyncIterable<readonly CheckedRow<string, Request>[]>;
  /**
   * Takes back changes that the import has kept. The preview calls it too, and rolls back. If it throws, the changes are
   * tried again in halves.
   * @returns in the same order
   */
  undo?(tx: Transaction, context: UndoContext, changes: readonly KeptChange[]): Promise<UndoEnd[]>;
}

/** A kind whose rows are written in many small transactions. */
export interface StepwiseKind<Name extends string = string, Request = unknown>
  extends KindBase<Name, Request> {
  /** If the meaning of a column depends on the stored data. It is called before the check. */
  readonly prepareTable?: TablePreparer;
  /** How many rows one transaction writes. Default: 100. */
  readonly rowsPerStep?: number;
  /**
   * Writes some rows, by the same rules as the check, because the data may have changed since. If it throws, the rows
   * are tried again in halves, and a row that fails alone is refused.
   * @returns an end for each request, in their order
   */
  write(tx: Transaction, context: ImportContext, requests: readonly Request[]): Promise<readonly RowEnd[]>;
  /** With it, a large file is written by several workers (ENG-23). @returns in the order of the requests */
  tiesOf?(db: Db, requests: readonly Request[]): Promise<readonly Ties[]>;
  /** For rows that must not be lost: the request with which `write` only keeps a row that has failed alone. */
  toKeep?(request: Request): Request;
  /** Long work outside a transaction. It is called before each step of a started import, also before its end. */
  followUp?(run: LongWork, stored: StoredImport): Promise<void>;
}

/** A kind whose whole file becomes one push. */
export interface PushKind<Name extends string = string> extends KindBase<Name, null> {
  /**
   * Checks the rows again and accepts them in its own transaction. After a crash it is called again, and must then
   * return the same push and the same verdicts.
   * @returns `pushId` is null if every row is refused
   * @throws RefusedError to refuse the whole file
   */
  push(
    store: Store,
    context: CheckContext,
    table: TableInContext<Name>,
    /** Stores the final verdicts, in the order of the file. */
    record: (rows: readonly CheckedRow<Name, null>[]) => Promise<void>,
  ): Promise<{ readonly pushId: string | null }>;
}

export type ImportKind = StepwiseKind | PushKind;
