/** The kinds and states of an import, and what becomes of each row of its file. */
import type { Language, Text } from '../text.ts';
import type { Answers } from './question.ts';

export const IMPORT_KINDS = [
  'stations',
  'mappings',
  'own-bills',
  'bills',
  'earlier-payments',
  'results',
  'payees',
  'bank-lines',
  'rent-plans',
  'paying-accounts',
] as const;
export type ImportKindName = (typeof IMPORT_KINDS)[number];

/** Stored with each check. Raise it when a release judges rows differently, so that older previews are checked again (IMP-36). */
export const CHECK_VERSION = 2;

export const ROW_OUTCOMES = ['CREATED', 'CHANGED', 'UNCHANGED', 'REFUSED'] as const;
export type RowOutcome = (typeof ROW_OUTCOMES)[number];

/** Rows with these outcomes are written when the import runs. */
export const WRITING_OUTCOMES: readonly RowOutcome[] = ['CREATED', 'CHANGED'];

export interface RowRefusal {
  readonly code: string;
  /** Names all faults of the row. */
  readonly message: Text;
}

/** Notes on a partner's bill that is sent again with the stored figures. It is CHANGED, because the push replaces it. */
export const EQUAL_FIGURES: RowRefusal = {
  code: 'EQUAL_FIGURES',
  message: { en: 'The amounts are the same as in the stored bill.', zh: '金额与现有账单相同。' },
};
export const EQUAL_LOSES_VERDICT: RowRefusal = {
  code: 'EQUAL_LOSES_VERDICT',
  message: {
    en: 'The amounts are the same as in the stored bill, but the bill must be verified again.',
    zh: '金额与现有账单相同，只是须重新核对。',
  },
};

/** For people: the value before and after, by the name of the column. */
export type ShownChanges = Readonly<Record<string, readonly [string | null, string | null]>>;

/** A person's statements about a file. Each statement answers the refusal with the code beside it. */
export interface ImportStatements {
  /** `ALL_PAID_NOT_STATED`: the bank's file has no result column, and lists only payments that succeeded. */
  readonly allPaid?: boolean | undefined;
  /** `RESULT_MAY_BE_OLD`: why the results belong to this order, although its bills were in an earlier one. */
  readonly resultsConfirmedBecause?: string | undefined;
  /** `BATCH_NOT_NAMED`: the batch of the order that rows without a reference answer. */
  readonly batchNo?: number | undefined;
  /** `ACCOUNT_NOT_NAMED`: the paying account of an account statement, by its id or its last four digits. */
  readonly account?: string | undefined;
  /** `PERIOD_NOT_STATED`: the days that it covers, and its last balance. */
  readonly firstDay?: string | undefined;
  readonly lastDay?: string | undefined;
  readonly closingBalance?: string | undefined;
  /** For rent plans: the first month for which they write our bills. */
  readonly billFromMonth?: string | undefined;
  readonly answers?: Answers | undefined;
}

/** A person's choices for one check. */
export interface ImportChoices {
  /** By heading: the name of a column, for a price perhaps with its years (`panelPrice 1-10`), or null to leave it unread. */
  readonly assignments: Readonly<Record<string, string | null>>;
  /** The assignments for earlier files of the partner and kind, as they were at the upload. */
  readonly remembered: Readonly<Record<string, string | null>>;
  /** For bank results: a digest of the paying bank and the headings, whose choices `remembered` includes (IMP-52). */
  readonly bankLayout?: string;
  readonly statements: ImportStatements;
  readonly declinedBy?: string;
  /** Its uploader may not start it, so it waits for a clerk (USR-21). */
  readonly isHandedOver?: boolean;
  readonly continues?: Continuation;
  /** Of the person who has started the import. The reasons of its payment stops are written in it. */
  readonly language?: Language;
}

/** The rows and roofs that an earlier import of the same file has left unanswered. Only they are checked (IMP-33). */
export interface Continuation {
  readonly importId: string;
  readonly rowNos: readonly number[];
  readonly stationIds: readonly string[];
}

/** These refusals of a result file's rows end with a person's statement or choice of a column. */
export const ASKING_CODES: readonly (string | null)[] = [
  'BATCH_NOT_NAMED',
  'ALL_PAID_NOT_STATED',
  'RESULT_MAY_BE_OLD',
  'RESULT_NOT_READ',
];

/**
 * Whether a result file cannot be read until a person assigns a column.
 * @param codes of the refusal of the whole file, and of the refusals of its rows
 */
export function needsAssignment(
  codes: readonly (string | null | undefined)[],
  columns: readonly { readonly name: string | null }[],
): boolean {
  const reads = (wanted: string | null) => columns.some(({ name }) => name === wanted);
  return (
    (columns.length > 0 && codes.some((code) => code?.startsWith('HEADING'))) ||
    codes.includes('RESULT_NOT_READ') ||
    (codes.includes('NO_RESULT') && reads(null) && !reads('paymentResult'))
  );
}

/** The rows of an import that have the same outcome, code and progress. */
export interface RowGroup {
  readonly outcome: RowOutcome;
  readonly code: string | null;
  readonly isDone: boolean;
  /** The rows are refused, but the import keeps them for a person. */
  readonly isKept?: true;
  readonly rows: number;
  /** Null if none of the rows has an amount. */
  readonly amount: string | null;
  /** The sum of the proposals, if any of the rows is a bill with one. */
  readonly proposed?: string;
}
